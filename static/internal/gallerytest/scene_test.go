package gallerytest

import (
	"fmt"
	"log/slog"
	"maps"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/firefoxtest"
	"github.com/lockstep-go/lockstep/static/internal/gallerytest/testdata/gallery"
	"github.com/lockstep-go/lockstep/static/internal/webkittest"
	"github.com/lockstep-go/lockstep/web"
)

const (
	modules  = "../../node_modules"
	patience = 20 * time.Second // for the page to show what a test expects
)

func TestMain(m *testing.M) {
	os.Exit(firefoxtest.Main(func() int { return chromiumtest.Main(m) }))
}

// window is the common interface of Chromium, Firefox and WebKit pages.
type window interface {
	Goto(url string)
	Eval(js string, into any)
	String(js string) string
	WaitFor(js string)
	WaitText(selector, want string)
	Click(selector string)
	Type(selector, text string)
	Keys(keys string)
	Viewport(width, height int)
	Quiet()
}

// scene is a server with the rows a and b, and a window that shows them.
type scene struct {
	window
	t  *testing.T
	rt *runtimetest.Runtime
	// submits holds each submit before its handler while it is locked.
	submits *sync.RWMutex
}

// inEachBrowser runs a test with a page of each layout in Chromium, and with LOCKSTEP_TEST_FULL=1 in Firefox and WebKit too.
func inEachBrowser(t *testing.T, layouts []gallery.Layout, test func(s scene)) {
	requirePackages(t, "alpinejs", "tom-select", "trix", "flatpickr", "chart.js", "bootstrap", "@shoelace-style/shoelace")
	run := func(browser string, open func(t *testing.T) window) {
		for _, layout := range layouts {
			t.Run(browser+"/"+string(layout), func(t *testing.T) {
				s := openScene(t, open(t), layout)
				defer s.shoot()
				test(s)
				s.Quiet()
			})
		}
	}
	run("Chromium", func(t *testing.T) window { return chromiumtest.Open(t).Visitor(t) })
	if os.Getenv("LOCKSTEP_TEST_FULL") == "1" {
		run("Firefox", func(t *testing.T) window { return firefoxtest.Open(t).Visitor(t) })
		run("WebKit", func(t *testing.T) window { return webkittest.Visitor(t) })
	}
}

// requirePackages skips the test if npm packages are missing, or fails it if LOCKSTEP_TEST_REQUIRE_NODE=1.
func requirePackages(t *testing.T, names ...string) {
	t.Helper()
	for _, name := range names {
		_, err := os.Stat(filepath.Join(modules, name))
		if err != nil && os.Getenv("LOCKSTEP_TEST_REQUIRE_NODE") == "1" {
			t.Fatalf("%v: run make client", err)
		}
		if err != nil {
			t.Skipf("%v: run make client", err)
		}
	}
}

// runLive runs the hub until the test ends.
func runLive(t *testing.T, rt *runtimetest.Runtime) *web.Live {
	live, err := web.New(rt.Runtime, web.Config{Logger: slog.New(slog.NewTextHandler(t.Output(), &slog.HandlerOptions{Level: slog.LevelError}))})
	if err != nil {
		t.Fatal(err)
	}
	var running sync.WaitGroup
	running.Go(func() { _ = live.Run(t.Context()) }) // the pages show whether it runs
	t.Cleanup(running.Wait)
	return live
}

// serve returns the address of a server that runs until the test ends.
func serve(t *testing.T, handler http.Handler) string {
	server := httptest.NewServer(handler)
	t.Cleanup(func() {
		server.CloseClientConnections()
		server.Close()
	})
	return server.URL
}

func openScene(t *testing.T, w window, layout gallery.Layout) scene {
	s := scene{w, t, runtimetest.Open(t, gallery.Catalogs), new(sync.RWMutex)}
	routes := gallery.Routes(runLive(t, s.rt), s.stored, os.DirFS(modules))
	url := serve(t, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method == http.MethodPost {
			s.submits.RLock()
			defer s.submits.RUnlock()
		}
		routes.ServeHTTP(w, r)
	}))
	s.store(rowA, rowB)
	s.Viewport(1280, 1000)
	s.Goto(url + "/" + string(layout))
	if layout != gallery.Plain {
		s.WaitFor(`document.documentElement.dataset.lsStatus === "connected"`)
	}
	if layout != gallery.Blank {
		s.expectRows("at first", rowA, rowB)
	}
	return s
}

// store replaces all rows, which causes a push.
func (s scene) store(rows ...gallery.Row) {
	s.t.Helper()
	if _, err := gallery.Replace.Ask(s.t.Context(), s.rt, gallery.Main, rows); err != nil {
		s.t.Fatal(err)
	}
}

func (s scene) stored() []gallery.Row { return runtimetest.Snapshot(s.t, s.rt, gallery.Main).Rows }

// values are texts by the name of a field or of a part of the page.
type values map[string]string

func fieldsOf(p gallery.Product) values {
	urgent := ""
	if p.Urgent {
		urgent = "on"
	}
	return values{
		"title": p.Title, "size": p.Size, "color": p.Color, "tags": strings.Join(slices.Sorted(slices.Values(p.Tags)), ","), "notes": p.Notes,
		"ordered": p.Ordered, "due": p.Due, "remark": p.Remark, "memo": p.Memo, "nickname": p.Nickname, "grade": p.Grade, "urgent": urgent,
	}
}

