package web_test

import (
	"context"
	"database/sql"
	"encoding/json"
	"html"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"os"
	"regexp"
	"strings"
	"testing"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// purchase is both a row and an input.
type purchase struct {
	Title    string `json:"title,omitempty"`
	Approved bool   `json:"approved,omitempty"`
	Urgent   *bool  `json:"urgent,omitempty"`
	Ship     *struct {
		City string `json:"city,omitempty"`
		Free bool   `json:"free,omitempty"`
	} `json:"ship,omitempty"`
	Lines []struct {
		Qty   int `json:"qty,omitempty"`
		Price int `json:"price,omitempty"`
	} `json:"lines,omitempty"`
	Notes map[string]string `json:"notes,omitempty"`
	Scan  actors.File       `json:"scan,omitzero"`
	Buyer string            `json:"buyer,omitempty"`
}

type purchaseBook struct{ Count int }

var (
	purchaseBooks = actors.Define("purchase_book", func() purchaseBook { return purchaseBook{} })
	addPurchase   = actors.Message[purchase, purchase](purchaseBooks, "add")
	purchaseForm  = views.DefineForm[purchase]("purchase")
	wishListForm  = views.DefineForm[purchase]("wish_list")
)

func init() {
	addPurchase.Handle(func(b *purchaseBook, _ *actors.Turn[purchaseBook], in purchase) (purchase, error) {
		b.Count++
		return in, nil
	})
}

const titleField = `<input name="title"><button>Save</button>`

// purchaseSite has a page at / with a form for one kind of handler, which serves all other paths. Tests set its fields between requests.
type purchaseSite struct {
	http.Handler
	t    *testing.T
	kind string
	rt   web.Runtime
	live *web.Live
	log  lockedBuffer

	action        string
	fields, after any // the HTML or the component in the form and behind it
	pageErr       error
	renders       int // of the page
	stored        int // by Write and Handle
}

func newPurchaseSite(t *testing.T, kind string) *purchaseSite {
	s := &purchaseSite{t: t, kind: kind, rt: runtimetest.Open(t, purchaseBooks).Runtime, action: "/purchases/1", fields: titleField, after: ""}
	s.start(web.Answer{Again: s.page}, testKeys...)
	return s
}

func eachPurchaseSite(t *testing.T, test func(*testing.T, *purchaseSite)) {
	for _, kind := range []string{"Action", "Write", "Handle"} {
		t.Run(kind, func(t *testing.T) { test(t, newPurchaseSite(t, kind)) })
	}
}

// start replaces the process of the site.
func (s *purchaseSite) start(answer web.Answer, keys ...[]byte) {
	s.live = newLive(s.t, s.rt, func(c *web.Config) {
		c.Keys, c.Files, c.Logger = keys, files.Dir(s.t.TempDir()), slog.New(slog.NewTextHandler(&s.log, nil))
	})
	answer.Stay = true
	setBuyer := func(_ *http.Request, in *purchase) error { in.Buyer = "ada"; return nil }
	save := func(in purchase) (purchase, error) { s.stored++; return in, nil }
	handler := map[string]http.Handler{
		"Action": web.Action(s.live, addPurchase, web.To(purchaseBooks.Ref("b")), answer, setBuyer),
		"Write":  web.Write(s.live, purchaseForm, func(_ *http.Request, _ *sql.Tx, in purchase) (purchase, error) { return save(in) }, answer, setBuyer),
		"Handle": web.Handle(s.live, purchaseForm, func(_ http.ResponseWriter, _ *http.Request, in purchase) (purchase, error) { return save(in) },
			answer, setBuyer),
	}[s.kind]
	s.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		switch {
		case strings.HasPrefix(r.URL.Path, "/lockstep/"):
			http.StripPrefix("/lockstep", s.live.Handler()).ServeHTTP(w, r)
		case r.Method == http.MethodPost:
			handler.ServeHTTP(w, r)
		default:
			s.live.Page(s.page)(w, r)
		}
	})
}

func (s *purchaseSite) page(*http.Request) (templ.Component, error) {
	s.renders++
	id := views.FormAttrs(templ.Attributes{"id": "purchase"})
	form := objectWith(purchaseForm.Form(s.action, id), s.fields)
	if s.kind == "Action" {
		form = objectWith(views.Object(purchaseBooks.Ref("b")), objectWith(views.Form(addPurchase, s.action, id), s.fields))
	}
	return withClient(form, s.after), s.pageErr
}

