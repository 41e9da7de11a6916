package updates_test

import (
	"fmt"
	"net/http"
	"os"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// documented returns a line of docs/integrations/htmx-and-turbo.md, so that the page shows only what works.
func documented(t *testing.T, line string) string {
	t.Helper()
	page, err := os.ReadFile(fixture.Path("docs/integrations/htmx-and-turbo.md"))
	if err != nil {
		t.Fatal(err)
	}
	if !strings.Contains(string(page), line+"\n") {
		t.Errorf("docs/integrations/htmx-and-turbo.md does not have the line %s", line)
	}
	return line
}

// htmxPage opens a page with one scope around body. GET /part answers with part.
func htmxPage(t *testing.T, body, part string) (*fixture.Stub, *chromiumtest.Page) {
	st := fixture.NewStub(t, "")
	serveWithOthers(t, st, map[string]string{"page": body + fixture.FenceScope})
	st.Mux.HandleFunc("GET /part", func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, part) })
	st.Mux.HandleFunc("POST /cart/add", func(w http.ResponseWriter, r *http.Request) {
		st.Live("A", "7", "k", `<b data-ls="k">7</b>`)
		fmt.Fprint(w, "ignored")
	})
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(`window.warnings = []; console.warn = (...words) => warnings.push(words.join(" "))`)
	p.Goto(st.URL + "/with/page")
	fixture.Connected(p)
	return st, p
}

func TestTargetThatHtmxReplacedCausesOneWarning(t *testing.T) {
	st, p := htmxPage(t, `<button hx-get="/part" hx-target="#total" hx-swap="outerHTML">Refresh</button>`+
		fixture.Scope("A", "1", `<b id="total" data-ls="k">1</b><i data-ls="other">1</i>`), `<b id="total">2</b>`)
	st.Live("A", "2", "k", `<b id="total" data-ls="k">live</b>`)
	p.WaitText("#total", "live")
	p.Click("button")
	p.WaitText("#total", "2")
	if got := p.String("warnings.length"); got != "0" {
		t.Errorf("%s warnings before an update is lost", got)
	}
	for _, r := range []string{"3", "4"} {
		st.Live("A", r, "k", `<b id="total" data-ls="k">`+r+`</b>`)
		st.Fence(p)
	}
	p.WaitFor("warnings.length")
	if got := p.String(`warnings.join("\n")`); strings.Count(got, "Lockstep") != 1 || !strings.Contains(got, `[data-ls="k"]`) || !strings.Contains(got, "docs/guide/coming-from.md") {
		t.Errorf("warnings: %s", got)
	}
	p.Quiet()
}

// An element that an update removes is not missing.
func TestTargetThatAnUpdateRemovedCausesNoWarning(t *testing.T) {
	st, p := htmxPage(t, fixture.Scope("A", "1", `<div data-ls="p">`+fixture.Scope("B", "1", `<b data-ls="k">1</b>`)+`</div>`), "")
	st.Live("A", "2", "p", `<div data-ls="p"></div>`)
	st.Live("B", "3", "k", `<b data-ls="k">3</b>`)
	st.Fence(p)
	if got := p.String(`warnings.join("\n")`); got != "" {
		t.Errorf("warnings: %s", got)
	}
	p.Quiet()
}

func TestHtmxPatternsOfTheDocsWork(t *testing.T) {
	t.Run("send only", func(t *testing.T) {
		_, p := htmxPage(t, documented(t, `<button hx-post="/cart/add" hx-swap="none">Add</button>`)+fixture.Scope("A", "1", `<b data-ls="k">1</b>`), "")
		p.Click("button")
		p.WaitText("[data-ls=k]", "7")
		p.Quiet()
	})
	t.Run("swap the whole scope", func(t *testing.T) {
		st, p := htmxPage(t, documented(t, `<button hx-get="/part" hx-target="#cart" hx-swap="innerHTML">Show the saved cart</button>`)+
			`<div id="cart">`+fixture.Scope("A", "1", `<b data-ls="k">1</b>`)+`</div>`, fixture.Scope("B", "2", `<b data-ls="k">saved</b>`))
		p.Click("button")
		p.WaitText("#cart", "saved")
		fixture.Connected(p)
		st.Live("B", "3", "k", `<b data-ls="k">live</b>`)
		p.WaitText("#cart", "live")
		p.Quiet()
	})
	t.Run("keep a part", func(t *testing.T) {
		const kept = `<div id="details" data-ls-keep></div>`
		st, p := htmxPage(t, `<button hx-get="/part" hx-target="#details">Details</button>`+fixture.Scope("A", "1", `<div data-ls="k"><b>1</b>`+kept+`</div>`), `<p>More</p>`)
		p.Click("button")
		p.WaitText("#details", "More")
		st.Live("A", "2", "k", `<div data-ls="k"><b>2</b>`+kept+`</div>`)
		p.WaitText("[data-ls=k] b", "2")
		if got := p.Text("#details"); got != "More" {
			t.Errorf("after an update the details are %q", got)
		}
		p.Quiet()
	})
}

