package submits_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func formPage(t *testing.T, attributes string, answer func(w http.ResponseWriter, n int)) (*fixture.Stub, *fixture.Posts, *chromiumtest.Page) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<div data-ls="k"><u>1</u>`+fmt.Sprintf(fixture.Action, attributes, "1", "")+`</div>`)+fixture.FenceScope)
	h := &fixture.Posts{Answer: answer}
	st.Mux.Handle("POST /act", h)
	p := st.Visit()
	p.Eval(`window.here = true`, nil)
	return st, h, p
}

func next(to string) func(http.ResponseWriter, int) {
	return func(w http.ResponseWriter, n int) {
		w.Header().Set("Content-Type", "application/json")
		fmt.Fprintf(w, `{"next":%q}`, to)
	}
}

func TestFormIsSentOnceAndReset(t *testing.T) {
	st, h, p := formPage(t, "", next(""))
	h.HoldAnswers(t)
	p.Type("#qty", "2")
	p.Click("#go")
	p.WaitFor(`document.querySelector("form").getAttribute("aria-busy") === "true"`)
	p.Click("#go")
	p.Eval(`document.querySelector("form").requestSubmit(document.querySelector("#go"))`, nil)
	st.Live("A", "2", "k", `<div data-ls="k"><u>2</u>`+strings.Replace(fmt.Sprintf(fixture.Action, "", "1", ""), `<input type="hidden" name="_ls_key" value="page">`, "", 1)+`</div>`)
	p.WaitText("u", "2")
	if !p.Bool(`document.querySelector("form").getAttribute("aria-busy") === "true"`) {
		t.Error("an update removed aria-busy from a form whose message is being sent")
	}
	close(h.Gate)
	p.WaitFor(`!document.querySelector("form").hasAttribute("aria-busy")`)
	if got := p.String("[qty.value, window.here]"); got != "1,true" {
		t.Errorf("after the answer: %s, want 1,true", got)
	}
	if n := len(h.All()); n != 1 {
		t.Errorf("a double click sent %d messages", n)
	}
	p.Click("#go")
	st.Await("the second message", func() bool { return len(h.All()) == 2 })
	got := h.All()
	if a := got[0]; a.Form != "F" || a.Qty != "12" || a.Button != "go" || a.Action != "1" || a.Kind != "application/x-www-form-urlencoded" {
		t.Errorf("sent %+v", a)
	}
	if len(got[0].Key) < 20 || got[0].Key == got[1].Key {
		t.Errorf("keys %q and %q", got[0].Key, got[1].Key)
	}
	p.Quiet()
}

func TestFormKeepsWhatWasTypedAfterSubmit(t *testing.T) {
	_, h, p := formPage(t, ` enctype="multipart/form-data"`, next(""))
	h.HoldAnswers(t)
	p.Type("#qty", "2")
	p.Click("#go")
	p.WaitFor(`document.querySelector("form").ariaBusy`)
	p.Type("#qty", "3")
	close(h.Gate)
	p.WaitFor(`!document.querySelector("form").ariaBusy`)
	if got := p.String("qty.value"); got != "123" {
		t.Errorf("qty = %s, want 123", got)
	}
	if got := h.All()[0]; got.Kind != "multipart/form-data" || got.Qty != "12" {
		t.Errorf("sent %+v", got)
	}
}

func TestFormGoesToAnotherPage(t *testing.T) {
	_, _, p := formPage(t, "", next("/frame?x=1"))
	p.Click("#go")
	p.WaitFor(`location.pathname + location.search === "/frame?x=1"`)
}

func TestFormRefusalIsShownInPlaceAndKept(t *testing.T) {
	var st *fixture.Stub
	st, h, p := formPage(t, "", func(w http.ResponseWriter, n int) {
		if n > 2 {
			next("")(w, n)
			return
		}
		st.Set(func(st *fixture.Stub) {
			st.Body = `<p id="other">another page around it</p>` + fmt.Sprintf(fixture.Action, "", "12", `<p role="alert" data-ls-outcome>only 3 left</p>`)
		})
		st.WritePage(w, http.StatusUnprocessableEntity)
	})
	p.Eval(`window.alerts = 0; new MutationObserver(l => l.forEach(m => m.addedNodes.forEach(n => alerts += n.role === "alert"))).observe(document.body, {subtree: true, childList: true})`, nil)
	p.Type("#qty", "2")
	p.Click("#go")
	p.WaitText("[role=alert]", "only 3 left")
	if got := p.String(`[window.here, qty.value, document.querySelectorAll("form").length, !!document.querySelector("#other")]`); got != "true,12,1,false" {
		t.Errorf("after the refusal: %s", got)
	}
	plain := `<div data-ls="k"><u>%d</u>` + strings.Replace(fmt.Sprintf(fixture.Action, "", "1", ""), `<input type="hidden" name="_ls_key" value="page">`, "", 1) + `</div>`
	st.Live("A", "2", "k", fmt.Sprintf(plain, 2))
	p.WaitText("u", "2")
	if got := p.String(`[document.querySelector("[role=alert]").textContent, qty.value]`); got != "only 3 left,12" {
		t.Errorf("after an update: %s", got)
	}
	fixture.Watch(p, "[data-ls=k]")
	st.Live("A", "3", "k", fmt.Sprintf(plain, 2))
	st.Fence(p)
	if got := fixture.Changes(p); got != "" {
		t.Errorf("an update that differs only in key and outcome changed the page: %s", got)
	}
	p.Click("#go")
	p.WaitFor("alerts === 2") // read out again
	p.Click("#go")
	p.WaitFor(`!document.querySelector("[role=alert]") && qty.value === "1"`)
	if got := h.All(); got[0].Key == got[1].Key {
		t.Error("a refused message's key was used again")
	}
	p.Quiet()
}

func TestFormForbiddenShowsTheAnswersText(t *testing.T) {
	for _, status := range []int{401, 403} {
		_, _, p := formPage(t, "", func(w http.ResponseWriter, n int) { http.Error(w, "sign in <first>", status) })
		p.Click("#go")
		p.WaitText("form [role=alert]", "sign in <first>")
		p.Quiet()
	}
}

func TestFormTriesAgainWithTheSameKey(t *testing.T) {
	st, h, p := formPage(t, "", func(w http.ResponseWriter, n int) {
		if n < 7 {
			w.WriteHeader(502 + n%3)
			return
		}
		next("")(w, n)
	})
	p.Eval(fixture.Impatient, nil)
	p.Type("#qty", "2")
	p.Click("#go")
	p.WaitFor(`document.querySelector("form [role=alert]")`)
	if n := len(h.All()); n != 4 {
		t.Errorf("tried %d times, want 4", n)
	}
	if got := p.String("qty.value"); got != "12" {
		t.Errorf("qty = %s, want 12", got)
	}
	p.Click("#go")
	p.WaitFor(`qty.value === "1" && !document.querySelector("[role=alert]")`)
	st.Await("all tries", func() bool { return len(h.All()) == 7 })
	for _, m := range h.All() {
		if m.Key != h.All()[0].Key {
			t.Errorf("key %q, then %q", h.All()[0].Key, m.Key)
		}
	}
	p.Quiet()
}

func TestClientLeavesOtherFormsToTheBrowser(t *testing.T) {
	st := fixture.NewStub(t, `<form method="get" data-ls-form="G" data-ls-record="G." action="/frame"><button id="get">x</button></form>
		<form method="post" data-ls-form="P" data-ls-record="P." action="/act"><button id="prevented">x</button></form>`)
	h := &fixture.Posts{Answer: next("")}
	st.Mux.Handle("POST /act", h)
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(st.URL)
	p.Eval(`document.querySelector("[data-ls-form=P]").addEventListener("submit", e => e.preventDefault())`, nil)
	p.Click("#prevented")
	p.Click("#get")
	p.WaitFor(`location.pathname === "/frame"`)
	if len(h.All()) != 0 {
		t.Error("a prevented submit was sent")
	}
}

func TestFormWorksWithoutScripts(t *testing.T) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<div data-ls="k">`+fmt.Sprintf(fixture.Action, "", "1", "")+`</div>`))
	h := &fixture.Posts{Answer: func(w http.ResponseWriter, n int) {
		w.Header().Set("Location", "/frame")
		w.WriteHeader(http.StatusSeeOther)
	}}
	st.Mux.Handle("POST /act", h)
	p := chromiumtest.Open(t).Visitor(t)
	p.SetJavaScript(false)
	p.Goto(st.URL)
	p.Click("#go")
	p.WaitFor(`location.pathname === "/frame"`)
	if got := h.All()[0]; got.Key != "page" || got.Action != "" || got.Qty != "1" {
		t.Errorf("sent %+v", got)
	}
}

