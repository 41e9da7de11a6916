//go:build unix

package crash

import (
	"encoding/json"
	"fmt"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
)

// findings collects descriptions of violated guarantees. It keeps the first 200.
type findings struct{ list []string }

func (f *findings) add(format string, args ...any) {
	if len(f.list) < 200 {
		f.list = append(f.list, fmt.Sprintf(format, args...))
	}
}

// actor is an instance with its history and its state.
type actor struct {
	instance
	name     string
	messages []message
	journal  journal
	account  account
	notary   notary
	ticker   ticker
	trip     trip
}

// inventory is a view, decoded.
type inventory struct {
	findings
	view   *view
	actors []*actor
	byID   map[string]*actor
	byName map[string]*actor
}

// examine checks the invariants that hold at every moment, even after a kill: order, journals, and outboxes that contain exactly
// what the states imply.
func examine(v *view) *inventory {
	in := &inventory{view: v, byID: map[string]*actor{}, byName: map[string]*actor{}}
	for _, i := range v.Instances {
		a := &actor{instance: i, name: i.Type + "/" + i.Actor}
		if in.byName[a.name] != nil {
			in.add("%s has two instances", a.name)
		}
		in.actors = append(in.actors, a)
		in.byID[i.ID], in.byName[a.name] = a, a
		in.decode(a)
	}
	for _, m := range v.Messages {
		if a := in.byID[m.Instance]; a != nil {
			a.messages = append(a.messages, m)
		} else {
			in.add("message %s has no instance", m.ID)
		}
	}
	for _, id := range v.Dead {
		in.add("message %s is a dead letter, although attempts are unlimited", id)
	}
	for _, a := range in.actors {
		in.checkOrder(a)
		in.checkApplied(a)
	}
	in.checkTransfers()
	in.checkStamps()
	in.checkLedger()
	in.checkReminders()
	return in
}

func (in *inventory) decode(a *actor) {
	if a.State == "" {
		return
	}
	into := map[string]any{"account": &a.account, "notary": &a.notary, "ticker": &a.ticker, "trip": &a.trip}[a.Type]
	err := json.Unmarshal([]byte(a.State), &a.journal)
	if into != nil && err == nil {
		err = json.Unmarshal([]byte(a.State), into)
	}
	if err != nil {
		in.add("%s: its state cannot be read: %v", a.name, err)
	}
}

// checkOrder checks that sequences have no gap, and that messages are finished before the head and live from the head on.
func (in *inventory) checkOrder(a *actor) {
	if int64(len(a.messages)) != a.Next-1 {
		in.add("%s has %d messages, the next sequence is %d", a.name, len(a.messages), a.Next)
	}
	for i, m := range a.messages {
		if m.Sequence != int64(i)+1 {
			in.add("%s: message %d of its mailbox has the sequence %d", a.name, i+1, m.Sequence)
			return
		}
		if live := m.Status == "live"; live != (m.Sequence >= a.Head) {
			in.add("%s: message %d is %s, the head is %d", a.name, m.Sequence, m.Status, a.Head)
		}
	}
}

// checkApplied checks that the state has every completed message, once and in order, and nothing else.
func (in *inventory) checkApplied(a *actor) {
	if a.Type == tripType { // see checkTrips
		return
	}
	var want []entry
	for _, m := range a.messages {
		if m.Status == "completed" && m.Operation != value.Name() {
			want = append(want, entry{Sequence: m.Sequence, Message: m.ID, Call: in.callOf(m.Operation, m.Arguments)})
		}
	}
	got := a.journal.Applied
	for i := range max(len(want), len(got)) {
		switch {
		case i >= len(got):
			in.add("%s: message %d is completed and its state does not have it", a.name, want[i].Sequence)
		case i >= len(want):
			in.add("%s: its state has message %d, which is not completed", a.name, got[i].Sequence)
		case want[i] != got[i]:
			in.add("%s: journal entry %d is %+v, want %+v", a.name, i+1, got[i], want[i])
		default:
			continue
		}
		break
	}
	if n := len(want); n > 0 && a.Revision != want[n-1].Sequence {
		in.add("%s has the revision %d, the last that changed its state is %d", a.name, a.Revision, want[n-1].Sequence)
	}
}

// callOf reads the call's name from a message's arguments.
func (in *inventory) callOf(operation, arguments string) string {
	var args call
	var done actors.Done[call, string]
	var err error
	if operation == sealed.Name() {
		err = json.Unmarshal([]byte(arguments), &done)
		args = done.Args
	} else {
		err = json.Unmarshal([]byte(arguments), &args)
	}
	if err != nil {
		in.add("arguments %q: %v", arguments, err)
	}
	return args.Call
}

