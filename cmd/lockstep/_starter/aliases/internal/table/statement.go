package table

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"regexp"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
)

// quote lets a name be a keyword of SQL.
func quote(name string) string {
	return `"` + strings.ReplaceAll(name, `"`, `""`) + `"`
}

// storableIDs leaves out the ids that PostgreSQL would refuse. A visitor can send any text.
func storableIDs(ids []string) []any {
	var values []any
	for _, id := range ids {
		if isStorable(id) {
			values = append(values, id)
		}
	}
	return values
}

// write runs a statement, and returns the number of rows that it has changed.
func write(ctx context.Context, tx *sql.Tx, statement string, args []any) (int64, error) {
	slog.DebugContext(ctx, "write rows", "sql", statement)
	result, err := tx.ExecContext(ctx, statement, args...)
	if err != nil {
		return 0, err
	}
	return result.RowsAffected()
}

// The kinds of constraints, as SQLite calls them.
const (
	foreignKey = "FOREIGN KEY"
	unique     = "UNIQUE"
	notNull    = "NOT NULL"
	check      = "CHECK"
)

var (
	postgresKinds = map[string]string{"23001": foreignKey, "23503": foreignKey, "23505": unique, "23502": notNull, "23514": check, "23P01": check}
	sqliteMessage = regexp.MustCompile(`(?s)(FOREIGN KEY|UNIQUE|NOT NULL|CHECK) constraint failed(?:: (.*) \(\d+\))?`)
)

// violation describes a constraint that has refused a statement. It has none of the row's values.
type violation struct {
	kind string // "" for any other error
	name string // SQLite gives the columns of most constraints in place of a name, and nothing for a foreign key
}

func violationOf(err error) violation {
	if err == nil {
		return violation{}
	}
	if e, ok := errors.AsType[*pgconn.PgError](err); ok {
		return violation{postgresKinds[e.Code], cmp.Or(e.ConstraintName, e.ColumnName)}
	}
	if found := sqliteMessage.FindStringSubmatch(err.Error()); found != nil {
		return violation{found[1], found[2]}
	}
	return violation{}
}

// log tells the developer about a constraint for which the user gets only a general message.
func (v violation) log() {
	slog.Warn("a constraint that the code does not check has refused a change", "kind", v.kind, "constraint", v.name)
}
