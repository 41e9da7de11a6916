package tenants

import (
	"context"
	"crypto/rand"
	"fmt"
	"log/slog"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"
	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/docs/code/existing/internal/sitetest"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

var must = sitetest.Must

// app is the running application. Its account is no superuser, and its pool is small, so that the tenants share connections.
type app struct {
	logFile string
	*webtest.Site
	t    *testing.T
	pool *pgxpool.Pool
	rt   *runtime.Runtime
	live *web.Live
	mux  *http.ServeMux
}

// createDatabase returns the settings of a pool on a database with schema.sql. Roles belong to the server, so they get new names.
func createDatabase(t *testing.T) *pgxpool.Config {
	cfg, err := pgxpool.ParseConfig(sitetest.Database(t, "postgres"))
	must(t, err)
	schema, err := os.ReadFile("schema.sql")
	must(t, err)
	admin, err := pgx.ConnectConfig(t.Context(), cfg.ConnConfig)
	must(t, err)
	owner := fmt.Sprint("lockstep_", time.Now().UnixNano())
	tenantRole = owner + "_tenant"
	const create = `CREATE ROLE %[1]s; GRANT ALL ON SCHEMA public TO %[1]s; %[2]s;
		ALTER TABLE notes OWNER TO %[1]s; ALTER TABLE memberships OWNER TO %[1]s`
	_, err = admin.Exec(t.Context(), fmt.Sprintf(create, owner, strings.ReplaceAll(string(schema), "app_tenant", tenantRole)))
	must(t, err)
	t.Cleanup(func() {
		_, err := admin.Exec(context.Background(), fmt.Sprintf("DROP OWNED BY %[1]s, %[2]s; DROP ROLE %[1]s, %[2]s", owner, tenantRole))
		must(t, err)
		must(t, admin.Close(context.Background()))
	})
	cfg.ConnConfig.RuntimeParams["role"] = owner
	cfg.MaxConns = 2
	return cfg
}

func start(t *testing.T, cfg *pgxpool.Config, query actors.AnyType, policy func(*pgxpool.Pool) actors.Policy) *app {
	pool, err := pgxpool.NewWithConfig(t.Context(), cfg)
	must(t, err)
	t.Cleanup(pool.Close)
	db, err := postgres.New(t.Context(), pool, postgres.Config{})
	must(t, err)
	t.Cleanup(func() { must(t, db.Close()) })
	log, err := os.Create(filepath.Join(t.TempDir(), "log"))
	must(t, err)
	t.Cleanup(func() { must(t, log.Close()) })
	rt, err := runtime.Open(t.Context(), db, runtime.Config{
		Types: []actors.AnyType{query}, Policy: policy(pool), InstallTriggers: true, Logger: slog.New(slog.NewTextHandler(log, nil)),
	})
	must(t, err)
	t.Cleanup(func() { must(t, rt.Close()) })
	live, err := web.New(rt, web.Config{Identify: Identify, Keys: [][]byte{make([]byte, 32)}})
	must(t, err)
	a := &app{t: t, pool: pool, rt: rt, live: live, mux: Routes(live), logFile: log.Name()}
	a.Site = sitetest.Serve(t, live, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if cookie, err := r.Cookie("user"); err == nil {
			r = r.WithContext(WithUser(r.Context(), cookie.Value))
		}
		a.mux.ServeHTTP(w, r)
	}))
	return a
}

// member returns the browser of a new user who belongs to some tenants.
func (a *app) member(tenants ...int64) *webtest.Visitor {
	visitor, user := a.Visitor(), rand.Text()
	_, err := a.pool.Exec(a.t.Context(), "INSERT INTO memberships SELECT unnest($1::bigint[]), $2", tenants, user)
	must(a.t, err)
	address, err := url.Parse(a.URL("/"))
	must(a.t, err)
	visitor.Client().Jar.SetCookies(address, []*http.Cookie{{Name: "user", Value: user}})
	return visitor
}

// status returns the status with which a visitor gets a page that has this content.
func (a *app) status(visitor *webtest.Visitor, path string, content templ.Component) int {
	a.mux.Handle("GET "+path, a.live.Page(web.Show(func() templ.Component { return content })))
	response, err := visitor.Client().Get(a.URL(path))
	must(a.t, err)
	must(a.t, response.Body.Close())
	return response.StatusCode
}