func TestHtmxFollowsAttributesThatUpdatesAddAndChange(t *testing.T) {
	// The button #later has no attribute of htmx at first, and #gone has none later.
	component := func(item int) string {
		later, gone, loader := "", ` hx-post="/sent/gone"`, ""
		if item > 101 {
			later, gone = ` hx-post="/sent/later"`, ""
			loader = fmt.Sprintf(`<p class="c%d" hx-post="/sent/load" hx-trigger="load" hx-swap="none"></p>`, item)
		}
		return fmt.Sprintf(`<div data-ls="k"><b>%[1]d</b>
			<button id="delete" hx-post="/sent/delete/%[1]d" hx-swap="none" hx-on:click="clicks.push(%[1]d)">Delete</button>
			<button id="later"%[2]s hx-swap="none">Later</button><button id="gone"%[3]s hx-swap="none">Gone</button>
			<a id="link" href="/sent/link/%[1]d" hx-boost="true" hx-swap="none" hx-push-url="false">Open</a>
			<form action="/sent/form/%[1]d" method="post" hx-boost="true">%[4]s</form></div>`, item, later, gone, loader)
	}
	for _, n := range fixture.HtmxVersions {
		for _, mode := range []string{"data-ls-merge=false", "data-ls-merge"} {
			t.Run(n.Name+"/"+mode, func(t *testing.T) {
				st := fixture.NewStub(t, "")
				st.Mux.Handle("GET /npm/", http.StripPrefix("/npm/", http.FileServer(http.Dir(fixture.NPM(t)))))
				st.Mux.HandleFunc("GET /page", func(w http.ResponseWriter, _ *http.Request) {
					fmt.Fprintf(w, `<!doctype html><title>Items</title><link rel="icon" href="data:,"><script type="module" src="/lockstep/static/%s/lockstep.js"></script>
						<body %s>%s`, static.Digest(), mode, fixture.Scope("A", "1", component(100)))
				})
				sent := make(chan string, 100)
				st.Mux.HandleFunc("/sent/", func(_ http.ResponseWriter, r *http.Request) { sent <- strings.TrimPrefix(r.URL.Path, "/sent/") })
				wantSent := func(want string) {
					t.Helper()
					select {
					case got := <-sent:
						if got != want {
							t.Fatalf("htmx has sent %s, want %s", got, want)
						}
					case <-time.After(20 * time.Second):
						t.Fatalf("htmx has not sent %s", want)
					}
				}
				p := chromiumtest.Open(t).Visitor(t)
				p.Goto(st.URL + "/page")
				fixture.Connected(p)
				update := func(item int) {
					st.Live("A", fmt.Sprint(item), "k", component(item))
					p.WaitText("b", fmt.Sprint(item))
				}
				click := func(selector, want string) {
					t.Helper()
					p.Click(selector)
					wantSent(want)
				}

				update(101) // htmx comes later than the client and its first update
				p.Eval(fmt.Sprintf(`window.clicks = []; document.head.append(document.createRange().createContextualFragment(%q))`, n.Script), nil)
				p.WaitFor(`link._htmx || link["htmx-internal-data"]?.boosted`)
				click("#delete", "delete/101")
				update(102)
				wantSent("load")
				update(103)
				update(104)
				p.Click("#gone")
				click("#delete", "delete/104")
				click("#later", "later")
				click("#link", "link/104")
				fixture.WantJS(t, p, "clicks.join()", "101,104")
				if len(sent) > 0 {
					t.Errorf("htmx has also sent %s", <-sent)
				}
				p.Quiet()
			})
		}
	}
}

func TestEachRowHasOneSubscriptionAfterHtmxReplacesOneAndAScriptMoves500(t *testing.T) {
	var rows strings.Builder
	var tokens []string
	for i := range 502 {
		name := fmt.Sprintf("R%03d", i)
		rows.WriteString(row(name, "1", name))
		tokens = append(tokens, name+"@1")
	}
	st, p := htmxPage(t, `<button hx-get="/part" hx-target="tr" hx-swap="outerHTML">Replace</button>`+
		`<table><tbody id="from">`+rows.String()+`</tbody><tbody id="to"></tbody></table>`, row("N", "1", "new"))
	p.Click("button")
	p.WaitText("tr", "new")
	p.Eval(`from.rows[1].remove(); for (const row of [...from.rows].slice(1)) to.prepend(row)`, nil)
	st.AwaitSubscribed("N@1 " + strings.Join(tokens[2:], " ") + " fence@1")
	fixture.Connected(p)
	st.Live("N", "2", "kN", `<b data-ls="kN">replaced</b>`)
	st.Live("R501", "2", "kR501", `<b data-ls="kR501">moved</b>`)
	p.WaitText("#from tr", "replaced")
	p.WaitText("#to tr", "moved")
	if subs, unsubs := st.Count("sub"), st.Count("unsub"); subs != 504 || unsubs != 2 {
		t.Errorf("%d subscribes and %d unsubscribes, want 504 and 2", subs, unsubs)
	}
	p.Quiet()
}
