package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"net"
	"net/http"
	"net/http/cookiejar"
	"net/url"
	"strings"
	"sync"
	"time"

	"github.com/a-h/templ"
	"github.com/coder/websocket"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// people is how many are in the room. Each has one page.
const people = 1000

// present lists the people in the room, with 28 bytes for each.
var present = views.Presence("present", func(all []views.Person) templ.Component {
	var b strings.Builder
	for _, p := range all {
		b.WriteString("<li>" + templ.EscapeString(p.Name))
		if p.Doing == "typing" {
			b.WriteString(" is typing")
		}
		b.WriteString("</li>")
	}
	return templ.Raw("<ul>" + b.String() + "</ul>")
}).Shared()

func personName(i int) string { return fmt.Sprintf("Visitor number %04d", i) }

// typingBytes fills the room, and lets three people type in turn. It returns the bytes to all pages for the start of each one's typing.
func typingBytes(ctx context.Context, differences bool) (sizes byteCounts, err error) {
	if err := roomFor(2 * people); err != nil {
		return sizes, err
	}
	addr, stop, err := serveRoom(ctx)
	if err != nil {
		return sizes, err
	}
	defer stop()
	token, err := scopeOf(http.DefaultClient, "http://"+addr+"/")
	if err != nil {
		return sizes, err
	}
	pages := make([]*reader, people)
	defer func() {
		for _, page := range pages {
			if page != nil {
				page.close()
			}
		}
	}()
	_, err = forAllPeople(func(i int) (size int, err error) {
		if pages[i], err = enterRoom(ctx, addr, token, personName(i), differences); err != nil {
			return 0, err
		}
		return pages[i].await(showing(roomList(-1)), 0)
	})
	if err != nil {
		return sizes, fmt.Errorf("fill the room: %w", err)
	}
	report := func(from int, activity, list string) (int, error) {
		defer keepReporting(ctx, pages[from], activity)()
		size, err := forAllPeople(func(i int) (int, error) { return pages[i].await(showing(list), 0) })
		if err != nil {
			return 0, fmt.Errorf("person %d reports %q: %w", from, activity, err)
		}
		return size, nil
	}
	for _, typist := range []int{100, 500, 900} {
		size, err := report(typist, "typing", roomList(typist))
		if err != nil {
			return sizes, err
		}
		if _, err := report(typist, "", roomList(-1)); err != nil {
			return sizes, err
		}
		sizes.updates = append(sizes.updates, size)
	}
	return sizes, nil
}

// keepReporting reports an activity every 2 seconds, as a browser does while its user types. Otherwise the activity could expire before
// a busy machine has brought it to all pages.
func keepReporting(ctx context.Context, page *reader, activity string) (stop func()) {
	stopped := make(chan struct{})
	var reporting sync.WaitGroup
	reporting.Go(func() {
		for page.ws.Write(ctx, websocket.MessageText, fmt.Appendf(nil, `{"t":"do","s":"s1","d":%q}`, activity)) == nil {
			select {
			case <-stopped:
				return
			case <-time.After(2 * time.Second):
			}
		}
	})
	return func() { close(stopped); reporting.Wait() }
}

// roomList returns the items that every page must show while one person types, or none for -1.
func roomList(typist int) string {
	if typist < 0 {
		return idleRoom()
	}
	return strings.Replace(idleRoom(), personName(typist), personName(typist)+" is typing", 1)
}

var idleRoom = sync.OnceValue(func() string {
	var b strings.Builder
	for i := range people {
		b.WriteString("<li>" + personName(i) + "</li>")
	}
	return b.String()
})

// forAllPeople calls f for all people at once. It returns the sum of the results and the first error.
func forAllPeople(f func(i int) (int, error)) (sum int, first error) {
	var mu sync.Mutex
	var wg sync.WaitGroup
	for i := range people {
		wg.Go(func() {
			n, err := f(i)
			mu.Lock()
			defer mu.Unlock()
			sum, first = sum+n, cmp.Or(first, err)
		})
	}
	wg.Wait()
	return sum, first
}

// enterRoom opens the page of a person, whose name is in a cookie.
func enterRoom(ctx context.Context, addr, token, name string, differences bool) (*reader, error) {
	jar, err := cookiejar.New(nil)
	if err != nil {
		return nil, err
	}
	jar.SetCookies(&url.URL{Scheme: "http", Host: addr}, []*http.Cookie{{Name: "name", Value: name}})
	return readLockstep(ctx, &http.Client{Jar: jar}, addr, token, differences)
}

type nameKey struct{}

// withName passes the name in a request's cookie to personOf.
func withName(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if cookie, err := r.Cookie("name"); err == nil {
			r = r.WithContext(context.WithValue(r.Context(), nameKey{}, cookie.Value))
		}
		next.ServeHTTP(w, r)
	})
}

func personOf(ctx context.Context) views.Person {
	name, _ := ctx.Value(nameKey{}).(string)
	return views.Person{ID: name, Name: name}
}

// serveRoom serves one page, which shows who is in the room, until stop is called.
func serveRoom(ctx context.Context) (addr string, stop func(), err error) {
	db, err := sqlite.Open(ctx, ":memory:")
	if err != nil {
		return "", nil, err
	}
	rt, err := runtime.Open(ctx, db, runtime.Config{Policy: actors.InsecureAllowAll()})
	if err != nil {
		_ = db.Close()
		return "", nil, err
	}
	closeRuntime := func() { _, _ = rt.Close(), db.Close() } // the database is in memory
	live, err := web.New(rt, web.Config{Keys: [][]byte{[]byte(rand.Text() + rand.Text())}, Person: personOf})
	if err != nil {
		closeRuntime()
		return "", nil, err
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		closeRuntime()
		return "", nil, err
	}
	r := chi.NewRouter()
	r.Use(withName, live.Middleware)
	live.Mount(r)
	r.Get("/", live.Page(func(*http.Request) (templ.Component, error) { return present.At("room"), nil }))
	ctx, cancel := context.WithCancel(ctx)
	var serving sync.WaitGroup
	serving.Go(func() { _ = live.ServeListener(ctx, ln, r) }) // the pages report a server that has ended
	return ln.Addr().String(), func() { cancel(); serving.Wait(); closeRuntime() }, nil
}
