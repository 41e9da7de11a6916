package static_test

import (
	"context"
	"io"
	"net/http"
	"net/url"
	"strconv"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
)

func TestS19_FormShowsTheStoredValuesAfterBackAndIfItsPageStays(t *testing.T) {
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		var s *site
		s = newSite(t, within(views.Object(desks.Ref("a")), "<h1>Order</h1>", func(context.Context) templ.Component {
			o := s.desk("a").Order
			return within(views.Form(saveOrder, "/order"), func(ctx context.Context) templ.Component {
				return parts(`<input id="title" autocomplete="name"`, views.Field(ctx, "title", o.Title), `>`,
					`<input id="at" type="radio" value="at"`, views.Field(ctx, "country", o.Country), `>`,
					`<input id="de" type="radio" value="de"`, views.Field(ctx, "country", o.Country), `>`,
					`<button id="leave" formaction="/order/next?to=/thanks">Leave</button>`,
					`<button id="download" formaction="/order/next?to=/download">Download</button>`,
					`<button id="jump" formaction="/order/next?to=/%23title">Jump</button>`)
			})
		}))
		const shown = `[title.value, title.getAttribute("autocomplete"), at.checked, de.checked, title.form.ariaBusy]`
		s.open(p)
		p.Type("#title", "tea")
		p.Click("#de")
		p.Click("#leave")
		p.WaitFor(`location.pathname === "/thanks" && document.readyState === "complete"`)
		p.Eval(goBack, nil)
		p.WaitFor(`location.pathname === "/" && document.readyState === "complete"`)
		connected(p)
		waitJS(p, shown, "TEA,name,false,true,")

		enter(p, "#title", "pot")
		p.Click("#at")
		p.Click("#jump")
		waitJS(p, shown, "POT,name,true,false,")

		s.openWithLimits(p) // WebKit does not report a download, so the form waits for its limit
		enter(p, "#title", "cup")
		p.Click("#download")
		waitJS(p, shown, "CUP,name,true,false,")
	})
}

func TestS32_SecondClickOfADoubleClickChangesNoRow(t *testing.T) {
	s := orderSite(t)
	p := inChromium(t)
	s.open(p)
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
	waitJS(p, rowEntries, "1")
	for _, underPointer := range []string{".row button", "#save"} {
		click(underPointer, 2)
	}
	wantJS(t, p, `submits`, "1")
}

func TestS14_ValidationAfterARefusalHasTheSameButton(t *testing.T) {
	s := newSite(t, within(views.Object(desks.Ref("a")), within(views.Form(saveOrder, "/order", views.FormValidates()), func(ctx context.Context) templ.Component {
		return parts(`<input id="title"`, views.Field(ctx, "title", ""), `>`, views.FieldError("title"), `<button id="go" name="city" value="Graz">Go</button>`)
	})))
	p := inChromium(t)
	s.open(p)
	checks := make(chan url.Values, 100)
	s.interceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
		if !isCheck(r) {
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
	wantOutcomes(t, p, "refused")
	if got := nextCheck(); got.Get("city") != "Graz" {
		t.Errorf("the check has %v, without the button", got)
	}
}
