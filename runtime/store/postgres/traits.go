package postgres

import "github.com/lockstep-go/lockstep/internal/store"

// Traits implements store.Store.
func (s *engine) Traits() store.Traits {
	connections := int(s.pool.Config().MaxConns)
	traits := store.Traits{
		Installation: s.database,
		// The server writes one flush while the next is prepared here. Half of the connections are left to others.
		Flushes: min(3, connections/2),
		Checks:  []store.Check{{Name: "backups", Find: s.restoreProblems}, {Name: "indexes", Find: s.indexProblems}},
		Bus:     s, Sessions: s, Standby: s,
	}
	if !s.own {
		traits.SharedPool = connections
	}
	return traits
}
