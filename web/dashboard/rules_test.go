package dashboard

import (
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// The tests in this file go over all routes, so they also cover pages and actions that are added later.

// statementsOf returns how many statements the database executes during a function. It needs a bubble.
func (f *fixture) statementsOf(during func()) int64 {
	synctest.Wait()
	before := f.rt.DB.Stats().Statements
	during()
	synctest.Wait()
	return f.rt.DB.Stats().Statements - before
}

func (f *fixture) recordedChanges() []runtime.AuditEntry {
	f.t.Helper()
	entries, err := f.rt.Admin().Unchecked().Audit(f.t.Context(), runtime.AuditSelection{Kind: runtime.AuditChange})
	if err != nil {
		f.t.Fatal(err)
	}
	return entries
}

// forEachWrite executes a statement for each kind of write (%s) and each table (%s) whose name fits an SQL condition. The pair can occur twice.
func (f *fixture) forEachWrite(condition, statement string) {
	f.t.Helper()
	err := f.rt.DB.Write(f.t.Context(), func(ctx context.Context, tx *sql.Tx) error {
		var all string
		err := tx.QueryRowContext(ctx, `
			SELECT group_concat(format(?, value, name, value, name), ';') FROM sqlite_schema s, json_each('["INSERT", "UPDATE", "DELETE"]')
			WHERE s.type = 'table' AND name LIKE 'lockstep%' AND `+condition, statement).Scan(&all)
		if err == nil {
			_, err = tx.ExecContext(ctx, all)
		}
		return err
	})
	if err != nil {
		f.t.Fatal(err)
	}
}

// forbidWrites makes every write fail to the tables whose name fits an SQL condition.
func (f *fixture) forbidWrites(condition string) (allow func()) {
	f.forEachWrite(condition, "CREATE TRIGGER no_%s_%s BEFORE %s ON %s BEGIN SELECT RAISE(ABORT, 'forbidden'); END")
	return func() { f.forEachWrite(condition, "DROP TRIGGER no_%s_%s") }
}

// addressWith returns an address of a route, with an id in each wildcard and in the usual parameters.
func (rt route) addressWith(id string) string {
	path := regexp.MustCompile(`\{\w+\}`).ReplaceAllString(strings.Replace(rt.path, "{type}", "depot", 1), id)
	return withQuery("/ops"+path, "id", id, "name", id)
}

// openAll opens one page of each route that is live.
func openAll(v *webtest.Visitor, pages []crawled) (open []*webtest.Page) {
	for _, page := range onePerRoute(pages) {
		if page.route.json {
			open = append(open, v.Get(page.address))
		}
	}
	return open
}

func TestLinksLeadToEveryRoute(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		pages := newDepot(t).crawl("/ops")
		for _, rt := range registered.routes {
			if rt.method == http.MethodGet && !slices.ContainsFunc(pages, func(c crawled) bool { return c.route.path == rt.path }) {
				t.Errorf("no link leads to %s: give the depot something that it shows", rt.path)
			}
		}
	})
}

func TestO3_RefusedRequestReadsNothingAndRevealsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t)
		pages := f.crawl("/ops")
		for _, rt := range registered.routes {
			pages = append(pages, crawled{address: rt.addressWith("missing"), route: rt})
		}
		f.refuse("*")
		check := func(method, address string, want response) {
			got := f.send(method, address, nil) // records the refusal
			n := f.statementsOf(func() { f.send(method, address, nil) })
			if got.status != http.StatusForbidden || got.body != want.body || n > 0 {
				t.Errorf("%s %s: status %d and %d statements, want the same 403 as everywhere and none", method, address, got.status, n)
			}
		}
		refusal, jsonRefusal := f.get("/"), f.get("/.json")
		for _, page := range pages {
			check(http.MethodGet, page.address, refusal)
			if page.route.acts {
				check(http.MethodPost, page.address, refusal)
			}
			if page.route.json {
				check(http.MethodGet, page.jsonAddress(), jsonRefusal)
			}
		}
	})
}

