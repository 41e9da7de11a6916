package sqldb_test

import (
	"context"
	"database/sql"
	"fmt"
	"log"
	"os"
	"path/filepath"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/sqldb"
)

// A program opens its database, migrates it, and then opens the runtime.
func Example() {
	ctx := context.Background()
	folder, err := os.MkdirTemp("", "shop")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = os.RemoveAll(folder) }()
	address := filepath.Join(folder, "shop.db") // or postgres://user:password@host/shop

	db, err := sqldb.Open(ctx, address)
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = db.Close() }()

	err = sqldb.Migrate(ctx, address, func(ctx context.Context, pool *sql.DB) error {
		// With goose: return goose.UpContext(ctx, pool, "migrations")
		_, err := pool.ExecContext(ctx, `CREATE TABLE IF NOT EXISTS products (name text NOT NULL)`)
		return err
	})
	if err != nil {
		log.Fatal(err)
	}

	rt, err := runtime.Open(ctx, db.Store, runtime.Config{InstallTriggers: true})
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = rt.Close() }()

	var products int
	if err := db.QueryRowContext(ctx, `SELECT count(*) FROM products`).Scan(&products); err != nil {
		log.Fatal(err)
	}
	fmt.Println(products, "products")
	// Output: 0 products
}
