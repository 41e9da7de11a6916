package importpage

import (
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/csvimport"
	"github.com/lockstep-go/lockstep/table/internal/locale"
)

// These are on the page of the upload.
var (
	textWindowTitle = texts.New("Import · {list}")
	textImport      = texts.New("Import")
	textInvitation  = texts.New("Choose a CSV file, best with a row of column names. You will see what happens before anything is imported.")
	textRequired    = texts.New("Required columns")
	textOptional    = texts.New("Optional columns")
	textPreset      = texts.New("Rows with nothing in “{label}” get “{value}”.")
	textOmitted     = texts.New("Files and lines are not imported, so these stay empty in new rows: {labels}.")
	textFile        = texts.New("CSV file")
	textLimits      = texts.New("Up to {size} and {count} rows")
	textChooseFile  = texts.New("Choose a CSV file.")
	textUpload      = texts.New("Upload")
	textStopUpload  = texts.New("Stop the upload")
	textCheck       = texts.New("Check the file")
	textRecent      = texts.New("Your recent imports")
)

// These are the headings of an import.
var (
	textImportOf   = texts.New("Import of “{name}”")
	textAsking     = texts.New("Your answer is needed")
	textChecking   = texts.New("Checking the file…")
	textNoneFit    = texts.New("No row can be imported")
	textStoring    = texts.New("Importing…")
	textLinking    = texts.New("Linking the rows to each other…")
	textNothingNew = texts.New("The list already has all rows")
	textUndoing    = texts.New("Taking the import back…")
	textUndone     = locale.NewPlural("Took back 1 row", "Took back {count} rows")
	textReady      = locale.NewPlural("Ready to import 1 row", "Ready to import {count} rows")
	textDone       = locale.NewPlural("Imported 1 row", "Imported {count} rows")
	textCancelled  = locale.NewPlural("Cancelled after 1 row", "Cancelled after {count} rows")
	textStopped    = locale.NewPlural("Stopped after 1 row", "Stopped after {count} rows")
)

// These stand below the heading.
var (
	textProgress = locale.NewPlural("{done} of 1 row", "{done} of {count} rows")
	textMayLeave = texts.New("You can leave this page. The button Import of the list leads back to it.")
	textNoErrors = texts.New("The check has found no errors. Rows are only added, and no stored row is changed.")
	textWillSkip = locale.NewPlural("1 of {total} rows will be skipped because of errors.", "{count} of {total} rows will be skipped because of errors.")
	textSkipsAll = texts.New("The only row will be skipped because of errors.")
	textMayRedo  = texts.New("You can download skipped rows, correct them and upload them afterwards.")
	textLeftOut  = texts.New("These columns are left out: {columns}.")
	textSkipped  = locale.NewPlural("Skipped because of errors: 1 row.", "Skipped because of errors: {count} rows.")
	textLate     = locale.NewPlural("Of those, 1 row had passed the check.", "Of those, {count} rows had passed the check.")
	textNothing  = texts.New("Nothing was imported.")
	textPartly   = texts.New("The rows up to line {line} were imported, except those with errors. They stay in the list.")
	textUnlinked = texts.New("They may lack their references to other rows of the file.")

	textCounts          = texts.New("New: {new}. Changed: {changed}. Equal: {equal}. With errors: {wrong}.")
	textWillPass        = locale.NewPlural("1 row equals a stored one, and will be skipped.", "{count} rows equal stored ones, and will be skipped.")
	textAreEqual        = locale.NewPlural("1 row equals a stored one, and is not skipped for that.", "{count} rows equal stored ones, and are not skipped for that.")
	textPassed          = locale.NewPlural("Skipped because the list had it: 1 row.", "Skipped because the list had them: {count} rows.")
	textAddedAndUpdated = texts.New("Added: {added}. Updated: {updated}.")

	textUndoAdded   = texts.New("For seven days after the import, Undo deletes the added rows, unless they were changed or referred to since.")
	textUndoAll     = texts.New("For seven days after the import, Undo deletes the added rows and takes the updates back, unless a row was changed or referred to since.")
	textUpdatesStay = texts.New("Updates of this list cannot be taken back.")
	textNoUndo      = texts.New("You cannot undo this import.")
	textUndoStopped = texts.New("The undo has stopped before its end.")
	textKept        = locale.NewPlural("1 row stays as it is. The reason is below.", "{count} rows stay as they are. The reasons are below.")

	textToColumns = texts.New("Go to the columns")
	textUpdatable = locale.NewPlural("1 row has the unique value of a stored record. To change that record, choose an update below.",
		"{count} rows have the unique values of stored records. To change those records, choose an update below.")

	textRepeats = map[csvimport.Repeat]string{
		csvimport.OtherAnswers: texts.New("Nothing is imported yet. After your changes, the file was checked again."),
		csvimport.OtherRows:    texts.New("Nothing is imported yet. The list has changed since the check, so the file was checked again."),
	}
	textCauses = map[csvimport.Cause]string{
		csvimport.Refused: texts.New("You had no right to this list while the import ran."),
		csvimport.Failed:  texts.New("The server has failed repeatedly."),
		"":                texts.New("You had lost the right to this list, or the server has failed repeatedly."), // an earlier build has stopped it
	}
)

