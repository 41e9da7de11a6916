package rows

import (
	"context"
	"database/sql"
	"errors"
	"net/http"

	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/web"
)

var textDeleted = texts.New("This record was deleted.")

// Rows are the rows of a table in one scope. All their statements begin with the conditions of selection.
type Rows struct {
	*Table
	scope string
}

// In returns the rows of a scope. It ignores the scope of a table that has no column for it.
//
//go:noinline
func (t *Table) In(scope string) *Rows {
	if t.scopeColumn == "" {
		scope = ""
	}
	return &Rows{t, scope}
}

// lacksScope reports whether these are the rows of the empty id, which a visitor without a session or a team has.
func (r *Rows) lacksScope() bool {
	return r.scopeColumn != "" && r.scope == ""
}

// selection selects all columns of these rows.
func (r *Rows) selection() statement.Query {
	from := r.aliased() + " " + r.def.Joins + "\n" // a comment after the last join must not swallow the conditions
	q := statement.Query{Select: r.selected, From: from, ID: r.id.sql(r.def.Alias)}
	if r.lacksScope() {
		q.Where("FALSE")
	} else if r.scopeColumn != "" {
		q.Where(r.def.Alias+"."+statement.Quote(r.scopeColumn)+" = ?", r.scope)
	}
	return q
}

// among is selection for the rows that have one of the ids.
func (r *Rows) among(ids ...string) statement.Query {
	q := r.selection()
	q.WhereKey(r.keyType(), ids...)
	return q
}

// Read fills a row and its lines. It leaves the row as it is if there is none with the id.
func (r *Rows) Read(ctx context.Context, db statement.Querier, id string, row any) error {
	_, err := r.read(ctx, db, id, row)
	return err
}

// read is Read that also fills further copies of the row, without its lines. They share no memory. It reports whether the row exists.
func (r *Rows) read(ctx context.Context, db statement.Querier, id string, row any, copies ...any) (exists bool, err error) {
	err = r.among(id).Each(ctx, db, statement.Limit(1, 0), func(result *sql.Rows) error {
		exists = true
		failure := scan(result, r.columns, row)
		for _, other := range copies {
			failure = errors.Join(failure, scan(result, r.columns, other))
		}
		return failure
	})
	if err != nil || !exists {
		return false, err
	}
	return true, r.readLines(ctx, db, row)
}

// Lock is Read that makes other writers of the row wait until the transaction ends. It fills the copies as read does.
func (r *Rows) Lock(ctx context.Context, tx *sql.Tx, id string, row any, copies ...any) error {
	var err error
	if r.isExisting() { // an UPDATE would fire the table's triggers
		err = r.lockOnPostgres(ctx, tx, []string{id}, "FOR NO KEY UPDATE")
	} else { // SQLite has no SELECT ... FOR UPDATE
		_, err = r.Set(ctx, tx, []string{id}, `created = created`, nil)
	}
	if err != nil {
		return err
	}
	exists, err := r.read(ctx, tx, id, row, copies...)
	if err == nil && !exists {
		return web.Fail(http.StatusNotFound, "deleted", r.locale.Say(textDeleted))
	}
	return err
}

// lockOnPostgres locks rows with a clause such as FOR UPDATE.
func (r *Rows) lockOnPostgres(ctx context.Context, tx *sql.Tx, ids []string, clause string) error {
	q := r.among(ids...)
	return statement.OnlyOnPostgres(ctx, tx, "SELECT FROM "+r.aliased()+" WHERE "+q.Condition()+" "+clause, q.Args...)
}
