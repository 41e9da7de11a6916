package rows

import (
	"context"
	"database/sql"
	"fmt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

var textChooseOne = texts.New("Choose an entry.")

// referenceColumn is what the catalog says about the column of a reference.
type referenceColumn struct {
	HasForeignKey bool `db:"has_foreign_key"`
	IsNotNull     bool `db:"is_not_null"`
}

// These statements describe the column $2 of the table $1.
const (
	sqliteReferenceColumn = `
		SELECT EXISTS (SELECT 1 FROM pragma_foreign_key_list($1) WHERE lower("from") = lower($2)) AS has_foreign_key, "notnull" AS is_not_null
		FROM pragma_table_info($1) WHERE lower(name) = lower($2)`
	postgresReferenceColumn = `
		SELECT EXISTS (SELECT FROM pg_constraint WHERE conrelid = attrelid AND contype = 'f' AND attnum = ANY (conkey)) AS has_foreign_key,
			attnotnull AS is_not_null
		FROM pg_attribute WHERE attrelid = to_regclass(quote_ident($1)) AND attname = $2`
)

// emptyReference returns what the database gets for an empty reference without the fieldtag null. A foreign key refuses the empty text,
// so that is NULL if the column has one. The catalog is asked once.
func (t *Table) emptyReference(ctx context.Context, tx *sql.Tx, c column) (any, error) {
	known, isKnown := t.referenceColumns.Load(c.db)
	if !isKnown {
		read, err := statement.ByDatabase(ctx, tx, sqliteReferenceColumn, postgresReferenceColumn)
		if err != nil {
			return nil, err
		}
		found, err := ReadAll[referenceColumn](ctx, tx, read, t.def.Name, c.db)
		if err != nil {
			return nil, fmt.Errorf("read the column %s of %s in the catalog: %w", c.db, t.def.Name, err)
		}
		known, _ = t.referenceColumns.LoadOrStore(c.db, append(found, referenceColumn{})[0]) // the write reports a missing column
	}
	switch stored := known.(referenceColumn); {
	case !stored.HasForeignKey:
		return "", nil
	case stored.IsNotNull:
		return nil, actors.RejectField(c.name, "missing", t.locale.Say(textChooseOne))
	}
	return nil, nil
}
