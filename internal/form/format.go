package form

import (
	"encoding"
	"encoding/json"
	"fmt"
	"math"
	"reflect"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/form/member"
)

// Element is the input, select or textarea that shows a value.
type Element struct {
	Type      string // of an input in lower case, or "select" or "textarea"
	Min, Step string // its attributes of these names
	Language  string
	Field     *Field // that decodes it, or nil if that is not known
}

// Format returns what the element shows for a value. Decode reads the result back as the same value, as far as the element can hold it:
// a date has no time of day.
//
// A slice gives one text for each element. A nil pointer, a zero time and a file give none. A field in which people type gets the decimal
// mark of the language, and any other field a point. The input types for dates and times have no offset. They show a time in its own
// location, which therefore has to be the one that Decode gets.
func (e Element) Format(value any) []string { return e.appendValue(nil, reflect.ValueOf(value)) }

// At returns the value that one of several fields with the same name shows, and reports whether value is a slice with one for each. It
// is nil past the end of the slice.
func At(value any, position int) (one any, isSlice bool) {
	v := concrete(reflect.ValueOf(value))
	switch {
	case !isList(v):
		return value, false
	case position >= v.Len():
		return nil, true
	}
	return v.Index(position).Interface(), true
}

// Respell returns the value of an option or a box as a select would show it, if Decode reads it into the type of like or of its
// elements. For a bool "yes" becomes "true", and for a float "1.50" becomes "1.5". Any other text is returned as it is.
func Respell(text string, like any) string {
	like, _ = At(like, 0)
	sample := concrete(reflect.ValueOf(like))
	if !sample.IsValid() || sample.Type() != timeType && member.DecodesItself(sample.Type()) {
		return text
	}
	d, v := decoder{}, reflect.New(sample.Type()).Elem()
	if t, isTime := reflect.TypeAssert[time.Time](sample); isTime {
		d.Location = t.Location()
	}
	if f, err := d.parseValue(v, text, numberStyle{}); f != nil || err != nil {
		return text
	}
	if t, isTime := reflect.TypeAssert[time.Time](v); isTime {
		v = reflect.ValueOf(t.In(d.Location))
	}
	return strings.Join(Element{Type: "select"}.appendValue(nil, v), "")
}

// concrete returns the value behind all pointers and interfaces. It is not valid if one of them is nil.
func concrete(v reflect.Value) reflect.Value {
	for v.Kind() == reflect.Pointer || v.Kind() == reflect.Interface {
		v = v.Elem()
	}
	return v
}

// isList reports whether v is several values of a form.
func isList(v reflect.Value) bool {
	return (v.Kind() == reflect.Slice || v.Kind() == reflect.Array) && v.Type() != reflect.TypeFor[[]byte]() && !member.DecodesItself(v.Type())
}

// IsTyped reports whether the field shows its value as plain text that people edit.
func (e Element) IsTyped() bool {
	switch e.Type {
	case "", "text", "search", "tel", "textarea":
		return true
	}
	return false
}

func (e Element) appendValue(all []string, v reflect.Value) []string {
	if v = concrete(v); !v.IsValid() || member.IsFile(v.Type()) {
		return all
	}
	switch value := v.Interface().(type) {
	case time.Time:
		if value.IsZero() {
			return all
		}
		return append(all, e.formatTime(value))
	case time.Duration:
		return append(all, e.formatDuration(value))
	case json.Number:
		return append(all, e.localize(string(value)))
	case []byte:
		return append(all, string(value))
	}
	switch {
	case member.DecodesItself(v.Type()):
		if shown, ok := shownInstead(v); ok {
			return e.appendValue(all, shown)
		}
		if text, ok := marshal(v); ok {
			return append(all, text)
		}
	case isList(v):
		for i := range v.Len() {
			all = e.appendValue(all, v.Index(i))
		}
	default:
		return append(all, e.formatPlain(v))
	}
	return all
}

// formatPlain writes a value by its kind. Decode could not read what a method String writes.
func (e Element) formatPlain(v reflect.Value) string {
	switch {
	case v.Kind() == reflect.String:
		return v.String()
	case v.Kind() == reflect.Bool:
		return strconv.FormatBool(v.Bool())
	case v.CanInt():
		return strconv.FormatInt(v.Int(), 10)
	case v.CanUint():
		return strconv.FormatUint(v.Uint(), 10)
	case v.CanFloat():
		notation := byte('f')
		if size := math.Abs(v.Float()); size >= 1e21 || size != 0 && size < 1e-6 { // as in JavaScript
			notation = 'e'
		}
		return e.localize(strconv.FormatFloat(v.Float(), notation, -1, v.Type().Bits()))
	}
	return fmt.Sprint(v.Interface())
}

