package livequery_test

import (
	"context"
	"database/sql"
	"net/http"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"
	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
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
		a := db.start(forgetful)
		a.wantStatus(object(forgetful.With(false), templ.NopComponent), http.StatusOK)
		a.wantStatus(object(forgetful.With(true), templ.NopComponent), http.StatusInternalServerError)
		a.wantLog("live query forgetful", "customers", "livequery.New")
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
		"not one of its tables": livequery.New("q", readNothing[int], "orders").Key("order", "id"),
		`json:"customer_id"`:    livequery.New("q", readNothing[filter], "orders").Key("orders", "customer_id"),
		"orders; DROP":          livequery.New("q", readNothing[int], "orders; DROP"),
	} {
		_, err := runtime.Open(t.Context(), db, runtime.Config{Types: []actors.AnyType{orders, query}})
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Open returns %v, want %q", err, want)
		}
	}
}
