package postgres_test

import (
	"context"
	"errors"
	"net"
	"net/url"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// replaceDefaultHost makes a server that hangs up the default one, and returns its port.
func replaceDefaultHost(t *testing.T) (port string) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = l.Close() })
	go func() {
		for c, err := l.Accept(); err == nil; c, err = l.Accept() {
			_ = c.Close()
		}
	}()
	_, port, _ = net.SplitHostPort(l.Addr().String())
	t.Setenv("PGHOST", "127.0.0.1")
	t.Setenv("PGPORT", port)
	return port
}

func TestOpenUsesTheDatabaseThatWasMeant(t *testing.T) {
	o := openNew(t, asyncCommit)
	cfg, err := pgx.ParseConfig(o.dsn)
	if err != nil {
		t.Fatal(err)
	}
	replaceDefaultHost(t)
	query := url.Values{"host": {cfg.Host}, "port": {strconv.Itoa(int(cfg.Port))}, "user": {cfg.User}, "password": {cfg.Password}}
	rest := ":///" + cfg.Database + "?" + query.Encode()
	for i, address := range []string{
		" postgres" + rest, "postgresql" + rest + "\r\n", `"postgres` + rest + `"`, "'postgres" + rest + "'\n", "POSTGRES" + rest,
		"jdbc:postgresql" + rest, "postgresql+psycopg" + rest, ` "` + o.dsn + `" `,
	} {
		e := messageTo("a")
		if err := open(t, address, o.cfg).Flush(t.Context(), &store.Flush{Enqueues: []*store.Enqueue{e}}); err != nil || e.Message.Sequence != int64(i+1) {
			t.Errorf("address %d: sequence %d, %v", i, e.Message.Sequence, err)
		}
	}
}

func TestOpenRefusesOtherAddressesWithoutQuotingThem(t *testing.T) {
	host := "127.0.0.1:" + replaceDefaultHost(t)
	for _, address := range []string{
		"URL=postgres://shop:hunter2@" + host + "/shop", "dbname=postgres://shop:hunter2@" + host, "postgress://shop:hunter2@" + host + "/shop?sslmode=disable",
		"mysql://shop:hunter2@" + host + "/shop?tls=true", "shop:hunter2@tcp(" + host + ")/shop?parseTime=true", "jdbc:postgresql:shop?password=hunter2",
		"Host=127.0.0.1;Password=hunter2", "Host=127.0.0.1 Password=hunter2", "user=shop;password=hunter2", "shop.db?_fk=1",
		"postgres://" + host + "/hunter2@" + host + "/shop", // the user is 127.0.0.1, and the password has a slash
	} {
		s, err := postgres.Open(t.Context(), address)
		if err == nil {
			_ = s.Close()
		}
		if _, ok := errors.AsType[*store.InvalidDSN](err); !ok || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%q: %v", address, err)
		}
	}
}

func TestHintsArriveWhateverHooksThePoolHas(t *testing.T) {
	cfg, err := pgxpool.ParseConfig(dsn(t, asyncCommit))
	if err != nil {
		t.Fatal(err)
	}
	var foreign atomic.Int64
	onNotification := func(*pgconn.PgConn, *pgconn.Notification) { foreign.Add(1) }
	database := cfg.ConnConfig.Database
	cfg.ConnConfig.Database, cfg.ConnConfig.OnNotification = "is_set_by_the_hook", onNotification
	cfg.BeforeConnect = func(_ context.Context, c *pgx.ConnConfig) error {
		c.Database, c.OnNotification = database, onNotification
		return nil
	}
	cfg.AfterConnect = func(ctx context.Context, c *pgx.Conn) error {
		_, err := c.Exec(ctx, "LISTEN orders")
		return err
	}
	cfg.PrepareConn = func(context.Context, *pgx.Conn) (bool, error) { return true, nil }
	cfg.AfterRelease = func(*pgx.Conn) bool { return false } // every use gets a new connection
	p, err := pgxpool.NewWithConfig(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(p.Close)
	s, err := postgres.New(t.Context(), p, postgres.Config{Schema: newSchema()})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = s.Close() })

	var received atomic.Bool
	ended := make(chan error)
	go func() {
		ended <- s.Traits().Bus.Listen(t.Context(), func(from string, _ []bus.Hint) {
			if from == "" { // it has connected
				s.Traits().Bus.Publish("other", bus.Hint{Kind: bus.Missed})
			} else {
				received.Store(true)
			}
		})
	}()
	t.Cleanup(func() {
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
	eventually(t, "the hint arrives", received.Load)
	if n := foreign.Load(); n != 0 {
		t.Errorf("the application got %d notifications of the store", n)
	}
}
