//go:build unix

package crash

import (
	"cmp"
	"encoding/json"
	"math"
	"slices"
	"time"

	"github.com/anishathalye/porcupine"
)

// observedCall is a call with the results that its caller received, over all tries with one idempotency key.
type observedCall struct {
	record
	begin, end int64 // end is math.MaxInt64 if no result arrived
	answered   bool
	rejected   bool
	stored     bool
}

// evidence is the data of a round after it was drained.
type evidence struct {
	view    *view
	records []record
	stamps  []stamped
}

// judge checks a drained database against the results that callers received and the effects that were performed.
func judge(e evidence) []string {
	in := examine(e.view)
	calls := map[string]*observedCall{}
	for _, r := range e.records {
		c := calls[r.Call]
		switch {
		case r.Kind == callLine && c == nil:
			calls[r.Call] = &observedCall{record: r, begin: r.At, end: math.MaxInt64}
		case r.Kind == callLine:
			c.begin = min(c.begin, r.At)
		case r.Kind == endLine:
			c.addResult(r)
		}
	}
	in.checkAcknowledged(calls)
	in.checkEffects(e.stamps)
	in.checkFences(e.records)
	in.checkRates(e.records)
	in.checkDrained()
	in.checkLinearizable(calls)
	return in.list
}

func (c *observedCall) addResult(r record) {
	c.Message = cmp.Or(c.Message, r.Message)
	if r.Ending != unknown {
		c.Ending = r.Ending
	}
	switch r.Ending {
	case answered:
		c.answered, c.Value, c.end = true, r.Value, min(c.end, r.At)
	case rejected:
		c.rejected = true
	case stored:
		c.stored = true
	}
}

// checkAcknowledged checks that the database agrees with every result that a caller received, and that no call was stored twice.
func (in *inventory) checkAcknowledged(calls map[string]*observedCall) {
	found := map[string]message{}
	for _, a := range in.actors {
		for _, m := range a.messages {
			if m.Origin != "client" {
				continue
			}
			name := in.callOf(m.Operation, m.Arguments)
			if first, twice := found[name]; twice {
				in.add("%s: call %s was taken twice, as %d and %d", a.name, name, first.Sequence, m.Sequence)
			}
			found[name] = m
			if c := calls[name]; c != nil && (c.Type+"/"+c.Actor != a.name || c.Op != m.Operation) {
				in.add("%s: call %s was for %s/%s to %s", a.name, name, c.Type, c.Actor, c.Op)
			}
		}
	}
	for name, c := range calls {
		m, there := found[name]
		switch {
		case (c.answered || c.rejected || c.stored) && !there:
			in.add("call %s to %s/%s was acknowledged (%s) and is lost", name, c.Type, c.Actor, c.Ending)
		case c.Message != "" && there && c.Message != m.ID:
			in.add("call %s is message %s, its caller received %s", name, m.ID, c.Message)
		case c.answered && m.Status != "completed", c.rejected && m.Status != "rejected":
			in.add("call %s was answered (rejected: %v) and is %s", name, c.rejected, m.Status)
		case c.answered && result(m) != c.Value:
			in.add("call %s was answered %d, the result is %s", name, c.Value, m.Result)
		}
	}
}

func result(m message) (n int) {
	_ = json.Unmarshal([]byte(m.Result), &n) // a result that is not a number counts as 0
	return n
}

// checkEffects checks that exactly the effects of committed turns were performed, and that repetitions used the same id.
func (in *inventory) checkEffects(all []stamped) {
	performed := map[string]string{}
	for _, s := range all {
		if id, again := performed[s.Call]; again && id != s.Effect {
			in.add("the effect of %s was performed as %s and as %s", s.Call, id, s.Effect)
		}
		performed[s.Call] = s.Effect
	}
	for _, a := range in.actors {
		for _, c := range a.notary.Asked {
			switch id, ok := performed[c]; {
			case !ok:
				in.add("%s: the effect of %s was never performed", a.name, c)
			case a.notary.Stamps[c] != id:
				in.add("%s: the effect of %s is stored as %q, and was performed as %s", a.name, c, a.notary.Stamps[c], id)
			}
			delete(performed, c)
		}
	}
	in.checkTrips(performed)
	for c := range performed {
		in.add("an effect of %s was performed, which no committed turn asked for", c)
	}
}

