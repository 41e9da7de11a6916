package interactions_test

import (
	"context"
	"database/sql"
	"fmt"
	"sync/atomic"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// tableAround returns a PerViewer table with a row for each part. Its only cell that changes has the count of shelf "a".
func tableAround(name string, parts ...templ.Component) templ.Component {
	return fixture.Within(views.Object(lazyShelves.Ref("a")), views.Component1(name, shelved, func(n int) templ.Component {
		all := []any{`<table><tbody><tr><th>`, n, `</th></tr>`}
		for _, part := range parts {
			all = append(all, `<tr><td>`, part, `</td></tr>`)
		}
		return fixture.Parts(append(all, `</tbody></table>`)...)
	}).PerViewer())
}

// shelveAndWait adds a note to a shelf, and waits until an element shows the new count.
func shelveAndWait(t *testing.T, rt *runtime.Runtime, p fixture.Window, shelf, css string) {
	t.Helper()
	n, err := shelve.Ask(t.Context(), rt, lazyShelves.Ref(shelf), lazyNote{"x"})
	if err != nil {
		t.Fatal(err)
	}
	p.WaitText(css, fmt.Sprint(n))
}

// transportProbes list the frames that arrive in frameTexts. Of a poll, they list only the updates, because it also answers each scope.
var transportProbes = map[string]string{
	"socket": `window.WebSocket = class extends WebSocket {
		constructor(...args) { super(...args); this.addEventListener("message", ({data}) => data.includes?.('"ping"') || frameTexts.push(data)) }
	}; delete window.DecompressionStream`,
	"polling": `window.WebSocket = class extends WebSocket { constructor(url, protocols) { super(url + "/none", protocols) } }
	const send = fetch
	window.fetch = async (...args) => {
		const response = await send(...args), {frames = []} = await response.clone().json().catch(() => ({}))
		frameTexts.push(...frames.filter(f => Array.isArray(f) || f.h || f.f?.length).map(f => JSON.stringify(f)))
		return response
	}`,
}

func TestChangedCellCostsFewBytesIfEachRowHasALazyObject(t *testing.T) {
	var parts []templ.Component
	for i := range 15 {
		parts = append(parts, fixture.Within(views.LazyObject(lazyShelves.Ref(fmt.Sprint(i))), views.Value(shelved)))
	}
	table := tableAround("lazy_cells", parts...)
	for transport, probe := range transportProbes {
		t.Run(transport, func(t *testing.T) {
			p, rt := fixture.InChromium(t), runtimetest.Open(t, lazyShelves).Runtime
			p.BeforeEveryPage(`{ window.frameTexts = []; ` + probe + `}`)
			p.Goto(guestSite(t, rt, table))
			p.WaitFor(`!document.querySelector("lockstep-placeholder")`)
			for range 2 { // the first update has all HTML
				shelveAndWait(t, rt, p, "a", "th")
			}
			p.Eval(`frameTexts.length = 0`, nil)
			shelveAndWait(t, rt, p, "a", "th")
			var frames string
			p.Eval(`frameTexts.join("")`, &frames)
			t.Log(len(frames), "bytes")
			if frames == "" || len(frames) > 500 {
				t.Errorf("want 1 to 500 bytes, got %s", frames)
			}
			shelveAndWait(t, rt, p, "0", "td")
		})
	}
}

func TestN6_PartShowsItsFailureAfterEachUpdateOfItsParent(t *testing.T) {
	failures := []error{sql.ErrNoRows, sql.ErrConnDone}
	query := livequery.New("failing", func(_ context.Context, _ *int, i int) (int, error) { return 0, failures[i] })
	text := views.Component1("text", query, func(n int) templ.Component { return fixture.Parts(n) })
	p, rt := fixture.InChromium(t), runtimetest.Open(t, lazyShelves).Runtime
	if err := rt.AddQueries(runtime.QueryGroup{Queries: []actors.AnyType{query}, Source: new(int)}); err != nil {
		t.Fatal(err)
	}
	for i, want := range []string{"This part was not found.", "This part could not be loaded."} {
		p.Goto(guestSite(t, rt, tableAround(fmt.Sprint("failing_cell", i), fixture.Within(views.LazyObject(query.With(i)), text))))
		p.WaitText("lockstep-placeholder", want)
		for range 3 {
			shelveAndWait(t, rt, p, "a", "th")
			fixture.WantJS(t, p, `document.querySelector("lockstep-placeholder").textContent`, want)
		}
	}
}

func TestN6_RefusedPartTriesAgainAfterEachUpdateOfItsParent(t *testing.T) {
	var isAllowed atomic.Bool
	policy := actors.InsecureAllowAll()
	policy.Subscribe = func(_ context.Context, r actors.Request) error {
		if r.ID == "b" && !isAllowed.Load() {
			return actors.ErrUnauthorized
		}
		return nil
	}
	p, rt := fixture.InChromium(t), runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{lazyShelves}, Policy: policy}).Runtime
	p.Goto(guestSite(t, rt, tableAround("refused_cell", fixture.Within(views.LazyObject(lazyShelves.Ref("b")), views.Value(shelved)))))
	for range 2 {
		shelveAndWait(t, rt, p, "a", "th")
		p.WaitFor(fixture.ScopeStatuses + ` === "connected,denied"`)
	}
	isAllowed.Store(true)
	shelveAndWait(t, rt, p, "a", "th")
	p.WaitText("td", "0")
}
