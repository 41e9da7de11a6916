package storetest

import (
	"bytes"
	"encoding/json"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/store"
)

// FuzzDocuments checks that the store preserves, byte for byte, every JSON document that package actors accepts. It stores each
// as the arguments of a message, an effect, a reminder and a send, and as a state, a result and an observable's value. s must be
// an empty store that only this fuzz target uses.
func FuzzDocuments(f *testing.F, s store.Store) {
	for _, doc := range []string{
		`null`, `""`, `0`, `-0`, `1e400`, `9007199254740993`, `18446744073709551615`, `{"a":[{"b":{}}]}`, ` { "b" : 1 , "a" : 2 } `,
		`"é\u0301ß\ud83d\ude00"`, `"😀\\u0000"`, `"'\"\\;--%_$1?:a\u2028"`, "\"\u00a0\u0085\ufffd\"", `[[[[[[[[]]]]]]]]`, `"` + strings.Repeat("x", 70_000) + `"`,
	} {
		f.Add([]byte(doc))
	}
	f.Fuzz(func(t *testing.T, doc []byte) {
		if document.Check("document", doc, 1<<20) != nil {
			t.Skip("refused before any store sees it")
		}
		w := &world{T: t, Store: s}
		w.roundTripDocument(doc)
	})
}

// roundTripDocument stores doc in each of the places that FuzzDocuments lists, and reads it back.
func (w *world) roundTripDocument(doc json.RawMessage) {
	actor, target, effect := newID(), newID(), newID()
	same := func(what string, got json.RawMessage) {
		w.Helper()
		if !bytes.Equal(got, doc) {
			w.Errorf("%s: %q came back as %q", what, doc, got)
		}
	}
	e := message(actor)
	e.Message.Arguments, e.Claim = doc, claim("p")
	if w.enqueue(e); e.Claimed == nil {
		w.Fatalf("not claimed: %s %v", e.Outcome, e.Err)
	}
	same("arguments of the claimed message", e.Claimed.Message.Arguments)
	c := finishing(&e.Claimed.Turn)
	c.State, c.Result = doc, doc
	c.Effects = []store.Effect{{ID: newID(), Name: effect, Arguments: doc, MaxAttempts: 1}}
	c.Reminders = []store.Reminder{{Operation: "ring", Arguments: doc, When: actors.In(0)}}
	c.Sends = []store.Send{{ID: newID(), To: key(target), Message: store.Message{Operation: "add", Arguments: doc, MaxAttempts: 1}}}
	c.Broadcast = &store.Broadcast{ID: newID(), Actor: key(actor), Names: []string{"n"}, Values: map[string]json.RawMessage{"n": doc}}
	if w.commit(c); c.Outcome != store.Done {
		w.Fatalf("commit: %s %v", c.Outcome, c.Err)
	}
	m := w.stored(e.Message.ID)
	same("arguments", m.Arguments)
	same("result", m.Result)
	same("state", w.snapshot(actor).State)
	got, err := w.ClaimEffects(w.ctx(), "p", map[string]int{effect: 1}, lease)
	w.must(err)
	if len(got) != 1 {
		w.Fatalf("%d effects", len(got))
	}
	same("arguments of the effect", got[0].Arguments)
	fired, err := w.FireReminders(w.ctx(), 100, 100, 1, time.Second)
	w.must(err)
	delivered, err := w.Deliver(w.ctx(), 100, 100, time.Second)
	w.must(err)
	if len(fired) == 0 || len(delivered) == 0 {
		w.Fatalf("%d reminders fired, %d messages delivered", len(fired), len(delivered))
	}
	same("arguments of the reminder", w.stored(fired[0].ID).Arguments)
	same("arguments of the message between actors", w.stored(delivered[0].ID).Arguments)
	for _, b := range must(w.TakeBroadcasts(w.ctx(), "q", 0, 100)) {
		var value, want bytes.Buffer
		w.must(json.Compact(&value, b.Values["n"]))
		w.must(json.Compact(&want, doc))
		if !bytes.Equal(value.Bytes(), want.Bytes()) {
			w.Errorf("value of an observable: %q came back as %q", doc, b.Values["n"])
		}
	}
	w.destroy(actor)
	w.destroy(target)
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}