func TestFormKeepsItsValuesAfterAnUnknownAnswer(t *testing.T) {
	_, h, p := formPage(t, "", func(w http.ResponseWriter, n int) { fmt.Fprint(w, "<p>please accept our terms</p>") })
	p.Type("#qty", "2")
	p.Click("#go")
	p.WaitFor(`document.querySelector("form [role=alert]").textContent.startsWith("The answer was not understood")`)
	if got := p.String("qty.value"); got != "12" || len(h.All()) != 1 {
		t.Errorf("qty = %s after %d posts", got, len(h.All()))
	}
	p.Quiet()
}

func TestSecondSubmitWithOtherValuesFollowsTheFirst(t *testing.T) {
	st, h, p := formPage(t, "", next(""))
	h.HoldAnswers(t)
	p.Type("#qty", "2")
	p.Click("#go")
	st.Await("the first message", func() bool { return len(h.All()) == 1 })
	p.Type("#qty", "3")
	p.Click("#go")
	p.Click("#go") // a double click is one message
	h.Gate <- struct{}{}
	st.Await("the second message", func() bool { return len(h.All()) == 2 })
	h.Gate <- struct{}{}
	p.WaitFor(`!document.querySelector("form").ariaBusy && qty.value === "1"`)
	got := h.All()
	if len(got) != 2 || got[0].Qty != "12" || got[1].Qty != "123" || got[0].Key == got[1].Key {
		t.Errorf("messages = %+v, want 12 and 123 with a key each", got)
	}
	p.Quiet()
}

