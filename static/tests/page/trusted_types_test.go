package page_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

const (
	// withHandlers requires Trusted Types, and allows attributes such as onclick.
	withHandlers = "script-src 'self' 'unsafe-inline'; require-trusted-types-for 'script'; trusted-types lockstep"

	noteViolations = `window.violations = []; addEventListener("securitypolicyviolation", e => violations.push(e.sample))`
)

// wantNoViolations causes a violation, and checks that it is the first. The browser reports them later, in their order.
func wantNoViolations(t *testing.T, p fixture.Window) {
	t.Helper()
	if !p.Bool("window.trustedTypes") {
		t.Log("this browser does not support Trusted Types")
		return
	}
	p.Eval(`try { document.createElement("p").innerHTML = "last" } catch {}`, nil)
	p.WaitFor(`violations.some(sample => sample.endsWith("last"))`)
	fixture.WantJS(t, p, `violations.slice(0, -1)`, "")
}

func TestUpdatesChangeWhatTrustedTypesGuard(t *testing.T) {
	const guarded = `<div data-ls="t"><iframe id="mail" srcdoc="<p id=random-N>Mail N"></iframe><button id="go" onclick="window.clicked = N">Go</button>` +
		`<embed id="plug" src="/none?N" hidden><object id="thing" data="/none?N" hidden></object><svg><script id="drawn" type="text/plain" href="/none?N"></script></svg>` +
		`<script id="data" type="application/json">N</script><div data-ls-whole><script type="application/json">{}</script><b>N</b></div></div>`
	html := func(n string) string { return strings.ReplaceAll(guarded, "N", n) }
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		p.BeforeEveryPage(noteViolations)
		for _, attribute := range []string{"", "data-ls-merge", `data-ls-random-ids="random-\d"`} {
			st := fixture.NewStub(t, `<main `+attribute+`>`+fixture.Scope("A", "1", html("1"))+`</main>`)
			st.Policy = withHandlers
			st.Mux.HandleFunc("GET /none", func(w http.ResponseWriter, _ *http.Request) { w.WriteHeader(http.StatusNoContent) })
			p.Goto(st.URL)
			fixture.Connected(p)
			st.Live("A", "2", "t", html("2"))
			p.WaitText("[data-ls-whole] b", "2")
			p.WaitFor(`mail.contentDocument.body?.textContent === "Mail 2"`)
			p.Click("#go")
			fixture.WantJS(t, p, `[clicked, plug.getAttribute("src"), thing.getAttribute("data"), drawn.href.baseVal, data.text]`, "2,/none?2,/none?2,/none?2,2")
			wantNoViolations(t, p)
		}
	})
}

func TestPendingChangeOfAButtonWithAHandlerIsUndoneUnderTrustedTypes(t *testing.T) {
	const form = `<form data-ls-form="f" data-ls-record="f." method="post" action="/act"><button id="go" onclick="window.clicked = true" onblur="void 1">Send</button>` +
		`<template data-ls-meanwhile="replace"><button onblur="void 2">Sending<script type="application/json">{}</script></button></template></form>`
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		st := fixture.NewStub(t, fixture.Scope("A", "1", form))
		st.Policy = withHandlers
		posts := &fixture.Posts{Answer: func(w http.ResponseWriter, _ int) { http.Error(w, "No.", http.StatusForbidden) }}
		posts.HoldAnswers(t)
		st.Mux.Handle("POST /act", posts)
		p.BeforeEveryPage(noteViolations)
		p.Goto(st.URL)
		fixture.Connected(p)
		p.Click("#go")
		p.WaitText("#go", "Sending{}")
		close(posts.Gate)
		p.WaitText("#go", "Send")
		fixture.WantJS(t, p, `[go.getAttribute("onclick"), go.getAttribute("onblur")]`, "window.clicked = true,void 1")
		wantNoViolations(t, p)
	})
}

func TestVisitsShowDataScriptsUnderTrustedTypes(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		st := fixture.NewStub(t, "")
		st.Mux.HandleFunc("GET /shop/", func(w http.ResponseWriter, r *http.Request) {
			w.Header().Set("Content-Security-Policy", withHandlers)
			data := fmt.Sprintf(`<script type="application/ld+json">%q</script>`, r.URL.RequestURI())
			_, _ = fmt.Fprintf(w, `<!doctype html><html lang="en" data-ls-merge="false"><head><title>Shop</title><link rel="icon" href="data:,">%[1]s`+ // the page shows whether it arrived
				`<script type="module" src="/lockstep/static/%[2]s/lockstep.js"></script></head><body data-ls-visit="/" onclick="void %[3]d">%[1]s`+
				`<a id="tea" href="/shop/tea">Tea</a> <a id="green" href="?green">Green</a></body></html>`, data, static.Digest(), len(r.URL.RequestURI()))
		})
		p.BeforeEveryPage(noteViolations)
		p.Goto(st.URL + "/shop/")
		p.WaitFor(`window.Lockstep`)
		p.Eval(`window.isSameDocument = true`, nil)
		for _, visit := range [][2]string{{"#tea", "/shop/tea"}, {"#green", "/shop/tea?green"}} {
			p.Click(visit[0])
			fixture.WaitJS(p, `[...document.querySelectorAll("[type$=json]")].map(script => JSON.parse(script.text))`, visit[1]+","+visit[1])
			fixture.WantJS(t, p, `[window.isSameDocument, document.body.getAttribute("onclick")]`, fmt.Sprint("true,void ", len(visit[1])))
		}
		wantNoViolations(t, p)
	})
}
