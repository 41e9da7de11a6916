package csvimport

// A row of the file equals a stored one if that has its values, or if a recent import has made it of the same cells. The second also finds
// a row that a function for writes or the database has altered. A stored row counts for one row of the file, so two equal purchases stay two.

import (
	"cmp"
	"context"
	"database/sql"
	"maps"
	"slices"

	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// rowKey has the digests by which a row of the file is compared. It is zero for a row with a problem.
type rowKey struct {
	Values string `json:"v,omitempty"` // is "" if the row refers to another of the file
	Cells  string `json:"c,omitempty"` // has labels in place of the references to its own table; it is "" if that makes no difference
}

func (k rowKey) cells() string { return cmp.Or(k.Cells, k.Values) }

func (r reader) keyOf(e entry) (k rowKey) {
	if len(e.Problems) > 0 {
		return k
	}
	fields, labels := r.filled(), []string{}
	if len(e.links) == 0 {
		k.Values = r.into.ContentOf(e.ImportedRow, fields)
	}
	for _, f := range r.fields {
		if f.RefersToOwnTable && r.labelIn(e.Row, f) != "" {
			labels = append(labels, f.Name, caseless(r.labelIn(e.Row, f)))
			fields = slices.DeleteFunc(fields, func(name string) bool { return name == f.Name })
		}
	}
	if len(labels) > 0 {
		k.Cells = string(digestOf(append(labels, r.into.ContentOf(e.ImportedRow, fields))...))
	}
	return k
}

// recentImport is one that has stored rows in the same list.
type recentImport struct {
	ID     string `db:"id"`
	UserID string `db:"user_id"`
}

func (e *Engine) recentImports(ctx context.Context, ref Ref) ([]recentImport, error) {
	const read = `SELECT id, user_id FROM csv_imports WHERE resource = $1 AND scope = $2 AND stored > 0 ORDER BY created`
	return rows.ReadAll[recentImport](ctx, e.db, read, ref.Resource, ref.Scope)
}

func (e *Engine) mayHaveEqualRows(ctx context.Context, into *rows.Importer, ref Ref) (bool, error) {
	if hasStored, err := into.HasStored(ctx, e.db); hasStored || err != nil {
		return hasStored, err
	}
	recent, err := e.recentImports(ctx, ref)
	return slices.ContainsFunc(recent, func(imp recentImport) bool { return imp.UserID == ref.UserID }), err
}

// prepareEqualRows stores the positions of the equal rows for each piece.
func (r run) prepareEqualRows(ctx context.Context) error {
	if !r.imp.HasStored {
		return nil
	}
	var keys []rowKey
	var starts []int
	err := r.eachPiece(ctx, func(p piece) error {
		entries, err := r.decodeRows(ctx, p.rows)
		for _, e := range entries {
			keys = append(keys, r.keyOf(e))
		}
		starts = append(starts, p.first)
		return err
	})
	if err != nil {
		return err
	}
	equal, err := r.findEqualRows(ctx, keys)
	for _, start := range slices.Backward(starts) {
		i, _ := slices.BinarySearch(equal, start)
		if ofPiece := equal[i:]; err == nil && len(ofPiece) > 0 {
			err = r.writeAtStep(ctx, r.imp, func(ctx context.Context, tx *sql.Tx) error {
				return saveJSON(ctx, tx, r.imp.ID, equalRows, start, ofPiece, len(ofPiece))
			})
		}
		equal = equal[:i]
	}
	return err
}

// hasSameEqualRows reports whether the rows that the check has found equal are still those. The check can be a day old.
func (r run) hasSameEqualRows(ctx context.Context) (bool, error) {
	checked, err := readAll[int](ctx, r.db, r.imp.ID, equalRows)
	if err != nil {
		return false, err
	}
	if mayHave, err := r.mayHaveEqualRows(ctx, r.into, r.imp.Ref); !mayHave || err != nil {
		return len(checked) == 0, err
	}
	keys, err := readAll[rowKey](ctx, r.db, r.imp.ID, rowKeys)
	if err != nil {
		return false, err
	}
	equal, err := r.findEqualRows(ctx, keys)
	return slices.Equal(equal, checked), err
}

// matcher gives each stored row to at most one row of the file.
type matcher struct {
	byValues, byCells map[string][]int // the positions of the rows, in their order
	isEqual           map[int]bool
}

// match marks the first row with a digest that is still free, and reports whether there is one.
func (m matcher) match(positions map[string][]int, digest string) bool {
	for len(positions[digest]) > 0 {
		first := positions[digest][0]
		if positions[digest] = positions[digest][1:]; !m.isEqual[first] {
			m.isEqual[first] = true
			return true
		}
	}
	return false
}

// findEqualRows returns their positions in order. It reads the table once, because most tables have no index that finds a row by its values.
func (r run) findEqualRows(ctx context.Context, keys []rowKey) ([]int, error) {
	m := matcher{map[string][]int{}, map[string][]int{}, map[int]bool{}}
	for position, k := range keys {
		if k != (rowKey{}) {
			m.byValues[k.Values], m.byCells[k.cells()] = append(m.byValues[k.Values], position), append(m.byCells[k.cells()], position)
		}
	}
	cellsOf, own, err := r.readRecentRows(ctx, m.byCells)
	if err != nil {
		return nil, err
	}
	fields := r.filled()
	err = r.into.EachStored(ctx, r.db, func(id string, stored rows.ImportedRow) {
		if !m.match(m.byValues, r.into.ContentOf(stored, fields)) {
			m.match(m.byCells, cellsOf[id])
		}
		delete(cellsOf, id)
	})
	if err != nil {
		return nil, err
	}
	// The user's own rows count also if the user does not see them.
	hidden, err := r.into.ReadVersions(ctx, r.db, slices.DeleteFunc(own, func(id string) bool { return cellsOf[id] == "" }))
	for id := range hidden {
		m.match(m.byCells, cellsOf[id])
	}
	return slices.Sorted(maps.Keys(m.isEqual)), err
}

// readRecentRows returns the cells of the rows that recent imports have made of wanted cells, by their ids, and the ids of the user's own.
func (r run) readRecentRows(ctx context.Context, wanted map[string][]int) (cellsOf map[string]string, own []string, err error) {
	recent, err := r.recentImports(ctx, r.imp.Ref)
	cellsOf = map[string]string{}
	for _, imp := range recent {
		err = cmp.Or(err, eachPart(ctx, r.db, imp.ID, writtenList, func(part []written) error {
			for _, w := range part {
				if wanted[w.Cells] == nil {
					continue
				}
				if cellsOf[w.ID] = w.Cells; imp.UserID == r.imp.UserID {
					own = append(own, w.ID)
				}
			}
			return nil
		}))
	}
	return cellsOf, own, err
}