func factsOf(row gallery.Row) values {
	facts := values{"visitors": strconv.Itoa(row.Visitors), "sales": strings.Trim(fmt.Sprint(row.Sales), "[]")}
	for _, place := range []string{"the menu", "x-if", "x-teleport", "the modal", "the moved modal"} {
		facts["stock in "+place] = strconv.Itoa(row.Stock)
	}
	return facts
}

// differences describes each wanted value that got lacks.
func differences(what string, got, want values) []string {
	var lines []string
	for _, name := range slices.Sorted(maps.Keys(want)) {
		if got[name] != want[name] {
			lines = append(lines, fmt.Sprintf("%s %s: %q, want %q", what, name, got[name], want[name]))
		}
	}
	return lines
}

// expectRows waits until the page has exactly these rows, and each form would send what its widgets show. Each widget must have started
// once, and no part of another row may be left.
func (s scene) expectRows(when string, rows ...gallery.Row) {
	s.t.Helper()
	for end := time.Now().Add(patience); ; time.Sleep(20 * time.Millisecond) {
		isLate := time.Now().After(end)
		lines := s.compare(rows)
		if len(lines) == 0 {
			return
		}
		if isLate {
			s.t.Fatalf("%s:\n%s", when, strings.Join(lines, "\n"))
		}
	}
}

// compare describes how the page differs from these rows.
func (s scene) compare(rows []gallery.Row) []string {
	s.t.Helper()
	var page struct {
		Error, Mistakes string
		Parts           map[string]float64
		Rows            []struct {
			ID                 string
			Shown, Sent, Facts values
		}
	}
	s.Eval(`(async () => {
		await new Promise(requestAnimationFrame) // widgets react in microtasks and in the next frame
		try {
			const rows = [...document.querySelectorAll("section")].map(({id}) => ({id, shown: probe.shown(id), sent: probe.sent(id), facts: probe.facts(id)}))
			return {rows, parts: probe.parts(), mistakes: probe.mistakes()}
		} catch (error) {
			return {error: error + "\n" + error.stack}
		}
	})()`, &page)
	if page.Error != "" {
		return []string{"a widget is incomplete: " + page.Error}
	}
	if len(page.Rows) != len(rows) {
		return []string{fmt.Sprintf("%d rows, want %d", len(page.Rows), len(rows))}
	}
	var lines []string
	for i, got := range page.Rows {
		want := rows[i]
		if got.ID != want.ID {
			return []string{fmt.Sprintf("row %d is %s, want %s", i, got.ID, want.ID)}
		}
		lines = append(lines, differences(got.ID+" shows", got.Shown, fieldsOf(want.Product))...)
		lines = append(lines, differences(got.ID+" sends", got.Sent, fieldsOf(want.Product))...)
		lines = append(lines, differences(got.ID+" shows", got.Facts, factsOf(want))...)
	}
	for _, name := range slices.Sorted(maps.Keys(page.Parts)) {
		if page.Parts[name] != float64(len(rows)) {
			lines = append(lines, fmt.Sprintf("%s: enough for %v rows, want %d", name, page.Parts[name], len(rows)))
		}
	}
	if page.Mistakes != "" {
		lines = append(lines, page.Mistakes)
	}
	return lines
}

// expect checks the value of a JavaScript expression.
func (s scene) expect(what, js, want string) {
	s.t.Helper()
	if got := s.String(js); got != want {
		s.t.Errorf("%s: %q, want %q", what, got, want)
	}
}

// submit clicks on the button of a row, and waits for an outcome: "accepted" or "refused".
func (s scene) submit(id, outcome string) {
	s.t.Helper()
	s.Eval(`probe.events.length = 0`, nil)
	s.Click("#" + id + " .save")
	const outcomes = `probe.events.filter(event => !event.startsWith("conflict")).join()`
	s.WaitFor(outcomes + ` && !document.querySelector("form[aria-busy]")`)
	if got := s.String(outcomes); got != outcome {
		s.t.Fatalf("the submit is %s, want %s: %s", got, outcome, s.String(`[...document.querySelectorAll("[data-ls-error],[data-ls-outcome]")].map(e => e.textContent).join(" ")`))
	}
}

// save submits the form of a product, and checks that the server has stored that product.
func (s scene) save(want gallery.Product) {
	s.t.Helper()
	s.submit(want.ID, "accepted")
	rows := s.stored()
	i := slices.IndexFunc(rows, func(row gallery.Row) bool { return row.ID == want.ID })
	if i < 0 {
		i = len(rows) - 1 // it was added
	}
	for _, line := range differences("the server got", fieldsOf(rows[i].Product), fieldsOf(want)) {
		s.t.Error(line)
	}
}

func (s scene) shoot() {
	camera, ok := s.window.(interface{ Screenshot(path string) })
	if folder := os.Getenv("LOCKSTEP_SCREENSHOT"); ok && folder != "" {
		camera.Screenshot(filepath.Join(folder, strings.ReplaceAll(s.t.Name(), "/", "-")+".png"))
	}
}

// holdSubmits keeps all submits from their handlers while a function runs.
func (s scene) holdSubmits(meanwhile func()) {
	s.submits.Lock()
	defer s.submits.Unlock()
	meanwhile()
}
