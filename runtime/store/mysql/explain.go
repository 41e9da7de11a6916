package mysql

import (
	"context"
	"database/sql"
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/runtime/store/internal/lend"
	"github.com/lockstep-go/lockstep/runtime/store/internal/tables"
)

// After EXPLAIN, a warning contains the query with its tables as `database`.`table`. Unlike performance_schema, that is available on both
// servers and to ordinary users. MariaDB expands only the views that it merges into the query. The others are found by their definitions,
// which have the same form.

const (
	describeNames = `SELECT DATABASE(), @@lower_case_table_names`
	describeKind  = `SELECT table_schema, table_name, table_type FROM information_schema.tables WHERE table_schema = ? AND table_name = ?`
	describeView  = `SELECT view_definition FROM information_schema.views WHERE table_schema = ? AND table_name = ?`
)

var systemDatabases = []string{"information_schema", "mysql", "performance_schema", "sys"}

// relation is a table or a view.
type relation struct{ database, name string }

// findTables returns store.RowsResult.Tables for the queries. A table of another database is named "database.table".
func (s *engine) findTables(ctx context.Context, tx *sql.Tx, queries map[string][]any, counters []string) ([]string, error) {
	named, err := s.explain(ctx, tx, queries)
	if err != nil {
		return nil, err
	}
	base, err := baseTables(ctx, tx, named)
	if err != nil {
		return nil, err
	}
	var database string
	var lowerCase int
	if err := tx.QueryRowContext(ctx, describeNames).Scan(&database, &lowerCase); err != nil {
		return nil, err
	}
	var found []string
	for _, table := range base {
		if table.database == database || lowerCase != 0 && strings.EqualFold(table.database, database) {
			found = append(found, table.name)
		} else {
			found = append(found, table.database+"."+table.name)
		}
	}
	return tables.Used(found, counters, s.cfg.Prefix, lowerCase != 0), nil
}

// explain returns the relations that the server names for the queries.
//
// The optimizer replaces some subqueries by their values, such as the max of a key. So each query is explained a second time, inside of a
// statement that never executes it. That alone is not enough, because EXISTS may drop the query's columns and order.
func (s *engine) explain(ctx context.Context, tx *sql.Tx, queries map[string][]any) (named []relation, err error) {
	explain, unused := "EXPLAIN FORMAT=TRADITIONAL ", "SELECT EXISTS (%s\n) FROM DUAL WHERE FALSE"
	if s.mariaDB {
		explain, unused = "EXPLAIN EXTENDED ", "WITH unused AS (SELECT EXISTS (%s\n) AS e) SELECT 1"
	}
	for query, args := range queries {
		for _, text := range []string{query, fmt.Sprintf(unused, strings.TrimRight(query, "; \t\r\n"))} {
			_, err := lend.Texts(ctx, tx, explain+text, args...)
			if code(err) == 1345 { // lacking privileges for an underlying table
				return nil, fmt.Errorf("the account needs SHOW VIEW, and SELECT on the tables of the view: %w", err)
			}
			if err != nil {
				break // not a SELECT
			}
			warnings, err := lend.Texts(ctx, tx, "SHOW WARNINGS")
			if err != nil {
				return nil, err
			}
			for _, warning := range warnings { // level, code, message
				named = append(named, relationsIn(warning[2])...)
			}
		}
	}
	return named, nil
}

// baseTables replaces each view by the tables that it reads, and omits the server's own tables.
func baseTables(ctx context.Context, tx *sql.Tx, named []relation) (base []relation, err error) {
	for i := 0; i < len(named); i++ {
		r := named[i]
		if slices.Contains(named[:i], r) || slices.Contains(systemDatabases, r.database) {
			continue
		}
		found, err := lend.Texts(ctx, tx, describeKind, r.database, r.name)
		if err != nil {
			return nil, err
		}
		if len(found) == 0 {
			continue
		}
		if found[0][2] != "VIEW" {
			base = append(base, relation{found[0][0], found[0][1]})
			continue
		}
		definitions, err := lend.Texts(ctx, tx, describeView, r.database, r.name)
		if err != nil {
			return nil, err
		}
		for _, definition := range definitions {
			named = append(named, relationsIn(definition[0])...)
		}
	}
	return base, nil
}

// A printed name has double quotes with ANSI_QUOTES, and may have none if sql_quote_show_create is off.
const (
	quotedName  = "`(?:[^`]|``)+`" + `|"(?:[^"]|"")+"`
	printedName = `(` + quotedName + `|[\w$[:^ascii:]]+)`
)

// printedRelation matches a relation in a query that the server has printed, which has "join" in place of each comma between tables. It
// also matches other names and strings, because those may contain what looks like a relation.
var printedRelation = regexp.MustCompile(`(?:from|join)[ (]+` + printedName + `\.` + printedName + `|` + quotedName + `|'(?:[^'\\]|\\.)*'`)

func relationsIn(query string) (list []relation) {
	for _, match := range printedRelation.FindAllStringSubmatch(query, -1) {
		if match[1] != "" {
			list = append(list, relation{unquote(strings.Trim(match[1], `"`)), unquote(strings.Trim(match[2], `"`))})
		}
	}
	return list
}
