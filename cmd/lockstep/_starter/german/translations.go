package value

// Translate is for web.Config and for Locale. It returns "" for a text without a translation, for which Lockstep then uses its own, or English.
func Translate(_, text string) string {
	return german[text]
}

// german has the messages of this package and of generated code. Add those of your own code, and the labels of your fields and lists.
var german = map[string]string{
	"it has no digits.": "Es fehlen die Ziffern.",
	"it has more than 15 digits before its decimals.":        "Der Betrag hat mehr als 15 Stellen vor dem Komma.",
	"it has more than 2 decimals.":                           "Der Betrag hat mehr als 2 Nachkommastellen.",
	"it is in another currency.":                             "Der Betrag hat eine andere Währung.",
	"it has letters. Enter only the amount.":                 "Geben Sie nur den Betrag ein, ohne Buchstaben.",
	"it can have only one plus or minus, before the number.": "Erlaubt ist nur ein Vorzeichen vor der Zahl.",
	"the currency must stand before or after the number.":    "Die Währung muss vor oder nach der Zahl stehen.",
	"it has a character that is no part of an amount.":       "Ein Zeichen gehört nicht zu einem Betrag.",
	"a point, a comma or a space is in the wrong place.":     "Ein Punkt, Komma oder Leerzeichen steht an der falschen Stelle.",

	"it could mean two amounts. Write it like 1234 or 1.23.": "Tausender oder Nachkommastellen? Schreiben Sie 1234 oder 1,23.",

	"it needs the year, the month and the day as numbers, like 2026-03-24.":    "Schreiben Sie Tag, Monat und Jahr wie in 24.03.2026.",
	"the order of day and month differs by country. Write it like 2026-03-24.": "Tag und Monat sind nicht eindeutig. Schreiben Sie 24.03.2026.",
	"the year must be from 1000 to 9999. Write all four digits.":               "Das Jahr muss vierstellig sein, von 1000 bis 9999.",
	"what follows the day is no time from 00:00 to 23:59.":                     "Nach dem Tag steht keine Uhrzeit von 00:00 bis 23:59.",
	"there is no such day.":                     "Diesen Tag gibt es nicht.",
	"it has a time. Enter only the day.":        "Geben Sie nur den Tag ein, ohne Uhrzeit.",
	"it has no time of day.":                    "Die Uhrzeit fehlt.",
	"it has a time zone. Enter the local time.": "Geben Sie die Ortszeit ein, ohne Zeitzone.",

	"it has no @.": "Das @ fehlt.",
	"it has more than one @. Enter one address.":          "Geben Sie nur eine Adresse mit einem @ ein.",
	"it is longer than 254 characters.":                   "Die Adresse hat mehr als 254 Zeichen.",
	"it is longer than 2000 characters.":                  "Die Adresse hat mehr als 2000 Zeichen.",
	"it has a space.":                                     "Die Adresse enthält ein Leerzeichen.",
	"the part after the @ must be like example.com.":      "Nach dem @ muss ein Name wie example.com stehen.",
	"the part before the @ is missing or mistyped.":       "Der Teil vor dem @ fehlt oder ist falsch geschrieben.",
	"it is an e-mail address, or has the name of a user.": "Das ist eine E-Mail-Adresse oder enthält einen Benutzernamen.",
	"it must begin with one https:// or http://.":         "Am Anfang muss einmal https:// oder http:// stehen.",
	"the name of the site must be like example.com.":      "Die Website braucht einen Namen wie example.com.",

	"Nothing has changed.":            "Es hat sich nichts geändert.",
	"Enter 1 to 200 characters.":      "Geben Sie 1 bis 200 Zeichen ein.",
	"Enter at most 200 characters.":   "Geben Sie höchstens 200 Zeichen ein.",
	"Enter 1 to 5,000 characters.":    "Geben Sie 1 bis 5.000 Zeichen ein.",
	"Enter at most 5,000 characters.": "Geben Sie höchstens 5.000 Zeichen ein.",
	"Enter an e-mail address.":        "Geben Sie eine E-Mail-Adresse ein.",
	"Enter a web address.":            "Geben Sie eine Webadresse ein.",
	"Choose a file.":                  "Wählen Sie eine Datei.",
	"Enter a date.":                   "Geben Sie ein Datum ein.",
	"Enter a date and a time.":        "Geben Sie ein Datum und eine Uhrzeit ein.",
}
