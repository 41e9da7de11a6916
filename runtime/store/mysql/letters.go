package mysql

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/store"
)

var nextCause = declare("NextCause")

// Causes returns the causes of open dead letters.
func (s *engine) Causes(ctx context.Context) ([]store.Cause, error) {
	return read(ctx, s, "read the causes of dead letters", func(q *session) (causes []store.Cause, err error) {
		var c store.Cause
		for {
			r, found, err := q.first(nextCause, c.Type, c.Type, c.Operation, c.Type, c.Operation, c.ErrorKind)
			if err != nil || !found {
				return causes, err
			}
			c = store.Cause{Type: r.text(0), Operation: r.text(1), ErrorKind: r.text(2)}
			causes = append(causes, c)
		}
	})
}
