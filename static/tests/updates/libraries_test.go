package updates_test

import (
	"fmt"
	"net/http"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// serveWithOthers serves pages, by name, that load Turbo and htmx before the client.
func serveWithOthers(t *testing.T, st *fixture.Stub, pages map[string]string) {
	files := http.StripPrefix("/npm/", http.FileServer(http.Dir(fixture.NPM(t))))
	st.Mux.Handle("GET /npm/", files)
	st.Mux.HandleFunc("GET /with/{name}", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		fmt.Fprintf(w, `<!doctype html><html lang="en" data-ls-merge="false"><head><title>%[3]s</title>
<script type="module" src="/npm/@hotwired/turbo/dist/turbo.es2017-esm.js"></script>
<script src="/npm/htmx.org/dist/htmx.js"></script>
<link rel="stylesheet" href="/lockstep/static/%[1]s/lockstep.css">
<script type="module" src="/lockstep/static/%[1]s/lockstep.js"></script></head><body>%[2]s</body></html>`,
			static.Digest(), pages[r.PathValue("name")], r.PathValue("name"))
	})
}

const countUpdates = `window.updates = {}; document.addEventListener("lockstep:update",
	e => updates[e.detail.target] = (updates[e.detail.target] ?? 0) + 1)`

func TestR20TurboVisitsKeepOneSubscriptionForEachScope(t *testing.T) {
	st := fixture.NewStub(t, "")
	serveWithOthers(t, st, map[string]string{
		"a": `<a id="to-b" href="/with/b">b</a>` + fixture.Scope("A", "1", `<b data-ls="ka">a1</b>`) + fixture.Scope("C", "1", `<b data-ls="kc">c1</b>`),
		"b": `<a id="to-a" href="/with/a">a</a>` + fixture.Scope("B", "1", `<b data-ls="kb">b1</b>`) + fixture.Scope("C", "1", `<b data-ls="kc">c1</b>`),
	})
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(countUpdates)
	p.Goto(st.URL + "/with/a")
	fixture.Connected(p)
	p.Click("#to-b")
	p.WaitFor(`document.title === "b" && document.querySelector("#to-a")`)
	fixture.Connected(p)
	p.Eval(`window.here = true`, nil)
	st.Live("C", "2", "kc", `<b data-ls="kc">c2</b>`)
	p.WaitText("[data-ls=kc]", "c2")
	p.Click("#to-a") // Turbo shows its snapshot first, and then the server's page
	p.WaitFor(`document.querySelector("#to-b")`)
	p.Eval(`(async () => {
		for (let i = 0; i < 20; i++) {
			i % 2 ? history.forward() : history.back()
			await new Promise(r => setTimeout(r, 100))
		}
	})()`, nil)
	p.WaitFor(`document.title === "a" && document.querySelector("#to-b") && !document.documentElement.hasAttribute("data-turbo-preview")`)
	fixture.Connected(p)
	st.Await("one subscription for each scope that is shown", func() bool { return st.Subscribed() == "A@1 C@1" })
	p.Eval(`window.updates = {}`, nil)
	st.Live("A", "7", "ka", `<b data-ls="ka">a7</b>`)
	st.Live("B", "7", "kb", `<b data-ls="kb">b7</b>`)
	st.Live("C", "7", "kc", `<b data-ls="kc">c7</b>`)
	p.WaitText("[data-ls=kc]", "c7")
	if got := p.String(`here + " " + JSON.stringify(updates)`); got != `true {"ka":1,"kc":1}` {
		t.Errorf("after one commit each: %s", got)
	}
	if n := st.Sockets(); n != 1 {
		t.Errorf("%d sockets, want 1: Turbo does not leave the page", n)
	}
	for _, r := range p.Reports() {
		// Turbo does not handle the rejected promise of a cancelled visit.
		if r.Kind != chromiumtest.Exception || !strings.Contains(r.Text, "AbortError") || !strings.Contains(r.Text, "turbo") {
			t.Errorf("the page reported %s: %s", r.Kind, r.Text)
		}
	}
}

