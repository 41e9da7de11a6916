package webtest_test

import (
	"context"
	"io"
	"maps"
	"net/http"
	"net/url"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/contact"
)

// contactSite serves testdata/contact. The edit form is a live component at /live, and outside of components at /plain and at /bare,
// which has no Answer.Again. The live form at /replace is no edit form. The one at /new is newContact.
type contactSite struct {
	*webtest.Site
	t  *testing.T
	rt *runtimetest.Runtime
}

var theContact = contact.Contacts.Ref("ada")

// newContact is an edit form whose hidden id gets a value with the first change of the name. A contact has no id, so that input
// is not sent.
var newContact = views.Component1("new_contact", contact.Whole, func(c contact.Contact) templ.Component {
	id := "1"
	if c.Name == "Ada" {
		id = "0"
	}
	name := templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return templruntime.RenderAttributes(ctx, w, io.Discard, "input", views.Field(ctx, "name", c.Name))
	})
	fields := templ.Join(templ.Raw(`<input type="hidden" form="none" name="id" value="`+id+`"><input`), name, templ.Raw("><button>Save</button>"))
	return templ.Join(templ.Raw("<div>"), around(views.Form(contact.Edit, "/new"), fields), templ.Raw("</div>"))
})

func serveContact(t *testing.T) contactSite {
	rt := runtimetest.Open(t, contact.Contacts)
	live, err := web.New(rt, web.Config{Keys: [][]byte{[]byte("32 random bytes of your own, here")}})
	if err != nil {
		t.Fatal(err)
	}
	show := func(r *http.Request) (templ.Component, error) {
		switch r.URL.Path {
		case "/live":
			return contact.Page(contact.LiveEdit), nil
		case "/new":
			return contact.Page(newContact), nil
		case "/replace":
			return contact.Page(contact.LiveReplace), nil
		}
		return contact.Page(contact.EditForm(r.URL.Path, runtimetest.Snapshot(t, rt, theContact))), nil
	}
	target := func(*http.Request) (actors.Ref[contact.Contact], error) { return theContact, nil }
	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/{page}", live.Page(show))
	r.Post("/live", web.Action(live, contact.Edit, target, web.Answer{Stay: true, Again: show}))
	r.Post("/plain", web.Action(live, contact.Edit, target, web.Answer{Stay: true, Again: show}))
	r.Post("/new", web.Action(live, contact.Edit, target, web.Answer{Stay: true, Again: show}))
	r.Post("/bare", web.Action(live, contact.Edit, target, web.Answer{Stay: true}))
	r.Post("/replace", web.Action(live, contact.Replace, target, web.Answer{Stay: true, Again: show}))
	return contactSite{webtest.Serve(t, live, r), t, rt}
}

func withContact(t *testing.T, test func(s contactSite)) {
	synctest.Test(t, func(t *testing.T) { test(serveContact(t)) })
}

// inEachMode runs a test for each kind of edit form.
func inEachMode(t *testing.T, test func(s contactSite, page *webtest.Page, form *webtest.Form)) {
	for _, mode := range []string{"live", "plain", "bare", "live without script", "plain without script"} {
		t.Run(mode, func(t *testing.T) {
			withContact(t, func(s contactSite) {
				path, _, isWithoutScript := strings.Cut(mode, " ")
				page := s.Visitor().Load("/" + path)
				if !isWithoutScript {
					page.Connect()
				}
				test(s, page, page.Form("form"))
			})
		})
	}
}

// saveAsOther saves a field as another person, and waits until all pages have the update.
func (s contactSite) saveAsOther(name string, values ...string) {
	s.t.Helper()
	s.wantSaved(s.Visitor().Get("/live").Form("form").Fill(name, values...))
	synctest.Wait()
}

func (s contactSite) stored() contact.Contact { return runtimetest.Snapshot(s.t, s.rt, theContact) }

func (s contactSite) wantSaved(form *webtest.Form) {
	s.t.Helper()
	if a := form.Press("Save"); a.Next == "" {
		s.t.Fatalf("status %d with the errors %q and the alert %q, want an acceptance", a.Status, form.Errors(), form.Alert())
	}
	s.wantConflicts(form, nil)
}

func (s contactSite) wantRefused(form *webtest.Form, conflicts map[string]string) {
	s.t.Helper()
	if a := form.Press("Save"); a.Status != http.StatusUnprocessableEntity {
		s.t.Fatalf("status %d, want 422", a.Status)
	}
	s.wantConflicts(form, conflicts)
}

func (s contactSite) wantConflicts(form *webtest.Form, want map[string]string) {
	s.t.Helper()
	if got := form.Conflicts(); !maps.Equal(got, want) {
		s.t.Fatalf("the form shows the conflicts %q, want %q", got, want)
	}
}

func (s contactSite) want(what, got, want string) {
	s.t.Helper()
	if got != want {
		s.t.Errorf("%s is %q, want %q", what, got, want)
	}
}

