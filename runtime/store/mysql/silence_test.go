package mysql_test

import (
	"context"
	"net"
	"sync/atomic"
	"testing"
	"time"

	driver "github.com/go-sql-driver/mysql"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

// oldConn is a connection whose server vanishes when a newer generation begins.
type oldConn struct {
	net.Conn
	made    int64
	current *atomic.Int64
}

func (c oldConn) Write(b []byte) (int, error) {
	if c.made != c.current.Load() {
		return len(b), nil
	}
	return c.Conn.Write(b)
}

// After a failover in which the old server did not close its connections, they are replaced long before Config.Limit.
func TestSilentConnectionsAreReplaced(t *testing.T) {
	s := fresh(t, here.utf8)
	generation := new(atomic.Int64)
	driver.RegisterDialContext("vanishing", func(ctx context.Context, addr string) (net.Conn, error) {
		c, err := (&net.Dialer{}).DialContext(ctx, here.utf8.Net, addr)
		return oldConn{c, generation.Load(), generation}, err
	})
	c := here.utf8.Clone()
	c.Net = "vanishing"
	mine := open(t, c.FormatDSN(), mysql.Config{Prefix: s.cfg.Prefix, Limit: time.Hour})
	mine.SuspectAfter(200 * time.Millisecond)
	together(8, func(int) { mine.Now(t.Context()) }) // several connections
	generation.Add(1)
	e, done := message("a"), make(chan error, 1)
	go func() { done <- mine.Flush(t.Context(), &store.Flush{Enqueues: []*store.Enqueue{e}}) }()
	select {
	case err := <-done:
		if err != nil || e.Outcome != store.Done {
			t.Errorf("the message is %s, %v", e.Outcome, err)
		}
	case <-time.After(time.Minute):
		t.Fatal("a connection that does not answer is still waited for")
	}
}

// A statement that the server is working on is not taken for a silent one, however long it takes.
func TestSlowStatementsAreWaitedFor(t *testing.T) {
	s := fresh(t, here.utf8)
	s.SuspectAfter(50 * time.Millisecond)
	a := claimActor(t, s, "a")
	tx := begin(t, "")
	execute(t, tx, "SELECT * FROM "+s.cfg.Prefix+"instances WHERE id = ? FOR UPDATE", a.Fence.Instance)
	ended := make(chan error, 1)
	go func() {
		_, err := s.Destroy(t.Context(), store.Key{Type: "cart", ID: "a"})
		ended <- err
	}()
	time.Sleep(500 * time.Millisecond)
	tx.Rollback()
	if err := <-ended; err != nil {
		t.Error(err)
	}
}