// open returns the library's hidden fields on a new page, as the start of a body.
func (s *purchaseSite) open() string {
	defer func() { s.renders = 0 }()
	return hiddenIn(s.t, body(get(s.t, s, "/", nil)))
}

func hiddenIn(t *testing.T, page string) string {
	inputs, hidden := parsed(t, page), url.Values{}
	for _, name := range inputs.values("#purchase > [name^=_ls_]", "name") {
		hidden[name] = inputs.values("#purchase > [name='"+name+"']", "value")
	}
	return hidden.Encode() + "&"
}

// count returns how many purchases are stored.
func (s *purchaseSite) count() int {
	book, err := purchaseBooks.Ref("b").Snapshot(s.t.Context(), s.rt)
	mustWork(s.t, err)
	return book.Count + s.stored
}

// expect posts a form or a document. It wants the submit to be stored, or to be refused for some fields if those are not "".
func (s *purchaseSite) expect(address, entries, refused string) {
	s.t.Helper()
	sender := wantsJSON
	if strings.HasPrefix(entries, "{") {
		sender = asProgram
	}
	before := s.count()
	w := post(s.t, s, address, entries, sender)
	why := replyOf(s.t, body(w)).Error
	got := strings.ReplaceAll(fieldCodes(why.Fields), ":invalid", "")
	if strings.Contains(why.Message, "out of date") {
		got = outOfDate
	}
	if isStored := s.count() > before; got != refused || isStored != (refused == "") || isStored != (w.Code == http.StatusOK) {
		s.t.Errorf("%s to %s: stored %t, answer %d %s; want a refusal for %q", entries, address, isStored, w.Code, w.Body, refused)
	}
}

const outOfDate = "the whole form"

var sealField = regexp.MustCompile(`name="_ls_fields" value="([^"]+)"`)

// sealOf returns the first seal in a page, as a part of a body.
func sealOf(t testing.TB, page string) string {
	found := sealField.FindStringSubmatch(page)
	if found == nil {
		t.Fatalf("the page has no seal: %s", page)
	}
	return "_ls_fields=" + url.QueryEscape(html.UnescapeString(found[1]))
}

func TestS40_SubmitSetsOnlyWhatItsFormShows(t *testing.T) {
	eachPurchaseSite(t, func(t *testing.T, s *purchaseSite) {
		s.fields = titleField + `<input name="ship.city"><input name="lines.0.qty"><input name="lines.0.price" disabled>`
		for entries, refused := range map[string]string{
			"title=Desk&ship.city=Bonn&lines.7.qty=2&lines.8=": "",
			"title=Desk&approved=true":                         "approved",
			"title=Desk&Approved=true":                         "Approved",
			"urgent=false&ship.free=on":                        "ship.free urgent",
			"lines.3.qty=1&lines.3.price=1&lines.4.price=1":    "lines.3.price",
			"buyer=": "buyer",
		} {
			s.expect(s.action, s.open()+entries, refused)
			s.expect(s.action, entries, refused)
		}
		for document, refused := range map[string]string{
			`{"title":"Desk","ship":{"city":"Bonn"},"lines":[{"qty":2},{}]}`:           "",
			`{"approved":false,"urgent":null,"ship":{"free":false},"notes":null}`:      "",
			`{"title":"Desk","approved":true}`:                                         "approved",
			`{"APPROVED":true,"urgent":false}`:                                         "approved urgent",
			`{"ſhip":{"Free":true},"lines":[{"qty":1},{"price":1}],"notes":{"a":"b"}}`: "lines.1.price notes ship.free",
		} {
			s.expect(s.action, document, refused)
		}
		if log := s.log.String(); strings.Count(log, "field=approved") != 1 || !strings.Contains(log, "Answer.Editable") {
			t.Errorf("the log must name the field once, and the fix: %s", log)
		}

		s.fields = titleField
		s.expect(s.action, s.open()+"lines.0=", "lines.0")
		s.expect(s.action, `{"lines":[],"ship":{}}`, "lines ship")

		s.action = ""
		s.expect("/purchases/1?tab=2", `{"title":"Desk"}`, "")

		s.action = "/purchases/1?approved=true"
		if got := body(post(t, s, s.action, s.open()+"title=Desk", wantsJSON)); got != `{"result":{"title":"Desk","buyer":"ada"}}`+"\n" {
			t.Errorf("with a field in the query: %s", got)
		}
	})
}

