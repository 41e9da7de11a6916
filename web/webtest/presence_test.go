package webtest_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/firefoxtest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/board"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/room"
)

// rooms is an application with presence, whose processes share a database.
type rooms struct {
	t      *testing.T
	db     store.Store
	policy actors.Policy
	person func(context.Context) views.Person
}

func newRooms(t *testing.T) *rooms {
	db, err := sqlite.Open(t.Context(), ":memory:")
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { db.Close() })
	return &rooms{t: t, db: db, policy: actors.InsecureAllowAll(), person: func(ctx context.Context) views.Person {
		name := board.ViewerOf(ctx).Name
		return views.Person{ID: name, Name: name}
	}}
}

func withRooms(t *testing.T, test func(t *testing.T, app *rooms)) {
	synctest.Test(t, func(t *testing.T) { test(t, newRooms(t)) })
}

func withRoomsOnEachTransport(t *testing.T, test func(t *testing.T, app *rooms, transport ...webtest.Option)) {
	for name, options := range map[string][]webtest.Option{"socket": nil, "polling": {webtest.LongPolling()}} {
		t.Run(name, func(t *testing.T) {
			withRooms(t, func(t *testing.T, app *rooms) { test(t, app, options...) })
		})
	}
}

// roomStore is the store of one process. It counts reads, and can stop writing as if the process had died.
type roomStore struct {
	store.Store
	dead  atomic.Bool
	mu    sync.Mutex
	reads map[string]int // by place
}

func (s *roomStore) WritePresence(ctx context.Context, w store.PresenceWrite) (bool, error) {
	if s.dead.Load() {
		return false, errors.New("the process is dead")
	}
	return s.Store.WritePresence(ctx, w)
}

func (s *roomStore) ReadPresence(ctx context.Context, place string, limit int) ([]store.Present, error) {
	s.mu.Lock()
	s.reads[place]++
	s.mu.Unlock()
	return s.Store.ReadPresence(ctx, place, limit)
}

func (s *roomStore) readsOf(place string) int {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.reads[place]
}

// roomProcess is a runtime with its pages.
type roomProcess struct {
	*webtest.Site
	db *roomStore
}

func (app *rooms) start() roomProcess {
	db := &roomStore{Store: app.db, reads: map[string]int{}}
	live, routes := app.open(db)
	return roomProcess{webtest.Serve(app.t, live, routes), db}
}

func (app *rooms) open(db store.Store) (*web.Live, http.Handler) {
	t, quiet := app.t, slog.New(slog.DiscardHandler)
	rt, err := runtime.Open(t.Context(), db, runtime.Config{Types: []actors.AnyType{board.Shelves}, Policy: app.policy, Logger: quiet})
	if err != nil {
		t.Fatal(err)
	}
	var running sync.WaitGroup
	running.Go(func() { rt.Run(t.Context()) })
	t.Cleanup(func() { running.Wait(); rt.Close() })
	live, err := web.New(rt, web.Config{Keys: [][]byte{[]byte("32 random bytes of your own, here")}, Build: "rooms", Person: app.person, Logger: quiet})
	if err != nil {
		t.Fatal(err)
	}
	mux := http.NewServeMux()
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.Handle("GET /{id}", live.Page(func(r *http.Request) (templ.Component, error) {
		return room.Page(r.PathValue("id"), r.URL.Query().Has("header")), nil
	}))
	mux.HandleFunc("POST /{id}", func(w http.ResponseWriter, r *http.Request) {
		time.Sleep(time.Millisecond) // the page sends its frames before it is left
		http.Redirect(w, r, r.URL.Path, http.StatusSeeOther)
	})
	return live, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mux.ServeHTTP(w, r.WithContext(board.WithViewer(r.Context(), board.Viewer{Name: r.Header.Get("X-User")})))
	})
}

func (p roomProcess) user(name string) *webtest.Visitor {
	v := p.Visitor()
	v.Header.Set("X-User", name)
	return v
}

// after lets time pass, and compares the people whom a page lists.
func (app *rooms) after(wait time.Duration, page *webtest.Page, want string) {
	app.t.Helper()
	time.Sleep(wait)
	synctest.Wait()
	var people []string
	for _, item := range page.Find("li") {
		people = append(people, item.Text())
	}
	if got := strings.Join(people, ", "); got != want {
		app.t.Fatalf("the page lists %q, want %q", got, want)
	}
}

