package web_test

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"slices"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// oddValues is a record whose rows have stored values that a browser changes.
type oddValues struct {
	Name string `json:"name"`
	Rows []struct {
		Text string `json:"text"`
	} `json:"rows"`
}

var editOddValues = views.DefineForm[actors.Edit[oddValues]]("edit_odd_values")

func TestE1_ValuesThatTheBrowserChangesAreUntouched(t *testing.T) {
	var cases [][2]string
	add := func(control string, values ...string) {
		for _, value := range values {
			cases = append(cases, [2]string{control, value})
		}
	}
	add(`<input @>`, "a\nb\r\nc\rd", " a ", "a\x00b", "a\xffb", "&amp;\u0085\u2028")
	add(`<input type="hidden" @>`, "a\nb\r\nc\rd")
	add(`<textarea @></textarea>`, "\n\na\r\nb\rc\n", "\r\n", "</textarea>")
	add(`<input type="email" @>`, " a@b.c\n", "a@bücher.example")
	add(`<input type="email" multiple @>`, "a@b.c , d@e.f")
	add(`<input type="url" @>`, " https://a.example ")
	add(`<input type="color" @>`, "", "#AABBCC", "#abc", "#aabbcc80", "nonsense", "red", "rgb(1, 2, 3)")
	add(`<input type="range" @>`, "", "150", "-3", "2.5", "x", "5.0")
	add(`<input type="range" min="1" max="10" step="2" @>`, "4", "10", "")
	add(`<input type="range" min="0" max="1" step="0.1" @>`, "0.35", "0.25", "0.7", "0.30000000000000004")
	add(`<input type="range" min="-5" max="5" step="any" @>`, "0.30000000000000004", "-0", "1e-7")
	add(`<input type="number" @>`, "", "1,5", "1.50", "+1", "1e3", "1.", "1e999")
	add(`<input type="date" @>`, "", "2026-02-30", "0000-01-01", "2026-03-04T10:00", "12026-03-04")
	add(`<input type="month" @>`, "2026-13", "2026-03")
	add(`<input type="week" @>`, "2025-W53", "2026-W53")
	add(`<input type="time" @>`, "09:05:00", "9:05", "09:05:07.120")
	add(`<input type="datetime-local" @>`, "2026-03-04T09:05:00", "2026-03-04 09:05", "2026-03-04T09:05:10.500", "2026-03-04T09:05Z")
	add(`<select @><option>a</option><option> b  c </option></select>`, "gone", "", "b c")
	add(`<select @><optgroup disabled><option>a</option></optgroup><option disabled>b</option><option>c</option></select>`, "gone", "a", "b")
	add(`<select size="3" @><option>a</option></select>`, "gone")
	add(`<select @></select>`, "gone")
	add(`<input type="radio" value="a" @><input type="radio" value="b" @>`, "gone", "b")
	add(`<input disabled @>`, "a")
	add(`<input readonly @>`, "a\nb")
	add(`<fieldset disabled><input @></fieldset>`, "a")
	add(`<my-input @></my-input>`, "a")
	var record oddValues
	record.Rows = slices.Grow(record.Rows, len(cases))[:len(cases)]
	for i, c := range cases {
		record.Rows[i].Text = c[1]
	}

	s := newEditSite(t, patron{}, func(w *editTemplate, _ patron) {
		w.field(`<input id="name" @>`, "name", "")
		i := 0
		for row, item := range views.Rows(w.ctx, "rows", record.Rows) {
			w.field(cases[i][0], row.Name("text"), item.Text)
			i++
		}
		w.WriteString(`<button formnovalidate>Save</button>`)
	})
	s.get = func(*http.Request) (templ.Component, error) {
		return formAround(editOddValues.Form("/save"), patron{}, s.content), nil
	}
	saved := make(chan oddValues, 1)
	s.post = web.Handle(s.live, editOddValues, func(_ http.ResponseWriter, _ *http.Request, e actors.Edit[oddValues]) (actors.None, error) {
		merged := record
		err := e.Apply(&merged)
		saved <- merged
		return actors.None{}, err
	}, web.Answer{Next: "/done"})
	server := httptest.NewServer(s)
	defer server.Close()

	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(server.URL)
	p.Type("#name", "Ada")
	p.Click("button")
	p.WaitFor(`location.pathname === "/done"`)
	got := <-saved
	if got.Name != "Ada" || len(got.Rows) != len(cases) {
		t.Fatalf("saved: %q", got)
	}
	for i, c := range cases {
		if got.Rows[i].Text != c[1] {
			t.Errorf("%s with %q has stored %q", c[0], c[1], got.Rows[i].Text)
		}
	}
}

// A browser restores what the user has typed into the page that it loads again for Back. That text must not get the tokens of a newer record.
func TestE2_BackWithoutJavaScriptOverwritesNothingUnseen(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Email: "ada@old"}, func(w *editTemplate, p patron) {
		nameAndEmail(w, p)
		w.WriteString(`<a href="/away">Away</a>`)
	})
	server := httptest.NewServer(s)
	defer server.Close()
	p := chromiumtest.Open(t).Visitor(t)
	p.BeforeEveryPage(`addEventListener("unload", () => {})`) // keeps the page out of the back-forward cache
	leaveAndReturn := func(meanwhile func(*patron), want string) {
		t.Helper()
		p.Goto(server.URL + "/page")
		p.Type("[name=email]", "!")
		p.Click("a")
		p.WaitFor(`location.pathname === "/away"`)
		s.change(meanwhile)
		p.Eval(`void setTimeout(() => history.back())`, nil)
		p.WaitFor(`location.pathname === "/page" && document.readyState === "complete"`)
		p.WaitFor(fmt.Sprintf(`document.querySelector("[name=email]").value.replace("!", "+").includes(%q)`, want))
	}
	leaveAndReturn(func(*patron) {}, "+")
	leaveAndReturn(func(p *patron) { p.Email = "other" }, "other")
}
