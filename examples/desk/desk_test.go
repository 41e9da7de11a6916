package main

import (
	"cmp"
	"context"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// testDesk is a desk that runs until its test ends.
type testDesk struct {
	*desk
	*webtest.Site
	t *testing.T
}

func sqliteFile(t *testing.T) string { return filepath.Join(t.TempDir(), "desk.db") }

func postgresDatabase(t *testing.T) string {
	server := cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres")
	if !isPostgres(server) {
		t.Skip("the desk needs LOCKSTEP_TEST_POSTGRES as a URL")
	}
	address, err := url.Parse(server)
	must(t, err)
	address.Path = storetest.Empty(t, "pgx", server, "desk")
	return address.String()
}

func startDesk(t *testing.T, database string, tickets int) testDesk {
	st, err := openStore(t.Context(), database)
	must(t, err)
	t.Cleanup(func() { st.Close() })
	db, err := openDatabase(t.Context(), database)
	must(t, err)
	t.Cleanup(func() { db.Close() })
	must(t, seed(t.Context(), db, tickets))
	d, err := newDesk(t.Context(), db, st)
	must(t, err)
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	ctx, stop := context.WithCancel(context.Background()) // the desk stops after its visitors have left
	stopped := make(chan error)
	go func() { stopped <- d.live.ServeListener(ctx, ln, d.routes()) }()
	t.Cleanup(func() { stop(); must(t, <-stopped) })
	return testDesk{d, webtest.At(t, "http://"+ln.Addr().String()), t}
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (d testDesk) exec(statement string) {
	d.t.Helper()
	_, err := d.db.Exec(statement)
	must(d.t, err)
}

// column returns the result of a query with one column.
func (d testDesk) column(query string) (values []string) {
	d.t.Helper()
	rows, err := d.db.Query(query)
	must(d.t, err)
	defer rows.Close()
	for rows.Next() {
		values = append(values, "")
		must(d.t, rows.Scan(&values[len(values)-1]))
	}
	must(d.t, rows.Err())
	return values
}

func (d testDesk) signIn(name string) *webtest.Visitor {
	v := d.Visitor()
	answer, err := v.Client().PostForm(d.URL("/session"), url.Values{"name": {name}})
	must(d.t, err)
	answer.Body.Close()
	return v
}

func TestDeskFollowsItsTables(t *testing.T) {
	for name, database := range map[string]func(*testing.T) string{"SQLite": sqliteFile, "PostgreSQL": postgresDatabase} {
		t.Run(name, func(t *testing.T) {
			d := startDesk(t, database(t), 250)
			ada, ben := d.signIn("Ada"), d.signIn("Ben")
			all, mine := ada.Get("/?status=open"), ben.Get("/?assignee=Ben&q=printer")
			const link = `a[href="/tickets/251"]`

			d.exec(`INSERT INTO tickets (subject, customer) VALUES ('Printer on fire', 'Zoe')`)
			all.WaitText(link, "Printer on fire")
			watching, working := ada.Get("/tickets/251"), ben.Get("/tickets/251")
			watching.WaitText(".viewers", "Ben is here")
			working.Submit("article form", nil)
			mine.Wait(link)
			mine.WaitText("[role=status]", "1 found")
			working.Submit(".answer", url.Values{"body": {"Help is on its way."}})
			watching.WaitText(".replies p", "Help is on its way.")

			d.exec(`UPDATE tickets SET status = 'closed', assignee = 'Ada' WHERE id = 251`)
			all.WaitNone(link)
			mine.WaitNone(link)
			watching.WaitText(".badge", "closed")
			d.exec(`DELETE FROM tickets WHERE id = 251`)
			watching.Wait("article[data-ls-status=gone]")

			d.wantList(ada, "/", `ORDER BY id DESC`)
			d.wantList(ada, "/?sort=oldest&status=open", `WHERE status = 'open' ORDER BY id`)
			d.wantList(ada, "/?sort=priority", `ORDER BY priority DESC, id DESC`)
			d.wantList(ada, "/?q=SLOW+mei", `WHERE subject LIKE '%slow' AND customer LIKE 'Mei%' ORDER BY id DESC`)
			d.wantList(ada, "/?q=%25", `WHERE false`)
		})
	}
}

// wantList follows the links from page to page, as a browser without JavaScript does, and compares the tickets with those of a query.
func (d testDesk) wantList(v *webtest.Visitor, path, clauses string) {
	d.t.Helper()
	var got []string
	for next := path; next != ""; {
		page := v.Load(next)
		for _, cell := range page.Find("[data-ls-item] td:first-child") {
			got = append(got, cell.Text())
		}
		next = ""
		for _, link := range page.Find("[rel=next]") {
			next = link.Attr("href")
		}
	}
	if want := d.column(`SELECT id FROM tickets ` + clauses); !slices.Equal(got, want) {
		d.t.Errorf("%s has the tickets %v, want %v", path, got, want)
	}
}

func TestRequestsWithoutRightsOrWithBadInputAreRefused(t *testing.T) {
	d := startDesk(t, sqliteFile(t), 2)
	d.exec(`UPDATE tickets SET assignee = CASE id WHEN 1 THEN 'Cleo' ELSE 'Ben' END`)
	for name, statuses := range map[string]map[string]int{
		"Cleo": {"GET /?assignee=Cleo": 200, "GET /tickets/1": 200, "GET /": 403, "GET /?assignee=Ben": 403, "GET /tickets/2": 403, "POST /tickets/2/take": 403},
		"Eve":  {"GET /?assignee=Eve": 403, "GET /tickets/1": 403},
		"Ada":  {"GET /tickets/3": 404, "GET /tickets/x": 404, "GET /?sort=x": 400, "GET /?after=x": 400, "GET /?q=%00": 400, "POST /tickets/1/reply": 422},
	} {
		client := d.signIn(name).Client()
		for request, want := range statuses {
			method, path, _ := strings.Cut(request, " ")
			r, err := http.NewRequest(method, d.URL(path), nil)
			must(t, err)
			answer, err := client.Do(r)
			must(t, err)
			answer.Body.Close()
			if answer.StatusCode != want {
				t.Errorf("%s, %s: status %d, want %d", name, request, answer.StatusCode, want)
			}
		}
	}
}

func TestSigningOutEndsTheUpdatesOfOtherTabs(t *testing.T) {
	ada := startDesk(t, sqliteFile(t), 1).signIn("Ada")
	other, page := ada.Get("/"), ada.Get("/")
	page.Submit("header form", nil)
	page.WaitText("h1", "Who are you?")
	other.Wait("tbody[data-ls-status=denied], tbody[data-ls-status=gone]")
}
