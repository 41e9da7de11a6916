package fleet

import (
	"fmt"
	"net/url"
	"slices"
	"strconv"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// waitEqual waits until a page equals a new GET, and logs how long that took. docs/reference/benchmarks.md has such times.
func waitEqual(t testing.TB, p *webtest.Page) {
	t.Helper()
	start := time.Now()
	p.Equal()
	t.Logf("equal after %v", time.Since(start).Round(time.Millisecond))
}

// visit opens a page of a process as a user.
func visit(t testing.TB, p *process, user, path string) *webtest.Page {
	t.Helper()
	v := webtest.At(t, p.url()).Visitor()
	v.Header.Set("X-User", user)
	v.Header.Set("X-Session", "session-of-"+user)
	return v.Get(path)
}

// C1, C3: the pages of every process show what any process commits, whatever happens to hints.
func TestC1_C3_PagesFollowCommitsOfEveryProcess(t *testing.T) {
	forEachFleet(t, func(t *testing.T, w wiring) {
		processes := []*process{start(t, w), start(t, w)}
		var pages []*webtest.Page
		for i, p := range processes {
			pages = append(pages, visit(t, p, fmt.Sprint("user", i), "/shelf/one"))
		}
		var commits sync.WaitGroup
		for i, p := range processes {
			commits.Go(func() {
				for n := range 10 {
					set(t, p.url(), "one", []string{"n", "m", "rows"}[n%3], 1+(10*i+n)%7)
				}
			})
		}
		commits.Wait()
		for _, p := range pages {
			waitEqual(t, p)
		}
		set(t, processes[1].url(), "one", "n", 4711)
		for _, p := range pages {
			waitEqual(t, p)
			p.WaitText("h2", "4711")
		}
	})
}

// C4, R39: if a user signs out in one process, the pages of the others receive nothing more, whatever happens to hints.
func TestC4_R39_SignOutReachesEveryProcess(t *testing.T) {
	forEachFleet(t, func(t *testing.T, w wiring) {
		one, two := start(t, w), start(t, w)
		alice, bob := visit(t, two, "alice", "/shelf/one"), visit(t, two, "bob", "/shelf/one")
		carol := visit(t, two, "carol", "/shelf/one")
		set(t, one.url(), "one", "n", 1)
		for _, p := range []*webtest.Page{alice, bob, carol} {
			p.WaitText("h2", "1")
		}
		before := time.Now()
		post(t, one.url(), "/sign-out", url.Values{"user": {"alice"}, "principal": {"alice"}})
		post(t, one.url(), "/sign-out", url.Values{"user": {"bob"}, "session": {"session-of-bob"}})
		updates := map[*webtest.Page]int{}
		for _, p := range []*webtest.Page{alice, bob} {
			p.Wait("html[data-ls-status=denied]")
			updates[p] = p.Updates()
		}
		t.Logf("denied after %v", time.Since(before).Round(time.Millisecond))
		set(t, one.url(), "one", "n", 4711)
		carol.WaitText("h2", "4711")
		for _, p := range []*webtest.Page{alice, bob} {
			if text, more := p.Text("body"), p.Updates()-updates[p]; text != "" || more > 0 {
				t.Errorf("the page of a user who has signed out shows %q, and has got %d more updates", text, more)
			}
		}
	})
}

// C1: during a deployment, pages of the new build follow what the old one commits, even if the old build does not know the observable that
// changed.
func TestC1_PagesOfANewBuildFollowCommitsOfAnOldOne(t *testing.T) {
	forEachFleet(t, func(t *testing.T, w wiring) {
		newer := start(t, w)
		w.Older = true
		older := start(t, w)
		set(t, older.url(), "one", "n", 1)
		page := visit(t, newer, "alice", "/shelf/one")
		for m := range 3 {
			set(t, older.url(), "one", "m", 10+3*m)
			waitEqual(t, page)
			page.WaitText(".sum", strconv.Itoa(10+3*m))
		}
		set(t, older.url(), "one", "m", 20)
		set(t, older.url(), "one", "n", 2)
		waitEqual(t, page)
		page.WaitText(".sum", "20")
	})
}

// C1, C3: three processes share one address. While all of them commit, one is killed and another one loses its connection to the bus. Every
// page ends current without being loaded again, and hints arrive again when the connection returns.
func TestC1_C3_OneProcessKilledAndOnePartitioned(t *testing.T) {
	b := chromiumtest.Open(t)
	for _, f := range fleets {
		if f.Hints != "" || f.name == "mysql alone" {
			continue
		}
		t.Run(f.name, func(t *testing.T) {
			t.Parallel()
			w := f.withDatabase(t)
			site := newBalancer(t)
			w.Origin = site.url()
			partitioned := w
			proxy := partitioned.throughProxy(t)
			processes := []*process{start(t, w), start(t, partitioned)}
			if proxy != nil {
				processes = slices.Insert(processes, 0, start(t, w))
			}
			for _, p := range processes {
				site.add(p)
			}
			var browsers []*chromiumtest.Page
			var pages []*webtest.Page
			for i := range 6 {
				p := b.Visitor(t)
				p.Goto(site.url() + "/shelf/one")
				p.WaitFor(`document.documentElement.dataset.lsStatus === "connected"`)
				p.Eval("window.loaded = 'once'", nil)
				browsers = append(browsers, p)
				v := webtest.At(t, site.url()).Visitor()
				v.Header.Set("X-User", fmt.Sprint("user", i))
				pages = append(pages, v.Get("/shelf/one"))
			}
			last := processes[len(processes)-1]
			commitUntilHint := func(by *process) {
				t.Helper()
				before := last.hints()
				for n := 0; last.hints() == before; n++ {
					set(t, by.url(), "one", "n", n%7)
				}
			}
			if proxy != nil {
				commitUntilHint(processes[0])
				proxy.StartDropping()
			}
			committed := make(chan bool)
			for i := range 3 {
				go func() {
					for n := range 40 {
						set(t, site.url(), "one", []string{"n", "m", "rows"}[(i+n)%3], 1+n%7)
						committed <- true
					}
				}()
			}
			for i := range 3 * 40 {
				<-committed
				if i == 40 {
					processes[0].kill()
				}
			}
			set(t, last.url(), "one", "n", 4711)
			for _, p := range pages {
				waitEqual(t, p)
			}
			for _, p := range browsers {
				p.WaitText("h2", "4711")
				if !p.Bool("window.loaded === 'once'") {
					t.Error("a page was loaded again")
				}
			}
			if proxy == nil {
				return
			}
			before := last.hints()
			set(t, processes[1].url(), "one", "n", 4712)
			for _, p := range pages {
				waitEqual(t, p)
			}
			if n := last.hints() - before; n != 0 {
				t.Errorf("the process without a bus has received %d hints", n)
			}
			proxy.StopDropping()
			commitUntilHint(processes[1])
			for _, p := range pages {
				waitEqual(t, p)
			}
		})
	}
}