func TestP1_PersonWithTenTabsOnThreeProcessesIsListedOnce(t *testing.T) {
	withRooms(t, func(t *testing.T, app *rooms) {
		processes := []roomProcess{app.start(), app.start(), app.start()}
		bob := processes[0].user("Bob").Get("/a?header")
		processes[1].user("Cy").Get("/b?header")
		stranger := processes[2].Visitor().Get("/a?header")
		var tabs []*webtest.Page
		for i := range 10 {
			tabs = append(tabs, processes[i%3].user("Ada").Get("/a?header"))
		}
		app.after(time.Second, bob, "Ada")
		app.after(0, stranger, "Ada, Bob")
		bob.WaitText("output", "3 online")
		for _, tab := range tabs[:3] {
			tab.Type("textarea")
			app.after(time.Second, bob, "Ada is typing")
			app.after(0, tabs[9], "Bob")
			app.after(6*time.Second, bob, "Ada")
		}
		for _, tab := range tabs[1:] {
			tab.Close()
		}
		app.after(30*time.Second, bob, "Ada")
		bob.Equal()
	})
}

func TestP2_PersonDisappearsAfterTheLastTabButNotDuringAReload(t *testing.T) {
	withRoomsOnEachTransport(t, func(t *testing.T, app *rooms, transport ...webtest.Option) {
		one, two := app.start(), app.start()
		bob, ada := one.user("Bob").Get("/a"), one.user("Ada").Get("/a", transport...)
		app.after(time.Second, bob, "Ada")
		before := bob.Updates()
		for _, next := range []roomProcess{one, two} {
			ada.Close()
			time.Sleep(3 * time.Second)
			ada = next.user("Ada").Get("/a", transport...)
			app.after(10*time.Second, bob, "Ada")
		}
		ada.Cut()
		app.after(10*time.Second, bob, "Ada")
		if n := bob.Updates() - before; n != 0 {
			t.Errorf("reloads changed another page %d times", n)
		}
		ada.Close()
		app.after(5*time.Second, bob, "")
	})
}

func TestP3_PeopleOfADeadProcessDisappearWithoutAWrite(t *testing.T) {
	for phase := range 10 { // of the death against the clock of the query
		withRooms(t, func(t *testing.T, app *rooms) {
			stranger, dying := app.start().Visitor().Get("/a"), app.start()
			time.Sleep(time.Duration(phase) * 500 * time.Millisecond)
			dying.user("Ada").Get("/a")
			synctest.Wait()
			dying.db.dead.Store(true) // right after it wrote its lease
			app.after(14*time.Second, stranger, "Ada")
			app.after(6*time.Second, stranger, "")
		})
	}
}

func TestP4_DeployShowsNoChange(t *testing.T) {
	withRooms(t, func(t *testing.T, app *rooms) {
		bob, deployed := app.start().user("Bob").Get("/a"), app.start()
		deployed.user("Ada").Get("/a")
		cy := deployed.user("Cy").Get("/a")
		app.after(time.Second, bob, "Ada, Cy")
		before := bob.Updates()
		deployed.Restart(app.open(app.db))
		cy.Close() // Ada's page reconnects at once, and Cy needs 9 seconds
		time.Sleep(9 * time.Second)
		deployed.user("Cy").Get("/a")
		app.after(20*time.Second, bob, "Ada, Cy")
		if n := bob.Updates() - before; n != 0 {
			t.Errorf("the deploy changed another page %d times", n)
		}
	})
}

func TestP5_TypingEndsAfterSixSecondsOrWithTheSubmit(t *testing.T) {
	withRoomsOnEachTransport(t, func(t *testing.T, app *rooms, transport ...webtest.Option) {
		bob, ada := app.start().user("Bob").Get("/a"), app.start().user("Ada").Get("/a", transport...)
		for range 10 { // every second key is reported, and the last one is not
			ada.Type("textarea")
			app.after(time.Second, bob, "Ada is typing")
		}
		app.after(3900*time.Millisecond, bob, "Ada is typing")
		app.after(600*time.Millisecond, bob, "Ada")
		ada.Type("textarea")
		app.after(time.Second, bob, "Ada is typing")
		ada.Submit("form", nil)
		app.after(time.Second, bob, "Ada")
	})
}

// refusals are the ways in which policies can refuse a viewer at a place.
var refusals = map[string]func(p *actors.Policy, refuse func(context.Context, actors.Request) error){
	"Subscribe": func(p *actors.Policy, refuse func(context.Context, actors.Request) error) { p.Subscribe = refuse },
	"Query":     func(p *actors.Policy, refuse func(context.Context, actors.Request) error) { p.Query = refuse },
	"component": func(p *actors.Policy, refuse func(context.Context, actors.Request) error) {
		p.Query = func(ctx context.Context, r actors.Request) error {
			if r.Operation != "viewers" {
				return nil
			}
			return refuse(ctx, r)
		}
	},
}

