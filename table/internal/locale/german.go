package locale

import (
	"maps"

	"github.com/lockstep-go/lockstep/internal/texts"
)

// init adds the translations to those of the library, so that only a program with tables has them. Package web then also translates the
// texts that reach it in English, such as those of a method Validate, which has no Locale.
func init() {
	for _, part := range []map[string]string{
		germanOfValues, germanOfRows, germanOfRestores,
		germanOfFiles, germanOfProblems, germanOfPages, germanOfUndo, germanOfMarks, germanOfFileGuesses, germanOfColumnGuesses,
	} {
		maps.Copy(texts.German, part)
	}
}

// The maps of this package have the texts of all packages below table, in the polite form. A language model has translated them, and no
// native speaker has checked them.

var germanOfValues = map[string]string{
	"TRUE": "WAHR", "FALSE": "FALSCH", "Untitled": "Ohne Titel", "“{name}”": "„{name}“",

	"January": "Januar", "February": "Februar", "March": "März", "April": "April", "May": "Mai", "June": "Juni",
	"July": "Juli", "August": "August", "September": "September", "October": "Oktober", "November": "November", "December": "Dezember",

	"{day} {month} {year}":               "{day}. {month} {year}",
	"{whole} and {fraction} thousandths": "{whole} und {fraction} Tausendstel",
}

var germanOfRows = map[string]string{
	"Mine": "Meine", "None": "Keine", "Choose an entry.": "Wählen Sie einen Eintrag.",

	"With this, “{field}” would exceed {limit}.": "Damit würde „{field}“ {limit} überschreiten.",

	"Select at least one row.":                                         "Wählen Sie mindestens eine Zeile aus.",
	"Select at most 1,000 rows.":                                       "Wählen Sie höchstens 1.000 Zeilen aus.",
	"This record was deleted.":                                         "Dieser Eintrag wurde gelöscht.",
	"This no longer exists. Choose another.":                           "Diesen Eintrag gibt es nicht mehr. Wählen Sie einen anderen.",
	"This value is not offered. Choose another.":                       "Dieser Wert steht nicht zur Wahl. Wählen Sie einen anderen.",
	"This does not belong to the choice in “{label}”. Choose another.": "Dieser Eintrag gehört nicht zur Auswahl bei „{label}“. Wählen Sie einen anderen.",
	"Another record already has this value.":                           "Dieser Wert ist schon vergeben.",
	"Hidden":                                                           "Verborgen",
	"Enter a value.":                                                   "Geben Sie einen Wert ein.",

	"The database does not allow these values.":                                             "Die Datenbank erlaubt diese Werte nicht.",
	"The database does not allow this value. Its rule is “{name}”.":                         "Die Datenbank erlaubt diesen Wert nicht. Ihre Regel heißt „{name}“.",
	"The database would store this as the number {number}, and not as it is written.":       "Die Datenbank würde das als die Zahl {number} speichern und nicht so, wie es hier steht.",
	"A record cannot be below itself. Choose one that is neither this record nor below it.": "Ein Eintrag kann nicht unter sich selbst stehen. Wählen Sie weder diesen Eintrag noch einen darunter.",
	"Someone else has attached “{name}” in the meantime. Look at it before you save again.": "Jemand hat inzwischen „{name}“ angehängt. Sehen Sie sich die Datei an, bevor Sie erneut speichern.",

	"Nothing was changed, because the database does not allow these values.":         "Nichts wurde geändert, weil die Datenbank diese Werte nicht erlaubt.",
	"Nothing was changed, because the database needs a value for “{name}”.":          "Nichts wurde geändert, weil die Datenbank einen Wert für „{name}“ braucht.",
	"Nothing was changed, because a record would then refer to one that is deleted.": "Nichts wurde geändert, weil sonst ein Eintrag auf einen gelöschten verweisen würde.",
	"Nothing was changed, because such a record already exists.":                     "Nichts wurde geändert, weil es einen solchen Eintrag schon gibt.",

	"Nothing was deleted, because “{name}” is still used in {table}.":                         "Nichts wurde gelöscht, weil „{name}“ noch in {table} verwendet wird.",
	"Nothing was deleted, because these are still used in {table}: {names}.":                  "Nichts wurde gelöscht, weil diese Einträge noch in {table} verwendet werden: {names}.",
	"Nothing was deleted, because these are still used in {table}: {names} and {count} more.": "Nichts wurde gelöscht, weil diese Einträge noch in {table} verwendet werden: {names} und weitere ({count}).",
	"Nothing was deleted, because this is still used in {table}.":                             "Nichts wurde gelöscht, weil dies noch in {table} verwendet wird.",
	"Nothing was deleted, because the database does not allow that.":                          "Nichts wurde gelöscht, weil die Datenbank das nicht erlaubt.",
}

var germanOfRestores = map[string]string{
	"Nothing was deleted, because so many records take too long. Select at most {count} at a time.": "" +
		"Nichts wurde gelöscht, weil so viele Einträge zu lange dauern. Wählen Sie höchstens {count} auf einmal aus.",
	"Nothing was restored, because so many records take too long. Restore them one by one from the deleted records.": "" +
		"Nichts wurde wiederhergestellt, weil so viele Einträge zu lange dauern. Stellen Sie sie einzeln aus den gelöschten Einträgen wieder her.",
	"“{name}” came back without {lost}. Its history says what is missing.": "" +
		"„{name}“ ist ohne {lost} zurückgekommen. Der Verlauf des Eintrags zeigt, was fehlt.",
	"{count} records came back incomplete, such as “{name}” without {lost}. Their histories say what is missing.": "" +
		"{count} Einträge sind unvollständig zurückgekommen, etwa „{name}“ ohne {lost}. Ihre Verläufe zeigen, was fehlt.",
	"{value} (a different one)": "{value} (nicht identisch)",

	"Nothing was restored, because a record is no longer among the deleted ones.": "Nichts wurde wiederhergestellt, weil ein Eintrag nicht mehr unter den gelöschten ist.",
	"“{name}” cannot be restored, because another record now has “{value}” as its “{field}”. Change that record first.": "" +
		"„{name}“ lässt sich nicht wiederherstellen, weil jetzt ein anderer Eintrag „{value}“ als „{field}“ hat. Ändern Sie zuerst diesen Eintrag.",
	"“{name}” cannot be restored, because such a record already exists.": "" +
		"„{name}“ lässt sich nicht wiederherstellen, weil es einen solchen Eintrag schon gibt.",
	"“{name}” cannot be restored, because “{value}” in its field “{field}” was deleted.": "" +
		"„{name}“ lässt sich nicht wiederherstellen, weil „{value}“ im Feld „{field}“ gelöscht wurde.",
	"“{name}” cannot be restored, because the database no longer allows its values.": "" +
		"„{name}“ lässt sich nicht wiederherstellen, weil die Datenbank seine Werte nicht mehr erlaubt.",
}
