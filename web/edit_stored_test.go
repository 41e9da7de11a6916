package web_test

import (
	"cmp"
	"context"
	"database/sql"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"sync"
	"testing"
	"testing/synctest"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

var (
	storedPatron = livequery.New("stored_patron", func(ctx context.Context, tx *sql.Tx, _ struct{}) (patron, error) {
		return readPatron(tx.QueryRowContext(ctx, selectPatron))
	}, "memos")
	autosavedPatron = views.Component1("autosaved_patron", storedPatron, func(p patron) templ.Component {
		return markup("<div><output>", summaryOfPatron(p), "</output>",
			formAround(editPatron.Form("/save", views.FormAutosaves()), p, func(w *editTemplate, p patron) {
				w.field(`<input @>`, "email", p.Email)
				loanRows(true)(w, p)
			}), "</div>")
	})
)

const selectPatron = "SELECT body FROM memos"

func readPatron(row *sql.Row) (p patron, err error) {
	var text []byte
	if err := row.Scan(&text); err != nil {
		return p, err
	}
	return p, json.Unmarshal(text, &p)
}

func summaryOfPatron(p patron) string {
	var text strings.Builder
	text.WriteString(p.Email)
	for _, loan := range p.Loans {
		fmt.Fprintf(&text, " %d:%s", loan.ID, loan.Title)
	}
	return text.String()
}

// patronTable has one patron in a database, and a live form that a web.Write saves.
type patronTable struct {
	http.Handler
	live *web.Live
	db   *memoDatabase
}

// openPatronTable stores a patron with loanA and loanB. The function of its Write reads the patron, calls change, and stores the result.
func openPatronTable(t *testing.T, change func(e patronEdit, p *patron) error) patronTable {
	db := openMemoDatabase(t, "sqlite", false)
	text, _ := json.Marshal(withLoans(loanA, loanB))
	_, err := db.Exec("INSERT INTO memos VALUES ($1)", text)
	mustWork(t, err)
	live := db.process(t, func(cfg *runtime.Config) { cfg.Types = append(cfg.Types, storedPatron) }).live(t)
	mux := http.NewServeMux()
	show := func(*http.Request) (templ.Component, error) {
		return withClient(withChild(views.Object(storedPatron.With(struct{}{})), autosavedPatron)), nil
	}
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.Handle("GET /{$}", live.Page(show))
	mux.Handle("POST /save", web.WriteCommand(live, editPatron, func(r *http.Request, tx *sql.Tx, e patronEdit) error {
		p, err := readPatron(tx.QueryRowContext(r.Context(), selectPatron))
		if err != nil {
			return err
		}
		if err := change(e, &p); err != nil {
			return err
		}
		text, _ := json.Marshal(p)
		_, err = tx.ExecContext(r.Context(), "UPDATE memos SET body = $1", text)
		return err
	}, web.Answer{Stay: true, Again: show}))
	return patronTable{mux, live, db}
}

func (s patronTable) want(t *testing.T, summary string) {
	t.Helper()
	p, err := readPatron(s.db.QueryRow(selectPatron))
	mustWork(t, err)
	if got := summaryOfPatron(p); got != summary {
		t.Errorf("stored: %q, want %q", got, summary)
	}
}

// frozenPage returns a page that gets no updates, so that its tokens can only come from answers.
func (s patronTable) frozenPage(t *testing.T) *webtest.Page {
	page := webtest.Serve(t, s.live, s).Visitor().Get("/")
	page.Freeze()
	return page
}

// tidyPatron lower-cases the address, and gives ids to new rows.
func tidyPatron(e patronEdit, p *patron) error {
	err := e.Apply(p)
	p.Email = strings.ToLower(p.Email)
	for i := range p.Loans {
		p.Loans[i].ID = cmp.Or(p.Loans[i].ID, 100+i)
	}
	return err
}

func wantSave(t *testing.T, page *webtest.Page, name, value string, status int) {
	t.Helper()
	if a := page.Submit("form", url.Values{name: {value}}); a.Status != status {
		t.Fatalf("the save of %q has status %d, want %d: %s", value, a.Status, status, a.Text)
	}
}

// runInBubble runs a subtest in which a frozen page does not take real time to wait for its commits.
func runInBubble(t *testing.T, name string, test func(t *testing.T)) {
	t.Run(name, func(t *testing.T) { synctest.Test(t, test) })
}

func TestE3_ChangeOfTheHandlerIsNoConflict(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := openPatronTable(t, tidyPatron)
		page := s.frozenPage(t)
		wantSave(t, page, "email", "Ada@", http.StatusOK)
		wantSave(t, page, "email", "Ada@Example", http.StatusOK)
		s.want(t, "ada@example 7:A 8:B")

		_, err := s.db.Exec("UPDATE memos SET body = replace(body, 'ada@example', 'Ada@Example')") // another person stores what the user has sent
		mustWork(t, err)
		wantSave(t, page, "email", "Ada@Example.org", http.StatusUnprocessableEntity)
	})
}

