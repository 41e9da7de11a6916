package runtime_test

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// unansweredStore commits the first flush with a message and loses the answer. All later ones fail.
type unansweredStore struct {
	store.Store
	lost atomic.Bool
}

func (s *unansweredStore) Flush(ctx context.Context, f *store.Flush) error {
	switch {
	case len(f.Enqueues) == 0:
		return s.Store.Flush(ctx, f)
	case s.lost.Swap(true):
		return errors.New("broken")
	}
	return errors.Join(s.Store.Flush(ctx, f), store.ErrUnclear)
}

// A caller that is told "not stored" may send the message again without a key.
func TestMessageThatMayBeStoredIsNotReportedAsFailed(t *testing.T) {
	inTime(t, func(t *testing.T) {
		p := definePads(nil)
		rt := start(t, &unansweredStore{Store: openStore(t)}, rarePolling(config(p)))
		if _, err := p.write.Tell(t.Context(), rt, p.Ref("a"), "once"); !errors.Is(err, actors.ErrOutcomeUnknown) {
			t.Errorf("the error is %q, want ErrOutcomeUnknown", err)
		}
	})
}
