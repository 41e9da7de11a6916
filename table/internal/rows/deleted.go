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

func (e deletedEntry) row() (row keptRow, err error) {
	if err := json.Unmarshal([]byte(e.Content), &row); err != nil {
		return row, fmt.Errorf("read the entry %s of deleted_rows: %w", e.ID, err)
	}
	return row, nil
}

// addDeleted adds rows to deleted_rows and to the history, and returns the ids of their entries.
func (r *Rows) addDeleted(ctx context.Context, from *catalog, deletion string, all []keptRow) ([]string, error) {
	fileColumns, err := from.fileColumnsByTable(ctx)
	if err != nil {
		return nil, err
	}
	var entries []any
	var changes []rowDifference
	for _, kept := range all {
		content, err := encode(kept)
		if err != nil {
			return nil, err
		}
		entry := deletedEntry{Table: r.def.Name, RowID: kept.id(), UserID: r.writer(ctx), Deletion: deletion, Title: kept.Title.Text, Content: content}
		entries, changes = append(entries, &entry), append(changes, rowDifference{id: kept.id()})
	}
	ids, err := r.deleted.In(r.scope).InsertAll(ctx, from.tx, entries)
	if err != nil {
		return nil, r.explainLog(r.deleted, err)
	}
	var held [][]any
	for i, kept := range all {
		for _, file := range kept.files(r.def.Name, fileColumns) {
			held = append(held, []any{ids[i], file})
		}
	}
	err = statement.WriteLists(ctx, from.tx, "INSERT INTO deleted_row_files (deleted_id, file) VALUES ", " ON CONFLICT DO NOTHING", held)
	if err != nil || !r.def.History {
		return ids, err
	}
	return ids, r.addToHistory(ctx, from.tx, Delete, changes...)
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