// FuzzKeys uses pairs of valid ids as actor ids, idempotency keys, reminder keys and effect names. The store must preserve each
// byte for byte and never confuse the two. s must be an empty store that only this fuzz target uses.
func FuzzKeys(f *testing.F, s store.Store) {
	for _, pair := range [][2]string{
		{"a", "A"}, {"a", "a "}, {"a", " a"}, {"é", "e\u0301"}, {"e", "é"}, {"ß", "ss"}, {"😀", "🍺"}, {"a", "a\u00a0"}, {"x%y", "x_y"}, {"x|y", "x||y"},
		{"../x", "%2e%2e/x"}, {"'", "''"}, {`\`, `\\`}, {"\u202ea", "a"}, {"0", "00"}, {"null", "NULL"}, {strings.Repeat("x", 191), strings.Repeat("x", 190)},
	} {
		f.Add(pair[0], pair[1])
	}
	f.Fuzz(func(t *testing.T, one, other string) {
		if actors.CheckID(one) != nil || actors.CheckID(other) != nil {
			t.Skip("refused before any store sees it")
		}
		w := &world{T: t, Store: s}
		w.checkKeyPair(one, other)
	})
}

// checkKeyPair checks that the store treats two keys as equal only if their bytes are.
func (w *world) checkKeyPair(one, other string) {
	alike := one == other
	kind := newID() // an actor type that only this call uses
	enqueue := func(actor, key string) *store.Enqueue {
		w.Helper()
		e := message(actor)
		e.Message.Type, e.Claim = kind, claim("p")
		if key != "" {
			e.Message.IdempotencyKey, e.Message.Fingerprint = key, "f"
		}
		w.enqueue(e)
		return e
	}
	a, b := enqueue(one, ""), enqueue(other, "")
	want(w, "the two are one actor", a.Message.Instance == b.Message.Instance, alike)
	m := w.stored(a.Message.ID)
	want(w, "id", m.ActorID, one)
	want(w, "instance", must(store.ReadSnapshot(w.ctx(), w, store.Key{Type: kind, ID: one})).Instance, a.Message.Instance)
	want(w, "instance of the other", must(store.ReadSnapshot(w.ctx(), w, store.Key{Type: kind, ID: other})).Instance, b.Message.Instance)

	actor := newID()
	first := enqueue(actor, one)
	want(w, "key", w.stored(first.Message.ID).IdempotencyKey, one)
	second := enqueue(actor, other)
	want(w, "the two keys are one", second.Outcome == store.Duplicate, alike)

	c := finishing(&first.Claimed.Turn)
	c.Effects = []store.Effect{{ID: newID(), Name: one, Arguments: json.RawMessage("1"), MaxAttempts: 1}}
	c.Reminders = []store.Reminder{
		{Operation: "ring", Key: one, When: actors.In(time.Hour)}, {Operation: "ring", Key: other, When: actors.In(time.Hour)},
	}
	if w.commit(c); c.Outcome != store.Done {
		w.Fatalf("commit: %s %v", c.Outcome, c.Err)
	}
	reminders := map[string]bool{}
	for _, reminder := range w.reminders(first.Claimed.Fence.Instance) {
		reminders[reminder.Key] = true
	}
	want(w, "the reminders are there", reminders[one] && reminders[other], true)
	want(w, "reminders", len(reminders) == 1, alike)
	if !alike {
		want(w, "effects of the other name", len(must(w.ClaimEffects(w.ctx(), "p", map[string]int{other: 1}, lease))), 0)
	}
	effects := must(w.ClaimEffects(w.ctx(), "p", map[string]int{one: 1}, lease))
	if len(effects) != 1 || effects[0].Name != one {
		w.Errorf("effects named %q: %+v", one, effects)
	}
	for _, k := range []store.Key{{Type: kind, ID: one}, {Type: kind, ID: other}, {Type: kind, ID: actor}} {
		must(w.Destroy(w.ctx(), k))
	}
}
