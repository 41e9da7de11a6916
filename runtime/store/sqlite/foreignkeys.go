package sqlite

import (
	"context"

	"github.com/lockstep-go/lockstep/internal/foreignkeys"
)

// brokenForeignKeys is the Find of a store.Check.
func (s *engine) brokenForeignKeys(ctx context.Context) ([]string, error) {
	found, err := foreignkeys.Read(ctx, checkedDatabase{s})
	return found.Problems(), err
}

// checkedDatabase implements foreignkeys.Database.
type checkedDatabase struct{ store *engine }

// Query uses a connection with the application's settings, because a key can need one of its collations.
func (d checkedDatabase) Query(ctx context.Context, query string, args ...any) (rows [][]string, err error) {
	err = d.store.readOn(ctx, d.store.rowReaders, "check the foreign keys", func(reader *conn) error {
		rows, err = readTexts(ctx, reader, query, args...)
		return err
	})
	return rows, err
}
