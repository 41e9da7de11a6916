package upgrade

import (
	"flag"
	"fmt"
	"os"
	"os/exec"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode/utf8"
)

var write = flag.Bool("write", false, "write testdata/*.sql with the code of the releases")

func TestWriteDumps(t *testing.T) {
	if !*write {
		t.Skip("needs the flag -write")
	}
	for _, r := range releases {
		t.Run(r.name, func(t *testing.T) {
			program := r.build(t)
			onEachDatabase(t, func(t *testing.T, db *database) {
				r.startStoring(t, program, db).hangAndKill(t)
				db.pass(t, 3650*day) // the work is due by any clock that reads the dump
				// Host names and stacks describe the machine that wrote the dump.
				db.exec(t, "UPDATE lockstep_processes SET host = 'example'; UPDATE lockstep_dead_letters SET stack = 'main.add' WHERE stack <> ''")
				header := fmt.Sprintf("-- Format %d, as testdata/app of commit %s has left it. Written by TestWriteDumps; do not edit.\n", r.format, r.commit)
				check(t, os.WriteFile(r.dumpFile(db), []byte(header+db.dump(t)), 0o644))
			})
		})
	}
}

func (r release) dumpFile(db *database) string {
	return "testdata/" + r.name + "." + db.dialect + ".sql"
}

// dump returns the statements that create a copy of the database. Triggers come last, so that loading the rows runs none.
func (db *database) dump(t *testing.T) string {
	var statements []string
	switch db.dialect {
	case "postgres":
		return db.dumpPostgres(t)
	case "sqlite":
		statements = slices.Concat(
			[]string{"PRAGMA auto_vacuum = " + db.texts(t, "PRAGMA auto_vacuum")[0], "BEGIN"},
			db.texts(t, "SELECT sql FROM sqlite_schema WHERE type <> 'trigger' AND name NOT LIKE 'sqlite%' ORDER BY type DESC, name"),
			db.inserts(t, db.tables(t)),
			db.texts(t, "SELECT sql FROM sqlite_schema WHERE type = 'trigger' ORDER BY name"),
			[]string{"COMMIT"})
	case "mysql":
		statements = slices.Concat(
			db.showCreate(t, "TABLE", 1, db.tables(t)),
			[]string{"BEGIN"}, db.inserts(t, db.tables(t)), []string{"COMMIT"},
			db.showCreate(t, "PROCEDURE", 2, db.texts(t, "SELECT routine_name FROM information_schema.routines WHERE routine_schema = DATABASE() ORDER BY 1")),
			db.showCreate(t, "TRIGGER", 2, db.texts(t, "SELECT trigger_name FROM information_schema.triggers WHERE trigger_schema = DATABASE() ORDER BY 1")))
	}
	return strings.Join(statements, ";\n") + ";\n"
}

// forPsql matches the lines of pg_dump that are empty, comments, settings or commands of psql.
var forPsql = regexp.MustCompile(`(?m)^(--.*|SET .*|SELECT pg_catalog\.set_config.*|\\.*|)\n`)

func (db *database) dumpPostgres(t *testing.T) string {
	out, err := exec.CommandContext(t.Context(), "pg_dump", "--column-inserts", "--rows-per-insert=1000", "--no-owner", "--no-privileges", db.dsn).Output()
	check(t, err)
	return forPsql.ReplaceAllString(string(out), "")
}

// unportable matches the user of a definition, and MariaDB's names of checks, which MySQL wants to be unique in the whole database.
var unportable = regexp.MustCompile("DEFINER=`[^`]*`@`[^`]*` |CONSTRAINT `CONSTRAINT_\\d+` ")

// showCreate returns MySQL's definitions of objects, which are in a column of SHOW CREATE.
func (db *database) showCreate(t *testing.T, kind string, column int, names []string) (statements []string) {
	for _, name := range names {
		text := fmt.Sprint(db.rows(t, "SHOW CREATE "+kind+" "+name)[0][column])
		statements = append(statements, unportable.ReplaceAllString(text, ""))
	}
	return statements
}

// inserts returns a statement for each table that has rows.
func (db *database) inserts(t *testing.T, tables []string) (statements []string) {
	quote := `"`
	if db.dialect == "mysql" {
		quote = "`"
	}
	for _, table := range tables {
		columns := quote + strings.Join(db.columns(t, table), quote+", "+quote) + quote
		var rows []string
		for _, row := range db.rows(t, "SELECT "+columns+" FROM "+table) {
			var values []string
			for _, value := range row {
				values = append(values, db.literal(value))
			}
			rows = append(rows, "("+strings.Join(values, ", ")+")")
		}
		if len(rows) > 0 {
			slices.Sort(rows)
			statements = append(statements, fmt.Sprintf("INSERT INTO %s (%s) VALUES\n%s", table, columns, strings.Join(rows, ",\n")))
		}
	}
	return statements
}

func (db *database) literal(value any) string {
	text, isText := value.(string)
	switch {
	case value == nil:
		return "NULL"
	case !isText:
		return fmt.Sprint(value)
	case !utf8.ValidString(text):
		return fmt.Sprintf("x'%x'", text)
	case db.dialect == "mysql":
		text = strings.ReplaceAll(text, `\`, `\\`)
	}
	return "'" + strings.ReplaceAll(text, "'", "''") + "'"
}

// contents returns the columns and rows of all tables. It omits the rows of processes, which heartbeats change.
func (db *database) contents(t *testing.T) (lines []string) {
	tables := db.tables(t)
	for _, table := range tables {
		lines = append(lines, fmt.Sprint(table, db.columns(t, table)))
	}
	return append(lines, db.inserts(t, slices.DeleteFunc(tables, func(name string) bool { return name == "lockstep_processes" }))...)
}
