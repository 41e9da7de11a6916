package webtest_test

import (
	"fmt"
	"math/rand/v2"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/web/webtest/testdata/board"
)

// schedule is what happens to a site of two processes and to three pages that show it, one step a line. The same schedule can be played
// to headless pages and to Chromium. The first process does the steps of processes, and the second one those that end with @1.
//
//	poll PAGE...          these pages use long polling; the first line
//	set SHELF WHAT TO     commits a change: of n, m or rows, or a quiet one that nothing shows
//	put SHELF THING SIZE  adds a thing at the front, or changes its size
//	move SHELF THING TO   moves a thing to a position
//	take SHELF THING      removes a thing
//	show SHELF...         shows these shelves after the first one
//	destroy SHELF         destroys a shelf; the next change creates it again
//	cut PAGE              breaks the page's connection
//	cross PAGE            the same, and the page reconnects to the other process
//	freeze PAGE           the page reads nothing until thaw PAGE
//	drop PAGE COUNT       the page does not get frames, until its connection is cut
//	repeat PAGE COUNT     updates arrive three times
//	reorder PAGE COUNT    updates arrive in the opposite order
//	reload PAGE           loads the page again
//	lose COUNT            the process's hub is not notified about commits
//	double COUNT          it is notified twice
//	delay COUNT           it is notified after the next commit
//	mute COUNT            the process sends no hints to the other one
//	restart               deploys the process
//	kill                  kills the process and starts another one
//	wait MS
//	pause MS              from here on, waits so long after each step
//	hurry                 from here on, steps do not even wait until the effects of the previous one are over
type schedule []string

func (s schedule) String() string { return strings.Join(s, "\n") + "\n" }

// parseSchedule reads what String wrote, and ignores lines that begin with #.
func parseSchedule(text string) (s schedule) {
	for line := range strings.Lines(text) {
		if line = strings.TrimSpace(line); line != "" && line[0] != '#' {
			s = append(s, line)
		}
	}
	return s
}

// keptSchedules returns the schedules of testdata/schedules by file name.
func keptSchedules(t *testing.T) map[string]schedule {
	files, err := filepath.Glob("testdata/schedules/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatalf("no schedules: %v", err)
	}
	all := map[string]schedule{}
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		all[filepath.Base(file)] = parseSchedule(string(text))
	}
	return all
}

var (
	shelfIDs   = []string{"a", "b", "c"}
	pageIDs    = []string{"0", "1", "2"}
	thingNames = []string{"axe", "bag", "cap"}
)

// Steps by what they need. Each schedule has commits and only a few kinds of trouble: a reload, for example, repairs what another fault
// has done to a page.
var (
	trouble   = []string{"show", "destroy", "cut", "cross", "freeze", "drop", "repeat", "reorder", "reload", "lose", "double", "delay", "mute", "restart", "kill", "wait"}
	pageSteps = []string{"cut", "cross", "freeze", "thaw", "drop", "repeat", "reorder", "reload"}
	counted   = []string{"drop", "repeat", "reorder", "lose", "double", "delay", "mute"}
)

// drawSchedule returns a random schedule. Most are short, because a fault usually needs only a few steps in the right order.
func drawSchedule(r *rand.Rand) (s schedule) {
	kinds := someOf(r, 3, trouble...)
	if slices.Contains(kinds, "freeze") {
		kinds = append(kinds, "thaw")
	}
	commits := oneOf(r, []string{"set"}, []string{"put", "put", "move", "take"}, []string{"set", "put", "put", "take"})
	kinds = append(slices.Repeat(commits, len(kinds)/2+1), kinds...)
	if oneOf(r, false, true) {
		s = append(s, "poll "+oneOf(r, pageIDs...))
	}
	// A hurried run cannot be repeated exactly. In the longest pause, a page polls twice.
	if pace := oneOf(r, "", "", "pause 150", "pause 3500", "hurry"); pace != "" {
		s = append(s, pace)
	}
	// The first commit of an actor makes pages subscribe again, which repairs what went wrong before.
	if oneOf(r, false, true) {
		s = append(s, "set a rows 2", "wait 700")
	}
	twoProcesses := oneOf(r, false, true)
	for range between(r, 2, oneOf(r, 8, 8, 8, 30)) {
		s = append(s, drawStep(r, kinds, twoProcesses))
	}
	return s
}

