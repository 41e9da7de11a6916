package purge

// A purge cannot be undone. So only a root with many rows gets one, and only if the database shows no sign that it would refuse the DELETE.

import (
	"context"
	"database/sql"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/foreignkey"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

const (
	smallRows  = 2000 // one request can delete so many, also if each foreign key is searched among all of the root's rows
	trialDepth = 4    // a trial deletes no row whose cascade has more levels
)

// isLarge reports whether the root has too many rows for one DELETE.
func (p *plan) isLarge(ctx context.Context, db statement.Querier) (bool, error) {
	left := smallRows
	for table := range p.paths {
		for _, owner := range p.owners(table) {
			q := statement.Query{Select: "1", From: table}
			q.Where(p.followsFromRoot(owner), p.root.ID)
			ids, err := statement.Values[any](ctx, db, q, statement.Limit(left+1, 0))
			if err != nil {
				return false, fmt.Errorf("count %s: %w", table, err)
			}
			if left -= len(ids); left < 0 {
				return true, nil
			}
		}
	}
	return false, nil
}

// followsFromRoot selects the same rows as refersToRoot. SQLite then searches from the root down, and reads no rows of other roots.
func (p *plan) followsFromRoot(k *foreignkey.Key) string {
	if p.isRoot(k.Parent) {
		return p.refersToRoot(k)
	}
	return k.RefersTo(p.followsFromRoot(p.paths[k.Parent]))
}

// check returns the name of a table whose foreign key would keep the root from being deleted, or "". It returns the database's error if a
// trigger protects the first row of a table.
func (p *plan) check(ctx context.Context, tx *sql.Tx) (user string, err error) {
	for _, k := range p.keys {
		if !k.Restricts() || p.staysBelowRoot(k) {
			continue
		}
		if isUsed, err := p.isUsedThrough(ctx, tx, k); isUsed || err != nil {
			return strings.Trim(k.Child, `"`), err
		}
	}
	for _, table := range slices.Sorted(maps.Keys(p.paths)) {
		if err := p.tryDelete(ctx, tx, p.rowsOf(p.paths[table])); err != nil {
			return "", fmt.Errorf("try to delete a row of %s: %w", table, err)
		}
	}
	return "", nil
}

// isUsedThrough reports whether a row that would stay refers to one that would be deleted.
func (p *plan) isUsedThrough(ctx context.Context, db statement.Querier, k *foreignkey.Key) (bool, error) {
	for _, owner := range p.owners(k.Parent) {
		q := statement.Query{Select: "1", From: k.Child}
		q.Where(k.RefersTo(p.refersToRoot(owner)), p.root.ID)
		for _, own := range p.owners(k.Child) {
			q.Where("("+p.refersToRoot(own)+") IS NOT TRUE", p.root.ID)
		}
		if found, err := statement.Value[any](ctx, db, q); found != nil || err != nil {
			return found != nil, err
		}
	}
	return false, nil
}

// tryDelete deletes the first row of q, and undoes that. A foreign key may refuse, because the rows that refer to it are still there.
func (p *plan) tryDelete(ctx context.Context, tx *sql.Tx, q statement.Query) error {
	id, err := statement.Value[any](ctx, tx, q)
	if err != nil || id == nil {
		return err
	}
	if isSmall, err := p.hasSmallCascade(ctx, tx, q.From, q.ID+" = ?", id, trialDepth); err != nil || !isSmall {
		return err
	}
	if _, err := tx.ExecContext(ctx, "SAVEPOINT trial"); err != nil {
		return err
	}
	q.WhereID([]any{id})
	if _, err := statement.Write(ctx, tx, "DELETE FROM "+q.From+" WHERE "+q.Condition(), q.Args); err != nil && statement.ViolationOf(err).Kind != statement.ForeignKey {
		return err
	}
	_, err = tx.ExecContext(ctx, "ROLLBACK TO trial; RELEASE trial")
	return err
}

// hasSmallCascade reports whether a DELETE with a condition would change at most partRows rows through each key.
func (p *plan) hasSmallCascade(ctx context.Context, db statement.Querier, table, condition string, arg any, depth int) (bool, error) {
	for _, k := range p.keys {
		if k.Parent != table || k.Restricts() {
			continue
		}
		q := statement.Query{Select: "1", From: k.Child}
		q.Where(k.RefersTo(condition), arg)
		found, err := statement.Values[any](ctx, db, q, statement.Limit(partRows+1, 0))
		switch {
		case err != nil:
			return false, err
		case len(found) == 0:
			continue
		case len(found) > partRows || depth == 0:
			return false, nil
		}
		if isSmall, err := p.hasSmallCascade(ctx, db, k.Child, k.RefersTo(condition), arg, depth-1); err != nil || !isSmall {
			return false, err
		}
	}
	return true, nil
}
