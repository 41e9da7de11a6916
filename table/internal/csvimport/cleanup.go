package csvimport

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/lockstep-go/lockstep/actors"

	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// contentTable is a table with rows that belong to an import.
type contentTable struct {
	name      string
	order     string // the second column of its primary key
	perCommit int    // the number of rows that one transaction deletes
}

var (
	pieceTable   = contentTable{"csv_import_pieces", "first_row", 100}
	targetTable  = contentTable{"csv_import_keys", "digest", 2000}
	problemTable = contentTable{"csv_import_problems", "line", 2000}
)

// discard deletes the file of an import that has ended. Its problems stay for the user until the import expires.
func (e *Engine) discard(ctx context.Context, imp Import) error {
	if err := e.deleteAll(ctx, imp, pieceTable, targetTable); err != nil || imp.State != Expired {
		return err
	}
	if err := e.deleteAll(ctx, imp, problemTable); err != nil {
		return err
	}
	return e.writeAtStep(ctx, imp, func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, `DELETE FROM csv_imports WHERE id = $1`, imp.ID)
		return err
	})
}

// deleteAll deletes an import's rows in some tables, in short transactions.
func (e *Engine) deleteAll(ctx context.Context, imp Import, tables ...contentTable) error {
	for _, t := range tables {
		findEnd := fmt.Sprintf(`SELECT max(%s) FROM (SELECT %[1]s FROM %s WHERE import_id = $1 ORDER BY %[1]s LIMIT %[3]d) AS first_rows`,
			t.order, t.name, t.perCommit)
		for {
			var end any
			if err := e.db.QueryRowContext(ctx, findEnd, imp.ID).Scan(&end); err != nil {
				return err
			}
			if end == nil {
				break
			}
			err := e.writeAtStep(ctx, imp, func(ctx context.Context, tx *sql.Tx) error {
				_, err := tx.ExecContext(ctx, `DELETE FROM `+t.name+` WHERE import_id = $1 AND `+t.order+` <= $2`, imp.ID, end)
				return err
			})
			if err != nil {
				return err
			}
		}
	}
	return nil
}

// DeleteExpired starts the deletion of old imports, and of those whose user has lost the right, for example because their team was deleted.
func (e *Engine) DeleteExpired(ctx context.Context) error {
	type summary struct {
		ID      string `db:"id"`
		Expires int64  `db:"expires"`
	}
	all, err := rows.ReadAll[summary](ctx, e.db, `SELECT id, expires FROM csv_imports`)
	if err != nil {
		return err
	}
	var failures []error
	for _, s := range all {
		err := e.expire(ctx, s.ID, s.Expires <= time.Now().Unix())
		if !errors.Is(err, sql.ErrNoRows) && !errors.Is(err, errOvertaken) && !errors.Is(err, ErrUnknownResource) {
			failures = append(failures, err)
		}
	}
	return errors.Join(failures...)
}

func (e *Engine) expire(ctx context.Context, id string, isOld bool) error {
	imp, err := read(ctx, e.db, id)
	if err != nil {
		return err
	}
	if !isOld {
		if _, _, err := e.host.Rows(ctx, imp.Ref); !errors.Is(err, actors.ErrUnauthorized) {
			return err
		}
		slog.Info("an import is deleted, because the list's rule refuses its user", imp.logAttributes()...)
	}
	return e.moveTo(ctx, imp, Expired)
}
