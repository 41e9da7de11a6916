package rows

// This file copies rows before they are deleted. The number of its statements does not grow with the rows and their lines.

import (
	"context"
	"database/sql"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// keptRow is a deleted row, or one of its lines. It is stored.
type keptRow struct {
	Columns snapshot             `json:"columns"`
	Title   shown                `json:"title"`
	Shown   map[string]shown     `json:"shown"`           // the fields by their names in JSON, apart from long texts
	Names   map[string]string    `json:"names,omitempty"` // in JSON, by column, for the fields that Shown lacks or has under another name
	Lines   map[string][]keptRow `json:"lines,omitempty"` // by their table, also the links to its tags

	Struct  string   `json:"struct,omitempty"`  // tells the Defs of its table apart
	Deleted int64    `json:"deleted,omitempty"` // Unix nanoseconds; rows are restored in the opposite order
	With    []string `json:"with,omitempty"`    // the ids of the entries for the rows that its hook has deleted
}

func (k keptRow) id() string { return k.Columns.text("id") }

// captureAll copies locked rows with their lines and their tags, in the order of the ids.
func (r *Rows) captureAll(ctx context.Context, from *catalog, ids []string) (all []keptRow, err error) {
	found, err := r.capture(ctx, from, r.among(ids...), "id", ids)
	if err != nil {
		return nil, err
	}
	lines, err := r.captureLines(ctx, from, ids)
	if err != nil {
		return nil, err
	}
	byID := map[string]keptRow{}
	for _, kept := range found {
		byID[kept.id()] = kept
	}
	now := time.Now().UnixNano()
	for i, id := range ids {
		if kept, ok := byID[id]; ok {
			kept.Lines, kept.Struct, kept.Deleted = lines[id], r.def.Row.String(), now+int64(i)
			all = append(all, kept)
		}
	}
	return all, nil
}

// captureLines returns keptRow.Lines for each of some ids.
func (r *Rows) captureLines(ctx context.Context, from *catalog, ids []string) (map[string]map[string][]keptRow, error) {
	byRow := map[string]map[string][]keptRow{}
	add := func(table, rowColumn string, line keptRow) {
		id := line.Columns.text(rowColumn)
		if byRow[id] == nil {
			byRow[id] = map[string][]keptRow{}
		}
		byRow[id][table] = append(byRow[id][table], line)
	}
	for _, field := range r.lines {
		lines, def := r.ofLines(field), field.table.def
		q := lines.selection()
		q.WhereIn(def.Alias+"."+statement.Quote(def.ParentColumn), q.BindIDs(0, ids...))
		q.Order = fmt.Sprintf(" ORDER BY %[1]s.position, %[1]s.id", def.Alias)
		found, err := lines.capture(ctx, from, q, def.ParentColumn, ids)
		if err != nil {
			return nil, err
		}
		for _, line := range found {
			add(def.Name, def.ParentColumn, line)
		}
	}
	for _, f := range r.tags {
		links, err := from.readAll(ctx, f.Name, f.RowColumn, ids...)
		if err != nil {
			return nil, err
		}
		for _, link := range links {
			add(f.Name, f.RowColumn, keptRow{Columns: link})
		}
	}
	return byRow, nil
}

// capture copies the rows of a query without their lines. Those are the rows in which a column has one of the ids.
func (r *Rows) capture(ctx context.Context, from *catalog, q statement.Query, column string, ids []string) (all []keptRow, err error) {
	var rows []any
	err = q.Each(ctx, from.tx, "", func(result *sql.Rows) error {
		rows = append(rows, r.NewRow())
		return scan(result, r.columns, rows[len(rows)-1])
	})
	if err != nil || len(rows) == 0 {
		return nil, err
	}
	snapshots, err := from.read(ctx, r.def.Name, column, ids...)
	if err != nil {
		return nil, err
	}
	short, names, labels := Keep(r.recorded(), func(c Column) bool { return !c.Is("text") }), r.keptNames(), map[reference]shown{}
	for _, row := range rows {
		kept := keptRow{Columns: snapshots[r.IDOf(row)], Title: r.showTitle(row), Shown: map[string]shown{}, Names: names}
		for _, c := range short {
			if kept.Shown[c.Name], err = r.showOnce(ctx, from.tx, c, row, labels); err != nil {
				return nil, err
			}
		}
		if kept.Columns != nil { // a join can return a row twice
			all = append(all, kept)
		}
		delete(snapshots, r.IDOf(row))
	}
	return all, nil
}

// showOnce is show that keeps the labels which need a statement.
func (r *Rows) showOnce(ctx context.Context, tx *sql.Tx, c Column, row any, labels map[reference]shown) (value shown, err error) {
	source := r.def.References[c.Name]
	if source == nil || c.tags != nil || r.LabelColumn(c).IsExpression {
		return r.show(ctx, tx, c, row)
	}
	key := reference{source: source, id: c.In(row).String()}
	value, isKnown := labels[key]
	if !isKnown {
		value, err = r.show(ctx, tx, c, row)
		labels[key] = value
	}
	return value, err
}

// keptNames returns keptRow.Names.
func (t *Table) keptNames() map[string]string {
	names := map[string]string{}
	for _, c := range t.columns {
		if !c.IsExpression && !c.isManaged && c.tags == nil && (c.Is("text") || c.Name != c.DB) {
			names[c.DB] = c.Name
		}
	}
	return names
}

// files returns the descriptions of the files of a table's row, and of its lines.
func (k keptRow) files(table string, columnsByTable map[string][]string) (descriptions []string) {
	for _, column := range columnsByTable[table] {
		if description := k.Columns.text(column); description != "" {
			descriptions = append(descriptions, description)
		}
	}
	for table, lines := range k.Lines {
		for _, line := range lines {
			descriptions = append(descriptions, line.files(table, columnsByTable)...)
		}
	}
	return descriptions
}
