package static_test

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
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// smallContactForm has a multiple select, and phones with a choice that only writers have.
func smallContactForm(c contact, action string, opts ...views.FormOption) templ.Component {
	form := views.Form(editContact, action, append(opts, views.FormAttrs(templ.Attributes{"id": "edit"}))...)
	return within(form, func(ctx context.Context) templ.Component {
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
		return parts(append(all, `<button id="save">Save</button>`)...)
	})
}

var (
	smallContactView = views.Component1("small_contact", wholeCard, func(c contactCard) templ.Component {
		return parts(`<div><i id="commits">`, c.Commits, `</i>`, smallContactForm(c.Contact, "/live/small"), `</div>`)
	})
	savingContactView = views.Component1("saving_contact", wholeCard, func(c contactCard) templ.Component {
		return parts(`<div><i id="commits">`, c.Commits, `</i>`, smallContactForm(c.Contact, "/live/saving", views.FormAutosaves()), `</div>`)
	})
)

// withOtherEditSite serves forms with the action "" at /tabs, /beside, /saving and /based/page, and further components below /live.
func withOtherEditSite(t *testing.T, test func(t *testing.T, s editSite, p window)) {
	inEachBrowserIfFull(t, func(t *testing.T, p window) {
		p.BeforeEveryPage("{" + editProbes + "}")
		s := editSite{&site{t: t, rt: runtimetest.Open(t, contactCards).Runtime}}
		live, err := web.New(s.rt, web.Config{Logger: slog.New(slog.DiscardHandler), Identify: func(*http.Request) web.Identity { return web.Identity{} }})
		if err != nil {
			t.Fatal(err)
		}
		page := func(r *http.Request) (templ.Component, error) {
			card, err := theCard.Snapshot(r.Context(), s.rt)
			var head string
			var inRoot, beside any = "", ""
			switch web.PageURL(r).Path {
			case "/tabs":
				inRoot = within(views.Object(theCard), contactForm(card.Contact, ""))
			case "/beside":
				beside = within(views.Object(theCard), smallContactForm(card.Contact, ""))
			case "/saving":
				beside = within(views.Object(theCard), smallContactForm(card.Contact, "", views.FormAutosaves()))
			case "/based/page":
				head, inRoot = `<base href="/">`, within(views.Object(theCard), contactForm(card.Contact, "save"))
			case "/live/small":
				inRoot = within(views.Object(theCard), smallContactView)
			case "/live/saving":
				inRoot = within(views.Object(theCard), savingContactView)
			}
			return parts(`<!doctype html><html lang="en"><head>`, head, `<title>Contact</title><link rel="icon" href="/lockstep/none">`, views.Script(),
				`</head><body>`, views.Flash(), `<main data-ls-visit><a id="tab" href="?tab=2">Tab</a><b id="shown">`, web.PageURL(r).Query().Get("tab"), `</b>`,
				inRoot, `</main>`, beside, `</body></html>`), err
		}
		target := func(*http.Request) (actors.Ref[contactCard], error) { return theCard, nil }
		r := chi.NewRouter()
		r.Use(s.middleware, live.Middleware)
		live.Mount(r)
		for _, path := range []string{"/tabs", "/beside", "/saving", "/based/page", "/save", "/live/small", "/live/saving"} {
			r.Get(path, live.Page(page))
			r.Post(path, web.Action(live, editContact, target, web.Answer{Stay: true, Again: page}))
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
		s.url, s.live = srv.URL, live
		test(t, s, p)
	})
}

// wantAccepted saves a form. After a refusal, it reports what the user sees and what further tries do.
func wantAccepted(t *testing.T, p window) {
	t.Helper()
	for try := 1; try <= 3; try++ {
		p.Click("#save")
		p.WaitFor(`outcomes.length && !edit.ariaBusy`)
		if p.String(`outcomes.splice(0).join()`) == "accepted" {
			return
		}
		t.Errorf("try %d is refused: %s; conflicts: %s", try,
			p.String(`[...edit.querySelectorAll("[data-ls-error],[data-ls-outcome]")].map(e => e.textContent).join("")`), p.String(shownConflicts))
	}
}

func openTab(p window) {
	p.Click("#tab")
	p.WaitFor(`shown.textContent === "2" && location.search === "?tab=2"`)
}

func TestE4_EmptyActionWorksAfterTheAddressHasChanged(t *testing.T) {
	for name, steps := range map[string]func(s editSite, p window){
		"an entry in a text": func(s editSite, p window) {
			s.start(p, "/tabs")
			retype(p, "#f-name", "Mine")
			openTab(p)
		},
		"an entry in a row": func(s editSite, p window) {
			s.start(p, "/tabs")
			retype(p, ".phone", "7")
			openTab(p)
		},
		"an added row": func(s editSite, p window) {
			s.start(p, "/tabs")
			p.Click("#add-tag")
			p.WaitFor(`edit.querySelectorAll(".tag").length === 2`)
			openTab(p)
			retype(p, "#f-name", "Mine")
		},
		"a form beside the root": func(s editSite, p window) {
			s.start(p, "/beside")
			openTab(p)
			retype(p, "#f-name", "Mine")
		},
		"replaceState": func(s editSite, p window) {
			s.start(p, "/beside?utm_source=mail")
			p.Eval(`history.replaceState(history.state, "", "/beside")`, nil)
			retype(p, "#f-name", "Mine")
		},
	} {
		t.Run(name, func(t *testing.T) {
			withOtherEditSite(t, func(t *testing.T, s editSite, p window) {
				steps(s, p)
				wantAccepted(t, p)
			})
		})
	}
}

func TestE4_AutosaveWithAnEmptyActionWorksAfterAFilter(t *testing.T) {
	withOtherEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/saving")
		openTab(p)
		for _, box := range []string{"#team-b", "#team-c"} {
			p.Click(box)
			wantOutcomes(t, p, "accepted")
			p.WaitFor(`!edit.ariaBusy`)
		}
		s.wantStored(teamsAre("a", "b", "c"))
	})
}

