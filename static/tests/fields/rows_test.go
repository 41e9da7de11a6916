package fields_test

import (
	"context"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"strings"
	"sync"
	"testing"
	"time"
	_ "time/tzdata"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

// This file has a form that edits stored values, with rows, a file, times, and a box that a select reveals.

type basket struct {
	Due      time.Time    `json:"due"`
	Photo    actors.File  `json:"photo" max:"1MB"`
	Remark   string       `json:"remark"`
	Public   bool         `json:"public"`
	Delivery string       `json:"delivery"`
	Insured  bool         `json:"insured"`
	Goods    []basketGood `json:"goods"`
}

type basketGood struct {
	ID   int    `json:"id"`
	Name string `json:"name"`
}

type goodsChoice struct {
	Names []string `json:"names"`
}

var (
	baskets     = actors.Define("basket", func() basket { return basket{} })
	saveBasket  = actors.Message[basket, int](baskets, "save")
	wholeBasket = actors.Shared(baskets, "whole", func(b basket) basket { return b })
	basketView  = views.Component1("basket", wholeBasket, func(b basket) templ.Component {
		return fixture.Parts(`<div><p id="stored">`, b.summary(), `</p>`, fixture.Within(views.Form(saveBasket, "/save"), b.fields), `</div>`)
	})
	basketChoices = views.Component1("choices", wholeBasket, func(b basket) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			all := []any{`<p>`}
			for _, good := range b.Goods {
				all = append(all, `<label><input type="checkbox" id="`, good.Name, `" value="`, good.Name, `"`, views.Field(ctx, "names", true), `>`, good.Name, `</label>`)
			}
			return fixture.Parts(append(all, `</p>`)...).Render(ctx, w)
		})
	})
	chooseGoods = views.DefineForm[goodsChoice]("choose_goods")
	berlin, _   = time.LoadLocation("Europe/Berlin") // time/tzdata has it
)

func init() {
	saveBasket.Handle(func(b *basket, _ *actors.Turn[basket], in basket) (int, error) { *b = in; return 0, nil })
}

func (b basket) summary() string {
	return fmt.Sprintln(b.Due.UTC().Format("15:04:05"), b.Remark, b.Public, b.Insured, b.Goods)
}

func (b basket) fields(ctx context.Context) templ.Component {
	all := []any{
		`<p><label>Due <input type="datetime-local" min="2026-01-01T00:00"`, views.Field(ctx, "due", b.Due.In(berlin)), `></label></p>`,
		`<p><label>Photo <input id="photo" type="file"`, views.Field(ctx, "photo", nil), `></label>`, views.FieldError("photo"), `</p>`,
		`<p><label>Remark <input id="remark"`, views.Field(ctx, "remark", b.Remark), `></label></p>`,
		`<p><label><input id="public" type="checkbox"`, views.Field(ctx, "public", b.Public), `> Public</label></p>`,
		`<p><select id="delivery" aria-label="Delivery"`, views.Field(ctx, "delivery", nil), views.RerenderOnChange(), `><option>fetch<option>mail</select>`,
		`<button id="update"`, views.Rerender("delivery"), `>Update</button></p>`,
	}
	if views.Was(ctx, "delivery") == "mail" {
		all = append(all, `<p><label><input id="insured" type="checkbox"`, views.Field(ctx, "insured", b.Insured), `> Insured</label></p>`)
	}
	for row, good := range views.Rows(ctx, "goods", b.Goods) {
		all = append(all, `<p class="row"><input type="hidden" name="`, row.Name("id"), `" value="`, good.ID, `">`,
			`<input aria-label="Name" id="`, row.Name("name"), `"`, views.Field(ctx, row.Name("name"), good.Name), `><button`, row.Remove(), `>Remove</button></p>`)
	}
	return fixture.Parts(append(all, `<button id="add"`, views.AddRow("goods"), `>Add</button><button id="save">Save</button>`)...)
}

type basketSite struct {
	*chromiumtest.Page
	t      *testing.T
	rt     *runtime.Runtime
	stored basket
	url    string
}

