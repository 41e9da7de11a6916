package upgrade

import (
	"context"
	"encoding/json"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/app"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// definitions are queries for all that defines the tables. The order of PostgreSQL's columns has no effect, and is left out.
var definitions = map[string][]string{
	"sqlite": {
		`SELECT t.name, t.wr, t.strict, c.* FROM pragma_table_list t, pragma_table_info(t.name) c WHERE t.name NOT LIKE 'sqlite%'`,
		`SELECT tbl_name, name, sql FROM sqlite_schema WHERE type = 'index'`,
	},
	"postgres": {
		`SELECT table_name, column_name, data_type, collation_name, is_nullable, column_default, identity_generation
		FROM information_schema.columns WHERE table_schema = 'public'`,
		`SELECT indexdef FROM pg_indexes WHERE schemaname = 'public'`,
		`SELECT conname, pg_get_constraintdef(oid) FROM pg_constraint WHERE connamespace = 'public'::regnamespace AND contype <> 'n'`,
		`SELECT relname, reloptions::text FROM pg_class WHERE relnamespace = 'public'::regnamespace`,
		`SELECT proname FROM pg_proc WHERE pronamespace = 'public'::regnamespace`,
	},
	"mysql": {
		`SELECT table_name, ordinal_position, column_name, column_type, collation_name, is_nullable, column_default, extra
		FROM information_schema.columns WHERE table_schema = DATABASE()`,
		`SELECT table_name, index_name, non_unique, seq_in_index, column_name FROM information_schema.statistics WHERE table_schema = DATABASE()`,
		`SELECT check_clause FROM information_schema.check_constraints WHERE constraint_schema = DATABASE()`,
		`SELECT routine_name FROM information_schema.routines WHERE routine_schema = DATABASE()`,
	},
}

func checkSameSchema(t *testing.T, got, want *database) {
	t.Helper()
	describe := func(db *database) (lines []string) {
		for _, query := range definitions[db.dialect] {
			for _, row := range db.rows(t, query) {
				lines = append(lines, strings.Join(strings.Fields(fmt.Sprintln(row...)), " "))
			}
		}
		return lines
	}
	for _, line := range difference(describe(want), describe(got)) {
		t.Errorf("the schema differs: %s", line)
	}
}

func TestU2_UpgradedSchemaEqualsANewOne(t *testing.T) {
	onEachDatabase(t, func(t *testing.T, db *database) {
		format1.load(t, db)
		check(t, openStore(t.Context(), db))
		installed := newDatabase(t, db.dialect)
		check(t, openStore(t.Context(), installed))
		checkSameSchema(t, db, installed)
	})
}

func TestManualHasTheNumberOfTables(t *testing.T) {
	page, err := os.ReadFile("../../../docs/guide/existing-applications.md")
	check(t, err)
	stated := regexp.MustCompile(`(\d+) tables named \S+ on PostgreSQL, .*? and (\d+) on SQLite and MySQL`).FindStringSubmatch(string(page))
	if stated == nil {
		t.Fatal("the guide to existing applications no longer says how many tables Lockstep adds")
	}
	counts := map[string]struct{ query, stated string }{
		"postgres": {`SELECT tablename FROM pg_tables WHERE schemaname = 'public'`, stated[1]},
		"sqlite":   {`SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT LIKE 'sqlite%'`, stated[2]},
		"mysql":    {`SELECT table_name FROM information_schema.tables WHERE table_schema = DATABASE()`, stated[2]},
	}
	onEachDatabase(t, func(t *testing.T, db *database) {
		check(t, openStore(t.Context(), db))
		count := counts[db.dialect]
		if tables := db.rows(t, count.query); strconv.Itoa(len(tables)) != count.stated {
			t.Errorf("the manual says %s tables, and there are %d: %s", count.stated, len(tables), tables)
		}
	})
}

func TestU2_StoreWithAPrefixIsUpgradedAndOthersStayAsTheyAre(t *testing.T) {
	onEachDatabase(t, func(t *testing.T, db *database) {
		dump, err := os.ReadFile(format1.dumpFile(db))
		check(t, err)
		db.exec(t, string(dump))
		db.exec(t, strings.ReplaceAll(string(dump), "lockstep_", "lockstep_shop_"))
		var store app.Database
		switch db.dialect {
		case "sqlite":
			store, err = sqlite.Open(t.Context(), db.dsn, sqlite.Config{Prefix: "lockstep_shop_"})
		case "postgres":
			store, err = postgres.Open(t.Context(), db.dsn, postgres.Config{Prefix: "lockstep_shop_"})
		case "mysql":
			store, err = mysql.Open(t.Context(), db.dsn, mysql.Config{Prefix: "lockstep_shop_"})
		}
		check(t, err)
		check(t, store.Close())
		tables := db.tables(t)
		if !slices.Contains(tables, "lockstep_shop_runs") || slices.Contains(tables, "lockstep_runs") {
			t.Errorf("tables: %v", tables)
		}
		equal(t, "states", db.texts(t, "SELECT state FROM lockstep_shop_instances ORDER BY id"), db.texts(t, "SELECT state FROM lockstep_instances ORDER BY id"))
	})
}

// The servers index 191 bytes of the kind, and format 1 had no limit.
func TestU2_LongKindOfADeadLetterIsKept(t *testing.T) {
	onEachDatabase(t, func(t *testing.T, db *database) {
		format1.load(t, db)
		kind := strings.Repeat("Größe ", 600)
		db.exec(t, "UPDATE lockstep_dead_letters SET error_kind = '"+kind+"'")
		check(t, openStore(t.Context(), db))
		row := db.rows(t, "SELECT error_kind, error_text FROM lockstep_dead_letters")[0]
		if !strings.HasPrefix(kind, fmt.Sprint(row[0])) || !strings.Contains(fmt.Sprint(row...), kind) {
			t.Errorf("kind %q, text %q", row[0], row[1])
		}
	})
}

func TestU5_UnknownSchemaIsRefusedAndUnchanged(t *testing.T) {
	for name, c := range map[string]struct {
		release      release
		change, want string
	}{
		"missing table":   {format2, "DROP TABLE lockstep_paused", "table lockstep_paused is missing"},
		"missing column":  {format2, "ALTER TABLE lockstep_sends DROP COLUMN tries", "table lockstep_sends lacks the column tries"},
		"missing index":   {format2, "DROP INDEX lockstep_instances_actor", "lacks the index lockstep_instances_actor"},
		"required column": {format2, "DELETE FROM lockstep_reports; ALTER TABLE lockstep_reports ADD COLUMN owner BIGINT NOT NULL", "has the unknown column owner"},
		"no versions":     {format1, "DROP TABLE lockstep_schema_migrations", "have version 0"},
		"between formats": {format1, "ALTER TABLE lockstep_sends ADD COLUMN tries BIGINT", "Compared with format 1: table lockstep_sends has the unknown column tries"},
		"before format 1": {format1, "DELETE FROM lockstep_schema_migrations WHERE version > 1", "have version 1"},
		"foreign table":   {release{}, "CREATE TABLE lockstep_messages (sender TEXT)", "table lockstep_messages"},
	} {
		t.Run(name, func(t *testing.T) {
			onEachDatabase(t, func(t *testing.T, db *database) {
				if c.release.format > 0 {
					c.release.load(t, db)
				}
				change := c.change
				if db.dialect == "mysql" && strings.HasPrefix(change, "DROP INDEX") {
					change += " ON lockstep_instances"
				}
				db.exec(t, strings.ReplaceAll(change, "BIGINT", "INTEGER"))
				checkRefusal(t, t.Context(), db, c.want)
			})
		})
	}
}

// checkRefusal checks that Open fails with a text and changes nothing.
func checkRefusal(t *testing.T, ctx context.Context, db *database, want string) {
	t.Helper()
	before := db.contents(t)
	if err := openStore(ctx, db); err == nil || !strings.Contains(err.Error(), want) {
		t.Errorf("got %v, want an error with %q", err, want)
	}
	for _, line := range difference(before, db.contents(t)) {
		t.Errorf("the database has changed: %s", line)
	}
}

func TestU3_UpgradeThatCannotBeginLeavesFormat1(t *testing.T) {
	onEachDatabase(t, func(t *testing.T, db *database) {
		format1.load(t, db)
		switch db.dialect {
		case "sqlite":
			db.exec(t, "CREATE VIEW lockstep_format1_ready AS SELECT 1")
		case "postgres":
			db.exec(t, "CREATE VIEW waiting AS SELECT queue FROM lockstep_ready")
		case "mysql":
			db.openAs(t, "SELECT, INSERT, UPDATE, DELETE")
		}
		checkRefusal(t, t.Context(), db, "the old release can use it")
	})
}

// Without a process lock, only time shows that a process is dead.
func TestU3_UpgradeWaitsUntilAHeartbeatIsStale(t *testing.T) {
	onEachDatabase(t, func(t *testing.T, db *database) {
		format1.load(t, db)
		if db.dialect == "sqlite" {
			db.exec(t, "UPDATE lockstep_processes SET locked = 0")
		}
		db.exec(t, "UPDATE lockstep_processes SET kind = 'owner'")
		checkRefusal(t, t.Context(), db, "may be running")

		beat := time.Now().Add(-58 * time.Second)
		db.exec(t, fmt.Sprint("UPDATE lockstep_processes SET kind = 'runtime', beat_at = ", beat.UnixMicro()))
		check(t, openStore(t.Context(), db))
		if silence := time.Since(beat); silence < time.Minute {
			t.Errorf("the database was upgraded %v after a heartbeat", silence)
		}
	})
}

// The next release is this code with one more migration.
func TestU4_LastReleaseWorksAfterAnAdditiveMigration(t *testing.T) {
	next, previous := buildWithMigration(t), lastRelease.build(t)
	onEachDatabase(t, func(t *testing.T, db *database) {
		lastRelease.load(t, db)
		w := findWork(t, lastRelease, db)
		for range 2 {
			if out, err := exec.CommandContext(t.Context(), next, db.dialect, db.dsn).CombinedOutput(); err != nil {
				t.Fatalf("%v\n%s", err, out)
			}
		}
		equal(t, "rows of the new table", db.texts(t, "SELECT count(*) FROM lockstep_future"), []string{"0"})
		equal(t, "values of the new column", db.texts(t, "SELECT DISTINCT future FROM lockstep_messages"), []string{"7"})
		w.open(t)
		w.complete(t, func(t *testing.T) { start(t, previous, "work", db).await(t, "open") })
	})
}

// buildWithMigration returns a program that opens a database. Its drivers have a migration that adds a table and a column.
func buildWithMigration(t *testing.T) string {
	folder, overlay := t.TempDir(), map[string]string{}
	add := func(name, text string) {
		name, err := filepath.Abs(name)
		check(t, err)
		overlay[name] = filepath.Join(folder, strconv.Itoa(len(overlay)))
		check(t, os.WriteFile(overlay[name], []byte(text), 0o600))
	}
	for driver, prefix := range map[string]string{"sqlite": "lockstep_", "postgres": "lockstep.lockstep_", "mysql": "lockstep_"} {
		add("../../../runtime/store/"+driver+"/migrations/9999_future.sql", "CREATE TABLE IF NOT EXISTS "+prefix+"future (\n\tid INTEGER NOT NULL PRIMARY KEY\n);\n"+
			"ALTER TABLE "+prefix+"messages ADD COLUMN future INTEGER NOT NULL DEFAULT 7;\n")
	}
	add("testdata/next/main.go", `package main
		import ("context"; "log"; "os"; "github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/app")
		func main() { if _, err := app.OpenDatabase(context.Background(), os.Args[1], os.Args[2]); err != nil { log.Fatal(err) } }`)
	text, err := json.Marshal(map[string]any{"Replace": overlay})
	check(t, err)
	file, program := filepath.Join(folder, "overlay.json"), filepath.Join(folder, "next.exe")
	check(t, os.WriteFile(file, text, 0o600))
	if out, err := exec.Command("go", "build", "-ldflags=-w", "-overlay", file, "-o", program, "./testdata/next").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	return program
}

// The full run has a million messages of 100,000 actors, and logs how long their upgrade takes.
func TestU3_ManyMessagesAreUpgradedInBoundedMemory(t *testing.T) {
	digits := 4
	if full {
		digits = 6
	}
	for _, dialect := range []string{"sqlite", "postgres", "mysql"} {
		t.Run(dialect, func(t *testing.T) {
			few, many := upgradeMessages(t, dialect, digits-1), upgradeMessages(t, dialect, digits)
			if many > 2*few {
				t.Errorf("ten times the messages need %d kB instead of %d", many, few)
			}
		})
	}
}

var progress = regexp.MustCompile(`step=\d+ of=\d+ doing="add columns to the messages"`)

// upgradeMessages upgrades 10^digits more messages in another process, and returns its peak memory in kB, or 0 if that is unknown.
func upgradeMessages(t *testing.T, dialect string, digits int) int {
	db := newDatabase(t, dialect)
	format1.load(t, db)
	db.addMessages(t, digits)
	const count = "SELECT count(*) FROM lockstep_messages m JOIN lockstep_instances i ON i.id = m.instance_id"
	before := db.texts(t, count)
	began := time.Now()
	out, err := childCommand(t, db, -1).CombinedOutput()
	if err != nil || !progress.Match(out) {
		t.Fatalf("%v, and the log:\n%s", err, out)
	}
	t.Logf("%s messages: %v, %s", before[0], time.Since(began).Round(time.Millisecond), peakMemory.Find(out))
	equal(t, "messages", db.texts(t, count), before)
	equal(t, "waiting actors", db.texts(t, "SELECT count(*) FROM lockstep_ready r JOIN lockstep_instances i ON i.id = r.instance_id "+
		"JOIN lockstep_messages m ON m.id = i.head_id WHERE i.actor_type = 'bulk' AND m.status = 'live'"), []string{"1" + strings.Repeat("0", digits-1)})
	var kB int
	if match := peakMemory.FindSubmatch(out); match != nil {
		kB, _ = strconv.Atoi(string(match[1]))
	}
	return kB
}

// addMessages adds 10^digits messages in format 1. Each actor has nine that are completed, and one that waits.
func (db *database) addMessages(t *testing.T, digits int) {
	var tables, parts []string
	for i := range digits - 1 {
		tables, parts = append(tables, fmt.Sprint("digits d", i)), append(parts, fmt.Sprintf("d%d.n", i))
	}
	from := strings.Join(tables, ", ")
	actor := "concat('00000000-0000-7000-8000-00000-', " + strings.Join(parts, ", ") + ")"
	document := "'\"" + strings.Repeat("x", 200) + "\"'"
	previous, noPrevious := ", previous", ", ''"
	if db.dialect == "postgres" {
		previous, noPrevious = "", ""
	}
	db.exec(t, `CREATE TABLE digits (n INTEGER);
		INSERT INTO digits VALUES (0), (1), (2), (3), (4), (5), (6), (7), (8), (9);
		INSERT INTO lockstep_instances (id, actor_type, actor_id, head_sequence, next_sequence, created_at, last_used_at, state)
		SELECT `+actor+`, 'bulk', `+actor+`, 10, 11, 1, 1, `+document+` FROM `+from+`;
		INSERT INTO lockstep_messages (id, instance_id, sequence, operation, arguments, origin, idempotency_key, attempts, max_attempts,
			enqueued_at, available_at, finished_at, status`+previous+`)
		SELECT concat(i.id, d.n), i.id, d.n + 1, 'add', `+document+`, 'client', concat('key', d.n), 0, 5,
			1, 1, CASE WHEN d.n < 9 THEN 2 END, CASE WHEN d.n < 9 THEN 'completed' ELSE 'live' END`+noPrevious+`
		FROM lockstep_instances i CROSS JOIN digits d WHERE i.actor_type = 'bulk';
		INSERT INTO lockstep_ready (instance_id, sequence, message_id, actor_type, due_at)
		SELECT id, 10, concat(id, 9), 'bulk', 1 FROM lockstep_instances WHERE actor_type = 'bulk'`)
}
