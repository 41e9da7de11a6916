package livequery_test

import (
	"context"
	"log"
	"os"

	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// With 32 connections, one query is read for up to 24 tenants at the same time.
func Example_queryConnections() {
	ctx, dsn := context.Background(), os.Getenv("DATABASE_URL")
	store, err := postgres.Open(ctx, dsn, postgres.Config{QueryConnections: 32})
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = store.Close() }()
}
