package visits_test

import (
	"context"
	"fmt"
	"net/http"
	"net/url"
	"os/exec"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// shelfSite has a list like that of the starter at /shelf. Its heading shows the filters that the server has received.
type shelfSite struct {
	*fixture.Stub
	p    fixture.Window
	gate atomic.Pointer[context.Context] // visits wait until it is done

	exported chan string // gets the query of each request for /shelf.csv
}

func openShelf(t *testing.T, p fixture.Window, address string) *shelfSite {
	s := &shelfSite{Stub: fixture.NewStub(t, ""), p: p, exported: make(chan string, 10)}
	s.Mux.HandleFunc("GET /shelf.csv", func(w http.ResponseWriter, r *http.Request) {
		s.exported <- r.URL.Query().Encode()
		w.WriteHeader(http.StatusNoContent)
	})
	serve := func(w http.ResponseWriter, r *http.Request) {
		if gate := s.gate.Load(); gate != nil && r.Header.Get("Lockstep-Background") != "" {
			<-(*gate).Done()
		}
		if r.URL.Path == "/shelf/file" {
			w.Header().Set("Content-Disposition", "attachment")
		}
		writeShelf(w, r)
	}
	for _, path := range []string{"/shelf", "/shelf/edit", "/shelf/item", "/shelf/file"} {
		s.Mux.HandleFunc("GET "+path, serve)
	}
	s.open(address)
	return s
}

func (s *shelfSite) open(address string) {
	load(s.p, s.URL+address)
	fixture.Connected(s.p)
}

func writeShelf(w http.ResponseWriter, r *http.Request) {
	list := url.Values{}
	for name, values := range r.URL.Query() {
		if name != "edit" && values[0] != "" {
			list[name] = values
		}
	}
	with := func(pairs ...string) string {
		query, _ := url.ParseQuery(list.Encode()) // a copy
		for i := 0; i < len(pairs); i += 2 {
			if query.Del(pairs[i]); pairs[i+1] != "" {
				query.Set(pairs[i], pairs[i+1])
			}
		}
		return strings.TrimSuffix("?"+query.Encode(), "?")
	}
	onlyIf := func(condition bool, text string) string {
		if condition {
			return text
		}
		return ""
	}
	body := `<a href="#rows">Skip</a><a id="menu" href="/shelf">Shelf</a><h1>` + list.Encode() + `</h1>
		<form action="/shelf" data-ls-typing><input id="q" name="q" value="` + list.Get("q") + `" autocomplete="off" pattern="[a-z]*">
		<input type="hidden" name="status" value="` + list.Get("status") + `"><input type="hidden" name="sort" value="` + list.Get("sort") + `">
		<input type="checkbox" id="sale" name="sale"` + onlyIf(list.Has("sale"), " checked") + `>
		<select id="size" name="size"><option value="">any</option><option` + onlyIf(list.Has("size"), " selected") + `>big</option></select></form>
		<nav data-ls-filter><a id="every" href="/shelf` + with("status", "", "page", "") + `">All</a>
		<a id="draft" href="/shelf` + with("status", "draft", "page", "") + `">Draft</a></nav>
		<a id="export" data-ls-filter target="_blank" href="/shelf.csv` + with("page", "") + `">Export</a>
		<form method="post" action="/save" data-ls-form="note" data-ls-record="note." data-ls-warns><input id="note" name="note"></form>
		<div id="rows"><a id="sort" data-ls-filter href="/shelf` + with("sort", "name", "page", "") + `">Name</a>
		<a id="row" href="/shelf` + with("edit", "7") + `">Row</a> <a id="path" href="/shelf/edit` + with("edit", "7") + `">Row</a>
		<a id="item" href="/shelf/item">Item</a> <a id="file" href="/shelf/file">File</a> <a id="away" href="/frame">Away</a> <a id="three" href="/shelf` + with("page", "3") + `">3</a>
		<div style="height: 300vh"></div><nav><a id="next" href="/shelf` + with("page", "2") + `">Next page</a></nav></div>` +
		onlyIf(list.Has("until"), `<form action="/shelf" data-ls-typing><input type="date" id="until" name="until" value="`+list.Get("until")+`"></form>`) +
		onlyIf(r.URL.Query().Has("edit"), `<dialog open data-ls-modal="/shelf`+with()+`"><input autofocus></dialog>`)
	if r.URL.Path == "/shelf/item" {
		body = `<h1>item</h1>`
	}
	_, _ = fmt.Fprintf(w, `<!doctype html><html lang="en" data-ls-merge="false"><head><title>Shelf</title><script type="module" src="/lockstep/static/%s/lockstep.js"></script>
		</head><body data-ls-visit="/shelf">%s%s</body></html>`, static.Digest(), body, fixture.Scope("total", "1", `<b data-ls="total">1</b>`))
}

// quickly makes the steps before any of them is answered. A step clicks a selector, chooses a size, or types into the search field.
func (s *shelfSite) quickly(steps ...string) {
	held, release := context.WithCancel(s.T.Context())
	defer release()
	s.gate.Store(&held)
	for _, step := range steps {
		if size, ok := strings.CutPrefix(step, "size="); ok {
			s.p.Eval(fmt.Sprintf(`size.value = %q; size.dispatchEvent(new Event("input", {bubbles: true}))`, size), nil)
		} else if strings.HasPrefix(step, "#") {
			s.p.Click(step)
		} else {
			s.p.Type("#q", step)
		}
	}
}

// want waits until the list, the address and the fields agree on a query, and no dialog is open.
func (s *shelfSite) want(query string) {
	s.T.Helper()
	s.wantBehind(query)
	fixture.WaitJS(s.p, `[!!document.querySelector("dialog"), new URLSearchParams([...new URL(location).searchParams].filter(([, v]) => v).sort())]`, "false,"+query)
}

func (s *shelfSite) wantBehind(query string) {
	s.T.Helper()
	values, _ := url.ParseQuery(query) // the tests' queries are valid
	fixture.WaitJS(s.p, `document.querySelector("[data-ls-loading]") ?? [document.querySelector("h1")?.textContent, window.q?.value, window.size?.value, window.sale?.checked]`,
		fmt.Sprint(query, ",", values.Get("q"), ",", values.Get("size"), ",", values.Has("sale")))
}

// holdTyping keeps a search in the pause after its last key.
const holdTyping = `{ const set = setTimeout; window.setTimeout = (f, ms) => ms === 150 ? 0 : set(f, ms) }; 0`

func TestFiltersAddUpInEachOrder(t *testing.T) {
	fixture.NPM(t)
	out, err := exec.CommandContext(t.Context(), "node", "--test", fixture.Path("static/src/visits/combine.test.js")).CombinedOutput()
	if err != nil {
		t.Errorf("node: %v\n%s", err, out)
	}
}

func TestDateThatIsDeletedPartByPartEndsItsFilter(t *testing.T) {
	p := chromiumtest.Open(t).Visitor(t)
	s := openShelf(t, p, "/shelf?until=2027-01-05")
	p.Eval(`until.focus()`, nil)
	p.Keys("\b\t\b\t\b")
	s.want("")
}

func TestFiltersAddUpOnASlowNetwork(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := openShelf(t, p, "/shelf")
		for _, c := range []struct{ from, steps, want string }{
			{"", "#draft #sort", "sort=name&status=draft"},
			{"", "tea #draft #sale size=big #sort", "q=tea&sale=on&size=big&sort=name&status=draft"},
			{"", "#sale size=big #draft #sale size=", "status=draft"},
			{"?page=2", "tea #draft #every", "q=tea"},
			{"", "#three #draft", "status=draft"},
			{"", "#draft #row tea", "q=tea&status=draft"},
			{"", "#draft #sort #every", "sort=name"},
			{"", "tea #draft #file", "q=tea&status=draft"},
			{"", "tea #draft #menu", ""},
		} {
			s.open("/shelf" + c.from)
			s.quickly(strings.Fields(c.steps)...)
			s.want(c.want)
		}
		s.quickly("tea", "#draft", "!") // the search is not valid any more
		fixture.WaitJS(p, `[document.querySelector("h1").textContent, q.value]`, "status=draft,tea!")
	})
}

