package form

import (
	"strings"

	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// Problem says why a field could not be decoded.
type Problem struct {
	Field   string // the name in the form
	Label   string // empty if the input is not a struct
	Code    string // "missing" or "invalid"
	Text    string // a sentence of package texts, which can have the placeholders {label} and {example}
	Example string // a valid value, the limit that the value exceeds, or the message of a type that decodes itself; never log it
	Found   string // the type that a refused file seems to have, such as "PNG"
}

// fault is a problem that is not yet tied to a field. It has one sentence for a field with a label, and one for a field without.
type fault struct{ code, labeled, unlabeled, example string }

func invalid(labeled, unlabeled string) *fault {
	return &fault{code: "invalid", labeled: labeled, unlabeled: unlabeled}
}

// with returns a copy of f that has an example.
func (f *fault) with(example string) *fault { return &fault{f.code, f.labeled, f.unlabeled, example} }

var (
	missing = &fault{code: "missing", labeled: texts.New("Please enter a value for “{label}”."), unlabeled: texts.New("Please enter a value.")}

	unknownField = invalid(
		texts.New("“{label}” is not a field of this form."),
		texts.New("This value is not a field of this form."))
	repeated = invalid(
		texts.New("“{label}” was sent more than once."),
		texts.New("This value was sent more than once."))
	badCharacters = invalid(
		texts.New("“{label}” contains characters that are not allowed."),
		texts.New("This value contains characters that are not allowed."))
	unsettable = invalid(
		texts.New("“{label}” cannot be set by a form."),
		texts.New("This value cannot be set by a form."))
	notValid = invalid(
		texts.New("“{label}” is not valid."),
		texts.New("This value is not valid."))
	refusedByType = invalid(
		texts.New("“{label}” is not valid: {example}"),
		texts.New("This value is not valid: {example}"))
	tooManyRows = invalid(
		texts.New("“{label}” can have at most {example} rows."),
		texts.New("This list can have at most {example} rows."))
	notBool = invalid(
		texts.New("“{label}” must be yes or no."),
		texts.New("This value must be yes or no."))
	otherJSONType = invalid(
		texts.New("“{label}” must be a JSON value such as {example}."),
		texts.New("This value must be a JSON value such as {example}."))

	notWhole = invalid(
		texts.New("“{label}” must be a whole number, such as {example}."),
		texts.New("This value must be a whole number, such as {example}."))
	notNumber = invalid(
		texts.New("“{label}” must be a number, such as {example}."),
		texts.New("This value must be a number, such as {example}."))
	ambiguousNumber = invalid(
		texts.New("“{label}” can be read in two ways. Write it without a separator for thousands and with a point for decimals, such as {example}."),
		texts.New("This value can be read in two ways. Write it without a separator for thousands and with a point for decimals, such as {example}."))
	ambiguousTyped = invalid(
		texts.New("“{label}” can be read in two ways. Leave out the separator for thousands, or add a zero to the decimals."),
		texts.New("This value can be read in two ways. Leave out the separator for thousands, or add a zero to the decimals."))
	negative = invalid(
		texts.New("“{label}” must not be negative."),
		texts.New("This value must not be negative."))
	tooHigh = invalid(
		texts.New("“{label}” is out of range. It must be at most {example}."),
		texts.New("This value is out of range. It must be at most {example}."))
	tooLow = invalid(
		texts.New("“{label}” is out of range. It must be at least {example}."),
		texts.New("This value is out of range. It must be at least {example}."))

	notTime = invalid(
		texts.New("“{label}” must be a date or a time, such as {example}."),
		texts.New("This value must be a date or a time, such as {example}."))
	skippedTime = invalid(
		texts.New("“{label}” is a time that does not exist, because the clocks go forward. Enter another one, such as {example}."),
		texts.New("This time does not exist, because the clocks go forward. Enter another one, such as {example}."))
	notDuration = invalid(
		texts.New("“{label}” must be a duration with a unit, such as {example}."),
		texts.New("This value must be a duration with a unit, such as {example}."))

	textForFile = invalid(
		texts.New("“{label}” was not uploaded: the browser sent only the name of the file, and not its content."),
		texts.New("The file was not uploaded: the browser sent only its name, and not its content."))
	notUploaded = invalid(
		texts.New("“{label}” must be an uploaded file."),
		texts.New("This value must be an uploaded file."))
	unwantedFile = invalid(
		texts.New("“{label}” is a file, which this form does not accept."),
		texts.New("This value is a file, which this form does not accept."))
	severalFiles = invalid(
		texts.New("“{label}” takes only one file."),
		texts.New("This field takes only one file."))
)

// QuotesMessage reports whether the Example of a Problem with this Text is a message of the application, which can be translated.
func QuotesMessage(text string) bool {
	return text == refusedByType.labeled || text == refusedByType.unlabeled
}

// QuotesName reports whether the Label of a Problem with this Text can be a name that a visitor has sent, which must not be translated.
func QuotesName(text string) bool {
	return text == unknownField.labeled || text == unwantedFile.labeled
}

// report adds a problem with a field.
func (r *Result) report(name, label string, f *fault) {
	p := Problem{Field: name, Label: label, Code: f.code, Text: f.labeled, Example: f.example}
	if label == "" {
		p.Text = f.unlabeled
	}
	r.Problems = append(r.Problems, p)
}

// reportUnknown adds a problem with a name that the input does not have.
func (r *Result) reportUnknown(name string, f *fault) {
	name = clip(name)
	r.report(name, name, f)
}

// reportAt adds a problem at a name that a form may not be able to set, such as one with the key of a map.
func (d *decoder) reportAt(name string, f *fault) {
	if p, _, ok := d.schema.find(name); ok {
		d.report(name, p.label(), f)
	} else {
		d.reportUnknown(name, f)
	}
}

// clip limits how much of a client's text is logged or sent back.
func clip(s string) string {
	if s = usererror.CleanText(s, 200); len(s) > 100 {
		return strings.ToValidUTF8(s[:100], "") + "…"
	}
	return s
}
