package table_test

import (
	"database/sql"
	"fmt"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/sqldialect"
	"github.com/lockstep-go/lockstep/table"
)

// referrersOf runs a statement with each referrer of a table, and returns them sorted and without quotation marks.
func (d database) referrersOf(name string) string {
	d.t.Helper()
	referrers, err := table.Referrers(d.t.Context(), d.DB, name)
	must(d.t, err)
	var names []string
	for _, r := range referrers {
		d.exec(`UPDATE ` + r.Table + ` SET ` + r.Column + ` = NULL WHERE ` + r.RowID + ` IN (SELECT ` + r.RowID + ` FROM ` + r.Table + `)`)
		names = append(names, strings.ReplaceAll(r.Table+"."+r.Column, `"`, ""))
	}
	slices.Sort(names)
	return strings.Join(names, ", ")
}

func TestReferrersAreTheColumnsThatKeepARowByItsID(t *testing.T) {
	onBoth(t, func(t *testing.T, d database) {
		d.exec(`
			CREATE TABLE users (id text PRIMARY KEY, email text UNIQUE, UNIQUE (id, email));
			CREATE TABLE others (id text PRIMARY KEY);
			CREATE TABLE "Own Deals" (
				"Sold By" text REFERENCES users, checker text REFERENCES USERS (ID) ON DELETE RESTRICT,
				owner text REFERENCES users ON DELETE CASCADE, reader text REFERENCES users ON DELETE SET NULL,
				address text REFERENCES users (email), other text REFERENCES others,
				a text, b text, FOREIGN KEY (a, b) REFERENCES users (id, email))`)
		want(t, "referrers", d.referrersOf("users"), "Own Deals.Sold By, Own Deals.checker")
		want(t, "of a missing table", d.referrersOf("missing")+d.referrersOf(""), "")
	})
}

func TestRowInUseIsFoundThroughAnyFormOfForeignKey(t *testing.T) {
	withShop(t, func(t *testing.T, s shop) {
		s.addCategories()
		s.exec(`
			CREATE UNIQUE INDEX by_team_and_name ON categories (team_id, name);
			CREATE TABLE "Own Notes" ("First" text REFERENCES CATEGORIES, second text REFERENCES categories (ID));
			CREATE TABLE own_pairs (name text, team text, FOREIGN KEY (team, name) REFERENCES categories (team_id, name));
			CREATE TABLE own_hints (category text REFERENCES categories ON DELETE CASCADE);
			INSERT INTO own_hints VALUES ('tea')`)
		for insert, user := range map[string]string{
			`"Own Notes" VALUES ('tea', NULL)`: "Own Notes", `"Own Notes" VALUES (NULL, 'tea')`: "Own Notes", `own_pairs VALUES ('Tea', 'acme')`: "Own pairs",
		} {
			s.exec(`INSERT INTO ` + insert)
			wantRefusal(t, insert, deleteRows(s.database, s.categories, "tea"), "Nothing was deleted, because “Tea” is still used in "+user+".")
			s.exec(`DELETE FROM "Own Notes"; DELETE FROM own_pairs`)
		}
		must(t, deleteRows(s.database, s.categories, "tea"))
	})
}

func TestForeignKeysAreFoundInOtherSchemasAndInPartitions(t *testing.T) {
	onPostgres(t, func(t *testing.T, d database) {
		s, archive := createShop(d), d.name+"_archive"
		s.addCategories()
		s.exec(fmt.Sprintf(`
			CREATE SCHEMA %s;
			CREATE TABLE %[1]s.categories (id text PRIMARY KEY);
			CREATE TABLE %[1]s.notes (category text REFERENCES categories, namesake text REFERENCES %[1]s.categories);
			CREATE TABLE logs (year int, category text REFERENCES categories, own text) PARTITION BY LIST (year);
			CREATE TABLE logs_rest PARTITION OF logs DEFAULT;
			ALTER TABLE logs_rest ADD FOREIGN KEY (own) REFERENCES categories`, archive))
		for insert, user := range map[string]string{
			archive + `.notes VALUES ('tea')`: "Notes", `logs VALUES (1, 'tea', NULL)`: "Logs", `logs VALUES (1, NULL, 'tea')`: "Logs",
		} {
			s.exec(`INSERT INTO ` + insert)
			wantRefusal(t, insert, deleteRows(s.database, s.categories, "tea"), "Nothing was deleted, because “Tea” is still used in "+user+".")
			s.exec(`DELETE FROM logs; DELETE FROM ` + archive + `.notes`)
		}
		got := strings.Split(s.referrersOf("categories"), ", ")
		for _, name := range []string{archive + ".notes.category", "logs.category", "logs_rest.own"} {
			want(t, name, slices.Contains(got, name), true)
		}
		want(t, "a namesake or a copy", slices.Contains(got, archive+".notes.namesake") || slices.Contains(got, "logs_rest.category"), false)
	})
}

func TestDialectIsAskedOncePerTransaction(t *testing.T) {
	onBoth(t, func(t *testing.T, d database) {
		var ended *sql.Tx
		must(t, d.transact(func(tx *sql.Tx) error {
			ended = tx
			_, err := sqldialect.Of(t.Context(), tx)
			return err
		}))
		dialect, err := sqldialect.Of(t.Context(), ended) // a statement would fail now
		must(t, err)
		want(t, "dialect", dialect.Choose("SQLite", "PostgreSQL"), d.either("SQLite", "PostgreSQL"))
	})
}
