package sqlite

import "github.com/lockstep-go/lockstep/internal/store"

var _ store.Store = (*Store)(nil)

// Traits implements store.Store.
func (s *Store) Traits() store.Traits {
	return store.Traits{File: s, Checks: []store.Check{{Name: "foreign keys", ReadsAllRows: true, Find: s.brokenForeignKeys}}}
}
