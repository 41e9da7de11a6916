package web_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func speaking(language string) web.Config {
	return web.Config{Language: func(*http.Request) string { return language }}
}

// rateIn returns the content of a form that has the rate in this input, and the fee of each loan in a text input.
func rateIn(input string) func(*editTemplate, patron) {
	return func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		w.field(input, "rate", p.Rate)
		for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
			w.field(`<input @>`, row.Name("fee"), loan.Fee)
		}
	}
}

func TestS17_TypedPointBeforeThreeDigitsIsRefusedIfTheLanguageHasADecimalComma(t *testing.T) {
	const text, refused = `<input @>`, -1
	record := patron{Name: "Ada", Rate: 2.125, Loans: []patronLoan{{Fee: 3.125}}}
	for _, tc := range []struct {
		language, input, entry string // no entry leaves the field untouched
		want                   float64
	}{
		{"de", text, "1.250", refused},
		{"de", `<textarea @></textarea>`, " -1.250", refused},
		{"de", text, "1,250", 1.25},
		{"de", text, "1.25", 1.25},
		{"de", text, "0.125", 0.125},
		{"de", text, "1.250.000", 1250000},
		{"de", text, "1.250,5", 1250.5},
		{"de", text, "", 2.125},
		{"de", `<input type="number" @>`, "1.250", 1.25},
		{"de", `<input type="range" @>`, "1.250", 1.25},
		{"de", `<input type="hidden" @>`, "1.250", 1.25},
		{"de", `<select @><option>2.125</option><option>1.250</option></select>`, "1.250", 1.25},
		{"de", `<input name="rate" disabled><input type="number" @>`, "1.250", 1.25},
		{"en", text, "1.250", 1.25},
		{"en", text, "1,250", 1250},
	} {
		edit := newEditSite(t, record, rateIn(tc.input))
		edit.restart(speaking(tc.language))
		for _, s := range []*editSite{newPlainSite(t, record, speaking(tc.language), rateIn(tc.input)), edit} {
			tab := s.open()
			if tc.entry != "" {
				tab.set("rate", tc.entry)
			}
			if tc.want == refused {
				tab.submit(422, "mehrdeutig", "Tausendertrennzeichen weg").submit(422, "mehrdeutig")
			} else if tab.submit(303); s.stored().Rate != tc.want || s.stored().Loans[0].Fee != 3.125 {
				t.Errorf("%+v: stored %+v", tc, s.stored())
			}
		}
	}
}

func TestS17_BrowserWithADecimalCommaMakesATypedNumberAmbiguous(t *testing.T) {
	const text, german = `<input @>`, "de-DE,de;q=0.9,en;q=0.8"
	for _, tc := range []struct {
		browser, input, entry string
		want                  float64 // 0 if it is refused
	}{
		{german, text, "1.250", 0},
		{german, text, "1,250", 0},
		{german, text, "1,2500", 1.25},
		{german, text, "1250", 1250},
		{german, `<input type="number" @>`, "1.250", 1.25},
		{"en-US", text, "1.250", 1.25},
	} {
		for _, config := range []web.Config{{}, speaking("en")} {
			s := newPlainSite(t, patron{Name: "Ada"}, config, rateIn(tc.input))
			tab := s.open().set("rate", tc.entry)
			w := tab.send(tab.address, "application/x-www-form-urlencoded", tab.values.Encode(), "Accept-Language", tc.browser)
			if got := s.stored().Rate; got != tc.want || strings.Contains(w.Body.String(), "two ways") != (tc.want == 0) {
				t.Errorf("%+v: stored %v, and answered %d %s", tc, got, w.Code, w.Body)
			}
		}
	}
}

func TestS17_NumberThatFieldHasWrittenIsAcceptedFromEachBrowser(t *testing.T) {
	s := newPlainSite(t, patron{Name: "Ada", Rate: 2.125, Loans: []patronLoan{{Fee: 3.125}}}, web.Config{}, rateIn(`<input @>`))
	tab := s.open().set("name", "Bea")
	w := tab.send(tab.address, "application/x-www-form-urlencoded", tab.values.Encode(), "Accept-Language", "de")
	if got := s.stored(); got.Name != "Bea" || got.Rate != 2.125 || got.Loans[0].Fee != 3.125 {
		t.Errorf("stored %+v, and answered %d", got, w.Code)
	}
}

func TestS17_AmbiguousNumberIsRefusedInEachRow(t *testing.T) {
	s := newPlainSite(t, patron{Name: "Ada", Loans: []patronLoan{{}}}, speaking("de"), rateIn(`<input @>`))
	s.open().set("loans.0.fee", "1.250").submit(422, "mehrdeutig")
	s.open().set("loans.7.fee", "1.250").submit(422, "mehrdeutig") // a script has added this row
}

func TestS17_AmbiguousNumberIsRefusedInAnInputWithoutField(t *testing.T) {
	s := newPlainSite(t, patron{}, speaking("de"), func(w *editTemplate, _ patron) { w.WriteString(`<input name="name" value="Ada"><input name="rate">`) })
	s.open().set("rate", "1.250").submit(422, "mehrdeutig")
}

// Such a request comes from a form element that is written by hand, or from a page of an earlier release.
func TestS17_PointBeginsDecimalsIfTheFormDoesNotSayThatItWasTyped(t *testing.T) {
	for _, record := range [][]string{nil, {"{}"}} {
		s := newPlainSite(t, patron{Name: "Ada"}, speaking("de"), rateIn(`<input type="number" @>`))
		if s.open().set("_ls_shown", record...).set("rate", "1.250").submit(303); s.stored().Rate != 1.25 {
			t.Errorf("stored %v with the record %q", s.stored().Rate, record)
		}
	}
}

type quote struct {
	Rate float64 `json:"rate" number:"local"`
}

var sendQuote = views.DefineForm[quote]("send_quote")

// The generator writes this tag, and the starter's pages are English.
func TestS17_LocalNumberIsAmbiguousIfOnlyTheBrowserHasADecimalComma(t *testing.T) {
	for _, tc := range []struct {
		language, browser, entry string
		want                     float64 // 0 if it is refused
	}{
		{"en", "de", "1.250", 0},
		{"en", "de", "1,250", 0},
		{"en", "en", "1,250", 1250},
		{"de", "de", "1.250", 1250},
		{"de", "en", "1,250", 1.25},
	} {
		live, err := web.New(runtimetest.Open(t).Runtime, speaking(tc.language))
		mustWork(t, err)
		var got float64
		mux := http.NewServeMux()
		mux.Handle("GET /", live.Page(web.Show(func() templ.Component { return objectWith(sendQuote.Form("/"), `<input name="rate">`) })))
		mux.Handle("POST /", web.HandleCommand(live, sendQuote, func(_ http.ResponseWriter, _ *http.Request, in quote) error {
			got = in.Rate
			return nil
		}, web.Answer{Next: "/"}))
		visitor := webtest.Serve(t, live, mux).Visitor()
		visitor.Header.Set("Accept-Language", tc.browser)
		answer := visitor.Load("/").Submit("form", url.Values{"rate": {tc.entry}})
		if got != tc.want || (answer.Status == http.StatusUnprocessableEntity) != (tc.want == 0) {
			t.Errorf("%+v: got %v, and status %d", tc, got, answer.Status)
		}
	}
}