// The next edit must neither reach another item, nor undo what the user has not seen.
func TestE3_OwnSaveOfAListIsAConflictOnlyInACellThatTheHandlerHasChanged(t *testing.T) {
	for name, c := range map[string]struct {
		change func(loans []patronLoan)
		status int
		stored string
	}{
		"closed field": {func(l []patronLoan) { l[0].Cost++ }, http.StatusOK, " 7:Z2 8:B"},
		"other row":    {func(l []patronLoan) { l[1].Title = "b" }, http.StatusOK, " 7:Z2 8:b"},
		"entry":        {func(l []patronLoan) { l[0].Title = "z" }, http.StatusUnprocessableEntity, " 7:z 8:B"},
		"order":        {slices.Reverse[[]patronLoan], http.StatusOK, " 7:Z2 8:B"},
		"ids":          {func(l []patronLoan) { l[0].ID, l[1].ID = l[1].ID, l[0].ID }, http.StatusUnprocessableEntity, " 8:Z 7:B"},
	} {
		runInBubble(t, name, func(t *testing.T) {
			s := openPatronTable(t, func(e patronEdit, p *patron) error {
				err := e.Apply(p)
				c.change(p.Loans)
				return err
			})
			page := s.frozenPage(t)
			wantSave(t, page, "loans.0.title", "Z", http.StatusOK)
			wantSave(t, page, "loans.0.title", "Z2", c.status)
			s.want(t, c.stored)
		})
	}
}

// The lock around a record in memory ends with the function of a Handle, so the record can have the next person's save by then.
func TestE3_LaterSaveOfASharedRecordIsAConflict(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada"}, nameAndEmail)
	s.post = web.HandleCommand(s.live, editPatron, func(_ http.ResponseWriter, _ *http.Request, e patronEdit) (err error) {
		s.change(func(p *patron) { err = e.Apply(p) })
		s.change(func(p *patron) { p.Name = "Theirs" })
		return err
	}, s.answer)
	tab := s.open()
	tab.set("name", "Mine").submitByScript(http.StatusOK)
	tab.set("name", "Mine again").submitByScript(http.StatusUnprocessableEntity)
}

func TestE3_RecordThatIsNotStoredDoesNotMakeTheTokens(t *testing.T) {
	spoil := func(e patronEdit, p patron) {
		_ = e.Apply(&p)
		p.Email = "not stored"
	}
	for name, change := range map[string]func(e patronEdit, p *patron) error{
		"copy before": func(e patronEdit, p *patron) error { spoil(e, *p); return e.Apply(p) },
		"copy after":  func(e patronEdit, p *patron) error { defer spoil(e, *p); return e.Apply(p) },
		"other goroutine": func(e patronEdit, p *patron) error {
			before := *p
			var wg sync.WaitGroup
			wg.Go(func() { spoil(e, before) })
			wg.Wait()
			p.Email = e.Value().Email
			return nil
		},
	} {
		runInBubble(t, name, func(t *testing.T) {
			page := openPatronTable(t, change).frozenPage(t)
			wantSave(t, page, "email", "one", http.StatusOK)
			wantSave(t, page, "email", "two", http.StatusOK)
		})
	}
}

func TestE3_AutosaveThatTheHandlerChangesIsNoConflict(t *testing.T) {
	s := openPatronTable(t, tidyPatron)
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(serve(t, s.live, s).URL)
	p.Eval(`window.conflicts = 0; new MutationObserver(() => conflicts += !!document.querySelector("[data-ls-conflict]"))
		.observe(document, {subtree: true, childList: true})`, nil)
	wantSaved := func(summary string) {
		t.Helper()
		p.WaitFor(fmt.Sprintf(`conflicts || document.querySelector("output").textContent === %q && !document.forms[0].ariaBusy`, summary))
		if p.Bool("conflicts") {
			t.Fatalf("the page has shown a conflict: %s", p.Text("form"))
		}
		s.want(t, summary)
	}
	p.Type("[name=email]", "Ada@")
	wantSaved("ada@ 7:A 8:B")
	p.Keys("Example")
	wantSaved("ada@example 7:A 8:B")

	p.Click(`[value="add:loans"]`)
	p.WaitFor(`document.querySelector("[name='loans.2.title']")`)
	p.Type(`[name="loans.2.title"]`, "C")
	wantSaved("ada@example 7:A 8:B 102:C")
	p.Keys("D")
	wantSaved("ada@example 7:A 8:B 102:CD")
}

func TestE3_AutosaveGoesOnIfItsNewRowArrivesBeforeItsAnswer(t *testing.T) {
	s := openPatronTable(t, tidyPatron)
	p := chromiumtest.Open(t).Visitor(t)
	p.Goto(serve(t, s.live, s).URL)
	p.Click(`[value="add:loans"]`)
	p.WaitFor(`document.querySelector("[name='loans.2.title']")`)
	p.Eval(`{
		const real = fetch, gate = new Promise((resolve) => window.release = resolve);
		window.fetch = async (url, options) => {
			const response = await real(url, options);
			if (!new URLSearchParams(options.body).has("ls:render")) await gate;
			return response;
		};
	}`, nil)
	p.Type(`[name="loans.2.title"]`, "C")
	p.WaitFor(`JSON.parse(document.forms[0]._ls_shown.value).lists.loans.items === 3`)
	p.Keys("D")
	p.Eval(`void release()`, nil)
	p.WaitFor(`document.querySelector("output").textContent.endsWith("102:CD")`)
	s.want(t, " 7:A 8:B 102:CD")
}
