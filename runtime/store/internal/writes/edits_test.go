package writes

import (
	"context"
	"errors"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

func TestE7_EditWaitsInTheQueueOfItsRecordOnly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var queues EditQueues
		// edit loses a number of times, and then takes some time.
		edit := func(ctx context.Context, record string, locks bool, losses int, takes time.Duration) (tries int, err error) {
			err = queues.Retry(ctx, &store.Edit{Form: "form", Record: record}, time.Minute, func() bool { return locks }, func(n int) (bool, error) {
				if tries = n; n > losses {
					time.Sleep(takes)
				}
				return n <= losses, nil
			})
			return tries, err
		}
		go func() { _, _ = edit(t.Context(), "held", true, 0, time.Hour) }()
		synctest.Wait()
		ended, cancel := context.WithCancel(t.Context())
		cancel()
		for name, c := range map[string]struct {
			ctx           context.Context
			record        string
			locks         bool
			losses, tries int
			err           error
		}{
			"other record": {t.Context(), "other", true, 9, 10, nil},
			"one loss":     {t.Context(), "held", false, 1, 2, nil},
			"two losses":   {t.Context(), "held", false, 2, 2, store.ErrTransient},
			"lock":         {t.Context(), "held", true, 0, 0, store.ErrTransient},
			"ended ctx":    {ended, "held", true, 0, 0, context.Canceled},
		} {
			if tries, err := edit(c.ctx, c.record, c.locks, c.losses, 0); tries != c.tries || !errors.Is(err, c.err) {
				t.Errorf("%s: %d tries and %v, want %d and %v", name, tries, err, c.tries, c.err)
			}
		}
		time.Sleep(time.Hour)
		synctest.Wait()
		if len(queues.queues) > 0 {
			t.Errorf("queues remain: %v", queues.queues)
		}
	})
}
