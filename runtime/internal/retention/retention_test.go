package retention_test

import (
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/runtime/internal/retention"
)

func TestMessageAgeOfATypeOverridesTheDefault(t *testing.T) {
	rules := retention.Rules{Messages: time.Hour, Types: map[string]retention.Ages{
		"short": {Messages: time.Minute}, "forever": {Messages: -1}, "default": {Actors: time.Second},
	}}
	for typ, want := range map[string]time.Duration{
		"short": time.Minute, "forever": -1, "default": time.Hour, "unknown": time.Hour,
		"": time.Minute, // the history of destroyed actors
	} {
		if got := rules.MessageAge(typ); got != want {
			t.Errorf("messages of type %q are kept for %v, want %v", typ, got, want)
		}
	}
}

func TestBatchesBecomeSmallerWhenTheyFailOrAreSlow(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, no := t.Context(), errors.New("no")
		p := retention.NewPace(1000, 1000)
		if err := p.Done(ctx, time.Millisecond, no); err != nil || p.Batch != 500 {
			t.Errorf("after a failure the batch is %d, %v", p.Batch, err)
		}
		if err := p.Done(ctx, time.Second, nil); err != nil || p.Batch != 250 {
			t.Errorf("after a slow batch the next one is %d, %v", p.Batch, err)
		}
		if err := p.Done(ctx, time.Millisecond, nil); err != nil || p.Batch != 500 {
			t.Errorf("after a fast batch the next one is %d, %v", p.Batch, err)
		}
		failures := 1
		for p.Done(ctx, time.Millisecond, no) == nil {
			failures++
		}
		if failures != 5 {
			t.Errorf("%d failures in a row ended the pass, want 5", failures)
		}
	})
}
