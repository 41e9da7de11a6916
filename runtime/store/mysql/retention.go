package mysql

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
)

var historyNeeded = declare("HistoryNeeded")

// Forget deletes messages that are finished and that no outbox or unfinished run needs.
func (s *engine) Forget(ctx context.Context, ids []string) (forgotten int, err error) {
	if len(ids) == 0 {
		return 0, nil
	}
	if ids, err = s.withoutRuns(ctx, ids); err != nil {
		return 0, err
	}
	return s.recordsStore.Forget(ctx, ids)
}

// withoutRuns returns those of the finished messages that no unfinished run needs. What none needs now, none will need later.
func (s *engine) withoutRuns(ctx context.Context, ids []string) ([]string, error) {
	return read(ctx, s, "look for unfinished runs", func(q *session) ([]string, error) {
		needed := map[string]bool{}
		err := q.each(historyNeeded, 1, values(ids), func(r row) error {
			needed[r.text(0)] = true
			return nil
		})
		return slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return needed[id] }), err
	})
}

// Expire destroys those instances that have nothing to do and were not used for that long. It skips those that another transaction has
// locked.
func (s *engine) Expire(ctx context.Context, instances []string, age time.Duration) (expired []store.Instance, err error) {
	err = s.write(ctx, "expire actors", func(w *work) (err error) {
		if err := w.lockInstances(instances); err != nil {
			return err
		}
		if err := w.readClock(nil); err != nil {
			return err
		}
		locked := slices.Collect(maps.Keys(w.Instances()))
		if expired, err = records.Expired(&recordsTx{w.session, w.Now}, locked, w.Now-age.Microseconds()); err != nil {
			return err
		}
		var ids []string
		for _, i := range expired {
			ids = append(ids, i.ID)
		}
		return w.destroy(ids...)
	})
	if err != nil {
		return nil, err
	}
	return expired, nil
}
