package page_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// The dashboard stretches a link over its row. If the row does not contain it, the last row's link covers the table. In the starter, a
// script follows the link.
func TestClickOnATableReachesItsOwnRow(t *testing.T) {
	styles := []struct{ file, cell, script string }{
		{"cmd/lockstep/_starter/myapp/assets/app.css", "th", `<script type="module" src="/table.js"></script>`},
		{"web/dashboard/assets/dashboard.css", "td", ""},
	}
	fixture.AlwaysInEachBrowser(t, func(t *testing.T, p fixture.Window) {
		for _, style := range styles {
			var rows strings.Builder
			for _, name := range []string{"one", "two", "three"} {
				fmt.Fprintf(&rows, `<tr><%s><a class="row" href="#%s">%[2]s</a></%[1]s><td id="%[2]s">text</td></tr>`, style.cell, name)
			}
			st := fixture.NewStub(t, `<link rel="stylesheet" href="/style.css"><div class="table"><table>
				<thead><tr><th><a id="sort" href="#sort">Name</a></th><th>Text</th></tr></thead><tbody>`+rows.String()+`</tbody></table></div>
				<a id="below" href="#below">Below</a>`+style.script)
			st.Mux.HandleFunc("GET /style.css", func(w http.ResponseWriter, r *http.Request) { http.ServeFile(w, r, fixture.Path(style.file)) })
			st.Mux.HandleFunc("GET /table.js", func(w http.ResponseWriter, r *http.Request) {
				http.ServeFile(w, r, fixture.Path("cmd/lockstep/_starter/myapp/assets/table.js"))
			})
			p.Goto(st.URL)
			for _, target := range []string{"#one", "#two", "#sort", "#three", "#below"} {
				before := p.String(`location.hash`)
				p.Click(target)
				p.WaitFor(fmt.Sprintf(`location.hash !== %q`, before))
				if got := p.String(`location.hash`); got != target {
					t.Errorf("%s: a click on %s leads to %s", style.file, target, got)
					break
				}
			}
		}
	})
}
