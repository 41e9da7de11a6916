package records

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/untyped"
)

var revocationsRead = declare("Revocations")

// Revocations reads the revocations after a position, and the position of the last row that it has read. If there are none, that is the
// newest position.
func (s *Store) Revocations(ctx context.Context, after int64, limit int) (list []untyped.Revoked, newest int64, err error) {
	results, err := s.db.Read(ctx, "read revocations", revocationsRead.with(Args{"position": after + 1, "limit": limit}))
	if err != nil {
		return nil, 0, err
	}
	for _, r := range results[0] {
		if newest = r.int64(0); newest > after {
			list = append(list, untyped.Revoked{Position: newest, ID: r.text(1), Principal: r.text(2), Session: r.text(3), Actor: r.text(4)})
		}
	}
	return list, newest, nil
}
