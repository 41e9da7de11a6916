package storetest

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// Costs runs each store operation with one item and with 200. It returns a table of their statements, commits and, if trips is
// not nil, round trips. A driver compares it with its expected table to detect rising costs. The store must be the database's
// only client. The test fails if a flush takes more round trips for 200 items than for one.
func Costs(t *testing.T, s store.Store, trips func() int64) string {
	t.Helper()
	w := &world{T: t, Store: s}
	var few, many []cost
	for round := range 2 { // the first round prepares statements and opens connections, and is discarded
		few = (&costing{world: w, n: 1, prefix: fmt.Sprint("few", round), trips: trips}).run()
		many = (&costing{world: w, n: 200, prefix: fmt.Sprint("many", round), trips: trips}).run()
	}
	var table strings.Builder
	line := func(cells ...any) {
		table.WriteString(strings.TrimRight(fmt.Sprintf("%-28s %10v %7v %6v    %10v %7v %6v", cells...), " ") + "\n")
	}
	if trips == nil {
		line("", "1: stmts", "commits", "", "200: stmts", "commits", "")
	} else {
		line("", "1: stmts", "commits", "trips", "200: stmts", "commits", "trips")
	}
	for i, a := range few {
		b := many[i]
		if trips == nil {
			line(a.what, a.statements, a.commits, "", b.statements, b.commits, "")
			continue
		}
		line(a.what, a.statements, a.commits, a.trips, b.statements, b.commits, b.trips)
		if strings.HasPrefix(a.what, "flush: ") && a.trips != b.trips {
			t.Errorf("%s: %d round trips for one item, %d for 200", a.what, a.trips, b.trips)
		}
	}
	return table.String()
}

type cost struct {
	what                       string
	statements, commits, trips int64
}

// costing measures all operations once, with n items each, on its own actors.
type costing struct {
	*world
	n      int
	prefix string
	trips  func() int64
	costs  []cost
}

// measure records the cost of do.
func (c *costing) measure(what string, do func()) {
	c.Helper()
	var before int64
	if c.trips != nil {
		before = c.trips()
	}
	from := c.Stats()
	do()
	to := c.Stats()
	x := cost{what: what, statements: to.Statements - from.Statements, commits: to.Commits - from.Commits}
	if c.trips != nil {
		x.trips = c.trips() - before
	}
	c.costs = append(c.costs, x)
}

func (c *costing) actor(group string, i int) string { return fmt.Sprint(c.prefix, "-", group, "-", i) }

// tells returns enqueues without a claim.
func (c *costing) tells(group string) []*store.Enqueue {
	list := make([]*store.Enqueue, c.n)
	for i := range list {
		list[i] = message(c.actor(group, i))
	}
	return list
}

// asks returns enqueues with a claim. If held is not nil, they name the states of those turns as cached.
func (c *costing) asks(group string, held []*store.Turn) []*store.Enqueue {
	list := c.tells(group)
	for i, e := range list {
		e.Claim = claim("p")
		if held != nil {
			e.Cached = after(held[i])
		}
	}
	return list
}

// turns returns the turns that the enqueues claimed.
func (c *costing) turns(list []*store.Enqueue) []*store.Turn {
	c.Helper()
	out := make([]*store.Turn, len(list))
	for i, e := range list {
		if e.Claimed == nil {
			c.Fatalf("enqueue %d: %s, not claimed", i, e.Outcome)
		}
		out[i] = &e.Claimed.Turn
	}
	return out
}

// busy enqueues and claims one message for each actor of a group.
func (c *costing) busy(group string) []*store.Turn {
	c.Helper()
	list := c.asks(group, nil)
	c.flush(&store.Flush{Enqueues: list})
	return c.turns(list)
}

// commits returns a commit for each turn, modified by change if that is not nil.
func commits(turns []*store.Turn, change func(i int, c *store.Commit)) []*store.Commit {
	list := make([]*store.Commit, len(turns))
	for i, t := range turns {
		list[i] = finishing(t)
		if change != nil {
			change(i, list[i])
		}
	}
	return list
}

func (c *costing) run() []cost {
	c.flushes()
	c.outboxes()
	c.reads()
	c.lifecycle()
	return c.costs
}