// withAndWithoutScript runs a test in a page with a stored basket. Its time is the first 02:30 of a night, and has seconds.
func withAndWithoutScript(t *testing.T, test func(t *testing.T, s *basketSite)) {
	for _, hasScript := range []bool{true, false} {
		t.Run(fmt.Sprint("JavaScript=", hasScript), func(t *testing.T) { test(t, openBasket(t, hasScript)) })
	}
}

func openBasket(t *testing.T, hasScript bool) *basketSite {
	s := &basketSite{Page: fixture.InChromium(t), t: t, rt: runtimetest.Open(t, baskets).Runtime}
	s.stored = basket{Due: time.Date(2026, 10, 25, 0, 30, 12, 345e6, time.UTC), Remark: "ring", Public: true, Insured: true}
	s.store(basketGood{1, "flour"}, basketGood{2, "milk"})
	live, err := web.New(s.rt, web.Config{
		Logger: slog.New(slog.DiscardHandler), Files: files.Dir(t.TempDir()), Location: func(*http.Request) *time.Location { return berlin },
	})
	if err != nil {
		t.Fatal(err)
	}
	page := func(*http.Request) (templ.Component, error) {
		return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><title>Basket</title>`, views.Script(), `<body>`, fixture.Within(views.Object(baskets.Ref("a")), basketView)), nil
	}
	choices := func(*http.Request) (templ.Component, error) { // a component inside of a form
		chosen := fixture.Within(chooseGoods.Form("/choices"), func(ctx context.Context) templ.Component {
			return fixture.Parts(fixture.Within(views.Object(baskets.Ref("a")), basketChoices), `<p id="was">`, views.Was(ctx, "names"), `</p>`)
		})
		return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><title>Choices</title>`, views.Script(), `<body>`, chosen), nil
	}
	r := chi.NewRouter()
	r.Use(live.Middleware)
	live.Mount(r)
	r.Get("/", live.Page(page))
	r.Post("/save", web.Action(live, saveBasket, func(*http.Request) (actors.Ref[basket], error) { return baskets.Ref("a"), nil }, web.Answer{Stay: true, Again: page}))
	r.Get("/choices", live.Page(choices))
	refuse := func(http.ResponseWriter, *http.Request, goodsChoice) (int, error) {
		return 0, actors.Reject("no", "No.")
	}
	r.Post("/choices", web.Handle(live, chooseGoods, refuse, web.Answer{Stay: true, Again: choices}))
	ctx, stop := context.WithCancel(context.Background())
	var running sync.WaitGroup
	running.Go(func() { _ = live.Run(ctx) }) // the pages show whether it runs
	server := httptest.NewServer(r)
	t.Cleanup(func() {
		stop()
		running.Wait()
		server.CloseClientConnections()
		server.Close()
	})
	s.url = server.URL
	s.SetJavaScript(hasScript)
	if s.Goto(server.URL); hasScript {
		fixture.Connected(s.Page)
	}
	return s
}

// store changes the goods as another user does.
func (s *basketSite) store(goods ...basketGood) {
	s.t.Helper()
	s.stored.Goods = goods
	if _, err := saveBasket.Ask(s.t.Context(), s.rt, baskets.Ref("a"), s.stored); err != nil {
		s.t.Fatal(err)
	}
}

// press clicks a button, and waits for rows with these ids and names.
func (s *basketSite) press(button, rows string) {
	s.t.Helper()
	s.Click(button)
	fixture.WaitJS(s.Page, basketRows, rows)
	s.WaitFor(`document.readyState === "complete"`)
}

const basketRows = `[...document.querySelectorAll(".row")].map(row => row.children[0]?.value + ":" + row.children[1]?.value).join(" ")`

func (s *basketSite) save(want string) {
	s.t.Helper()
	s.Click("#save")
	s.WaitText("#stored", want)
}

func TestS41_UntouchedFormStoresWhatItShowed(t *testing.T) {
	withAndWithoutScript(t, func(_ *testing.T, s *basketSite) {
		s.press(".row button", "2:milk")
		s.save("00:30:00 ring true false [{2 milk}]")
	})
}

