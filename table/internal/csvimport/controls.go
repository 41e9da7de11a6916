package csvimport

import (
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
)

// The names of the controls for the whole file. They and the values below are stored.
const (
	controlEncoding  = "encoding"
	controlSeparator = "separator"
	controlHead      = "head"
	controlLast      = "last"
	controlOmit      = "omit"
	controlShort     = "short"
	controlStored    = "stored"
	controlCopies    = "copies"
)

const (
	answerKeep  = "keep"
	answerLeave = "leave"
	noHead      = "none"

	skipEqual    = "skip"
	addAll       = "add"
	replaceNewer = "replace"
	updateBy     = "update:" // the name of a field follows
)

// separatorValues are for a form, which would trim a tab.
var separatorValues = map[rune]string{',': "comma", ';': "semicolon", '\t': "tab", '|': "bar", csvfile.OneColumn: "none"}

// Control is a guess that the user can see and change. The zero Control stands for one that a file does not need.
type Control struct {
	Name, Label string // the name is that of a field of Decision
	Options     []Option
	Value       string // the user's answer, or else the guess

	// Question is "" unless the file does not prove the guess and the user has not answered yet. The check waits for that answer.
	Question string
	Lines    []csvfile.Line // about which it asks

	Input Input // with one, the options are only for the question
}

// Input is a field into which the user types the value of a Control.
type Input int

// The inputs.
const (
	LineInput  Input = iota + 1 // the number of a line
	LinesInput                  // a list like 5, 9, 14-16
)

// Option is a value of a Control.
type Option struct {
	Value, Label, Detail string
}

func (c Control) has(value string) bool {
	switch c.Input {
	case LineInput:
		number, err := strconv.ParseInt(value, 10, 32)
		return err == nil && number > 0
	case LinesInput:
		_, isList := parseLines(value)
		return isList && value != ""
	}
	return slices.ContainsFunc(c.Options, func(o Option) bool { return o.Value == value })
}

// answered replaces the guess of a control by the user's answer. Without one, the question stays if it is asked.
func (r reader) answered(c Control, isAsked bool) Control {
	if answer := r.imp.Answers[c.Name]; c.has(answer) {
		c.Value, isAsked = answer, false
	}
	if !isAsked {
		c.Question = ""
	}
	return c
}

// Controls are those of an import.
type Controls struct {
	File    []Control
	Columns [][]Control // is nil while a question decides what the columns are
	Stored  Control     // what happens to rows that the table has
}

// All returns the controls in the order of their questions.
func (c Controls) All() []Control {
	return withoutUnneeded(slices.Concat(c.File, slices.Concat(c.Columns...), []Control{c.Stored})...)
}

func withoutUnneeded(controls ...Control) []Control {
	return slices.DeleteFunc(controls, func(c Control) bool { return c.Name == "" })
}

// Controls returns what the page of a waiting import offers. It leaves out what depends on an encoding or a head that is not known yet.
func (imp Import) Controls(into *importer.Importer) (c Controls) {
	r := newReader(imp, into)
	if imp.Earlier == nil {
		encoding, head := r.encodingControl(), r.headControl()
		if encoding.Question != "" { // all else depends on it
			return Controls{File: []Control{encoding}}
		}
		if c.File = withoutUnneeded(encoding, r.separatorControl(), head); head.Question != "" {
			return c
		}
		c.File = append(c.File, withoutUnneeded(r.lastControl(), r.omitControl(), r.shortControl(), r.copiesControl())...)
	}
	if imp.Refusal != "" {
		return c
	}
	c.Stored, c.Columns = r.storedControl(), make([][]Control, len(imp.Columns))
	for i, name := range imp.Fields {
		if f, ok := findField(r.fields, name); ok {
			c.Columns[i] = r.columnControls(i, f).all()
		}
	}
	return c
}

// choice returns the answers that package csvfile needs.
func (imp Import) choice() csvfile.Choice {
	chosen := csvfile.Choice{Encoding: imp.Answers[controlEncoding], HeadRow: whole(imp.Answers[controlHead])}
	if imp.Answers[controlHead] == noHead {
		chosen.HeadRow = csvfile.NoHead
	}
	for separator, value := range separatorValues {
		if imp.Answers[controlSeparator] == value {
			chosen.Separator = separator
		}
	}
	return chosen
}

func (r reader) encodingControl() Control {
	encoding := r.imp.Format.Encoding
	c := Control{Name: controlEncoding, Label: r.say(textEncoding), Value: encoding, Question: r.say(textAskEncoding)}
	for _, s := range r.imp.Survey.Spellings {
		o := Option{Value: s.Encoding, Label: s.Encoding, Detail: strings.Join(s.Lines, " · ")}
		if r.imp.Survey.DoubtsEncoding && r.imp.Answers[c.Name] == "" { // the line answers the question
			o.Label, o.Detail = o.Detail, s.Encoding
			if script := s.Script(); script != "" {
				o.Detail = r.say(script) + " (" + s.Encoding + ")"
			}
		}
		c.Options = append(c.Options, o)
	}
	if c.Options == nil {
		c.Options = []Option{{Value: encoding, Label: encoding}}
	}
	return r.answered(c, r.imp.Survey.DoubtsEncoding)
}

