//go:build linux

package field

import (
	"context"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/dashboard"
)

// The stores have accounts without rights on the server, which see only their own sessions. With one connection, the waiting commit
// leaves none for the overview.
func TestG35_OverviewNamesTheStandbyForWhichCommitsWait(t *testing.T) {
	t.Run("postgres", func(t *testing.T) {
		t.Parallel()
		r := replicatedPostgres(t)
		r.primary.exec("CREATE ROLE shop LOGIN; CREATE SCHEMA shop AUTHORIZATION shop")
		watchOverviews(t, r, func(connections int) (store.Store, error) {
			dsn := fmt.Sprintf("postgres://shop@%s/postgres?pool_max_conns=%d", r.primary.address(), connections)
			return postgres.Open(t.Context(), dsn, postgres.Config{Limit: patience})
		})
	})
	t.Run("mysql", func(t *testing.T) {
		t.Parallel()
		r := replicatedMaria(t)
		r.primary.exec("CREATE USER shop@localhost, shop@'127.0.0.1'")
		r.primary.exec("GRANT ALL ON lockstep_field.* TO shop@localhost, shop@'127.0.0.1'")
		watchOverviews(t, r, func(connections int) (store.Store, error) {
			dsn := strings.Replace(mariaDSN(r.primary.address()), "root@", "shop@", 1)
			return mysql.Open(t.Context(), dsn, mysql.Config{Connections: connections, Limit: patience})
		})
	})
}

func watchOverviews(t *testing.T, r *replicated, open func(connections int) (store.Store, error)) {
	const cause = "Commits wait for the synchronous standby"
	o, log := defineLines(), slog.New(slog.DiscardHandler)
	start := func(connections int) (*runtime.Runtime, func() string) {
		db := must(open(connections))
		t.Cleanup(func() { _ = db.Close() })
		rt := must(runtime.Open(t.Context(), db, runtime.Config{Types: []actors.AnyType{o.Type}, Policy: actors.InsecureAllowAll(), Logger: log}))
		t.Cleanup(func() { _ = rt.Close() })
		pages := dashboard.Handler("/ops", rt, must(web.New(rt, web.Config{Build: "test", Logger: log})))
		return rt, func() string {
			w := httptest.NewRecorder()
			pages.ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/ops/", nil))
			return w.Body.String()
		}
	}
	busy, busyOverview := start(1)
	_, idleOverview := start(4)
	must(o.add.Tell(t.Context(), busy, o.Ref("a"), "tea"))
	if strings.Contains(idleOverview(), "standby") {
		t.Error("the overview names a standby that works")
	}

	r.pause()
	resume := sync.OnceFunc(r.resume)
	defer resume() // after a failure, the stores could not close
	var call sync.WaitGroup
	call.Go(func() { _, _ = o.add.Tell(context.Background(), busy, o.Ref("b"), "tea") })
	for name, overview := range map[string]func() string{"waits": busyOverview, "is idle": idleOverview} {
		var page string
		eventually(t, "the overview of the process that "+name+" names the standby", patience/2, func() bool {
			page = overview()
			return strings.Contains(page, cause)
		})
		if strings.Contains(page, "overloaded") {
			t.Errorf("the overview of the process that %s also blames the load", name)
		}
	}
	resume()
	call.Wait()
	eventually(t, "the problem ends", patience, func() bool { return !strings.Contains(idleOverview(), cause) })
}

// The store gives up a commit at its limit and tries again. The cause must not change while the new commit is young.
func TestG35_OutageNamesTheStandbyAsSoonAsACommitWaits(t *testing.T) {
	t.Parallel()
	r, o := replicatedPostgres(t), defineLines()
	rt, _ := r.process(t, o.Type)
	r.pause()
	var call sync.WaitGroup
	call.Go(func() { _, _ = o.add.Tell(context.Background(), rt, o.Ref("a"), "tea") })
	r.primary.await("SELECT count(*) > 0 FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
	if p := must(rt.Admin().Outage(t.Context())); p == nil || !strings.Contains(p.Detail, "standby") {
		t.Errorf("the problem is %v", p)
	}
	r.resume()
	call.Wait()
}

func TestG35_SettingsThatSkipTheStandbyAreWarnedOf(t *testing.T) {
	t.Parallel()
	primary, _ := startPostgresPair(t)
	warning := func(parameters string) string {
		db := must(postgres.Open(t.Context(), postgresDSN(primary)+parameters, postgres.Config{Logger: slog.New(slog.DiscardHandler)}))
		defer func() { _ = db.Close() }()
		for _, err := range db.Warnings() {
			if strings.Contains(err.Error(), "synchronous_commit") {
				return err.Error()
			}
		}
		return ""
	}
	for value, want := range map[string]string{"off": "power cut", "local": "standby", "remote_write": "", "on": "", "remote_apply": ""} {
		if got := warning("?synchronous_commit=" + value); (got == "") != (want == "") || !strings.Contains(got, want) {
			t.Errorf("%s has the warning %q, want one with %q", value, got, want)
		}
	}
	primary.exec("ALTER ROLE postgres SET synchronous_commit = local")
	if warning("") == "" {
		t.Error("the setting of the role has no warning")
	}
	primary.exec("ALTER SYSTEM RESET synchronous_standby_names")
	primary.exec("SELECT pg_reload_conf()")
	eventually(t, "local has no warning without a standby", patience, func() bool { return warning("") == "" })
}

// The role of the store skips the standby, and another session waits for it.
func TestG35_WaitOfAnotherProgramIsNoOutageOfAStoreThatWrites(t *testing.T) {
	r, o := replicatedPostgres(t), defineLines()
	db := must(postgres.Open(t.Context(), postgresDSN(r.primary)+"?synchronous_commit=local"))
	defer func() { _ = db.Close() }()
	rt := must(runtime.Open(t.Context(), db, runtime.Config{Types: []actors.AnyType{o.Type}, Policy: actors.InsecureAllowAll()}))
	defer func() { _ = rt.Close() }()
	r.pause()
	var other sync.WaitGroup
	other.Go(func() { _, _ = r.primary.sql.Exec("CREATE TABLE report (n int)") })
	r.primary.await("SELECT count(*) > 0 FROM pg_stat_activity WHERE wait_event = 'SyncRep'")
	must(o.add.Tell(t.Context(), rt, o.Ref("a"), "tea"))
	if p := must(rt.Admin().Outage(t.Context())); p != nil {
		t.Errorf("a message is accepted, but the problem is: %s %s", p.Text, p.Detail)
	}
	r.resume()
	other.Wait()
}
