package clients

import (
	"cmp"
	"context"
	"database/sql"
	"maps"
	"net"
	"net/http"
	"net/url"
	"os"
	"testing"

	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func TestMain(m *testing.M) { os.Exit(chromiumtest.Main(m)) }

const libraries = "../../../static/node_modules"

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

// serve serves one client until the test ends. The headers User and Role describe the user of a request.
func serve(t *testing.T) (*webtest.Site, *sql.DB) {
	server := cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres")
	address := must(url.Parse(server))
	address.Path = storetest.Empty(t, "pgx", server, "clients")
	db := must(sql.Open("pgx", address.String()))
	t.Cleanup(func() { _ = db.Close() })
	must(db.ExecContext(t.Context(), schema))
	must(db.ExecContext(t.Context(), `INSERT INTO clients (id, name, email, country) VALUES ('1', 'Zoe', 'zoe@example.com', 'fr')`))

	st := must(postgres.Open(t.Context(), address.String()))
	t.Cleanup(func() { _ = st.Close() })
	rt := must(runtime.Open(t.Context(), st, runtime.Config{Types: []actors.AnyType{Stored}, InstallTriggers: true, Policy: actors.InsecureAllowAll()}))
	live := must(web.New(rt, web.Config{}))
	handler := routes(live, os.DirFS(libraries))
	withUser := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ctx := context.WithValue(r.Context(), userKey{}, r.Header.Get("User"))
		handler.ServeHTTP(w, r.WithContext(context.WithValue(ctx, roleKey{}, r.Header.Get("Role"))))
	})
	listener := must(net.Listen("tcp", "127.0.0.1:0"))
	ctx, stop := context.WithCancel(context.Background()) // the server stops after its visitors have left
	stopped := make(chan error)
	go func() { stopped <- live.ServeListener(ctx, listener, withUser) }()
	t.Cleanup(func() {
		stop()
		if err := <-stopped; err != nil {
			t.Error(err)
		}
	})
	return webtest.At(t, "http://"+listener.Addr().String()), db
}

func wantRow(t *testing.T, db *sql.DB, want string) {
	t.Helper()
	var got string
	const query = `SELECT concat_ws(', ', name, email, country, edited_by, version) FROM clients`
	if err := db.QueryRowContext(t.Context(), query).Scan(&got); err != nil || got != want {
		t.Errorf("the row is %q, want %q (%v)", got, want, err)
	}
}

func TestE2_TwoPeopleEditOneClient(t *testing.T) {
	site, db := serve(t)
	open := func(user string) *webtest.Page {
		visitor := site.Visitor()
		visitor.Header.Set("User", user)
		visitor.Header.Set("Role", "manager")
		return visitor.Get("/clients/1")
	}
	page := open("ada")
	ada, ben := page.Form("form"), open("ben").Form("form")

	ada.Fill("name", "Zoe Ito")
	ben.Fill("email", "ito@example.com").Press("Save")
	ada.Press("Save")
	wantRow(t, db, "Zoe Ito, ito@example.com, fr, ada, 3")

	ada.Fill("country", "de")
	ben.Fill("country", "jp").Press("Save")
	ada.Press("Save")
	if got := ada.Conflicts(); !maps.Equal(got, map[string]string{"country": "Japan"}) {
		t.Errorf("the conflicts are %q, want Japan as the country", got)
	}
	wantRow(t, db, "Zoe Ito, ito@example.com, jp, ben, 4")
	ada.KeepMine("country").Press("Save")
	wantRow(t, db, "Zoe Ito, ito@example.com, de, ada, 5")
	page.Equal()
}

func TestE4_OpenTabCannotSaveAFieldAfterItsUserHasLostTheRight(t *testing.T) {
	site, db := serve(t)
	visitor := site.Visitor()
	visitor.Header.Set("User", "ada")
	visitor.Header.Set("Role", "manager")
	form := visitor.Get("/clients/1").Form("form")

	visitor.Header.Del("Role")
	form.Fill("name", "Zoe Ito").Press("Save")
	if got := form.Errors()["name"]; got != "Only managers can rename a client." {
		t.Errorf("the name has the error %q", got)
	}
	form.Fill("name", "Zoe").Fill("country", "de").Press("Save")
	wantRow(t, db, "Zoe, zoe@example.com, de, ada, 2")
}

func TestK3_WidgetShowsWhatTheServerGets(t *testing.T) {
	if _, err := os.Stat(libraries + "/tom-select"); err != nil {
		if os.Getenv("LOCKSTEP_TEST_REQUIRE_NODE") == "1" {
			t.Fatal(err)
		}
		t.Skip(`Tom Select is missing before "make client":`, err)
	}
	site, db := serve(t)
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(site.URL("/clients/1"))
	const chosen = ".ts-control .item"
	p.WaitText(chosen, "France")

	must(db.ExecContext(t.Context(), `UPDATE clients SET country = 'jp'`))
	p.WaitText(chosen, "Japan")

	p.Click(".ts-control")
	p.WaitFor(`document.querySelector(".option[data-value=de]")?.checkVisibility()`)
	p.Click(".option[data-value=de]")
	must(db.ExecContext(t.Context(), `UPDATE clients SET name = 'Zoe Ito'`))
	p.WaitText("h1", "Zoe Ito")
	p.WaitText(chosen, "Germany")

	p.Click("form > button")
	p.WaitFor(`document.querySelector("[value=de][selected]") && !document.querySelector("[aria-busy]")`)
	wantRow(t, db, "Zoe Ito, zoe@example.com, de, , 2")
	p.WaitText(chosen, "Germany")
	p.WaitFor(`document.querySelectorAll(".ts-wrapper").length === 1`)
	p.Quiet()
}
