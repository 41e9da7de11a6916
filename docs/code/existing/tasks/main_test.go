package main

import (
	"cmp"
	"net/http"
	"net/url"
	"os"
	"strings"
	"testing"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func TestMain(m *testing.M) { os.Exit(processtest.Main(main, m.Run)) }

// app is the program in a process of its own. Ada and Bob are members of the project "garden", and Eve is a member of "shed".
type app struct {
	t      *testing.T
	server *processtest.Server
	site   *webtest.Site
	psql   *pgx.Conn
}

func startApp(t *testing.T) *app {
	database, err := url.Parse(cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres"))
	if err != nil {
		t.Fatal(err)
	}
	database.Path = storetest.Empty(t, "pgx", database.String(), "tasks")
	t.Setenv("DATABASE_URL", database.String())
	t.Setenv("SECRET_KEY", strings.Repeat("k", 32))
	a := &app{t: t, server: processtest.NewServer(t)}
	if err := a.server.Start(); err != nil {
		t.Fatal(err)
	}
	a.site = webtest.At(t, "http://"+a.server.Addr)
	if a.psql, err = pgx.Connect(t.Context(), database.String()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = a.psql.Close(t.Context()) })
	a.exec(`INSERT INTO sessions VALUES ('ada', 'ada'), ('bob', 'bob'), ('eve', 'eve')`)
	a.exec(`INSERT INTO members VALUES ('garden', 'ada'), ('garden', 'bob'), ('shed', 'eve')`)
	return a
}

func (a *app) exec(statement string) {
	a.t.Helper()
	if _, err := a.psql.Exec(a.t.Context(), statement); err != nil {
		a.t.Fatal(err)
	}
}

func (a *app) user(name string) *webtest.Visitor {
	v := a.site.Visitor()
	v.Header.Set("Cookie", "session="+name)
	return v
}

// status sends a request with a JSON document, and returns the status of its answer.
func (a *app) status(v *webtest.Visitor, method, path string) int {
	a.t.Helper()
	r, err := http.NewRequestWithContext(a.t.Context(), method, a.site.URL(path), strings.NewReader(`{"title":"Dig the garden"}`))
	if err != nil {
		a.t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	response, err := v.Client().Do(r)
	if err != nil {
		a.t.Fatal(err)
	}
	_ = response.Body.Close()
	return response.StatusCode
}

func TestPagesFollowTheFormTheOldHandlerAndOtherPrograms(t *testing.T) {
	a := startApp(t)
	ada, bob := a.user("ada").Get("/projects/garden"), a.user("bob").Get("/projects/garden")
	form := ada.Form("form")
	form.Press("Add")
	if got := form.Errors()["title"]; got != "Enter a title." {
		t.Errorf("the empty form has the error %q", got)
	}
	form.Fill("title", "Water").Press("Add")
	bob.WaitText("li", "Water")
	ada.Wait("li [hx-delete='/tasks/1']")

	a.status(a.user("ada"), http.MethodDelete, "/tasks/1")
	bob.WaitNone("li")

	if err := a.server.Stop(); err != nil {
		t.Errorf("with open pages, the program ended with %v:\n%s", err, &a.server.Output)
	}
	a.exec(`INSERT INTO tasks (project, title, author) VALUES ('garden', 'Mow', 'bob')`)
	if err := a.server.Start(); err != nil {
		t.Fatal(err)
	}
	ada.WaitText("li", "Mow")
	bob.Wait("li [hx-delete]")
	if log := a.server.Output.String(); strings.Contains(log, "WARN ") || strings.Contains(log, "http: ") {
		t.Errorf("the log has a warning:\n%s", log)
	}
}

func TestOnlyTheClientIsPublic(t *testing.T) {
	a := startApp(t)
	visitor := a.site.Visitor()
	script := visitor.Load("/about").Find("script[src^='/lockstep/']")[0].Attr("src")
	for path, want := range map[string]int{
		script:             http.StatusOK,
		"/lockstep/socket": http.StatusUnauthorized,
		"/lockstep/poll":   http.StatusUnauthorized,
	} {
		if got := a.status(visitor, http.MethodGet, path); got != want {
			t.Errorf("%s has the status %d, want %d", path, got, want)
		}
	}
}

func TestOnlyMembersSeeAndChangeAProject(t *testing.T) {
	a := startApp(t)
	for _, test := range []struct {
		user, method, path string
		want               int
	}{
		{"nobody", http.MethodGet, "/projects/garden", http.StatusUnauthorized},
		{"eve", http.MethodGet, "/projects/garden", http.StatusForbidden},
		{"eve", http.MethodPost, "/projects/garden/tasks", http.StatusForbidden},
		{"eve", http.MethodPost, "/projects/shed/tasks", http.StatusOK},
	} {
		if got := a.status(a.user(test.user), test.method, test.path); got != test.want {
			t.Errorf("%s %s by %s has the status %d, want %d", test.method, test.path, test.user, got, test.want)
		}
	}

	bob := a.user("bob")
	page := bob.Get("/projects/garden")
	a.exec(`DELETE FROM members WHERE user_name = 'bob'`)
	a.exec(`INSERT INTO tasks (project, title, author) VALUES ('garden', 'Surprise', 'ada')`)
	page.Wait("[data-ls-scope][data-ls-status=denied]")
	if received := bob.Received(); strings.Contains(received, "Surprise") || strings.Contains(received, "Dig the garden") {
		t.Error("a former member has received a task")
	}
	about := a.site.Visitor().Load("/about")
	if got := about.Text("h1"); got != "About" {
		t.Errorf("the page without live parts has the heading %q", got)
	}
	about.Wait(`head script[src$="/lockstep.js"]`) // a boosted link to a live page does not load it
}
