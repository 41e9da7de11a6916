package queries

import (
	"sync"

	"github.com/lockstep-go/lockstep/internal/store"
)

// identityTables are the tables of principals and of sessions. The name of one that is not followed is "".
type identityTables [2]store.Table

func newIdentityTables(cfg Config) identityTables {
	tables := identityTables{cfg.Principals, cfg.Sessions}
	for i := range tables {
		tables[i].Exact = true
	}
	return tables
}

// FollowIdentity calls changed whenever a poll finds that the row of a principal or of a session may have changed, until stop is called.
// No commit after the call is missed. It reads no rows. changed must return quickly and must not call the engine.
func (e *Engine) FollowIdentity(principal, session string, changed func()) (stop func()) {
	e.mu.Lock()
	defer e.mu.Unlock()
	var watches []*watch
	for i, key := range [...]string{principal, session} {
		if table := &e.identity[i]; table.Name != "" && key != "" && e.ctx.Err() == nil {
			watches = append(watches, e.watchKey(watch{table: table, changed: changed}, key)...)
		}
	}
	if len(watches) == 0 {
		return func() {}
	}
	e.watching++
	e.startPolling()
	return sync.OnceFunc(func() {
		e.mu.Lock()
		defer e.mu.Unlock()
		e.watching--
		e.unwatch(watches)
	})
}
