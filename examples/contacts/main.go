package main

import (
	"context"
	"database/sql"
	"log"
	"os"
	"os/signal"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
)

const schema = `CREATE TABLE IF NOT EXISTS contacts (
	id    text PRIMARY KEY,
	name  text NOT NULL,
	email text NOT NULL UNIQUE
)`

func main() {
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	defer stop()

	db, err := sqlite.Open(ctx, "contacts.db")
	check(err)
	defer func() { _ = db.Close() }()
	check(db.Write(ctx, createTable))

	rt, err := runtime.Open(ctx, db, runtime.Config{
		Types:           []actors.AnyType{Contacts, OneContact},
		Policy:          policy,
		InstallTriggers: true,
	})
	check(err)
	defer func() { _ = rt.Close() }()
	live, err := web.New(rt, web.Config{})
	check(err)

	r := chi.NewRouter()
	live.Mount(r) // serves the browser's script and the WebSocket
	contactRoutes(r, live)
	editRoutes(r, live)
	log.Print("open http://127.0.0.1:8080")
	check(live.Serve(ctx, "127.0.0.1:8080", r))
}

func createTable(ctx context.Context, tx *sql.Tx) error {
	_, err := tx.ExecContext(ctx, schema)
	return err
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