// htmx replaces and morphs a part with a scope and a form. Turbo replaces it with a frame and with a stream.
func TestHtmxAndTurboCanReplaceLiveParts(t *testing.T) {
	part := func(r, text string) string {
		return `<section>` + fixture.Scope("A", r, `<div data-ls="k"><b>`+text+`</b>
			<form data-ls-form="f1" data-ls-record="f1." method="post" action="/act" data-turbo="false"><input type="hidden" name="_ls_form" value="f1"><input id="say" name="say"><button>Go</button></form></div>`) + `</section>`
	}
	st := fixture.NewStub(t, "")
	serveWithOthers(t, st, map[string]string{"page": `
		<button id="swap" hx-get="/part" hx-target="#box" hx-swap="innerHTML">swap</button>
		<button id="morph" hx-get="/part" hx-target="#box" hx-swap="innerMorph">morph</button>
		<a id="reframe" href="/framed" data-turbo-frame="fr">frame</a>
		<div id="box">` + part("1", "first") + `</div>
		<turbo-frame id="fr">` + fixture.Scope("B", "1", `<i data-ls="kb">b1</i>`) + `</turbo-frame>`})
	st.Mux.HandleFunc("GET /part", func(w http.ResponseWriter, r *http.Request) { fmt.Fprint(w, part("2", "second")) })
	st.Mux.HandleFunc("GET /framed", func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Type", "text/html")
		fmt.Fprint(w, `<turbo-frame id="fr">`+fixture.Scope("B", "2", `<i data-ls="kb">b2</i>`)+`</turbo-frame>`)
	})
	sent := make(chan string, 10)
	st.Mux.HandleFunc("POST /act", func(w http.ResponseWriter, r *http.Request) {
		sent <- r.Header.Get("Lockstep-Action") + " " + r.PostFormValue("say")
		fmt.Fprint(w, `{"next":""}`)
	})
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(countUpdates)
	p.Goto(st.URL + "/with/page")
	fixture.Connected(p)
	revision := 10
	follows := func(step, subscribed string) {
		t.Helper()
		fixture.Connected(p)
		st.Await(step+": "+subscribed, func() bool { return st.Subscribed() == subscribed })
		p.Eval(`window.updates = {}`, nil)
		revision++
		fresh := fmt.Sprint(step, revision)
		st.Live("A", fmt.Sprint(revision), "k", strings.Replace(strings.TrimSuffix(part("2", fresh)[strings.Index(part("2", fresh), "<div"):], "</lockstep-scope></section>"), "\n", "", 1))
		st.Live("B", fmt.Sprint(revision), "kb", `<i data-ls="kb">`+fresh+`</i>`)
		p.WaitText("#box b", fresh)
		p.WaitText("i", fresh)
		if got := p.String(`JSON.stringify(updates)`); got != `{"k":1,"kb":1}` {
			t.Errorf("%s: updates = %s", step, got)
		}
		p.Type("#say", step)
		p.Click("#box form button")
		if got := <-sent; got != "1 "+step {
			t.Errorf("%s: the form sent %q", step, got)
		}
		p.WaitFor(`document.querySelector("#say").value === ""`)
	}
	follows("load", "A@1 B@1")
	p.Click("#swap")
	p.WaitText("#box b", "second")
	follows("swap", "A@2 B@1")
	p.Click("#swap")
	p.WaitText("#box b", "second")
	follows("again", "A@2 B@1")
	p.Click("#morph") // the scope keeps its token and subscribes again, because another library can insert old HTML
	p.WaitText("#box b", "second")
	revision += 10
	follows("morph", "A@2 B@1")
	p.Click("#reframe")
	p.WaitText("i", "b2")
	follows("frame", "A@2 B@2")
	p.Eval(`Turbo.renderStreamMessage('<turbo-stream action="update" target="box"><template>'+`+"`"+strings.ReplaceAll(part("3", "third"), "\n", " ")+"`"+`+'</template></turbo-stream>')`, nil)
	p.WaitText("#box b", "third")
	follows("stream", "A@3 B@2")
	if n := st.Sockets(); n != 1 {
		t.Errorf("%d sockets, want 1", n)
	}
	if len(sent) != 0 {
		t.Errorf("%d messages too many", len(sent))
	}
	p.Quiet()
}