func (r reader) separatorControl() Control {
	c := Control{Name: controlSeparator, Label: r.say(textSeparator), Value: separatorValues[r.imp.Format.Separator]}
	for _, separator := range append(slices.Clip(csvfile.Separators), csvfile.OneColumn) {
		c.Options = append(c.Options, Option{Value: separatorValues[separator], Label: r.say(textSeparators[separator])})
	}
	return r.answered(c, false)
}

func (r reader) headControl() Control {
	c := Control{Name: controlHead, Label: r.say(textHead), Value: strconv.Itoa(r.imp.Format.HeadRow), Question: r.say(textAskHead)}
	if r.imp.Format.HeadRow == csvfile.NoHead {
		c.Value = noHead
	}
	c.Options = []Option{{noHead, r.say(textNoHead), r.say(textAllAreRecords)}}
	for _, line := range r.imp.Survey.Start {
		number := strconv.Itoa(line.Number)
		c.Options = append(c.Options, Option{number, r.say(textLine, "{line}", number), line.Text})
	}
	return r.answered(c, r.imp.Survey.DoubtsHead)
}

func (r reader) lastControl() Control {
	end, footer := r.imp.Survey.End, r.imp.Survey.FooterRow
	if len(end) == 0 {
		return Control{}
	}
	c := Control{Name: controlLast, Label: r.say(textLast), Value: strconv.Itoa(r.imp.lastRow()), Question: r.say(textAskLast), Input: LineInput}
	for _, line := range end {
		if footer > 0 && line.Number >= footer {
			c.Options = append(c.Options, Option{strconv.Itoa(r.imp.rowAbove(line.Number)), r.say(textLeaveFrom, "{line}", strconv.Itoa(line.Number)), line.Text})
		}
	}
	c.Options = append(c.Options, Option{Value: strconv.Itoa(end[len(end)-1].Number), Label: r.say(textKeepAll)})
	return r.answered(c, footer > 0)
}

func (r reader) omitControl() Control {
	c := Control{Name: controlOmit, Label: r.say(textOmit), Value: r.imp.omittedLines(), Input: LinesInput}
	if count := len(r.imp.Survey.OddRows); count > 0 {
		c.Question, c.Lines = r.into.Locale.SayCount(textAskOmit, count), r.imp.OddLines
		c.Options = []Option{{Value: c.Value, Label: r.say(textLeaveOdd)}, {Value: noLines, Label: r.say(textKeepOdd)}}
	}
	if c = r.answered(c, true); c.Value == noLines {
		c.Value = ""
	}
	return c
}

func (r reader) shortControl() Control {
	if r.imp.ShortRows == 0 {
		return Control{}
	}
	return r.answered(Control{
		Name: controlShort, Label: r.say(textShortRows), Value: answerLeave,
		Question: r.into.Locale.SayCount(textAskShort, r.imp.ShortRows), Lines: r.imp.ShortLines,
		Options: []Option{{Value: answerLeave, Label: r.say(textSkipShort)}, {Value: answerKeep, Label: r.say(textKeepShort)}},
	}, true)
}

func (r reader) storedControl() Control {
	if !r.imp.HasStored {
		return Control{}
	}
	c := Control{Name: controlStored, Label: r.say(textStoredRows), Value: skipEqual, Options: []Option{
		{skipEqual, r.say(textSkipEqual), r.say(textSkipEqualDetail)}, {addAll, r.say(textAddAll), r.say(textAddAllDetail)},
	}}
	switch hasMarks := r.imp.MarkColumn() >= 0; {
	case hasMarks && r.imp.MayUpdate:
		c.Options[0] = Option{skipEqual, r.say(textUpdateMarked), r.say(textUpdateMarkedDetail)}
		if r.imp.Contested > 0 || r.imp.replacesNewer() {
			c.Options = slices.Insert(c.Options, 1, Option{replaceNewer, r.say(textReplaceNewer), r.say(textReplaceNewerDetail)})
		}
	case hasMarks:
		c.Options[0].Label = r.say(textSkipMarked)
	}
	for _, name := range r.imp.Fields {
		if f, ok := findField(r.fields, name); ok && slices.Contains(r.imp.KeyFields, name) {
			label := r.say(textUpdateBy, "{label}", f.Label)
			c.Options = append(c.Options, Option{updateBy + name, label, r.say(textUpdateByDetail)})
		}
	}
	return r.answered(c, false)
}
