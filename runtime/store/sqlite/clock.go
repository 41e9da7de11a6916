package sqlite

import (
	"context"
	"time"
)

var setBack = []statement{declare("ReadySetBack"), declare("EffectsSetBack"), declare("SendsSetBack")}

// ClockSetBack makes work due now if it was due at before, the last reading of a clock that has since been set back.
func (s *engine) ClockSetBack(ctx context.Context, before time.Time) error {
	return s.write(ctx, "follow a clock that was set back", func(w *work) error {
		for _, st := range setBack {
			if _, err := w.exec(st, w.Now, micros(before)); err != nil {
				return err
			}
		}
		return nil
	})
}
