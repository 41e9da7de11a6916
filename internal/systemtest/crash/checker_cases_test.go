//go:build unix

package crash

import (
	"encoding/json"
	"math"
	"slices"
	"strings"
	"testing"
	"time"
)

// validRound returns the evidence of a small, correct round: a counter, two accounts with two transfers between them, a notary
// with one stamp, and a ticker with one reminder that fired twice and was cancelled.
func validRound() evidence {
	doc := func(v any) string {
		text, err := json.Marshal(v)
		if err != nil {
			panic(err)
		}
		return string(text)
	}
	line := func(id, in string, sequence int64, op string, args call, origin, result string) message {
		return message{ID: id, Instance: in, Sequence: sequence, Operation: op, Arguments: doc(args), Origin: origin, Status: "completed", Result: result}
	}
	v := &view{Messages: []message{
		line("m1", "C", 1, "add", call{Call: "add1", By: 2}, "client", "2"),
		line("m2", "C", 2, "value", call{Call: "read1"}, "client", "2"),
		line("m3", "C", 3, "add", call{Call: "add2", By: 3}, "client", "5"),
		line("m4", "A", 1, "deposit", call{Call: "pay", By: 10}, "client", "10"),
		line("m5", "A", 2, "transfer", call{Call: "move", By: 4, To: "b"}, "client", "6"),
		line("m6", "A", 3, "transfer", call{Call: "more", By: 1, To: "b"}, "client", "5"),
		line("m7", "B", 1, "receive", call{Call: "move", By: 4, To: "b"}, "actor", "{}"),
		line("m8", "B", 2, "receive", call{Call: "more", By: 1, To: "b"}, "actor", "{}"),
		line("m9", "N", 1, "request", call{Call: "stamp1"}, "client", "{}"),
		{ID: "m10", Instance: "N", Sequence: 2, Operation: "sealed", Arguments: `{"effect_id":"e1","args":{"call":"stamp1"},"result":"e1"}`, Origin: "effect", Status: "completed", Result: "{}"},
		line("m11", "T", 1, "begin", call{Call: "ring", Every: 50, All: true}, "client", "{}"),
		line("m12", "T", 2, "tick", call{Call: "ring"}, "reminder", "{}"),
		line("m13", "T", 3, "tick", call{Call: "ring"}, "reminder", "{}"),
		line("m14", "T", 4, "end", call{Call: "hush", Target: "ring"}, "client", "{}"),
	}}
	notes := map[string]journal{}
	for _, m := range v.Messages {
		if m.Operation != "value" {
			j := notes[m.Instance]
			j.Applied = append(j.Applied, entry{m.Sequence, m.ID, (&inventory{}).callOf(m.Operation, m.Arguments)})
			notes[m.Instance] = j
		}
	}
	v.Instances = []instance{
		{"A", "account", "a", 4, 4, 3, doc(account{notes["A"], 5, []call{{Call: "move", By: 4, To: "b"}, {Call: "more", By: 1, To: "b"}}})},
		{"B", "account", "b", 3, 3, 2, doc(account{notes["B"], 5, nil})},
		{"C", "counter", "c", 4, 4, 3, doc(counter{notes["C"], 5})},
		{"N", "notary", "n", 3, 3, 2, doc(notary{notes["N"], []string{"stamp1"}, map[string]string{"stamp1": "e1"}})},
		{"T", "ticker", "t", 5, 5, 4, doc(ticker{notes["T"], map[string]schedule{"ring": {First: 1000, Every: 50_000, All: true, Ended: true}}})},
	}
	v.Ledger = []ledgerRow{{"n", 1, "stamp1"}}
	e := evidence{view: v, stamps: []stamped{{"e1", "stamp1"}, {"e1", "stamp1"}}}
	at := int64(0)
	addCall := func(name, typ, id, op string, by, value int, how ending) {
		e.records = append(e.records,
			record{Kind: callLine, At: at + 1, Call: name, Type: typ, Actor: id, Op: op, By: by},
			record{Kind: endLine, At: at + 2, Call: name, Type: typ, Actor: id, Op: op, By: by, Value: value, Ending: how})
		at += 2
	}
	addCall("add1", "counter", "c", "add", 2, 2, answered)
	addCall("read1", "counter", "c", "value", 0, 2, answered)
	addCall("add2", "counter", "c", "add", 3, 5, answered)
	addCall("pay", "account", "a", "deposit", 10, 0, stored)
	addCall("move", "account", "a", "transfer", 4, 6, answered)
	e.records = append(e.records,
		record{Kind: claimLine, Instance: "C", Sequence: 1, Generation: 1}, record{Kind: failureLine, Instance: "C", Sequence: 1, Generation: 1},
		record{Kind: claimLine, Instance: "C", Sequence: 1, Generation: 2}, record{Kind: commitLine, Instance: "C", Sequence: 1, Generation: 2},
		record{Kind: claimLine, Instance: "C", Sequence: 3, Generation: 2}, record{Kind: commitLine, Instance: "C", Sequence: 3, Generation: 2})
	return e
}

