package generate

import (
	"cmp"
	"database/sql"
	"errors"
	"maps"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/storetest"
)

const musicTables = `
	CREATE TABLE "Artist" ("ArtistId" integer PRIMARY KEY, "FirstName" text NOT NULL, "LastName" text NOT NULL, api_token text);
	CREATE TABLE "Album" ("AlbumId" integer PRIMARY KEY, "Title" varchar(160) NOT NULL, "ArtistId" integer NOT NULL REFERENCES "Artist");
	CREATE TABLE "Track" ("TrackId" integer PRIMARY KEY, "Name" text NOT NULL, "AlbumId" integer REFERENCES "Album",
		"Unit Price" numeric(10, 2) NOT NULL, "Lyrics" text, "Cover" bytea);
	INSERT INTO "Track" VALUES (1, 'One', NULL, 1, 'a` + "\n" + `b', NULL);`

// withSQLite gives the application a database at its default address.
func (f folder) withSQLite(script string) folder {
	f.t.Setenv("DATABASE_URL", "")
	must(f.t, os.Mkdir(filepath.Join(f.path, "data"), 0o777))
	runScript(f.t, "sqlite", filepath.Join(f.path, "data", "app.db"), "PRAGMA journal_mode = WAL;"+script)
	return f
}

func (f folder) withPostgres(script string) folder {
	server := cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres")
	address, err := url.Parse(server)
	must(f.t, err)
	address.Path = storetest.Empty(f.t, "pgx", server, "generate")
	f.t.Setenv("DATABASE_URL", address.String())
	runScript(f.t, "pgx", address.String(), script)
	return f
}

func runScript(t *testing.T, driver, address, script string) {
	db, err := sql.Open(driver, address)
	must(t, err)
	_, err = db.Exec(script)
	must(t, errors.Join(err, db.Close()))
}

func onBothDatabases(t *testing.T, script string, test func(*testing.T, folder)) {
	t.Run("SQLite", func(t *testing.T) { test(t, newFolder(t).withSQLite(script)) })
	t.Run("PostgreSQL", func(t *testing.T) { test(t, newFolder(t).withPostgres(script)) })
}

// adopt is generate outside of a bubble, whose clock a database does not follow.
func (f folder) adopt(line string) string {
	f.t.Helper()
	var out strings.Builder
	must(f.t, f.run(line, &out))
	return out.String()
}

// wantWords ignores how much space stands between words.
func wantWords(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(strings.Join(strings.Fields(text), " "), part) {
			t.Errorf("%s is not in:\n%s", part, text)
		}
	}
}

func TestExistingTableGetsAScreenWithoutAMigration(t *testing.T) {
	onBothDatabases(t, musicTables, func(t *testing.T, f folder) {
		before := f.files() // with the SQLite file
		wantWords(t, f.adopt("--shared --table track tracks"), "Cover is left out", "the Title of all rows of Album")
		changed := f.files()
		maps.DeleteFunc(changed, func(name, content string) bool { old, existed := before[name]; return existed && old == content })

		want := recordOf("tracks") + filesOf("tracks") + " main.go testdata/tables.sql"
		if got := strings.Join(slices.Sorted(maps.Keys(changed)), " "); got != want {
			t.Errorf("changed %s, want %s", got, want)
		}
		wantWords(t, changed["features/tracks/tracks.go"], `db:"TrackId" fieldtag:"key"`, `db:"\"Unit Price\""`, "in.UnitPrice.Fits(10, 2)", `KeyColumn: "AlbumId"`)
		wantWords(t, changed["features/tracks/tracks.templ"], `@ui.TextArea("Lyrics"`, `@ui.TextField("Name"`)
	})
}

func TestTablesThatShareAReferredOneDefineItOnce(t *testing.T) {
	onBothDatabases(t, musicTables, func(t *testing.T, f folder) {
		wantWords(t, f.adopt("--admin --page --table Album records"), "the FirstName and LastName of all rows of Artist")
		f.adopt("--admin --table Track tracks --under album")
		f.adopt("--admin --table Artist artists")
		if got := strings.Join(definedTables([]byte(f.files()[definitionsFile])), " "); got != "Artist Album Track" {
			t.Errorf("the tests get the tables %s", got)
		}
		wantWords(t, f.files()["features/tracks/tracks.go"], `resource.UnderPage("album_id", "/records/{record_id}")`)
		f.refuses("--admin --table Album albums --under artist", "give that table a screen with --page first")
		f.refuses("--admin reviews record:references", "cannot refer to Album")
		f.refuses("--admin reviews track:references", "cannot refer to Track")
	})
}

