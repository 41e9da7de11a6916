package mysql_test

import (
	"bytes"
	"context"
	"net"
	"sync/atomic"
	"testing"

	driver "github.com/go-sql-driver/mysql"

	"github.com/lockstep-go/lockstep/internal/store"
)

// timeoutCounter counts how often the server reports that a wait for a lock has lasted for InnoDB's timeout.
type timeoutCounter struct {
	net.Conn
	timeouts *atomic.Int64
}

func (c timeoutCounter) Read(b []byte) (int, error) {
	n, err := c.Conn.Read(b)
	c.timeouts.Add(int64(bytes.Count(b[:n], []byte("Lock wait timeout exceeded"))))
	return n, err
}

// A runtime writes one flush at a time, so all actors wait while a flush waits. InnoDB's shortest timeout is a second.
func TestCallToAnActorInAnOpenTransactionDoesNotWaitForALockTimeout(t *testing.T) {
	needServer(t)
	var timeouts atomic.Int64
	driver.RegisterDialContext("timeouts", func(ctx context.Context, address string) (net.Conn, error) {
		c, err := new(net.Dialer).DialContext(ctx, here.utf8.Net, address)
		return timeoutCounter{c, &timeouts}, err
	})
	c := here.utf8.Clone()
	c.Net = "timeouts"
	o := fresh(t, c)
	claimActor(t, o, "existing")
	for _, actor := range []string{"existing", "new"} {
		tx := begin(t, "")
		if err := o.EnqueueTx(t.Context(), joined(tx), message(actor)); err != nil {
			t.Fatal(err)
		}
		for _, s := range []store.Store{o.Again(t), borrow(t, pool(t, c, nil), o.cfg)} {
			call := message(actor)
			tryFlush(t, s, &store.Flush{Enqueues: []*store.Enqueue{call}})
			if n := timeouts.Swap(0); call.Outcome != store.Busy || n > 0 {
				t.Errorf("the call to the %s actor is %s after %d timeouts", actor, call.Outcome, n)
			}
		}
	}
}
