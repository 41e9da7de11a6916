package forms_test

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"sync"
	"testing"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// lockForms has further contents of the contact's form, by name.
var lockForms = map[string]func(ctx context.Context, c fixture.Contact) []any{
	"two": func(ctx context.Context, c fixture.Contact) (all []any) { // the user can choose up to two teams
		chosen := c.Teams
		if views.Was(ctx, "name") != "" {
			chosen = views.WasAll(ctx, "teams")
		}
		for _, team := range []string{"a", "b", "c"} {
			all = append(all, `<input type="checkbox" aria-label="Team" data-ls-rerender id="team-`, team, `" value="`, team, `"`,
				views.Field(ctx, "teams", c.Teams), templ.Attributes{"disabled": len(chosen) >= 2 && !slices.Contains(chosen, team)}, `>`)
		}
		return append(all, views.FieldError("teams"))
	},
	"readonly": func(ctx context.Context, c fixture.Contact) (all []any) { // an owner's first phone is readonly
		for row, phone := range views.Rows(ctx, "phones", c.Phones) {
			all = append(all, `<input class="phone" aria-label="Number"`, views.Field(ctx, row.Name("number"), phone.Number),
				templ.Attributes{"readonly": c.Role == "o" && row.Name("number") == "phones.0.number"}, `>`, views.FieldError(row.Name("number")))
		}
		return all
	},
	"stored": func(ctx context.Context, c fixture.Contact) (all []any) { // only the stored teams have a box
		for _, team := range c.Teams {
			all = append(all, `<input type="checkbox" aria-label="Team" id="team-`, team, `" value="`, team, `"`, views.Field(ctx, "teams", c.Teams), `>`)
		}
		return all
	},
	"filter": func(ctx context.Context, c fixture.Contact) (all []any) { // readers and owners are shown different phones
		for row, phone := range views.Rows(ctx, "phones", c.Phones) {
			if (phone.Number == "2") == (c.Role == "o") {
				all = append(all, `<input class="phone" aria-label="Number"`, views.Field(ctx, row.Name("number"), phone.Number), `>`,
					views.FieldError(row.Name("number")))
			}
		}
		return append(all, views.FieldError("phones"))
	},
}

func lockForm(name string, c fixture.Contact, action string) templ.Component {
	return fixture.Within(views.Form(fixture.EditContact, action, views.FormAttrs(templ.Attributes{"id": "edit"})), func(ctx context.Context) templ.Component {
		return fixture.Parts(slices.Concat([]any{`<input aria-label="Name" id="f-name"`, views.Field(ctx, "name", c.Name), `>`},
			lockForms[name](ctx, c), []any{`<button id="save">Save</button>`})...)
	})
}

var lockViews = func() map[string]templ.Component {
	all := map[string]templ.Component{}
	for name := range lockForms {
		all[name] = views.Component1("lock_"+name, fixture.WholeCard, func(c fixture.ContactCard) templ.Component {
			return fixture.Parts(`<div><i id="commits">`, c.Commits, `</i>`, lockForm(name, c.Contact, "/live/"+name), `</div>`)
		})
	}
	return all
}()

