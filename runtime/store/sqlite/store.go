package sqlite

import (
	"context"
	"database/sql"

	"github.com/lockstep-go/lockstep/internal/store"
)

// Store is an open database. It is a store.Store: pass it to runtime.Open, which calls the methods that are not listed here. It is safe for
// concurrent use.
type Store struct {
	runtimeMethods

	engine *engine
}

// runtimeMethods is an interface under a name that is not exported, so that the documentation of Store does not list its methods.
type runtimeMethods = store.Store

func newStore(e *engine) *Store { return &Store{e, e} }

// Write runs the application's statements in one transaction on the store's own writer: it begins IMMEDIATE, commits if f
// returns nil and rolls back otherwise. All actors of this database wait meanwhile, so f's ctx and its statements end
// Config.WriteLimit after the transaction has begun. Tell, Enqueue and Destroy with that ctx commit with the transaction,
// and a call that waits for an answer fails. The error is f's own, or *WriteLimit.
func (s *Store) Write(ctx context.Context, f func(ctx context.Context, tx *sql.Tx) error) error {
	return s.engine.Write(ctx, f)
}

// Close releases the connections and the locks of this store's processes, whose work others recover then. It waits for calls in
// progress; later ones fail. The application's own pool stays open. A second Close does nothing.
func (s *Store) Close() error { return s.engine.Close() }
