// Command board is a kanban board with sign-in, dialogs, dragging, pictures and two languages.
package main

import (
	"database/sql"
	"flag"
	"log"

	"github.com/alexedwards/scs/sqlite3store"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web/files"
)

// tables keep the sessions and the key of the pages, so that open pages continue after a restart.
const tables = `
CREATE TABLE IF NOT EXISTS sessions (token TEXT PRIMARY KEY, data BLOB NOT NULL, expiry REAL NOT NULL);
CREATE TABLE IF NOT EXISTS page_key AS SELECT randomblob(32) AS key;`

func main() {
	addr := flag.String("addr", "127.0.0.1:8080", "address to listen on")
	flag.Parse()
	ctx := runtime.ShutdownContext()
	db, err := sql.Open("sqlite", "board.db?_pragma=busy_timeout(5000)")
	check(err)
	store, err := sqlite.New(ctx, db, sqlite.Config{})
	check(err)
	_, err = db.ExecContext(ctx, tables)
	check(err)
	var key []byte
	check(db.QueryRowContext(ctx, "SELECT key FROM page_key").Scan(&key))
	sessions.Store = sqlite3store.New(db)

	pictures := files.Dir("board.pictures")
	rt, err := runtime.Open(ctx, store, runtimeConfig(pictures))
	check(err)
	s, err := newSite(rt, pictures, key)
	check(err)
	log.Print("open http://" + *addr + " in a normal and in a private window, and sign in as ada and as ben")
	check(s.live.Serve(ctx, *addr, s.routes()))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
