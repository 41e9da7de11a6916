//go:build unix

package form

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"syscall"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// costOf returns the processor time of one call. Unlike the time on a clock, it leaves out what other programs do meanwhile.
func costOf(t *testing.T, work func()) float64 {
	used := func() time.Duration {
		var usage syscall.Rusage
		if err := syscall.Getrusage(syscall.RUSAGE_SELF, &usage); err != nil {
			t.Fatal(err)
		}
		return time.Duration(usage.Utime.Nano() + usage.Stime.Nano())
	}
	start, calls := used(), 0.0
	for used()-start < 30*time.Millisecond {
		work()
		calls++
	}
	return float64(used()-start) / calls
}

type archive struct {
	order
	Folders map[string]folder `json:"folders"`
	Scores  []score           `json:"scores"`
}

type folder struct {
	Pages  []page  `json:"pages"`
	Scores []score `json:"scores"`
}

// numbered returns n form values, whose names are a format with their number.
func numbered(format string, n int, value string) map[string][]string {
	values := map[string][]string{}
	for i := range n {
		values[fmt.Sprintf(format, i)] = []string{value}
	}
	return values
}

// A request of 20 times the size costs 20 times as much if the cost is linear, and 400 times if it is quadratic.
func TestS36_CostOfDecodingIsLinear(t *testing.T) {
	const small, large, maxRatio = 500, 10_000, 100
	s := Of(reflect.TypeFor[archive]())
	fromForm := func(values map[string][]string) func() {
		return func() { _, _ = s.Decode(values, Options{}, new(archive)) }
	}
	fromJSON := func(parts ...string) func() {
		document := []byte(strings.Join(parts, ""))
		return func() { _, _ = s.DecodeJSON(document, Options{}, new(archive)) }
	}
	longName := func(n int) string { return strings.Repeat(".1", 25*n) }
	for name, request := range map[string]func(n int) func(){
		"long name":          func(n int) func() { return fromForm(map[string][]string{longName(n): {"x"}}) },
		"long name in a row": func(n int) func() { return fromForm(map[string][]string{"lines.0.parts" + longName(n): {"x"}}) },
		"unknown names":      func(n int) func() { return fromForm(numbered("other.%d", n, "x")) },
		"one name":           func(n int) func() { return fromForm(map[string][]string{"sizes": slices.Repeat([]string{"1"}, n)}) },
		"wrong rows":         func(n int) func() { return fromForm(numbered("lines.%d.qty", n, "x")) },
		"rows in rows":       func(n int) func() { return fromForm(numbered("lines.0.parts.0.parts.%[1]d.parts.%[1]d.name", n, "x")) },
		"too many rows behind unknown names": func(n int) func() {
			values := numbered("lines.%d.qty", 2*n, "1")
			for i := range 2 * n {
				values[fmt.Sprintf("a%04d", i)] = []string{"x"}
			}
			return fromForm(values)
		},
		"long name of a problem": func(n int) func() {
			r, _ := s.Decode(numbered("lines.%d.qty", 1, "1"), Options{}, new(archive))
			name := "lines" + strings.Repeat(".1", n)
			return func() { r.FormName(name) }
		},
		"JSON with a wrong last row":  func(n int) func() { return fromJSON(`{"lines":[`, strings.Repeat(`{"qty":1},`, n), `{"qty":""}]}`) },
		"JSON with fields of servers": func(n int) func() { return fromJSON(`{"scores":[`, strings.Repeat(`{"paid":true},`, n), `{}]}`) },
		"JSON with a long key":        func(n int) func() { return fromJSON(`{"extra":{"`, longName(n), `":""}}`) },
		"JSON with files below a long key": func(n int) func() {
			return fromJSON(`{"folders":{"`, strings.Repeat("k", 5*n), `":{"pages":[`, strings.Repeat(`{"scan":{"key":"k"}},`, n/2), `{}]}}}`)
		},
		"JSON with empty files below a long key": func(n int) func() {
			return fromJSON(`{"folders":{"`, strings.Repeat("k", 100*n), `":{"pages":[`, strings.Repeat(`{"scan":""},`, n/2), `{}]}}}`)
		},
	} {
		few, many := request(small), request(large)
		ratio := costOf(t, many) / costOf(t, few)
		for tries := 1; ratio > maxRatio && tries < 3; tries++ { // a garbage collection can fall into one measurement
			ratio = costOf(t, many) / costOf(t, few)
		}
		t.Logf("%s: %.0f times the cost", name, ratio)
		if ratio > maxRatio {
			t.Errorf("%s: the cost is not linear", name)
		}
	}
}

type thread struct {
	Picture actors.File `json:"picture"`
	Replies []thread    `json:"replies"`
	Quotes  []*thread   `json:"quotes"`
	Drafts  []page      `json:"drafts"`
	Pages   []page      `json:"pages"`
}

func TestS36_FilesOfARecursiveTypeAreListedOnce(t *testing.T) {
	s := Of(reflect.TypeFor[thread]())
	if got := s.Files(); !slices.Equal(got, []string{"drafts.*.scan", "pages.*.scan", "picture"}) {
		t.Errorf("%d names, which begin with %q", len(got), got[:3])
	}
	if n := testing.AllocsPerRun(1, func() { s.Files() }); n > 0 {
		t.Errorf("each call makes %v allocations", n)
	}
	if f, _ := s.Field("replies.0.quotes.1.picture"); !f.IsFile {
		t.Error("a row cannot have a file")
	}
}
