package table

// "lockstep generate --table" gives a screen to a table that exists. Its Def has a Key. Other programs use that table too, so reading
// accepts whatever they have stored, and nothing is written that the user has not entered.

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"

	"github.com/lockstep-go/lockstep/actors"
)

// Fill has SQL for the columns that a new row needs and that no field gives it, by the names of the columns.
type Fill map[string]string

// Constraints has the field to which the message of a check or a unique index belongs, by the name that PostgreSQL reports.
type Constraints map[string]string

// quotedName matches the tag db of a column whose name is no identifier.
var quotedName = regexp.MustCompile(`^"([^"]+)"$`)

func (l *layout[T]) isExisting() bool {
	return l.def.Key != 0
}

// adaptToExisting changes what newColumn has assumed about a generated table.
func (l *layout[T]) adaptToExisting() {
	for i := range l.columns {
		c := &l.columns[i]
		if quoted := quotedName.FindStringSubmatch(c.db); quoted != nil {
			c.db, c.isExpression = quoted[1], false
		}
		c.isLoose, c.isManaged = true, c.is("key")
		if c.is("key") {
			c.key = l.def.Key
		} else if choices, ok := l.def.References[c.name].(Choices); ok {
			c.key = choices.source.Key
		}
	}
}

// lockOnPostgres locks rows until the transaction ends. On SQLite, a transaction that may write has the lock of the whole database from
// its start.
func (r Rows[T]) lockOnPostgres(ctx context.Context, tx *sql.Tx, ids []string, clause string) error {
	isPostgres, err := isPostgres(ctx, tx)
	if isPostgres {
		q := r.among(ids)
		_, err = tx.ExecContext(ctx, "SELECT FROM "+r.aliased()+" WHERE "+q.where()+" "+clause, q.args...)
	}
	return err
}

// lockExisting runs no UPDATE, which would fire the table's triggers.
func (r Rows[T]) lockExisting(ctx context.Context, tx *sql.Tx, id string) (none T, _ error) {
	if err := r.lockOnPostgres(ctx, tx, []string{id}, "FOR NO KEY UPDATE"); err != nil {
		return none, err
	}
	row, err := r.Read(ctx, tx, id)
	if err == nil && r.idOf(row) == "" {
		return none, errDeleted()
	}
	return row, err
}

// insertExisting leaves each column to the database that has no field, or an empty one with the fieldtag default.
func (r Rows[T]) insertExisting(ctx context.Context, tx *sql.Tx, row T) (string, error) {
	clean(&row, r.columns)
	entered := slices.DeleteFunc(r.written(), func(c column) bool { return c.is("default") && c.in(&row).IsZero() })
	cells, err := r.cellsOf(ctx, tx, &row, entered)
	if err != nil {
		return "", err
	}
	var q Query
	var names, values []string
	for _, c := range cells {
		names, values = append(names, c.column), append(values, q.bind("?", []any{c.value}))
	}
	for _, name := range slices.Sorted(maps.Keys(r.def.Fill)) {
		names, values = append(names, quote(name)), append(values, r.def.Fill[name])
	}
	if r.def.NewID != 0 {
		key, err := r.newKey(ctx, tx, &q)
		if err != nil {
			return "", err
		}
		names, values = append(names, quote(r.id.db)), append(values, key)
	}
	source := "DEFAULT VALUES"
	if len(names) > 0 {
		source = "(" + strings.Join(names, ", ") + ") VALUES (" + strings.Join(values, ", ") + ")"
	}
	statement := "INSERT INTO " + quote(r.def.Name) + " " + source + " RETURNING CAST(" + quote(r.id.db) + " AS text)"
	slog.DebugContext(ctx, "write rows", "sql", statement)
	var key string
	if err := tx.QueryRowContext(ctx, statement, q.args...).Scan(&key); err != nil {
		return "", r.explain(err)
	}
	return r.def.Key.idOf(key), nil
}

// newKey returns the SQL for the key of a new row.
func (r Rows[T]) newKey(ctx context.Context, tx *sql.Tx, q *Query) (string, error) {
	if r.def.NewID == RandomUUID {
		return q.bind("?", []any{randomUUID()}), nil
	}
	isPostgres, err := isPostgres(ctx, tx)
	if isPostgres { // two transactions must not find the same highest key
		_, err = tx.ExecContext(ctx, `SELECT pg_advisory_xact_lock(hashtext($1))`, "next number of "+r.def.Name)
	}
	return "(SELECT coalesce(max(" + quote(r.id.db) + "), 0) + 1 FROM " + quote(r.def.Name) + ")", err
}

// explainExisting is explain for constraints and triggers whose names follow no rule. It returns nil if it has nothing to add.
func (l *layout[T]) explainExisting(v violation, err error) error {
	if v.kind == "" && isRefusal(err) {
		slog.Warn("the database has refused a change", "table", l.def.Name, "error", err)
		return errRefused()
	}
	field := l.fieldOf(v)
	switch {
	case field == "" && v.kind == notNull:
		v.log("table", l.def.Name)
		return actors.Reject("refused", "Nothing was changed, because the database needs a value for “"+v.name+"”.")
	case field == "":
		return nil
	case v.kind == unique:
		return errTaken(field)
	case v.kind == notNull:
		return actors.RejectField(field, "missing", "Enter a value.")
	}
	return actors.RejectField(field, "refused", "The database does not allow this value. Its rule is “"+v.name+"”.")
}

// fieldOf returns the one field that a violation concerns, or "". SQLite names the columns, or quotes the check.
func (l *layout[T]) fieldOf(v violation) string {
	if v.kind == "" || v.kind == foreignKey || v.isPostgres && v.kind != notNull {
		return l.def.Constraints[v.name]
	}
	text := strings.ReplaceAll(v.name, l.def.Name+".", "")
	named := slices.DeleteFunc(l.written(), func(c column) bool {
		return !regexp.MustCompile(`(?i)(?:^|[^\pL\d_])` + regexp.QuoteMeta(c.db) + `(?:$|[^\pL\d_])`).MatchString(text)
	})
	if len(named) != 1 {
		return ""
	}
	return named[0].name
}

// isRefusal reports whether a trigger has refused a statement, or a value does not fit into its column.
func isRefusal(err error) bool {
	const dataException, raised = "22", "P0001"
	if e, ok := errors.AsType[*pgconn.PgError](err); ok {
		return strings.HasPrefix(e.Code, dataException) || e.Code == raised
	}
	e, ok := errors.AsType[*sqlite.Error](err)
	return ok && e.Code()&0xff == sqlite3.SQLITE_CONSTRAINT
}

// checkDeletable refuses rows that are in use, before they are deleted. The database would not refuse a cascade, and would refuse a
// deferred foreign key only at the commit, where it cannot be explained.
func (r Rows[T]) checkDeletable(ctx context.Context, tx *sql.Tx, ids []string) error {
	if err := r.lockOnPostgres(ctx, tx, ids, "FOR UPDATE"); err != nil { // no row can begin to refer to them
		return err
	}
	return r.checkUnused(ctx, tx, ids)
}
