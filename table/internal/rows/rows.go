package rows

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/http"

	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/table/internal/visibility"
	"github.com/lockstep-go/lockstep/web"
)

var textDeleted = texts.New("This record was deleted.")

// Rows are the rows of a table in one scope. All their statements begin with the conditions of selection.
type Rows struct {
	*Table
	scope        string
	user         string                   // for whom the rows were narrowed, or ""
	restrictions *visibility.Restrictions // narrows each SELECT, and no other statement
	ofUser       *visibility.Restrictions // the restrictions that Unnarrowed has removed
	fault        error                    // of finding the user's role; each statement returns it

	keeps    *catalog           // is nil unless rows are deleted so that they can be restored
	checked  map[reference]bool // the references that one write has found right, or nil
	reverted any                // the row of Revert, or nil
}

// In returns the rows of a scope. It ignores the scope of a table that has no column for it.
//
//go:noinline
func (t *Table) In(scope string) *Rows {
	if t.scopeColumn == "" {
		scope = ""
	}
	return &Rows{Table: t, scope: scope}
}

// SeenBy returns those of the rows that a viewer sees. With a fault, all their methods return that.
//
//go:noinline
func (r *Rows) SeenBy(viewer visibility.Viewer, fault error) *Rows {
	return &Rows{Table: r.Table, scope: r.scope, user: viewer.User, restrictions: r.def.Rules.RestrictionsOf(viewer), fault: fault}
}

// NeedingScope makes all methods of new rows fail if these lack their scope. It is for a method to which code passes the scope itself, and
// may mean all scopes with "".
//
//go:noinline
func (r *Rows) NeedingScope(method string) *Rows {
	if r.lacksScope() {
		r.fault = fmt.Errorf(`table %s: %s got "" as the %s, which no row has: call it once for each %[3]s, or read across them with table.ReadAll`,
			r.def.Name, method, r.scopeColumn)
	}
	return r
}

// Unnarrowed returns all rows of the scope, for the same user.
func (r *Rows) Unnarrowed() *Rows {
	all := *r
	all.restrictions, all.ofUser = nil, cmp.Or(r.restrictions, r.ofUser)
	return &all
}

// writer returns the id of the user for whom rows are written, or "".
func (r *Rows) writer(ctx context.Context) string {
	if r.user == "" && r.def.Users.Of != nil {
		return r.def.Users.Of(ctx)
	}
	return r.user
}

// lacksScope reports whether these are the rows of the empty id, which a visitor without a session or a team has.
func (r *Rows) lacksScope() bool {
	return r.scopeColumn != "" && r.scope == ""
}

// selection selects all columns of these rows.
func (r *Rows) selection() statement.Query {
	from := r.aliased() + " " + r.def.Joins + "\n" // a comment after the last join must not swallow the conditions
	q := statement.Query{Select: r.selected, From: from, ID: r.id.SQL(r.def.Alias), Faults: []error{r.fault}, Restrictions: r.restrictions}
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

// idsOf returns the ids of the rows that a query selects, from the oldest.
func (r *Rows) idsOf(ctx context.Context, db statement.Querier, q statement.Query) ([]string, error) {
	q.Select, q.Order = "CAST("+q.ID+" AS text)", " ORDER BY "+r.lastOrder("")
	ids, err := statement.Values[string](ctx, db, q, "")
	for i, key := range ids {
		ids[i] = r.keyType().IDOf(key)
	}
	return ids, err
}

// Read fills a row and its lines. It leaves the row as it is if there is none with the id.
func (r *Rows) Read(ctx context.Context, db statement.Querier, id string, row any) error {
	_, err := r.read(ctx, db, id, row)
	return err
}

// read is Read that also fills further copies of the row. They share no memory. It reports whether the row exists.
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
	for _, into := range append(copies, row) {
		if err := r.readLines(ctx, db, into); err != nil {
			return false, err
		}
	}
	return true, nil
}

// Lock is Read that makes other writers of the row wait until the transaction ends. It fills the copies as read does.
func (r *Rows) Lock(ctx context.Context, tx *sql.Tx, id string, row any, copies ...any) error {
	if err := r.lock(ctx, tx, []string{id}); err != nil {
		return err
	}
	exists, err := r.read(ctx, tx, id, row, copies...)
	if err == nil && !exists {
		return web.Fail(http.StatusNotFound, "deleted", r.locale.Say(textDeleted))
	}
	return err
}

// lock also locks rows that the viewer does not see, because only the lock keeps that from changing.
func (r *Rows) lock(ctx context.Context, tx *sql.Tx, ids []string) error {
	if r.IsExisting() { // an UPDATE would fire the table's triggers
		return r.lockOnPostgres(ctx, tx, ids, "FOR NO KEY UPDATE")
	}
	_, err := r.set(ctx, tx, ids, `created = created`, nil) // SQLite has no SELECT ... FOR UPDATE
	return err
}

// lockOnPostgres locks rows with a clause such as FOR UPDATE.
func (r *Rows) lockOnPostgres(ctx context.Context, tx *sql.Tx, ids []string, clause string) error {
	q := r.among(ids...)
	return statement.OnlyOnPostgres(ctx, tx, "SELECT FROM "+r.aliased()+" WHERE "+q.Condition()+" "+clause, q.Args...)
}
