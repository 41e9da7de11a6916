package sqlite

import "github.com/lockstep-go/lockstep/internal/store"

// Traits implements store.Store.
func (s *engine) Traits() store.Traits {
	return store.Traits{
		Installation: s.database, File: s,
		Checks: []store.Check{{Name: "foreign keys", ReadsAllRows: true, Find: s.brokenForeignKeys}},
	}
}
