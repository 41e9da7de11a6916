package upgrade

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// laterRows stand for what a program stores between a backup and its restore, by table.
var laterRows = map[string]string{
	"lockstep_journal":      "(instance_id, revision, expires_at, entry) VALUES ('later', 1, 1, '{}')",
	"lockstep_paused":       "(instance_id, paused_at) VALUES ('later', 1)",
	"lockstep_queue_limits": "(queue, partition_key, full_at, stopped_until) VALUES ('work', '', 0, 9000000000000000)",
	"lockstep_writes":       "(id, digest, expires_at, result) VALUES ('later', '', 9000000000000000, 'null')",
}

// upgradeAndUse upgrades the database, and adds laterRows and a counter of keys.
func (db *database) upgradeAndUse(t *testing.T) {
	check(t, openStore(t.Context(), db))
	for table, row := range laterRows {
		db.exec(t, "INSERT INTO "+table+" "+row)
	}
	if db.dialect == "sqlite" {
		db.exec(t, "INSERT INTO lockstep_key_changes VALUES ('later', 1, '')")
	} else {
		db.exec(t, "INSERT INTO lockstep_key_changes VALUES ('later', 0, 1, '')")
	}
}

var dumpedTable = regexp.MustCompile("CREATE TABLE (?:public\\.|`)?(\\w+)")

// restoreOver loads the release's dump as pg_restore --clean and a file of mysqldump do: it replaces only the tables of the dump.
// It returns the other tables.
func (r release) restoreOver(t *testing.T, db *database) (leftovers []string) {
	dump, err := os.ReadFile(r.dumpFile(db))
	check(t, err)
	for _, match := range dumpedTable.FindAllSubmatch(dump, -1) {
		db.exec(t, fmt.Sprintf("DROP TABLE IF EXISTS %s", match[1]))
	}
	leftovers = db.tables(t)
	r.load(t, db)
	return leftovers
}

var suggestedDrop = regexp.MustCompile(`DROP TABLE IF EXISTS [^;]+;`)

// dropAsSuggested checks that Open refuses the database and suggests to drop exactly these tables. It runs the statements of the error.
func dropAsSuggested(t *testing.T, db *database, leftovers []string) {
	t.Helper()
	want := slices.DeleteFunc(db.tables(t), func(name string) bool { return slices.Contains(leftovers, name) })
	err := openStore(t.Context(), db)
	if err == nil {
		t.Fatalf("Open has adopted the tables %v", leftovers)
	}
	for _, statement := range suggestedDrop.FindAllString(err.Error(), -1) {
		db.exec(t, statement)
	}
	if got := db.tables(t); !slices.Equal(got, want) {
		t.Fatalf("after the statements of the error %q, the tables are %v, want %v", err, got, want)
	}
}

// checkLikeFirstUpgrade compares the database with one of format 1 that was upgraded once.
func checkLikeFirstUpgrade(t *testing.T, db *database) {
	t.Helper()
	once := newDatabase(t, db.dialect)
	format1.load(t, once)
	check(t, openStore(t.Context(), once))
	checkSameSchema(t, db, once)
	tables := slices.DeleteFunc(once.tables(t), func(name string) bool { return strings.HasSuffix(name, "schema_migrations") })
	for _, line := range difference(once.inserts(t, tables), db.inserts(t, tables)) {
		t.Errorf("the rows differ: %s", line)
	}
}

