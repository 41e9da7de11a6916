package main

import (
	"database/sql"
	"fmt"
	"log"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"example.com/myapp/internal/table"
	"example.com/myapp/internal/ui"
)

// bareDatabase has what migrate creates, without the application's tables.
type bareDatabase struct {
	t       *testing.T
	address string
	pool    *sql.DB
}

func openBareDatabase(t *testing.T, scripts ...string) bareDatabase {
	d := bareDatabase{t: t, address: emptyDatabase(t)}
	files := fstest.MapFS{}
	for i, script := range append([]string{"CREATE TABLE texts (name text, note text);"}, scripts...) {
		files[fmt.Sprintf("migrations/%d_test.sql", i+1)] = &fstest.MapFile{Data: []byte("-- +goose Up\n" + script)}
	}
	must(t, migrate(t.Context(), d.address, files))
	var err error
	d.pool, err = sql.Open(d.either("sqlite", "pgx"), d.address)
	must(t, err)
	t.Cleanup(func() { must(t, d.pool.Close()) })
	return d
}

func (d bareDatabase) either(onSQLite, onPostgres string) string {
	if isPostgres(d.address) {
		return onPostgres
	}
	return onSQLite
}

func (d bareDatabase) exec(statement string, args ...any) {
	d.t.Helper()
	_, err := d.pool.ExecContext(d.t.Context(), statement, args...)
	must(d.t, err)
}

// insert adds names that are separated by |.
func (d bareDatabase) insert(names string) {
	for name := range strings.SplitSeq(names, "|") {
		d.exec(`INSERT INTO texts (name) VALUES ($1)`, name)
	}
}

func (d bareDatabase) text(query string, args ...any) string {
	d.t.Helper()
	var text sql.NullString
	must(d.t, d.pool.QueryRowContext(d.t.Context(), query, args...).Scan(&text))
	return text.String
}

const namesForReader = `SELECT string_agg(name, '|' ORDER BY nullif(name, '') COLLATE reader NULLS LAST) FROM texts`

func TestCollationSortsAsAReaderExpects(t *testing.T) {
	t.Parallel()
	d := openBareDatabase(t)
	const names = "_x|(old)|0|0a|1a|007|7|８|10|apple|Apple|Äpple|apples|de la Cruz|Dean|Item 0 z|Item 2|item 3|Item 10|Item 10b|" +
		"Łukasz|Mueller|Muller|Müller|O'Hara|Öl|Oslo|Strasse|Straße|v1.0.9|v1.2|v1.10|Zoë|Ωμέγα|Москва|"
	d.insert(names)
	want(t, "order", d.text(namesForReader), names)
}

func TestCollationAndItsIndexesFollowTheLanguage(t *testing.T) {
	t.Parallel()
	d := openBareDatabase(t, `-- postgres: CREATE INDEX by_name ON texts (nullif(name, '') COLLATE reader DESC NULLS LAST);
		-- postgres: CREATE VIEW sorted AS SELECT name FROM texts ORDER BY name COLLATE reader;
		-- postgres: CREATE TABLE tags (name text COLLATE reader PRIMARY KEY);
		-- postgres: CREATE TABLE parts (name text) PARTITION BY LIST (name);
		-- postgres: CREATE TABLE part PARTITION OF parts DEFAULT;
		-- postgres: CREATE INDEX "Parts" ON parts (name COLLATE reader);`)
	if !isPostgres(d.address) {
		return // SQLite stores nothing of the collation
	}
	d.insert("Öl|Of|Z 10|Z 9")
	const indexes = ` FROM pg_index WHERE indisvalid AND indcollation[0] = to_regcollation('reader')`
	for language, order := range map[string]string{"sv": "Of|Z 9|Z 10|Öl", "de-u-co-phonebk": "Öl|Of|Z 9|Z 10", "de-AT": "Of|Öl|Z 9|Z 10"} {
		start := strings.Replace(table.CreateFold, "'"+ui.Language+"'", "'"+language+"'", 1)
		d.exec(start)
		want(t, language, d.text(namesForReader), order)
		want(t, "indexes", d.text(`SELECT count(*)`+indexes), "3")
		newest := d.text(`SELECT max(indexrelid)` + indexes)
		d.exec(start)
		want(t, "newest index after another start", d.text(`SELECT max(indexrelid)`+indexes), newest)
	}
}

func TestAlmostRightLineForPostgreSQLIsLogged(t *testing.T) {
	defer log.SetOutput(os.Stderr)
	for line, isLogged := range map[string]bool{"create index a ON b (c);": true, "CREATE INDEX a": true, "DROP INDEX a;": false, "a remark": false} {
		var logged strings.Builder
		log.SetOutput(&logged)
		warnOfSkippedLines(fstest.MapFS{"1_a.sql": {Data: []byte("-- postgres: " + line)}}, "1_a.sql")
		want(t, line, strings.Contains(logged.String(), "file=1_a.sql"), isLogged)
	}
}

func TestMigrationHasLinesForPostgreSQL(t *testing.T) {
	t.Parallel()
	d := openBareDatabase(t,
		"-- postgres: CREATE INDEX by_a ON texts (name COLLATE reader);\r\n-- postgres: CREATE INDEX by_b ON texts (name); -- why\r\n",
		"-- postgres: drop this later;\n-- postgres: CREATE INDEX locks the table; so wait\nCREATE INDEX by_c ON texts (name);\n"+
			"-- +goose Down\n-- postgres: DROP INDEX by_a;",
		"-- +goose NO TRANSACTION\n-- postgres: CREATE INDEX CONCURRENTLY by_d ON texts (name);",
		"-- postgres: not written yet")
	indexes := d.either(`sqlite_schema`, `(SELECT indexname AS name FROM pg_indexes WHERE schemaname = current_schema()) i`)
	want(t, "indexes", d.text(`SELECT string_agg(name, ' ' ORDER BY name) FROM `+indexes+` WHERE name LIKE 'by%'`), d.either("by_c", "by_a by_b by_c by_d"))
	want(t, "applied", d.text(`SELECT count(*) FROM goose_db_version WHERE version_id > 0`), "4")
}