func TestExportHasTheFiltersThatWaitForTheirAnswer(t *testing.T) {
	for _, c := range []struct{ from, steps, file, list string }{
		{"?status=draft&page=2", "", "status=draft", "page=2&status=draft"},
		{"?page=2", "#draft", "status=draft", "status=draft"},
		{"?status=draft&sort=name", "tea #every", "q=tea&sort=name", "q=tea&sort=name"},
	} {
		t.Run(c.steps, func(t *testing.T) {
			fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
				s := openShelf(t, p, "/shelf"+c.from)
				s.quickly(append(strings.Fields(c.steps), "#export")...)
				if got := <-s.exported; got != c.file {
					t.Errorf("the file has the filters %q, want %q", got, c.file)
				}
				s.want(c.list)
			})
		})
	}
}

func TestSearchOutlastsALinkThatTheUserDeclines(t *testing.T) {
	s := openShelf(t, fixture.InChromium(t), "/shelf")
	s.p.Eval(`window.confirm = () => false; 0`, nil)
	s.p.Type("#note", "half")
	s.quickly("tea", "#item")
	s.want("q=tea")
}

func TestS47_EntriesReturnAfterALinkThatHasOvertakenAFilter(t *testing.T) {
	// Chromium keeps no page with this listener, and restores no form that a widget has changed.
	const preventKeeping = `addEventListener("unload", () => {}); note.before(Object.assign(document.createElement("input"), {name: "widget"}))`
	for _, c := range []struct{ name, filter, link, query, script string }{
		{"tab and visit", "#draft", "#item", "status=draft", ""},
		{"search and visit", "tea", "#item", "q=tea", ""},
		{"load, and the browser keeps the page", "#draft", "#away", "status=draft", ""},
		{"load, and Back loads the page again", "#draft", "#away", "status=draft", preventKeeping},
	} {
		t.Run(c.name, func(t *testing.T) {
			fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
				s := openShelf(t, p, "/shelf")
				p.Eval(`note.form.removeAttribute("data-ls-warns");`+c.script, nil)
				p.Type("#note", "half a note")
				s.quickly(c.filter, c.link)
				p.WaitFor(`!window.q && document.readyState === "complete"`)
				p.Eval(fixture.GoBack, nil)
				s.want(c.query)
				fixture.WaitJS(p, `note.value`, "half a note")
			})
		})
	}
}

