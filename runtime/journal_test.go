package runtime_test

import (
	"encoding/json"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/runtime"
)

// safe has a value of any shape, and a hidden one.
type safe struct {
	Value any    `json:"value"`
	PIN   string `json:"pin,omitempty" lockstep:"hidden"`
}

var safeA = actors.Address{Type: "safe", ID: "a"}

// defineSafe returns a message that replaces the state and returns it. It rejects the value "no", and fails at the value "fail".
func defineSafe() (*actors.MessageType[safe, safe, safe], runtime.Config) {
	put := actors.Message[safe, safe](actors.Define("safe", func() safe { return safe{} }), "put")
	put.Handle(func(s *safe, _ *actors.Turn[safe], in safe) (safe, error) {
		switch *s = in; in.Value {
		case "no":
			return in, actors.RejectWith("refused", "Not this one.", in)
		case "fail":
			return in, actors.Permanent(fmt.Errorf("it is jammed"))
		}
		return in, nil
	})
	return put, patient(put.Type())
}

func putValue(t *testing.T, rt *runtime.Runtime, put *actors.MessageType[safe, safe, safe], value any) {
	t.Helper()
	_, err := put.Ask(t.Context(), rt, put.Type().Ref("a"), safe{value, fmt.Sprint("secret", rand.Int())})
	if (err != nil) != (value == "no" || value == "fail") {
		t.Fatalf("put %v: %v", value, err)
	}
}

// changeRandomly returns a value in which something was added, removed or replaced.
func changeRandomly(r *rand.Rand, value any) any {
	other := []any{nil, "<é>", uint64(1<<63 + r.Uint64N(3)), []any{1, 2, 1}, map[string]any{"": 0}}[r.IntN(5)]
	switch v := value.(type) {
	case map[string]any:
		if key := []string{"", "0", "a.b"}[r.IntN(3)]; r.IntN(6) == 0 {
			delete(v, key)
		} else {
			v[key] = changeRandomly(r, v[key])
		}
		return v
	case []any:
		i := r.IntN(len(v) + 1)
		if i == len(v) || r.IntN(3) == 0 {
			return slices.Insert(v, i, other)
		}
		if r.IntN(3) == 0 {
			return slices.Delete(v, i, i+1)
		}
		v[i] = changeRandomly(r, v[i])
		return v
	}
	return other
}

func storedJournal(t *testing.T, db store.Store) []store.JournalEntry {
	t.Helper()
	snapshot, err := store.ReadSnapshot(t.Context(), db, safeA)
	if err != nil {
		t.Fatal(err)
	}
	entries, err := db.Journal(t.Context(), snapshot.Instance, 0, snapshot.Revision)
	if err != nil {
		t.Fatal(err)
	}
	return entries
}

// expectStateAt compares the state after a message. "" stands for one that is not available.
func expectStateAt(t *testing.T, rt *runtime.Runtime, sequence int, want string) runtime.Revision {
	t.Helper()
	got, found, err := rt.Admin().StateAt(t.Context(), safeA, int64(sequence))
	if err != nil || found != (want != "") || string(got.State) != want {
		t.Fatalf("the state after message %d is %.300s, %v, %v; want %.300s", sequence, got.State, found, err, want)
	}
	return got
}

func TestO11_JournalEqualsWhatWasCommitted(t *testing.T) {
	onEach(t, func(t *testing.T) {
		const turns, kept = 70, 60
		put, cfg := defineSafe()
		cfg.Journal = map[string]runtime.Journal{"safe": {Revisions: kept}}
		db, seed := openStore(t), seedtest.Seed(t)
		r, rt := rand.New(rand.NewPCG(seed, 0)), start(t, db, cfg)
		var value any = []any{map[string]any{}, []any{}}
		states := []string{""}
		for n := 1; n <= turns; n++ {
			if n == turns/2 { // the next turn loads the state from the database
				rt.end()
				rt = start(t, db, cfg)
			}
			if n%8 == 0 {
				putValue(t, rt.Runtime, put, []string{"no", "fail"}[r.IntN(2)])
			} else {
				value = changeRandomly(r, changeRandomly(r, value))
				putValue(t, rt.Runtime, put, value)
			}
			state, _ := document.Encode("state", safe{Value: value}, 1<<20)
			states = append(states, string(state))
		}
		for n := turns - kept; n <= turns; n++ {
			expectStateAt(t, rt.Runtime, n, states[n])
		}
		expectStateAt(t, rt.Runtime, turns-kept-1, "")
		for _, e := range storedJournal(t, db) {
			if e.Revision <= turns-kept || strings.Contains(string(e.Entry), "secret") {
				t.Errorf("the journal has revision %d: %s", e.Revision, e.Entry)
			}
		}
	})
}

