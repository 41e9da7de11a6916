package csvimport

import (
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/locale"
)

// A file is refused with these.
var (
	textTooManyImports = texts.New("You have {count} imports that have not ended, in this list or in others. Confirm or cancel one first.")
	textNoRows         = texts.New("This file has no rows below its head, which is in line {line}.")
	textTooManyRows    = texts.New("This file has {count} rows, and the limit is {limit}. Divide it.")
	textNoRowsUpTo     = texts.New("The table has no rows up to line {line}. Enter a later line as its last.")
)

// These are about the columns and the user's answers.
var (
	textColumn          = texts.New("Column {letters}")
	textChooseColumn    = texts.New("Choose the column for “{label}”, or add one to the file.")
	textUpdateNeedsLess = texts.New("An update of stored records does not need all columns.")
	textChooseAnyField  = texts.New("Choose a field for at least one column.")
	textChooseField     = texts.New("Choose one of the fields.")
	textFieldIsTaken    = texts.New("Another column has this field.")
	textChanged         = texts.New("This import was changed in another window. Look at it again.")
	textBeingStored     = texts.New("Another import is storing rows in this list right now. Wait until it has ended.")
	textReadAsKeys      = texts.New("The cells are read as the keys of records that are already stored.")
	textSameHead        = texts.New("Another column has the same head.")
	textOnlyExported    = texts.New("This column of the export cannot be imported.")
	textWithoutTimes    = texts.New("This field holds a day, so the times are left out.")
	textMixedNotations  = texts.New("The cells have different notations, and each shows its own.")
	textThousandths     = texts.New("{whole} and {fraction} thousandths")
	textLongDate        = texts.New("{day} {month} {year}")
)

// These are the controls for the whole file.
var (
	textEncoding      = texts.New("Encoding")
	textAskEncoding   = texts.New("The file does not say how it writes special characters. Which spelling is right?")
	textSeparator     = texts.New("Separator")
	textHead          = texts.New("Head row")
	textAskHead       = texts.New("Which line has the names of the columns?")
	textNoHead        = texts.New("No head")
	textAllAreRecords = texts.New("All rows are records")
	textLine          = texts.New("Line {line}")
	textLast          = texts.New("Last line of the table")
	textAskLast       = texts.New("The end of the file looks like a total or a footer. Where does the table end?")
	textLeaveFrom     = texts.New("Leave out line {line} and all below it")
	textKeepAll       = texts.New("Import all rows")
	textOmit          = texts.New("Lines to leave out, like 5, 9-12")
	textAskOmit       = locale.NewPlural("This line looks like a total or a heading. Is it a record?", "{count} lines look like totals or headings. Are they records?")
	textLeaveOdd      = texts.New("No, do not import")
	textKeepOdd       = texts.New("Yes, import")
	textShortRows     = texts.New("Rows with fewer cells")
	textSkipShort     = texts.New("List among the errors")
	textKeepShort     = texts.New("Take the missing cells as empty")
	textAskShort      = locale.NewPlural("This row has fewer cells than the head. A line break may have divided a record. How should it be read?",
		"{count} rows have fewer cells than the head. Line breaks may have divided records. How should they be read?")

	textStoredRows      = texts.New("Rows that the list already has")
	textSkipEqual       = texts.New("Skip equal rows")
	textSkipEqualDetail = texts.New("Other rows are added")
	textAddAll          = texts.New("Add all rows")
	textAddAllDetail    = texts.New("Equal ones are stored a second time")
	textUpdateBy        = texts.New("Update records with the same “{label}”")
	textUpdateByDetail  = texts.New("Only the columns of the file change, and other rows are added")

	textAboveLeftOut = texts.New("The text above line {line} is left out.")
	textBelowLeftOut = texts.New("The rows below line {line} are left out.")
	textOmitted      = locale.NewPlural("1 line between the records is left out.", "{count} lines between the records are left out.")

	textWrongAnswers = map[Input]string{
		0: texts.New("Choose one of the answers."), LineInput: texts.New("Enter the number of a line."), LinesInput: texts.New("Enter numbers of lines, like 5, 9-12."),
	}

	textSeparators = map[rune]string{
		',': texts.New("Commas"), ';': texts.New("Semicolons"), '\t': texts.New("Tab characters"), '|': texts.New("Vertical bars"),
		csvfile.OneColumn: texts.New("One column"),
	}
)

