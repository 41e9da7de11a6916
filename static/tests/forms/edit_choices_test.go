package forms_test

import (
	"context"
	"log/slog"
	"net/http"
	"net/http/httptest"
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

// smallContactForm has a multiple select, and phones with a choice that only writers have.
func smallContactForm(c fixture.Contact, action string, opts ...views.FormOption) templ.Component {
	form := views.Form(fixture.EditContact, action, append(opts, views.FormAttrs(templ.Attributes{"id": "edit"}))...)
	return fixture.Within(form, func(ctx context.Context) templ.Component {
		all := []any{`<input aria-label="Name" id="f-name"`, views.Field(ctx, "name", c.Name), `>`, views.FieldError("name"),
			`<select aria-label="Role" id="f-role"`, views.Field(ctx, "role", c.Role), `><option>r</option><option>w</option></select>`}
		for _, team := range []string{"a", "b", "c", "board"} {
			all = append(all, `<input type="checkbox" aria-label="Team" id="team-`, team, `" value="`, team, `"`, views.Field(ctx, "teams", c.Teams),
				templ.Attributes{"disabled": team == "board" && c.Role != "w"}, `>`)
		}
		all = append(all, views.FieldError("teams"), `<select multiple aria-label="Aliases" id="f-aliases"`, views.Field(ctx, "aliases", c.Aliases),
			`><option>An</option><option>Annie</option><option id="mine">Mine</option><option>Theirs</option></select>`)
		for row, phone := range views.Rows(ctx, "phones", c.Phones) {
			all = append(all, `<select class="phone" aria-label="Number"`, views.Field(ctx, row.Name("number"), phone.Number),
				`><option>1</option><option>2</option><option>3</option><option`, templ.Attributes{"disabled": c.Role != "w"}, `>4</option></select>`)
		}
		return fixture.Parts(append(all, `<button id="save">Save</button>`)...)
	})
}

var (
	smallContactView = views.Component1("small_contact", fixture.WholeCard, func(c fixture.ContactCard) templ.Component {
		return fixture.Parts(`<div><i id="commits">`, c.Commits, `</i>`, smallContactForm(c.Contact, "/live/small"), `</div>`)
	})
	savingContactView = views.Component1("saving_contact", fixture.WholeCard, func(c fixture.ContactCard) templ.Component {
		return fixture.Parts(`<div><i id="commits">`, c.Commits, `</i>`, smallContactForm(c.Contact, "/live/saving", views.FormAutosaves()), `</div>`)
	})
)

// withOtherEditSite serves forms with the action "" at /tabs, /beside, /saving and /based/page, and further components below /live.
func withOtherEditSite(t *testing.T, test func(t *testing.T, s fixture.EditSite, p fixture.Window)) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		p.BeforeEveryPage("{" + fixture.EditProbes + "}")
		s := fixture.EditSite{Site: &fixture.Site{T: t, Runtime: runtimetest.Open(t, fixture.ContactCards).Runtime}}
		live, err := web.New(s.Runtime, web.Config{Logger: slog.New(slog.DiscardHandler), Identify: func(*http.Request) web.Identity { return web.Identity{} }})
		if err != nil {
			t.Fatal(err)
		}
		page := func(r *http.Request) (templ.Component, error) {
			card, err := fixture.TheCard.Snapshot(r.Context(), s.Runtime)
			var head string
			var inRoot, beside any = "", ""
			switch web.PageURL(r).Path {
			case "/tabs":
				inRoot = fixture.Within(views.Object(fixture.TheCard), fixture.ContactForm(card.Contact, ""))
			case "/beside":
				beside = fixture.Within(views.Object(fixture.TheCard), smallContactForm(card.Contact, ""))
			case "/saving":
				beside = fixture.Within(views.Object(fixture.TheCard), smallContactForm(card.Contact, "", views.FormAutosaves()))
			case "/based/page":
				head, inRoot = `<base href="/">`, fixture.Within(views.Object(fixture.TheCard), fixture.ContactForm(card.Contact, "save"))
			case "/live/small":
				inRoot = fixture.Within(views.Object(fixture.TheCard), smallContactView)
			case "/live/saving":
				inRoot = fixture.Within(views.Object(fixture.TheCard), savingContactView)
			}
			return fixture.Parts(`<!doctype html><html lang="en" data-ls-merge="false"><head>`, head, `<title>Contact</title><link rel="icon" href="/lockstep/none">`, views.Script(),
				`</head><body>`, views.Flash(), `<main data-ls-visit><a id="tab" href="?tab=2">Tab</a><b id="shown">`, web.PageURL(r).Query().Get("tab"), `</b>`,
				inRoot, `</main>`, beside, `</body></html>`), err
		}
		target := func(*http.Request) (actors.Ref[fixture.ContactCard], error) { return fixture.TheCard, nil }
		r := chi.NewRouter()
		r.Use(s.Middleware, live.Middleware)
		live.Mount(r)
		for _, path := range []string{"/tabs", "/beside", "/saving", "/based/page", "/save", "/live/small", "/live/saving"} {
			r.Get(path, live.Page(page))
			r.Post(path, web.Action(live, fixture.EditContact, target, web.Answer{Stay: true, Again: page}))
		}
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

// wantAccepted saves a form. After a refusal, it reports what the user sees and what further tries do.
func wantAccepted(t *testing.T, p fixture.Window) {
	t.Helper()
	for try := 1; try <= 3; try++ {
		p.Click("#save")
		p.WaitFor(`outcomes.length && !edit.ariaBusy`)
		if p.String(`outcomes.splice(0).join()`) == "accepted" {
			return
		}
		t.Errorf("try %d is refused: %s; conflicts: %s", try,
			p.String(`[...edit.querySelectorAll("[data-ls-error],[data-ls-outcome]")].map(e => e.textContent).join("")`), p.String(fixture.ShownConflicts))
	}
}

func openTab(p fixture.Window) {
	p.Click("#tab")
	p.WaitFor(`shown.textContent === "2" && location.search === "?tab=2"`)
}

func TestE4_EmptyActionWorksAfterTheAddressHasChanged(t *testing.T) {
	for name, steps := range map[string]func(s fixture.EditSite, p fixture.Window){
		"an entry in a text": func(s fixture.EditSite, p fixture.Window) {
			s.Start(p, "/tabs")
			fixture.Retype(p, "#f-name", "Mine")
			openTab(p)
		},
		"an entry in a row": func(s fixture.EditSite, p fixture.Window) {
			s.Start(p, "/tabs")
			fixture.Retype(p, ".phone", "7")
			openTab(p)
		},
		"an added row": func(s fixture.EditSite, p fixture.Window) {
			s.Start(p, "/tabs")
			p.Click("#add-tag")
			p.WaitFor(`edit.querySelectorAll(".tag").length === 2`)
			openTab(p)
			fixture.Retype(p, "#f-name", "Mine")
		},
		"a form beside the root": func(s fixture.EditSite, p fixture.Window) {
			s.Start(p, "/beside")
			openTab(p)
			fixture.Retype(p, "#f-name", "Mine")
		},
		"replaceState": func(s fixture.EditSite, p fixture.Window) {
			s.Start(p, "/beside?utm_source=mail")
			p.Eval(`history.replaceState(history.state, "", "/beside")`, nil)
			fixture.Retype(p, "#f-name", "Mine")
		},
	} {
		t.Run(name, func(t *testing.T) {
			withOtherEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
				steps(s, p)
				wantAccepted(t, p)
			})
		})
	}
}

