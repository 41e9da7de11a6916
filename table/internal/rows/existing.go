package rows

// Other programs use an existing table too, so reading accepts whatever they have stored, and nothing is written that the user has not
// entered.

import (
	"context"
	"database/sql"
	"errors"
	"log/slog"
	"maps"
	"regexp"
	"slices"
	"strings"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/sqldialect"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

var (
	textNeedsColumn = texts.New("Nothing was changed, because the database needs a value for “{name}”.")
	textNeedsValue  = texts.New("Enter a value.")
	textBreaksRule  = texts.New("The database does not allow this value. Its rule is “{name}”.")
)

// quotedName matches the tag db of a column whose name is no identifier.
var quotedName = regexp.MustCompile(`^"([^"]+)"$`)

// Existing is table.Existing.
type Existing struct {
	Key           statement.KeyType
	MakesKeys     bool
	Fill          map[string]string
	Constraints   map[string]string
	AllowsCascade bool
}

// IsExisting reports whether the Def describes a table that other programs use too.
func (t *Table) IsExisting() bool {
	return t.def.Existing != nil
}

// adaptToExisting changes what newColumn has assumed.
func (t *Table) adaptToExisting() {
	for i := range t.columns {
		c := &t.columns[i]
		if quoted := quotedName.FindStringSubmatch(c.DB); quoted != nil {
			c.DB, c.IsExpression = quoted[1], false
		}
		c.isLoose, c.isManaged = true, c.Is("key")
		if c.Is("key") {
			c.KeyType = t.def.Existing.Key
		}
	}
}

func (t *Table) checkExisting() error {
	switch e := t.def.Existing; {
	case e == nil:
	case e.Key < statement.IntegerKey || e.Key > statement.TextKey:
		return errors.New("Existing needs a Key: IntegerKey, UUIDKey or TextKey")
	case e.MakesKeys && e.Key == statement.TextKey:
		return errors.New("Existing.MakesKeys needs an IntegerKey or a UUIDKey")
	case t.def.ParentColumn != "" || len(t.lines) > 0:
		return errors.New("an Existing table can neither have Lines nor be one of them")
	}
	return nil
}

// insertExisting leaves each column to the database that has no field, or an empty one with the fieldtag default.
func (r *Rows) insertExisting(ctx context.Context, tx *sql.Tx, row any, more []cell) (string, error) {
	clean(row, r.columns)
	entered := Keep(r.written, func(c Column) bool { return !c.IsLeftToDatabase(row) })
	cells, err := r.cellsOf(ctx, tx, row, entered)
	if err != nil {
		return "", err
	}
	var q statement.Query
	var names, values []string
	for _, c := range append(cells, more...) {
		names, values = append(names, statement.Quote(c.column)), append(values, q.Bind("?", c.value))
	}
	for _, name := range slices.Sorted(maps.Keys(r.def.Existing.Fill)) {
		names, values = append(names, statement.Quote(name)), append(values, r.def.Existing.Fill[name])
	}
	if r.def.Existing.MakesKeys {
		key, err := r.newKey(ctx, tx, &q)
		if err != nil {
			return "", err
		}
		names, values = append(names, statement.Quote(r.id.DB)), append(values, key)
	}
	source := "DEFAULT VALUES"
	if len(names) > 0 {
		source = "(" + strings.Join(names, ", ") + ") VALUES (" + strings.Join(values, ", ") + ")"
	}
	insert := "INSERT INTO " + statement.Quote(r.def.Name) + " " + source + " RETURNING CAST(" + statement.Quote(r.id.DB) + " AS text)"
	slog.DebugContext(ctx, "write rows", "sql", insert)
	var key string
	if err := tx.QueryRowContext(ctx, insert, q.Args...).Scan(&key); err != nil {
		return "", r.explain(err)
	}
	return r.keyType().IDOf(key), nil
}

// IsLeftToDatabase reports whether Insert lets the database choose the value that a row lacks.
func (c Column) IsLeftToDatabase(row any) bool {
	return c.Is("default") && c.In(row).IsZero()
}

// newKey returns the SQL for the key of a new row.
func (r *Rows) newKey(ctx context.Context, tx *sql.Tx, q *statement.Query) (string, error) {
	if r.keyType() == statement.UUIDKey {
		return q.Bind("?", uuid.NewString()), nil
	}
	err := statement.LockName(ctx, tx, "next number of "+r.def.Name) // two transactions must not find the same highest key
	return "(SELECT coalesce(max(" + statement.Quote(r.id.DB) + "), 0) + 1 FROM " + statement.Quote(r.def.Name) + ")", err
}

// explainExisting is explain for constraints and triggers whose names follow no rule. It returns nil if it has nothing to add.
func (t *Table) explainExisting(v statement.Violation, err error) error {
	if v.Kind == "" && statement.IsRefusal(err) {
		slog.Warn("the database has refused a change", "table", t.def.Name, "error", err)
		return t.errRefused()
	}
	field := t.fieldOf(v)
	switch {
	case field == "" && v.Kind == statement.NotNull:
		v.Log(t.def.Name)
		return actors.Reject("refused", t.locale.Say(textNeedsColumn, "{name}", v.Name))
	case field == "":
		return nil
	case v.Kind == statement.Unique:
		return t.errTaken(field)
	case v.Kind == statement.NotNull:
		return actors.RejectField(field, "missing", t.locale.Say(textNeedsValue))
	}
	return actors.RejectField(field, "refused", t.locale.Say(textBreaksRule, "{name}", v.Name))
}

// fieldOf returns the one field that a violation concerns, or "". SQLite names the columns, or quotes the check.
func (t *Table) fieldOf(v statement.Violation) string {
	if v.Kind == "" || v.Kind == statement.ForeignKey || v.Dialect == sqldialect.Postgres && v.Kind != statement.NotNull {
		return t.def.Existing.Constraints[v.Name]
	}
	text := strings.ReplaceAll(v.Name, t.def.Name+".", "")
	named := Keep(t.written, func(c Column) bool {
		return regexp.MustCompile(`(?i)(?:^|[^\pL\d_])` + regexp.QuoteMeta(c.DB) + `(?:$|[^\pL\d_])`).MatchString(text)
	})
	if len(named) != 1 {
		return ""
	}
	return named[0].Name
}
