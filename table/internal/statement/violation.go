package statement

import (
	"cmp"
	"errors"
	"log/slog"
	"regexp"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"
	"modernc.org/sqlite"
	sqlite3 "modernc.org/sqlite/lib"

	"github.com/lockstep-go/lockstep/internal/sqldialect"
)

// The kinds of constraints, as SQLite calls them.
const (
	ForeignKey = "FOREIGN KEY"
	Unique     = "UNIQUE"
	NotNull    = "NOT NULL"
	Check      = "CHECK"
)

var (
	postgresKinds = map[string]string{"23001": ForeignKey, "23503": ForeignKey, "23505": Unique, "23502": NotNull, "23514": Check, "23P01": Check}
	sqliteMessage = regexp.MustCompile(`(?s)(FOREIGN KEY|UNIQUE|NOT NULL|CHECK) constraint failed(?:: (.*) \(\d+\))?`)
)

// Violation describes a constraint that has refused a statement. It has none of the row's values.
type Violation struct {
	Kind    string // "" for any other error
	Name    string // SQLite gives the columns of most constraints in place of a name, and nothing for a foreign key
	Dialect sqldialect.Dialect
}

// ViolationOf returns the zero Violation for nil, and for an error that is none.
func ViolationOf(err error) Violation {
	if err == nil {
		return Violation{}
	}
	if e, ok := errors.AsType[*pgconn.PgError](err); ok {
		return Violation{postgresKinds[e.Code], cmp.Or(e.ConstraintName, e.ColumnName), sqldialect.Postgres}
	}
	if found := sqliteMessage.FindStringSubmatch(err.Error()); found != nil {
		return Violation{found[1], found[2], sqldialect.SQLite}
	}
	return Violation{}
}

// Log tells the developer about a constraint for which the user gets only a general message.
func (v Violation) Log(table string) {
	slog.Warn("a constraint that the code does not check has refused a change", "table", table, "kind", v.Kind, "constraint", v.Name)
}

// IsRefusal reports whether a constraint or a trigger has refused a statement, or a value does not fit into its column. SQLite calls
// the refusal of a trigger a constraint.
func IsRefusal(err error) bool {
	const wrongValue, violated, tooLarge, raised = "22", "23", "54000", "P0"
	if e, ok := errors.AsType[*pgconn.PgError](err); ok {
		return e.Code == tooLarge || strings.HasPrefix(e.Code, wrongValue) || strings.HasPrefix(e.Code, violated) || strings.HasPrefix(e.Code, raised)
	}
	e, ok := errors.AsType[*sqlite.Error](err)
	return ok && e.Code()&0xff == sqlite3.SQLITE_CONSTRAINT
}