// starts returns the records of n effects of a partition. Their claims begin at this interval, and each takes the given time.
func starts(partition string, n int, interval, takes time.Duration) (all []record) {
	for i := range int64(n) {
		from := i * interval.Microseconds()
		all = append(all, record{Kind: startLine, Partition: partition, From: from, Until: from + takes.Microseconds()})
	}
	return all
}

// edit changes a state in the evidence.
func edit[S any](e *evidence, id string, change func(*S)) {
	for i := range e.view.Instances {
		in := &e.view.Instances[i]
		if in.ID != id {
			continue
		}
		var s S
		if err := json.Unmarshal([]byte(in.State), &s); err != nil {
			panic(err)
		}
		change(&s)
		text, err := json.Marshal(s)
		if err != nil {
			panic(err)
		}
		in.State = string(text)
	}
}

// The checker detects and names each kind of violation.
func TestCheckerFindsEachViolation(t *testing.T) {
	if found := judge(validRound()); len(found) > 0 {
		t.Fatalf("findings in a valid round: %q", found)
	}
	for name, c := range map[string]struct {
		corrupt func(*evidence)
		want    string
	}{
		"an acknowledged call that is lost": {func(e *evidence) {
			e.view.Messages = e.view.Messages[:len(e.view.Messages)-1]
			e.view.Instances[4].Next, e.view.Instances[4].Head, e.view.Instances[4].Revision = 4, 4, 3
			edit(e, "T", func(s *ticker) { s.Applied = s.Applied[:3] })
			e.records = append(e.records, record{Kind: callLine, Call: "hush", Type: "ticker", Actor: "t", Op: "end", Ending: stored},
				record{Kind: endLine, Call: "hush", Type: "ticker", Actor: "t", Op: "end", Ending: stored})
		}, "is lost"},
		"a call taken twice": {func(e *evidence) { e.view.Messages[2].Arguments = e.view.Messages[0].Arguments }, "taken twice"},
		"another answer":     {func(e *evidence) { e.view.Messages[4].Result = "7" }, "was answered"},
		"a lost update": {func(e *evidence) {
			edit(e, "C", func(s *counter) { s.Applied = s.Applied[1:] })
		}, "journal entry 1 is"},
		"an update that is not completed": {func(e *evidence) {
			edit(e, "C", func(s *counter) { s.Applied = append(s.Applied, entry{9, "m99", "x"}) })
		}, "is not completed"},
		"a completed message without its update": {func(e *evidence) {
			edit(e, "C", func(s *counter) { s.Applied = s.Applied[:1] })
		}, "does not have it"},
		"a revision that stayed behind": {func(e *evidence) { e.view.Instances[2].Revision = 1 }, "has the revision 1"},
		"a gap in a mailbox":            {func(e *evidence) { e.view.Messages[1].Sequence = 7 }, "has the sequence 7"},
		"finished beyond the head":      {func(e *evidence) { e.view.Instances[2].Head = 3 }, "the head is 3"},
		"live before the head":          {func(e *evidence) { e.view.Messages[2].Status = "live" }, "is live, the head is 4"},
		"a transfer that vanished": {func(e *evidence) {
			e.view.Messages = slices.Delete(e.view.Messages, 7, 8)
		}, "more is missing"},
		"a transfer twice": {func(e *evidence) {
			e.view.Sends = append(e.view.Sends, send{"A", "account", "b", "receive", e.view.Messages[7].Arguments})
		}, "more is unexpected"},
		"transfers in another order": {func(e *evidence) {
			m := e.view.Messages
			m[6].Arguments, m[7].Arguments = m[7].Arguments, m[6].Arguments
		}, "another order"},
		"a transfer without a sender": {func(e *evidence) {
			e.view.Sends = append(e.view.Sends, send{"A", "account", "b", "receive", `{"call":"theft","by":9}`})
		}, "no account sent"},
		"money from nowhere":                {func(e *evidence) { edit(e, "B", func(s *account) { s.Balance++ }) }, "were paid in"},
		"an outcome twice":                  {func(e *evidence) { e.view.Effects = []effect{{"e1", "N", `{"call":"stamp1"}`, "pending"}} }, "there are 2 effects"},
		"an unrequested effect":             {func(e *evidence) { e.view.Effects = []effect{{"e2", "N", `{"call":"x"}`, "pending"}} }, "no state asked for"},
		"an effect that failed":             {func(e *evidence) { e.view.Effects = []effect{{"e1", "N", `{"call":"stamp1"}`, "failed"}} }, "is failed"},
		"an effect under a second id":       {func(e *evidence) { e.stamps[1].Effect = "e2" }, "as e1 and as e2"},
		"an effect that never ran":          {func(e *evidence) { e.stamps = nil }, "never performed"},
		"an effect of no committed turn":    {func(e *evidence) { e.stamps = append(e.stamps, stamped{"e3", "ghost"}) }, "no committed turn asked for"},
		"a duplicate application row":       {func(e *evidence) { e.view.Ledger = append(e.view.Ledger, e.view.Ledger[0]) }, "stamp1 is unexpected"},
		"a lost application row":            {func(e *evidence) { e.view.Ledger = nil }, "stamp1 is missing"},
		"a row of an attempt that was lost": {func(e *evidence) { e.view.Ledger[0].Call = "ghost" }, "ghost instead of stamp1"},
		"a row of an unknown actor": {func(e *evidence) {
			e.view.Ledger = append(e.view.Ledger, ledgerRow{"z", 1, "x"})
		}, "entries of notary/z"},
		"an occurrence twice": {func(e *evidence) {
			edit(e, "T", func(s *ticker) { s.Schedules["ring"] = schedule{First: 1000, Every: 50_000} })
			e.view.Reminders = []reminder{{"T", "ring", 51_000, 50_000}}
		}, "fired 2 times in 1 occurrences"},
		"an occurrence lost": {func(e *evidence) {
			edit(e, "T", func(s *ticker) { s.Schedules["ring"] = schedule{First: 1000, Every: 50_000, All: true} })
			e.view.Reminders = []reminder{{"T", "ring", 151_000, 50_000}}
		}, "fired 2 times in 3 occurrences"},
		"a reminder that fired twice": {func(e *evidence) {
			edit(e, "T", func(s *ticker) { s.Schedules["ring"] = schedule{First: 1000} })
		}, "is due once, fired 2 times"},
		"a reminder that is gone": {func(e *evidence) {
			edit(e, "T", func(s *ticker) { s.Schedules["ring"] = schedule{First: 1000, Every: 50_000} })
		}, "is gone"},
		"a reminder that outlived its end": {func(e *evidence) { e.view.Reminders = []reminder{{"T", "ring", 151_000, 50_000}} }, "still there"},
		"a reminder that was never set":    {func(e *evidence) { e.view.Reminders = []reminder{{"T", "x", 151_000, 50_000}} }, "no state set"},
		"a dead letter":                    {func(e *evidence) { e.view.Dead = []string{"m1"} }, "is a dead letter"},
		"two instances of one actor":       {func(e *evidence) { e.view.Instances[1].Actor = "a" }, "two instances"},
		"a stale commit": {func(e *evidence) {
			e.records = append(e.records, record{Kind: claimLine, Instance: "C", Sequence: 3, Generation: 3})
		}, "a stale commit of message 3 by generation 2"},
		"a stale failure": {func(e *evidence) {
			e.records = append(e.records, record{Kind: failureLine, Instance: "C", Sequence: 3, Generation: 1})
		}, "a stale failure of message 3 by generation 1"},
		"a commit twice": {func(e *evidence) {
			e.records = append(e.records, record{Kind: commitLine, Instance: "C", Sequence: 3, Generation: 2})
		}, "committed twice"},
		"a burst above the queue's": {func(e *evidence) {
			e.records = slices.Concat(e.records, starts("/a", 2, 0, 0), starts("/b", 2, 0, 0))
		}, "the queue started 4 effects within 0s, its rate allows 3"},
		"a burst above a partition's": {func(e *evidence) {
			e.records = slices.Concat(e.records, starts("/a", 3, 0, 0))
		}, "partition /a started 3 effects within 0s, its rate allows 2"},
		"a rate that is slightly too high": {func(e *evidence) {
			e.records = slices.Concat(e.records, starts("/a", 100, 65*time.Millisecond, time.Millisecond))
		}, "partition /a started"},
		"a burst during the claim of a stopped process": {func(e *evidence) {
			e.records = slices.Concat(e.records, starts("/a", 1, 0, time.Minute), starts("/a", 3, 0, 0))
		}, "partition /a started 3 effects"},
		"a stale read": {func(e *evidence) { e.records[3].Value, e.view.Messages[1].Result = 0, "0" }, "not linearizable"},
		"an answer before its time": {func(e *evidence) {
			e.records[4].At, e.records[5].At = -4, -3 // the second addition ended before the first began
		}, "not linearizable"},
		"work left over": {func(e *evidence) {
			e.view.Instances[2].Next = 5
			e.view.Messages = slices.Insert(e.view.Messages, 3, message{ID: "m15", Instance: "C", Sequence: 4, Operation: "add", Arguments: `{"call":"late"}`, Origin: "client", Status: "live"})
		}, "1 messages wait"},
	} {
		t.Run(name, func(t *testing.T) {
			e := validRound()
			c.corrupt(&e)
			found := judge(e)
			if !slices.ContainsFunc(found, func(f string) bool { return strings.Contains(f, c.want) }) {
				t.Errorf("found %q, want one that contains %q", found, c.want)
			}
		})
	}
}