func TestSecretIsLeftOutUnlessItIsNamed(t *testing.T) {
	f := newFolder(t).withSQLite(musicTables)
	wantWords(t, f.adopt("--shared --table Artist artists"), "api_token is left out, because it looks like a secret")
	f.adopt("--admin --table Artist accounts FirstName LastName api_token")
	if files := f.files(); strings.Contains(files["features/artists/artists.go"], "api_token") || !strings.Contains(files["features/accounts/accounts.go"], "api_token") {
		t.Errorf("the files are:\n%s\n%s", files["features/artists/artists.go"], files["features/accounts/accounts.go"])
	}
}

func TestScreenThatLacksARequiredColumnOffersNoAdd(t *testing.T) {
	f := newFolder(t).withSQLite(musicTables)
	wantWords(t, f.adopt("--shared --table Track tracks Name"), "Users cannot add tracks, because a new row needs what the form lacks: Unit Price.")
	if files := f.files(); strings.Contains(files["features/tracks/tracks.go"], "Insert(") || strings.Contains(files["features/tracks/tracks.templ"], "AddButton") {
		t.Errorf("the files are:\n%s\n%s", files["features/tracks/tracks.go"], files["features/tracks/tracks.templ"])
	}
}

func TestTableThatNoScreenCanServeIsRefusedWithItsCause(t *testing.T) {
	const tables = musicTables + `
		CREATE TABLE pairs (a integer, b integer, PRIMARY KEY (a, b));
		CREATE TABLE heap (a integer);
		CREATE TABLE days (day date PRIMARY KEY);
		CREATE TABLE diaries (id integer PRIMARY KEY, "Owner" text, name text);
		CREATE TABLE entries (id integer PRIMARY KEY, diary_id integer REFERENCES diaries);
		CREATE TABLE resets (token text PRIMARY KEY);
		CREATE TABLE "a/b" (id integer PRIMARY KEY);
		CREATE TABLE lockstep_things (id integer PRIMARY KEY);
		CREATE VIEW names AS SELECT "Name" FROM "Track";`
	onBothDatabases(t, tables, func(t *testing.T, f folder) {
		for line, want := range map[string]string{
			"--table Track tracks":                      "needs --shared or --admin",
			"--team --table Track tracks":               "belong to no user or team",
			"--shared --table Track":                    "--shared --table Track tracks",
			"--shared --table Tracks tracks":            "write --table Track",
			"--shared --table nothing tracks":           "it has Album, Artist, Track,",
			"--shared --table Track tracks Nmae":        "write Name",
			"--shared --table Track tracks unit_price":  "write 'Unit Price'",
			"--shared --table Track tracks Name:string": "whose type the database knows",
			"--shared --table Track tracks --under x":   "which has album",
			"--shared --table pairs pairs":              "several columns (a, b)",
			"--shared --table heap heaps":               "no primary key",
			"--shared --table days days":                `the type "date"`,
			"--shared --table diaries diaries":          "use --admin",
			"--shared --table resets resets":            "looks like a secret",
			"--shared --table a/b things":               "cannot follow",
			"--admin --table lockstep_things things":    "belongs to Lockstep",
			"--shared --table names names":              "names is a view",
		} {
			f.refuses(line, want)
		}
		wantWords(t, f.adopt("--shared --table entries entries"), "diary_id has no combobox")
		f.refuses("diaries name:string", "already has the table diaries")
	})
}

