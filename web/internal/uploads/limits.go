package uploads

import (
	"cmp"
	"fmt"
	"math"
	"reflect"
	"strconv"
	"strings"
	"unicode"

	"github.com/lockstep-go/lockstep/internal/filetype"
)

// Head is the number of bytes that Detect needs.
const Head = filetype.Head

// Limits are what the tags of a field allow.
type Limits struct {
	Max     int64  // bytes of one file
	MaxText string // Max for visitors: "10 MB"
	Count   int
	Accept  filetype.Accept
}

var units = map[string]float64{"": 1, "b": 1, "kb": 1e3, "mb": 1e6, "gb": 1e9, "kib": 1 << 10, "mib": 1 << 20, "gib": 1 << 30}

// LimitsOf reads the tags max, count and accept of a field that takes one file, or many.
func LimitsOf(tag reflect.StructTag, many bool) (Limits, error) {
	size := cmp.Or(tag.Get("max"), "10MB")
	digits := strings.TrimRightFunc(size, func(r rune) bool { return unicode.IsLetter(r) || r == ' ' })
	unit := strings.TrimSpace(size[len(digits):])
	number, _ := strconv.ParseFloat(digits, 64)
	bytes := math.Round(number * units[strings.ToLower(unit)])
	if !(bytes >= 1 && bytes <= 1<<42) {
		return Limits{}, fmt.Errorf(`max:%q must be a size from 1B to 4096GiB, such as "10MB"`, size)
	}
	l := Limits{Max: int64(bytes), MaxText: digits + " " + cmp.Or(unit, "B"), Count: 1}

	if many {
		l.Count = 10
	}
	if count, ok := tag.Lookup("count"); ok {
		if l.Count, _ = strconv.Atoi(count); l.Count < 1 || l.Count > 1000 || !many && l.Count > 1 {
			return Limits{}, fmt.Errorf("count:%q must be a number from 1 to 1000, and only a slice takes more than 1 file", count)
		}
	}

	var err error
	l.Accept, err = filetype.ParseAccept(tag.Get("accept"))
	return l, err
}

// Detect returns the media type of a file that begins with head, and reports whether the limits accept it.
func (l Limits) Detect(head []byte, name string) (typ string, accepted bool) {
	return l.Accept.Detect(head, name)
}

// CleanName returns the name of an uploaded file as text of at most 255 bytes, without folders and without characters that control
// how text is shown.
func CleanName(name string) string {
	name = strings.ReplaceAll(name, "%22", `"`) // as browsers send it
	name = name[strings.LastIndexAny(name, `/\`)+1:]
	name = strings.Map(func(r rune) rune {
		if unicode.IsControl(r) || unicode.Is(unicode.Bidi_Control, r) {
			return -1
		}
		return r
	}, strings.ToValidUTF8(name, "\uFFFD"))
	if len(name) > 255 {
		name = strings.ToValidUTF8(name[:200]+"…"+name[len(name)-50:], "")
	}
	return cmp.Or(strings.TrimSpace(name), "file")
}