func TestE5_EditsOfDifferentFieldsMerge(t *testing.T) {
	inEachMode(t, func(s contactSite, _ *webtest.Page, form *webtest.Form) {
		form.Fill("name", "Ada King").Fill("plan", "team").Fill("plan", "free")
		s.saveAsOther("email", "king@example.com")
		s.saveAsOther("plan", "firm")
		s.wantConflicts(form, nil)
		s.wantSaved(form)
		c := s.stored()
		s.want("the contact", c.Name+" "+c.Email+" "+c.Plan+" "+c.Code, "Ada King king@example.com firm a1")
	})
}

func TestE5_ConflictStaysUntilTheVisitorChooses(t *testing.T) {
	inEachMode(t, func(s contactSite, page *webtest.Page, form *webtest.Form) {
		form.Fill("name", "Mine").Fill("plan", "team").Fill("email", "mine@example.com")
		s.saveAsOther("name", "<Theirs>")
		s.saveAsOther("plan", "firm")
		for range 2 {
			s.wantRefused(form, map[string]string{"name": "<Theirs>", "plan": "For firms"})
		}
		s.want("the entry", form.Values().Get("name"), "Mine")
		s.want("the stored address", s.stored().Email, "ada@example.com")

		s.wantSaved(form.KeepMine("name").UseSaved("plan"))
		c := s.stored()
		s.want("the contact", c.Name+" "+c.Email+" "+c.Plan, "Mine mine@example.com firm")
		page.Equal()
	})
}

func TestE5_KeepMineReplacesOnlyTheValueThatWasShown(t *testing.T) {
	inEachMode(t, func(s contactSite, _ *webtest.Page, form *webtest.Form) {
		form.Fill("email", "mine@example.com")
		s.saveAsOther("email", "first@example.com")
		s.wantRefused(form, map[string]string{"email": "first@example.com"})
		form.KeepMine("email")
		s.saveAsOther("email", "")
		s.wantRefused(form, map[string]string{"email": "(empty)"})
	})
}

func TestE5_BaseOutlastsARefusalAndTheNextUpdate(t *testing.T) {
	inEachMode(t, func(s contactSite, _ *webtest.Page, form *webtest.Form) {
		s.wantRefused(form.Fill("name", "").Fill("email", "mine@example.com"), nil)
		s.saveAsOther("email", "theirs@example.com")
		s.wantRefused(form.Fill("name", "Ada"), map[string]string{"email": "theirs@example.com"})
	})
}

func TestE5_ConflictOfATransformedValueCanBeResolved(t *testing.T) {
	inEachMode(t, func(s contactSite, _ *webtest.Page, form *webtest.Form) {
		s.wantRefused(form.Fill("code", "B2"), map[string]string{"code": "A1"})
		form.KeepMine("code")
		s.saveAsOther("email", "theirs@example.com")
		s.wantSaved(form)
		s.want("the code", s.stored().Code, "B2")
	})
}

func TestE5_ValueOfPageSubmitCanBeKept(t *testing.T) {
	withContact(t, func(s contactSite) {
		page := s.Visitor().Get("/bare")
		s.saveAsOther("name", "Theirs")
		if a := page.Submit("form", url.Values{"name": {"Mine"}}); a.Status != http.StatusUnprocessableEntity {
			s.t.Fatalf("status %d, want 422", a.Status)
		}
		s.wantSaved(page.Form("form").KeepMine("name"))
		s.want("the name", s.stored().Name, "Mine")
	})
}

func TestE3_LiveFormShowsAConflictWhenItArises(t *testing.T) {
	withContact(t, func(s contactSite) {
		page := s.Visitor().Get("/live")
		form := page.Form("form").Fill("name", "Mine").Fill("email", "same@example.com").Fill("color", "blue")
		s.saveAsOther("name", "Theirs")
		s.saveAsOther("email", "same@example.com")
		s.saveAsOther("color", "green")
		s.wantConflicts(form, map[string]string{"name": "Theirs", "color": "green"})
		page.Equal()

		s.saveAsOther("color", "red") // the value on which the edit began
		s.wantConflicts(form, map[string]string{"name": "Theirs"})
		s.want("the field", form.UseSaved("name").Values().Get("name"), "Theirs")
		s.saveAsOther("name", "Later")
		s.wantConflicts(form, nil)
		s.want("the field", form.Values().Get("name"), "Later")
		if failure := failureOf(s.t, page, func() { form.KeepMine("name") }); !strings.Contains(failure, "shows no conflict") {
			s.t.Errorf("a choice without a conflict fails with %q", failure)
		}
	})
}

func TestE3_OwnSaveIsNoConflict(t *testing.T) {
	inEachMode(t, func(s contactSite, _ *webtest.Page, form *webtest.Form) {
		for _, name := range []string{" One ", "Two", "Ada"} {
			s.wantSaved(form.Fill("name", name))
			s.want("the name", s.stored().Name, strings.TrimSpace(name))
		}
	})
}

