package importpage

import (
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/csvimport"
	"github.com/lockstep-go/lockstep/table/internal/locale"
)

// These are on the page of the upload.
var (
	textWindowTitle = texts.New("Import · {list}")
	textImport      = texts.New("Import")
	textInvitation  = texts.New("Choose a CSV file with a row of column names. You will see what happens before anything is imported.")
	textRequired    = texts.New("Required columns")
	textOptional    = texts.New("Optional columns")
	textPreset      = texts.New("Rows with nothing in “{label}” get “{value}”.")
	textOmitted     = texts.New("Files and lines are not imported, so these stay empty: {labels}.")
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
	textImportOf  = texts.New("Import of “{name}”")
	textAsking    = texts.New("Your answer is needed")
	textChecking  = texts.New("Checking the file…")
	textNoneFit   = texts.New("No row can be imported")
	textStoring   = texts.New("Importing…")
	textLinking   = texts.New("Linking the rows to each other…")
	textReady     = locale.NewPlural("Ready to import 1 row", "Ready to import {count} rows")
	textDone      = locale.NewPlural("Imported 1 row", "Imported {count} rows")
	textCancelled = locale.NewPlural("Cancelled after 1 row", "Cancelled after {count} rows")
	textStopped   = locale.NewPlural("Stopped after 1 row", "Stopped after {count} rows")
)

// These stand below the heading.
var (
	textProgress = locale.NewPlural("{done} of 1 row", "{done} of {count} rows")
	textMayLeave = texts.New("You can leave this page. The button Import of the list leads back to it.")
	textNoErrors = texts.New("The check has found no errors. Rows are only added, and no stored row is changed.")
	textWillSkip = locale.NewPlural("1 of {total} rows will be skipped because of errors.", "{count} of {total} rows will be skipped because of errors.")
	textSkipsAll = texts.New("The only row will be skipped because of errors.")
	textMayRedo  = texts.New("You can also cancel, correct the file and upload it again.")
	textLeftOut  = texts.New("These columns are left out: {columns}.")
	textSkipped  = locale.NewPlural("Skipped because of errors: 1 row.", "Skipped because of errors: {count} rows.")
	textLate     = locale.NewPlural("Of those, 1 row had passed the check.", "Of those, {count} rows had passed the check.")
	textNothing  = texts.New("Nothing was imported.")
	textPartly   = texts.New("The rows up to line {line} were imported, except those with errors. They stay in the list.")
	textUnlinked = texts.New("They may lack their references to other rows of the file.")
	textRepeated = texts.New("This file was already imported into this list. Another import can add its rows a second time.")
	textQuestion = texts.New("What does {example} mean in {columns}?")

	textCauses = map[csvimport.Cause]string{
		csvimport.Refused: texts.New("You had no right to this list while the import ran."),
		csvimport.Failed:  texts.New("The server has failed repeatedly."),
		"":                texts.New("You had lost the right to this list, or the server has failed repeatedly."), // an earlier build has stopped it
	}
	textNotations = map[csvimport.Notation]string{
		csvimport.DayFirst:     texts.New("The day comes first"),
		csvimport.MonthFirst:   texts.New("The month comes first"),
		csvimport.DecimalPoint: texts.New("A point begins the decimals"),
		csvimport.DecimalComma: texts.New("A comma begins the decimals"),
	}
)

// These are its buttons, and what follows them.
var (
	textConfirm     = locale.NewPlural("Import 1 row", "Import {count} rows")
	textRefresh     = texts.New("Refresh")
	textBack        = texts.New("Back to {list}")
	textAnother     = texts.New("Import another file")
	textCancel      = texts.New("Cancel the import")
	textSeeErrors   = texts.New("See the errors")
	textChecksAgain = texts.New("Nothing is imported yet. After your changes, the file is checked again.")
	textNoImport    = texts.New("This import does not exist, or has expired.")
)

// These are about its columns.
var (
	textColumns    = texts.New("Columns")
	textFieldFor   = texts.New("Field for {column}")
	textLeaveOut   = texts.New("Leave out")
	textCheckAgain = texts.New("Check with these columns")
	textHeadIs     = texts.New("The head is line {line}.")
	textTitles     = texts.New("The text above it is left out.")
	textFormat     = locale.NewPlural("1 row, {encoding}, {separator}.", "{count} rows, {encoding}, {separator}.")

	textSeparators = map[rune]string{
		',': texts.New("commas"), ';': texts.New("semicolons"), '\t': texts.New("tabs"), '|': texts.New("bars"),
		csvfile.OneColumn: texts.New("one column"),
	}
)

// These are about its errors.
var (
	textErrors       = texts.New("Errors")
	textDownload     = texts.New("Download all errors")
	textRange        = texts.New("{first}–{last} of {total}")
	textPages        = texts.New("Pages")
	textPreviousPage = texts.New("Previous page")
	textNextPage     = texts.New("Next page")
)
