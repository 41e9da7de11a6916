package livequery_test

import (
	"context"
	"database/sql"
	"net/http"
	"regexp"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"
	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
)

func TestQ10_WriteInAQueryIsAnErrorThatNamesIt(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		writer := livequery.New("writer", func(ctx context.Context, tx *sql.Tx, _ int) (int, error) {
			_, err := tx.ExecContext(ctx, "UPDATE orders SET status = 'lost'")
			return 0, err
		}, "orders")
		a := db.start(writer)
		a.wantStatus(object(writer.With(0), templ.NopComponent), http.StatusInternalServerError)
		a.wantLog("live query writer")
		wantText(t, a.open(card(1)), "open")
	})
}

func TestQ13_UnlistedTableFailsEveryReadInTests(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		forgetful := livequery.New("forgetful", func(ctx context.Context, tx *sql.Tx, join bool) ([]order, error) {
			if !join {
				return nil, nil
			}
			return selectOrders(ctx, tx, "1 = 1")
		}, "orders")
		withoutTables := livequery.New("without_tables", func(ctx context.Context, tx *sql.Tx, _ int) ([]order, error) {
			return selectOrders(ctx, tx, "1 = 1")
		})
		a := db.start(forgetful, withoutTables)
		a.wantStatus(object(withoutTables.With(0), templ.NopComponent), http.StatusInternalServerError)
		a.wantStatus(object(forgetful.With(false), templ.NopComponent), http.StatusOK)
		a.wantStatus(object(forgetful.With(true), templ.NopComponent), http.StatusInternalServerError)
		a.wantLog("live query forgetful", "customers", "livequery.New")
	})
}

func TestQ13_TenantsTableIsNotTheListedOneUntilItHasTheTriggers(t *testing.T) {
	onDatabase(t, "postgres", func(t *testing.T, db *database) {
		db.exec("CREATE SCHEMA acme; CREATE TABLE acme.orders AS SELECT * FROM orders")
		read := func(ctx context.Context, tx *sql.Tx, tenant string) (status string, err error) {
			if _, err := tx.ExecContext(ctx, "SELECT set_config('search_path', $1, true)", tenant); err != nil {
				return "", err
			}
			err = tx.QueryRowContext(ctx, "SELECT status FROM orders WHERE id = 1").Scan(&status)
			return status, err
		}
		bare, qualified := livequery.New("bare", read, "orders"), livequery.New("qualified", read, "acme.orders")
		later := livequery.New("later", read, "orders")
		a := db.start(bare, qualified, later)
		a.wantStatus(object(bare.With("public"), templ.NopComponent), http.StatusOK)
		a.wantStatus(object(qualified.With("acme"), templ.NopComponent), http.StatusOK)
		a.wantStatus(object(bare.With("acme"), templ.NopComponent), http.StatusInternalServerError)
		a.wantLog(`live query bare: it reads [\"acme.orders\"]`)

		triggers, err := a.store.Triggers(t.Context(), []store.Table{{Name: "orders"}})
		must(t, err)
		db.exec("SET LOCAL search_path = acme; %s", strings.Join(triggers[0].Statements, ";"))
		_, err = a.rt.Admin().DropUnusedTriggers(t.Context())
		must(t, err)
		page := a.open(object(bare.With("acme"), views.Component1("status", bare, paragraph)))
		db.exec("UPDATE acme.orders SET status = 'paid'")
		pass(time.Second)
		wantText(t, page, "paid")

		// The migration has run as a role that may not count.
		db.exec("ALTER FUNCTION acme.%s OWNER TO pg_monitor", regexp.MustCompile(`lockstep_live_\w+`).FindString(triggers[0].Statements[0]))
		a.wantStatus(object(later.With("acme"), templ.NopComponent), http.StatusInternalServerError)
	})
}

func TestQ13_TableWhoseNameDiffersInCaseIsNotTheListedOne(t *testing.T) {
	onAllDatabases(t, func(t *testing.T, db *database) {
		name := `"Orders"`
		if db.dialect == "mysql" {
			name = "Orders"
		}
		_, err := db.Exec("CREATE TABLE " + name + " (id integer)")
		if err != nil && db.dialect != "postgres" && strings.Contains(err.Error(), "already exists") {
			t.Skipf("the database ignores the case of names: %v", err)
		}
		must(t, err)
		other := livequery.New("other", func(ctx context.Context, tx *sql.Tx, _ int) (n int, err error) {
			err = tx.QueryRowContext(ctx, "SELECT count(*) FROM orders").Scan(&n)
			return n, err
		}, "Orders")
		db.start(other).wantStatus(object(other.With(0), templ.NopComponent), http.StatusInternalServerError)
	})
}

func TestMistakesInReadsAreErrorPagesAndNamedInTheLog(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		panics := livequery.New("panics", func(context.Context, *sql.Tx, int) (int, error) { panic("boom") })
		foreign := livequery.New("foreign", func(context.Context, pgx.Tx, int) (int, error) { return 0, nil })
		numbers := livequery.New("numbers", func(context.Context, *sql.Tx, int) ([]int, error) { return []int{2, 1}, nil })
		sorting := views.Component1("sorting", numbers, func(list []int) templ.Component { slices.Sort(list); return paragraph("") })
		a := db.start(panics, foreign, numbers)
		a.wantStatus(object(panics.With(0), templ.NopComponent), http.StatusInternalServerError)
		a.wantStatus(object(foreign.With(0), templ.NopComponent), http.StatusInternalServerError)
		for range 2 {
			a.wantStatus(object(numbers.With(0), sorting), http.StatusInternalServerError)
		}
		a.wantLog("boom", "mistakes_test.go", "takes a pgx.Tx, but the store's transactions are *sql.Tx", "numbers.sorting")
		a.open(list(strings.Repeat("x", 1000)))
		a.wantStatus(list(strings.Repeat("x", 1024)), http.StatusRequestEntityTooLarge)
	})
}

func readNothing[P any](context.Context, *sql.Tx, P) (int, error) { return 0, nil }

func TestOpenNamesMistakesInDefinitions(t *testing.T) {
	db, err := sqlite.Open(t.Context(), ":memory:")
	must(t, err)
	defer db.Close()
	for want, query := range map[string]actors.AnyType{
		"must be a letter":                   livequery.New("my orders", readNothing[int]),
		"two live queries are named":         livequery.New("orders", readNothing[int]),
		"both named":                         actors.Define("orders", func() counter { return counter{} }),
		"Every is 1ms, must be at least 1s":  livequery.New("q", readNothing[int]).Every(time.Millisecond),
		"does not preserve the field userID": livequery.New("q", readNothing[struct{ userID int }]),
		"does not preserve the field N": livequery.New("q", readNothing[struct {
			counter
			N int
		}]),
		"are a time.Time":       livequery.New("q", readNothing[time.Time], "orders").Key("orders", "day"),
		"names no table":        livequery.New("q", readNothing[int], "orders").RuleReads(),
		"not one of its tables": livequery.New("q", readNothing[int], "orders").Key("order", "id"),
		`json:"customer_id"`:    livequery.New("q", readNothing[filter], "orders").Key("orders", "customer_id"),
		"without quotes":        livequery.New("q", readNothing[int], `"Order"`),
	} {
		_, err := runtime.Open(t.Context(), db, runtime.Config{Types: []actors.AnyType{orders, query}})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Open returns %v, want %q", err, want)
		}
	}
}
