package runtime_test

import (
	"context"
	"encoding/json"
	"errors"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/spantest"
	"github.com/lockstep-go/lockstep/runtime"
)

// traced gives a configuration a tracer whose spans can be read.
func traced(cfg runtime.Config) (runtime.Config, *spantest.Recorder) {
	spans := &spantest.Recorder{}
	cfg.Tracer = spans
	return cfg, spans
}

// spanOf waits for the n-th ended span of that name.
func spanOf(t *testing.T, spans *spantest.Recorder, name string, n int) (found spantest.Span) {
	t.Helper()
	eventually(t, "span "+name, func() bool {
		left := n
		for _, s := range spans.Ended() {
			if s.Name == name {
				if left == 0 {
					found = s
					return true
				}
				left--
			}
		}
		return false
	})
	return found
}

func expectChild(t *testing.T, of, child spantest.Span) {
	t.Helper()
	if child.Parent.SpanID() != of.SpanContext.SpanID() || child.SpanContext.TraceID() != of.SpanContext.TraceID() {
		t.Errorf("%s of trace %s has the parent %s; want %s of trace %s", child.Name, child.SpanContext.TraceID(), child.Parent.SpanID(), of.SpanContext.SpanID(), of.SpanContext.TraceID())
	}
}

// A message that one process stores and another runs, at its second attempt, with its effect and its outcome, is one
// trace: the database carries it.
func TestTraceGoesThroughTheDatabase(t *testing.T) {
	onEach(t, func(t *testing.T) {
		stores := openShared(t, 2)
		o := defineOrders()
		var fail = true
		cfg := o.config(func(ctx context.Context, c actors.EffectCall[order]) (order, error) {
			if fail {
				fail = false
				return order{}, errors.New("no")
			}
			return c.In, nil
		})
		cfg.Backoff = func(int) time.Duration { return time.Millisecond }
		here, frontSpans := traced(cfg)
		there, workerSpans := traced(cfg)
		front := idle(t, stores[0], here)
		root, end := here.Tracer.Tracer("test").Start(t.Context(), "application")
		if _, err := o.place.Tell(root, front, o.Ref("a"), order{1}); err != nil {
			t.Fatal(err)
		}
		end.End()
		start(t, stores[1], there)
		tell := spanOf(t, frontSpans, "tell order.place", 0)
		expectChild(t, spanOf(t, frontSpans, "application", 0), tell)
		turn := spanOf(t, workerSpans, "turn order.place", 0)
		expectChild(t, tell, turn)
		if !turn.Parent.IsRemote() {
			t.Error("the turn's parent is not of another process")
		}
		expectChild(t, turn, spanOf(t, workerSpans, "effect perform", 0))
		second := spanOf(t, workerSpans, "effect perform", 1)
		expectChild(t, turn, second)
		expectChild(t, second, spanOf(t, workerSpans, "turn order.done", 0))
	})
}

// A turn's ctx carries its span, so that what a handler does with it belongs to the turn; a reminder's occurrence begins a trace
// of its own, with its origin as an attribute.
func TestTurnContextCarriesItsSpan(t *testing.T) {
	onEach(t, func(t *testing.T) {
		var cfg runtime.Config
		var chime *actors.BareType[pad]
		p := definePads(func(tn *actors.Turn[pad], _ *pad, line string) error {
			_, own := cfg.Tracer.Tracer("test").Start(tn.Context(), "own work")
			own.End()
			chime.Schedule(tn, actors.In(time.Millisecond))
			return nil
		})
		chime = actors.Bare(p.Type, "chime")
		chime.Handle(func(*pad, *actors.Turn[pad]) error { return nil })
		cfg, spans := traced(config(p))
		rt := start(t, openStore(t), cfg)
		p.ask(t, rt.Runtime, "a", "x")
		turn := spanOf(t, spans, "turn pad.write", 0)
		expectChild(t, turn, spanOf(t, spans, "own work", 0))
		rung := spanOf(t, spans, "turn pad.chime", 0)
		if rung.Parent.IsValid() || rung.SpanContext.TraceID() == turn.SpanContext.TraceID() {
			t.Error("a reminder's turn does not begin a trace")
		}
		var origin string
		for _, a := range rung.Attributes {
			if a.Key == "lockstep.origin" {
				origin = a.Value.Emit()
			}
		}
		if origin != "reminder" {
			t.Errorf("origin %q", origin)
		}
	})
}

// The span of a commit action is a child of its turn's span, also in a failed attempt. Each action emits an event.
func TestCommitActionSpansBelongToTheirTurn(t *testing.T) {
	s, db := defineSales(t), openSales(t)
	failed := false
	s.do = func(context.Context, appTx, actors.Committing[string]) error {
		if !failed {
			failed = true
			return errors.New("canary")
		}
		return nil
	}
	cfg, spans := traced(config(s))
	w := &eventRecorder{}
	cfg.Events, cfg.Backoff = w.receive, func(int) time.Duration { return time.Millisecond }
	rt := start(t, db, cfg)
	s.ask(t, rt.Runtime, "a", "one")
	for attempt := range 2 {
		turn := spanOf(t, spans, "turn pad.write", attempt)
		expectChild(t, turn, spanOf(t, spans, "action enter", attempt))
		expectChild(t, turn, spanOf(t, spans, "action check", attempt))
	}
	if check := spanOf(t, spans, "action check", 0); check.Status != "*errors.errorString" || len(check.Events) > 0 {
		t.Errorf("the failed action's span has the status %+v", check.Status)
	}
	var ran []string
	for _, line := range w.take() {
		if strings.HasPrefix(line, "commit_action.") {
			ran = append(ran, line)
		}
	}
	if want := []string{"commit_action.completed", "commit_action.completed", "commit_action.completed", "commit_action.failed"}; !slices.Equal(ran, want) {
		t.Errorf("events %q, want %q", ran, want)
	}
}

// Without a tracer nothing is traced, whatever the caller's ctx has, and nothing is stored for it.
func TestNothingIsTracedWithoutATracer(t *testing.T) {
	onEach(t, func(t *testing.T) {
		p := definePads(func(tn *actors.Turn[pad], _ *pad, _ string) error {
			if trace.SpanContextFromContext(tn.Context()).IsValid() {
				return errors.New("a span without a tracer")
			}
			return nil
		})
		db := openStore(t)
		rt := start(t, db, config(p))
		ctx, end := new(spantest.Recorder).Tracer("test").Start(t.Context(), "application")
		defer end.End()
		m, err := p.write.Tell(ctx, rt, p.Ref("a"), "x")
		if err != nil {
			t.Fatal(err)
		}
		if _, err := p.write.Wait(t.Context(), rt, m); err != nil {
			t.Fatal(err)
		}
		stored, _, _, err := db.Message(t.Context(), m.ID)
		var meta map[string]any
		if err := errors.Join(err, json.Unmarshal(stored.Meta, &meta)); err != nil || len(meta) != 1 || meta["told"] != true {
			t.Errorf("meta %s, %v, want only that the message was a Tell", stored.Meta, err)
		}
	})
}

// eventsPage returns the text of docs/reference/events.md.
func eventsPage(t *testing.T) string {
	t.Helper()
	page, err := os.ReadFile("../docs/reference/events.md")
	if err != nil {
		t.Fatal(err)
	}
	return strings.ReplaceAll(string(page), "\r", "")
}