func TestU8_UpgradeRefusesTablesThatARestoreHasLeft(t *testing.T) {
	t.Parallel()
	onEachDatabase(t, func(t *testing.T, db *database) {
		format1.load(t, db)
		db.upgradeAndUse(t)
		leftovers := format1.restoreOver(t, db)
		checkRefusal(t, t.Context(), db, "lockstep_paused")

		// A process was killed after it had marked the database for the upgrade.
		const versions = "SELECT version FROM lockstep_schema_migrations ORDER BY 1"
		before := db.texts(t, versions)
		others := strings.Join(db.columns(t, "lockstep_schema_migrations")[1:], ", ")
		db.exec(t, "INSERT INTO lockstep_schema_migrations SELECT 10000, "+others+" FROM lockstep_schema_migrations WHERE version = 1")
		dropAsSuggested(t, db, leftovers)
		equal(t, "versions", db.texts(t, versions), before)

		check(t, openStore(t.Context(), db))
		checkLikeFirstUpgrade(t, db)
	})
}

func TestU8_BackupOf05OverMigration4NamesTheTableOfKeys(t *testing.T) {
	t.Parallel()
	onEachDatabase(t, func(t *testing.T, db *database) {
		release05.load(t, db)
		db.upgradeAndUse(t)
		db.exec(t, "DELETE FROM lockstep_additive_schema_migrations WHERE version = 4")
		dropAsSuggested(t, db, []string{"lockstep_key_changes"})
		check(t, openStore(t.Context(), db))
	})
}

// The backup is from before migration 3. A later migration meets this state if its backup has the table of additive versions.
func TestU8_MigrationRefusesATableThatARestoreHasLeft(t *testing.T) {
	t.Parallel()
	onEachDatabase(t, func(t *testing.T, db *database) {
		format2.load(t, db)
		db.upgradeAndUse(t)
		db.exec(t, "DELETE FROM lockstep_additive_schema_migrations")
		checkRefusal(t, t.Context(), db, "lockstep_writes")
		dropAsSuggested(t, db, []string{"lockstep_writes", "lockstep_key_changes"})
		check(t, openStore(t.Context(), db))
		equal(t, "keys of writes", db.texts(t, "SELECT id FROM lockstep_writes"), nil)
	})
}

// Release 8a89a38 begins the upgrade in spite of such tables. Only MySQL keeps the steps before the one that fails.
func TestU8_UpgradeThatIsStuckOnLeftoversIsCompleted(t *testing.T) {
	t.Parallel()
	program := migration3.build(t)
	for name, operator := range map[string]func(*testing.T, *database){
		"untouched":            func(*testing.T, *database) {},
		"with a dropped table": func(t *testing.T, db *database) { db.exec(t, "DROP TABLE lockstep_paused") },
		"restored again":       func(t *testing.T, db *database) { dropAsSuggested(t, db, format1.restoreOver(t, db)) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			db := newDatabase(t, "mysql")
			format1.load(t, db)
			db.upgradeAndUse(t)
			format1.restoreOver(t, db)
			if start(t, program, "work", db).output.Scan() {
				t.Fatal("the release has opened the database")
			}
			equal(t, "the version", db.texts(t, "SELECT max(version) FROM lockstep_schema_migrations"), []string{"10027"})

			operator(t, db)
			check(t, openStore(t.Context(), db))
			checkLikeFirstUpgrade(t, db)
		})
	}
}

// The store has the prefix of another program's table, and a release has begun the upgrade in spite of it.
func TestU8_UnfinishedUpgradeKeepsTheTableOfAnotherProgram(t *testing.T) {
	t.Parallel()
	db := newDatabase(t, "mysql")
	format1.load(t, db)
	check(t, openStore(t.Context(), db))
	db.exec(t, `DROP TABLE lockstep_runs; CREATE TABLE lockstep_runs (runner TEXT); INSERT INTO lockstep_runs VALUES ('Ann');
		INSERT INTO lockstep_schema_migrations (version, identity, installation, installed_at) VALUES (10033, 'lockstep-go/mysql', '', 0)`)
	if err := openStore(t.Context(), db); err == nil || !strings.Contains(err.Error(), "table lockstep_runs lacks the column") {
		t.Errorf("got %v, want an error about lockstep_runs", err)
	}
	equal(t, "its rows", db.texts(t, "SELECT * FROM lockstep_runs"), []string{"Ann"})
}