// withLockSite serves each of lockForms at /live/NAME and /plain/NAME.
func withLockSite(t *testing.T, test func(t *testing.T, s fixture.EditSite, p fixture.Window)) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		p.BeforeEveryPage("{" + fixture.EditProbes + "}")
		s := fixture.EditSite{Site: &fixture.Site{T: t, Runtime: runtimetest.Open(t, fixture.ContactCards).Runtime}}
		live, err := web.New(s.Runtime, web.Config{Logger: slog.New(slog.DiscardHandler), Identify: func(*http.Request) web.Identity { return web.Identity{} }})
		if err != nil {
			t.Fatal(err)
		}
		page := func(r *http.Request) (templ.Component, error) {
			card, err := fixture.TheCard.Snapshot(r.Context(), s.Runtime)
			body := lockViews[chi.URLParam(r, "name")]
			if chi.URLParam(r, "kind") == "plain" {
				body = lockForm(chi.URLParam(r, "name"), card.Contact, r.URL.Path)
			}
			return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><head><title>Contact</title><link rel="icon" href="/lockstep/none">`, views.Script(),
				`</head><body>`, views.Flash(), fixture.Within(views.Object(fixture.TheCard), body), `</body></html>`), err
		}
		target := func(*http.Request) (actors.Ref[fixture.ContactCard], error) { return fixture.TheCard, nil }
		r := chi.NewRouter()
		r.Use(s.Middleware, live.Middleware)
		live.Mount(r)
		r.Get("/{kind:live|plain}/{name}", live.Page(page))
		r.Post("/{kind:live|plain}/{name}", web.Action(live, fixture.EditContact, target, web.Answer{Stay: true, Again: page}))
		ctx, stop := context.WithCancel(context.Background())
		var running sync.WaitGroup
		running.Go(func() { _ = live.Run(ctx) }) // the pages show whether it runs
		srv := httptest.NewServer(r)
		t.Cleanup(func() {
			stop()
			running.Wait()
			srv.CloseClientConnections()
			srv.Close()
		})
		s.URL, s.Live = srv.URL, live
		test(t, s, p)
	})
}

// trySaving presses Save up to a number of times, and reports whether a submit was accepted.
func trySaving(t *testing.T, p fixture.Window, tries int) bool {
	t.Helper()
	for range tries {
		p.Click("#save")
		p.WaitFor(`outcomes.length && !edit.ariaBusy`)
		if p.String(`outcomes.splice(0).join()`) == "accepted" {
			return true
		}
		t.Logf("refused: %s; conflicts: %s", p.String(`[...edit.querySelectorAll("[data-ls-error],[data-ls-outcome]")].map(e => e.textContent).join("")`),
			p.String(fixture.ShownConflicts))
	}
	return false
}

func TestE1_UntickedBoxIsRemovedIfAnotherEntryThenDisablesIt(t *testing.T) {
	withLockSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for _, path := range []string{"/plain/two", "/live/two"} {
			s.Change(func(c *fixture.Contact) { c.Teams = []string{"a", "b"} })
			s.Load(p, path)
			p.Click("#team-a")
			p.WaitFor(`!document.querySelector("#team-c").disabled`)
			p.Click("#team-c")
			p.WaitFor(`document.querySelector("#team-a").disabled`)
			fixture.WantJS(t, p, tickedTeams, "b,c")
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(teamsAre("b", "c"))
		}
	})
}

func TestE1_UntickedBoxDoesNotStayUnseenIfAnUpdateDisablesIt(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live")
		s.PushChange(p, func(c *fixture.Contact) { c.Role, c.Teams = "w", []string{"a", "board"} })
		p.Click("#team-board")
		s.PushChange(p, func(c *fixture.Contact) { c.Role = "r" })
		fixture.WantJS(t, p, tickedTeams, "a")
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(teamsAre("a"))
	})
}

func TestE4_FormCanBeSavedAfterAnUpdateHasMadeAnEditedCellReadonly(t *testing.T) {
	withLockSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live/readonly")
		fixture.Retype(p, ".phone", "7")
		fixture.Retype(p, "#f-name", "Mine")
		s.PushChange(p, func(c *fixture.Contact) { c.Role = "o" })
		if !trySaving(t, p, 3) {
			t.Errorf("the name cannot be saved, and the user cannot correct the cell: %s", p.String(`edit.querySelector(".phone").outerHTML + edit.querySelector(".phone").value`))
		}
	})
}

func TestE2_TextsOfOneNameStayIfAnUpdateChangesTheirNumber(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		const aliases = `[...edit.querySelectorAll(".alias")].map(e => e.value).join()`
		for _, tc := range []struct {
			field  string
			theirs []string
		}{
			{".alias", []string{"New", "An", "Annie"}},
			{".alias", []string{"An", "Annie", "New"}},
			{".alias + .alias", []string{"Annie"}},
		} {
			s.Start(p, "/live")
			fixture.Retype(p, tc.field, "Mine")
			mine := p.String(aliases)
			s.PushChange(p, func(c *fixture.Contact) { c.Aliases = tc.theirs })
			if p.String(fixture.ShownConflicts) != "" {
				fixture.ChooseInConflict(p, "aliases", "mine")
			}
			trySaving(t, p, 1)
			got := s.Card().Contact.Aliases
			if !slices.Contains(got, "Mine") || len(slices.Compact(slices.Sorted(slices.Values(got)))) != len(got) {
				t.Errorf("the user had %s, another has saved %v, and %v is stored", mine, tc.theirs, got)
			}
		}
	})
}

func TestE4_ChoiceThatWasEnabledWhileTheUserWasAwayCanBeSavedAfterBack(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for _, path := range []string{"/plain", "/bare"} {
			s.Start(p, path)
			p.Click("#team-b")
			p.Click("#away")
			p.WaitFor(`document.title === "/other"`)
			s.Change(func(c *fixture.Contact) { c.Role = "w" })
			p.Eval(fixture.GoBack, nil)
			p.WaitFor(`document.querySelector("#team-board:enabled") && document.querySelector("#team-b").checked`)
			p.Click("#team-board")
			if !trySaving(t, p, 1) {
				t.Errorf("%s: an enabled box is refused; further tries are accepted: %v", path, trySaving(t, p, 2))
			}
		}
	})
}

func TestE4_ChoiceThatTheOwnSaveEnablesCanBeSaved(t *testing.T) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live")
		stored, answer := s.HoldAnswers()
		p.Eval(`(e => { e.value = "w"; e.dispatchEvent(new Event("input", {bubbles: true})) })(document.querySelector("#f-role"))`, nil)
		p.Click("#team-b")
		p.Click("#save")
		stored()
		s.AwaitPush(p)
		p.Click("#team-board")
		s.InterceptWith(nil)
		answer()
		fixture.WantOutcomes(t, p, "accepted")
		p.WaitFor(`!edit.ariaBusy`)
		fixture.WantJS(t, p, tickedTeams, "a,b,board")
		if !trySaving(t, p, 1) {
			t.Errorf("an enabled box is refused; further tries are accepted: %v", trySaving(t, p, 2))
		}
	})
}

func TestE1_EditedRowIsSavedIfAnUpdateHidesItAndTheRenderingAgainFails(t *testing.T) {
	withLockSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live/filter")
		fixture.Retype(p, ".phone", "7")
		failed := make(chan struct{}, 10)
		s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
			if r.Method != http.MethodPost {
				next.ServeHTTP(w, r)
				return
			}
			http.Error(w, "", http.StatusBadGateway)
			failed <- struct{}{}
		})
		s.PushChange(p, func(c *fixture.Contact) { c.Role = "o" })
		<-failed
		s.InterceptWith(nil)
		fixture.WantJS(t, p, shownRows, "7")
		trySaving(t, p, 3)
		s.WantStored(func(c *fixture.Contact) { c.Role, c.Phones = "o", []fixture.ContactPhone{{Number: "7"}, {Number: "2"}} })
	})
}

func TestE2_GroupWithOneBoxIsOneField(t *testing.T) {
	withLockSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live/stored")
		p.Click("#team-a")
		s.PushChange(p, teamsAre("a", "new"))
		fixture.ChooseInConflict(p, "teams", "mine")
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(teamsAre())
	})
}
