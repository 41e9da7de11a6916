package csvimport

import "github.com/lockstep-go/lockstep/internal/texts"

// A file is refused with these.
var (
	textTooManyImports = texts.New("You have {count} imports that have not ended, in this list or in others. Confirm or cancel one first.")
	textNoRows         = texts.New("This file has no rows below its head, which is in line {line}.")
	textTooManyRows    = texts.New("This file has {count} rows, and the limit is {limit}. Divide it.")
	textTooManyColumns = texts.New("This file has more than {limit} columns. Delete those that you do not need.")
)

// These are about the columns and the user's answers.
var (
	textColumn         = texts.New("Column {letters}")
	textChooseColumn   = texts.New("Choose the column for “{label}”, or add one to the file.")
	textChooseAnyField = texts.New("Choose a field for at least one column.")
	textSayMeaning     = texts.New("Say what {example} means.")
	textChooseAnswer   = texts.New("Choose one of the answers.")
	textChooseField    = texts.New("Choose one of the fields.")
	textFieldIsTaken   = texts.New("Another column has this field.")
	textChanged        = texts.New("This import was changed in another window. Look at it again.")
	textReadAsKeys     = texts.New("The cells are read as the keys of records that are already stored.")
	textShortYears     = texts.New("Years of two digits are read as 1950 to 2029.")
	textSameHead       = texts.New("Another column has the same head.")
	textOnlyExported   = texts.New("This column of the export cannot be imported.")
	textReadAs         = texts.New("{example} is read as {meaning}.")
	textThousandths    = texts.New("{whole} and {fraction} thousandths")
	textLongDate       = texts.New("{day} {month} {year}")
)

// These are the problems of a row, and the head of their table.
var (
	textShortened = texts.New("A spreadsheet has shortened this number, so digits are missing. " +
		"Format the column as text, and enter it again.")
	textOneOf       = texts.New("Enter one of these: {values}.")
	textTooWide     = texts.New("This row has more cells than the head. A cell that contains the separator needs quotation marks around it.")
	textRepeatsHead = texts.New("This row repeats the head.")
	textTotal       = texts.New("This row looks like a total or a footer. If it is a record, add it in the list.")
	textFooter      = texts.New("This row looks like a footer, because it follows the last total. If it is a record, move it above that total.")
	textUnknownKey  = texts.New("No stored record that you can choose has this key. If the column has names, give it the head “{label}”.")
	textSeveral     = texts.New("Several records have this name, so it is not clear which one is meant.")
	textUnknownName = texts.New("No record that you can choose has this name. Correct it, or add that record first.")
	textTakenInFile = texts.New("Line {line} already has this value.")
	textWithout     = texts.New("The row was imported without this value.")
	textWasSkipped  = texts.New("Line {line} was skipped.")

	// ProblemHeads are the names of a Problem's row, head, cell and message.
	ProblemHeads = [4]string{texts.New("Line"), texts.New("Column"), texts.New("Value"), texts.New("Error")}
)
