// Package relabel changes what histories and deleted rows say about a row to which they refer. Their JSON has such a reference as
// {"text":LABEL,"id":ID}, which package rows writes. No index finds these documents, so all work is done in parts.
package relabel

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"regexp"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

const (
	// perPart is small, because a document can have all lines of its row.
	perPart = 100
	// pause follows each part, for the writers of other processes.
	pause = 50 * time.Millisecond
)

// log is a table with a column of documents.
type log struct{ table, column string }

var (
	history     = log{"row_history", "changes"}
	deletedRows = log{"deleted_rows", "content"}
)

// Part is the input of the job.
type Part struct {
	Label string   `json:"label"`
	IDs   []string `json:"ids"`

	IsOfDeleted bool   `json:"deleted,omitzero"` // the history is done
	After       string `json:"after,omitzero"`   // the id of the last document that an earlier part has changed
}

// Host is the program.
type Host interface {
	// Transact calls work in a transaction, with which the jobs that work enqueues commit. It can call work again after a conflict.
	Transact(ctx context.Context, work func(context.Context, *sql.Tx) error) error
	// Client returns what enqueues jobs.
	Client() actors.Client
}

// Engine is safe for concurrent use.
type Engine struct {
	db   *sql.DB
	host Host
	job  *actors.JobType[Part]
}

// New returns the engine of a program.
func New(db *sql.DB, host Host) *Engine {
	return &Engine{db, host, actors.Job[Part]("relabel_history")} // the name is stored with each job
}

// Begin enqueues the first part.
func (e *Engine) Begin(ctx context.Context, label string, ids []string) error {
	return e.job.Enqueue(ctx, e.host.Client(), Part{Label: label, IDs: ids})
}

// Job returns the executor that changes one part, and enqueues the next.
func (e *Engine) Job() actors.JobExecutor {
	return e.job.By(func(ctx context.Context, job actors.JobCall[Part]) error { return e.proceed(ctx, job.In) })
}

func (e *Engine) proceed(ctx context.Context, part Part) error {
	from := history
	if part.IsOfDeleted {
		from = deletedRows
	}
	q := from.having(part.IDs)
	q.Where("id > ?", part.After)
	found, err := read(ctx, e.db, q, perPart) // outside of a transaction, because it can read the whole table
	if err != nil {
		return err
	}
	return e.host.Transact(ctx, func(ctx context.Context, tx *sql.Tx) error {
		for _, d := range found {
			if err := from.relabel(ctx, tx, d, part); err != nil {
				return fmt.Errorf("change a label in %s: %w", from.table, err)
			}
		}
		next := part
		switch {
		case len(found) == perPart:
			next.After = found[len(found)-1].id
		case part.IsOfDeleted:
			return nil
		default:
			next.IsOfDeleted, next.After = true, ""
		}
		return e.job.Enqueue(ctx, e.host.Client(), next, actors.Available(actors.In(pause)))
	})
}

// ReplaceInDeleted gives some deleted rows that have an id another one. It returns their number, and reports whether there are more.
func ReplaceInDeleted(ctx context.Context, tx *sql.Tx, ownerColumn, id, other string) (count int, hasMore bool, err error) {
	q := deletedRows.having([]string{id})
	if ownerColumn != "" {
		q.Where("coalesce("+statement.Quote(ownerColumn)+", '') <> ?", id)
	}
	found, err := read(ctx, tx, q, perPart+1)
	for ; err == nil && count < min(len(found), perPart); count++ {
		err = deletedRows.replace(ctx, tx, found[count], quoted(id), quoted(other))
	}
	return count, len(found) > perPart, err
}

type document struct{ id, text string }

// having selects the documents that have one of some ids as a text of JSON, in the order of their own ids.
func (l log) having(ids []string) statement.Query {
	q := statement.Query{Select: "id, " + l.column, From: l.table, Order: " ORDER BY id"}
	q.WhereAny(func(either *statement.Query) {
		for _, id := range ids {
			either.Where("replace("+l.column+", ?, '') <> "+l.column, quoted(id)) // on SQLite, LIKE would ignore the case
		}
	})
	return q
}

func read(ctx context.Context, db statement.Querier, q statement.Query, limit int) (found []document, err error) {
	err = q.Each(ctx, db, statement.Limit(limit, 0), func(result *sql.Rows) error {
		var d document
		err := result.Scan(&d.id, &d.text)
		found = append(found, d)
		return err
	})
	return found, err
}

func (l log) relabel(ctx context.Context, tx *sql.Tx, d document, part Part) error {
	for _, id := range part.IDs {
		end := `,"id":` + quoted(id)
		for _, reference := range regexp.MustCompile(`"text":"(?:[^"\\]|\\.)*"`+regexp.QuoteMeta(end)).FindAllString(d.text, -1) {
			if err := l.replace(ctx, tx, d, reference, `"text":`+quoted(part.Label)+end); err != nil {
				return err
			}
		}
		var row struct{ Title struct{ ID string } }
		if l != deletedRows || !strings.Contains(d.text, end) || json.Unmarshal([]byte(d.text), &row) != nil || row.Title.ID != id {
			continue
		}
		if _, err := statement.Write(ctx, tx, "UPDATE deleted_rows SET title = $2 WHERE id = $1", []any{d.id, part.Label}); err != nil {
			return err
		}
	}
	return nil
}

// replace changes a document in SQL, because another transaction may change another part of it.
func (l log) replace(ctx context.Context, tx *sql.Tx, d document, old, next string) error {
	update := fmt.Sprintf("UPDATE %s SET %s = replace(%[2]s, $2, $3) WHERE id = $1", l.table, l.column)
	_, err := statement.Write(ctx, tx, update, []any{d.id, old, next})
	return err
}

func quoted(text string) string {
	encoded, _ := json.Marshal(text) // it fails for no string
	return string(encoded)
}
