package records

import (
	"context"
	"maps"
	"slices"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/tables"
)

var keyRowsRead = declare("KeyRows")

// ChangedKeys reads counters of keys, and reports which keys they have counted since an earlier call.
func (s *Store) ChangedKeys(ctx context.Context, since map[string]store.KeyChanges) (map[string]store.KeyChanges, error) {
	results, err := s.db.Read(ctx, "read changed keys", keyRowsRead.with(Args{"source": slices.Sorted(maps.Keys(since))}))
	if err != nil {
		return nil, err
	}
	rows := map[string]tables.KeyRows{}
	for name := range since {
		rows[name] = tables.KeyRows{}
	}
	for _, r := range results[0] {
		rows[r.text(0)][r.int64(1)] = tables.KeyRow{N: r.int64(2), Recent: r.text(3)}
	}
	changes := map[string]store.KeyChanges{}
	for name, last := range since {
		changes[name] = rows[name].Since(last)
	}
	return changes, nil
}
