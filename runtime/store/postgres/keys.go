package postgres

import (
	"context"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
)

var _ store.KeyFinder = (*Store)(nil)

// FindKey implements store.KeyFinder.
func (s *Store) FindKey(ctx context.Context, actor store.Key, key string) (fingerprint string, found bool, err error) {
	return records.FindKey(ctx, recordsDB{s}, actor, key)
}
