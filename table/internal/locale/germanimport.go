package locale

// These maps have the refusals, the problems and the pages of an import.

var germanOfFiles = map[string]string{
	"This is a spreadsheet's own format, such as XLSX, XLS, ODS or Numbers, or a ZIP archive. " +
		"Open it, choose “Save as” or “Export” and the type CSV, and upload that file.": "" +
		"Das ist das eigene Format einer Tabellenkalkulation, etwa XLSX, XLS, ODS oder Numbers, oder ein ZIP-Archiv. " +
		"Öffnen Sie die Datei, wählen Sie „Speichern unter“ oder „Exportieren“ und den Typ CSV, und laden Sie das Ergebnis hoch.",
	"This is a web page or an XML file. If a spreadsheet opens it, save it there as CSV, and upload that file.": "" +
		"Das ist eine Webseite oder eine XML-Datei. Wenn eine Tabellenkalkulation sie öffnet, speichern Sie sie dort als CSV, und laden Sie das Ergebnis hoch.",
	"This is no CSV file. Save your table as CSV, and upload that file.": "" +
		"Das ist keine CSV-Datei. Speichern Sie Ihre Tabelle als CSV, und laden Sie das Ergebnis hoch.",
	"A row of this file has more than 1 MB. A quotation mark may not be closed.": "" +
		"Eine Zeile dieser Datei ist größer als 1 MB. Vielleicht fehlt ein schließendes Anführungszeichen.",
	"Line {line} has a cell that begins with a quotation mark and does not end with one. " +
		"Correct that cell, or save the file again with a spreadsheet.": "" +
		"In Zeile {line} beginnt eine Zelle mit einem Anführungszeichen und endet ohne eines. " +
		"Korrigieren Sie die Zelle, oder speichern Sie die Datei erneut mit einer Tabellenkalkulation.",
	"You have {count} imports that have not ended, in this list or in others. Confirm or cancel one first.": "" +
		"Sie haben {count} offene Importe, in dieser Liste oder in anderen. Bestätigen Sie zuerst einen davon, oder brechen Sie ihn ab.",
	"This file has no rows below its head, which is in line {line}.":              "Diese Datei hat keine Zeilen unter ihrer Kopfzeile, die in Zeile {line} steht.",
	"This file has {count} rows, and the limit is {limit}. Divide it.":            "Diese Datei hat {count} Zeilen, erlaubt sind {limit}. Teilen Sie sie auf.",
	"This file has more than {limit} columns. Delete those that you do not need.": "Diese Datei hat mehr als {limit} Spalten. Löschen Sie die, die Sie nicht brauchen.",

	"The table has no rows up to line {line}. Enter a later line as its last.": "" +
		"Die Tabelle hat bis Zeile {line} keine Einträge. Geben Sie eine spätere Zeile als letzte ein.",
}

var germanOfProblems = map[string]string{
	"Line": "Zeile", "Column": "Spalte", "Value": "Wert", "Error": "Fehler",

	"A spreadsheet has shortened this number, so digits are missing. Format the column as text, and enter it again.": "" +
		"Eine Tabellenkalkulation hat diese Zahl gekürzt, daher fehlen Ziffern. Formatieren Sie die Spalte als Text, und geben Sie die Zahl erneut ein.",
	"This is how a spreadsheet counts days, and probably means {day}. Format the column as a date, and save the file again.": "" +
		"So zählt eine Tabellenkalkulation Tage, gemeint ist wohl der {day}. Formatieren Sie die Spalte als Datum, und speichern Sie die Datei erneut.",
	"This row has more cells than the head. A cell that contains the separator needs quotation marks around it.": "" +
		"Diese Zeile hat mehr Zellen als die Kopfzeile. Eine Zelle, die das Trennzeichen enthält, muss in Anführungszeichen stehen.",
	"This row looks like a total or a footer. If it is a record, add it in the list.": "" +
		"Diese Zeile sieht wie eine Summe oder eine Fußzeile aus. Wenn sie ein Eintrag ist, legen Sie ihn in der Liste an.",
	"This row has fewer cells than the head. A line break may have divided it, or quotation marks may have joined its cells.": "" +
		"Diese Zeile hat weniger Zellen als die Kopfzeile. Vielleicht hat ein Zeilenumbruch sie geteilt, oder Anführungszeichen fassen Zellen zusammen.",
	"A character of this cell is lost. Choose another encoding, or type the cell again.": "" +
		"Ein Zeichen dieser Zelle ist verloren gegangen. Wählen Sie eine andere Kodierung, oder geben Sie den Inhalt der Zelle erneut ein.",
	"No stored record that you can choose has this key. If the column has names, give it the head “{label}”.": "" +
		"Kein gespeicherter Eintrag, den Sie wählen können, hat diesen Schlüssel. Wenn die Spalte Namen enthält, nennen Sie sie „{label}“.",
	"No record that you can choose has this name. Correct it, or add that record first.": "" +
		"Kein Eintrag, den Sie wählen können, hat diesen Namen. Korrigieren Sie ihn, oder legen Sie den Eintrag zuerst an.",
	"Write it as the form offers it, with the part in parentheses.":          "Schreiben Sie ihn so, wie das Formular ihn anbietet, mit dem Teil in Klammern.",
	"Several records have this name, so it is not clear which one is meant.": "Mehrere Einträge haben diesen Namen, daher ist unklar, welcher gemeint ist.",

	"Enter one of these: {values}.":            "Geben Sie einen dieser Werte ein: {values}.",
	"This row repeats the head.":               "Diese Zeile wiederholt die Kopfzeile.",
	"Line {line} already has this value.":      "Zeile {line} hat diesen Wert schon.",
	"The row was imported without this value.": "Die Zeile wurde ohne diesen Wert importiert.",
	"Line {line} was skipped.":                 "Zeile {line} wurde übersprungen.",
	"{count} rows have it.":                    "Das betrifft {count} Zeilen.",

	"Someone has changed or deleted this record since the check.": "Jemand hat diesen Eintrag seit der Prüfung geändert oder gelöscht.",
}