func TestPageIsLeftAfterTheLastSubmit(t *testing.T) {
	st, h, p := formPage(t, "", next("/frame"))
	h.HoldAnswers(t)
	p.Type("#qty", "2")
	p.Click("#go")
	st.Await("the first message", func() bool { return len(h.All()) == 1 })
	p.Type("#qty", "3")
	p.Click("#go")
	h.Gate <- struct{}{}
	st.Await("the second message", func() bool { return len(h.All()) == 2 })
	if !p.Bool("window.here") {
		t.Error("the page was left before the second message was answered")
	}
	h.Gate <- struct{}{}
	p.WaitFor(`location.pathname === "/frame"`)
}

func TestRefusalOfTheFirstSubmitStaysWhenTheSecondSucceeds(t *testing.T) {
	st, h, p := formPage(t, "", func(w http.ResponseWriter, n int) {
		if n == 1 {
			http.Error(w, "only 3 left", http.StatusForbidden)
		} else {
			next("")(w, n)
		}
	})
	h.HoldAnswers(t)
	p.Type("#qty", "2")
	p.Click("#go")
	st.Await("the first message", func() bool { return len(h.All()) == 1 })
	p.Type("#qty", "3")
	p.Click("#go")
	close(h.Gate)
	p.WaitFor(`!document.querySelector("form").ariaBusy && qty.value === "1"`)
	if got := p.Text("[role=alert]"); got != "only 3 left" {
		t.Errorf("alert = %q", got)
	}
}