func TestE4_AutosaveWithAnEmptyActionWorksAfterAFilter(t *testing.T) {
	withOtherEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/saving")
		openTab(p)
		for _, box := range []string{"#team-b", "#team-c"} {
			p.Click(box)
			fixture.WantOutcomes(t, p, "accepted")
			p.WaitFor(`!edit.ariaBusy`)
		}
		s.WantStored(teamsAre("a", "b", "c"))
	})
}

func TestE2_MultipleSelectIsOneField(t *testing.T) {
	withOtherEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live/small")
		p.Eval(`mine.selected = true; mine.parentElement.dispatchEvent(new Event("input", {bubbles: true}))`, nil)
		s.PushChange(p, func(c *fixture.Contact) { c.Aliases = []string{"Theirs"} })
		fixture.ChooseInConflict(p, "aliases", "mine")
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(func(c *fixture.Contact) { c.Aliases = []string{"An", "Annie", "Mine"} })
	})
}

func TestE4_ChoiceThatAnUpdateEnablesCanBeSaved(t *testing.T) {
	t.Run("after an added row", func(t *testing.T) {
		withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
			s.Start(p, "/live")
			p.Click("#add-tag")
			p.WaitFor(`edit.querySelectorAll(".tag").length === 2`)
			s.PushChange(p, func(c *fixture.Contact) { c.Role = "w" })
			p.WaitFor(`!document.querySelector("#team-board").disabled`)
			p.Click("#team-board")
			wantAccepted(t, p)
		})
	})
	t.Run("in a row", func(t *testing.T) {
		withOtherEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
			choose := func(row, number string) {
				p.Eval(`(e => { e.value = "`+number+`"; e.dispatchEvent(new Event("input", {bubbles: true})) })(edit.querySelectorAll(".phone")[`+row+`])`, nil)
			}
			s.Start(p, "/live/small")
			choose("0", "3")
			s.PushChange(p, func(c *fixture.Contact) { c.Role = "w" })
			fixture.WantJS(t, p, `edit.querySelectorAll(".phone option:disabled").length`, "0")
			choose("1", "4")
			wantAccepted(t, p)
		})
	})
}

func TestE6_SavedGroupOfAnAutosaveFollowsUpdates(t *testing.T) {
	withOtherEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/live/saving")
		p.Click("#team-b")
		fixture.WantOutcomes(t, p, "accepted")
		s.AwaitPush(p)
		p.WaitFor(`!edit.ariaBusy`)
		s.PushChange(p, teamsAre("b", "c"))
		fixture.WantJS(t, p, tickedTeams, "b,c")
		fixture.WantJS(t, p, `conflictsSeen`, "")
	})
}

func TestE4_FormWhoseActionLeadsElsewhereIsSavedTheSecondTime(t *testing.T) {
	withOtherEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		s.Start(p, "/based/page")
		fixture.Retype(p, "#f-name", "Mine")
		fixture.SaveEdit(t, p, "refused")
		p.WaitFor(`!edit.ariaBusy`)
		fixture.SaveEdit(t, p, "accepted")
		s.WantStored(nameIs("Mine"))
		fixture.WantJS(t, p, `conflictsSeen`, "")
	})
}