func TestS38_BoxThatASelectRevealsShowsItsValue(t *testing.T) {
	withAndWithoutScript(t, func(_ *testing.T, s *basketSite) {
		s.Click("#public")
		s.Eval(`document.querySelector("#delivery").value = "mail"`, nil)
		s.Click("#update")
		s.WaitFor(`document.querySelector("#insured") && document.readyState === "complete"`)
		s.save("00:30:00 ring false true [{1 flour} {2 milk}]")
	})
}

func TestS38_FileThatIsTooLargeEmptiesNoField(t *testing.T) {
	withAndWithoutScript(t, func(t *testing.T, s *basketSite) {
		s.Type("#remark", " twice")
		s.Eval(`{
			const choice = new DataTransfer()
			choice.items.add(new File([new Uint8Array(12e6)], "large.bin"))
			document.querySelector("#photo").files = choice.files
		}`, nil)
		s.Click("#save")
		s.WaitText("[data-ls-error]", "This file is too large. The limit is 1 MB.")
		s.WaitFor(`document.readyState === "complete"`)
		remark, alert := "ring twice", ""
		if !s.Bool("window.Lockstep") {
			remark, alert = "ring", "A file was refused, and the fields after it could not be read. Please enter your changes there again."
		}
		fixture.WantJS(t, s.Page, `document.querySelector("[data-ls-outcome]")?.textContent ?? ""`, alert)
		s.Eval(`document.querySelector("#photo").value = ""`, nil)
		s.save("00:30:00 " + remark + " true false [{1 flour} {2 milk}]")
	})
}

func TestS39_AddedRowsHaveNoItem(t *testing.T) {
	withAndWithoutScript(t, func(_ *testing.T, s *basketSite) {
		s.press(".row + .row button", "1:flour")
		s.press("#add", "1:flour 0:")
		s.Type(".row + .row input[id]", "sugar")
		s.press("#add", "1:flour 0:sugar 0:")
		s.store(basketGood{3, "eggs"}, basketGood{1, "flour"})
		s.press(".row:last-of-type button", "1:flour 0:sugar")
		s.save("00:30:00 ring true false [{1 flour} {0 sugar}]")
	})
}

func TestS39_EntryStaysWithItsItemInUpdates(t *testing.T) {
	s := openBasket(t, true)
	s.Type(".row input[id]", "!")
	s.Type(".row + .row input[id]", " 2")
	s.store(basketGood{2, "milk"}, basketGood{3, "eggs"}, basketGood{1, "flour"})
	fixture.WaitJS(s.Page, basketRows, "2:milk 2 3:eggs 1:flour!")
	s.store(basketGood{3, "eggs"}, basketGood{4, "tea"}, basketGood{2, "milk"})
	fixture.WaitJS(s.Page, basketRows, "3:eggs 4:tea 2:milk 2")
	s.Keys("%")
	s.save("00:30:00 ring true false [{3 eggs} {4 tea} {2 milk 2%}]")
	s.Quiet()
}

func TestS38_BoxFromAnUpdateStaysUnchecked(t *testing.T) {
	s := openBasket(t, true)
	s.Goto(s.url + "/choices")
	fixture.Connected(s.Page)
	s.Click("#flour")
	s.store(basketGood{3, "eggs"}, basketGood{1, "flour"}, basketGood{2, "milk"}, basketGood{4, "tea"})
	s.WaitFor(`document.querySelector("#tea")`)
	s.Click("#eggs")
	s.Eval(`void setTimeout(() => document.querySelector("form").submit())`, nil) // without the client, so that the page has only what the server renders
	s.WaitText("#was", "milk")
	fixture.WantJS(t, s.Page, `[...document.querySelectorAll(":checked")].map(box => box.value).join()`, "milk,tea")
}

// Two goods with one id are known by all their fields, and not by the id.
func TestS39_EntryStaysWithItsItemIfTheKeyChanges(t *testing.T) {
	s := openBasket(t, true)
	s.Type(".row + .row input[id]", "!")
	s.store(basketGood{2, "milk"}, basketGood{3, "eggs"}, basketGood{3, "tea"})
	fixture.WaitJS(s.Page, basketRows, "2:milk! 3:eggs 3:tea")
}

