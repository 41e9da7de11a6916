package guard

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"
)

type testKey struct{}

// The time counts from the start of the call, however late the code looks at its context.
func TestContextEndsAfterTheTimeout(t *testing.T) {
	for name, wait := range map[string]func(context.Context){
		"Done": func(ctx context.Context) { <-ctx.Done() },
		"Err":  func(context.Context) { time.Sleep(7 * time.Second) },
		"a child": func(ctx context.Context) {
			child, cancel := context.WithCancel(ctx)
			defer cancel()
			<-child.Done()
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			want := time.Now().Add(10 * time.Second)
			err := Call(context.WithValue(t.Context(), testKey{}, name), 10*time.Second, func(ctx context.Context) error {
				time.Sleep(3 * time.Second)
				if deadline, ok := ctx.Deadline(); !ok || !deadline.Equal(want) || ctx.Value(testKey{}) != name {
					t.Errorf("%s: the deadline is %v and the value %v, want %v and the parent's", name, deadline, ctx.Value(testKey{}), want)
				}
				wait(ctx)
				return context.Cause(ctx)
			})
			if !errors.Is(err, context.DeadlineExceeded) || !time.Now().Equal(want) {
				t.Errorf("%s: ended with %v at %v, want the deadline %v", name, err, time.Now(), want)
			}
		})
	}
}

func TestContextEndsWithItsParent(t *testing.T) {
	gone := errors.New("the page has gone")
	parent, cancel := context.WithCancelCause(t.Context())
	err := Call(parent, time.Hour, func(ctx context.Context) error {
		cancel(gone)
		return context.Cause(ctx)
	})
	if !errors.Is(err, gone) {
		t.Errorf("the cause is %v, want %v", err, gone)
	}
}

func TestContextEndsWithTheCall(t *testing.T) {
	for _, looks := range []bool{false, true} {
		var kept context.Context
		err := Call(t.Context(), time.Hour, func(ctx context.Context) error {
			if kept = ctx; looks {
				return ctx.Err()
			}
			return nil
		})
		if err != nil || !errors.Is(kept.Err(), context.Canceled) {
			t.Errorf("looked during the call: %v; the errors are %v during and %v after it, want none and context.Canceled", looks, err, kept.Err())
		}
	}
}

func TestCallThatIgnoresItsContextStartsNoTimer(t *testing.T) {
	ctx := t.Context()
	if n := testing.AllocsPerRun(100, func() { _ = Call(ctx, time.Hour, func(context.Context) error { return nil }) }); n > 1 {
		t.Errorf("a call has %v allocations, want one", n)
	}
}