// checkTransfers checks that each transfer is in the outbox or in its target's mailbox, once and in order.
func (in *inventory) checkTransfers() {
	arrived := map[string][]string{} // by sender and target, in order of arrival
	senders := map[string]*actor{}
	for _, a := range in.actors {
		for _, s := range a.account.Sent {
			senders[s.Call] = a
		}
	}
	put := func(call, target string) {
		from := senders[call]
		if from == nil {
			in.add("a transfer %s to %s, which no account sent", call, target)
			return
		}
		pair := from.name + " → " + target
		arrived[pair] = append(arrived[pair], call)
	}
	for _, a := range in.actors {
		for _, m := range a.messages {
			if m.Operation == receive.Name() {
				put(in.callOf(m.Operation, m.Arguments), a.name)
			}
		}
	}
	for _, s := range in.view.Sends {
		if s.Operation == receive.Name() {
			put(in.callOf(s.Operation, s.Arguments), s.Type+"/"+s.Actor)
		}
	}
	total, owned := 0, 0
	for _, a := range in.actors {
		staged := map[string][]string{}
		for _, s := range a.account.Sent {
			pair := a.name + " → account/" + s.To
			staged[pair] = append(staged[pair], s.Call)
		}
		for pair, want := range staged {
			if got := arrived[pair]; !slices.Equal(got, want) {
				in.add("%s: %d transfers were sent and %d are staged or delivered, or in another order: %s", pair, len(want), len(got), firstDifference(got, want))
			}
			delete(arrived, pair)
		}
		owned += a.account.Balance
		for _, m := range a.messages {
			var args call
			_ = json.Unmarshal([]byte(m.Arguments), &args)
			switch {
			case m.Operation == deposit.Name() && m.Status == "completed":
				total += args.By
			case m.Operation == receive.Name() && m.Status == "live":
				owned += args.By
			}
		}
	}
	for _, s := range in.view.Sends {
		if s.Operation != receive.Name() {
			continue
		}
		var args call
		_ = json.Unmarshal([]byte(s.Arguments), &args)
		owned += args.By
	}
	for pair := range arrived {
		in.add("%s: transfers that its state did not send", pair)
	}
	if total != owned {
		in.add("%d were paid in, and there are %d", total, owned)
	}
}

// firstDifference describes the first difference between two lists.
func firstDifference(got, want []string) string {
	for i := range max(len(got), len(want)) {
		switch {
		case i >= len(got):
			return want[i] + " is missing"
		case i >= len(want):
			return got[i] + " is unexpected"
		case got[i] != want[i]:
			return got[i] + " instead of " + want[i]
		}
	}
	return "equal"
}

func (in *inventory) ofTrip(instance string) bool {
	a := in.byID[instance]
	return a != nil && a.Type == tripType
}

// checkStamps checks that each requested effect has either a row in the outbox or one outcome message.
func (in *inventory) checkStamps() {
	found := map[string]int{}
	for _, e := range in.view.Effects {
		if !in.ofTrip(e.Instance) {
			found[in.callOf("", e.Arguments)]++
		}
		if e.State != "pending" {
			in.add("effect %s is %s", e.ID, e.State)
		}
	}
	for _, a := range in.actors {
		for _, m := range a.messages {
			if m.Operation == sealed.Name() {
				found[in.callOf(m.Operation, m.Arguments)]++
			}
		}
	}
	for _, a := range in.actors {
		for _, c := range a.notary.Asked {
			if found[c] != 1 {
				in.add("%s asked for %s, and there are %d effects and outcomes of it", a.name, c, found[c])
			}
			delete(found, c)
		}
	}
	for c := range found {
		in.add("an effect or outcome of %s, which no state asked for", c)
	}
}

// checkLedger checks that commit actions commit with their turn (G12): the application's table has each requested row, once and in
// order, and nothing else.
func (in *inventory) checkLedger() {
	found := map[string][]string{}
	for _, l := range in.view.Ledger {
		found["notary/"+l.Notary] = append(found["notary/"+l.Notary], l.Call)
	}
	for _, a := range in.actors {
		if got, want := found[a.name], a.notary.Asked; !slices.Equal(got, want) {
			in.add("%s asked for %d entries and %d are in the application's table, or in another order: %s", a.name, len(want), len(got), firstDifference(got, want))
		}
		delete(found, a.name)
	}
	for name := range found {
		in.add("entries of %s, which has no state", name)
	}
}

// checkReminders checks that the next occurrence of each reminder agrees with its interval and with the occurrences enqueued so far.
func (in *inventory) checkReminders() {
	rows := map[string]reminder{}
	for _, r := range in.view.Reminders {
		if !in.ofTrip(r.Instance) {
			rows[r.Key] = r
		}
	}
	for _, a := range in.actors {
		ticks := map[string]int64{}
		for _, m := range a.messages {
			if m.Operation == tick.Name() {
				ticks[in.callOf(m.Operation, m.Arguments)]++
			}
		}
		for key, schedule := range a.ticker.Schedules {
			r, waits := rows[key]
			delete(rows, key)
			switch n := ticks[key]; {
			case schedule.Ended && waits:
				in.add("%s: reminder %s was ended and is still there", a.name, key)
			case schedule.Ended:
			case schedule.Every == 0:
				if n > 1 || waits == (n == 1) {
					in.add("%s: reminder %s is due once, fired %d times, waits: %v", a.name, key, n, waits)
				}
			case !waits:
				in.add("%s: reminder %s is gone", a.name, key)
			default:
				passed := (r.Next - schedule.First) / schedule.Every
				if r.Next != schedule.First+passed*schedule.Every || r.Interval != schedule.Every || n > passed || schedule.All && n != passed {
					in.add("%s: reminder %s (all: %v) fired %d times in %d occurrences (next %d, first %d, every %d)",
						a.name, key, schedule.All, n, passed, r.Next, schedule.First, schedule.Every)
				}
			}
		}
		for key := range ticks {
			if _, ok := a.ticker.Schedules[key]; !ok && a.Type == "ticker" {
				in.add("%s: reminder %s fired and was never set", a.name, key)
			}
		}
	}
	for key := range rows {
		in.add("a reminder %s, which no state set", key)
	}
}
