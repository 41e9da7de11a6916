package locale

// These maps have the guesses and the questions of an import, with their answers.

var germanOfFileGuesses = map[string]string{
	"How the file is read":       "So wird die Datei gelesen",
	"More answers":               "Weitere Antworten",
	"Choose one of the answers.": "Wählen Sie eine der Antworten.",

	"Encoding": "Kodierung",
	"The file does not say how it writes special characters. Which spelling is right?": "" +
		"Die Datei gibt nicht an, wie ihre Sonderzeichen kodiert sind. Welche Schreibweise ist richtig?",
	"Western European":    "Westeuropäisch",
	"Central European":    "Mitteleuropäisch",
	"Cyrillic":            "Kyrillisch",
	"Japanese":            "Japanisch",
	"Simplified Chinese":  "Vereinfachtes Chinesisch",
	"Traditional Chinese": "Traditionelles Chinesisch",
	"Korean":              "Koreanisch",
	"Greek":               "Griechisch",
	"Turkish":             "Türkisch",
	"Hebrew":              "Hebräisch",
	"Arabic":              "Arabisch",
	"Baltic":              "Baltisch",
	"Thai":                "Thailändisch",

	"Separator":      "Trennzeichen",
	"Commas":         "Kommas",
	"Semicolons":     "Semikolons",
	"Tab characters": "Tabulatoren",
	"Vertical bars":  "Senkrechte Striche",
	"One column":     "Eine Spalte",

	"Head row": "Kopfzeile",
	"Which line has the names of the columns?": "Welche Zeile enthält die Spaltennamen?",
	"No head":              "Keine Kopfzeile",
	"All rows are records": "Alle Zeilen sind Einträge",
	"Line {line}":          "Zeile {line}",
	"The text above line {line} is left out.": "Der Text über Zeile {line} wird ausgelassen.",

	"Last line of the table":                 "Letzte Zeile der Tabelle",
	"Leave out line {line} and all below it": "Zeile {line} und alle darunter auslassen",
	"Lines to leave out, like 5, 9-12":       "Auszulassende Zeilen, etwa 5, 9-12",
	"No, do not import":                      "Nein, nicht importieren",
	"Yes, import":                            "Ja, importieren",
	"Enter the number of a line.":            "Geben Sie die Nummer einer Zeile ein.",
	"Enter numbers of lines, like 5, 9-12.":  "Geben Sie Nummern von Zeilen ein, etwa 5, 9-12.",
	"Multiplied by 1,000":                    "Mit 1.000 multipliziert",

	"This line looks like a total or a heading. Is it a record?":      "Diese Zeile sieht wie eine Summe oder eine Überschrift aus. Ist sie ein Eintrag?",
	"{count} lines look like totals or headings. Are they records?":   "{count} Zeilen sehen wie Summen oder Überschriften aus. Sind es Einträge?",
	"1 line between the records is left out.":                         "1 Zeile zwischen den Einträgen wird ausgelassen.",
	"{count} lines between the records are left out.":                 "{count} Zeilen zwischen den Einträgen werden ausgelassen.",
	"“{column}” has percentages like {example}. How are they stored?": "„{column}“ enthält Prozentwerte wie {example}. Wie werden sie gespeichert?",

	"Import all rows":                          "Alle Zeilen importieren",
	"The rows below line {line} are left out.": "Die Zeilen nach Zeile {line} werden ausgelassen.",
	"The end of the file looks like a total or a footer. Where does the table end?": "" +
		"Das Ende der Datei sieht wie eine Summe oder eine Fußzeile aus. Wo endet die Tabelle?",

	"This row has fewer cells than the head. A line break may have divided a record. How should it be read?": "" +
		"Diese Zeile hat weniger Zellen als die Kopfzeile. Vielleicht hat ein Zeilenumbruch einen Eintrag geteilt. Wie soll sie gelesen werden?",
	"{count} rows have fewer cells than the head. Line breaks may have divided records. How should they be read?": "" +
		"{count} Zeilen haben weniger Zellen als die Kopfzeile. Vielleicht haben Zeilenumbrüche Einträge geteilt. Wie sollen sie gelesen werden?",
	"Rows with fewer cells":           "Zeilen mit weniger Zellen",
	"List among the errors":           "Als Fehler auflisten",
	"Take the missing cells as empty": "Fehlende Zellen als leer behandeln",

	"Rows that the list already has":         "Zeilen, die die Liste schon enthält",
	"Skip equal rows":                        "Gleiche Zeilen überspringen",
	"Other rows are added":                   "Andere Zeilen werden hinzugefügt",
	"Add all rows":                           "Alle Zeilen hinzufügen",
	"Equal ones are stored a second time":    "Gleiche werden ein zweites Mal gespeichert",
	"Update records with the same “{label}”": "Einträge mit demselben Wert in „{label}“ aktualisieren",

	"Only the columns of the file change, and other rows are added": "Nur die Spalten der Datei ändern sich, und die übrigen Zeilen werden hinzugefügt",
}