// These are about the marks of an export.
var (
	textMarks              = texts.New("These marks say which record each row is.")
	textUpdateMarked       = texts.New("Update the exported records")
	textUpdateMarkedDetail = texts.New("Only edited cells are stored, and rows that the list lacks are added")
	textReplaceNewer       = texts.New("Update them, and replace newer values")
	textReplaceNewerDetail = texts.New("An edited cell is stored even if its value was changed since the export")
	textSkipMarked         = texts.New("Skip exported and equal rows")

	textCopies             = texts.New("Lines with the same mark")
	textAskCopies          = texts.New("These lines share a mark, which names one record. A copy of a line has the mark of its original. What do they mean?")
	textAddCopies          = texts.New("The copies are new records")
	textAddCopiesDetail    = texts.New("Each edited line is added, and the record stays as it is")
	textFirstUpdates       = texts.New("The first line updates the record")
	textFirstUpdatesDetail = texts.New("The others are added")
	textRefuseCopies       = texts.New("Skip these lines as errors")

	textAlteredMark  = texts.New("The mark of this row was altered. Copy it from the export again, or delete it to add a new record.")
	textCopiedMark   = texts.New("Another line has the mark of the same record. Delete the mark of each line that is a new record.")
	textContested    = texts.New("This record was changed since the export too. Compare both values.")
	textMayNotUpdate = texts.New("This row belongs to a stored record, and you cannot change records with an import.")
)

// These are the controls of a column.
var (
	textMeaning     = texts.New("{example} means")
	textAskMeaning  = texts.New("What does {example} mean in “{column}”?")
	textUnit        = texts.New("Unit of the numbers")
	textAskUnit     = texts.New("The head “{column}” may name another unit or currency than “{label}” has. How are its numbers stored?")
	textStoredAs    = texts.New("{example} becomes {value}")
	textLeaveColumn = texts.New("Leave the column out")
	textYears       = texts.New("Years of two digits")
	textAskYears    = texts.New("Which years do two digits mean in “{column}”, as in {example}?")
	textYearRange   = texts.New("{first} to {last}")
	textZone        = texts.New("Time zone")
	textAskZone     = texts.New("“{column}” has times like {example}, and its field has no time zone. In which zone are they stored?")
	textAsWritten   = texts.New("As they are written")
	textNoValue     = texts.New("No value")
	textZero        = texts.New("Zero")
	textMistake     = texts.New("A mistake, so the row is skipped")
	textThatText    = texts.New("Exactly this text")

	textAskPercent = texts.New("“{column}” has percentages like {example}. How are they stored?")

	// conversions have the number of places by which the decimal mark moves to the left.
	conversions = []struct {
		places int
		text   string
	}{{0, texts.New("Without a conversion")}, {2, texts.New("Divided by 100")}, {3, texts.New("Divided by 1,000")}, {-3, texts.New("Multiplied by 1,000")}}

	textNotations = map[Notation]string{
		DayFirst:     texts.New("The day comes first"),
		MonthFirst:   texts.New("The month comes first"),
		YearFirst:    texts.New("The year comes first"),
		DecimalPoint: texts.New("A point begins the decimals"),
		DecimalComma: texts.New("A comma begins the decimals"),
	}
)

// These are the problems of a row.
var (
	textShortened = texts.New("A spreadsheet has shortened this number, so digits are missing. " +
		"Format the column as text, and enter it again.")
	textDayNumber     = texts.New("This is how a spreadsheet counts days, and probably means {day}. Format the column as a date, and save the file again.")
	textOneOf         = texts.New("Enter one of these: {values}.")
	textTooWide       = texts.New("This row has more cells than the head. A cell that contains the separator needs quotation marks around it.")
	textRepeatsHead   = texts.New("This row repeats the head.")
	textTooShort      = texts.New("This row has fewer cells than the head. A line break may have divided it, or quotation marks may have joined its cells.")
	textFooter        = texts.New("This row looks like a total or a footer. If it is a record, add it in the list.")
	textLostCharacter = texts.New("A character of this cell is lost. Choose another encoding, or type the cell again.")
	textRowsHaveIt    = texts.New("{count} rows have it.")
	textUnknownKey    = texts.New("No stored record that you can choose has this key. If the column has names, give it the head “{label}”.")
	textSeveral       = texts.New("Several records have this name, so it is not clear which one is meant.")
	textAddParent     = texts.New("Write it as the form offers it, with the part in parentheses.")
	textUnknownName   = texts.New("No record that you can choose has this name. Correct it, or add that record first.")
	textTakenInFile   = texts.New("Line {line} already has this value.")
	textWithout       = texts.New("The row was imported without this value.")
	textWasSkipped    = texts.New("Line {line} was skipped.")
)

var (
	textLineHead, textRecordHead  = texts.New("Line"), texts.New("Record")
	textFieldHead, textStoredHead = texts.New("Field"), texts.New("Stored value")
)

// These are the heads of the lists. Each begins with that of a row's number.
var (
	ProblemHeads = []string{textLineHead, texts.New("Column"), texts.New("Value"), texts.New("Error")}
	ChangeHeads  = []string{textLineHead, textRecordHead, textFieldHead, textStoredHead, texts.New("New value")}
	NewerHeads   = []string{textLineHead, textRecordHead, textFieldHead, textStoredHead, texts.New("In the file")}
	KeptHeads    = []string{textLineHead, textRecordHead, texts.New("Reason")}
)
