package mailbox

import (
	"context"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// busyPause is how long FinishEffects waits before it repeats an outcome whose actor another transaction has locked.
const busyPause = 10 * time.Millisecond

// FinishEffects implements the drivers' deprecated method of this name with Flush. It returns the messages that it has
// enqueued, also with an error.
func FinishEffects(ctx context.Context, s store.Store, outcomes []*store.EffectOutcome) (sent []store.Message, err error) {
	for _, o := range outcomes {
		if o.Message != nil && !o.Again && o.Instance == "" {
			return nil, fmt.Errorf("finish effect %s: an outcome with a Message needs the Instance of its effect", o.ID)
		}
	}
	var refusals []error
	for len(outcomes) > 0 {
		if err := s.Flush(ctx, &store.Flush{Effects: outcomes}); err != nil {
			return sent, err
		}
		var busy []*store.EffectOutcome
		for _, o := range outcomes {
			switch {
			case o.Outcome == store.Busy:
				busy = append(busy, o)
			case o.Outcome == store.Refused:
				refusals = append(refusals, fmt.Errorf("finish effect %s: %w", o.ID, o.Err))
			case o.Outcome == store.Done && o.Message != nil && o.Message.Outcome == store.Done && !o.Again:
				sent = append(sent, o.Message.Message)
			}
		}
		if outcomes = busy; len(busy) > 0 {
			select {
			case <-ctx.Done():
				return sent, ctx.Err()
			case <-time.After(busyPause):
			}
		}
	}
	return sent, errors.Join(refusals...)
}