// These are about records that are newer than the file.
var (
	textNothingToDo   = texts.New("Nothing to import")
	textOutdated      = texts.New("Newer in the list")
	textOutdatedCount = texts.New("Newer in the list: {count}.")
	textNewerValues   = texts.New("Newer values that stay")
	textSeeNewer      = texts.New("See the newer values")
	textNewerStay     = texts.New("The newer values stay.")
	textSinceExport   = locale.NewPlural("1 record was changed since the export.", "{count} records were changed since the export.")
	textReplacesNewer = locale.NewPlural("1 row replaces such a change.", "{count} rows replace such changes.")

	textContested = locale.NewPlural("1 row would replace such a change, and will be skipped. To store it anyway, choose that below.",
		"{count} rows would replace such changes, and will be skipped. To store them anyway, choose that below.")
	textSinceImport = locale.NewPlural("1 row was imported before, and its record was changed since. That change stays.",
		"{count} rows were imported before, and their records were changed since. Those changes stay.")
	textPassedOutdated = locale.NewPlural("Skipped because the list has newer values: 1 row.", "Skipped because the list has newer values: {count} rows.")
)

// These are its buttons, and what follows them.
var (
	textConfirm       = locale.NewPlural("Import 1 row", "Import {count} rows")
	textRefresh       = texts.New("Refresh")
	textBack          = texts.New("Back to {list}")
	textAnother       = texts.New("Import another file")
	textCancel        = texts.New("Cancel the import")
	textUndo          = texts.New("Undo the import")
	textCheckAgain    = texts.New("Check again")
	textAskUndo       = texts.New("Undo the import of “{name}”?")
	textEarlierValues = texts.New("Download the earlier values")
	textSeeChanges    = texts.New("See the changes")
	textSeeErrors     = texts.New("See the errors")
	textNoImport      = texts.New("This import does not exist, or has expired.")
)

// These are about its preview and its columns.
var (
	textPreview  = texts.New("As they will be stored")
	textGuessed  = texts.New("As they are read before your answers")
	textRowCount = locale.NewPlural("1 row", "{count} rows")
	textResult   = texts.New("Result")
	textNotTaken = texts.New("Left out: {text}")
	textFormat   = texts.New("How the file is read")
	textFieldFor = texts.New("Field for {column}")
	textOfColumn = texts.New("{column}: {label}")
	textLeaveOut = texts.New("Leave out")
	textMore     = texts.New("More answers")

	textActions = map[csvimport.Action]string{
		csvimport.Add: texts.New("New row"), csvimport.Update: texts.New("Changed"), csvimport.Pass: texts.New("Equal"), csvimport.Skip: texts.New("Has errors"),
	}
)

// These are about its listings.
var (
	textErrors       = texts.New("Errors")
	textDownload     = texts.New("Download all errors")
	textSkippedRows  = texts.New("Download the skipped rows")
	textChanges      = texts.New("Values that will be replaced")
	textKeptRows     = texts.New("Rows that stay")
	textDownloadAll  = texts.New("Download all")
	textRange        = texts.New("{first}–{last} of {total}")
	textPagesOf      = texts.New("Pages of “{list}”")
	textPreviousPage = texts.New("Previous page")
	textNextPage     = texts.New("Next page")
)
