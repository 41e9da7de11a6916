package connection_test

import (
	"io"
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestS47_ReloadWaitsWhileAQuoteIsShown(t *testing.T) {
	st := fixture.NewStub(t, `<div data-ls-flash></div>`+fixture.Scope("A", "1",
		`<div data-ls="k"><form method="post" action="/memo" data-ls-form="f" data-ls-record="f."><input id="text" name="text"></form></div>`))
	st.Mux.HandleFunc("GET /lockstep/static/{digest}/reload.js", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", fixture.JavaScript)
		_, _ = io.WriteString(w, `export const reloadFor = (version, isUnsaved) => { window.reloadWaits = isUnsaved }`)
	})
	p := st.Visit()
	p.Type("#text", "Call Ada")
	st.Live("A", "2", "k", `<div data-ls="k">Deleted</div>`)
	p.WaitText("lockstep-quotes p", "You had entered: Call Ada")
	st.CloseAll(4426, "lockstep.v9")
	p.WaitFor(`!!window.reloadWaits`)
	if !p.Bool(`reloadWaits()`) {
		t.Error("the page reloads itself while it has the last copy of a text")
	}
}
