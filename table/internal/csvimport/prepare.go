package csvimport

import (
	"context"
	"database/sql"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// piecesPerCommit is the number of pieces whose equal rows are stored in one transaction.
const piecesPerCommit = 100

// prepare forgets an earlier check, and does the work of a check that needs the whole file. A repeat starts again.
func (r run) prepare(ctx context.Context) (err error) {
	earlier := []content{allTargets, allProblems, equalRows.content(), plans.content(), changeList.content(), skippedList.content()}
	if err := r.deleteAll(ctx, r.imp, earlier...); err != nil {
		return err
	}
	if r.imp.Target, err = r.readTarget(ctx, r.into, r.imp.Ref); err != nil {
		return err
	}
	if err := r.prepareLabels(ctx); err != nil {
		return err
	}
	if r.imp.HasStored {
		if err := r.findEqualRows(ctx); err != nil {
			return err
		}
	}
	return r.moveTo(ctx, r.imp.in(Checking))
}

func (e *Engine) readTarget(ctx context.Context, into *rows.Importer, ref Ref) (t Target, err error) {
	if t.HasStored, err = into.HasStored(ctx, e.db); err != nil {
		return t, err
	}
	if t.MayUndo, err = e.host.Allows(ctx, ref, MayUndo); err != nil {
		return t, err
	}
	mayUpdate, err := e.host.Allows(ctx, ref, MayUpdate)
	if mayUpdate {
		t.KeyFields, err = into.KeyFields(ctx, e.db, e.isPostgres)
	}
	return t, err
}

// mapped returns the fields that have a column.
func (r reader) mapped() []string {
	return slices.DeleteFunc(slices.Clone(r.imp.Fields), func(field string) bool { return field == "" })
}

// filled returns the fields that the import gives a new row.
func (r reader) filled() []string {
	fields := r.mapped()
	for _, preset := range r.imp.Presets {
		fields = append(fields, preset.Field)
	}
	return fields
}

// place is a row of the file.
type place struct {
	piece, number int // the position of its piece, and its own number
}

// findEqualRows stores which rows equal a stored one in all fields that the import fills. A stored row counts for one row of the file, so
// two equal purchases stay two. It reads the table once, because most tables have no index that finds a row by its content.
func (r run) findEqualRows(ctx context.Context) error {
	unmatched, fieldSets := map[rows.Content][]place{}, map[string][]string{}
	filled := r.filled()
	err := r.eachPiece(ctx, func(p piece) error {
		entries, err := r.decodeRows(ctx, p.rows)
		for _, e := range entries {
			if len(e.Problems)+len(e.links) == 0 {
				fields := r.into.Given(e.ImportedRow, filled)
				content := r.into.ContentOf(e.ImportedRow, fields)
				unmatched[content] = append(unmatched[content], place{p.first, e.Number})
				fieldSets[strings.Join(fields, " ")] = fields
			}
		}
		return err
	})
	if err != nil || len(unmatched) == 0 {
		return err
	}
	equal := map[int][]int{}
	err = r.into.EachStored(ctx, r.db, func(stored rows.ImportedRow) {
		for _, fields := range fieldSets {
			if content := r.into.ContentOf(stored, fields); len(unmatched[content]) > 0 {
				first := unmatched[content][0]
				equal[first.piece], unmatched[content] = append(equal[first.piece], first.number), unmatched[content][1:]
				return
			}
		}
	})
	if err != nil {
		return err
	}
	return r.saveEqualRows(ctx, equal)
}

func (r run) saveEqualRows(ctx context.Context, byPiece map[int][]int) error {
	for some := range slices.Chunk(slices.Sorted(maps.Keys(byPiece)), piecesPerCommit) {
		err := r.writeAtStep(ctx, r.imp, func(ctx context.Context, tx *sql.Tx) error {
			for _, position := range some {
				if err := saveJSON(ctx, tx, r.imp.ID, equalRows, position, byPiece[position], len(byPiece[position])); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
	}
	return nil
}
