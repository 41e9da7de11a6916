package form

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"fmt"
	"iter"
	"slices"
	"strconv"
	"strings"
	"time"
)

// FieldShown is the hidden field in which a form records what it shows.
const FieldShown = "_ls_shown"

// FieldBox is a hidden field with the Mark of the box that follows it. An update can add a box to a form and leave [FieldShown] as it is.
const FieldBox = "_ls_box"

// Shown is the value of [FieldShown]: what a form's other values do not say about it. A browser sends nothing for an unchecked box, no
// item with a row, and no offset with a time. A visitor can change the record, and gains nothing that the fields themselves do not allow.
// static/src/fields/rows.js reads Lists too.
type Shown struct {
	// Fields has the fields whose absence from a request means that they are empty, and the file inputs, in the order of the form. The marks
	// of hidden values that follow from the entries precede them, and the TypedMark of each field that has one follows.
	Fields Marks                `json:"fields,omitempty"`
	Lists  map[string]ShownList `json:"lists,omitempty"` // by form name
	Times  map[int]Marks        `json:"times,omitempty"` // the TimeMark of each datetime-local, by its offset in seconds
}

// ParseShown reads a record. It returns the zero value for a text that is none.
func ParseShown(text string) (s Shown) {
	if json.Unmarshal([]byte(text), &s) != nil {
		return Shown{}
	}
	return s
}

// String returns the text that ParseShown reads.
func (s Shown) String() string {
	text, _ := json.Marshal(s) // it has only strings, numbers and bools
	return string(text)
}

// Mark is a short hash of a field. It keeps the record small.
type Mark string

// Marks are several marks without a separator.
type Marks string

const markLength = 7

// MarkOf returns the mark of a field's name and of what distinguishes it from other fields of that name.
func MarkOf(name, detail string) Mark {
	sum := sha256.Sum256([]byte(name + "\x00" + detail))
	return Mark(base64.RawURLEncoding.EncodeToString(sum[:6])[:markLength])
}

// TimeMark returns the mark of a time's text, at a position among the values of its name.
func TimeMark(name string, position int, text string) Mark {
	if wall, f := parseTime(text, time.UTC); f == nil { // browsers drop zeros at the end
		text = wall.Format(time.RFC3339Nano)
	}
	return MarkOf(name, strconv.Itoa(position)+" "+text)
}

// All returns the marks in their order.
func (m Marks) All() iter.Seq[Mark] {
	return func(yield func(Mark) bool) {
		for rest := m; len(rest) >= markLength && yield(Mark(rest[:markLength])); {
			rest = rest[markLength:]
		}
	}
}

// ShownList says which item each row of a list shows.
type ShownList struct {
	By     Marks    `json:"by,omitempty"`     // the parts of an item from which the keys were made; none means all
	Hidden []string `json:"hidden,omitempty"` // for each of these parts, the hidden field of a row that has it as its value
	Strict bool     `json:"strict,omitempty"` // an item with another key is another item, and not a changed one
	Items  int      `json:"items"`            // how many the template had
	Rows   string   `json:"rows"`             // each ShownRow, with spaces between them
}

// ShownRow is a row of a ShownList.
type ShownRow struct {
	Index    int    // in the names of its fields
	Position int    // of its item among those of the template, or -1 if it has none
	Key      string // of its item, or "" if that has no identity yet
	Silent   bool   // a browser may send nothing for it
}

func (r ShownRow) String() string {
	text := fmt.Sprintf("%d.%d.%s", r.Index, r.Position, r.Key)
	if r.Silent {
		text += ".s"
	}
	return text
}

// ParseRows returns the rows by their indexes, without those that are malformed or exceed the limit of a list.
func (l ShownList) ParseRows() map[int]ShownRow {
	rows := map[int]ShownRow{}
	for text := range strings.FieldsSeq(l.Rows) {
		parts := strings.SplitN(text, ".", 4)
		if len(parts) < 3 || len(rows) > MaxRows { // a form can show one more, with the error
			continue
		}
		index, ok := ParseIndex(parts[0])
		if position, err := strconv.Atoi(parts[1]); ok && err == nil {
			rows[index] = ShownRow{Index: index, Position: position, Key: parts[2], Silent: len(parts) == 4}
		}
	}
	return rows
}

// Offsets returns the offset of each time by its TimeMark.
func (s Shown) Offsets() map[Mark]int {
	offsets := map[Mark]int{}
	for offset, marks := range s.Times {
		if offset <= -24*3600 || offset >= 24*3600 { // JSON cannot hold it
			continue
		}
		for mark := range marks.All() {
			offsets[mark] = offset
		}
	}
	return offsets
}

// addOffsets returns the times of a field. Each that the visitor has not changed gets the offset with which the form showed it, if it would
// be another instant without.
func (d *decoder) addOffsets(name string, texts []string) []string {
	if d.offsets == nil {
		shown := ParseShown(d.shown)
		d.offsets = shown.Offsets()
	}
	texts = slices.Clone(texts)
	for i, text := range texts {
		offset, isUntouched := d.offsets[TimeMark(name, i, text)]
		if !isUntouched {
			continue
		}
		exact, wrong := parseTime(text, time.FixedZone("", offset))
		if local, skipped := parseTime(text, d.Location); wrong == nil && (skipped != nil || !local.Equal(exact)) {
			texts[i] = Element{Type: "hidden"}.formatTime(exact)
		}
	}
	return texts
}
