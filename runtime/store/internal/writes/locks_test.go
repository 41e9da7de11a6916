package writes_test

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/lock"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/writes"
)

// session waits for a lock between two times. The server needs a delay to say so.
type session struct {
	began              time.Time
	from, until, delay time.Duration
}

func (s session) FindLockWait(ctx context.Context) *lock.Wait {
	at := time.Since(s.began)
	time.Sleep(s.delay)
	if at < s.from || at > s.until || ctx.Err() != nil {
		return nil
	}
	return &lock.Wait{}
}

func TestO18_OnlyAWaitThatLastsIsReported(t *testing.T) {
	const limit = 5 * time.Second
	for s, want := range map[session]bool{
		{until: limit}:                                  true,
		{from: 3 * time.Second, until: limit}:           true,
		{until: limit, delay: 1200 * time.Millisecond}:  true,
		{from: 2 * time.Second, until: 3 * time.Second}: false,
	} {
		synctest.Test(t, func(t *testing.T) {
			s.began = time.Now()
			ctx, cancel := context.WithTimeoutCause(t.Context(), limit, &store.WriteLimit{Limit: limit})
			defer cancel()
			slow := &store.Commit{Action: func(ctx context.Context, _ actors.Tx) error {
				<-ctx.Done()
				return ctx.Err()
			}}
			_, err := writes.ActAndWatch(ctx, slow, nil, func(error) store.ActionError { return 0 }, s)
			failed, ok := errors.AsType[*store.ActionFailed](err)
			if !ok {
				t.Fatalf("got %v", err)
			}
			if _, got := errors.AsType[*lock.Wait](failed.Cause); got != want {
				t.Errorf("a wait from %v to %v, with a delay of %v: got %v", s.from, s.until, s.delay, failed.Cause)
			}
			time.Sleep(limit)
		})
	}
}
