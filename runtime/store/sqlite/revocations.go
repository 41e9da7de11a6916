package sqlite

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

var (
	revoke            = declare("Revoke")
	revocationsForget = declare("RevocationsForget")
	revocationsRead   = declare("Revocations")
)

// Revoke writes what was revoked under the next position, and forgets what is older than keep.
func (s *Store) Revoke(ctx context.Context, r actors.Revoked, keep time.Duration) error {
	return s.write(ctx, "revoke", func(w *work) error {
		if _, err := w.exec(revoke, r.ID, r.Principal, r.Session, r.Actor, w.Now); err != nil {
			return err
		}
		_, err := w.exec(revocationsForget, w.Now-keep.Microseconds())
		return err
	})
}

// Revocations reads the revocations after a position, and the newest position.
func (s *Store) Revocations(ctx context.Context, after int64, limit int) (list []actors.Revoked, newest int64, err error) {
	err = s.read(ctx, "read revocations", func(q session) error {
		list, newest = nil, 0
		return q.all(revocationsRead, func(r row) error {
			if newest = r.int(0); newest > after {
				list = append(list, actors.Revoked{
					Position: newest, ID: r.text(1), Principal: r.text(2), Session: r.text(3), Actor: r.text(4),
				})
			}
			return nil
		}, after+1, limit)
	})
	return list, newest, err
}
