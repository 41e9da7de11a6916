package mysql_test

import (
	"context"
	"fmt"
	"net"
	"sync/atomic"
	"testing"

	driver "github.com/go-sql-driver/mysql"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

// countingConn counts round trips: writes that are followed by a read.
type countingConn struct {
	net.Conn
	wrote bool
	trips *atomic.Int64
}

func (w *countingConn) Write(b []byte) (int, error) {
	w.wrote = true
	return w.Conn.Write(b)
}

func (w *countingConn) Read(b []byte) (int, error) {
	if w.wrote {
		w.wrote = false
		w.trips.Add(1)
	}
	return w.Conn.Read(b)
}

// The cost of each operation, with one item and with 200. The number of statements is fixed, and each is a round trip.
const costs = `
                               1: stmts commits  trips    200: stmts commits  trips
flush: enqueue, new actors            9       1      9             9       1      9
flush: commit                         5       1      5             5       1      5
flush: enqueue, warm actors           5       1      5             5       1      5
flush: enqueue behind                 7       1      7             7       1      7
flush: commit, claim next             7       1      7             7       1      7
flush: commit and enqueue            11       1     11            11       1     11
flush: enqueue with a key             9       1      9             9       1      9
flush: commit, run begins             6       1      6             6       1      6
flush: commit, run goes on            5       1      5             5       1      5
flush: commit, run ends               6       1      6             6       1      6
flush: failure                        8       1      8             8       1      8
flush: last failure                   8       1      8             8       1      8
flush: renew                          4       1      4             4       1      4
flush: release                        7       1      7             7       1      7
flush: scan                           8       1      8             8       1      8
flush: commit, everything            10       1     10            10       1     10
flush: broadcast handed on            3       1      3             3       1      3
deliver sends                        13       1     13            13       1     13
fire reminders                       10       1     10            10       1     10
claim effects                         6       1      6             6       1      6
renew effects                         3       1      3             3       1      3
flush: effects finished               9       1      9             9       1      9
take broadcasts                       6       1      6             6       1      6
snapshots                             1       0      1             1       0      1
stamps                                1       0      1             1       0      1
message                               1       0      1             1       0      1
reminders                             1       0      1             1       0      1
changes                               0       0      0             0       0      0
due                                   1       0      1             1       0      1
now                                   1       0      1             1       0      1
processes                             1       0      1             1       0      1
revocations                           1       0      1             1       0      1
dead letters                          1       0      1             1       0      1
oldest effects                        1       0      1             1       0      1
retry                                10       1     10            10       1     10
pause                                 9       1      9             9       1      9
revoke                                7       1      7             7       1      7
register                              5       1      5             5       1      5
beat                                  5       1      5             5       1      5
recover, leases over                 10       1     10            13       1     13
leave                                12       1     12            12       1     12
destroy                              18       1     18            18       1     18
sweep                                 8       1      8             8       1      8
`

// counted returns a fresh store and the number of its round trips.
func counted(t *testing.T) (opened, *atomic.Int64) {
	needServer(t)
	var trips atomic.Int64
	driver.RegisterDialContext("counted", func(ctx context.Context, address string) (net.Conn, error) {
		c, err := new(net.Dialer).DialContext(ctx, here.utf8.Net, address)
		return &countingConn{c, false, &trips}, err
	})
	c := here.utf8.Clone()
	c.Net = "counted"
	s := fresh(t, c)
	mysql.UseOldReadings(s.Store)
	return s, &trips
}

func TestCosts(t *testing.T) {
	s, trips := counted(t)
	if got := storetest.Costs(t, s, trips.Load); got != costs[1:] {
		t.Errorf("operations cost\n%s\nwant\n%s", got, costs[1:])
	}
}

func TestActorsWithOneMessageAreDeletedTogether(t *testing.T) {
	const n = 150
	s, trips := counted(t)
	var instances []string
	commits, releases := &store.Flush{}, &store.Flush{}
	for i := range n {
		a := claimActor(t, s, fmt.Sprint("a", i))
		instances = append(instances, a.Fence.Instance)
		commits.Commits = append(commits.Commits, commitFor(a))
		releases.Releases = append(releases.Releases, &store.Release{Fence: a.Fence, Tried: a.ID})
	}
	mustFlush(t, s, commits)
	mustFlush(t, s, releases)
	before := trips.Load()
	if expired, err := s.Expire(t.Context(), instances, 0); err != nil || len(expired) != n {
		t.Fatalf("%d actors have expired (%v), want %d", len(expired), err, n)
	}
	if swept, err := s.Sweep(t.Context(), 500); err != nil || swept != n {
		t.Fatalf("%d messages were swept (%v), want %d", swept, err, n)
	}
	if got := trips.Load() - before; got >= n {
		t.Errorf("deleting %d actors takes %d round trips", n, got)
	}
	if left, err := s.Finished(t.Context(), 0, store.Finished{}, n); err != nil || len(left) > 0 {
		t.Errorf("%d messages are left (%v)", len(left), err)
	}
}
