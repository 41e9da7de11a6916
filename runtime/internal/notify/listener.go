package notify

import (
	"context"
	"sync"

	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// listener acts on the hints of other processes. All hints that arrive within one bus.Window cause one poll.
type listener struct {
	*Notifier
	work  chan struct{} // of capacity 1: work may be due
	ended chan struct{} // of capacity 1: any message may have ended
}

// Listen receives the hints of other processes until ctx ends.
func (n *Notifier) Listen(ctx context.Context) error {
	if n.Bus == nil {
		<-ctx.Done()
		return nil
	}
	l := &listener{Notifier: n, work: make(chan struct{}, 1), ended: make(chan struct{}, 1)}
	listening, stop := context.WithCancel(ctx)
	var running sync.WaitGroup
	defer running.Wait()
	defer stop()
	running.Go(func() { l.poll(listening) })
	running.Go(func() { l.recheckCallers(listening) })
	return n.Bus.Listen(listening, l.receive)
}

func (l *listener) poll(ctx context.Context) {
	for wait(ctx, l.work) {
		_, _ = l.Tasks.Poll(ctx)
		tasks.Sleep(ctx, bus.Window)
	}
}

func (l *listener) recheckCallers(ctx context.Context) {
	for wait(ctx, l.ended) {
		l.Callers.RecheckAll()
		tasks.Sleep(ctx, l.RecheckInterval)
	}
}

// wait waits for a signal. It returns false when ctx has ended.
func wait(ctx context.Context, signal <-chan struct{}) bool {
	select {
	case <-ctx.Done():
		return false
	case <-signal:
		return ctx.Err() == nil
	}
}

// receive handles the hints of one publication. It does not block.
func (l *listener) receive(from string, hints []bus.Hint) {
	if from == l.Process {
		return
	}
	for _, h := range hints {
		switch h.Kind {
		case bus.Missed:
			signal(l.work)
			signal(l.ended)
			l.Revocations.Publish(untyped.Revoked{})
		case bus.Revoke:
			l.Revocations.Publish(untyped.Revoked{})
		case bus.Watch:
			l.Watched.Publish(struct{}{})
		case bus.Rows:
			l.RowWrites.Publish(struct{}{})
		case bus.Messages:
			if l.Program.Runnable[h.Name] != nil {
				signal(l.work)
			}
		case bus.Effects:
			if _, ok := l.Program.Effects[h.Name]; ok {
				signal(l.work)
			}
		case bus.Reminders, bus.Sends:
			signal(l.work)
		case bus.Ended:
			switch {
			case h.ID == "":
				signal(l.ended)
			case h.Actor.Type != "":
				l.Callers.RecheckRun(h.Actor, h.ID)
			default:
				l.Callers.Recheck(h.ID)
			}
		case bus.Gone:
			l.Callers.RecheckInstance(h.ID)
		case bus.Broadcast:
			// It covers no interval of revisions: a hub that does not know the revision finds a gap, and reads the state.
			l.Broadcasts.Publish(untyped.Broadcast{Actor: h.Actor, Instance: h.Instance, Revision: h.Revision, Previous: h.Revision})
		}
	}
}

func signal(c chan<- struct{}) {
	select {
	case c <- struct{}{}:
	default:
	}
}
