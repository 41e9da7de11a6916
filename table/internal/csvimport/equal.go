package csvimport

// A row of the file equals a stored one if that has its values, or if a recent import has made it of the same cells. The second also finds
// a row that a function for writes or the database has altered, or that was changed since. A stored row counts for one row of the file, so two
// equal purchases stay two. A row with a mark has the stored row that it names.

import (
	"cmp"
	"context"
	"database/sql"
	"maps"
	"slices"

	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// rowKey has the digests by which a row of the file is compared. It is zero for a row with a problem.
type rowKey struct {
	Values string `json:"v,omitempty"` // is "" if the row refers to another of the file
	Cells  string `json:"c,omitempty"` // has labels in place of the references to its own table; it is "" if that makes no difference

	Marked string `json:"m,omitempty"` // the id of the stored row that its mark names, in place of both digests
	Edited string `json:"e,omitempty"` // the cells of a row with such a mark, which only a later import compares
}

func (k rowKey) cells() string { return cmp.Or(k.Cells, k.Values, k.Edited) }

func (r reader) keyOf(e entry, m marking) (k rowKey) {
	if len(e.Problems) > 0 {
		return rowKey{Marked: m.ID}
	}
	if m != (marking{}) {
		return rowKey{Marked: m.ID, Edited: r.keyOf(e, marking{}).cells()}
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

// equalRow is a row of the file that equals a stored one.
type equalRow struct {
	Position int    `json:"position"`
	Unlinked string `json:"unlinked,omitempty"` // the id of the stored row, if an import may have left its reference to the own table empty

	// Imported is the stored row as a recent import has left it, if that row has other values than this one now.
	Imported importer.Written `json:"imported,omitzero"`
}

func findEqual(equal []equalRow, position int) (int, bool) {
	return slices.BinarySearchFunc(equal, position, func(e equalRow, position int) int { return e.Position - position })
}

// recentImport is one that has added or updated rows in the same list.
type recentImport struct {
	ID     string `db:"id"`
	UserID string `db:"user_id"`
}

func (e *Engine) recentImports(ctx context.Context, ref Ref) ([]recentImport, error) {
	const read = `SELECT id, user_id FROM csv_imports WHERE resource = $1 AND scope = $2 AND stored > 0 ORDER BY created`
	return rows.ReadAll[recentImport](ctx, e.db, read, ref.Resource, ref.Scope)
}

func (e *Engine) mayHaveEqualRows(ctx context.Context, into *importer.Importer, ref Ref) (bool, error) {
	if hasStored, err := into.HasStored(ctx, e.db); hasStored || err != nil {
		return hasStored, err
	}
	recent, err := e.recentImports(ctx, ref)
	return slices.ContainsFunc(recent, func(imp recentImport) bool { return imp.UserID == ref.UserID }), err
}

// prepareEqualRows stores the marked and the equal rows for each piece.
func (r run) prepareEqualRows(ctx context.Context) error {
	if !r.imp.HasStored {
		return nil
	}
	var keys []rowKey
	var starts []int
	resolver, err := r.newMarkResolver(ctx)
	if err != nil {
		return err
	}
	err = r.eachPiece(ctx, func(p piece) error {
		entries, err := r.decodeRows(ctx, p.rows)
		if err != nil {
			return err
		}
		markings, err := resolver.resolve(ctx, p, entries)
		for _, e := range entries {
			keys = append(keys, r.keyOf(e, markings[e.Number]))
		}
		starts = append(starts, p.first)
		return err
	})
	if err != nil {
		return err
	}
	equal, err := r.findEqualRows(ctx, keys)
	for _, start := range slices.Backward(starts) {
		i, _ := findEqual(equal, start)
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
	checked, err := readAll[equalRow](ctx, r.db, r.imp.ID, equalRows)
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
	return slices.EqualFunc(equal, checked, func(a, b equalRow) bool { return a.Position == b.Position }), err
}

// matches gives each row of the file at most one stored row. It has them by their positions.
type matches map[int]*equalRow

// add takes the first of the positions for a digest that is still free, and returns its row, or nil.
func (m matches) add(positions map[string][]int, digest, unlinked string) *equalRow {
	for len(positions[digest]) > 0 {
		first := positions[digest][0]
		positions[digest] = positions[digest][1:]
		if _, isTaken := m[first]; !isTaken {
			m[first] = &equalRow{Position: first, Unlinked: unlinked}
			return m[first]
		}
	}
	return nil
}

// findEqualRows returns them in their order. It reads the table once, because most tables have no index that finds a row by its values.
func (r run) findEqualRows(ctx context.Context, keys []rowKey) ([]equalRow, error) {
	byValues, byCells, isMarked := map[string][]int{}, map[string][]int{}, map[string]bool{}
	for position, k := range keys {
		isMarked[k.Marked] = true
		if k.Values != "" {
			byValues[k.Values] = append(byValues[k.Values], position)
		}
		if k.Cells != "" {
			byCells[k.Cells] = append(byCells[k.Cells], position)
		}
	}
	if len(byValues)+len(byCells) == 0 {
		return nil, nil
	}
	madeOf, err := r.readRecentRows(ctx, func(cells string) bool { return byValues[cells] != nil || byCells[cells] != nil })
	if err != nil {
		return nil, err
	}
	m, fields := matches{}, r.filled()
	matchCells := func(id string) *equalRow {
		if found := m.add(byValues, madeOf[id].cells, ""); found != nil {
			return found
		}
		return m.add(byCells, madeOf[id].cells, id)
	}
	err = r.into.EachStored(ctx, r.db, func(id string, stored importer.ImportedRow) {
		defer delete(madeOf, id)
		if isMarked[id] {
			return
		}
		if madeOf[id].Before != nil { // an update counts only if the user no longer sees its row, which a mark would otherwise name
			delete(madeOf, id)
		}
		content := r.into.ContentOf(stored, fields)
		if found := matchCells(id); found == nil {
			m.add(byValues, content, "")
		} else if content != keys[found.Position].Values {
			found.Imported = madeOf[id].Written
		}
	})
	if err != nil {
		return nil, err
	}
	maps.DeleteFunc(madeOf, func(_ string, row recentRow) bool { return !row.isOwn }) // those count also if the user does not see them
	hidden, err := r.into.ReadVersions(ctx, r.db, slices.Collect(maps.Keys(madeOf)))
	for id := range hidden {
		matchCells(id)
	}
	var equal []equalRow
	for _, position := range slices.Sorted(maps.Keys(m)) {
		equal = append(equal, *m[position])
	}
	return equal, err
}

// recentRow is a row that a recent import has added or updated.
type recentRow struct {
	importer.Written
	cells string
	isOwn bool // that was the user's import
}

// readRecentRows returns the rows with wanted cells, by their ids. If another row can have got such an id, it demands the same version.
func (r run) readRecentRows(ctx context.Context, isWanted func(cells string) bool) (map[string]recentRow, error) {
	recent, err := r.recentImports(ctx, r.imp.Ref)
	found := map[string]recentRow{}
	for _, imp := range recent {
		err = cmp.Or(err, eachPart(ctx, r.db, imp.ID, writtenList(0), func(part []written) (err error) {
			part = slices.DeleteFunc(part, func(w written) bool { return !isWanted(w.Cells) })
			var versions map[string]string
			if r.into.ReusesIDs() {
				versions, err = r.into.ReadVersions(ctx, r.db, idsOf(part))
			}
			for _, w := range part {
				if earlier, isKnown := found[w.ID]; isKnown && earlier.Before == nil && w.Before != nil {
					continue // the row still counts for the line that has added it
				}
				if !r.into.ReusesIDs() || versions[w.ID] == w.Version {
					found[w.ID] = recentRow{w.Written, w.Cells, imp.UserID == r.imp.UserID}
				}
			}
			return err
		}))
	}
	return found, err
}
