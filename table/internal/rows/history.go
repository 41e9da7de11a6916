package rows

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
)

// Users is table.Users.
type Users struct {
	Of          func(context.Context) string
	Table, Name string
}

// historyEntry is a row of the table row_history.
type historyEntry struct {
	ID      string `db:"id" form:"server"`
	Created int64  `db:"created" form:"server"`
	Table   string `db:"table_name"`
	RowID   string `db:"row_id" fieldtag:"title"`
	Number  int64  `db:"number"` // orders the entries of a row, which the clocks of several processes would not
	UserID  string `db:"user_id"`
	Kind    string `db:"kind"`
	Changes string `db:"changes"` // a difference as JSON
}

// difference is what a write has changed, or what a restore has not brought back. It is stored.
type difference struct {
	Fields []fieldDifference `json:"fields,omitempty"`
	Lines  []lineDifference  `json:"lines,omitempty"`
}

type fieldDifference struct {
	Name string `json:"name"`
	From shown  `json:"from"`
	To   shown  `json:"to"`
}

type lineDifference struct {
	Kind   Kind              `json:"kind"`
	Name   string            `json:"name"` // of the parent's slice, or else of the table
	Title  shown             `json:"title"`
	Fields []fieldDifference `json:"fields,omitempty"`

	IsApart bool `json:"apart,omitempty"` // it is no line, but a row that a hook has deleted with this one
}

// rowDifference is the difference of the row with an id.
type rowDifference struct {
	id string
	difference
}

func (d difference) isEmpty() bool { return len(d.Fields)+len(d.Lines) == 0 }

// record adds a finished write to the history, unless it has changed no field and no line. An update within a write of the same row is a
// part of that one.
func (w *write) record(ctx context.Context, tx *sql.Tx) error {
	r := w.all
	if !r.def.History || w.kind == Update && w.isWithin(ctx, func(outer *write) bool { return outer.kind != Restore || outer.isAbsent }) {
		return nil
	}
	changed := w.lost
	if w.kind == Update {
		after := r.NewRow()
		exists, err := r.read(ctx, tx, w.id, after)
		if err != nil || !exists {
			return err
		}
		if changed, err = r.compare(ctx, tx, w.before, after); err != nil || changed.isEmpty() {
			return err
		}
	}
	return r.addToHistory(ctx, tx, w.kind, rowDifference{w.id, changed})
}

// addToHistory adds an entry for each of some different rows. It needs their locks.
func (r *Rows) addToHistory(ctx context.Context, tx *sql.Tx, kind Kind, changes ...rowDifference) (err error) {
	var numbers map[string]int64
	if kind != Insert {
		if numbers, err = r.lastNumbers(ctx, tx, changes); err != nil {
			return r.explainLog(r.history, err)
		}
	}
	var entries []any
	for _, changed := range changes {
		document, err := encode(changed.difference)
		if err != nil {
			return err
		}
		entries = append(entries, &historyEntry{
			Table: r.def.Name, RowID: changed.id, Number: numbers[changed.id] + 1, UserID: r.writer(ctx), Kind: string(kind), Changes: document,
		})
	}
	_, err = r.history.In(r.scope).InsertAll(ctx, tx, entries)
	return r.explainLog(r.history, err)
}

// lastNumbers returns the number of the newest entry of each row, by its id.
func (r *Rows) lastNumbers(ctx context.Context, tx *sql.Tx, rows []rowDifference) (map[string]int64, error) {
	numbers := map[string]int64{}
	for some := range slices.Chunk(rows, idsPerRead) {
		var ids []string
		for _, row := range some {
			ids = append(ids, row.id)
		}
		q := r.historyOf(ids...).sql
		q.Select, q.Order = "h.row_id, max(h.number)", " GROUP BY h.row_id"
		err := q.Each(ctx, tx, "", func(result *sql.Rows) error {
			var id string
			var number int64
			err := result.Scan(&id, &number)
			numbers[id] = number
			return err
		})
		if err != nil {
			return nil, err
		}
	}
	return numbers, nil
}

// encode returns JSON in which & and < stay as they are, so that an operator's SQL finds a name that has them.
func encode(value any) (string, error) {
	var document strings.Builder
	encoder := json.NewEncoder(&document)
	encoder.SetEscapeHTML(false)
	err := encoder.Encode(value)
	return strings.TrimSpace(document.String()), err
}

// explainLog names what a program without the starter must create itself.
func (r *Rows) explainLog(log *Table, err error) error {
	if err == nil || r.scopeColumn == "" {
		return err
	}
	return fmt.Errorf("keep the history of %s in %s, which needs the column %s: %w", r.def.Name, log.def.Name, r.scopeColumn, err)
}

func (r *Rows) historyOf(ids ...string) *Query {
	q := r.history.In(r.scope).Select().Where("h.table_name = ?", []any{r.def.Name})
	q.sql.WhereIn("h.row_id", q.sql.BindIDs(0, ids...))
	return q
}

// compare returns how two states of a row differ.
func (r *Rows) compare(ctx context.Context, tx *sql.Tx, before, after any) (changed difference, err error) {
	if changed.Fields, err = r.compareFields(ctx, tx, before, after); err != nil {
		return changed, err
	}
	for _, field := range r.lines {
		lines, err := r.ofLines(field).compareLines(ctx, tx, field, before, after)
		if err != nil {
			return changed, err
		}
		changed.Lines = append(changed.Lines, lines...)
	}
	return changed, nil
}

func (r *Rows) compareFields(ctx context.Context, tx *sql.Tx, before, after any) (fields []fieldDifference, err error) {
	for _, c := range r.recorded() {
		if !c.differs(before, after) {
			continue
		}
		field := fieldDifference{Name: c.Name}
		if field.From, err = r.show(ctx, tx, c, before); err != nil {
			return nil, err
		}
		if field.To, err = r.show(ctx, tx, c, after); err != nil {
			return nil, err
		}
		r.addExactValues(c, &field, before, after)
		fields = append(fields, field)
	}
	return fields, nil
}

// compareLines lists the changed and the new lines in their order, and then the removed ones. The last two have their filled fields.
func (r *Rows) compareLines(ctx context.Context, tx *sql.Tx, field linesField, before, after any) (changed []lineDifference, err error) {
	add := func(kind Kind, from, to, named any) error {
		fields, err := r.compareFields(ctx, tx, from, to)
		if err == nil && (len(fields) > 0 || kind != Update) {
			changed = append(changed, lineDifference{Kind: kind, Name: field.Name, Title: r.showTitle(named), Fields: fields})
		}
		return err
	}
	unmatched := r.byID(field.In(before))
	for line := range pointersTo(field.In(after)) {
		old, kind := unmatched[r.IDOf(line)], Update
		if delete(unmatched, r.IDOf(line)); old == nil {
			old, kind = r.NewRow(), Insert
		}
		if err := add(kind, old, line, line); err != nil {
			return nil, err
		}
	}
	for line := range pointersTo(field.In(before)) {
		if unmatched[r.IDOf(line)] == nil {
			continue
		}
		if err := add(Delete, line, r.NewRow(), line); err != nil {
			return nil, err
		}
	}
	return changed, nil
}

// recorded returns the columns that a history has. A field without a name in JSON may be a secret.
func (t *Table) recorded() []Column {
	return Keep(t.columns, func(c Column) bool {
		return !c.IsExpression && !c.isManaged && c.Name != "-" && !strings.EqualFold(c.DB, t.scopeColumn) &&
			(t.def.ParentColumn == "" || !strings.EqualFold(c.DB, t.def.ParentColumn) && !strings.EqualFold(c.DB, "position"))
	})
}
