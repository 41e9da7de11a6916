package mysql

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	readySetBack   = declare("ReadySetBack")
	effectsSetBack = declare("EffectsSetBack")
	sendsSetBack   = declare("SendsSetBack")
)

// ClockSetBack makes work due now if it was due at before, the last reading of a clock that has since been set back.
func (s *engine) ClockSetBack(ctx context.Context, before time.Time) error {
	return s.write(ctx, "follow a clock that was set back", func(w *work) error {
		if err := w.readClock(nil); err != nil {
			return err
		}
		for _, st := range []statement{readySetBack, effectsSetBack} {
			if _, err := w.exec(st, w.Now, w.Now, mailbox.Micros(before)); err != nil {
				return err
			}
		}
		_, err := w.exec(sendsSetBack, w.Now, mailbox.Micros(before), w.Now, w.Now, w.Now)
		return err
	})
}