// A call whose result the caller never received may have taken effect at any time after it began, but not earlier.
func TestCheckerAllowsCallsWithoutResult(t *testing.T) {
	for _, c := range []struct {
		name  string
		begin int64
		valid bool
	}{{"begun before what it precedes", -1, true}, {"begun after what it precedes", math.MaxInt64 - 1, false}} {
		e := validRound()
		e.records[0].At = c.begin
		e.records = slices.Delete(e.records, 1, 2)
		if found := judge(e); (len(found) == 0) != c.valid {
			t.Errorf("%s: found %q", c.name, found)
		}
	}
}

// A queue may use its whole rate, and the claims of stopped processes may return together.
func TestCheckerAllowsStartsWithinTheRate(t *testing.T) {
	interval := bank.PerPartition.Per/time.Duration(bank.PerPartition.Rate) + time.Microsecond
	for name, records := range map[string][]record{
		"a burst and then the whole rate": slices.Concat(starts("/a", 1, 0, 0), starts("/a", 100, interval, 0)),
		"processes that were stopped":     starts("/a", 10, 0, time.Second),
	} {
		e := validRound()
		e.records = append(e.records, records...)
		if found := judge(e); len(found) > 0 {
			t.Errorf("%s: found %q", name, found)
		}
	}
}

// Two consecutive rounds inject every fault.
func TestFaultsCoverEveryPoint(t *testing.T) {
	injected := map[fault]bool{}
	for seed := range uint64(2) {
		for n := range len(pointNames) {
			injected[faultFor(seed, n)] = true
		}
	}
	if want := 2 * len(pointNames); len(injected) != want {
		t.Errorf("%d of %d faults are injected", len(injected), want)
	}
}
