package storetest

import (
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// addLetter makes a dead letter with an error of this kind, and lets a minute pass.
func (w *world) addLetter(actor, kind string) store.Position {
	w.Helper()
	f := failing(&w.ask("p", actor).Turn)
	f.Final, f.ErrorKind = true, kind
	want(w, "failure", w.fail(f).Outcome, store.Done)
	d, _, err := w.DeadLetter(w.ctx(), f.Message)
	w.must(err)
	w.advance(time.Minute)
	return store.Position{At: d.FailedAt, ID: d.ID}
}

func (w *world) causes() []store.Cause {
	w.Helper()
	causes, err := w.Causes(w.ctx())
	w.must(err)
	return causes
}

var letterTests = []test{
	{"O2/dead_letters_are_listed_and_counted_by_cause", func(w *world) {
		want(w, "causes of none", len(w.causes()), 0)
		a, _, c, retried, e := w.addLetter("a", "x"), w.addLetter("b", "y"), w.addLetter("c", "x"), w.addLetter("d", "z"), w.addLetter("e", "x")
		_, _, err := w.Retry(w.ctx(), retried.ID, newID(), 0)
		w.must(err)
		causes := w.causes()
		want(w, "causes", len(causes), 2)
		want(w, "the second", causes[1], store.Cause{Type: typ, Operation: "add", ErrorKind: "y"})
		for actors, p := range map[string]store.LetterPage{
			"ecb":   {Causes: causes, Limit: 3},
			"ca":    {Causes: causes[:1], To: e, Limit: 9},
			"bc":    {List: store.OldestOfCauses, Causes: causes, From: a, To: c.Next(), Limit: 9},
			"ecba":  {List: store.NewestOpen, Causes: []store.Cause{{}}, Limit: 9},
			"edcba": {List: store.NewestWithRetried, Causes: []store.Cause{{Type: typ}}, Limit: 9},
			"d":     {List: store.NewestWithRetried, Causes: []store.Cause{{ErrorKind: "z"}}, Limit: 9},
		} {
			letters, err := w.ListLetters(w.ctx(), p)
			w.must(err)
			var got strings.Builder
			for _, l := range letters {
				got.WriteString(l.ActorID)
			}
			want(w, "actors", got.String(), actors)
		}
		counts, err := w.CountLetters(w.ctx(), store.LetterPage{Causes: causes, From: store.Position{At: c.At}, Limit: 1})
		w.must(err)
		want(w, "up to the limit", counts[0], store.LetterCount{Cause: causes[0], Count: 1, First: c.At, Last: e.At})
		want(w, "none in the range", counts[1], store.LetterCount{Cause: causes[1]})
		_, outcome, err := w.DeadLetter(w.ctx(), newID())
		w.must(err)
		want(w, "an unknown id", outcome, store.Missing)
	}},
	{"O2/a_long_error_kind_is_cut", func(w *world) {
		w.addLetter("a", strings.Repeat("ä", 5000))
		want(w, "kind", w.causes()[0].ErrorKind, strings.Repeat("ä", store.MaxErrorKind/2))
	}},
}