func TestO4_WithdrawnRightEndsUpdates(t *testing.T) {
	for name, withdraw := range map[string]func(*fixture){
		"within a recheck": func(*fixture) { time.Sleep(30 * time.Second) },
		"at once after Revoke": func(f *fixture) {
			if err := f.live.Revoke(f.t.Context(), actors.Revocation{Principal: "mara"}); err != nil {
				f.t.Fatal(err)
			}
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				f := newDepot(t)
				open := openAll(f.mara, f.crawl("/ops"))
				f.refuse("*")
				withdraw(f)
				synctest.Wait()
				before := strings.Count(f.mara.Received(), "data-ls=")
				f.tellDepot("dock-1", depotStore, depotBreak)
				time.Sleep(5 * refresh)
				for _, p := range open {
					p.WaitNone("[data-ls-scope]:not([data-ls-status=denied])")
				}
				if n := strings.Count(f.mara.Received(), "data-ls=") - before; n > 0 {
					t.Errorf("%d more fragments arrived", n)
				}
			})
		})
	}
}

func TestO4_WithdrawnRightToInspectEndsUpdatesWithContent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t)
		for _, page := range f.crawl("/ops") {
			if page.route.json && strings.Contains(page.body, contentMarker) {
				defer f.mara.Get(page.address).Wait("main [data-ls-status=denied]")
			}
		}
		f.refuse("inspect")
		time.Sleep(30 * time.Second)
	})
}

// receiveAll returns all that a new visitor receives of these pages: HTML, JSON and updates.
func (f *fixture) receiveAll(pages []crawled) string {
	f.mara = f.visitor("mara")
	for _, page := range pages {
		f.send(http.MethodGet, page.address, nil)
		if page.route.json {
			if got := f.send(http.MethodGet, page.jsonAddress(), nil); got.status != http.StatusOK || !json.Valid([]byte(got.body)) {
				f.t.Errorf("%s has status %d: %.200s", page.jsonAddress(), got.status, got.body)
			}
		}
	}
	openAll(f.mara, pages)
	f.tellDepot("dock-1", depotStore, depotBreak)
	time.Sleep(2 * refresh)
	return f.mara.Received()
}

func wantAbsent(t *testing.T, received string, secrets ...string) {
	t.Helper()
	for _, secret := range secrets {
		if at := strings.Index(received, secret); at >= 0 {
			t.Errorf("%q was sent: …%s", secret, received[max(at-300, 0):min(at+50, len(received))])
		}
	}
}

func TestO5_ContentNeedsInspectAndHiddenFieldsAreNeverSent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t)
		pages := f.crawl("/ops")
		jobs, err := f.rt.Admin().Unchecked().ListJobs(t.Context(), runtime.JobSelection{Name: depotCount.Name()})
		failOn(t, err)
		for _, job := range jobs.Jobs { // the crawl visits only some actors
			wantAbsent(t, f.get(actorPath(jobactor.TypePrefix+depotCount.Name(), job.ActorID)+".json?message="+job.ID[:36]).body, hiddenMarker)
		}
		received := f.receiveAll(pages)
		wantAbsent(t, received, hiddenMarker)
		for _, place := range []string{"argument", "result", "state", "error", "failure", "input", "list"} {
			if !strings.Contains(received, marked(place).Text) {
				t.Errorf("no page shows the %s to an operator who may inspect", place)
			}
		}
		f.refuse("inspect") // the pages of the first visitor stay open
		wantAbsent(t, f.receiveAll(pages), contentMarker, hiddenMarker)
	})
}

