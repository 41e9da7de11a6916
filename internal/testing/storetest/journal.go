package storetest

import (
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// journaled returns a commit whose entry in the journal is its revision. The entry expires after an hour.
func journaled(t *store.Turn, revisions int) *store.Commit {
	c := finishing(t)
	c.Journal = &store.JournalChange{Entry: fmt.Append(nil, t.Sequence), Age: time.Hour, Revisions: revisions}
	return c
}

// journal returns the revisions that the journal of an instance has in a range.
func (w *world) journal(instance string, first, last int64) string {
	w.Helper()
	list, err := w.Journal(w.ctx(), instance, first, last)
	w.must(err)
	var revisions []int64
	for _, e := range list {
		want(w, "entry", string(e.Entry), fmt.Sprint(e.Revision))
		revisions = append(revisions, e.Revision)
	}
	return fmt.Sprint(revisions)
}

var journalTests = []test{
	{"O11/journal_has_the_newest_commits", func(w *world) {
		for range 5 {
			w.flush(&store.Flush{Commits: []*store.Commit{journaled(&w.ask("p", "a").Turn, 3), journaled(&w.ask("p", "b").Turn, 4)}})
		}
		a, b := w.snapshot("a").Instance, w.snapshot("b").Instance
		want(w, "a", w.journal(a, 0, 99), "[5 4 3]")
		want(w, "a range of b", w.journal(b, 2, 4), "[4 3 2]")

		lost := w.ask("p", "a")
		w.must(w.second().Flush(w.ctx(), &store.Flush{Releases: []*store.Release{{Fence: lost.Fence}}}))
		want(w, "commit without a lease", w.commit(journaled(&lost.Turn, 1)).Outcome, store.Fenced)
		want(w, "after that", w.journal(a, 0, 99), "[5 4 3]")
		w.advance(time.Second)
		w.commit(journaled(&w.take("p").Turn, 1))
		want(w, "with a lower limit", w.journal(a, 0, 99), "[6]")

		_, err := w.Destroy(w.ctx(), key("b"))
		w.must(err)
		want(w, "of a destroyed actor", w.journal(b, 0, 99), "[]")
	}},
	{"O11/expired_journal_entries_are_deleted", func(w *world) {
		for _, wait := range []time.Duration{0, 0, 2 * time.Hour, 0} {
			w.commit(journaled(&w.ask("p", "a").Turn, 10))
			w.advance(wait)
		}
		for _, expected := range []int{2, 1, 0} {
			n, err := w.ForgetJournal(w.ctx(), 2)
			w.must(err)
			want(w, "deleted", n, expected)
		}
		want(w, "left", w.journal(w.snapshot("a").Instance, 0, 99), "[4]")
	}},
}
