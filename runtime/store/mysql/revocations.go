package mysql

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

var (
	revocationLock    = declare("RevocationLock")
	revocationNewest  = declare("RevocationNewest")
	revoke            = declare("Revoke")
	revocationsForget = declare("RevocationsForget")
)

// Revoke writes what was revoked under the next position, and forgets what is older than keep.
func (s *engine) Revoke(ctx context.Context, r untyped.Revoked, keep time.Duration) error {
	return s.write(ctx, "revoke", func(w *work) error {
		if _, err := w.exec(revocationLock); err != nil {
			return err
		}
		if err := w.readClock(nil); err != nil {
			return err
		}
		newest, _, err := w.first(revocationNewest)
		if err != nil {
			return err
		}
		next := newest.int(0) + 1
		if _, err := w.exec(revoke, next, r.ID, r.Principal, r.Session, r.Actor, w.Now); err != nil {
			return err
		}
		_, err = w.exec(revocationsForget, next, w.Now-keep.Microseconds())
		return err
	})
}
