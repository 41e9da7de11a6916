package postgres_test

import (
	"errors"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/bustest"
	"github.com/lockstep-go/lockstep/internal/testing/servertest"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// pooled returns the DSN of a PgBouncer in front of the tests' database.
func pooled(t *testing.T) string {
	t.Helper()
	return servertest.PgBouncer(t, dsn(t))
}

func password(p string) string {
	if p == "" {
		return ""
	}
	return "password='" + p + "'"
}

// D35: behind a proxy that changes the server connection between transactions the suite passes in modes that keep nothing on a
// connection; a mode that keeps something is refused with the setting to change.
func TestStoreWorksBehindATransactionPooler(t *testing.T) {
	proxy := pooled(t)
	t.Run("cache_statement", func(t *testing.T) {
		_, err := postgres.Open(t.Context(), proxy, postgres.Config{Schema: newSchema()})
		refused, ok := errors.AsType[*postgres.Pooler](err)
		if !ok {
			t.Fatalf("got %v, want a *Pooler", err)
		}
		if !strings.Contains(refused.Error(), "default_query_exec_mode=exec") {
			t.Errorf("%q does not say what to set", refused)
		}
	})
	t.Run("listen", func(t *testing.T) { // notifications would go to whichever client has the server connection
		o := open(t, proxy+" default_query_exec_mode=exec", postgres.Config{Schema: newSchema()})
		listener := bustest.Start(t, o.Traits().Bus)
		other := open(t, dsn(t, asyncCommit), o.cfg)
		other.Traits().Bus.Publish("other", bus.Hint{Kind: bus.Sends})
		time.Sleep(200 * time.Millisecond)
		if n := listener.Missed() + listener.Packets(); n != 0 {
			t.Errorf("woken %d times through the proxy: is there one?", n)
		}
	})
	for i, mode := range []string{"exec", "simple_protocol"} {
		t.Run(mode, func(t *testing.T) {
			storetest.Run(t, func(t *testing.T) store.Store {
				sample(t, i)
				return open(t, proxy+" default_query_exec_mode="+mode, postgres.Config{Schema: emptied(t)})
			})
		})
	}
}
