package sqldb

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/internal/sqldialect"
)

// DropChecks removes each CHECK constraint of a table that reads one column and no other, whatever its name. The table keeps its rows,
// indexes, triggers and other constraints, and the rows that refer to it stay. Other processes can go on using it.
//
// It has a transaction of its own, and changes nothing if there is no such constraint. It fails if the table lacks the column. Call it
// with the connections of [Migrate].
func DropChecks(ctx context.Context, db *sql.DB, table, column string) error {
	if err := dropChecks(ctx, db, table, column); err != nil {
		return fmt.Errorf("drop the checks of %s.%s: %w", table, column, err)
	}
	return nil
}

var errNoColumn = errors.New("there is no such column")

func dropChecks(ctx context.Context, db *sql.DB, table, column string) error {
	tx, err := db.BeginTx(ctx, nil)
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }()
	dialect, err := sqldialect.Of(ctx, tx)
	if err != nil {
		return err
	}
	drop := dropSQLiteChecks
	if dialect == sqldialect.Postgres {
		drop = dropPostgresChecks
	}
	if err := drop(ctx, tx, table, column); err != nil {
		return err
	}
	return tx.Commit()
}

func dropPostgresChecks(ctx context.Context, tx *sql.Tx, table, column string) error {
	const writeStatement = `
		SELECT (
			SELECT 'ALTER TABLE ' || a.attrelid::regclass || string_agg(' DROP CONSTRAINT ' || quote_ident(conname), ',')
			FROM pg_constraint WHERE conrelid = a.attrelid AND contype = 'c' AND conkey = ARRAY[a.attnum])
		FROM pg_attribute a WHERE attrelid = to_regclass(quote_ident($1)) AND attname = $2`
	var statement sql.NullString
	err := tx.QueryRowContext(ctx, writeStatement, table, column).Scan(&statement)
	if errors.Is(err, sql.ErrNoRows) {
		return errNoColumn
	}
	if err != nil || !statement.Valid {
		return err
	}
	_, err = tx.ExecContext(ctx, statement.String)
	return err
}

// dropSQLiteChecks edits the table's stored definition, because ALTER TABLE cannot drop a constraint without a name. These are the steps of
// the "simpler procedure" in https://www.sqlite.org/lang_altertable.html#otheralter.
func dropSQLiteChecks(ctx context.Context, tx *sql.Tx, table, column string) error {
	const read = `
		SELECT name, sql, (SELECT group_concat(lower(c.name), char(0)) FROM pragma_table_xinfo(t.name) c), schema_version
		FROM sqlite_schema t, pragma_schema_version WHERE type = 'table' AND name = $1 COLLATE NOCASE`
	var definition, names string
	var version int64
	err := tx.QueryRowContext(ctx, read, table).Scan(&table, &definition, &names, &version)
	if err != nil && !errors.Is(err, sql.ErrNoRows) {
		return err
	}
	column, columns := strings.ToLower(column), strings.Split(names, "\x00")
	if !slices.Contains(columns, column) {
		return errNoColumn
	}
	others := slices.DeleteFunc(columns, func(name string) bool { return name == column })
	changed, err := withoutChecks(definition, func(expression string) (bool, error) {
		readsIt, err := readsAny(ctx, tx, table, expression, []string{column})
		readsOthers, otherErr := readsAny(ctx, tx, table, expression, others)
		return readsIt && !readsOthers, cmp.Or(err, otherErr)
	})
	if err != nil || changed == definition {
		return err
	}

	if _, err := tx.ExecContext(ctx, `PRAGMA writable_schema = ON`); err != nil {
		return err
	}
	_, err = tx.ExecContext(ctx, `UPDATE sqlite_schema SET sql = $1 WHERE type = 'table' AND name = $2`, changed, table)
	if err == nil { // a new version makes all other connections read the schema again
		_, err = tx.ExecContext(ctx, fmt.Sprintf(`PRAGMA schema_version = %d`, version+1))
	}
	_, resetErr := tx.ExecContext(ctx, `PRAGMA writable_schema = RESET`)
	if err := errors.Join(err, resetErr); err != nil {
		return err
	}
	// After RESET, the next statement parses the schema. So a definition that SQLite cannot read is never committed.
	return tx.QueryRowContext(ctx, `SELECT count(*) FROM sqlite_schema`).Scan(new(int))
}

// sqliteToken matches a comment, a string, a quoted name, a word, or any other character but a space.
var sqliteToken = regexp.MustCompile(`--.*|(?s:/\*.*?\*/)|(?:'[^']*')+|(?:"[^"]*")+|(?:` + "`[^`]*`" + `)+|\[[^\]]*\]|[\w$[:^ascii:]]+|\S`)

// token is a part of a CREATE TABLE statement.
type token struct {
	text       string // in lower case
	start, end int
}

// tokensOf leaves out the comments.
func tokensOf(definition string) []token {
	var tokens []token
	for _, at := range sqliteToken.FindAllStringIndex(definition, -1) {
		if text := definition[at[0]:at[1]]; !strings.HasPrefix(text, "--") && !strings.HasPrefix(text, "/*") {
			tokens = append(tokens, token{strings.ToLower(text), at[0], at[1]})
		}
	}
	return tokens
}

// withoutChecks returns a valid CREATE TABLE statement without the checks whose expression a function chooses.
func withoutChecks(definition string, isDropped func(expression string) (bool, error)) (string, error) {
	tokens := tokensOf(definition)
	for i, t := range tokens {
		if t.text != "check" { // a keyword that cannot be a name
			continue
		}
		first, last := i, closingOf(tokens, i+1)
		if dropped, err := isDropped(definition[tokens[first+1].start:tokens[last].end]); err != nil {
			return "", err
		} else if !dropped {
			continue
		}
		if tokens[first-2].text == "constraint" {
			first -= 2
		}
		if next := tokens[last+1].text; tokens[first-1].text == "," && (next == "," || next == ")") {
			first-- // a constraint of the table takes its comma along
		}
		return withoutChecks(definition[:tokens[first].start]+definition[tokens[last].end:], isDropped)
	}
	return definition, nil
}

// closingOf returns the index of the parenthesis that closes the one at an index.
func closingOf(tokens []token, opening int) int {
	for i, depth := opening, 0; ; i++ {
		switch tokens[i].text {
		case "(":
			depth++
		case ")":
			if depth--; depth == 0 {
				return i
			}
		}
	}
}

// readsAny reports whether an expression reads one of some columns. Only SQLite knows whether a word such as length is a column, a function
// or a type. So it gets the expression beside a second table with those columns, which makes each use of one ambiguous.
func readsAny(ctx context.Context, tx *sql.Tx, table, expression string, columns []string) (bool, error) {
	quote := func(name string) string { return `"` + strings.ReplaceAll(name, `"`, `""`) + `"` }
	second := "SELECT 1"
	for _, column := range columns {
		second += ", 1 AS " + quote(column)
	}
	_, err := tx.ExecContext(ctx, fmt.Sprintf(`SELECT %s FROM %s, (%s) AS %[2]s LIMIT 0`, expression, quote(table), second))
	if err != nil && strings.Contains(err.Error(), "ambiguous column name") {
		return true, nil
	}
	return false, err
}
