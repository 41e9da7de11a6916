package postgres

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
)

var forget = declare("Forget")

// Expire destroys those incarnations that are quiet and were not used for that long. It skips those that another transaction has locked.
func (s *engine) Expire(ctx context.Context, instances []string, age time.Duration) (expired []store.Instance, err error) {
	err = s.transact(ctx, "expire actors", lockTimeout, func(w *work) (err error) {
		w.lock(lockSkip, instances, nil)
		if err := w.sync(); err != nil {
			return err
		}
		locked := slices.Collect(maps.Keys(w.Instances()))
		if expired, err = records.Expired(recordsTx{recordsDB{s}, w.pipe}, locked, w.Now-age.Microseconds()); err != nil {
			return err
		}
		w.destroy(column(expired, func(i store.Instance) string { return i.ID })...)
		return w.sync()
	})
	if err != nil {
		return nil, err
	}
	return expired, nil
}
