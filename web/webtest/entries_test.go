package webtest_test

import (
	"errors"
	"fmt"
	"slices"
)

// This file has the rules of the random test of submits. They know only what the visitors did, what their pages reported, and what the
// database has.

// entry is one submit of a schedule.
type entry struct {
	N     int
	Form  string
	Kind  string
	Twice bool // it is sent with a double click

	tab, step int
	log       []report // of its tab
	made      int      // the index in log at which it was submitted
	outcomes  []int    // the indexes of its outcomes
}

// report is something that has happened in a tab.
type report struct {
	N     int    // of the entry, or 0 if the page does not say which one it is
	What  string // the visitor's "submit" or "again", or an outcome: accepted, repeated, pending (not handled yet), refused or unknown
	Began int    // how many reports the log had when the entry was sent for this outcome, or 0 if the page does not say
	Shown string // the alerts and errors of the form at an outcome
}

func (r report) isAction() bool { return r.What == "submit" || r.What == "again" }

// readReports gives entries the log of their tab.
func readReports(entries []entry, log []report) {
	for i, r := range log {
		switch {
		case r.N == 0:
		case r.isAction():
			entries[r.N-1].log, entries[r.N-1].made = log, i
		default:
			entries[r.N-1].outcomes = append(entries[r.N-1].outcomes, i)
		}
	}
}

// first returns the index in the log at which the entry first had one of these outcomes, or -1.
func (e entry) first(outcomes ...string) int {
	for _, i := range e.outcomes {
		if slices.Contains(outcomes, e.log[i].What) {
			return i
		}
	}
	return -1
}

// isValid reports whether the application stores the entry.
func (e entry) isValid() bool {
	return e.Kind == "ok" || e.Kind == "slow" || e.Kind == "failing" && !isWrite(e.Form)
}

// places returns where the entry belongs. A ledger has the name of its queue, and the table is "t".
func (e entry) places() []string {
	if e.Form == "a3" {
		return []string{"a", "t"}
	}
	return []string{e.Form[:1]}
}

// mustPrecede reports whether an entry must be stored before a later one. A visitor who has been told that it is not known can go on
// without it, and send it again afterwards.
func (e entry) mustPrecede(later entry) bool {
	accepted, unknown := e.first("accepted", "repeated", "pending"), e.first("unknown")
	switch {
	case e.tab != later.tab || e.Form[0] != later.Form[0] || accepted < 0:
		return false
	case unknown < 0, accepted < later.made:
		return true
	}
	// Entries that waited behind it keep their order if the visitor does nothing but send them again.
	actions := slices.DeleteFunc(slices.Clone(e.log[min(unknown, accepted):accepted]), func(r report) bool { return !r.isAction() })
	return e.step == later.step && len(actions) == 1 && actions[0].What == "again"
}

// hidesRepeat reports whether an entry was plainly accepted although it was last sent after the acceptance of another one of its queue.
func (e entry) hidesRepeat(other entry) bool {
	own, others := e.first("accepted"), other.first("accepted")
	return e.tab == other.tab && e.Form[0] == other.Form[0] && own >= 0 && others >= 0 && others < e.log[own].Began
}

// checkEntries returns the rules that the entries break, and counts their outcomes.
func checkEntries(entries []entry, stored map[string][]int, counts map[string]int) error {
	var broken []error
	fail := func(e entry, format string, args ...any) {
		broken = append(broken, fmt.Errorf("entry %d (%s:%s of tab %d) %s", e.N, e.Form, e.Kind, e.tab, fmt.Sprintf(format, args...)))
	}
	for i, e := range entries {
		if len(e.outcomes) == 0 {
			fail(e, "has no outcome")
			continue
		}
		for _, at := range e.outcomes {
			if r := e.log[at]; (r.What == "refused" || r.What == "unknown" || r.What == "repeated") && r.Shown == "" {
				fail(e, "was %s, and its form shows nothing", r.What)
			}
		}
		own := stored[e.places()[0]]
		isStored := slices.Contains(own, e.N)
		for place, all := range stored {
			times, want := len(slices.DeleteFunc(slices.Clone(all), func(n int) bool { return n != e.N })), 0
			if isStored && slices.Contains(e.places(), place) {
				want = 1
			}
			if times != want {
				fail(e, "is stored %d times in %s, want %d", times, place, want)
			}
		}
		switch {
		case isStored && (e.first("refused") >= 0 || !e.isValid()):
			fail(e, "was refused and is stored")
		case !isStored && (e.first("accepted", "repeated") >= 0 || e.first("pending") >= 0 && e.isValid()):
			fail(e, "was accepted and is not stored")
		}
		for _, later := range entries[i+1:] {
			if at := slices.Index(own, later.N); isStored && at >= 0 && e.mustPrecede(later) {
				if counts["ordered pairs"]++; at < slices.Index(own, e.N) {
					fail(e, "is stored after entry %d", later.N)
				}
			}
		}
		for _, other := range entries {
			if isStored && slices.Index(own, other.N) > slices.Index(own, e.N) && e.hidesRepeat(other) {
				fail(e, "was reported as done after entry %d, and is stored before it", other.N)
			}
		}
		counts[e.summary(isStored)]++
	}
	if len(broken) > 0 {
		broken = append(broken, fmt.Errorf("stored: %v", stored))
	}
	return errors.Join(broken...)
}

// summary names how the entry has ended.
func (e entry) summary(isStored bool) string {
	last := e.log[e.outcomes[len(e.outcomes)-1]].What
	switch {
	case last == "unknown" && isStored:
		return "unknown and stored"
	case last != "unknown" && e.first("unknown") >= 0:
		return "unknown, then " + last
	}
	return last
}