// checkTrips checks that each run of a trip has ended and made each payment, and its insurance, with one effect. A failed run must
// have refunded everything. It removes those effects from performed.
func (in *inventory) checkTrips(performed map[string]string) {
	for _, a := range in.actors {
		for _, m := range a.messages {
			if m.Operation != bookOperation || m.Status != "completed" {
				continue
			}
			name := in.callOf(m.Operation, m.Arguments)
			if stored, made := a.trip.Insured[name], performed[name+insurance]; stored != made {
				in.add("%s: the run of %s has the insurance %q, and %q was made", a.name, name, stored, made)
			}
			delete(performed, name+insurance)
			if !fails(name) {
				in.checkPayments(a.name, name, "", a.trip.Paid[name], performed)
				continue
			}
			for _, what := range bookings {
				if performed[name+what] == "" {
					in.add("%s: the run of %s has failed without the payment of%s", a.name, name, what)
				}
				delete(performed, name+what)
			}
			refunds := slices.Clone(a.trip.Refunded[name])
			slices.Reverse(refunds)
			in.checkPayments(a.name, name, refund, refunds, performed)
		}
	}
}

// checkPayments compares the payments of a run, or its refunds, with those that were made.
func (in *inventory) checkPayments(actor, call, kind string, known []string, performed map[string]string) {
	if len(known) != len(bookings) {
		in.add("%s: the run of %s knows of %d payments%s, want %d", actor, call, len(known), kind, len(bookings))
		return
	}
	for n, what := range bookings {
		if id := performed[call+what+kind]; id != known[n] {
			in.add("%s: the run of %s has the payment%s %q, and %q was made", actor, call, kind, known[n], id)
		}
		delete(performed, call+what+kind)
	}
}

// checkFences checks that a turn commits only once, and that a process ends a turn only with the newest lease under which its
// message, or an earlier one, was claimed.
func (in *inventory) checkFences(all []record) {
	type place struct {
		instance string
		sequence int64
	}
	newest := map[place]int64{}
	commits := map[place]record{}
	for _, r := range all {
		at := place{r.Instance, r.Sequence}
		switch r.Kind {
		case claimLine:
			newest[at] = max(newest[at], r.Generation)
		case commitLine:
			if first, twice := commits[at]; twice {
				in.add("%s: message %d was committed twice, by generations %d and %d", in.nameOf(at.instance), at.sequence, first.Generation, r.Generation)
			}
			commits[at] = r
		}
	}
	for _, r := range all {
		if r.Kind != commitLine && r.Kind != failureLine {
			continue
		}
		from := r.Sequence
		if r.Kind == failureLine {
			from-- // the next owner claims the failed message again
		}
		for sequence := from; sequence > 0 && sequence > from-50; sequence-- {
			if g := newest[place{r.Instance, sequence}]; g > r.Generation {
				in.add("%s: a stale %s of message %d by generation %d, when message %d had been claimed by generation %d",
					in.nameOf(r.Instance), r.Kind, r.Sequence, r.Generation, sequence, g)
				break
			}
		}
	}
}

func (in *inventory) nameOf(instance string) string {
	if a := in.byID[instance]; a != nil {
		return a.name
	}
	return instance
}

// checkDrained checks that no work is left.
func (in *inventory) checkDrained() {
	if n := len(in.view.Sends) + len(in.view.Effects) + len(in.view.Reminders); n > 0 {
		in.add("after draining there are %d rows in outboxes", n)
	}
	for _, a := range in.actors {
		if a.Head != a.Next {
			in.add("%s: after draining %d messages wait", a.name, a.Next-a.Head)
		}
	}
}

// operation is the input of a call to a counter in the model.
type operation struct {
	counter string
	by      int // 0 reads
}

// counterModel specifies a counter: each call returns the sum so far.
var counterModel = porcupine.Model{
	Partition: func(history []porcupine.Operation) (parts [][]porcupine.Operation) {
		by := map[string][]porcupine.Operation{}
		for _, o := range history {
			name := o.Input.(operation).counter
			by[name] = append(by[name], o)
		}
		for _, part := range by {
			parts = append(parts, part)
		}
		return parts
	},
	Init: func() any { return 0 },
	Step: func(state, input, output any) (bool, any) {
		n := state.(int) + input.(operation).by
		return output.(int) == n, n
	},
}

// checkLinearizable checks that some order of the calls to a counter explains every answer and respects real time. If a caller
// received no result, the result comes from the database, and the call may have taken effect at any time after it began.
func (in *inventory) checkLinearizable(calls map[string]*observedCall) {
	var history []porcupine.Operation
	for _, a := range in.actors {
		if a.Type != "counter" {
			continue
		}
		for _, m := range a.messages {
			c := calls[in.callOf(m.Operation, m.Arguments)]
			if c == nil || m.Status != "completed" {
				continue
			}
			out := result(m)
			if c.answered {
				out = c.Value
			}
			history = append(history, porcupine.Operation{Input: operation{a.name, c.By}, Call: c.begin, Output: out, Return: c.end})
		}
	}
	slices.SortFunc(history, func(a, b porcupine.Operation) int { return cmp.Compare(a.Call, b.Call) })
	if got := porcupine.CheckOperationsTimeout(counterModel, history, time.Minute); got != porcupine.Ok {
		in.add("the history of %d calls to counters is not linearizable: %s", len(history), got)
	}
}
