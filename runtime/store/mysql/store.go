package mysql

import "github.com/lockstep-go/lockstep/internal/store"

// Store is an open database. It is a store.Store: pass it to runtime.Open, which calls the methods that are not listed here. It is safe for
// concurrent use.
type Store struct {
	runtimeMethods

	engine *engine
}

// runtimeMethods is an interface under a name that is not exported, so that the documentation of Store does not list its methods.
type runtimeMethods = store.Store

func newStore(e *engine) *Store { return &Store{e, e} }

// Close closes the store's own connections. An application's pool stays open. Running operations fail or finish, and later ones
// fail. A second Close does nothing.
func (s *Store) Close() error { return s.engine.Close() }