func TestTenantsReceiveNoByteOfEachOther(t *testing.T) {
	a := start(t, createDatabase(t), Notes, Policy)
	visitors := map[string]*webtest.Visitor{"acme": a.member(1), "zenith": a.member(2)}
	pages := map[string][]*webtest.Page{}
	for name, path := range map[string]string{"acme": notesPath(1), "zenith": notesPath(2)} {
		pages[name] = []*webtest.Page{visitors[name].Get(path), visitors[name].Get(path, webtest.LongPolling())}
	}
	for i := range 3 {
		for name := range visitors {
			pages[name][i%2].Form("form").Fill("body", fmt.Sprint(name, "-secret-", i)).Submit()
		}
		for name := range visitors {
			for _, page := range pages[name] {
				page.WaitText(fmt.Sprintf("li:nth-child(%d)", i+1), fmt.Sprint(name, "-secret-", i))
			}
		}
	}

	if status := a.status(visitors["zenith"], "/other", templ.Join(views.Script(), views.Object(Notes.With(1)))); status != http.StatusForbidden {
		t.Errorf("a page with the notes of another tenant has status %d", status)
	}
	for name, visitor := range visitors {
		for owner := range visitors {
			if received := strings.Contains(visitor.Received(), owner+"-secret"); received != (name == owner) {
				t.Errorf("%s has received notes of %s: %v", name, owner, received)
			}
		}
	}
	for _, conn := range a.pool.AcquireAllIdle(t.Context()) {
		if _, err := conn.Exec(t.Context(), "SELECT FROM notes"); err == nil {
			t.Error("a connection of the pool has kept a tenant")
		}
		conn.Release()
	}
}

func TestEachTabStoresForItsOwnTenant(t *testing.T) {
	a := start(t, createDatabase(t), Notes, Policy)
	visitor := a.member(1, 2)
	acme, zenith := visitor.Get(notesPath(1)), visitor.Get(notesPath(2))
	acme.Form("form").Fill("body", "acme").Submit()
	zenith.Form("form").Fill("body", "zenith").Submit()
	acme.WaitText("ul", "acme")
	zenith.WaitText("ul", "zenith")
}

func TestTenantInTheAddressGivesNoRight(t *testing.T) {
	a := start(t, createDatabase(t), Notes, Policy)
	for _, visitor := range []*webtest.Visitor{a.member(2), a.Visitor()} {
		for _, path := range []string{notesPath(1), "/tenants/acme/notes"} {
			if status := sitetest.Post(t, visitor, a.URL(path), url.Values{"body": {"hello"}}); status != http.StatusForbidden {
				t.Errorf("%s has status %d", path, status)
			}
		}
	}
}

func TestRemovedMemberGetsNoLaterNote(t *testing.T) {
	a := start(t, createDatabase(t), Notes, Policy)
	removed := a.member(1)
	page := removed.Get(notesPath(1))
	_, err := a.pool.Exec(t.Context(), "DELETE FROM memberships")
	must(t, err)
	other := a.member(1).Get(notesPath(1))
	other.Form("form").Fill("body", "later-secret").Submit()
	other.WaitText("li", "later-secret")
	page.Wait("[data-ls-status=denied]")
	if strings.Contains(removed.Received(), "later-secret") {
		t.Error("the removed member has received the note")
	}
}

func TestTenantsMayUseTheSameIdempotencyKey(t *testing.T) {
	a := start(t, createDatabase(t), Notes, Policy)
	program := a.member(1, 2)
	program.Header.Set("Idempotency-Key", "import-1")
	for _, tenant := range []int64{1, 2} {
		status := sitetest.Post(t, program, a.URL(notesPath(tenant)), url.Values{"body": {"hello"}})
		if notes := a.member(tenant).Load(notesPath(tenant)).Find("li"); len(notes) != 1 {
			t.Errorf("after status %d, tenant %d has %d notes, want 1", status, tenant, len(notes))
		}
	}
}

func TestHookOfThePoolServesWritesAndIsReportedForLiveQueries(t *testing.T) {
	cfg := createDatabase(t)
	cfg.PrepareConn = func(ctx context.Context, conn *pgx.Conn) (bool, error) {
		tenant := "0"
		if userOf(ctx) != "" { // all users of this test have one tenant
			tenant = "7"
		}
		_, err := conn.Exec(ctx, "SELECT set_config('app.tenant', $1, false)", tenant)
		return true, err
	}
	relying := livequery.New("relying", func(ctx context.Context, tx pgx.Tx, _ struct{}) (count int, err error) {
		err = tx.QueryRow(ctx, "SELECT count(*) FROM notes").Scan(&count)
		return count, err
	}, "notes")
	a := start(t, cfg, relying, func(*pgxpool.Pool) actors.Policy { return actors.InsecureAllowAll() })
	a.mux.Handle("POST /relying", web.WriteCommand(a.live, AddNote, func(r *http.Request, tx pgx.Tx, in Note) error {
		_, err := tx.Exec(r.Context(), "INSERT INTO notes (body) VALUES ($1)", in.Body)
		return err
	}, web.Answer{Next: "/none", Editable: []string{"body"}}))

	sitetest.Post(t, a.member(7), a.URL("/relying"), url.Values{"body": {"hello"}})
	var body string
	must(t, a.pool.QueryRow(WithUser(t.Context(), "ada"), "SELECT body FROM notes WHERE tenant_id = 7").Scan(&body))

	status := a.status(a.member(7), "/count", templ.Join(views.Script(), views.Object(relying.With(struct{}{}))))
	log, err := os.ReadFile(a.logFile)
	must(t, err)
	if status != http.StatusOK || !strings.Contains(string(log), "make the tenant a parameter") {
		t.Errorf("the page has status %d, and the log is:\n%s", status, log)
	}
}
