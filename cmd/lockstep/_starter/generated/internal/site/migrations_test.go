package site

import (
	"database/sql"
	"fmt"
	"log"
	"os"
	"strings"
	"testing"
	"testing/fstest"

	"example.com/myapp/internal/sitetest"
)

// bareDatabase has what migrate creates, without the application's tables.
type bareDatabase struct {
	t       *testing.T
	address string
	pool    *sql.DB
}

func openBareDatabase(t *testing.T, scripts ...string) bareDatabase {
	d := bareDatabase{t: t, address: sitetest.EmptyDatabase(t)}
	files := fstest.MapFS{}
	for i, script := range append([]string{"CREATE TABLE texts (name text, note text);"}, scripts...) {
		files[fmt.Sprintf("migrations/%d_test.sql", i+1)] = &fstest.MapFile{Data: []byte("-- +goose Up\n" + script)}
	}
	sitetest.Must(t, migrate(t.Context(), d.address, files))
	var err error
	d.pool, err = sql.Open(d.either("sqlite", "pgx"), d.address)
	sitetest.Must(t, err)
	t.Cleanup(func() { sitetest.Must(t, d.pool.Close()) })
	return d
}

func (d bareDatabase) either(onSQLite, onPostgres string) string {
	if isPostgres(d.address) {
		return onPostgres
	}
	return onSQLite
}

func (d bareDatabase) text(query string, args ...any) string {
	d.t.Helper()
	var text sql.NullString
	sitetest.Must(d.t, d.pool.QueryRowContext(d.t.Context(), query, args...).Scan(&text))
	return text.String
}

func TestAlmostRightLineForPostgreSQLIsLogged(t *testing.T) {
	defer log.SetOutput(os.Stderr)
	for line, isLogged := range map[string]bool{"create index a ON b (c);": true, "CREATE INDEX a": true, "DROP INDEX a;": false, "a remark": false} {
		var logged strings.Builder
		log.SetOutput(&logged)
		warnOfSkippedLines(fstest.MapFS{"1_a.sql": {Data: []byte("-- postgres: " + line)}}, "1_a.sql")
		sitetest.Want(t, line, strings.Contains(logged.String(), "file=1_a.sql"), isLogged)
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
	sitetest.Want(t, "indexes", d.text(`SELECT string_agg(name, ' ' ORDER BY name) FROM `+indexes+` WHERE name LIKE 'by%'`), d.either("by_c", "by_a by_b by_c by_d"))
	sitetest.Want(t, "applied", d.text(`SELECT count(*) FROM goose_db_version WHERE version_id > 0`), "4")
}

func TestReferenceOfATeamIsRemovedAsTheManualSays(t *testing.T) {
	t.Parallel()
	scripts := []string{`
		CREATE TABLE buyers (id text PRIMARY KEY, team_id text NOT NULL, UNIQUE (team_id, id));
		CREATE TABLE bills (id text, team_id text NOT NULL, buyer_id text NOT NULL, FOREIGN KEY (team_id, buyer_id) REFERENCES buyers (team_id, id));
		INSERT INTO buyers VALUES ('mill', 'acme');
		INSERT INTO bills VALUES ('1', 'acme', 'mill');`,
		`ALTER TABLE bills ALTER COLUMN buyer_id DROP NOT NULL;`,
		`UPDATE bills SET buyer_id = NULL;`,
		`DELETE FROM buyers; INSERT INTO bills (id, team_id) VALUES ('2', 'acme');`,
	}
	d := openBareDatabase(t, scripts...)
	sitetest.Want(t, "bills", d.text(`SELECT count(*) FROM bills`), "2")

	drop := fstest.MapFS{"migrations/9_drop.sql": {Data: []byte("-- +goose Up\nALTER TABLE bills DROP COLUMN buyer_id;")}}
	sitetest.Want(t, "advice", strings.Contains(fmt.Sprint(migrate(t.Context(), d.address, drop)), "keep it, and empty it"), !isPostgres(d.address))
}