var germanOfColumnGuesses = map[string]string{
	"Column {letters}":                  "Spalte {letters}",
	"Field for {column}":                "Feld für {column}",
	"Leave out":                         "Auslassen",
	"Choose one of the fields.":         "Wählen Sie eines der Felder.",
	"Another column has this field.":    "Eine andere Spalte hat dieses Feld schon.",
	"Another column has the same head.": "Eine andere Spalte hat denselben Namen.",
	"{column}: {label}":                 "{column}: {label}",

	"Choose the column for “{label}”, or add one to the file.":           "Wählen Sie die Spalte für „{label}“, oder fügen Sie der Datei eine hinzu.",
	"Choose a field for at least one column.":                            "Wählen Sie für mindestens eine Spalte ein Feld.",
	"The cells are read as the keys of records that are already stored.": "Die Zellen werden als Schlüssel bereits gespeicherter Einträge gelesen.",
	"This column of the export cannot be imported.":                      "Diese Spalte des Exports kann nicht importiert werden.",
	"This field holds a day, so the times are left out.":                 "Dieses Feld speichert nur das Datum, daher werden die Uhrzeiten ausgelassen.",
	"The cells have different notations, and each shows its own.":        "Die Zellen haben verschiedene Schreibweisen, die jeweils eindeutig sind.",

	"{example} means": "{example} bedeutet",
	"What does {example} mean in “{column}”?": "Was bedeutet {example} in „{column}“?",
	"The day comes first":                     "Der Tag steht vorn",
	"The month comes first":                   "Der Monat steht vorn",
	"The year comes first":                    "Das Jahr steht vorn",
	"A point begins the decimals":             "Ein Punkt steht vor den Nachkommastellen",
	"A comma begins the decimals":             "Ein Komma steht vor den Nachkommastellen",
	"No value":                                "Kein Wert",
	"Zero":                                    "Die Zahl 0",
	"A mistake, so the row is skipped":        "Ein Fehler, daher wird die Zeile übersprungen",
	"Exactly this text":                       "Genau dieser Text",

	"Unit of the numbers":       "Einheit",
	"Without a conversion":      "Ohne Umrechnung",
	"Divided by 100":            "Geteilt durch 100",
	"Divided by 1,000":          "Geteilt durch 1.000",
	"{example} becomes {value}": "{example} wird zu {value}",
	"Leave the column out":      "Spalte auslassen",
	"The head “{column}” may name another unit or currency than “{label}” has. How are its numbers stored?": "" +
		"Die Spalte „{column}“ hat vielleicht eine andere Einheit oder Währung als das Feld „{label}“. Wie sollen ihre Zahlen gespeichert werden?",

	"Years of two digits": "Zweistellige Jahre",
	"{first} to {last}":   "{first} bis {last}",
	"Which years do two digits mean in “{column}”, as in {example}?": "Für welche Jahre stehen zwei Ziffern in „{column}“, etwa in {example}?",

	"Time zone":           "Zeitzone",
	"As they are written": "Wie in der Datei angegeben",
	"“{column}” has times like {example}, and its field has no time zone. In which zone are they stored?": "" +
		"„{column}“ enthält Zeiten wie {example}, und das Feld dafür hat keine Zeitzone. In welcher Zone sollen sie gespeichert werden?",
}
