package rows

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Users is table.Users.
type Users struct {
	Of          func(context.Context) string
	Table, Name string
	Tables      *Registry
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

// difference is what a write has changed. It is stored.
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
	Name   string            `json:"name"` // of the parent's slice
	Title  shown             `json:"title"`
	Fields []fieldDifference `json:"fields,omitempty"`
}

// record adds a finished write to the history, unless it has changed no field and no line. An update within a write of the same row is a
// part of that one.
func (w *write) record(ctx context.Context, tx *sql.Tx) error {
	r := w.all
	if !r.def.History || w.kind == Update && w.isWithin(ctx, func(outer *write) bool { return outer.kind != Restore || outer.isAbsent }) {
		return nil
	}
	var changed difference
	if w.kind == Update {
		after := r.NewRow()
		exists, err := r.read(ctx, tx, w.id, after)
		if err != nil || !exists {
			return err
		}
		if changed, err = r.compare(ctx, tx, w.before, after); err != nil || len(changed.Fields)+len(changed.Lines) == 0 {
			return err
		}
	}
	return r.addToHistory(ctx, tx, w.id, w.kind, changed)
}

// addToHistory needs the lock of the row.
func (r *Rows) addToHistory(ctx context.Context, tx *sql.Tx, id string, kind Kind, changed difference) error {
	document, err := encode(changed)
	if err != nil {
		return err
	}
	entry := historyEntry{Table: r.def.Name, RowID: id, UserID: r.writer(ctx), Kind: string(kind), Changes: document}
	if kind != Insert {
		last := r.historyOf(id).sql
		last.Select = "coalesce(max(h.number), 0)"
		if entry.Number, err = statement.Value[int64](ctx, tx, last); err != nil {
			return r.explainLog(r.history, err)
		}
	}
	entry.Number++
	_, err = r.history.In(r.scope).Insert(ctx, tx, &entry)
	return r.explainLog(r.history, err)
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

func (r *Rows) historyOf(id string) *Query {
	return r.history.In(r.scope).Select().Where("h.table_name = ?", []any{r.def.Name}).Refers("h.row_id", id)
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
		fields = append(fields, field)
	}
	return fields, nil
}

// compareLines lists the changed and the new lines in their order, and then the removed ones. The last two have their filled fields.
func (r *Rows) compareLines(ctx context.Context, tx *sql.Tx, field linesField, before, after any) (changed []lineDifference, err error) {
	add := func(kind Kind, from, to, named any) error {
		fields, err := r.compareFields(ctx, tx, from, to)
		if err == nil && (len(fields) > 0 || kind != Update) {
			changed = append(changed, lineDifference{kind, field.Name, r.showTitle(named), fields})
		}
		return err
	}
	unmatched := r.byID(field.In(before))
	for line := range pointersTo(field.In(after)) {
		old, kind := unmatched[r.idOf(line)], Update
		if delete(unmatched, r.idOf(line)); old == nil {
			old, kind = r.NewRow(), Insert
		}
		if err := add(kind, old, line, line); err != nil {
			return nil, err
		}
	}
	for line := range pointersTo(field.In(before)) {
		if unmatched[r.idOf(line)] == nil {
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

// Change is table.Change.
type Change struct {
	ID           string
	Kind         Kind
	Time         time.Time
	UserID, User string
	Fields       []FieldChange
	Lines        []LineChange
}

// FieldChange is table.FieldChange.
type FieldChange struct {
	Name, Label string
	From, To    string
}

// LineChange is table.LineChange.
type LineChange struct {
	Kind        Kind
	Name, Label string
	Title       string
	Fields      []FieldChange
}

// History returns a page of the changes of a row, from the newest. It has none if the viewer does not see the row.
func (r *Rows) History(ctx context.Context, tx *sql.Tx, id string, page int) ([]Change, Position, error) {
	if visible, err := r.idsOf(ctx, tx, r.among(id)); err != nil || len(visible) == 0 {
		return nil, Position{Number: 1, PerPage: rowsPerPage}, err
	}
	var entries []historyEntry
	q := r.historyOf(id)
	q.sql.Order = " ORDER BY h.number DESC, h.id"
	at, err := q.Page(ctx, tx, page, &entries)
	if err != nil {
		return nil, at, r.explainLog(r.history, err)
	}
	var changes []Change
	reader := newReader(tx)
	for _, e := range entries {
		var changed difference
		if err := json.Unmarshal([]byte(e.Changes), &changed); err != nil {
			return nil, at, fmt.Errorf("read the entry %s of row_history: %w", e.ID, err)
		}
		changes = append(changes, Change{
			ID: e.ID, Kind: Kind(e.Kind), Time: time.UnixMicro(e.Created).UTC(), UserID: e.UserID, User: reader.user(ctx, r, e.UserID),
			Fields: r.fieldChanges(ctx, reader, changed.Fields), Lines: r.lineChanges(ctx, reader, changed.Lines),
		})
	}
	return changes, at, reader.err
}

// fieldChanges leaves out the fields that the struct no longer has.
func (r *Rows) fieldChanges(ctx context.Context, reader *reader, fields []fieldDifference) (changes []FieldChange) {
	for _, f := range fields {
		if c, ok := r.Column(f.Name); ok {
			changes = append(changes, FieldChange{c.Name, r.LabelOf(r.LabelColumn(c)), reader.text(ctx, r, c, f.From), reader.text(ctx, r, c, f.To)})
		}
	}
	return changes
}

func (r *Rows) lineChanges(ctx context.Context, reader *reader, lines []lineDifference) (changes []LineChange) {
	for _, line := range lines {
		i := slices.IndexFunc(r.lines, func(field linesField) bool { return field.Name == line.Name })
		if i < 0 {
			continue
		}
		of := r.ofLines(r.lines[i])
		changes = append(changes, LineChange{
			Kind: line.Kind, Name: line.Name, Label: r.LabelOf(r.lines[i].Column),
			Title: reader.title(ctx, of, line.Title), Fields: of.fieldChanges(ctx, reader, line.Fields),
		})
	}
	return changes
}
