package postgres

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

var (
	revocationLock    = declare("RevocationLock")
	revoke            = declare("Revoke")
	revocationsForget = declare("RevocationsForget")
)

// Revoke writes what was revoked under the next position, and forgets what is older than keep.
func (s *engine) Revoke(ctx context.Context, r untyped.Revoked, keep time.Duration) error {
	return s.transact(ctx, "revoke", lockTimeout, func(w *work) error {
		offset := s.offset.Load()
		w.exec(revocationLock)
		w.exec(revoke, r.ID, r.Principal, r.Session, r.Actor, offset)
		w.exec(revocationsForget, offset, keep.Microseconds())
		return w.sync()
	})
}
