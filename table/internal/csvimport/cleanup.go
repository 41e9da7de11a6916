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

// content is some rows that belong to an import.
type content struct {
	table     string
	kind      kind   // of parts, or ""
	order     string // the last column of the primary key
	perCommit int    // the number of rows that one transaction deletes
}

var (
	allPieces   = content{"csv_import_pieces", "", "first_row", 100}
	allTargets  = content{"csv_import_keys", "", "digest", 2000}
	allProblems = content{"csv_import_problems", "", "line", 2000}
)

func (k kind) content() content {
	if k == fileBytes {
		return content{"csv_import_parts", k, "position", 2}
	}
	return content{"csv_import_parts", k, "position", 100}
}

// discard deletes the file of an import that has ended. What the user can download or take back stays until the import expires.
func (e *Engine) discard(ctx context.Context, imp Import) error {
	unneeded := []content{fileBytes.content(), equalRows.content(), rowKeys.content(), plans.content(), markedRows.content(), allPieces, allTargets}
	if err := e.deleteAll(ctx, imp, unneeded...); err != nil || imp.State != Expired {
		return err
	}
	lists := []content{allProblems, skippedList.content(), changeList.content(), newerList.content(), keptList.content()}
	for pass := range imp.Pass + 2 {
		lists = append(lists, writtenList(pass).content())
	}
	if err := e.deleteAll(ctx, imp, lists...); err != nil {
		return err
	}
	return e.writeAtStep(ctx, imp, func(ctx context.Context, tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, `DELETE FROM csv_imports WHERE id = $1`, imp.ID)
		return err
	})
}

// deleteAll deletes some content of an import, in short transactions.
func (e *Engine) deleteAll(ctx context.Context, imp Import, contents ...content) error {
	for _, t := range contents {
		from := t.table + ` WHERE import_id = $1`
		if t.kind != "" {
			from += ` AND kind = '` + string(t.kind) + `'`
		}
		findEnd := fmt.Sprintf(`SELECT max(%s) FROM (SELECT %[1]s FROM %s ORDER BY %[1]s LIMIT %[3]d) AS first_rows`, t.order, from, t.perCommit)
		for {
			var end any
			if err := e.db.QueryRowContext(ctx, findEnd, imp.ID).Scan(&end); err != nil {
				return err
			}
			if end == nil {
				break
			}
			err := e.writeAtStep(ctx, imp, func(ctx context.Context, tx *sql.Tx) error {
				_, err := tx.ExecContext(ctx, `DELETE FROM `+from+` AND `+t.order+` <= $2`, imp.ID, end)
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
	return e.moveTo(ctx, imp.in(Expired))
}