func TestS39_EntryStaysWithItsItemIfAnUpdateOvertakesAnAnswer(t *testing.T) {
	s := openBasket(t, true)
	s.Type(".row input[id]", "!")
	s.Eval(`{
		const send = fetch
		window.fetch = (...request) => send(...request).then((answer) => new Promise((resolve) => window.release = () => resolve(answer)))
	}`, nil)
	s.Click("#add")
	s.WaitFor(`window.release`)
	s.store(basketGood{3, "eggs"}, basketGood{2, "milk"}, basketGood{1, "flour"})
	fixture.WaitJS(s.Page, basketRows, "3:eggs 2:milk 1:flour!")
	s.Type(".row input[id]", "?")
	s.Type(".row + .row + .row input[id]", "!")
	s.Eval(`release()`, nil)
	s.WaitFor(`document.querySelector("[data-ls-reshaped]")`)
	fixture.WantJS(t, s.Page, basketRows, "1:flour!! 2:milk 0:")
}

// rowsForm returns a form with a row for each item. In row, # stands for the index and @ for the item.
func rowsForm(row string, items ...string) string {
	var keys []string
	var rows strings.Builder
	for i, item := range items {
		keys = append(keys, fmt.Sprintf("%d..%s", i, item))
		rows.WriteString(strings.NewReplacer("#", fmt.Sprint(i), "@", item).Replace(row))
	}
	return fmt.Sprintf(`<form data-ls-form="f" data-ls-record="f.">%s<input type="hidden" name="_ls_shown" value='{"lists":{"rows":{"strict":true,"rows":"%s"}}}'></form>`,
		rows.String(), strings.Join(keys, " "))
}

// openRows opens a component. The function that it returns updates the component, and waits until the page shows that.
func openRows(t *testing.T, inner string) (*chromiumtest.Page, func(inner string)) {
	st := fixture.NewStub(t, fixture.Scope("A", "1", `<div data-ls="k">`+inner+`</div>`)+fixture.FenceScope)
	p := st.Visit()
	return p, func(inner string) {
		st.Live("A", "2", "k", `<div data-ls="k">`+inner+`</div>`)
		st.Fence(p)
	}
}

func TestS39_ChosenRadioButtonStaysWithItsItem(t *testing.T) {
	const row = `<p><input type="radio" name="rows.#.size" value="S" checked><input type="radio" class="@" name="rows.#.size" value="L"></p>`
	p, update := openRows(t, rowsForm(row, "tea", "milk"))
	p.Click(".tea")
	p.Click(".milk")
	fixture.Watch(p, "form")
	update(rowsForm(row, "eggs", "tea"))
	fixture.WantJS(t, p, `[...document.querySelectorAll(":checked")].map((button) => button.value)`, "S,L")
	fixture.WantJS(t, p, `changes.includes("conflict")`, "false")
}

func TestS39_EntryStaysWithItsItemInAFormThatIsShownTwice(t *testing.T) {
	const row = `<p><input name="rows.#.name" value="@"></p>`
	p, update := openRows(t, strings.Repeat(rowsForm(row, "tea", "milk"), 2))
	p.Type("form [value=tea]", "1")
	p.Type("form + form [value=milk]", "2")
	update(strings.Repeat(rowsForm(row, "milk", "tea"), 2))
	fixture.WantJS(t, p, noteValues, "milk,tea1,milk2,tea")
}

func TestS39_ErrorStaysWithItsItemInUpdates(t *testing.T) {
	const row = `<p><input name="rows.#.name" value="@"><span data-ls-error="rows.#.name"></span></p>`
	p, update := openRows(t, rowsForm(row, "tea", "milk"))
	p.Eval(`document.querySelector("span").textContent = "Sold out."`, nil)
	update(rowsForm(row, "eggs", "milk", "tea"))
	fixture.WantJS(t, p, `[...document.querySelectorAll("span")].map((place) => place.textContent)`, ",,Sold out.")
	fixture.WantJS(t, p, `[...document.querySelectorAll("[aria-invalid]")].map((field) => field.value)`, "tea")
}