// Screen readers can ignore what is inserted into an element that is busy.
func TestAlertsAreInsertedAfterTheFormIsBusy(t *testing.T) {
	for _, status := range []int{http.StatusForbidden, http.StatusUnprocessableEntity, http.StatusBadGateway} {
		var st *fixture.Stub
		st, _, p := formPage(t, "", func(w http.ResponseWriter, n int) {
			if status != http.StatusUnprocessableEntity {
				http.Error(w, "no", status)
				return
			}
			st.Set(func(st *fixture.Stub) {
				st.Body = fmt.Sprintf(fixture.Action, "", "1", `<p role="alert" data-ls-outcome>no</p>`)
			})
			st.WritePage(w, status)
		})
		p.Eval(fixture.Impatient, nil)
		p.Eval(`window.busy = []; new MutationObserver(list => list.forEach(m => m.addedNodes.forEach(n =>
			n.role === "alert" && busy.push(n.closest("form").ariaBusy)))).observe(document.body, {subtree: true, childList: true})`, nil)
		p.Click("#go")
		p.WaitFor(`busy.length`)
		if got := p.String(`JSON.stringify(busy)`); got != "[null]" {
			t.Errorf("%d: aria-busy when the alert is inserted = %s", status, got)
		}
	}
}

const settings = `<form data-ls-form="F" data-ls-record="F." method="post" action="/act"><input name="qty" id="qty" value="%[1]s">` +
	`<select name="button" id="sel"><option%[2]s>a</option><option%[3]s>b</option></select><button id="go">Go</button></form>`

// The message changes what the server renders into the form. The update can arrive before or after the answer.
func TestFormShowsTheNewStateAfterSuccess(t *testing.T) {
	before, after := fmt.Sprintf(settings, "1", " selected", ""), fmt.Sprintf(settings, "12", "", " selected")
	for _, updateFirst := range []bool{true, false} {
		for _, submit := range []string{`document.querySelector("#go").click()`, `qty.focus(); qty.form.requestSubmit()`, `sel.focus(); sel.form.requestSubmit()`} {
			st := fixture.NewStub(t, fixture.Scope("A", "1", `<div data-ls="k">`+before+`</div>`)+fixture.FenceScope)
			h := &fixture.Posts{Answer: next("")}
			h.HoldAnswers(t)
			st.Mux.Handle("POST /act", h)
			p := st.Visit()
			p.Type("#sel", "b")
			p.Type("#qty", "2")
			p.Eval(submit, nil)
			st.Await("the message", func() bool { return len(h.All()) == 1 })
			if updateFirst {
				st.Live("A", "2", "k", `<div data-ls="k">`+after+`</div>`)
				st.Fence(p)
			}
			close(h.Gate)
			p.WaitFor(`!document.querySelector("form").ariaBusy`)
			if !updateFirst {
				st.Live("A", "2", "k", `<div data-ls="k">`+after+`</div>`)
				st.Fence(p)
			}
			if got := p.String(`[qty.value, sel.value]`); got != "12,b" {
				t.Errorf("update first: %v, %s: the form shows %s, want 12,b", updateFirst, submit, got)
			}
			if n := st.Visits(); n != 1 {
				t.Errorf("the page was loaded %d times", n)
			}
			p.Quiet()
		}
	}
}

func TestFormOutsideOfComponentsShowsTheNewStateAfterSuccess(t *testing.T) {
	st := fixture.NewStub(t, fmt.Sprintf(settings, "1", " selected", "")+`<p id="rest">old</p>`)
	st.Mux.Handle("POST /act", &fixture.Posts{Answer: func(w http.ResponseWriter, n int) {
		st.Set(func(st *fixture.Stub) { st.Body = `<p>new</p>` + fmt.Sprintf(settings, "12", "", " selected") })
		next("")(w, n)
	}})
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(st.URL)
	p.Type("#sel", "b")
	p.Type("#qty", "2")
	p.Click("#go")
	p.WaitFor(`qty.defaultValue === "12"`)
	if got := p.String(`[qty.value, sel.value, rest.textContent]`); got != "12,b,old" {
		t.Errorf("the page shows %s, want 12,b,old", got)
	}
	p.Click("#go")
	st.Await("the answer", func() bool { return p.Bool(`!document.querySelector("form").ariaBusy`) })
	if n := st.Visits(); n != 2 {
		t.Errorf("the page was loaded %d times, want 2: nothing was entered for the last submit", n)
	}
	p.Quiet()
}