func TestE2_MultipleSelectIsOneField(t *testing.T) {
	withOtherEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/live/small")
		p.Eval(`mine.selected = true; mine.parentElement.dispatchEvent(new Event("input", {bubbles: true}))`, nil)
		s.pushChange(p, func(c *contact) { c.Aliases = []string{"Theirs"} })
		chooseInConflict(p, "aliases", "mine")
		saveEdit(t, p, "accepted")
		s.wantStored(func(c *contact) { c.Aliases = []string{"An", "Annie", "Mine"} })
	})
}

func TestE4_ChoiceThatAnUpdateEnablesCanBeSaved(t *testing.T) {
	t.Run("after an added row", func(t *testing.T) {
		withEditSite(t, func(t *testing.T, s editSite, p window) {
			s.start(p, "/live")
			p.Click("#add-tag")
			p.WaitFor(`edit.querySelectorAll(".tag").length === 2`)
			s.pushChange(p, func(c *contact) { c.Role = "w" })
			p.WaitFor(`!document.querySelector("#team-board").disabled`)
			p.Click("#team-board")
			wantAccepted(t, p)
		})
	})
	t.Run("in a row", func(t *testing.T) {
		withOtherEditSite(t, func(t *testing.T, s editSite, p window) {
			choose := func(row, number string) {
				p.Eval(`(e => { e.value = "`+number+`"; e.dispatchEvent(new Event("input", {bubbles: true})) })(edit.querySelectorAll(".phone")[`+row+`])`, nil)
			}
			s.start(p, "/live/small")
			choose("0", "3")
			s.pushChange(p, func(c *contact) { c.Role = "w" })
			wantJS(t, p, `edit.querySelectorAll(".phone option:disabled").length`, "0")
			choose("1", "4")
			wantAccepted(t, p)
		})
	})
}

func TestE6_SavedGroupOfAnAutosaveFollowsUpdates(t *testing.T) {
	withOtherEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/live/saving")
		p.Click("#team-b")
		wantOutcomes(t, p, "accepted")
		s.awaitPush(p)
		p.WaitFor(`!edit.ariaBusy`)
		s.pushChange(p, teamsAre("b", "c"))
		wantJS(t, p, tickedTeams, "b,c")
		wantJS(t, p, `conflictsSeen`, "")
	})
}

func TestE4_FormWhoseActionLeadsElsewhereIsSavedTheSecondTime(t *testing.T) {
	withOtherEditSite(t, func(t *testing.T, s editSite, p window) {
		s.start(p, "/based/page")
		retype(p, "#f-name", "Mine")
		saveEdit(t, p, "refused")
		p.WaitFor(`!edit.ariaBusy`)
		saveEdit(t, p, "accepted")
		s.wantStored(nameIs("Mine"))
		wantJS(t, p, `conflictsSeen`, "")
	})
}