func TestS40_WhichControlsOfferAField(t *testing.T) {
	s := newPurchaseSite(t, "Handle")
	const box = `<input type="checkbox" name="approved">`
	for _, tc := range []struct {
		inside, after any
		refused       string
		renders       int
	}{
		{box, "", "", 0},
		{`<input type="hidden" name="approved" value="true">`, "", "", 0},
		{`<input name="approved" readonly>`, "", "", 0},
		{`<button name="approved" value="true">Approve</button>`, "", "", 0},
		{`<sl-switch name="approved"></sl-switch>`, "", "", 0},
		{`<noscript>` + box + `</noscript>`, "", "", 0},
		{`<template>` + box + `</template>`, "", "", 0},
		{markup(objectWith(views.Step("a"), titleField), objectWith(views.Step("b"), box)), "", "", 0},
		{"", `<input name="approved" form="purchase">`, "", 1},
		{"", `<form method="POST" action="/purchases/1">` + box + `</form>`, "", 1},
		{"", `<form hx-post="/purchases/1">` + box + `</form>`, "", 1},
		{"", `<form action="/search">` + box + `<button formmethod="post" formaction="/purchases/1"></button></form>`, "", 1},

		{`<button name="approved" value="true" disabled>Approve</button>`, "", "approved", 1},
		{`<button type="button" name="approved"></button><output name="approved"></output>`, "", "approved", 1},
		{`<fieldset disabled>` + box + `</fieldset>`, "", "approved", 1},
		{`<!-- ` + box + ` --><textarea>` + box + `</textarea>`, "", "approved", 1},
		{`<input name="approved" form="filter">`, `<form id="filter" action="/purchases/1"></form>`, "approved", 1},
		{"", box + `<input name="approved" form="purchase" disabled>`, "approved", 1},
		{"", `<form method="post" action="/purchases/2">` + box + `</form>`, "approved", 1},
		{"", `<form method="post">` + box + `</form>`, "approved", 1},
		{"", `<form method="post" action="1">` + box + `<button formaction="">Send</button><button hx-post="?">Send</button></form>`, "approved", 1},
		{"", objectWith(purchaseForm.Form("/purchases/2"), box), "approved", 1},
		{"", objectWith(wishListForm.Form("/purchases/1"), box), "approved", 1},
	} {
		s.fields, s.after = markup(titleField, tc.inside), tc.after
		s.expect(s.action, s.open()+"title=Desk&approved=true", tc.refused)
		if s.renders != tc.renders {
			t.Errorf("%v and %v: %d renders, want %d", tc.inside, tc.after, s.renders, tc.renders)
		}
	}
}

func TestS40_SealIsValidOnlyForItsFormAndAddress(t *testing.T) {
	eachPurchaseSite(t, func(t *testing.T, s *purchaseSite) {
		s.start(web.Answer{}, testKeys...)
		s.fields = `<input name="approved"><button formaction="/purchases/3?as=copy">Copy</button><button hx-post="/purchases/4">Send</button>`
		for address, refused := range map[string]string{
			"/purchases/1": "", "/purchases/3?as=copy": "", "/purchases/4": "",
			"/purchases/2": outOfDate, "/purchases/1?id=2": outOfDate, "/purchases/2/../1": outOfDate,
		} {
			s.expect(address, s.open()+"approved=true", refused)
		}
		s.fields = titleField
		s.expect(s.action, strings.Replace(s.open(), "%2Ctitle", "%2Capproved%2Ctitle", 1)+"approved=true", outOfDate)
		s.fields, s.after = "", objectWith(wishListForm.Form(s.action), `<input name="approved">`)
		s.expect(s.action, sealOf(t, body(get(t, s, "/", nil)))+"&approved=true", "approved")

		s.fields, s.after, s.action = titleField, "", "save"
		hidden := hiddenIn(t, body(get(t, s, "/purchases/1/", nil)))
		s.expect("/purchases/2/save", hidden+"title=Desk", outOfDate)
		s.expect("/purchases/1/save", hidden+"title=Desk", "")
	})
}

func TestS40_SealIsEqualForAllViewers(t *testing.T) {
	s := newPurchaseSite(t, "Action")
	h := identify(s)
	if first, second := sealOf(t, body(get(t, h, "/", ada))), sealOf(t, body(get(t, h, "/other", nil))); first != second {
		t.Errorf("%s and %s differ", first, second)
	}
}