func TestE3_OwnSaveIsNoConflictIfItsUpdateComesLate(t *testing.T) {
	withContact(t, func(s contactSite) {
		page := s.Visitor().Get("/live")
		form := page.Form("form")
		page.Freeze()
		for _, name := range []string{"One", "Ada", "Two"} {
			s.wantSaved(form.Fill("name", name))
			s.want("the name", s.stored().Name, name)
		}
		s.wantSaved(form.Fill("email", "mine@example.com"))
		form.Fill("name", "Three")
		page.Thaw()
		page.WaitText("output", "Two mine@example.com red")
		synctest.Wait()
		s.wantConflicts(form, nil)
		s.saveAsOther("email", "theirs@example.com")
		s.wantSaved(form)
		page.WaitText("output", "Three theirs@example.com red")
	})
}

func TestIDFromAnOwnSaveShowsNoAlertIfItsUpdateComesLate(t *testing.T) {
	withContact(t, func(s contactSite) {
		page := s.Visitor().Get("/new")
		page.Freeze()
		s.wantSaved(page.Form("form").Fill("name", "One"))
		page.Thaw()
		page.Wait(`[name=id][value="1"]`)
		s.want("the alert", page.Form("form").Alert(), "")
	})
}

func TestE3_PageSubmitIsNoConflictWithTheOneBefore(t *testing.T) {
	withContact(t, func(s contactSite) {
		page := s.Visitor().Get("/live")
		page.Freeze()
		for _, name := range []string{"One", "Two"} {
			page.Submit("form", url.Values{"name": {name}})
			s.want("the name", s.stored().Name, name)
		}
	})
}

func TestE3_SubmitThatWaitsIsBasedOnTheOneBefore(t *testing.T) {
	withContact(t, func(s contactSite) {
		page := s.Visitor().Get("/live")
		page.Freeze()
		routes, isOpen := s.Handler(), make(chan struct{})
		s.SetHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
			<-isOpen
			routes.ServeHTTP(w, r)
		}))
		form := page.Form("form")
		attempts := append(form.Fill("name", "One").Start(), form.Fill("name", "Two").Start()...)
		close(isOpen)
		for _, attempt := range attempts {
			name, status, _ := attempt.Wait("name")
			s.want("the save of "+name, status, "accepted")
		}
		s.want("the name", s.stored().Name, "Two")
	})
}

func TestE6_UntouchedFieldFollowsUpdatesInAFormWithAnAddedRow(t *testing.T) {
	for _, path := range []string{"/replace", "/live"} {
		withContact(t, func(s contactSite) {
			form := s.Visitor().Get(path).Form("form")
			form.Press("Add a phone")
			s.saveAsOther("email", "theirs@example.com")
			s.want("the field", form.Values().Get("email"), "theirs@example.com")
			s.wantSaved(form.Fill("phones.2.number", "333"))
			s.want("the stored address", s.stored().Email, "theirs@example.com")
		})
	}
}

func TestE6_UntouchedRowFollowsItsItem(t *testing.T) {
	withContact(t, func(s contactSite) {
		form := s.Visitor().Get("/replace").Form("form")
		form.Press(`[value="remove:phones.0"]`)
		s.saveAsOther("phones.1.number", "999")
		s.wantSaved(form)
		if got := s.stored().Phones; !slices.Equal(got, []contact.Phone{{ID: 2, Number: "999"}}) {
			s.t.Errorf("the phones are %v, want the second one with its new number", got)
		}
	})
}

func TestE6_RefusalDoesNotBringBackAnOlderValue(t *testing.T) {
	for _, path := range []string{"/replace", "/live"} {
		withContact(t, func(s contactSite) {
			form := s.Visitor().Get(path).Form("form")
			routes := s.Handler()
			s.SetHandler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { // the update overtakes the refusal
				s.SetHandler(routes)
				s.saveAsOther("email", "theirs@example.com")
				routes.ServeHTTP(w, r)
			}))
			s.wantRefused(form.Fill("name", ""), nil)
			s.want("the field", form.Values().Get("email"), "theirs@example.com")
			s.wantSaved(form.Fill("name", "Mine").Fill("email", "mine@example.com"))
		})
	}
}

func TestK5_ValueOfAHiddenInputStaysUntilTheServerChangesIt(t *testing.T) {
	withContact(t, func(s contactSite) {
		form := s.Visitor().Get("/replace").Form("form").Fill("color", "blue")
		s.saveAsOther("email", "first@example.com")
		s.wantRefused(form.Fill("name", ""), nil)
		s.saveAsOther("email", "second@example.com")
		s.want("the input", form.Values().Get("color"), "blue")
		s.saveAsOther("color", "green")
		s.want("the input", form.Values().Get("color"), "green")
	})
}
