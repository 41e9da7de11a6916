package mysql

import (
	"context"
	"database/sql"
)

var standbyWait = declare("StandbyWait")

// AwaitsStandby implements store.Standby. Waiting commits can hold all connections of the pool, so it opens another if none is
// free. After New it cannot, and waits for the application's pool.
func (s *engine) AwaitsStandby(ctx context.Context) (waits bool) {
	if s.closed.Load() {
		return false
	}
	db := s.db
	if s.own && db.Stats().InUse >= s.cfg.Connections-1 { // the runtime takes one to read the clock
		db = sql.OpenDB(s.connecting)
		defer func() { _ = db.Close() }()
	}
	return db.QueryRowContext(ctx, s.texts.text(standbyWait)).Scan(&waits) == nil && waits
}
