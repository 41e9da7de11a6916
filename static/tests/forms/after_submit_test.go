package forms_test

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

func TestS19_FormShowsTheStoredValuesAfterBackAndIfItsPageStays(t *testing.T) {
	seedtest.Slow(t)
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		var s *fixture.Site
		s = fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), "<h1>Order</h1>", func(context.Context) templ.Component {
			o := s.Desk("a").Order
			return fixture.Within(views.Form(fixture.SaveOrder, "/order"), func(ctx context.Context) templ.Component {
				return fixture.Parts(`<input id="title" autocomplete="name"`, views.Field(ctx, "title", o.Title), `>`,
					`<input id="at" type="radio" value="at"`, views.Field(ctx, "country", o.Country), `>`,
					`<input id="de" type="radio" value="de"`, views.Field(ctx, "country", o.Country), `>`,
					`<button id="leave" formaction="/order/next?to=/thanks">Leave</button>`,
					`<button id="download" formaction="/order/next?to=/download">Download</button>`)
			})
		}))
		const shown = `[title.value, title.getAttribute("autocomplete"), at.checked, de.checked, title.form.ariaBusy]`
		s.Open(p)
		p.Type("#title", "tea")
		p.Click("#de")
		p.Click("#leave")
		p.WaitFor(`location.pathname === "/thanks" && document.readyState === "complete"`)
		p.Eval(fixture.GoBack, nil)
		p.WaitFor(`location.pathname === "/" && document.readyState === "complete"`)
		fixture.Connected(p)
		fixture.WaitJS(p, shown, "TEA,name,false,true,")

		s.OpenWithLimits(p) // WebKit does not report a download, so the form waits for its limit
		fixture.Enter(p, "#title", "cup")
		p.Click("#download")
		fixture.WaitJS(p, shown, "CUP,name,false,true,")
	})
}

func TestS32_SecondClickOfADoubleClickChangesNoRow(t *testing.T) {
	s := fixture.OrderSite(t)
	p := fixture.InChromium(t)
	s.Open(p)
	click := func(selector string, count int) {
		p.Eval(`document.querySelector('`+selector+`').dispatchEvent(new MouseEvent("click", {bubbles: true, cancelable: true, detail: `+strconv.Itoa(count)+`}))`, nil)
	}
	for _, name := range []string{"lines.0.item", "lines.1.item"} {
		p.Click("#add")
		p.WaitFor(`document.activeElement.name === "` + name + `"`)
		p.Keys(name[6:7])
	}
	p.Eval(`window.submits = 0; addEventListener("submit", () => submits++)`, nil)
	click(".row button", 1)
	fixture.WaitJS(p, rowEntries, "1")
	for _, underPointer := range []string{".row button", "#save"} {
		click(underPointer, 2)
	}
	fixture.WantJS(t, p, `submits`, "1")
}

func TestS14_ValidationAfterARefusalHasTheSameButton(t *testing.T) {
	s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.Within(views.Form(fixture.SaveOrder, "/order", views.FormValidates()), func(ctx context.Context) templ.Component {
		return fixture.Parts(`<input id="title"`, views.Field(ctx, "title", ""), `>`, views.FieldError("title"), `<button id="go" name="city" value="Graz">Go</button>`)
	})))
	p := fixture.InChromium(t)
	s.Open(p)
	checks := make(chan url.Values, 100)
	s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if !fixture.IsCheck(r) {
			next.ServeHTTP(w, r)
			return
		}
		body, _ := io.ReadAll(r.Body)             // a part lacks the button
		values, _ := url.ParseQuery(string(body)) // the same
		checks <- values
		w.WriteHeader(http.StatusUnsupportedMediaType)
	})
	nextCheck := func() url.Values {
		select {
		case values := <-checks:
			return values
		case <-time.After(time.Minute):
			t.Fatal("no check arrived")
			return nil
		}
	}
	p.Type("#title", "t")
	p.Eval(`go.focus()`, nil)
	nextCheck()
	p.Click("#go")
	fixture.WantOutcomes(t, p, "refused")
	if got := nextCheck(); got.Get("city") != "Graz" {
		t.Errorf("the check has %v, without the button", got)
	}
}
