package page_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// serveScript serves a script of the application. It calls before ahead of each answer.
func serveScript(st *fixture.Stub, path, text string, before func(*http.Request)) {
	st.Mux.HandleFunc("GET "+path, func(w http.ResponseWriter, r *http.Request) {
		before(r)
		w.Header().Set("Content-Type", "text/javascript")
		_, _ = fmt.Fprint(w, text)
	})
}

// hearData defines hear, which notes each later lockstep:data under a name.
const hearData = `window.heard ??= []
	window.hear = name => addEventListener("lockstep:data", ({detail}) => heard.push([name, detail.value, detail.revision].join(" ")));`

func TestScriptsThatFollowTheClientGetThePagesDataAndMarks(t *testing.T) {
	fixture.InEachBrowser(t, func(t *testing.T, p fixture.Window) {
		st := fixture.NewStub(t, fixture.Scope("A", "1", `<template data-ls="k" data-ls-data="chart">7</template>`)+
			`<lockstep-presence `+fixture.Attributes("P", "1")+` data-ls-viewer="ada"><b data-ls="people" data-ls-person="ada">Ada</b></lockstep-presence>`+
			`<script type="module" src="/module.js"></script><script defer src="/deferred.js"></script>`)
		serveScript(st, "/module.js", hearData+`hear("module"); window.marks = document.querySelectorAll("[data-ls-you]").length`, func(*http.Request) {})
		serveScript(st, "/deferred.js", `hear("deferred")
			addEventListener("DOMContentLoaded", () => hear("ready"))
			document.addEventListener("DOMContentLoaded", () => setTimeout(() => hear("timer")))`, func(*http.Request) {})
		p.Goto(st.URL)
		p.WaitFor(`window.heard?.length > 0`)
		if got, want := p.String(`heard + "; " + marks`), "module 7 1,deferred 7 1,ready 7 1,timer 7 1; 1"; got != want {
			t.Errorf("events and marks: %s, want %s", got, want)
		}
		p.Quiet()
	})
}

func TestScriptThatLoadsAfterAnUpdateGetsTheNewestData(t *testing.T) {
	data := func(value string) string {
		return `<template data-ls="k" data-ls-data="chart">` + value + `</template>`
	}
	st := fixture.NewStub(t, fixture.Scope("A", "1", data("7"))+`<script type="module" src="/slow.js"></script>`)
	st.AnswerWith(func(h fixture.Heard) []fixture.Frame {
		return []fixture.Frame{fixture.OK(h, fixture.Fragment{K: "k", R: "2", H: data("8")})}
	})
	updated := make(chan struct{})
	st.Mux.HandleFunc("GET /updated", func(http.ResponseWriter, *http.Request) { close(updated) })
	serveScript(st, "/slow.js", hearData+`hear("slow")`, func(r *http.Request) {
		select {
		case <-updated:
		case <-r.Context().Done():
		}
	})
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(`addEventListener("lockstep:update", () => fetch("/updated"), {once: true})`)
	p.Goto(st.URL)
	p.WaitFor(`window.heard?.length > 0`)
	if got, want := p.String(`heard.join()`), "slow 8 2"; got != want {
		t.Errorf("events: %s, want %s", got, want)
	}
	p.Quiet()
}

func TestPageWithoutScopesOpensNoSocket(t *testing.T) {
	st := fixture.NewStub(t, `<form data-ls-form="f" data-ls-record="f."><input data-ls-doing="typing"></form>`)
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(`window.sockets = 0; window.WebSocket = class { constructor() { sockets++ } }`)
	p.Goto(st.URL)
	p.WaitFor(`!!window.Lockstep`)
	p.Type("input", "a")
	p.Eval(`dispatchEvent(new Event("online")); document.dispatchEvent(new Event("visibilitychange"))
		new Promise(resolve => setTimeout(resolve, 50))`, nil) // after the timer that collects subscribes
	if got := p.String(`sockets + " " + document.documentElement.dataset.lsStatus`); got != "0 undefined" {
		t.Errorf("sockets and status: %s, want none", got)
	}
	p.Quiet()
}
