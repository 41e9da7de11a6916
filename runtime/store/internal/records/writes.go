package records

import "context"

var writesForget = declare("WritesForget")

// ForgetWrites deletes keys of writes that have expired.
func (s *Store) ForgetWrites(ctx context.Context, limit int) (int, error) {
	return s.db.Write(ctx, "delete expired keys of writes", writesForget.with(Args{"limit": limit}))
}