func drawStep(r *rand.Rand, kinds []string, twoProcesses bool) string {
	verb := oneOf(r, kinds...)
	words := []any{verb}
	draw := func(from []string) { words = append(words, oneOf(r, from...)) }
	number := func(least, most int) { words = append(words, between(r, least, most)) }
	shelf := func() { draw([]string{"a", "a", "a", "b", "c"}) } // every page shows a
	switch verb {
	case "set":
		shelf()
		draw([]string{"n", "n", "m", "rows", "quiet"})
		number(0, 4)
	case "put", "move":
		shelf()
		draw(thingNames)
		number(0, 2)
	case "take":
		shelf()
		draw(thingNames)
	case "destroy":
		shelf()
	case "show":
		for _, id := range someOf(r, 3, shelfIDs...) {
			words = append(words, id)
		}
	case "wait":
		words = append(words, oneOf(r, 1, 20, 120, 700, 3000))
	}
	if slices.Contains(pageSteps, verb) {
		draw(pageIDs)
	}
	if slices.Contains(counted, verb) {
		number(1, 8)
	}
	if twoProcesses && verb != "wait" && !slices.Contains(pageSteps, verb) && oneOf(r, false, true) {
		words = append(words, "@1")
	}
	return strings.TrimSpace(fmt.Sprintln(words...))
}

// visitors are the pages to which a schedule is played.
type visitors interface {
	cut(page int)
	freeze(page int)
	thaw(page int)
	drop(page, n int)
	repeat(page, n int)
	reorder(page, n int)
	reload(page int)
}

// polls returns which pages use long polling.
func (s schedule) polls() (pages [3]bool) {
	for _, line := range s {
		if ids, ok := strings.CutPrefix(line, "poll "); ok {
			for id := range strings.FieldsSeq(ids) {
				pages[slices.Index(pageIDs, id)] = true
			}
		}
	}
	return pages
}

// play carries out the steps. It calls settle after each, until "hurry".
func (s schedule) play(app *boardApp, v visitors, settle func()) error {
	pause := time.Duration(0)
	for _, line := range s {
		if line == "hurry" {
			settle = func() {}
			continue
		}
		if ms, ok := strings.CutPrefix(line, "pause "); ok {
			n, err := strconv.Atoi(ms)
			if err != nil {
				return err
			}
			pause = time.Duration(n) * time.Millisecond
			continue
		}
		words, by := line, app.processes[0]
		if rest, second := strings.CutSuffix(line, " @1"); second {
			words, by = rest, app.processes[1]
		}
		if err := step(strings.Fields(words), app, by, v); err != nil {
			return fmt.Errorf("%s: %w", line, err)
		}
		settle()
		time.Sleep(pause)
	}
	return nil
}

func step(word []string, app *boardApp, by *boardProcess, v visitors) error {
	number := func(i int) int {
		if i >= len(word) {
			return 0
		}
		n, _ := strconv.Atoi(word[i])
		return n
	}
	switch word[0] {
	case "poll": // the pages know
	case "set":
		return by.change(word[1], board.Change{What: word[2], To: number(3)})
	case "put", "move", "take":
		return by.change(word[1], board.Change{What: word[0], Name: word[2], To: number(3)})
	case "show":
		return by.show(word[1:])
	case "destroy":
		return by.destroy(word[1])
	case "cut":
		v.cut(number(1))
	case "cross":
		app.cross(number(1))
		v.cut(number(1))
	case "freeze":
		v.freeze(number(1))
	case "thaw":
		v.thaw(number(1))
	case "drop":
		v.drop(number(1), number(2))
	case "repeat":
		v.repeat(number(1), number(2))
	case "reorder":
		v.reorder(number(1), number(2))
	case "reload":
		v.reload(number(1))
	case "lose":
		by.disturb(func(d *disturbance) { d.lose = number(1) })
	case "double":
		by.disturb(func(d *disturbance) { d.double = number(1) })
	case "delay":
		by.disturb(func(d *disturbance) { d.delay = number(1) })
	case "mute":
		by.disturb(func(d *disturbance) { d.mute = number(1) })
	case "restart":
		by.restart(false)
	case "kill":
		for i := range pageIDs {
			if app.processOf(i) == by {
				v.cut(i)
			}
		}
		by.restart(true)
	case "wait":
		time.Sleep(time.Duration(number(1)) * time.Millisecond)
	default:
		return fmt.Errorf("unknown step")
	}
	return nil
}