func TestO5_PublicDashboardHasNoIDsHostsOrNames(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t)
		Mount(f.router, "/status", f.rt.Runtime, f.live, Public())
		private := f.crawl("/ops")
		f.refuse("*")
		pages := f.crawl("/status")
		for _, page := range private { // addresses that a visitor could guess
			page.address = strings.Replace(page.address, "/ops", "/status", 1)
			if !slices.Contains([]string{"/", "/queues", "/processes"}, page.route.path) {
				if got := f.send(http.MethodGet, page.address, nil).status; got != http.StatusNotFound {
					t.Errorf("%s has status %d, want 404", page.address, got)
				}
			} else if !strings.Contains(page.address, "dock-") {
				pages = append(pages, page)
			}
		}
		host, _ := os.Hostname()
		secrets := []string{contentMarker, hiddenMarker, "dock-1", "dock-2", "dock-north", "jonas", "agnes", "inventory", f.rt.ProcessID()}
		wantAbsent(t, f.receiveAll(pages), append(secrets, `"`+host+`"`, ">"+host+"<")...)
	})
}

func TestO6_NoGETChangesAnything(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t)
		before := len(f.recordedChanges())
		defer f.forbidWrites("name <> 'lockstep_audit'")() // a page that writes has status 500
		f.crawl("/ops")
		if got := f.recordedChanges(); len(got) != before {
			t.Errorf("a GET has acted: %+v", got[0])
		}
	})
}

// submission is a completed confirmation.
type submission struct {
	address string
	form    url.Values
}

// submissions returns one for each action that changes something. Destroying the actor comes last.
func (f *fixture) submissions() (all []submission) {
	letter := f.rt.DeadLetters(f.t)[0].ID
	for _, page := range slices.Backward(onePerRoute(f.crawl("/ops"))) {
		if !page.route.acts || strings.HasSuffix(page.route.path, "/check") {
			continue
		}
		form := completedForm(f.mara.Load(page.address))
		if strings.HasSuffix(page.route.path, "/retry-selected") {
			form.Set("id", letter)
		}
		all = append(all, submission{page.address, form})
	}
	return all
}

func completedForm(p *webtest.Page) url.Values {
	form := url.Values{}
	for _, field := range p.Find(".confirmation input:not([type=radio]):not([type=checkbox]), .confirmation [checked]") {
		form.Add(field.Attr("name"), field.Attr("value"))
	}
	for _, field := range p.Find(".confirmation select") {
		form.Add(field.Attr("name"), p.Find(fmt.Sprintf("[name=%q] option", field.Attr("name")))[0].Attr("value"))
	}
	for _, id := range p.Find(".confirmation label:has([name=confirm]) code") {
		form.Set(typedField, id.Text())
	}
	return form
}

func TestO6_NoActionOfAPageWithoutAnAuditEntry(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t)
		all := f.submissions()
		defer f.forbidWrites("name = 'lockstep_audit'")()
		for _, s := range all {
			synctest.Wait()
			before := f.rt.DB.Stats().Commits
			got := f.send(http.MethodPost, s.address, s.form)
			if n := f.rt.DB.Stats().Commits - before; got.status != http.StatusInternalServerError || n > 0 {
				t.Errorf("%s has status %d after %d commits, want 500 after none", s.address, got.status, n)
			}
		}
	})
}

func TestO7_ConfirmationThatIsSubmittedTwiceActsOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t)
		for _, s := range f.submissions() {
			submit := func() string {
				got := f.send(http.MethodPost, s.address, s.form)
				return fmt.Sprint(got.status, got.header["Location"], got.header["Set-Cookie"])
			}
			before, concurrent := len(f.recordedChanges()), make(chan string)
			go func() { concurrent <- submit() }()
			if answers := slices.Compact([]string{submit(), <-concurrent, submit()}); len(answers) > 1 || !strings.HasPrefix(answers[0], "303") {
				t.Errorf("%s answers %q, want the same redirect each time", s.address, answers)
			}
			if n := len(f.recordedChanges()) - before; n != 1 {
				t.Errorf("%s: %d actions were recorded, want 1", s.address, n)
			}
		}
	})
}