func TestSQLiteTableThatWouldLoseOrRefuseRowsIsRefused(t *testing.T) {
	f := newFolder(t).withSQLite(`
		CREATE TABLE tags (id integer PRIMARY KEY, name text UNIQUE ON CONFLICT REPLACE);
		CREATE TABLE codes (id integer PRIMARY KEY, name text, UNIQUE (name) on conflict ignore);
		CREATE TABLE items (id integer PRIMARY KEY, old_id integer REFERENCES gone (id));
		CREATE TABLE parts (id integer PRIMARY KEY, old_id integer REFERENCES items (old_id));
		CREATE TABLE rules (id integer PRIMARY KEY, name text DEFAULT 'on conflict ignore' /* ON CONFLICT REPLACE */)`)
	f.refuses("--shared --table tags tags", "tags has ON CONFLICT REPLACE")
	f.refuses("--shared --table codes codes", "codes has ON CONFLICT IGNORE")
	f.refuses("--shared --table items items", "no such table: main.gone")
	f.refuses("--shared --table parts parts", "foreign key mismatch")
	f.adopt("--shared --table rules rules")
}

func TestSQLiteTimeInAnotherFormatIsOnlyShown(t *testing.T) {
	f := newFolder(t).withSQLite(`
		CREATE TABLE visits (id integer PRIMARY KEY, zoned datetime, millis datetime, dotted date, plain datetime, day date, updated_at datetime NOT NULL);
		INSERT INTO visits VALUES (1, '2026-01-02T03:04:05.678+02:00', 1767322000000, '02.01.2026', '2026-01-02 03:04:05.678', '2026-01-02', 1767322000000),
			(2, NULL, NULL, NULL, '', NULL, 1767322000000)`)
	wantWords(t, f.adopt("--shared --table visits visits"), "zoned is only shown, because an edit would not keep the format",
		"millis is only shown", "dotted is only shown", "a new row needs what the form lacks: updated_at")
	wantWords(t, f.files()["features/visits/visits.templ"], `ReadOnlyField("Zoned"`, `ReadOnlyField("Millis (UTC)"`, `Field("Plain", "plain"`, `Field("Day", "day"`)
}

func TestOutputNamesTheSQLiteColumnsThatTurnTextsIntoNumbers(t *testing.T) {
	f := newFolder(t).withSQLite(`CREATE TABLE towns (id integer PRIMARY KEY, zip STRING(5), code uuid, name nvarchar(9), story clob, other)`)
	out := f.adopt("--shared --table towns towns")
	if wantWords(t, out, "zip refuses a text like 01234", "code refuses a text"); strings.Count(out, "refuses a text") != 2 {
		t.Errorf("the output names other columns too:\n%s", out)
	}
}

func TestAccountsOfTheApplicationGetNoScreen(t *testing.T) {
	var started strings.Builder
	started.WriteString(`CREATE TABLE lockstep_row_changes (n integer); CREATE TABLE goose_db_version AS SELECT 1 AS version_id;`)
	for _, name := range []string{"001_accounts", "002_notes"} {
		script, err := os.ReadFile(filepath.Join(todaysStarter, "migrations", name+".sql"))
		must(t, err)
		started.WriteString(string(script))
	}
	f := newFolder(t).withSQLite(started.String())
	f.refuses("--admin --table users people", "the application's accounts")
	f.refuses("--admin --table goose_db_version versions", "to goose")
	f.refuses("--admin --table notes memos", "by their column owner")
}

func TestDatabaseOnWhichTheApplicationCouldNotStartIsRefused(t *testing.T) {
	const line = "--shared --table Track tracks"
	newFolder(t).withSQLite(musicTables+`CREATE TABLE "Users" (id integer); CREATE TABLE notes (id integer)`).refuses(line, "taken there: notes, users")
	newFolder(t).withSQLite(musicTables+`CREATE TABLE goose_db_version AS SELECT 1 AS version_id`).refuses(line, "goose.WithTableName")
	newFolder(t).refuses(line, "no such SQLite file")
}

