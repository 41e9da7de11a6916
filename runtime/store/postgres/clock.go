package postgres

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var setBack = []statement{declare("ReadySetBack"), declare("EffectsSetBack"), declare("SendsSetBack")}

// ClockSetBack makes work due now if it was due at before, the last reading of a clock that has since been set back.
func (s *engine) ClockSetBack(ctx context.Context, before time.Time) error {
	return s.transact(ctx, "follow a clock that was set back", lockTimeout, func(w *work) error {
		w.clock(&w.Now)
		if err := w.sync(); err != nil {
			return err
		}
		for _, st := range setBack {
			w.exec(st, w.Now, mailbox.Micros(before))
		}
		return w.sync()
	})
}
