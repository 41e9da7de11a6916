package sqlite

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

var (
	revoke            = declare("Revoke")
	revocationsForget = declare("RevocationsForget")
)

// Revoke writes what was revoked under the next position, and forgets what is older than keep.
func (s *engine) Revoke(ctx context.Context, r untyped.Revoked, keep time.Duration) error {
	return s.write(ctx, "revoke", func(w *work) error {
		if _, err := w.exec(revoke, r.ID, r.Principal, r.Session, r.Actor, w.Now); err != nil {
			return err
		}
		_, err := w.exec(revocationsForget, w.Now-keep.Microseconds())
		return err
	})
}
