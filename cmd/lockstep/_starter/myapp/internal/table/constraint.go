package table

import (
	"cmp"
	"errors"
	"log/slog"
	"regexp"
	"strings"

	"github.com/jackc/pgx/v5/pgconn"

	"github.com/lockstep-go/lockstep/actors"
)

// The kinds of constraints, as SQLite calls them.
const (
	foreignKey = "FOREIGN KEY"
	unique     = "UNIQUE"
	notNull    = "NOT NULL"
	check      = "CHECK"
)

// maxIndexName is the number of bytes after which PostgreSQL cuts a name.
const maxIndexName = 63

var (
	postgresKinds = map[string]string{"23001": foreignKey, "23503": foreignKey, "23505": unique, "23502": notNull, "23514": check, "23P01": check}
	sqliteMessage = regexp.MustCompile(`(?s)(FOREIGN KEY|UNIQUE|NOT NULL|CHECK) constraint failed(?:: (.*) \(\d+\))?`)
)

// violation describes a constraint that has refused a statement. It has none of the row's values.
type violation struct {
	kind       string // "" for any other error
	name       string // SQLite gives the columns of most constraints in place of a name, and nothing for a foreign key
	isPostgres bool
}

func violationOf(err error) violation {
	if err == nil {
		return violation{}
	}
	if e, ok := errors.AsType[*pgconn.PgError](err); ok {
		return violation{postgresKinds[e.Code], cmp.Or(e.ConstraintName, e.ColumnName), true}
	}
	if found := sqliteMessage.FindStringSubmatch(err.Error()); found != nil {
		return violation{found[1], found[2], false}
	}
	return violation{}
}

// log tells the developer about a constraint for which the user gets only a general message.
func (v violation) log(attributes ...any) {
	slog.With(attributes...).Warn("a constraint that the code does not check has refused a change", "kind", v.kind, "constraint", v.name)
}

// explain turns the violation of a constraint into a message for the form. That of an index named TABLE_unique_COLUMN, which ends with
// that column, stands at the column's field.
func (l *layout[T]) explain(err error) error {
	v := violationOf(err)
	if err != nil && l.isExisting() {
		if explained := l.explainExisting(v, err); explained != nil {
			return explained
		}
	}
	if v.kind == "" {
		return err
	}
	for _, c := range l.written() {
		if v.isUniqueIndex(l.def.Name, c.db) && !l.isExisting() {
			return errTaken(c.name)
		}
		if v.isForeignKey(l.def.Name, c.db) { // on PostgreSQL, another transaction can delete a row after checkReferences
			return errNoChoice(c.name)
		}
	}
	v.log("table", l.def.Name)
	if v.kind == check {
		return errRefused()
	}
	return v.rejection(err)
}

func errTaken(field string) error {
	return actors.RejectField(field, "taken", "Another record already has this value.")
}

func errRefused() error {
	return actors.Reject("refused", "Nothing was changed, because the database does not allow these values.")
}

func (v violation) isForeignKey(table, column string) bool {
	return v.name == table+"_"+column+"_fkey" || v.name == table+"_"+teamColumn+"_"+column+"_fkey"
}

func (v violation) isUniqueIndex(table, column string) bool {
	index := table + "_unique_" + column
	switch {
	case v.kind != unique:
		return false
	case v.isPostgres:
		return v.name == index[:min(len(index), maxIndexName)]
	}
	return v.name == "index '"+index+"'" || strings.HasSuffix(" "+v.name, " "+table+"."+column)
}