func (e Element) formatTime(t time.Time) string {
	switch e.Type {
	case "date":
		return t.Format(time.DateOnly)
	case "month":
		return t.Format("2006-01")
	case "week":
		year, week := t.ISOWeek()
		return fmt.Sprintf("%04d-W%02d", year, week)
	case "time":
		hour, minute, second := t.Clock()
		return formatClock(e.roundDown(time.Date(0, 1, 1, hour, minute, second, t.Nanosecond(), time.UTC)))
	case "datetime-local":
		wall := e.roundDown(withLocation(t, time.UTC))
		return wall.Format(time.DateOnly) + "T" + formatClock(wall)
	}
	if _, offset := t.Zone(); offset%60 != 0 { // the text of an offset has no seconds
		t = t.UTC()
	}
	if e.IsTyped() {
		return t.Format(time.DateOnly) + " " + formatClock(t) + t.Format(" -07:00")
	}
	return t.Format(time.RFC3339Nano)
}

// roundDown returns a time that a browser accepts in the element. Both are wall clocks in UTC. A browser discards a value with more
// digits than milliseconds. It counts steps, by default minutes, from the attribute min, and refuses a value between them. Without
// that attribute it counts from the value.
func (e Element) roundDown(wall time.Time) time.Time {
	wall = wall.Truncate(time.Millisecond)
	base, f := parseTime(e.Min, time.UTC)
	if f != nil || strings.EqualFold(e.Step, "any") {
		return wall
	}
	step := time.Minute.Milliseconds()
	if seconds, err := strconv.ParseFloat(e.Step, 64); err == nil && seconds > 0 && seconds < math.MaxInt32 {
		step = max(1, int64(math.Round(seconds*1000)))
	}
	beyond := ((wall.UnixMilli()-base.UnixMilli())%step + step) % step
	return wall.Add(-time.Duration(beyond) * time.Millisecond)
}

// localize gives the decimals in a text the mark of the element. If Decode could take that for a separator of thousands, as in 1,234,
// it adds a zero.
func (e Element) localize(text string) string {
	style, possible := numberStyle{language: e.Language}, []marks{localMarks, pointMarks}
	if e.Field != nil {
		style.marks = marksOf(e.Field.Tag)
		possible = []marks{style.marks}
	}
	switch {
	case e.IsTyped():
		text = style.localize(text)
	case e.Type == "select", e.Type == "radio", e.Type == "checkbox": // the template has written their values
		return text
	}
	found := likeThousands.FindStringSubmatchIndex(text)
	if found == nil {
		return text
	}
	mark, end := text[found[2]], found[3]
	for _, m := range possible {
		if (numberStyle{marks: m, language: e.Language}).roleOf(mark, false) != beginsDecimals {
			return text[:end] + "0" + text[end:]
		}
	}
	return text
}

// likeThousands finds three decimals that could also be a group of thousands, in a number or a duration.
var likeThousands = regexp.MustCompile(`(?:^|\D)[1-9]\d{0,2}([.,]\d{3})(?:$|[^\deE])`)

// formatClock writes the time of day, with seconds only if it has some.
func formatClock(t time.Time) string {
	return strings.TrimSuffix(t.Format("15:04:05.999999999"), ":00")
}

func (e Element) formatDuration(d time.Duration) string {
	switch {
	case e.Type == "number", e.Type == "range":
		return strconv.FormatInt(int64(d), 10)
	case e.Type == "time" && d >= 0 && d < 24*time.Hour:
		return e.formatTime(time.Time{}.Add(d))
	}
	text := strings.Replace(d.String(), "m0s", "m", 1)
	if strings.HasSuffix(text, "h0m") {
		text = strings.TrimSuffix(text, "0m")
	}
	return e.localize(text)
}

// marshal returns the text of a type that decodes itself, or false if it is null or cannot be encoded.
func marshal(v reflect.Value) (string, bool) {
	p := reflect.New(v.Type()) // its methods can have pointer receivers
	p.Elem().Set(v)
	switch m := p.Interface().(type) {
	case json.Marshaler, encoding.TextMarshaler:
	case fmt.Stringer:
		return m.String(), true
	}
	document, err := json.Marshal(p.Interface())
	if err != nil || string(document) == "null" {
		return "", false
	}
	var text string
	if json.Unmarshal(document, &text) != nil {
		return string(document), true
	}
	return text, true
}