func (c *costing) flushes() {
	cold := c.asks("warm", nil)
	c.measure("flush: enqueue, new actors", func() { c.flush(&store.Flush{Enqueues: cold}) })
	turns := c.turns(cold)
	c.measure("flush: commit", func() { c.flush(&store.Flush{Commits: commits(turns, nil)}) })
	warm := c.asks("warm", turns)
	c.measure("flush: enqueue, warm actors", func() { c.flush(&store.Flush{Enqueues: warm}) })
	turns = c.turns(warm)
	behind := c.tells("warm")
	c.measure("flush: enqueue behind", func() { c.flush(&store.Flush{Enqueues: behind}) })
	next := commits(turns, func(_ int, x *store.Commit) { x.ClaimNext = true })
	c.measure("flush: commit, claim next", func() { c.flush(&store.Flush{Commits: next}) })
	for i, x := range next {
		turns[i] = x.NextTurn
	}
	fused := &store.Flush{Commits: commits(turns, nil), Enqueues: c.tells("other")}
	c.measure("flush: commit and enqueue", func() { c.flush(fused) })
	keyed := c.asks("keyed", nil)
	for i, e := range keyed {
		e.Message.IdempotencyKey, e.Message.Fingerprint = fmt.Sprint("key", i), "f"
	}
	c.measure("flush: enqueue with a key", func() { c.flush(&store.Flush{Enqueues: keyed}) })
	c.runs()
	failed, dead := &store.Flush{}, &store.Flush{}
	for _, t := range c.busy("fails") {
		failed.Failures = append(failed.Failures, failing(t))
	}
	c.measure("flush: failure", func() { c.flush(failed) })
	for _, t := range c.busy("dies") {
		x := failing(t)
		x.Final = true
		dead.Failures = append(dead.Failures, x)
	}
	c.measure("flush: last failure", func() { c.flush(dead) })
	renew, release := &store.Flush{}, &store.Flush{}
	for _, t := range c.busy("held") {
		renew.Renewals = append(renew.Renewals, &store.Renewal{Fence: t.Fence, Lease: lease})
		release.Releases = append(release.Releases, &store.Release{Fence: t.Fence})
	}
	c.measure("flush: renew", func() { c.flush(renew) })
	c.measure("flush: release", func() { c.flush(release) })
	scan := &store.Scan{Claim: *claim("p"), Types: []string{typ}, Limit: c.n}
	c.measure("flush: scan", func() { c.flush(&store.Flush{Scans: []*store.Scan{scan}}) })
	want(c.world, "scanned", len(scan.Claimed), c.n)
}

// runs measures turns of runs. Only the first and the last turn of a run may cost more than other turns.
func (c *costing) runs() {
	for _, turn := range []struct {
		what string
		run  store.RunChange
	}{
		{"flush: commit, run begins", store.RunChange{Started: true}},
		{"flush: commit, run goes on", store.RunChange{}},
		{"flush: commit, run ends", store.RunChange{Status: actors.RunCompleted}},
	} {
		f := &store.Flush{}
		for _, t := range c.busy("runs") {
			f.Commits = append(f.Commits, inRun(t, turn.run))
		}
		c.measure(turn.what, func() { c.flush(f) })
	}
}

// newBroadcast returns a broadcast for one actor of a group.
func (c *costing) newBroadcast(group string, i int) *store.Broadcast {
	return &store.Broadcast{ID: newID(), Actor: key(c.actor(group, i)), Names: []string{"n"}, Values: map[string]json.RawMessage{}}
}

