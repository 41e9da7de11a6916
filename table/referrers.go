package table

import (
	"cmp"
	"context"

	"github.com/lockstep-go/lockstep/table/internal/foreignkey"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Referrer is a column that refers to the rows of a table. All names are written as SQL needs them.
type Referrer struct {
	Table, Column string
	RowID         string // tells the rows of Table apart within one statement; it is Column if the database has nothing for that
}

// Referrers returns the columns that would keep a row of a table from being deleted, in all tables of the database. Each is the only
// column of a foreign key to that table's column id, without ON DELETE CASCADE, SET NULL or SET DEFAULT. Let them refer to another row
// before you call [Engine.Purge].
func Referrers(ctx context.Context, db Querier, table string) ([]Referrer, error) {
	keys, err := foreignkey.To(ctx, db, table)
	var referrers []Referrer
	for _, k := range keys {
		if k.Restricts() && k.LeadsToID() {
			column := statement.Quote(k.Columns[0].Name)
			referrers = append(referrers, Referrer{Table: k.Child, Column: column, RowID: cmp.Or(k.RowID, column)})
		}
	}
	return referrers, err
}