func TestS40_EditableOpensFieldsWithoutARender(t *testing.T) {
	eachPurchaseSite(t, func(t *testing.T, s *purchaseSite) {
		s.start(web.Answer{Again: s.page, Editable: []string{"ship", "lines.*.qty", "notes"}}, testKeys...)
		s.expect(s.action, s.open()+"title=Desk&ship.free=on&lines.0.qty=1&lines.1=", "")
		s.expect(s.action, `{"ship":{"free":true},"lines":[{"qty":1},{}],"notes":{"a":"b"}}`, "")
		if s.renders != 0 {
			t.Errorf("%d renders", s.renders)
		}
		s.expect(s.action, `{"lines":[{"qty":1,"price":1}]}`, "lines.0.price")
	})
}

func TestS40_FileNeedsAnInputToo(t *testing.T) {
	eachPurchaseSite(t, func(t *testing.T, s *purchaseSite) {
		send := func(h header) string {
			var parts strings.Builder
			hidden, _ := url.ParseQuery(s.open())
			for name := range hidden {
				parts.WriteString("--b\r\nContent-Disposition: form-data; name=" + name + "\r\n\r\n" + hidden.Get(name) + "\r\n")
			}
			parts.WriteString("--b\r\nContent-Disposition: form-data; name=scan; filename=a.txt\r\n\r\ncontent\r\n--b--\r\n")
			return body(post(t, s, s.action, parts.String(), with(h, "Content-Type", "multipart/form-data; boundary=b")))
		}
		if got := send(wantsJSON); fieldCodes(replyOf(t, got).Error.Fields) != "scan:invalid" || s.count() != 0 {
			t.Errorf("a file without an input: %s", got)
		}
		var upload struct{ Handles []string }
		mustWork(t, json.Unmarshal([]byte(send(with(wantsJSON, "Lockstep-Upload", "1"))), &upload))
		handle := url.QueryEscape(upload.Handles[0])
		s.expect(s.action, s.open()+"scan="+handle, "scan")
		s.expect(s.action, s.open()+"_ls_kept.scan="+handle, "scan")

		s.fields = `<input type="file" name="scan">`
		s.expect(s.action, s.open()+"_ls_kept.scan="+handle, "")
		if got := send(wantsJSON); !strings.Contains(got, "a.txt") || s.count() != 2 || s.renders != 0 {
			t.Errorf("a file with an input: %s, after %d renders", got, s.renders)
		}
	})
}

func TestS40_PageDecidesAboutANameWithoutAValidSeal(t *testing.T) {
	eachPurchaseSite(t, func(t *testing.T, s *purchaseSite) {
		hidden := s.open()
		s.fields = titleField + `<input name="approved">` // as an update of a component in the form adds it
		s.expect(s.action, hidden+"approved=true", "")

		for _, keys := range [][][]byte{{memoKeyOld}, nil, nil} {
			hidden = s.open()
			s.start(web.Answer{Again: s.page}, keys...)
			s.expect(s.action, hidden+"title=Desk", "")
		}

		s.fields = templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			if title, _ := views.Entered(ctx, "title", ""); title == "Ship" {
				return markup(titleField, `<input name="ship.city">`).Render(ctx, w)
			}
			return markup(titleField).Render(ctx, w)
		})
		s.expect(s.action, s.open()+"title=Ship&ship.city=Bonn", "")
		s.expect(s.action, s.open()+"title=Desk&ship.city=Bonn", "ship.city")

		s.fields = templ.ComponentFunc(func(ctx context.Context, w io.Writer) (err error) { // it begins without rows
			for row := range views.Rows(ctx, "lines", purchase{}.Lines) {
				err = markup(`<input name="`, row.Name("qty"), `">`).Render(ctx, w)
			}
			return err
		})
		s.expect(s.action, s.open()+"lines.4.qty=1", "")
		s.expect(s.action, `{"lines":[{"qty":1},{"qty":2}]}`, "")
		s.expect(s.action, `{"lines":[]}`, "")
		s.expect(s.action, `{"lines":[{"qty":1},{"price":2}]}`, "lines.1.price")

		s.fields = titleField
		s.start(web.Answer{}, memoKeyOld)
		hidden = s.open()
		s.start(web.Answer{}, testKeys[0], memoKeyOld)
		s.expect(s.action, hidden+"title=Desk", "")
	})
}