func TestO11_JournalShowsNothingBeyondAGap(t *testing.T) {
	for _, gap := range []string{"large change", "build without a journal", "migration"} {
		t.Run(gap, func(t *testing.T) {
			db := openStore(t)
			var rt *runtime.Runtime
			for n := 1; n <= 4; n++ { // message 3 makes the gap
				put, cfg := defineSafe()
				var value any = n
				cfg.Journal = map[string]runtime.Journal{"safe": {}}
				switch {
				case gap == "large change" && n == 2:
					value = strings.Repeat("x", 64<<10)
				case gap == "build without a journal" && n == 3:
					cfg.Journal = nil
				case gap == "migration" && n >= 3:
					put.Type().Migrate(1, func(state json.RawMessage) (json.RawMessage, error) { return state, nil })
				}
				rt = idle(t, db, cfg)
				putValue(t, rt, put, value)
			}
			if !expectStateAt(t, rt, 4, `{"value":4}`).Recorded || expectStateAt(t, rt, 3, `{"value":3}`).Recorded {
				t.Error("only the change of message 4 should be known")
			}
			expectStateAt(t, rt, 2, "")
			expectStateAt(t, rt, 1, "")
		})
	}
}

func TestO11_JournalEntriesAreSmallAndExpire(t *testing.T) {
	inTime(t, func(t *testing.T) {
		put, cfg := defineSafe()
		cfg.Journal = map[string]runtime.Journal{"safe": {Age: time.Minute}}
		db := openStore(t)
		rt := start(t, db, rarePolling(cfg)).Runtime
		putValue(t, rt, put, []int{1, 2, 3, 4})
		putValue(t, rt, put, []int{2, 3, 4, 5})
		if got := fmt.Sprintf("%s", expectStateAt(t, rt, 0, `{"value":[2,3,4,5]}`).Changes); got != "[{value.0 1 } {value.3  5}]" {
			t.Errorf("the changes are %s, want one removed and one added element", got)
		}
		time.Sleep(time.Minute)
		expectStateAt(t, rt, 1, "")
		time.Sleep(3 * time.Hour)
		if left := storedJournal(t, db); len(left) > 0 {
			t.Errorf("retention has left %d entries", len(left))
		}
	})
}

func TestO11_OpenRefusesAJournalBeyondItsLimits(t *testing.T) {
	_, cfg := defineSafe()
	cfg.Journal = map[string]runtime.Journal{"safe": {Revisions: 1001, Age: -1}, "other": {}}
	_, err := runtime.Open(t.Context(), openStore(t), cfg)
	for _, want := range []string{"1001 Revisions, must be 1 to 1000", "Age -1ns", `"other", which is not in Types`} {
		if !strings.Contains(fmt.Sprint(err), want) {
			t.Errorf("the error lacks %q: %v", want, err)
		}
	}
}

func TestO5_FieldThatIsHiddenLaterIsNotShownFromTheJournal(t *testing.T) {
	put, cfg := defineSafe()
	cfg.Journal = map[string]runtime.Journal{"safe": {}}
	db := openStore(t)
	rt := idle(t, db, cfg)
	for n := range 3 {
		putValue(t, rt, put, n)
	}
	type closed struct {
		Value any `json:"value" lockstep:"hidden"`
	}
	later := idle(t, db, config(actors.Define("safe", func() closed { return closed{} })))
	if changes := expectStateAt(t, later, 2, "{}").Changes; len(changes) > 0 {
		t.Errorf("the changes are %s", changes)
	}
}
