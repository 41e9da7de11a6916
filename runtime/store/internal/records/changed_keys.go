package records

import (
	"context"
	"maps"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/tables"
)

var keyRowsRead = declare("KeyRows")

// ChangedKeys reads counters of keys, and reports which keys they have counted since an earlier call.
func (s *Store) ChangedKeys(ctx context.Context, since map[string]store.KeyChanges) (map[string]store.KeyChanges, error) {
	names, known := slices.Sorted(maps.Keys(since)), []string{}
	before, after := map[string]tables.KeyRows{}, map[string]tables.KeyRows{}
	for _, name := range names {
		before[name], _ = since[name].State.(tables.KeyRows)
		after[name], known = tables.KeyRows{}, append(known, knownRows(before[name]))
	}
	results, err := s.db.Read(ctx, "read changed keys", keyRowsRead.with(Args{"source": names, "known": known}))
	if err != nil {
		return nil, err
	}
	for _, r := range results[0] {
		name, session, row := r.text(0), r.int64(1), tables.KeyRow{N: r.int64(2), Recent: r.text(3)}
		if old := before[name][session]; old.N == row.N {
			row = old
		}
		after[name][session] = row
	}
	changes := map[string]store.KeyChanges{}
	for name, rows := range after {
		changes[name] = rows.Since(since[name])
	}
	return changes, nil
}

// knownRows returns a text such as ",71:900,72:5,", with the session and the value of each row. The statement omits the lists of these.
func knownRows(rows tables.KeyRows) string {
	var text strings.Builder
	for session, row := range rows {
		text.WriteString("," + strconv.FormatInt(session, 10) + ":" + strconv.FormatInt(row.N, 10))
	}
	return text.String() + ","
}