func TestActionsNeedOriginNameAndASmallForm(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t)
		Mount(f.router, "/view", f.rt.Runtime, f.live, ReadOnly())
		pages, before := onePerRoute(f.crawl("/ops")), len(f.recordedChanges())
		anonymous := &fixture{t: t, site: f.site, mara: f.visitor("anonymous")}
		for _, page := range pages {
			if !page.route.acts {
				continue
			}
			form := completedForm(f.mara.Load(page.address))
			got := []int{
				f.send(http.MethodPost, page.address, form, "Origin", "https://other.example").status,
				anonymous.send(http.MethodPost, page.address, form).status,
				f.send(http.MethodPost, strings.Replace(page.address, "/ops", "/view", 1), form).status,
				f.send(http.MethodPost, page.address, url.Values{reasonField: {strings.Repeat("x", maxBody)}}).status,
			}
			if want := []int{403, 403, 405, 413}; !slices.Equal(got, want) {
				t.Errorf("%s from another site, without a name, read-only and too large: %v, want %v", page.address, got, want)
			}
		}
		if got := f.recordedChanges(); len(got) != before {
			t.Errorf("a refused request has acted: %+v", got[0])
		}
		time.Sleep(time.Second) // the server closes the connection of a large request with a delay
	})
}

func TestO10_TenOperatorsCauseAsManyReadsAsOne(t *testing.T) {
	statementsWith := func(operators int) (n int64) {
		synctest.Test(t, func(t *testing.T) {
			f := newDepot(t)
			pages := f.crawl("/ops")
			for i := range operators {
				openAll(f.visitor(fmt.Sprint("operator ", i)), pages)
			}
			time.Sleep(2 * refresh)
			n = f.statementsOf(func() { time.Sleep(4 * refresh) })
		})
		return n
	}
	// Background tasks run at random times. A second reader of each view would double the number.
	if one, ten := statementsWith(1), statementsWith(10); one < 100 || ten > one+one/10 {
		t.Errorf("%d statements for one operator on every page, and %d for ten", one, ten)
	}
}

func TestO13_PagesWorkBelowAnyPrefixAndReadOnly(t *testing.T) {
	for _, c := range []struct{ prefix, stripped string }{{"", ""}, {"/a/b.c", ""}, {"/proxy/ops", "/proxy/ops"}, {"/actors", ""}} {
		synctest.Test(t, func(t *testing.T) {
			f := newDepot(t)
			mux := http.NewServeMux()
			mux.Handle(c.prefix+"/", http.StripPrefix(c.stripped, Handler(c.prefix+"/", f.rt.Runtime, f.live, ReadOnly())))
			f.router.NotFound(mux.ServeHTTP)
			pages := f.crawl(c.prefix)
			for _, page := range pages {
				if page.route.acts || strings.Contains(page.body, `method="post"`) {
					t.Errorf("%s offers an action in a read-only dashboard", page.address)
				}
			}
			for _, p := range openAll(f.mara, pages) {
				p.WaitNone("[data-ls-scope]:not([data-ls-status=connected])")
			}
		})
	}
}

func TestO13_PagesHaveTheirHeadersWithAndWithoutAFinalSlash(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t)
		for _, page := range onePerRoute(f.crawl("/ops")) {
			path, query, _ := strings.Cut(page.address, "?")
			for _, end := range []string{"?", "/?"} {
				address := strings.TrimSuffix(path, "/") + end + query
				got := f.send(http.MethodGet, address, nil)
				if got.status != http.StatusOK || got.header.Get("Cache-Control") != "no-store" || got.header.Get("X-Content-Type-Options") != "nosniff" ||
					!strings.Contains(got.header.Get("Content-Security-Policy"), "default-src 'none'") {
					t.Errorf("%s has status %d and the header %v", address, got.status, got.header)
				}
			}
		}
	})
}