var germanOfPages = map[string]string{
	"Import · {list}": "Import · {list}",
	"Import":          "Import",
	"Choose a CSV file, best with a row of column names. You will see what happens before anything is imported.": "" +
		"Wählen Sie eine CSV-Datei, am besten mit einer Zeile von Spaltennamen. Sie sehen das Ergebnis, bevor etwas importiert wird.",
	"Files and lines are not imported, so these stay empty in new rows: {labels}.": "Dateien und Positionen werden nicht importiert, daher bleibt in neuen Zeilen Folgendes leer: {labels}.",
	"Rows with nothing in “{label}” get “{value}”.":                                "Zeilen ohne Wert in „{label}“ erhalten „{value}“.",

	"Required columns":              "Pflichtspalten",
	"Optional columns":              "Optionale Spalten",
	"CSV file":                      "CSV-Datei",
	"Up to {size} and {count} rows": "Bis zu {size} und {count} Zeilen",
	"Choose a CSV file.":            "Wählen Sie eine CSV-Datei.",
	"Upload":                        "Hochladen",
	"Stop the upload":               "Hochladen abbrechen",
	"Check the file":                "Datei prüfen",
	"Your recent imports":           "Ihre letzten Importe",

	"Import of “{name}”":              "Import von „{name}“",
	"Your answer is needed":           "Bitte ergänzen Sie eine Angabe",
	"Checking the file…":              "Die Datei wird geprüft …",
	"No row can be imported":          "Keine Zeile kann importiert werden",
	"The list already has all rows":   "Die Liste enthält schon alle Zeilen",
	"Importing…":                      "Wird importiert …",
	"Linking the rows to each other…": "Die Zeilen werden miteinander verknüpft …",
	"Ready to import 1 row":           "1 Zeile kann importiert werden",
	"Ready to import {count} rows":    "{count} Zeilen können importiert werden",
	"Imported 1 row":                  "1 Zeile importiert",
	"Imported {count} rows":           "{count} Zeilen importiert",
	"Cancelled after 1 row":           "Nach 1 Zeile abgebrochen",
	"Cancelled after {count} rows":    "Nach {count} Zeilen abgebrochen",
	"Stopped after 1 row":             "Nach 1 Zeile angehalten",
	"Stopped after {count} rows":      "Nach {count} Zeilen angehalten",
	"{done} of 1 row":                 "{done} von 1 Zeile",
	"{done} of {count} rows":          "{done} von {count} Zeilen",

	"You can leave this page. The button Import of the list leads back to it.":          "Sie können diese Seite verlassen. Über den Import der Liste kommen Sie hierher zurück.",
	"The check has found no errors. Rows are only added, and no stored row is changed.": "Die Prüfung hat keine Fehler gefunden. Zeilen werden nur hinzugefügt, und keine gespeicherte wird geändert.",
	"1 of {total} rows will be skipped because of errors.":                              "1 von {total} Zeilen wird wegen Fehlern übersprungen.",
	"{count} of {total} rows will be skipped because of errors.":                        "{count} von {total} Zeilen werden wegen Fehlern übersprungen.",
	"The only row will be skipped because of errors.":                                   "Die einzige Zeile wird wegen Fehlern übersprungen.",
	"You can download skipped rows, correct them and upload them afterwards.":           "Sie können übersprungene Zeilen herunterladen, korrigieren und danach hochladen.",
	"These columns are left out: {columns}.":                                            "Diese Spalten werden ausgelassen: {columns}.",
	"Skipped because of errors: 1 row.":                                                 "Wegen Fehlern übersprungen: 1 Zeile.",
	"Skipped because of errors: {count} rows.":                                          "Wegen Fehlern übersprungen: {count} Zeilen.",
	"Of those, 1 row had passed the check.":                                             "Davon hatte 1 Zeile die Prüfung bestanden.",
	"Of those, {count} rows had passed the check.":                                      "Davon hatten {count} Zeilen die Prüfung bestanden.",
	"Nothing was imported.":                                                             "Nichts wurde importiert.",
	"They may lack their references to other rows of the file.":                         "Ihnen fehlen möglicherweise die Verweise auf andere Zeilen der Datei.",
	"You had no right to this list while the import ran.":                               "Während des Imports hatten Sie kein Recht für diese Liste.",
	"The server has failed repeatedly.":                                                 "Auf dem Server sind wiederholt Fehler aufgetreten.",
	"You had lost the right to this list, or the server has failed repeatedly.":         "Sie hatten das Recht für diese Liste verloren, oder auf dem Server sind wiederholt Fehler aufgetreten.",
	"Nothing is imported yet. After your changes, the file was checked again.":          "Noch ist nichts importiert. Nach Ihren Änderungen wurde die Datei erneut geprüft.",
	"This import does not exist, or has expired.":                                       "Diesen Import gibt es nicht, oder er ist abgelaufen.",
	"This import was changed in another window. Look at it again.":                      "Dieser Import wurde in einem anderen Fenster geändert. Sehen Sie ihn sich erneut an.",

	"The rows up to line {line} were imported, except those with errors. They stay in the list.": "" +
		"Die Zeilen bis Zeile {line} wurden importiert, außer denen mit Fehlern. Sie bleiben in der Liste.",
	"Nothing is imported yet. The list has changed since the check, so the file was checked again.": "" +
		"Noch ist nichts importiert. Die Liste hat sich seit der Prüfung geändert, daher wurde die Datei erneut geprüft.",

	"New: {new}. Changed: {changed}. Equal: {equal}. With errors: {wrong}.": "Neu: {new}. Geändert: {changed}. Gleich: {equal}. Mit Fehlern: {wrong}.",
	"Added: {added}. Updated: {updated}.":                                   "Hinzugefügt: {added}. Aktualisiert: {updated}.",

	"1 row equals a stored one, and will be skipped.":               "1 Zeile gleicht einem gespeicherten Eintrag und wird übersprungen.",
	"{count} rows equal stored ones, and will be skipped.":          "{count} Zeilen gleichen gespeicherten Einträgen und werden übersprungen.",
	"1 row equals a stored one, and is not skipped for that.":       "1 Zeile gleicht einem gespeicherten Eintrag, was nicht zum Überspringen führt.",
	"{count} rows equal stored ones, and are not skipped for that.": "{count} Zeilen gleichen gespeicherten Einträgen, was nicht zum Überspringen führt.",
	"Skipped because the list had it: 1 row.":                       "Übersprungen, weil schon in der Liste: 1 Zeile.",
	"Skipped because the list had them: {count} rows.":              "Übersprungen, weil schon in der Liste: {count} Zeilen.",

	"Import 1 row":        "1 Zeile importieren",
	"Import {count} rows": "{count} Zeilen importieren",
	"Refresh":             "Aktualisieren",
	"Back to {list}":      "Zurück zur Liste „{list}“",
	"Import another file": "Weitere Datei importieren",
	"Cancel the import":   "Import abbrechen",
	"See the errors":      "Fehler ansehen",
	"This file has more lines than a spreadsheet can hold. Delete the empty ones, or divide it.": "" +
		"Diese Datei hat mehr Zeilen, als eine Tabellenkalkulation fasst. Löschen Sie die leeren, oder teilen Sie die Datei auf.",
	"This file has {limit} or more lines that look like totals. Remove them, or divide it.": "" +
		"Diese Datei hat {limit} oder mehr Zeilen, die wie Summen aussehen. Entfernen Sie sie, oder teilen Sie die Datei auf.",
	"Undo the import of “{name}”?":                           "Den Import von „{name}“ rückgängig machen?",
	"Go to the columns":                                      "Zu den Spalten",
	"As they are read before your answers":                   "So werden sie ohne Ihre Antworten gelesen",
	"An update of stored records does not need all columns.": "Um gespeicherte Einträge zu aktualisieren, sind nicht alle Spalten nötig.",
	"1 row has the unique value of a stored record. To change that record, choose an update below.": "" +
		"1 Zeile hat den eindeutigen Wert eines gespeicherten Eintrags. Um ihn zu ändern, wählen Sie unten das Aktualisieren.",
	"{count} rows have the unique values of stored records. To change those records, choose an update below.": "" +
		"{count} Zeilen haben die eindeutigen Werte gespeicherter Einträge. Um diese zu ändern, wählen Sie unten das Aktualisieren.",
	"Download the earlier values":                      "Frühere Werte herunterladen",
	"This value of a stored record cannot be changed.": "Dieser Wert eines gespeicherten Eintrags lässt sich nicht ändern.",
	"Another import is storing rows in this list right now. Wait until it has ended.": "" +
		"Ein anderer Import speichert gerade Zeilen in dieser Liste. Warten Sie, bis er beendet ist.",
	"See the changes": "Änderungen ansehen",
	"Check again":     "Erneut prüfen",

	"Errors":                    "Fehler",
	"Download all errors":       "Alle Fehler herunterladen",
	"{first}–{last} of {total}": "{first}–{last} von {total}",
	"Previous page":             "Vorherige Seite",
	"Next page":                 "Nächste Seite",
	"Pages of “{list}”":         "Seiten von „{list}“",

	"Download the skipped rows":    "Übersprungene Zeilen herunterladen",
	"Download all":                 "Alle herunterladen",
	"Values that will be replaced": "Werte, die ersetzt werden",
	"Record":                       "Eintrag",
	"Field":                        "Feld",
	"Stored value":                 "Gespeicherter Wert",
	"New value":                    "Neuer Wert",

	"As they will be stored": "So werden die Zeilen gespeichert",
	"1 row":                  "1 Zeile",
	"{count} rows":           "{count} Zeilen",
	"Result":                 "Ergebnis",
	"New row":                "Neue Zeile",
	"Changed":                "Geändert",
	"Equal":                  "Gleich",
	"Has errors":             "Mit Fehlern",
	"Left out: {text}":       "Ausgelassen: {text}",
}