// The application's own handler answers with a redirect. Its next page is fetched once, because it can have a flash message.
func TestTurboShowsThePageToWhichAFormRedirects(t *testing.T) {
	st := fixture.NewStub(t, "")
	form := `<form data-ls-form="f1" data-ls-record="f1." method="post" action="/act"><input type="hidden" name="_ls_key" value="key1"><button>Go</button></form>`
	serveWithOthers(t, st, map[string]string{"page": fixture.Scope("A", "1", `<b data-ls="k">1</b>`) + form, "next": fixture.Scope("A", "2", `<b data-ls="k">2</b>`)})
	var posts, gets atomic.Int32
	st.Mux.HandleFunc("GET /done", func(w http.ResponseWriter, r *http.Request) {
		gets.Add(1)
		r.URL.Path = "/with/next"
		st.Mux.ServeHTTP(w, r)
	})
	st.Mux.HandleFunc("POST /act", func(w http.ResponseWriter, r *http.Request) {
		posts.Add(1)
		http.Redirect(w, r, "/done", http.StatusSeeOther)
	})
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(st.URL + "/with/page")
	fixture.Connected(p)
	p.Eval(`addEventListener("turbo:submit-end", (event) => window.success = event.detail.success)`, nil)
	p.Click("button")
	p.WaitText("[data-ls=k]", "2")
	fixture.Connected(p)
	st.Await("the new page's subscription alone", func() bool { return st.Subscribed() == "A@2" })
	fixture.WantJS(t, p, `[location.pathname, window.success].join()`, "/done,true")
	if posts.Load() != 1 || gets.Load() != 1 {
		t.Errorf("the server received %d submits and %d requests for the next page, want one of each", posts.Load(), gets.Load())
	}
	p.Quiet()
}

func TestR20BoostedLinksKeepOneSubscriptionForEachScope(t *testing.T) {
	for _, n := range fixture.HtmxVersions {
		t.Run(n.Name, func(t *testing.T) {
			st := fixture.NewStub(t, "")
			st.Mux.Handle("GET /npm/", http.StripPrefix("/npm/", http.FileServer(http.Dir(fixture.NPM(t)))))
			st.Mux.HandleFunc("GET /page/{name}", func(w http.ResponseWriter, r *http.Request) {
				name := r.PathValue("name")
				fmt.Fprintf(w, `<!doctype html><html data-ls-merge="false"><head><title>Page</title><link rel="icon" href="data:,">
					<script type="module" src="/lockstep/static/%s/lockstep.js"></script>%s</head>
					<body %s><h1>%s</h1><a id="home" href="/page/B">B</a>%s</body></html>`, static.Digest(), n.Script, n.Body, name,
					fixture.Scope(name, "1", `<b data-ls="k`+name+`">1</b>`)+fixture.Scope("C", "1", `<i data-ls="kC">1</i>`))
			})
			p := chromiumtest.Open(t).Visitor(t)
			p.Goto(st.URL + "/page/A")
			shows := func(name, revision string) {
				t.Helper()
				fixture.AwaitPage(p, name)
				st.Await("the subscriptions of page "+name, func() bool { return st.Subscribed() == name+"@1 C@1" })
				st.Live(name, revision, "k"+name, `<b data-ls="k`+name+`">`+revision+`</b>`)
				p.WaitText("b", revision)
			}
			shows("A", "2")
			p.Click("#home")
			shows("B", "3")
			p.Eval(`history.back()`, nil)
			shows("A", "4")
			p.Eval(`history.forward()`, nil)
			shows("B", "5")
			if n := st.Sockets(); n != 1 {
				t.Errorf("%d sockets, want 1: htmx does not leave the page", n)
			}
			p.Quiet()
		})
	}
}
