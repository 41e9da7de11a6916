package search

import (
	"cmp"
	"database/sql"
	"net/url"
	"os"
	"slices"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// BenchmarkSketches searches 20,000 rows on PostgreSQL for a word that none has. It reports how many times as long that takes without the
// outlines and the sketches.
func BenchmarkSketches(b *testing.B) {
	server := cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres")
	address, err := url.Parse(server)
	if err != nil {
		b.Fatal(err)
	}
	address.Path = storetest.Empty(b, "pgx", server, "sketches")
	db, err := sql.Open("pgx", address.String())
	if err != nil {
		b.Fatal(err)
	}
	defer func() { _ = db.Close() }()
	const fill = `
		CREATE TABLE texts AS
		SELECT 'Green tea from the mill, lot ' || n AS english, 'Grüner Tee aus der Mühle, Los ' || n AS german, 'Зелёный чай с мельницы ' || n AS russian
		FROM generate_series(1, 20000) n`
	if _, err := db.ExecContext(b.Context(), CreateOnPostgres+";"+fill); err != nil {
		b.Fatal(err)
	}
	for _, c := range []struct{ column, word string }{{"english", "coffee"}, {"german", "kaffee"}, {"russian", "кофе"}} {
		b.Run(c.column, func(b *testing.B) {
			sketched := statement.Query{Select: "count(*)", From: "texts"}
			Where(&sketched, c.word, c.column)
			plain := sketched
			plain.Args = append(slices.Clone(sketched.Args[:len(sketched.Args)-2]), "{}", "{}") // empty arrays reject no row
			var spent [2]time.Duration
			for b.Loop() {
				for i, q := range []statement.Query{sketched, plain} {
					start := time.Now()
					if count, err := statement.Value[int](b.Context(), db, q); err != nil || count != 0 {
						b.Fatal(count, err)
					}
					spent[i] += time.Since(start)
				}
			}
			b.ReportMetric(float64(spent[1])/float64(spent[0]), "times-without")
		})
	}
}