func TestP6_RefusedViewerGetsAnEmptyListAndIsNotListed(t *testing.T) {
	for name, install := range refusals {
		t.Run(name, func(t *testing.T) {
			withRooms(t, func(t *testing.T, app *rooms) {
				var refused atomic.Bool
				install(&app.policy, func(ctx context.Context, r actors.Request) error {
					if refused.Load() && r.Input == views.Place("room a") && board.ViewerOf(ctx).Name == "Eve" {
						return actors.ErrUnauthorized
					}
					return nil
				})
				site := app.start()
				bob, eve := site.user("Bob").Get("/a"), site.user("Eve")
				open, loaded := eve.Get("/a"), eve.Load("/a")
				app.after(time.Second, bob, "Eve")

				refused.Store(true)
				loaded.Connect()
				late := eve.Get("/a?header")
				app.after(35*time.Second, bob, "") // the policies were asked again
				site.user("Ada Lovelace").Get("/a")
				for _, page := range []*webtest.Page{open, loaded, late} {
					page.Type("textarea")
					page.WaitNone("lockstep-presence:not([data-ls-status=denied]) li")
				}
				app.after(time.Second, bob, "Ada Lovelace")
				app.after(0, late, "")
				late.Wait("ul")
				late.WaitText("output", "1 online")
				if strings.Contains(eve.Received(), "Ada Lovelace") {
					t.Error("the refused viewer received who arrived")
				}
			})
		})
	}
}

func TestChangeAtOnePlaceReadsNoOtherPlace(t *testing.T) {
	withRooms(t, func(t *testing.T, app *rooms) {
		site := app.start()
		bob := site.user("Bob").Get("/a")
		time.Sleep(time.Second)
		before := site.db.readsOf("room a")
		for i := range 16 {
			site.user(strings.Repeat("x", i+1)).Get("/b")
			time.Sleep(500 * time.Millisecond)
		}
		if n := site.db.readsOf("room a") - before; n > 2 {
			t.Errorf("%d reads of an unchanged place in 8 seconds, want the 2 by the clock", n)
		}
		bob.Close()
		time.Sleep(5 * time.Second)
		before = site.db.readsOf("room a")
		time.Sleep(20 * time.Second)
		if n := site.db.readsOf("room a") - before; n > 0 {
			t.Errorf("%d reads of a place without pages", n)
		}
	})
}

func TestOddPersonsHarmNoOthers(t *testing.T) {
	withRooms(t, func(t *testing.T, app *rooms) {
		var broken atomic.Bool
		app.person = func(ctx context.Context) views.Person {
			if broken.Load() {
				panic("no session")
			}
			return map[string]views.Person{
				"long name": {ID: "1", Name: strings.Repeat("é", 200)},
				"bytes":     {ID: "2", Name: "<b>\x00\xff", Doing: "typing", You: true},
				"long id":   {ID: strings.Repeat("x", 192), Name: "long id"},
			}[board.ViewerOf(ctx).Name]
		}
		const path = "/%22%3C%5C%C3%A9" // JSON escapes this place
		site := app.start()
		page := site.Visitor().Load(path)
		broken.Store(true)
		page.Connect()
		broken.Store(false)
		for _, name := range []string{"long name", "bytes", "long id"} {
			site.user(name).Get(path)
		}
		app.after(time.Second, page, "<b>, "+strings.Repeat("é", 127))
	})
}

func TestPresenceNamesTheMistakesOfAPage(t *testing.T) {
	withRooms(t, func(t *testing.T, app *rooms) {
		for _, want := range []string{"must be at most 191 bytes", "set web.Config.Person"} {
			live, _ := app.open(app.db)
			var err error
			live.Middleware(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
				err = room.Viewers.At(strings.Repeat("x", 192)).Render(r.Context(), w)
			})).ServeHTTP(httptest.NewRecorder(), httptest.NewRequest(http.MethodGet, "/", nil))
			if err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("got %v, want %q", err, want)
			}
			app.person = nil
		}
	})
}

func TestP5_ChromiumAndFirefoxSeeEachOtherType(t *testing.T) {
	type browser interface {
		Goto(url string)
		Bool(js string) bool
		WaitFor(js string)
		Type(selector, text string)
	}
	site := newRooms(t).start()
	var ada, bob browser = chromiumtest.Open(t).Visitor(t), firefoxtest.Open(t).Visitor(t)
	for name, page := range map[string]browser{"Ada": ada, "Bob": bob} {
		x := &proxy{site: site.Site, user: name, polls: page == ada}
		server := httptest.NewServer(x)
		t.Cleanup(func() { x.cut(); server.Close() })
		page.Goto(server.URL + "/a")
		page.WaitFor(isConnected)
	}
	typeUntil := func(writer, reader browser, want string) {
		shown := fmt.Sprintf(`document.querySelector("ul").innerText.trim() === %q`, want)
		for end := time.Now().Add(time.Minute); !reader.Bool(shown); time.Sleep(100 * time.Millisecond) {
			if time.Now().After(end) {
				t.Fatalf("the other page never showed %q", want)
			}
			writer.Type("textarea", "a")
		}
	}
	typeUntil(ada, bob, "Ada is typing")
	typeUntil(bob, ada, "Bob is typing")
	bob.WaitFor(`document.querySelector("ul").innerText.trim() === "Ada"`) // later polls do not repeat the frame
}
