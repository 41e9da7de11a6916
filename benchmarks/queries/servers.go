package main

import (
	"context"
	"encoding/json"
	"fmt"
	"log"
	"log/slog"
	"net"
	"net/http"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"syscall"
	"time"

	"github.com/a-h/templ"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"
	"github.com/starfederation/datastar-go/datastar"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// design is one way to keep pages current.
type design struct {
	name   string
	follow follower
	// event returns what a viewer of a filter is sent after a change. It is nil for the live query.
	event func(s *server, c *change, filter int) string
}

const refreshAction = `<turbo-stream action="refresh"></turbo-stream>`

var designs = []design{
	{"live query", followSocket, nil},
	{"a query for each client", followEvents, func(s *server, _ *change, filter int) string { return s.render(filter) }},
	{"Turbo-style refetch", followEvents, func(*server, *change, int) string { return refreshAction }},
	{"shared Datastar loop", followEvents, func(_ *server, c *change, filter int) string { return c.tables[filter]() }},
}

type order struct {
	ID, Cents      int
	Customer, Note string
}

func (o order) key() string { return strconv.Itoa(o.ID) }

type querier interface {
	Query(ctx context.Context, sql string, args ...any) (pgx.Rows, error)
}

var (
	orders    = livequery.New("orders", listOrders, "orders")
	orderRows = views.List("rows", orders, order.key, rows, row)
	queries   atomic.Int64 // calls of listOrders, and of the rule with -rights
)

func listOrders(ctx context.Context, db querier, filter int) ([]order, error) {
	queries.Add(1)
	found, err := db.Query(ctx, "SELECT id, cents, customer, note FROM orders WHERE filter = $1 ORDER BY id", filter)
	if err != nil {
		return nil, err
	}
	return pgx.CollectRows(found, pgx.RowToStructByPos[order])
}

// usage is what a server has used since it started.
type usage struct {
	Queries int64
	CPU     time.Duration
}

type server struct {
	pool   *pgxpool.Pool
	store  *postgres.Store
	mux    *http.ServeMux
	latest atomic.Pointer[change]
}

// serve is the server process of one design. It prints its address, and exits at the first error.
func serve(ctx context.Context) error {
	slog.SetLogLoggerLevel(slog.LevelWarn)
	s := &server{pool: must(pgxpool.New(ctx, databaseURL()+"?pool_max_conns=16")), mux: http.NewServeMux()}
	s.store = must(postgres.New(ctx, s.pool, postgres.Config{}))
	if err := s.store.InstallTriggers(ctx, []store.Table{{Name: "orders"}}); err != nil {
		return err
	}
	s.mux.HandleFunc("/usage", func(w http.ResponseWriter, _ *http.Request) {
		var used syscall.Rusage
		syscall.Getrusage(syscall.RUSAGE_SELF, &used)
		json.NewEncoder(w).Encode(usage{queries.Load(), time.Duration(used.Utime.Nano() + used.Stime.Nano())})
	})
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	fmt.Printf("http://%s\n", listener.Addr())
	if d := designs[slices.IndexFunc(designs, func(d design) bool { return d.name == *serveDesign })]; d.event != nil {
		return s.serveEvents(ctx, listener, d)
	}
	return s.serveLiveQuery(ctx, listener)
}

func (s *server) serveLiveQuery(ctx context.Context, listener net.Listener) error {
	cfg := runtime.Config{Types: []actors.AnyType{orders}, Policy: s.guard(ctx, *serveDesign), InstallTriggers: true}
	rt := must(runtime.Open(ctx, s.store, cfg))
	live := must(web.New(rt, web.Config{}))
	s.mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	s.mux.Handle("/page", live.Page(func(r *http.Request) (templ.Component, error) { return liveTable(filterOf(r)), nil }))
	return live.ServeListener(ctx, listener, s.mux)
}

func (s *server) serveEvents(ctx context.Context, listener net.Listener, d design) error {
	s.latest.Store(s.newChange())
	go s.pollChanges(ctx)
	s.mux.HandleFunc("/page", func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, s.render(filterOf(r))) })
	s.mux.HandleFunc("/events", func(w http.ResponseWriter, r *http.Request) {
		events, filter := datastar.NewSSE(w, r), filterOf(r)
		for c := s.latest.Load(); events.PatchElements(d.event(s, c, filter)) == nil; c = s.latest.Load() {
			<-c.outdated
		}
	})
	return http.Serve(listener, s.mux)
}

// change is one state of the table.
type change struct {
	tables   [filters]func() string // query and render once
	outdated chan struct{}
}

func (s *server) newChange() *change {
	c := &change{outdated: make(chan struct{})}
	for filter := range c.tables {
		c.tables[filter] = sync.OnceValue(func() string { return s.render(filter) })
	}
	return c
}

const pollEvery = 100 * time.Millisecond

// pollChanges finds changes in the same way as live queries do.
func (s *server) pollChanges(ctx context.Context) {
	names, last := s.store.CountersOf(store.Table{Name: "orders"}, ""), int64(0)
	for range time.Tick(pollEvery) {
		var sum int64
		for _, n := range must(s.store.Counters(ctx, names)).Sums {
			sum += n
		}
		if sum != last {
			last = sum
			close(s.latest.Swap(s.newChange()).outdated)
		}
	}
}

func (s *server) render(filter int) string {
	ctx := context.Background()
	return string(must(templ.ToGoHTML(ctx, plainTable(must(listOrders(ctx, s.pool, filter))))))
}

func filterOf(r *http.Request) int { return must(strconv.Atoi(r.FormValue("filter"))) }

func must[T any](value T, err error) T {
	if err != nil {
		log.Fatal(err)
	}
	return value
}
