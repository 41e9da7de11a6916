package writer

import (
	"context"

	"github.com/lockstep-go/lockstep/runtime/store"
)

func init() {
	configureExactKeys = AddExactKeys
}

// Fingerprint implements store.ExactKeys. With a store that lacks these methods, the runtime would install the triggers of 0.5.
func (s *stalledStore) Fingerprint(t store.Table, key string) string {
	return s.Store.(store.ExactKeys).Fingerprint(t, key)
}

// ChangedKeys implements store.ExactKeys.
func (s *stalledStore) ChangedKeys(ctx context.Context, since map[string]store.KeyChanges) (map[string]store.KeyChanges, error) {
	return s.Store.(store.ExactKeys).ChangedKeys(ctx, since)
}
