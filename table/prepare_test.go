package table_test

import (
	"errors"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/table"
)

func TestCollationSortsAsAReaderExpects(t *testing.T) {
	onBoth(t, func(t *testing.T, d database) {
		const names = "_x|(old)|0|0a|1a|007|7|８|10|apple|Apple|Äpple|apples|de la Cruz|Dean|Item 0 z|Item 2|item 3|Item 10|Item 10b|" +
			"Łukasz|Mueller|Muller|Müller|O'Hara|Öl|Oslo|Strasse|Straße|v1.0.9|v1.2|v1.10|Zoë|Ωμέγα|Москва|"
		d.addTexts(names)
		want(t, "order", d.text(namesForReader), names)
	})
}

// SQLite stores nothing of the collation. Its languages are tested in internal/collation, because a process has only one.
func TestCollationAndItsIndexesFollowTheLanguageOnPostgreSQL(t *testing.T) {
	onPostgres(t, func(t *testing.T, d database) {
		d.addTexts("Öl|Of|Z 10|Z 9")
		d.exec(`
			CREATE INDEX by_name ON texts (nullif(name, '') COLLATE reader DESC NULLS LAST);
			CREATE VIEW sorted AS SELECT name FROM texts ORDER BY name COLLATE reader;
			CREATE TABLE tags (name text COLLATE reader PRIMARY KEY);
			CREATE TABLE parts (name text) PARTITION BY LIST (name);
			CREATE TABLE part PARTITION OF parts DEFAULT;
			CREATE INDEX "Parts" ON parts (name COLLATE reader)`)
		const indexes = `pg_index WHERE indisvalid AND indcollation[0] = to_regcollation('reader')`
		for language, order := range map[string]string{"sv": "Of|Z 9|Z 10|Öl", "de-u-co-phonebk": "Öl|Of|Z 9|Z 10", "de-AT": "Of|Öl|Z 9|Z 10"} {
			must(t, table.Prepare(t.Context(), d.DB, &table.Locale{Language: language}))
			want(t, language, d.text(namesForReader), order)
			want(t, "indexes", d.count(indexes), 3)
			newest := d.text(`SELECT max(indexrelid) FROM ` + indexes)
			must(t, table.Prepare(t.Context(), d.DB, &table.Locale{Language: language}))
			want(t, "newest index after another start", d.text(`SELECT max(indexrelid) FROM `+indexes), newest)
		}
	})
}

func TestSeveralProcessesCanStartAtOnceAndAgain(t *testing.T) {
	onBoth(t, func(t *testing.T, d database) {
		startAll := func() {
			var starts sync.WaitGroup
			failures := make([]error, 4)
			for i := range failures {
				starts.Go(func() {
					failures[i] = errors.Join(table.Prepare(t.Context(), d.DB, nil), table.CreateTables(t.Context(), d.DB))
				})
			}
			starts.Wait()
			must(t, errors.Join(failures...))
		}
		startAll()
		d.exec(`INSERT INTO stored_files VALUES ('Café', 'key')`)
		startAll()
		want(t, "the row", d.text(`SELECT search_form(description) FROM stored_files ORDER BY description COLLATE reader`), "cafe")
	})
}

func TestPrepareRefusesTheCollationOfAnotherProgram(t *testing.T) {
	onPostgres(t, func(t *testing.T, d database) {
		d.exec(`CREATE COLLATION reader FROM "C"`)
		wantPart(t, "error", table.Prepare(t.Context(), d.DB, nil), "another program has a collation named reader")
		want(t, "its order", d.text(`SELECT 'B' < 'a' COLLATE reader`), "true")
	})
}

func TestPrepareLeavesTheFunctionFoldOfAnotherProgram(t *testing.T) {
	onPostgres(t, func(t *testing.T, d database) {
		d.exec(`CREATE FUNCTION fold(text) RETURNS text LANGUAGE sql RETURN 'mine'`)
		d.addTexts("Café|Tea")
		d.prepare()
		want(t, "its result", d.text(`SELECT fold('A')`), "mine")
		want(t, "search", d.found("cafe"), "Café")
	})
}

func TestPrepareRefusesAWrongLanguage(t *testing.T) {
	onBoth(t, func(t *testing.T, d database) {
		wantPart(t, "error", table.Prepare(t.Context(), d.DB, &table.Locale{Language: "de'; --"}), "must be a BCP 47 tag")
	})
}
