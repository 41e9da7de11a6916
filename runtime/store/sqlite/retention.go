package sqlite

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
)

// Expire destroys those incarnations that are quiet and were not used for that long.
func (s *engine) Expire(ctx context.Context, instances []string, age time.Duration) (expired []store.Instance, err error) {
	err = s.write(ctx, "expire actors", func(w *work) (err error) {
		if expired, err = records.Expired(recordsTx{w, w.Now}, instances, w.Now-age.Microseconds()); err != nil {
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
