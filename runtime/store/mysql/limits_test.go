package mysql_test

import (
	"context"
	"encoding/json"
	"errors"
	"net"
	"strconv"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	driver "github.com/go-sql-driver/mysql"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/limittest"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

// D08: a server whose packets cannot take the largest document is refused when the store opens, with both numbers.
func TestPacketLimitIsReported(t *testing.T) {
	needServer(t)
	p := prefix()
	clean(t, here.utf8, p)
	_, err := mysql.Open(t.Context(), here.utf8.FormatDSN(), mysql.Config{Prefix: p, Document: 1 << 30})
	limit, ok := errors.AsType[*mysql.PacketLimit](err)
	if !ok || limit.Document != 1<<30 || limit.Packet <= 0 || !strings.Contains(err.Error(), "max_allowed_packet") {
		t.Fatalf("%v", err)
	}
}

// D08: documents of the maximum size are stored byte for byte, even if quoting enlarges them or together they exceed a packet. A
// document that cannot be stored is refused without affecting the rest of its flush.
func TestLargeDocumentsAreStoredOrRefused(t *testing.T) {
	s := fresh(t, here.utf8)
	large := []string{
		`"` + strings.Repeat("x", 5<<20-2) + `"`,
		`"` + strings.Repeat(`\"`, 5<<19-1) + `"`,
		`"` + strings.Repeat(`\\`, 5<<20-1) + `"`, // twice as large, and twice that when quoted
	}
	f := &store.Flush{}
	for _, doc := range large {
		e := message("a")
		e.Message.Arguments = json.RawMessage(doc)
		f.Enqueues = append(f.Enqueues, e)
	}
	mustFlush(t, s, f)
	for i, e := range f.Enqueues {
		m, _, _, err := s.Message(t.Context(), e.Message.ID)
		if err != nil || e.Outcome != store.Done || string(m.Arguments) != large[i] {
			t.Errorf("document %d: %s %v, %v, %d bytes", i, e.Outcome, e.Err, err, len(m.Arguments))
		}
	}
	huge, small := claimActor(t, s, "huge"), claimActor(t, s, "small")
	bad, good := commitFor(huge), commitFor(small)
	packet, err := strconv.Atoi(queryText(t, here.root, "SELECT @@GLOBAL.max_allowed_packet"))
	if err != nil {
		t.Fatal(err)
	}
	bad.State = json.RawMessage(`"` + strings.Repeat("x", packet+1<<20) + `"`)
	e := message("e")
	tryFlush(t, s, &store.Flush{Commits: []*store.Commit{bad, good}, Enqueues: []*store.Enqueue{e}})
	if bad.Outcome != store.Refused || bad.Err == nil || good.Outcome != store.Done || e.Outcome != store.Done {
		t.Errorf("%s %v, %s, %s", bad.Outcome, bad.Err, good.Outcome, e.Outcome)
	}
	mustFlush(t, s, &store.Flush{Commits: []*store.Commit{commitFor(huge)}})
}

// cuttingConn is a connection that is cut at the next COMMIT.
type cuttingConn struct {
	net.Conn
	how *atomic.Int64
}

const (
	intact     = iota
	unsent     // cut before the server receives the COMMIT
	unanswered // cut after the server has committed
)

func (s cuttingConn) Write(b []byte) (int, error) {
	if how := s.how.Load(); how != intact && len(b) == 5+len("COMMIT") && string(b[5:]) == "COMMIT" {
		s.how.Store(intact)
		if how == unanswered {
			s.Conn.Write(b)
			one := make([]byte, 1)
			s.Conn.Read(one) // it has answered
		}
		s.Conn.Close()
		return len(b), nil
	}
	return s.Conn.Write(b)
}

// D27: if the answer to a COMMIT is lost, the error is ErrUnclear, whether or not the server committed. A retry duplicates nothing.
func TestLostCommitIsUnclear(t *testing.T) {
	s := fresh(t, here.utf8)
	how := new(atomic.Int64)
	driver.RegisterDialContext("sabotaged", func(ctx context.Context, addr string) (net.Conn, error) {
		c, err := (&net.Dialer{}).DialContext(ctx, here.utf8.Net, addr)
		return cuttingConn{c, how}, err
	})
	c := here.utf8.Clone()
	c.Net = "sabotaged"
	cut := open(t, c.FormatDSN(), s.cfg)
	for mode, happened := range map[int64]bool{unsent: false, unanswered: true} {
		a := claimActor(t, cut, "a")
		commit, e := commitFor(a), message("b")
		how.Store(mode)
		err := cut.Flush(t.Context(), &store.Flush{Commits: []*store.Commit{commit}, Enqueues: []*store.Enqueue{e}})
		if !errors.Is(err, store.ErrUnclear) {
			t.Fatalf("happened %v: %v", happened, err)
		}
		again := *e
		tryFlush(t, cut, &store.Flush{Commits: []*store.Commit{commit}, Enqueues: []*store.Enqueue{&again}})
		// The server keeps the locks of the lost transaction until it has noticed the cut.
		for end := time.Now().Add(limittest.Patience); commit.Outcome == store.Busy && time.Now().Before(end); {
			tryFlush(t, cut, &store.Flush{Commits: []*store.Commit{commit}})
		}
		for end := time.Now().Add(limittest.Patience); again.Outcome == store.Busy && time.Now().Before(end); {
			again = *e
			tryFlush(t, cut, &store.Flush{Enqueues: []*store.Enqueue{&again}})
		}
		wantCommit, wantEnqueue := store.Done, store.Done
		if happened {
			wantCommit, wantEnqueue = store.Fenced, store.Duplicate
		}
		if commit.Outcome != wantCommit || again.Outcome != wantEnqueue || again.Message.ID != e.Message.ID {
			t.Errorf("happened %v: then %s and %s", happened, commit.Outcome, again.Outcome)
		}
		tryFlush(t, cut, &store.Flush{Releases: []*store.Release{{Fence: a.Fence}}})
	}
	last := message("b")
	mustFlush(t, cut, &store.Flush{Enqueues: []*store.Enqueue{last}})
	if last.Message.Sequence != 3 {
		t.Errorf("sequence %d, want 3", last.Message.Sequence)
	}
}

// A connection that the server killed is replaced, and the operation succeeds.
func TestKilledConnectionsAreReplaced(t *testing.T) {
	s := fresh(t, here.utf8)
	c := user(t, "ALL")
	mine := open(t, c.FormatDSN(), s.cfg)
	for range 3 {
		a := claimActor(t, mine, "a")
		for _, id := range connections(t, c.User) {
			here.root.Exec("KILL " + id)
		}
		commit := commitFor(a)
		mustFlush(t, mine, &store.Flush{Commits: []*store.Commit{commit}})
		for _, id := range connections(t, c.User) {
			here.root.Exec("KILL " + id)
		}
		if _, err := store.ReadSnapshot(t.Context(), mine, store.Key{Type: "cart", ID: "a"}); err != nil {
			t.Error(err)
		}
	}
}

// D36: a caller whose ctx ends returns at once. Its connection stays usable and in the pool.
func TestCancelledReadersLeaveConnectionsUsable(t *testing.T) {
	s := fresh(t, here.utf8)
	c := user(t, "ALL")
	mine := open(t, c.FormatDSN(), mysql.Config{Prefix: s.cfg.Prefix, Connections: 2})
	claimActor(t, mine, "a")
	before := connections(t, c.User)
	together(50, func(int) {
		ctx, cancel := context.WithCancel(t.Context())
		go cancel()
		if _, err := store.ReadSnapshot(ctx, mine, store.Key{Type: "cart", ID: "a"}); err != nil && !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
	})
	if _, err := store.ReadSnapshot(t.Context(), mine, store.Key{Type: "cart", ID: "a"}); err != nil {
		t.Error(err)
	}
	blocker, err := pool(t, here.utf8, nil).Conn(t.Context())
	if err != nil {
		t.Fatal(err)
	}
	defer blocker.Close()
	if _, err := blocker.ExecContext(t.Context(), "LOCK TABLES "+s.cfg.Prefix+"instances WRITE"); err != nil {
		t.Fatal(err)
	}
	ctx, cancel := context.WithTimeout(t.Context(), 20*time.Millisecond)
	defer cancel()
	begun := time.Now()
	if _, err := store.ReadSnapshot(ctx, mine, store.Key{Type: "cart", ID: "a"}); !errors.Is(err, context.DeadlineExceeded) {
		t.Errorf("while the server does not answer: %v", err)
	}
	if took := time.Since(begun); took > limittest.Patience {
		t.Errorf("the caller left after %v", took)
	}
	if _, err := blocker.ExecContext(t.Context(), "UNLOCK TABLES"); err != nil {
		t.Fatal(err)
	}
	after := connections(t, c.User)
	if len(after) > 2 || !slicesIntersect(before, after) {
		t.Errorf("connections %v, then %v", before, after)
	}
	if err := mine.Close(); err != nil {
		t.Error(err)
	}
	if err := mine.Flush(t.Context(), &store.Flush{Enqueues: []*store.Enqueue{message("a")}}); err == nil || errors.Is(err, store.ErrTransient) {
		t.Errorf("closed: %v", err)
	}
}
