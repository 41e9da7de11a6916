package notify_test

import (
	"context"
	"log/slog"
	"slices"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
	"github.com/lockstep-go/lockstep/runtime/internal/notify"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// hints is a bus that keeps what is published, and delivers what the test sends.
type hints struct {
	mu        sync.Mutex
	published []bus.Hint
	receive   func(from string, hints []bus.Hint)
}

func (h *hints) Publish(_ string, list ...bus.Hint) {
	h.mu.Lock()
	defer h.mu.Unlock()
	h.published = append(h.published, list...)
}

func (h *hints) Listen(ctx context.Context, receive func(string, []bus.Hint)) error {
	h.receive = receive
	<-ctx.Done()
	return nil
}

func newNotifier(b bus.Bus) *notify.Notifier {
	emit, list := telemetry.New(slog.New(slog.DiscardHandler), nil, nil), callers.NewList()
	return &notify.Notifier{
		Process: "me", Bus: b, Program: &program.Program{}, Callers: list, Emit: emit, RecheckInterval: time.Second,
		Tasks: tasks.New(nil, list, emit, tasks.Config{}),
	}
}

func TestOtherProcessesGetHintsAboutWorkThatThisOneCannotDo(t *testing.T) {
	h := &hints{}
	n := newNotifier(h)
	n.Work(tasks.Effects, "mail", 0)
	n.Tasks.Start()
	n.Work(tasks.Effects, "mail", 0) // the workers of this process do it
	n.WorkForAll(tasks.Messages, "cart", 0)
	want := []bus.Hint{{Kind: bus.Effects, Name: "mail"}, {Kind: bus.Messages, Name: "cart"}}
	if !slices.Equal(h.published, want) {
		t.Errorf("published %v, want %v", h.published, want)
	}
}

func TestHintAboutAnEndedMessageIsForCallersElsewhere(t *testing.T) {
	h := &hints{}
	n := newNotifier(h)
	n.Program.Types = map[string]*actors.Definition{"job:mail": actors.Job[string]("mail").Definition()}
	n.Finished(&store.Message{ID: "job", Type: "job:mail", Origin: store.FromClient}, callers.Result{})
	n.Callers.Add("mine")
	n.Finished(&store.Message{ID: "mine", Origin: store.FromClient}, callers.Result{})
	n.Finished(&store.Message{ID: "other", Origin: store.FromClient}, callers.Result{})
	n.Finished(&store.Message{ID: "actor", Origin: store.FromActor}, callers.Result{})
	if want := []bus.Hint{{Kind: bus.Ended, ID: "other"}}; !slices.Equal(h.published, want) {
		t.Errorf("published %v, want %v", h.published, want)
	}
}

func TestHintsReachCallersAndPages(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		h := &hints{}
		n := newNotifier(h)
		var got []untyped.Broadcast
		defer n.Broadcasts.Subscribe(func(b untyped.Broadcast) { got = append(got, b) })()
		caller := n.Callers.Add("m")
		ctx, cancel := context.WithCancel(t.Context())
		defer cancel()
		go n.Listen(ctx)
		synctest.Wait()
		sent := []bus.Hint{{Kind: bus.Ended, ID: "m"}, {Kind: bus.Broadcast, Instance: "i", Revision: 7}}
		h.receive("me", sent) // its own hints come back
		if len(got)+len(caller.Recheck) != 0 {
			t.Error("a process acts on its own hints")
		}
		h.receive("other", sent)
		if len(caller.Recheck) != 1 {
			t.Error("the caller does not read its message")
		}
		if len(got) != 1 || got[0].Revision != 7 || got[0].Previous != 7 {
			t.Errorf("the pages got %+v, want one broadcast that covers no interval", got)
		}
	})
}
