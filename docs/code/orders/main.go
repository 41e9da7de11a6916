// Command orders lists the rows of two PostgreSQL tables. docs/guide/existing-applications.md explains it.
package main

import (
	"context"
	"flag"
	"log"
	"net/http"
	"os"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/web"
)

// Order is one row of the list.
type Order struct {
	ID               int64
	Customer, Status string
}

// Querier is a pool or a transaction, like the DBTX that sqlc generates.
type Querier interface {
	Query(ctx context.Context, sql string, args ...any) (pgx.Rows, error)
}

// Orders has a name, a function, and the tables that the function reads.
var Orders = livequery.New("orders", listOrders, "orders", "customers")

func listOrders(ctx context.Context, db Querier, status string) ([]Order, error) {
	rows, err := db.Query(ctx, `SELECT o.id, c.name, o.status FROM orders o JOIN customers c ON c.id = o.customer_id
		WHERE $1 IN ('', o.status) ORDER BY o.id`, status)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(rows, pgx.RowToStructByPos[Order])
}

func main() {
	address := flag.String("addr", "127.0.0.1:8080", "where to listen")
	flag.Parse()
	ctx := context.Background()
	pool := must(pgxpool.New(ctx, os.Getenv("DATABASE_URL")))
	store := must(postgres.New(ctx, pool, postgres.Config{}))
	rt := must(runtime.Open(ctx, store, runtime.Config{
		Policy:          actors.Rules(Orders.Public(), PayOrder.Public()),
		InstallTriggers: true,
	}))
	live := must(web.New(rt, web.Config{}))

	mux := http.NewServeMux()
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) {
		live.Render(w, r, http.StatusOK, page(r.FormValue("status")))
	})
	mux.Handle("POST /pay", web.WriteCommand(live, PayOrder, payOrder, web.Answer{Stay: true}))
	log.Printf("open http://%s", *address)
	log.Fatal(live.Serve(ctx, *address, mux))
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