func TestApplicationWithItsOwnSchemaAdoptsTablesBesideTakenNames(t *testing.T) {
	f := newFolder(t).withPostgres(`CREATE SCHEMA myapp; CREATE FUNCTION fold(text) RETURNS text LANGUAGE sql RETURN 'mine'`)
	address := os.Getenv("DATABASE_URL")
	f.refuses("--shared --table orders orders", "would replace the functions or collations fold; give the application a schema")
	runScript(t, "pgx", address, `CREATE TABLE goose_db_version AS SELECT 1 AS version_id;
		CREATE TABLE users (id int PRIMARY KEY); CREATE TABLE notes (id int PRIMARY KEY);
		CREATE TABLE orders (id serial PRIMARY KEY, name text, user_id int REFERENCES users, note_id int REFERENCES notes)`)
	f.refuses("--shared --table orders orders", "notes, users; give the application a schema")

	t.Setenv("DATABASE_URL", withSearchPath(t, address, "myapp,public"))
	wantWords(t, f.adopt("--shared --table orders orders"), "hide public.notes, public.users")
	if code := f.files()["features/orders/orders.go"]; strings.Contains(code, "JOIN") {
		t.Errorf("the screen joins a hidden table:\n%s", code)
	}
	f.refuses("--admin --table notes memos", "the application's own table notes hides it")
	f.refuses("--admin --table sales.deals deals", "to the end of the search_path")

	runScript(t, "pgx", address, `CREATE TABLE myapp.lockstep_row_changes (); CREATE TABLE myapp.attempts (); CREATE TABLE myapp.users ();
		CREATE TABLE myapp.goose_db_version AS SELECT 1 AS version_id`)
	f.adopt("--admin --table orders purchases")
	f.refuses("--admin --table users people", "public.users can have no screen")
	t.Setenv("DATABASE_URL", withSearchPath(t, address, "public,myapp"))
	f.refuses("--admin --table orders sales", "put myapp first")
}

func withSearchPath(t *testing.T, address, path string) string {
	parsed, err := url.Parse(address)
	must(t, err)
	query := parsed.Query()
	query.Set("search_path", path)
	parsed.RawQuery = query.Encode()
	return parsed.String()
}

func TestErrorOfTheDatabaseHasNoPassword(t *testing.T) {
	f := newFolder(t).withPostgres("SELECT 1")
	address, err := url.Parse(os.Getenv("DATABASE_URL"))
	must(t, err)
	address.User = url.UserPassword("lockstep_unknown", "hunter2")
	for _, typed := range []string{address.String(), address.String() + "?sslmode=wrong"} {
		t.Setenv("DATABASE_URL", typed)
		err := Run(f.path, os.DirFS(filepath.Dir(todaysStarter)), strings.Fields("--shared --table a things"), nil)
		if err == nil || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("the error is %v", err)
		}
	}
}

func TestTypesOfPostgreSQLBecomeFields(t *testing.T) {
	f := newFolder(t).withPostgres(`
		CREATE DOMAIN year AS smallint CHECK (VALUE > 1900);
		CREATE TYPE rating AS ENUM ('G', 'PG-13');
		CREATE TABLE film (id uuid PRIMARY KEY DEFAULT gen_random_uuid(), title char(20) NOT NULL UNIQUE, made year, rating rating DEFAULT 'PG-13',
			shown timestamptz, age int GENERATED ALWAYS AS (2100 - made) STORED, n int GENERATED ALWAYS AS IDENTITY, words tsvector NOT NULL);
		CREATE TABLE sale (id int PRIMARY KEY) PARTITION BY RANGE (id);
		CREATE TABLE early_sale PARTITION OF sale FOR VALUES FROM (1) TO (9)`)
	wantWords(t, f.adopt("--shared --table film films"), "age is only shown", "n is only shown", "words is left out")
	wantWords(t, f.files()["features/films/films.go"], "Key: table.UUIDKey", `{ "words": "''", }`, `{ "film_title_key": "title", "year_check": "made", }`,
		"from -32,768 to 32,767", "Enter 1 to 20 characters.", `[]string{"G", "PG-13"}`, `Row{ Rating: "PG-13", }`,
		"title,line,padded,", `"utc,filter,sort,export" label:"Shown (UTC)"`)
	wantWords(t, f.files()["features/films/films.templ"], `@ui.ReadOnlyField("Age"`)
	wantWords(t, f.adopt("--shared --table sale sales"), "the highest one plus 1")
	f.refuses("--shared --table early_sale early_sales", "a partition of sale")
}