func TestS34_RepeatIsAnsweredAsStoredIfThePageNoLongerOffersItsFields(t *testing.T) {
	for _, kind := range []string{"Action", "Write"} {
		s := newPurchaseSite(t, kind)
		s.after = `<input name="approved" form="purchase">`
		entries := s.open() + "approved=true"
		s.expect(s.action, entries, "")
		for _, s.pageErr = range []error{nil, actors.ErrNotFound, io.ErrUnexpectedEOF} {
			s.after = ""
			wantAnswer(t, kind, post(t, s, s.action, entries, asScript), http.StatusOK, `"repeated":true`)
		}
		if s.count() != 1 || strings.Contains(s.log.String(), "Editable") {
			t.Errorf("%s: %d are stored; log: %s", kind, s.count(), s.log.String())
		}
		s.pageErr = store.ErrTransient
		wantAnswer(t, kind+" in an outage", post(t, s, s.action, entries, asScript), http.StatusServiceUnavailable, "")
	}
}

func TestS40_ProgramLearnsThatThePageOfItsFormIsGoneOrDenied(t *testing.T) {
	for _, kind := range []string{"Action", "Write"} {
		s := newPurchaseSite(t, kind)
		const document = `{"title":"Desk"}`
		stored := with(asProgram, "Idempotency-Key", "first")
		wantAnswer(t, kind, post(t, s, s.action, document, stored), http.StatusOK, "Desk")
		for status, err := range map[int]error{http.StatusNotFound: actors.ErrNotFound, http.StatusForbidden: actors.ErrUnauthorized} {
			s.pageErr = err
			wantAnswer(t, kind, post(t, s, s.action, document, asProgram), status, "")
			wantAnswer(t, kind+", repeated", post(t, s, s.action, document, stored), http.StatusOK, "Desk")
		}
		if s.count() != 1 {
			t.Errorf("%s: %d are stored", kind, s.count())
		}
	}
}

// purchaseFields are those of the page in testdata/purchase_0.7.html, which release 0.7 has rendered.
func purchaseFields() templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		_, _ = io.WriteString(w, "<input")
		err := templruntime.RenderAttributes(ctx, w, io.Discard, "input", views.Field(ctx, "title", nil))
		_, _ = io.WriteString(w, "><button>Save</button>")
		return err
	})
}

func TestU6_PageOfTheLastReleaseLosesNoEntry(t *testing.T) {
	released, err := os.ReadFile("testdata/purchase_0.7.html")
	mustWork(t, err)
	open := func(t *testing.T, hasAgain, hasScript bool) (*purchaseSite, *webtest.Form) {
		s := newPurchaseSite(t, "Write")
		if s.fields = purchaseFields(); !hasAgain {
			s.start(web.Answer{}, testKeys...)
		}
		visitor := webtest.Serve(t, s.live, http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			if r.URL.Path == "/" && s.count() == 0 {
				w.Header().Set("Content-Type", "text/html")
				_, _ = w.Write(released)
				return
			}
			s.ServeHTTP(w, r)
		})).Visitor()
		load := visitor.Load
		if hasScript {
			load = visitor.Get
		}
		return s, load("/").Form("form").Fill("title", "Desk")
	}
	for name, hasScript := range map[string]bool{"with JavaScript": true, "without JavaScript": false} {
		t.Run(name, func(t *testing.T) {
			s, form := open(t, true, hasScript)
			if form.Submit(); s.count() != 1 {
				t.Errorf("it is not stored: %s", form.Alert())
			}
		})
	}
	t.Run("without Again", func(t *testing.T) {
		s, form := open(t, false, true)
		form.Submit()
		if s.count() != 0 || form.Values().Get("title") != "Desk" || !strings.HasPrefix(form.Alert(), "This form is out of date, so nothing was saved.") {
			t.Errorf("%d are stored; the form has %v, and says %q", s.count(), form.Values(), form.Alert())
		}
	})
}

func TestS40_RefusedFormKeepsItsEntriesAndCanBeSentAgain(t *testing.T) {
	eachPurchaseSite(t, func(t *testing.T, s *purchaseSite) {
		s.fields = purchaseFields()
		w := post(t, s, s.action, s.open()+"title=Desk&approved=true", nil)
		page := parsed(t, body(w))
		page.expect(t, "[name=title]", "value", "Desk")
		page.expect(t, "form [role=alert]", "", "“approved” is not a field of this form.")
		s.expect(s.action, hiddenIn(t, w.Body.String())+"title=Desk", "")
	})
}
