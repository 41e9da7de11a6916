// Package keyed is a program that follows one customer's orders by a key. It compiles against release 0.5 and the current code.
package keyed

import (
	"bufio"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"strconv"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// CreateOrders creates the program's table.
const CreateOrders = "CREATE TABLE orders (id integer PRIMARY KEY, customer integer)"

var orders = livequery.New("orders", func(ctx context.Context, tx *sql.Tx, customer int) (n int64, err error) {
	err = tx.QueryRowContext(ctx, fmt.Sprint("SELECT count(*) FROM orders WHERE customer = ", customer)).Scan(&n)
	return n, err
}, "orders").Key("orders", "customer").Every(time.Hour)

// Process follows the orders of customer 1.
type Process struct {
	Runtime *runtime.Runtime
	db      database
	shown   atomic.Int64
}

type database interface {
	store.Store
	io.Closer
}

func open(ctx context.Context, dialect, dsn string) (database, error) {
	switch dialect {
	case "postgres":
		return postgres.Open(ctx, dsn)
	case "mysql":
		return mysql.Open(ctx, dsn)
	}
	return sqlite.Open(ctx, dsn)
}

// Start returns when the process has read the orders.
func Start(ctx context.Context, installTriggers bool, dialect, dsn string) (*Process, error) {
	db, err := open(ctx, dialect, dsn)
	if err != nil {
		return nil, err
	}
	rt, err := runtime.Open(ctx, db, runtime.Config{
		Types: []actors.AnyType{orders}, Policy: actors.InsecureAllowAll(), InstallTriggers: installTriggers, Logger: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	p, address := &Process{Runtime: rt, db: db}, actors.Address{Type: "orders", ID: "1"}
	rt.FollowQuery(address, func(s actors.Snapshot) { p.shown.Store(*s.Rows.Value.(*int64)) })
	_, err = rt.ReadQuery(ctx, address)
	return p, err
}

// Await waits until the process shows a number of orders, and then merges the counters.
func (p *Process) Await(ctx context.Context, orders int64) error {
	for began := time.Now(); p.shown.Load() != orders; time.Sleep(10 * time.Millisecond) {
		if time.Since(began) > 30*time.Second {
			return fmt.Errorf("the process shows %d orders, want %d", p.shown.Load(), orders)
		}
	}
	return p.db.MergeCounters(ctx)
}

// Stop closes the runtime and the store.
func (p *Process) Stop() error { return errors.Join(p.Runtime.Close(), p.db.Close()) }

// Main is the program, which installs its triggers. Its arguments are any word, a dialect and a DSN. Each line of its input is a number for
// Await. It prints "done" after its start and after each line.
func Main() {
	ctx := context.Background()
	p, err := Start(ctx, true, os.Args[2], os.Args[3])
	check(err)
	fmt.Println("done")
	for input := bufio.NewScanner(os.Stdin); input.Scan(); {
		orders, err := strconv.ParseInt(input.Text(), 10, 64)
		check(err)
		check(p.Await(ctx, orders))
		fmt.Println("done")
	}
}

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
