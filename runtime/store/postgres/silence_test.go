package postgres_test

import (
	"fmt"
	"io"
	"net"
	"strings"
	"testing"
	"time"

	"github.com/jackc/pgx/v5/pgproto3"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// After a failover in which the old server did not close its connections, they are replaced long before Config.Limit.
func TestSilentConnectionsAreReplaced(t *testing.T) {
	h := newBlackhole(t)
	o := open(t, h.dsn(t, asyncCommit, "pool_ping_timeout=200ms"), postgres.Config{Schema: newSchema(), NoNotify: true, Limit: time.Hour})
	o.SuspectAfter(200 * time.Millisecond)
	for _, idle := range []time.Duration{0, 1100 * time.Millisecond} { // a connection that was idle for a second is tried first
		flush(t, o, &store.Flush{Enqueues: []*store.Enqueue{messageTo("a")}})
		h.lose()
		time.Sleep(idle)
		e, done := messageTo("b"), make(chan struct{})
		go func() {
			defer close(done)
			for o.Flush(t.Context(), &store.Flush{Enqueues: []*store.Enqueue{e}}) != nil { // as the runtime does
				time.Sleep(time.Millisecond)
			}
		}()
		select {
		case <-done:
		case <-time.After(time.Minute):
			t.Fatal("a connection that does not answer is still waited for")
		}
		if e.Outcome != store.Done {
			t.Errorf("the message is %s", e.Outcome)
		}
	}
}

// A statement that the server is working on is not taken for a silent one, however long it takes.
func TestSlowStatementsAreWaitedFor(t *testing.T) {
	o := openNew(t, asyncCommit)
	o.SuspectAfter(50 * time.Millisecond)
	flush(t, o, &store.Flush{Enqueues: []*store.Enqueue{messageTo("a")}})
	release := holding(t, o, createInstance(t, o, "a"))
	ended := make(chan error, 1)
	go func() {
		_, err := o.Destroy(t.Context(), store.Key{Type: "cart", ID: "a"})
		ended <- err
	}()
	time.Sleep(500 * time.Millisecond)
	release()
	if err := <-ended; err != nil {
		t.Error(err)
	}
}

func createInstance(t *testing.T, o opened, actor string) string {
	t.Helper()
	e := messageTo(actor)
	flush(t, o, &store.Flush{Enqueues: []*store.Enqueue{e}})
	return e.Message.Instance
}

// standby is a proxy to the server whose sessions are read-only, as those of a standby are.
func standby(t *testing.T, to string) (port int) {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { l.Close() })
	go func() {
		for {
			in, err := l.Accept()
			if err != nil {
				return
			}
			go func() {
				defer in.Close()
				out, err := net.Dial("tcp", to)
				if err != nil {
					return
				}
				defer out.Close()
				m, err := pgproto3.NewBackend(in, in).ReceiveStartupMessage()
				start, ok := m.(*pgproto3.StartupMessage)
				if err != nil || !ok {
					return
				}
				start.Parameters["default_transaction_read_only"] = "on"
				text, err := start.Encode(nil)
				if err != nil {
					return
				}
				out.Write(text)
				go io.Copy(out, in)
				io.Copy(in, out)
			}()
		}
	}()
	return l.Addr().(*net.TCPAddr).Port
}

// If a DSN names several hosts, the store uses the one that accepts writes, wherever it is in the list.
func TestOpenPassesOverAStandby(t *testing.T) {
	h := newBlackhole(t)
	several := strings.NewReplacer("host=127.0.0.1", "host=127.0.0.1,127.0.0.1", "port=", fmt.Sprintf("port=%d,", standby(t, h.to))).Replace(h.dsn(t, asyncCommit))
	o := open(t, several, postgres.Config{Schema: newSchema()})
	flush(t, o, &store.Flush{Enqueues: []*store.Enqueue{messageTo("a")}})
}
