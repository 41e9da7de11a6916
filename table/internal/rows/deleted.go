package rows

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/table/internal/statement"
)

const (
	// keepDeleted is how long a deleted row can be restored.
	keepDeleted = 30 * 24 * time.Hour
	// expiredPerCommit keeps other writers from waiting for long.
	expiredPerCommit = 200
)

// deletedEntry is a row of the table deleted_rows.
type deletedEntry struct {
	ID       string `db:"id" form:"server"`
	Created  int64  `db:"created" form:"server"`
	Table    string `db:"table_name"`
	RowID    string `db:"row_id"`
	UserID   string `db:"user_id"`
	Deletion string `db:"deletion"`
	Title    string `db:"title" fieldtag:"title"` // is for operators; viewers get the one in Content
	Content  string `db:"content"`                // a keptRow as JSON
}

// keptRow is a deleted row, or one of its lines. It is stored.
type keptRow struct {
	Columns snapshot             `json:"columns"`
	Title   shown                `json:"title"`
	Shown   map[string]shown     `json:"shown"`           // the fields by their names in JSON, for the message of a refused restore
	Lines   map[string][]keptRow `json:"lines,omitempty"` // by their table, also the links to its tags

	Struct  string   `json:"struct,omitempty"`  // tells the Defs of its table apart
	Deleted int64    `json:"deleted,omitempty"` // Unix nanoseconds; rows are restored in the opposite order
	With    []string `json:"with,omitempty"`    // the ids of the entries for the rows that its hook has deleted
}

func (e deletedEntry) row() (row keptRow, err error) {
	if err := json.Unmarshal([]byte(e.Content), &row); err != nil {
		return row, fmt.Errorf("read the entry %s of deleted_rows: %w", e.ID, err)
	}
	return row, nil
}

// captureAll copies locked rows before they are deleted, if they are to be kept.
func (r *Rows) captureAll(ctx context.Context, from *catalog, ids []string) (all []keptRow, err error) {
	if !r.keeps {
		return nil, nil
	}
	for _, id := range ids {
		row := r.NewRow()
		if err := r.Read(ctx, from.tx, id, row); err != nil {
			return nil, err
		}
		found, err := from.read(ctx, r.def.Name, "id", id)
		if err != nil {
			return nil, err
		}
		if len(found) == 0 {
			continue
		}
		kept, err := r.capture(ctx, from, row, found[id])
		if err != nil {
			return nil, err
		}
		kept.Struct, kept.Deleted = r.def.Row.String(), time.Now().UnixNano()
		all = append(all, kept)
	}
	return all, nil
}

// capture returns a stored row with its lines and its tags.
func (r *Rows) capture(ctx context.Context, from *catalog, row any, columns snapshot) (kept keptRow, err error) {
	kept = keptRow{Columns: columns, Title: r.showTitle(row), Shown: map[string]shown{}, Lines: map[string][]keptRow{}}
	for _, c := range Keep(r.recorded(), func(c Column) bool { return !c.Is("text") }) {
		if kept.Shown[c.Name], err = r.show(ctx, from.tx, c, row); err != nil {
			return kept, err
		}
	}
	for _, field := range r.lines {
		lines := r.ofLines(field)
		found, err := from.read(ctx, lines.def.Name, lines.def.ParentColumn, r.idOf(row))
		if err != nil {
			return kept, err
		}
		for line := range pointersTo(field.In(row)) {
			keptLine, err := lines.capture(ctx, from, line, found[lines.idOf(line)])
			if err != nil {
				return kept, err
			}
			kept.Lines[lines.def.Name] = append(kept.Lines[lines.def.Name], keptLine)
		}
	}
	for _, f := range r.tags {
		links, err := from.readAll(ctx, f.Name, f.RowColumn, r.idOf(row))
		if err != nil {
			return kept, err
		}
		for _, link := range links {
			kept.Lines[f.Name] = append(kept.Lines[f.Name], keptRow{Columns: link})
		}
	}
	return kept, nil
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

// addDeleted adds a row to deleted_rows, and returns the id of its entry.
func (r *Rows) addDeleted(ctx context.Context, from *catalog, deletion string, kept keptRow) (string, error) {
	content, err := encode(kept)
	if err != nil {
		return "", err
	}
	fileColumns, err := from.fileColumnsByTable(ctx)
	if err != nil {
		return "", err
	}
	id := kept.Columns.text("id")
	entry := deletedEntry{Table: r.def.Name, RowID: id, UserID: r.writer(ctx), Deletion: deletion, Title: kept.Title.Text, Content: content}
	if _, err := r.deleted.In(r.scope).Insert(ctx, from.tx, &entry); err != nil {
		return "", r.explainLog(r.deleted, err)
	}
	for _, file := range kept.files(r.def.Name, fileColumns) {
		const hold = `INSERT INTO deleted_row_files (deleted_id, file) VALUES ($1, $2) ON CONFLICT DO NOTHING`
		if _, err := statement.Write(ctx, from.tx, hold, []any{entry.ID, file}); err != nil {
			return "", err
		}
	}
	if !r.def.History {
		return entry.ID, nil
	}
	return entry.ID, r.addToHistory(ctx, from.tx, id, Delete, difference{})
}

// Transactor begins transactions.
type Transactor interface {
	Transact(ctx context.Context, work func(context.Context, *sql.Tx) error) error
}

// ForgetExpired deletes the rows of all tables that can no longer be restored, with their histories. Their files are unused afterwards.
func ForgetExpired(ctx context.Context, db statement.Querier, host Transactor) error {
	expired := statement.Query{Select: "id", From: "deleted_rows"}
	expired.Where("created <= ?", time.Now().Add(-keepDeleted).UnixMicro())
	for {
		ids, err := statement.Values[any](ctx, db, expired, statement.Limit(expiredPerCommit, 0))
		if err != nil || len(ids) == 0 {
			return err
		}
		var q statement.Query
		entries := "FROM deleted_rows WHERE id IN " + q.BindList(ids)
		err = host.Transact(ctx, func(ctx context.Context, tx *sql.Tx) error {
			if _, err := statement.Write(ctx, tx, "DELETE FROM row_history WHERE (row_id, table_name) IN (SELECT row_id, table_name "+entries+")", q.Args); err != nil {
				return err
			}
			_, err := statement.Write(ctx, tx, "DELETE "+entries, q.Args)
			return err
		})
		if err != nil {
			return err
		}
	}
}