func TestRowThatIsOpenedDuringASearchKeepsTheSearch(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := openShelf(t, p, "/shelf")
		for _, c := range []struct{ row, prepare string }{{"#row", "0"}, {"#row", holdTyping}, {"#path", holdTyping}} {
			s.open("/shelf?page=2")
			p.Eval(c.prepare, nil)
			s.quickly("tea", c.row)
			p.WaitFor(`!!document.querySelector(":modal")`)
			s.wantBehind("q=tea")
			p.Keys(escape)
			s.want("q=tea")
			fixture.WantJS(t, p, `"#" + document.activeElement.id`, c.row)
			p.Eval(fixture.GoBack, nil)
			p.WaitFor(`!!document.querySelector(":modal")`)
			for _, query := range []string{"q=tea", "page=2"} {
				p.Eval(fixture.GoBack, nil)
				s.want(query)
			}
		}
		for link, text := range map[string]string{"#item": "item", "#away": "frame"} {
			s.open("/shelf")
			s.quickly("tea", link)
			p.WaitFor(fmt.Sprintf(`!window.q && document.body.textContent.includes(%q)`, text))
			p.Eval(fixture.GoBack, nil)
			s.want("q=tea")
		}
	})
}

func TestFiltersAddUpWhileADialogIsClosing(t *testing.T) {
	s := openShelf(t, fixture.InChromium(t), "/shelf?edit=7")
	s.p.WaitFor(`!!document.querySelector(":modal")`)
	held := s.T.Context()
	s.gate.Store(&held)
	s.p.Keys(escape)
	s.p.WaitFor(`document.body.hasAttribute("data-ls-loading")`) // the browser reports the closing in its next frame
	s.quickly("tea", "#row")
	s.p.WaitFor(`!!document.querySelector(":modal")`)
	s.wantBehind("q=tea")
}

func TestDialogGivesUpItsAddressDespiteALinkToAFile(t *testing.T) {
	s := openShelf(t, fixture.InChromium(t), "/shelf?edit=7")
	s.p.WaitFor(`!!document.querySelector(":modal")`)
	held := s.T.Context()
	s.gate.Store(&held)
	s.p.Keys(escape)
	s.p.WaitFor(`document.body.hasAttribute("data-ls-loading")`)
	s.quickly("#file")
	s.want("")
}

func TestFocusFollowsTheWindowToTheStartOfTheNextPage(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := openShelf(t, p, "/shelf")
		p.Eval(`next.focus()`, nil)
		p.Keys("\r")
		s.want("page=2")
		p.Keys("\t")
		fixture.WaitJS(p, `[document.activeElement.id, scrollY]`, "sort,0")
		p.Keys("\r")
		s.want("sort=name")
		fixture.WantJS(t, p, `document.activeElement.id`, "sort")
	})
}

func TestFocusGoesToTheRowOfADialogThatWasLoaded(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		s := openShelf(t, p, "/shelf?edit=7")
		p.WaitFor(`!!document.querySelector(":modal")`)
		p.Keys(escape)
		s.want("")
		fixture.WantJS(t, p, `document.activeElement.id`, "row")
	})
}
