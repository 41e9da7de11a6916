package runtime_test

import (
	"bytes"
	"compress/gzip"
	"context"
	"encoding/json"
	"fmt"
	goruntime "runtime"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

func readRates(ctx context.Context, t *testing.T, rt *runtime.Runtime) runtime.Rates {
	t.Helper()
	r, err := rt.Admin().Rates(ctx)
	if err != nil {
		t.Fatal(err)
	}
	return r
}

func TestRatesAddUpAllProcessesAndOutliveThem(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(func(_ *actors.Turn[pad], _ *pad, line string) error {
			time.Sleep(100 * time.Millisecond)
			if line == "no" {
				return actors.Reject("no", "")
			}
			return nil
		})
		db, cfg := openStore(t), config(p)
		cfg.Workers = 7
		one, two := start(t, db, cfg), start(t, db, cfg)
		p.ask(t, one.Runtime, "a", "x")
		p.ask(t, two.Runtime, "b", "x")
		p.tell(t, two.Runtime, "b", "no")
		pass(2 * time.Second)
		if r := readRates(t.Context(), t, one.Runtime); r.Missing != 1 || r.Accepted.Count != 1 {
			t.Errorf("at first %d reports are missing, and %d messages are known", r.Missing, r.Accepted.Count)
		}
		r := readRates(runtime.WaitForReports(t.Context()), t, one.Runtime)
		turns := r.Types["pad"]
		if r.Missing != 0 || r.Accepted.Count != 3 || turns.Count != 3 || turns.Rejected != 1 || turns.PerSecond != 0.3 || turns.P99 < 80*time.Millisecond {
			t.Errorf("with both reports: %+v", r)
		}
		if r.Load.Turns != (runtime.Workers{Limit: 14}) || r.Load.Actors["pad"] < 2 {
			t.Errorf("the load is %+v", r.Load)
		}
		pass(time.Minute)
		p.ask(t, two.Runtime, "b", "x")
		two.end()
		two.Close()
		r = readRates(t.Context(), t, one.Runtime)
		if r.Missing != 0 || r.Turns.Count != 4 || r.Turns.Minutes[58] != 3.0/60 || r.Load.Turns.Limit != 7 {
			t.Errorf("after a process has stopped: %+v", r)
		}
	})
}

func TestRatesCountEffectsWhenTheyStart(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		o := defineOrders()
		cfg := o.config(func(context.Context, actors.EffectCall[order]) (order, error) {
			time.Sleep(2 * time.Second)
			return order{}, actors.Reject("no_funds", "")
		})
		cfg.EffectWorkers = 2
		rt := start(t, openStore(t), cfg).Runtime
		for n := range int64(3) {
			o.ask(t, rt, "a", n)
		}
		pass(time.Second)
		if r := readRates(t.Context(), t, rt); r.Queues["perform"].Count != 2 || r.Load.Queues["perform"] != (runtime.Workers{Busy: 2, Limit: 2}) {
			t.Errorf("%d started, with the load %+v", r.Queues["perform"].Count, r.Load)
		}
		pass(10 * time.Second)
		if r := readRates(t.Context(), t, rt); r.Effects.Count != 3 || r.Effects.Rejected != 3 || r.Load.Effects.Busy != 0 {
			t.Errorf("at the end: %+v, %+v", r.Effects, r.Load)
		}
	})
}

// hintCounter counts the hints that are published.
type hintCounter struct {
	bus.InProcess
	hints atomic.Int64
}

func (b *hintCounter) Publish(from string, hints ...bus.Hint) {
	b.hints.Add(int64(len(hints)))
	b.InProcess.Publish(from, hints...)
}

func TestO1_ProcessesReportOnlyWhileAnOperatorLooks(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		db, b := openStore(t), &hintCounter{}
		cfg := hourly(b, definePads(nil))
		one := start(t, db, cfg).Runtime
		start(t, db, cfg)
		costOfAMinute := func() string {
			statements, hints := db.Stats().Statements, b.hints.Load()
			pass(time.Minute)
			stacks := make([]byte, 4<<20)
			reporting := bytes.Contains(stacks[:goruntime.Stack(stacks, true)], []byte("internal/reports."))
			return fmt.Sprintf("%d statements, %d hints, goroutine: %t", db.Stats().Statements-statements, b.hints.Load()-hints, reporting)
		}
		pass(5*time.Minute + time.Second) // the first pass of retention is over
		before := costOfAMinute()
		readRates(t.Context(), t, one)
		for second := range 60 { // the hint arrives before the next look at the registry, and the watch is renewed in time
			pass(time.Second)
			if readRates(t.Context(), t, one).Missing != 0 {
				t.Fatalf("after %d s a report is missing", second+1)
			}
		}
		pass(35 * time.Second)
		if after := costOfAMinute(); after != before {
			t.Errorf("a minute costs %s; before the operator looked, %s", after, before)
		}
	})
}

func TestO1_OnlyProcessWritesNothingForItsRates(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		db := openStore(t)
		rt := idle(t, db, config(definePads(nil)))
		before := db.Stats().Commits
		readRates(t.Context(), t, rt)
		if checks, err := rt.Admin().Checks(t.Context()); err != nil || len(checks.Checks) == 0 || checks.Failed() {
			t.Errorf("checks: %+v, %v", checks, err)
		}
		if n := db.Stats().Commits - before; n != 0 {
			t.Errorf("%d commits", n)
		}
	})
}

func TestO16_ReportsAndQuestionsOfOtherBuildsAreIgnored(t *testing.T) {
	packed := func(text string) []byte {
		var b bytes.Buffer
		w := gzip.NewWriter(&b)
		w.Write([]byte(text))
		w.Close()
		return b.Bytes()
	}
	inTimeOn(t, inSQLite, func(t *testing.T) {
		db, cfg := openStore(t), config(definePads(nil))
		cfg.Workers = 7
		one := start(t, db, cfg).Runtime
		start(t, db, cfg)
		readRates(t.Context(), t, one)
		pass(2 * time.Second)
		for id, report := range map[string][]byte{
			"garbage":      []byte("?"),
			"other-format": packed(`{"format":2,"load":{"pages":100}}`),
			"other-types":  packed(`{"format":1,"load":{"pages":100,"turns":"many"}}`),
			"more-fields":  packed(`{"format":1,"load":{"pages":3,"new":1},"rates":[{"kind":"new","minutes":[1]},{"kind":"turns"}]}`),
		} {
			for _, err := range []error{
				db.Register(t.Context(), store.Process{ID: id, Metadata: []byte(`{"run":"running"}`)}),
				db.WriteReport(t.Context(), id, report),
				db.Watch(t.Context(), id, time.Minute, json.RawMessage(`{"new":true}`)),
			} {
				if err != nil {
					t.Fatal(err)
				}
			}
		}
		pass(4 * time.Second)
		if r := readRates(t.Context(), t, one); r.Missing != 3 || r.Load.Pages != 3 || r.Load.Turns.Limit != 14 || r.Turns.Count != 0 {
			t.Errorf("%d reports are missing, and the load is %+v", r.Missing, r.Load)
		}
	})
}
