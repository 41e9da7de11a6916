package rows

// The statements of this file change the rows that they are given. They know no viewer, no hook and no history.

import (
	"context"
	"database/sql"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/table/internal/storedfile"
)

var textNotInEnum = texts.New("This value is not offered. Choose another.")

// cell is a value for the database, with the name of its column.
type cell struct {
	column string
	value  any
}

// insert stores the columns of a row, and more cells. It returns the id, which an existing table chooses itself.
func (r *Rows) insert(ctx context.Context, tx *sql.Tx, id string, row any, more ...cell) (string, error) {
	if r.scopeColumn != "" {
		more = append(more, cell{r.scopeColumn, r.scope})
	}
	err := r.refuseTwins(ctx, tx, []any{row}, r.written, func() (_ []string, err error) {
		if r.IsExisting() {
			id, err = r.insertExisting(ctx, tx, row, more)
		} else {
			err = r.insertOwn(ctx, tx, id, row, more)
		}
		return []string{id}, err
	})
	if err != nil {
		return "", err
	}
	return id, nil
}

func (r *Rows) insertOwn(ctx context.Context, tx *sql.Tx, id string, row any, more []cell) error {
	cells, err := r.cellsOf(ctx, tx, row, r.written)
	if err != nil {
		return err
	}
	names, values := []string{"id", "created"}, []any{id, time.Now().UnixMicro()}
	for _, c := range append(cells, more...) {
		names, values = append(names, statement.Quote(c.column)), append(values, c.value)
	}
	var q statement.Query
	insert := "INSERT INTO " + statement.Quote(r.def.Name) + " (" + strings.Join(names, ", ") + ") VALUES " + q.BindList(values)
	_, err = statement.Write(ctx, tx, insert, q.Args)
	return r.explain(err)
}

// update stores the columns in which a row differs from the stored one, and more cells.
func (r *Rows) update(ctx context.Context, tx *sql.Tx, stored, row any, more ...cell) error {
	ids, changed := []string{r.IDOf(stored)}, slices.DeleteFunc(r.Changed(stored, row), Column.HasTagIDs)
	if len(changed)+len(more) == 0 {
		return nil
	}
	cells, err := r.cellsOf(ctx, tx, row, changed)
	if err != nil {
		return err
	}
	if err := r.noteFiles(ctx, tx, ids, changed); err != nil {
		return err
	}
	q := r.among(ids...)
	var assignments []string
	for _, c := range append(cells, more...) {
		assignments = append(assignments, statement.Quote(c.column)+" = "+q.Bind("?", c.value))
	}
	return r.refuseTwins(ctx, tx, []any{row}, changed, func() ([]string, error) {
		_, err := r.assign(ctx, tx, ids, q, strings.Join(assignments, ", "))
		return ids, err
	})
}

// cellsOf cleans some columns of a row, checks their values, keeps their files, and returns their values. Tags have none.
func (r *Rows) cellsOf(ctx context.Context, tx *sql.Tx, row any, columns []Column) ([]cell, error) {
	clean(row, columns)
	if err := r.checkEnums(row, columns); err != nil {
		return nil, err
	}
	if err := r.checkReferences(ctx, tx, row, columns); err != nil {
		return nil, err
	}
	if err := r.checkNarrowed(ctx, tx, row, columns); err != nil {
		return nil, err
	}
	var cells []cell
	for _, c := range columns {
		if c.HasTagIDs() {
			continue
		}
		value := c.Argument(row)
		if err := r.checkStaysText(ctx, tx, c, value); err != nil {
			return nil, err
		}
		var err error
		if c.IsFile() {
			value, err = storedfile.Keep(ctx, tx, r.def.Name, c.DB, c.file(row))
		} else if r.def.References[c.Name] != nil && value == "" && c.KeyType == 0 {
			value, err = r.emptyReference(ctx, tx, c)
		}
		if err != nil {
			return nil, err
		}
		cells = append(cells, cell{c.DB, value})
	}
	return cells, nil
}

func (r *Rows) checkEnums(row any, columns []Column) error {
	for _, c := range columns {
		values, field := r.def.Enums[c.Name], c.In(row)
		if values != nil && !field.IsZero() && !slices.Contains(values, field.String()) && !r.isReverted(row, c) {
			return actors.RejectField(c.Name, "unknown", r.locale.Say(textNotInEnum))
		}
	}
	return nil
}

// reference is a row of a Source.
type reference struct {
	source *Source
	id     string
	within string // the id that the row has in Source.NarrowedColumn, if that is what was checked
}

func (r *Rows) checkReferences(ctx context.Context, tx *sql.Tx, row any, columns []Column) error {
	for _, c := range columns {
		to := reference{source: r.def.References[c.Name], id: c.In(row).String()}
		if to.source == nil || c.HasTagIDs() || r.checked[to] {
			continue
		}
		if err := to.source.Check(ctx, tx, r.restrictions, r.scope, c.Name, to.id); err != nil {
			return err
		}
		r.checked[to] = true
	}
	return nil
}

// checkUnchecked checks those of some ids for a column that a set lacks, with one statement, and adds them to it.
func (r *Rows) checkUnchecked(ctx context.Context, tx *sql.Tx, c Column, ids []string, checked map[reference]bool) error {
	source := r.def.References[c.Name]
	unchecked := slices.DeleteFunc(slices.Compact(slices.Sorted(slices.Values(ids))), func(id string) bool {
		return id == "" || checked[reference{source: source, id: id}]
	})
	if err := source.checkAll(ctx, tx, r.restrictions, r.scope, c.Name, unchecked); err != nil {
		return err
	}
	for _, id := range ids {
		checked[reference{source: source, id: id}] = true
	}
	return nil
}

// set changes rows with SQL, and returns their number.
func (r *Rows) set(ctx context.Context, tx *sql.Tx, ids []string, assignments string, values []any) (int64, error) {
	q := r.among(ids...)
	bound := q.Bind(assignments, values...)
	return r.assign(ctx, tx, ids, q, bound)
}

// assign runs an UPDATE of the rows with the ids. q selects them, and also has the parameters of the assignments.
func (r *Rows) assign(ctx context.Context, tx *sql.Tx, ids []string, q statement.Query, assignments string) (int64, error) {
	update := "UPDATE " + r.aliased() + " SET " + assignments + "\nWHERE " + q.Condition() // a comment ends with its line
	if t, isTree := r.tree(); isTree && t.isMovedBy(assignments) {
		return r.move(ctx, tx, t, ids, update, q.Args)
	}
	count, err := statement.Write(ctx, tx, update, q.Args)
	return count, r.explain(err)
}

// remove deletes rows, and returns their number.
func (r *Rows) remove(ctx context.Context, tx *sql.Tx, ids []string) (count int64, err error) {
	if len(ids) == 0 {
		return 0, nil
	}
	if r.IsExisting() || r.keeps != nil {
		if err := r.checkDeletable(ctx, tx, ids); err != nil {
			return 0, err
		}
	}
	if err := r.noteFiles(ctx, tx, ids, r.columns); err != nil {
		return 0, err
	}
	q := r.among(ids...)
	err = statement.Try(ctx, tx, func() (err error) {
		count, err = statement.Write(ctx, tx, "DELETE FROM "+r.aliased()+" WHERE "+q.Condition(), q.Args)
		return err
	})
	if statement.ViolationOf(err).Kind == statement.ForeignKey {
		return 0, r.explainUse(ctx, tx, ids, err)
	}
	return count, r.explain(err)
}
