package locale

// germanOfMarks has what an import says about the marks of an export, and about records that are newer than its file.
var germanOfMarks = map[string]string{
	"Row mark": "Zeilenkennung",
	"These marks say which record each row is.": "Diese Kennungen geben an, zu welchem Eintrag jede Zeile gehört.",
	"Update the exported records":               "Die exportierten Einträge aktualisieren",
	"Update them, and replace newer values":     "Aktualisieren und neuere Werte ersetzen",
	"Skip exported and equal rows":              "Exportierte und gleiche Zeilen überspringen",
	"Lines with the same mark":                  "Zeilen mit derselben Kennung",
	"The copies are new records":                "Die Kopien sind neue Einträge",
	"The first line updates the record":         "Die erste Zeile aktualisiert den Eintrag",
	"The others are added":                      "Die anderen werden hinzugefügt",
	"Skip these lines as errors":                "Diese Zeilen als Fehler überspringen",

	"Only edited cells are stored, and rows that the list lacks are added": "" +
		"Nur bearbeitete Zellen werden gespeichert, und Zeilen, die der Liste fehlen, werden hinzugefügt",
	"An edited cell is stored even if its value was changed since the export": "" +
		"Eine bearbeitete Zelle wird auch gespeichert, wenn ihr Wert seit dem Export geändert wurde",
	"These lines share a mark, which names one record. A copy of a line has the mark of its original. What do they mean?": "" +
		"Diese Zeilen teilen sich eine Kennung, die für einen Eintrag steht. Die Kopie einer Zeile hat die Kennung des Originals. Was ist gemeint?",
	"Each edited line is added, and the record stays as it is": "" +
		"Jede bearbeitete Zeile wird hinzugefügt, und der Eintrag bleibt, wie er ist",
	"The mark of this row was altered. Copy it from the export again, or delete it to add a new record.": "" +
		"Die Kennung dieser Zeile wurde verändert. Kopieren Sie sie erneut aus dem Export, oder löschen Sie sie, um einen neuen Eintrag anzulegen.",
	"Another line has the mark of the same record. Delete the mark of each line that is a new record.": "" +
		"Eine andere Zeile hat die Kennung desselben Eintrags. Löschen Sie die Kennung in jeder Zeile, die ein neuer Eintrag ist.",
	"This record was changed since the export too. Compare both values.": "" +
		"Auch der Eintrag wurde seit dem Export geändert. Vergleichen Sie beide Werte.",
	"This row belongs to a stored record, and you cannot change records with an import.": "" +
		"Diese Zeile gehört zu einem gespeicherten Eintrag, und Sie können Einträge nicht mit einem Import ändern.",

	"Nothing to import":           "Nichts zu importieren",
	"Newer in the list":           "In der Liste neuer",
	"Newer in the list: {count}.": "In der Liste neuer: {count}.",
	"Newer values that stay":      "Neuere Werte, die bleiben",
	"See the newer values":        "Neuere Werte ansehen",
	"The newer values stay.":      "Die neueren Werte bleiben.",
	"In the file":                 "In der Datei",

	"1 record was changed since the export.":                   "1 Eintrag wurde seit dem Export geändert.",
	"{count} records were changed since the export.":           "{count} Einträge wurden seit dem Export geändert.",
	"1 row replaces such a change.":                            "1 Zeile ersetzt eine solche Änderung.",
	"{count} rows replace such changes.":                       "{count} Zeilen ersetzen solche Änderungen.",
	"Skipped because the list has newer values: 1 row.":        "Übersprungen, weil die Liste neuere Werte hat: 1 Zeile.",
	"Skipped because the list has newer values: {count} rows.": "Übersprungen, weil die Liste neuere Werte hat: {count} Zeilen.",

	"1 row would replace such a change, and will be skipped. To store it anyway, choose that below.": "" +
		"1 Zeile würde eine solche Änderung ersetzen und wird übersprungen. Um sie trotzdem zu speichern, wählen Sie das unten aus.",
	"{count} rows would replace such changes, and will be skipped. To store them anyway, choose that below.": "" +
		"{count} Zeilen würden solche Änderungen ersetzen und werden übersprungen. Um sie trotzdem zu speichern, wählen Sie das unten aus.",
	"1 row was imported before, and its record was changed since. That change stays.": "" +
		"1 Zeile wurde schon einmal importiert, und ihr Eintrag wurde seitdem geändert. Diese Änderung bleibt.",
	"{count} rows were imported before, and their records were changed since. Those changes stay.": "" +
		"{count} Zeilen wurden schon einmal importiert, und ihre Einträge wurden seitdem geändert. Diese Änderungen bleiben.",
}
