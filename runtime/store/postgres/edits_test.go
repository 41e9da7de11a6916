package postgres_test

import (
	"context"
	"fmt"
	"math"
	"slices"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// levelsOfEdit runs an edit with one statement, and returns the isolation level of each call of its function.
func levelsOfEdit(t *testing.T, s *postgres.Store, form, text string) (levels []string) {
	t.Helper()
	write := rowsWrite(newSchema(), func(ctx context.Context, tx pgx.Tx) error {
		levels = append(levels, "")
		if _, err := tx.Exec(ctx, text); err != nil {
			return err
		}
		return tx.QueryRow(ctx, "SHOW transaction_isolation").Scan(&levels[len(levels)-1])
	})
	write.Edit = &store.Edit{Form: form}
	if _, err := s.WriteRows(t.Context(), write); err != nil {
		t.Fatalf("%s: %v", text, err)
	}
	return levels
}

func TestE7_LevelOfAnEditFollowsItsLocks(t *testing.T) {
	s, _ := counted(t, "cache_statement") // it has one connection, which keeps the table
	levelsOfEdit(t, s, "", `CREATE TEMPORARY TABLE t (id int PRIMARY KEY, n int, "it's" int)`)
	const committed, snapshot = "read committed", "repeatable read"
	for text, locks := range map[string]bool{
		`SELECT n FROM t`:                                          false,
		`SELECT 'waits for update' -- FOR UPDATE`:                  false,
		`SELECT n AS lock FROM t /* ; LOCK t */`:                   false,
		`UPDATE t SET n = n + 1 WHERE id = 1`:                      false,
		"SELECT n FROM t WHERE id IN (1)FOR\n\tNO KEY UPDATE;":     true,
		`SELECT "it's" FROM t for share /* it's */`:                true,
		`SELECT pg_try_advisory_xact_lock_shared(1)`:               true,
		`/* all */ LOCK TABLE t`:                                   true,
		`INSERT INTO t SELECT max(n) FROM t HAVING false`:          false,
		`UPDATE t SET n = 1; DELETE FROM t`:                        false,
		"update\nONLY \"t\" SET n = 1; SELECT n FROM t":            true,
		`WITH a AS (DELETE FROM pg_temp.t) SELECT 1; TABLE t`:      true,
		`DELETE FROM t; UPDATE t SET n = (SELECT count(*) FROM t)`: true,
	} {
		first, later := []string{committed, snapshot}, []string{snapshot}
		if locks {
			first, later = []string{committed}, []string{committed}
		}
		for _, want := range [][]string{first, later} {
			if got := levelsOfEdit(t, s, text, text); !slices.Equal(got, want) {
				t.Errorf("%s: the levels are %q, want %q", text, got, want)
			}
		}
	}
}

func TestE7_EditKeepsAHigherLevelOfTheApplication(t *testing.T) {
	o := open(t, dsn(t, "default_transaction_isolation=serializable"), postgres.Config{Schema: newSchema()})
	if got := levelsOfEdit(t, o.Store, "form", "SELECT 1"); !slices.Equal(got, []string{"serializable"}) {
		t.Errorf("the levels are %q", got)
	}
}

func TestE7_IsolationCostsAnEditNoRoundTrip(t *testing.T) {
	s, trips := counted(t, "cache_statement")
	fewest := int64(math.MaxInt64) // the first edit runs twice, and the pool pings a connection after a pause
	for i := range 5 {
		write, before := rowsWrite(fmt.Sprint(i), func(context.Context, pgx.Tx) error { return nil }), trips.Load()
		write.Edit = &store.Edit{}
		if _, err := s.WriteRows(t.Context(), write); err != nil {
			t.Fatal(err)
		}
		fewest = min(fewest, trips.Load()-before)
	}
	if fewest != 2 {
		t.Errorf("an edit takes %d round trips, want 2", fewest)
	}
}
