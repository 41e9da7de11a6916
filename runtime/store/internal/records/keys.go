package records

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/store"
)

var keyFingerprint = declare("KeyFingerprint")

// FindKey returns the fingerprint of the message that has an idempotency key.
func (s *Store) FindKey(ctx context.Context, actor store.Key, key string) (fingerprint string, found bool, err error) {
	query := keyFingerprint.with(Args{"actor_type": actor.Type, "actor_id": actor.ID, "idempotency_key": key})
	return readOne(ctx, s.db, "look up a key", func(r Row) string { return r.text(0) }, query)
}
