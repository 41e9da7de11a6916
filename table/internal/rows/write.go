package rows

// Each way to write passes the same steps: lock the rows that the viewer sees, check the references that the viewer has entered, call the
// hook, store the row, record its history, and notify its actors. From the hook on, the steps reach all rows of the scope.

import (
	"context"
	"crypto/rand"
	"database/sql"
	"fmt"
	"maps"
	"reflect"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Kind is table.WriteKind.
type Kind string

// The kinds of writes. They are stored in row_history.
const (
	Insert  Kind = "insert"
	Update  Kind = "update"
	Delete  Kind = "delete"
	Restore Kind = "restore"
)

// write is one row on its way to the database.
type write struct {
	all    *Rows
	kind   Kind
	id     string // is "" until an existing table has stored a new row
	before any
	stored any // the row as the database has it, or nil if it has none
	row    any // as it will be stored

	isAbsent    bool       // see meetsAbsentRow
	deletedWith []string   // the entries of deleted_rows that the hook of a deletion has added
	lost        difference // what a restore has not brought back
}

func (r *Rows) newWrite(kind Kind, id string, stored, row any) *write {
	all := r.Unnarrowed()
	all.checked, all.keeps = map[reference]bool{}, nil
	return &write{all: all, kind: kind, id: id, before: r.NewRow(), stored: stored, row: row}
}

// Insert stores a row with its lines under a new id, which it returns.
func (r *Rows) Insert(ctx context.Context, tx *sql.Tx, row any) (string, error) {
	if r.lacksScope() {
		return "", fmt.Errorf("insert into %s: the id for %s is empty; the route may lack the middleware from which Scope.Of gets it", r.def.Name, r.scopeColumn)
	}
	if err := r.checkWritable(); err != nil {
		return "", err
	}
	w := r.newWrite(Insert, "", nil, row)
	if !r.IsExisting() {
		w.id = rand.Text()
		r.id.In(row).SetString(w.id)
	}
	r.Detach(row)
	r.Clean(row)
	if err := w.checkEntered(ctx, tx, r, w.before, r.written); err != nil {
		return "", err
	}
	if err := w.finish(ctx, tx); err != nil {
		return "", err
	}
	return w.id, nil
}

// Update locks a row and fills row with it. It then calls change, and stores what that has changed.
func (r *Rows) Update(ctx context.Context, tx *sql.Tx, id string, row any, change func() error) error {
	if err := r.checkWritable(); err != nil {
		return err
	}
	stored := r.NewRow() // is no copy of row, because change can write through a field that is a pointer
	if err := r.Lock(ctx, tx, id, row, stored); err != nil {
		return err
	}
	if err := change(); err != nil {
		return err
	}
	r.Detach(row)
	clean(row, r.Changed(stored, row))
	r.cleanLines(stored, row)
	if len(r.Changed(stored, row))+len(r.changedLines(stored, row)) == 0 {
		return nil
	}
	w := r.newWrite(Update, r.IDOf(stored), stored, row)
	maps.Copy(w.all.checked, r.checked) // see Revert
	if err := w.checkEntered(ctx, tx, r, stored, r.Changed(stored, row)); err != nil {
		return err
	}
	if r.isObserved() {
		if err := w.all.Read(ctx, tx, w.id, w.before); err != nil {
			return err
		}
		r.copyExpressions(w.before, row) // the viewer's labels may be blank
		r.addUp(row)
	}
	return w.finish(ctx, tx)
}

// Set changes rows with the application's SQL, and returns their number. Only the database knows the result, so the hook comes afterwards.
func (r *Rows) Set(ctx context.Context, tx *sql.Tx, ids []string, assignments string, values []any) (int64, error) {
	if err := statement.FirstFault(ctx, tx, statement.CheckMarks(assignments, len(values))); err != nil {
		return 0, fmt.Errorf("change rows of %s: %w", r.def.Name, err)
	}
	ids, err := r.lockVisible(ctx, tx, ids)
	if err != nil {
		return 0, err
	}
	if !r.isObserved() {
		// With the lock, a subquery of the assignments sees what the previous writer of the row has committed.
		if err := r.lockOnPostgres(ctx, tx, ids, "FOR NO KEY UPDATE"); err != nil {
			return 0, err
		}
		return r.set(ctx, tx, ids, assignments, values)
	}
	var total int64
	for _, id := range ids { // the hook of one row can write the next
		w := r.newWrite(Update, id, nil, r.NewRow())
		if err := w.all.Read(ctx, tx, id, w.before); err != nil {
			return 0, err
		}
		count, err := r.set(ctx, tx, []string{id}, assignments, values)
		if err == nil && count > 0 {
			err = w.finishStored(ctx, tx)
		}
		if err != nil {
			return 0, err
		}
		total += count
	}
	return total, nil
}

// lockVisible locks rows, and returns the ids of those that the viewer sees, each once and from the oldest. It leaves both to the
// statement that writes if that needs no more.
func (r *Rows) lockVisible(ctx context.Context, tx *sql.Tx, ids []string) ([]string, error) {
	if err := r.checkWritable(); err != nil || !r.isObserved() && r.keeps == nil && len(r.actorTypes) == 0 && !r.restrictions.Narrows(r.def.Name) {
		return ids, err
	}
	if err := r.lock(ctx, tx, ids); err != nil {
		return nil, err
	}
	return r.idsOf(ctx, tx, r.among(ids...))
}

// checkEntered refuses a reference that the viewer has entered and cannot see. One that the stored row has stays.
func (w *write) checkEntered(ctx context.Context, tx *sql.Tx, viewer *Rows, stored any, entered []Column) error {
	r := *viewer
	r.checked = w.all.checked
	if err := r.checkReferences(ctx, tx, w.row, entered); err != nil {
		return err
	}
	if err := r.checkTags(ctx, tx, stored, w.row); err != nil {
		return err
	}
	return r.checkLineReferences(ctx, tx, stored, w.row)
}

// finish calls the hook, stores the row, records its history, and notifies its actors.
func (w *write) finish(ctx context.Context, tx *sql.Tx) error {
	err := w.callHook(ctx, tx, func() error {
		if err := w.store(ctx, tx); err != nil {
			return err
		}
		return w.reload(ctx, tx)
	})
	if err != nil {
		return err
	}
	if err := w.store(ctx, tx); err != nil {
		return err
	}
	if err := w.record(ctx, tx); err != nil {
		return err
	}
	return w.notifyActors(ctx, tx)
}

// finishStored is finish for a row that SQL has written already.
func (w *write) finishStored(ctx context.Context, tx *sql.Tx) error {
	if !w.all.seesEachRow() {
		return w.record(ctx, tx)
	}
	if err := w.reload(ctx, tx); err != nil {
		return err
	}
	return w.finish(ctx, tx)
}

// store makes the database's row equal to the write's.
func (w *write) store(ctx context.Context, tx *sql.Tx) error {
	stored := w.stored
	if stored == nil {
		id, err := w.all.insert(ctx, tx, w.id, w.row)
		if err != nil {
			return err
		}
		w.id, stored = id, w.all.NewRow()
		if err := w.all.destroyEarlierActors(ctx, tx, id); err != nil {
			return err
		}
	} else if err := w.all.update(ctx, tx, stored, w.row); err != nil {
		return err
	}
	if err := w.all.saveTags(ctx, tx, w.id, stored, w.row); err != nil {
		return err
	}
	return w.all.saveLines(ctx, tx, w.id, stored, w.row)
}

// reload reads the stored row into the write's row, whose other fields stay.
func (w *write) reload(ctx context.Context, tx *sql.Tx) error {
	fresh := w.all.NewRow()
	w.stored = w.all.NewRow()
	if _, err := w.all.read(ctx, tx, w.id, fresh, w.stored); err != nil {
		return err
	}
	CopyColumns(fresh, w.row, w.all.columns)
	for _, lines := range w.all.lines {
		lines.In(w.row).Set(lines.In(fresh))
	}
	return nil
}

// copyExpressions copies the columns that are SQL expressions, also of the lines that both rows have.
func (t *Table) copyExpressions(from, to any) {
	CopyColumns(from, to, Keep(t.columns, func(c Column) bool { return c.IsExpression }))
	for _, lines := range t.lines {
		known := lines.table.byID(lines.In(from))
		for id, line := range lines.table.byID(lines.In(to)) {
			if known[id] != nil {
				lines.table.copyExpressions(known[id], line)
			}
		}
	}
}

// CopyColumns gives a row the values that another has in some columns.
func CopyColumns(from, to any, columns []Column) {
	for _, c := range columns {
		c.In(to).Set(c.In(from))
	}
}

// Detach gives a row copies of its lines, its tags and the values of its pointers, so that cleaning and the hook do not change those of the caller.
func (t *Table) Detach(row any) {
	for _, c := range t.columns {
		if field := c.In(row); field.Kind() == reflect.Pointer && !field.IsNil() {
			field.Set(reflect.ValueOf(CopyOf(field.Interface())))
		} else if c.tags != nil {
			field.Set(reflect.AppendSlice(reflect.Zero(field.Type()), field))
		}
	}
	for _, field := range t.lines {
		if lines := field.In(row); lines.Len() > 0 {
			lines.Set(reflect.AppendSlice(reflect.Zero(lines.Type()), lines))
			for line := range pointersTo(lines) {
				field.table.Detach(line)
			}
		}
	}
}