var germanOfUndo = map[string]string{
	"Undo the import":         "Import rückgängig machen",
	"Taking the import back…": "Der Import wird rückgängig gemacht …",
	"Took back 1 row":         "Import von 1 Zeile rückgängig gemacht",
	"Took back {count} rows":  "Import von {count} Zeilen rückgängig gemacht",

	"For seven days after the import, Undo deletes the added rows, unless they were changed or referred to since.": "" +
		"Bis sieben Tage nach dem Import löscht „Rückgängig machen“ die hinzugefügten Zeilen, sofern sie seitdem weder geändert noch verwendet wurden.",
	"For seven days after the import, Undo deletes the added rows and takes the updates back, unless a row was changed or referred to since.": "" +
		"Bis sieben Tage nach dem Import löscht „Rückgängig machen“ die hinzugefügten Zeilen und nimmt die Änderungen zurück, sofern eine Zeile seitdem weder geändert noch verwendet wurde." +
		"außer wenn eine Zeile inzwischen geändert wurde oder auf sie verwiesen wird.",

	"Updates of this list cannot be taken back.":            "Aktualisierungen lassen sich in dieser Liste nicht rückgängig machen.",
	"You cannot undo this import.":                          "Sie können diesen Import nicht rückgängig machen.",
	"The undo has stopped before its end.":                  "Das Rückgängigmachen wurde vorzeitig angehalten.",
	"1 row stays as it is. The reason is below.":            "1 Zeile bleibt, wie sie ist. Der Grund steht unten.",
	"{count} rows stay as they are. The reasons are below.": "{count} Zeilen bleiben, wie sie sind. Die Gründe stehen unten.",

	"Rows that stay":                   "Zeilen, die bleiben",
	"Reason":                           "Grund",
	"It was changed after the import.": "Der Eintrag wurde nach dem Import geändert.",
	"You cannot see it.":               "Sie können den Eintrag nicht sehen.",
	"It is used in {table}.":           "Der Eintrag wird in {table} verwendet.",
	"Its earlier values no longer fit its fields.": "Die früheren Werte des Eintrags passen nicht mehr zu seinen Feldern.",
}
