// Command orders lists the rows of two PostgreSQL tables. docs/guide/existing-applications.md explains it.
package main

import (
	"context"
	"flag"
	"log"
	"net/http"
	"os"

	"github.com/a-h/templ"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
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

	mux := http.NewServeMux()
	mux.HandleFunc("GET /{$}", func(w http.ResponseWriter, r *http.Request) {
		orders, err := listOrders(r.Context(), pool, r.FormValue("status"))
		if err != nil {
			http.Error(w, "Something went wrong.", http.StatusInternalServerError)
			return
		}
		templ.Handler(page(orders)).ServeHTTP(w, r)
	})
	log.Printf("open http://%s", *address)
	log.Fatal(http.ListenAndServe(*address, mux))
}

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
