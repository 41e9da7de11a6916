package webkittest

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"
)

const home = `<!doctype html><html lang="en"><title>home</title><input id=name><div style="height: 3000px"></div><button id=go>Go</button><p id=out>-</p>`

// These checks share a browser, because starting one takes most of the time.
func TestInputValuesAndReports(t *testing.T) {
	srv := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self'; style-src 'unsafe-inline'; require-trusted-types-for 'script'")
		_, _ = fmt.Fprint(w, home)
	}))
	t.Cleanup(srv.Close)
	p := Visitor(t)
	p.BeforeEveryPage(`window.early = document.readyState`)
	p.Goto(srv.URL)
	const state = `[early, document.compatMode, document.documentElement.lang, document.scripts.length, document.hidden, document.hasFocus()]`
	if got, want := p.String(state), "loading,CSS1Compat,en,0,false,true"; got != want {
		t.Errorf("%s = %s, want %s", state, got, want)
	}
	p.Eval(`go.onclick = e => out.textContent = document.querySelector("#name").value + e.isTrusted`, nil)
	p.Type("#name", "Ada ")
	p.Type("#name", "L")
	p.Keys("\b")
	p.Press("#go")
	p.Release("#go")
	p.WaitText("#out", "Ada true")
	p.Type("#name", "B")
	p.Click("#go")
	p.WaitText("#out", "Ada Btrue")
	p.Quiet()

	for js, want := range map[string]string{
		`Promise.resolve({n: [1, -0.5], s: "é"})`:               "map[n:[1 -0.5] s:é]",
		"const a = 1; const b = `;\n}`\na + b; ":                "1;\n}",
		"let n = 0\nfor (const i of [1, 2])\nn += i\nn\n- 1":    "2",
		"const f = () => { 1; return 2 }\nPromise.resolve(f())": "2",
		`const unused = 1`: "<nil>",
	} {
		var got any
		if p.Eval(js, &got); fmt.Sprint(got) != want {
			t.Errorf("%s = %v, want %s", js, got, want)
		}
	}
	if err := (pageDriver{p}).Eval(`throw new Error("thrown")`, nil); err == nil || !strings.Contains(err.Error(), "thrown") {
		t.Errorf("an exception is returned as %v", err)
	}

	p.BeforeEveryPage(`console.error("said", 1); console.log("more"); setTimeout(() => { Promise.reject("refused"); throw new Error("thrown") })`)
	p.Goto(srv.URL + "?second")
	const want = "[console: said 1 exception: Error: thrown exception: refused]"
	p.Wait(func(context.Context) bool { return fmt.Sprint(p.reports()) == want }, func() string { return "want the reports " + want })

	// The driver never answers the first try, because Back replaces the page while its script is running.
	p.WaitFor(`location.search === "" || !window.left && new Promise(() => { window.left = true; history.back() })`)
}

func TestProxyRefusesOtherHostsThanLoopback(t *testing.T) {
	w := httptest.NewRecorder()
	new(proxy).ServeHTTP(w, httptest.NewRequest(http.MethodGet, "http://other.invalid"+scriptPath, nil))
	if w.Code != http.StatusForbidden {
		t.Errorf("status = %d, want 403", w.Code)
	}
}