func (c *costing) outboxes() {
	staged := commits(c.busy("staged"), func(i int, x *store.Commit) {
		x.Effects = []store.Effect{{ID: newID(), Name: c.prefix, MaxAttempts: 3, Done: "paid"}}
		x.Sends = []store.Send{{ID: newID(), To: key(c.actor("target", i)), Message: store.Message{Operation: "add", MaxAttempts: 3}}}
		x.Reminders = []store.Reminder{{Operation: "expire", When: actors.In(0), Interval: time.Hour}}
		x.Broadcast = c.newBroadcast("staged", i)
	})
	c.measure("flush: commit, everything", func() { c.flush(&store.Flush{Commits: staged}) })
	f := &store.Flush{}
	for _, x := range staged {
		f.Delivered = append(f.Delivered, x.Broadcast.ID)
	}
	c.measure("flush: broadcast handed on", func() { c.flush(f) })
	c.measure("deliver sends", func() { c.count(c.Deliver(c.ctx(), c.n, 100, time.Second)) })
	c.measure("fire reminders", func() { c.count(c.FireReminders(c.ctx(), c.n, 100, 3, time.Second)) })
	var effects []store.Effect
	c.measure("claim effects", func() {
		var err error
		effects, err = c.ClaimEffects(c.ctx(), "p", map[string]int{c.prefix: c.n}, lease)
		c.must(err)
	})
	want(c.world, "effects", len(effects), c.n)
	var ids []string
	var ends []*store.EffectOutcome
	for _, e := range effects {
		ids = append(ids, e.ID)
		ends = append(ends, &store.EffectOutcome{
			ID: e.ID, Instance: e.Instance, Owner: "p", Attempt: e.Attempt, Success: true,
			Message: &store.Enqueue{Message: store.Message{ID: newID(), Operation: "paid", Arguments: json.RawMessage(`1`), MaxAttempts: 3}},
		})
	}
	c.measure("renew effects", func() { c.must(c.RenewEffects(c.ctx(), "p", ids, lease)) })
	c.measure("flush: effects finished", func() { c.flush(&store.Flush{Effects: ends}) })
	for _, o := range ends {
		want(c.world, "outcome", o.Message.Outcome, store.Done)
	}
	c.flush(&store.Flush{Commits: commits(c.busy("broadcasts"), func(i int, x *store.Commit) { x.Broadcast = c.newBroadcast("broadcasts", i) })})
	c.advance(time.Minute)
	c.measure("take broadcasts", func() {
		broadcasts, err := c.TakeBroadcasts(c.ctx(), "p", time.Second, c.n)
		c.must(err)
		want(c.world, "broadcasts", len(broadcasts), c.n)
	})
}

// count expects as many messages as there are items.
func (c *costing) count(list []store.Message, err error) {
	c.Helper()
	c.must(err)
	want(c.world, "messages", len(list), c.n)
}

func (c *costing) reads() {
	ctx, a := c.ctx(), c.actor("staged", 0)
	keys := make([]store.Key, c.n)
	for i := range keys {
		keys[i] = key(c.actor("staged", i))
	}
	snap := c.snapshot(a)
	for _, read := range []struct {
		what string
		do   func() error
	}{
		{"snapshots", func() error { _, err := c.Snapshots(ctx, keys); return err }},
		{"stamps", func() error { _, err := c.Stamps(ctx, keys); return err }},
		{"message", func() error { c.stored(snap.Message); return nil }},
		{"reminders", func() error { _, err := c.RemindersOf(ctx, snap.Instance); return err }},
		{"changes", func() error { _, err := c.Changes(ctx); return err }},
		{"due", func() error { c.due(); return nil }},
		{"now", func() error { c.now(); return nil }},
		{"processes", func() error { _, err := c.Processes(ctx); return err }},
		{"revocations", func() error { _, _, err := c.Revocations(ctx, 0, 100); return err }},
		{"dead letters", func() error { c.dead(); return nil }},
		{"oldest effects", func() error { _, err := c.OldestEffects(ctx, "", 100); return err }},
	} {
		c.measure(read.what, func() { c.must(read.do()) })
	}
}

func (c *costing) lifecycle() {
	ctx, letter := c.ctx(), c.dead()[0].ID
	c.measure("retry", func() {
		_, o, err := c.Retry(ctx, letter, newID(), 100)
		c.must(err)
		want(c.world, "retry", o, store.Done)
	})
	c.measure("pause", func() {
		_, err := c.Pause(ctx, key(c.actor("other", 0)), true)
		c.must(err)
	})
	c.measure("revoke", func() { c.revoke(c.Store, untyped.Revoked{ID: newID(), Session: "s"}) })
	c.measure("register", func() { c.register(c.Store, c.prefix) })
	c.measure("beat", func() {
		_, err := c.Beat(ctx, c.prefix, "running")
		c.must(err)
	})
	c.measure("recover, leases over", func() { c.recover(c.prefix) })
	list := c.asks("owned", nil)
	for _, e := range list {
		e.Claim.Owner = c.prefix
	}
	c.flush(&store.Flush{Enqueues: list})
	c.turns(list)
	c.measure("leave", func() {
		rec, err := c.Leave(ctx, c.prefix)
		c.must(err)
		want(c.world, "released", rec.Messages, c.n)
	})
	c.measure("destroy", func() {
		gone, err := c.Destroy(ctx, key(c.actor("warm", 0)))
		c.must(err)
		want(c.world, "existed", gone.Existed, true)
	})
	c.measure("sweep", func() {
		_, err := c.Sweep(ctx, 500)
		c.must(err)
	})
}
