package mysql_test

import (
	"context"
	"encoding/json"
	"math"
	"net"
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

func TestSnapshotIsCommittedAndWholeWhateverTheApplicationsSettings(t *testing.T) {
	const actor, state = `Zoë's \ ? 😀`, `{"name":"Grüße 😀"}`
	for _, autocommit := range []string{"0", "1"} {
		t.Run("autocommit="+autocommit, func(t *testing.T) {
			params := hostile(t)
			params["autocommit"] = autocommit
			db, cfg := singleSession(t, params)
			s := borrow(t, db, cfg)
			c := commitFor(claimActor(t, s, actor))
			c.State = json.RawMessage(state)
			mustFlush(t, s, &store.Flush{Commits: []*store.Commit{c}})
			changeWithoutCommit(t, cfg)

			for id, want := range map[string]string{actor: state, "missing": ""} {
				snap, err := store.ReadSnapshot(t.Context(), s, store.Key{Type: "cart", ID: id})
				if err != nil || string(snap.State) != want {
					t.Errorf("%s has the state %q (%v), want %q", id, snap.State, err, want)
				}
			}
			if got := queryText(t, db, "SELECT @@SESSION.autocommit"); got != autocommit {
				t.Errorf("the session has autocommit = %s afterwards", got)
			}
			if _, err := db.Exec("SET TRANSACTION READ ONLY"); err != nil { // which an open transaction refuses
				t.Errorf("the reads have left a transaction open: %v", err)
			}
			_, _ = db.Exec("SET TRANSACTION READ WRITE")
		})
	}
}

func TestSnapshotOnAnApplicationsPoolTakesOneRoundTrip(t *testing.T) {
	needServer(t)
	var trips atomic.Int64
	c := here.utf8.Clone()
	c.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
		conn, err := new(net.Dialer).DialContext(ctx, network, address)
		return &countingConn{conn, false, &trips}, err
	}
	cfg := mysql.Config{Prefix: prefix()}
	clean(t, here.utf8, cfg.Prefix)
	s := borrow(t, pool(t, c, nil), cfg)
	mustFlush(t, s, &store.Flush{Commits: []*store.Commit{commitFor(claimActor(t, s, "a"))}})
	fewest := int64(math.MaxInt64) // the pool may have to connect
	for range 3 {
		before := trips.Load()
		if snap, err := store.ReadSnapshot(t.Context(), s, store.Key{Type: "cart", ID: "a"}); err != nil || snap.State == nil {
			t.Fatalf("got %+v, %v", snap, err)
		}
		fewest = min(fewest, trips.Load()-before)
	}
	if fewest != 1 {
		t.Errorf("a snapshot takes %d round trips, want 1", fewest)
	}
}
