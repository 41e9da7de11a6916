package web_test

import (
	"bytes"
	"cmp"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"mime/multipart"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

func TestE2_EditsOfDifferentFieldsMerge(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Email: "ada@old", Notes: "not shown", Hash: "h"}, nameAndEmail)
	first, second := s.open(), s.open()
	second.set("email", "ada@new").submit(303)
	first.set("name", "Ada L.").submit(303)
	s.want(patron{Name: "Ada L.", Email: "ada@new", Notes: "not shown", Hash: "h"})
	s.open().set("name", "Ada K.").submit(303)
	first.set("name", "Ada K.").submit(303) // an equal change
}

func TestE2_ConflictIsResolvedWithoutJavaScript(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Email: "ada@old"}, nameAndEmail)
	keeps, yields := s.open(), s.open()
	s.change(func(p *patron) { p.Email = "<other>" })
	shown := []string{
		`Someone else has changed “E-mail” in the meantime.</span><span data-ls-conflict="email"`, `<q>&lt;other&gt;</q>`, `value="mine@x"`,
	}
	keeps.set("name", "Kept").set("email", "mine@x").submit(422, shown...).submit(422, shown...)
	s.want(patron{Name: "Ada", Email: "<other>"})

	s.change(func(p *patron) { p.Email = "third" })
	keeps.set("_ls_choice:email", "mine").submit(422, "<q>third</q>")
	keeps.set("_ls_choice:email", "mine").set("name", "").submit(422, "Please enter a name.")
	keeps.set("name", "Kept").submit(303)
	s.want(patron{Name: "Kept", Email: "mine@x"})

	yields.set("email", "lost").submit(422, "<q>mine@x</q>")
	yields.set("_ls_choice:email", "saved").set("name", "Late").submit(422, `value="mine@x"`, "<q>Kept</q>")
	yields.set("_ls_choice:name", "mine").submit(303)
	s.want(patron{Name: "Late", Email: "mine@x"})
}

func TestE3_OwnSaveIsNoConflict(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Email: "ada@old"}, nameAndEmail)
	tab := s.open()
	for _, name := range []string{"Ada L", "Ada Lo ", "Ada"} {
		if answer := tab.set("name", name).submitByScript(200); len(answer.Bases) != 1 {
			t.Errorf("bases: %v", answer.Bases)
		}
		s.want(patron{Name: name, Email: "ada@old"})
		if tab.storedPart("name") != s.open().storedPart("name") {
			t.Errorf("the base of %q differs from that of the next rendering", name)
		}
	}
}

func TestE1_ValuesThatTheTemplateFormatsStayAndCanBeEdited(t *testing.T) {
	record := patron{Name: "Ada", Rate: 1.23456, Due: time.Date(2026, 3, 4, 9, 5, 7, 0, time.UTC)}
	s := newEditSite(t, record, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		w.field(`<input @>`, "rate", fmt.Sprintf("%.2f", p.Rate))
		w.field(`<input type="date" @>`, "due", p.Due.Format(time.DateOnly))
		w.WriteString(`<input name="level" value="` + fmt.Sprint(p.Level) + `">`)
	})
	late := s.open()
	s.open().set("name", "Bea").submit(303)
	record.Name = "Bea"
	s.want(record)

	tab := s.open()
	tab.set("rate", "2.555").set("due", "2026-04-01").set("level", "3").submitByScript(200)
	s.want(patron{Name: "Bea", Rate: 2.555, Level: 3, Due: time.Date(2026, 4, 1, 0, 0, 0, 0, time.UTC)})
	if tab.storedPart("rate") != s.open().storedPart("rate") {
		t.Error("the base of the saved number differs from that of the next rendering")
	}
	late.set("rate", "7").set("due", "2026-05-01").set("level", "4").submit(422, "<q>2.56</q>", "<q>2026-04-01</q>", "<q>3</q>")
}

func TestE2_ConflictAtATransformedValueCanBeResolved(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada"}, func(w *editTemplate, p patron) { w.field(`<input @>`, "name", strings.ToUpper(p.Name)) })
	s.open().set("name", "Bea").submit(422, "<q>ADA</q>").set("_ls_choice:name", "mine").submit(303)
	tab := s.open().set("name", "Cy")
	tab.set("_ls_base:name", tab.submitByScript(422).Error.Fields[0].Base).submitByScript(200)
	s.want(patron{Name: "Cy"})
}

func TestE1_BoxesChangeOnlyWhatTheyOffer(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Active: true, Labels: []string{"old", "a", "locked"}}, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		w.with(`<label><input type="checkbox" @> Active</label>`, views.Field(w.ctx, "active", p.Active))
		w.field(`<input type="checkbox" value="a" @><label><input type="checkbox" value="b" @> <b>Big</b> one</label>`+
			`<input type="checkbox" id="l" value="locked" disabled @><label for="l">Locked</label>`, "labels", p.Labels)
	})
	late := s.open()
	s.open().set("name", "Bea").submit(303)
	s.want(patron{Name: "Bea", Active: true, Labels: []string{"old", "a", "locked"}})
	s.open().set("active").set("labels", "b").submit(303)
	s.want(patron{Name: "Bea", Labels: []string{"b", "old", "locked"}})
	late.set("active").set("labels").submit(422, "<q>Big one, Locked</q>").set("_ls_choice:labels", "saved").set("name", "Cy").submit(422)
	if got := late.values["labels"]; !slices.Equal(got, []string{"b"}) {
		t.Errorf("after taking the saved labels, the form has %q", got)
	}
}

func TestE2_EachFieldOfANestedStructCountsAlone(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada"}, func(w *editTemplate, p patron) {
		home := cmp.Or(p.Home, &patronHome{})
		w.field(`<input @>`, "home.city", home.City)
		w.field(`<input @>`, "home.street", home.Street)
		w.field(`<input type="number" @>`, "age", p.Age)
	})
	first, second, third := s.open(), s.open(), s.open()
	s.open().submit(303)
	s.want(patron{Name: "Ada"})
	first.set("home.city", "Bonn").set("age", "0").submit(303)
	second.set("home.street", "Main").submit(303)
	s.want(patron{Name: "Ada", Age: new(0), Home: &patronHome{"Bonn", "Main"}})
	third.set("age", "5").submit(422, "<q>0</q>")
}

func TestE4_OnlyWhatTheFormOffersCanBeChanged(t *testing.T) {
	record := patron{ID: 1, Name: "Ada", Email: "a@x", Notes: "secret", Level: 2, Editor: "root"}
	s := newEditSite(t, record, func(w *editTemplate, p patron) {
		w.field(`<input type="hidden" @>`, "id", p.ID)
		w.field(`<input @>`, "name", p.Name)
		w.field(`<input readonly @>`, "email", p.Email)
		w.field(`<input disabled @>`, "level", p.Level)
	})
	for name, message := range map[string]string{
		"notes": "“Notes” cannot be changed in this form.", "email": "“E-mail” cannot be changed in this form.",
		"level": "“Level” cannot be changed in this form.", "editor": "“editor” is not a field of this form.",
		"home.city": "“Home city” cannot be changed in this form.", "loans.0.title": "“Loans” cannot be changed in this form.",
		"id": "This form was out of date.",
	} {
		if tab := s.open().set("name", "Bea").set(name, "7").submit(422, message); strings.Contains(tab.html, "secret") {
			t.Errorf("a value for %s reveals a stored one", name)
		}
	}
	tab := s.open()
	tab.set("notes", "7").set("_ls_base:notes", tab.values.Get("_ls_base:name")).submit(422, "out of date")
	tab = s.open()
	tab.set("notes", "7").set("_ls_choice:notes", "mine").set("_ls_mine:notes", tab.values.Get("_ls_base:name")).submit(422, "out of date")
	s.open().set("name", "Bea").set("_ls_base:name").submit(422, "“Name” cannot be changed in this form.")
	s.want(record)

	s.open().set("level", "2").set("name", "Bea").submit(303) // a script has enabled a field
	record.Name = "Bea"
	s.want(record)
}

func TestE4_TokenWorksOnlyForItsFormAndAddress(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada"}, func(w *editTemplate, p patron) {
		nameAndEmail(w, p)
		w.WriteString(`<button formaction="/patrons/1/publish">Publish</button>`)
	})
	s.restart(web.Config{BasePath: "/app/lockstep"})
	for i, tc := range []struct {
		action, address string
		status          int
	}{
		{"/patrons/1", "/patrons/2", 422},
		{"/patrons/11", "/patrons/1", 422},
		{"/patrons?id=1", "/patrons?id=2", 422},
		{"save/1", "/patrons/save/2", 422},
		{"/patrons/1", "/patrons/1/publish", 303},
		{"/app/patrons/1", "/patrons/1", 303}, // a proxy strips /app
		{"https://app.example/patrons/ä b?q=ä b#top", "/patrons/%C3%A4%20b?q=%C3%A4%20b", 303},
		{"../save/1", "/save/1", 303},
		{"/patrons/1", "/patrons/2/..%2F1", 422},
		{"", "/page", 303},
	} {
		s.action = tc.action
		tab := s.open().set("name", fmt.Sprint("Name ", i))
		tab.address = tc.address
		tab.submit(tc.status)
	}
	s.action = "/app/patrons/1"
	s.post = http.StripPrefix("/app", web.Handle(s.live, editPatron, s.save, s.answer))
	s.open().set("name", "Stripped").submit(303)
	s.form = editOtherPatron
	s.open().set("name", "Other form").submit(422)
	s.want(patron{Name: "Stripped"})
}

func TestE4_TokensOutlastARotationOfKeys(t *testing.T) {
	older, newer := bytes.Repeat([]byte{1}, 32), bytes.Repeat([]byte{2}, 32)
	s := newEditSite(t, patron{Name: "Ada"}, nameAndEmail)
	s.restart(web.Config{Keys: [][]byte{older}})
	tab := s.open()
	s.restart(web.Config{Keys: [][]byte{newer, older}})
	tab.set("name", "Bea").submit(303)
	s.want(patron{Name: "Bea"})
}

func TestE2_RestartWithoutKeysLosesNoEntryAndOverwritesNothingUnseen(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Email: "ada@old", Notes: "old"}, func(w *editTemplate, p patron) {
		nameAndEmail(w, p)
		w.field(`<textarea @></textarea>`, "notes", p.Notes)
	})
	tab := s.open().set("name", "Bea").set("email", "mine")
	s.restart(web.Config{})
	s.change(func(p *patron) { p.Email, p.Notes = "other", "newer" })
	tab.submit(422, `value="Bea"`, `value="mine"`, "<q>other</q>", ">newer</textarea>").submit(422, "<q>other</q>")
	if strings.Contains(tab.html, `data-ls-conflict="name"`) {
		t.Error("a field that no one else has changed has a conflict")
	}
	tab.set("_ls_choice:email", "mine").submit(303)
	s.want(patron{Name: "Bea", Email: "mine", Notes: "newer"})
}

func TestE4_FillFunctionSetsAnyField(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Level: 3, Password: "kept"}, func(w *editTemplate, p patron) {
		nameAndEmail(w, p)
		w.field(`<input type="password" @>`, "password", p.Password)
	})
	s.fill = append(s.fill, func(_ *http.Request, e *patronEdit) error {
		if e.Changed("password") {
			return errors.Join(e.Set("Hash", "hash of "+e.Value().Password), e.Set("password", ""))
		}
		return errors.Join(e.Set("editor", "bob"), e.Set("level", 0))
	})
	tab := s.open()
	if token := tab.values.Get("_ls_base:password"); !strings.HasPrefix(token, ".") {
		t.Errorf("a password has the token %q", token)
	}
	tab.submit(303)
	s.want(patron{Name: "Ada", Editor: "bob", Password: "kept"})
	tab.set("password", "new").submit(303)
	s.want(patron{Name: "Ada", Editor: "bob", Hash: "hash of new"})
}

func TestE4_FileIsChangedOnlyByAnUpload(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Active: true, Photo: actors.File{Key: "k", Name: "old.txt"}}, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		w.field(`<input type="file" @>`, "photo", p.Photo)
		w.field(`<input type="checkbox" @>`, "active", p.Active)
	})
	s.restart(web.Config{Files: files.Dir(t.TempDir())})
	s.fill = append(s.fill, func(_ *http.Request, e *patronEdit) error {
		if e.Changed("active") { // the box follows the file, and has not arrived when the file is admitted
			return actors.ErrUnauthorized
		}
		return nil
	})
	upload := func(tab *editTab, fileName, content string) *httptest.ResponseRecorder {
		var body bytes.Buffer
		parts := multipart.NewWriter(&body)
		for name := range tab.values {
			if name != "photo" && name != "active" {
				mustWork(t, parts.WriteField(name, tab.values.Get(name)))
			}
		}
		file, err := parts.CreateFormFile("photo", fileName)
		mustWork(t, err)
		_, err = io.WriteString(file, content)
		mustWork(t, errors.Join(err, parts.WriteField("active", "on"), parts.Close()))
		return s.send(s.action, parts.FormDataContentType(), body.String())
	}
	if w := upload(s.open().set("name", "Bea"), "", ""); w.Code != 303 || s.stored().Photo.Name != "old.txt" {
		t.Fatalf("without a file: status %d, photo %v", w.Code, s.stored().Photo)
	}
	tab := s.open().set("name", "Cy")
	s.change(func(p *patron) { p.Name = "Other" })
	tab.show(upload(tab, "new.txt", "text").Body.String())
	if w := upload(tab.set("_ls_choice:name", "mine"), "", ""); w.Code != 303 || s.stored().Photo.Name != "new.txt" || s.stored().Name != "Cy" {
		t.Errorf("with the file that the conflict has kept: status %d, record %v", w.Code, s.stored())
	}
}

func TestE4_ValidationConcernsTheMergedRecord(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada"}, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "email", p.Email)
		w.field(`<input @>`, "level", p.Level)
	})
	s.answer.Check = web.CheckWith(func(_ *http.Request, e patronEdit, p *actors.Problems) error {
		p.Check("email", !e.Changed("email") || e.Value().Email != "taken", "taken", "This address is taken.")
		return nil
	})
	for email, want := range map[string]string{"good": `{"fields":[]}`, "wrong": `[{"field":"email","code":"invalid","message":"This is no address."}]`, "taken": "is taken"} {
		if w := s.send(s.action, "application/x-lockstep-check", s.open().set("email", email).values.Encode()); !strings.Contains(w.Body.String(), want) {
			t.Errorf("advice on %q: %s", email, w.Body)
		}
	}
	s.open().set("email", "wrong").submit(422, "This is no address.")
	s.open().set("email", "wrong").set("level", "x").submit(422, "This is no address.", "“Level” must be a whole number")
	s.open().set("email", "good").submit(303) // the form lacks the name, which must not be empty
	s.want(patron{Name: "Ada", Email: "good"})
}

func TestE4_FieldThatARenderingEnablesCanBeChanged(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Active: true, Loans: []patronLoan{loanA}}, func(w *editTemplate, p patron) {
		w.field(`<input @>`, "name", p.Name)
		before, after := " disabled", ""
		if views.Was(w.ctx, "name") == "Bea" {
			before, after = after, before
			w.WriteString(`<button formaction="/other">Other</button>`)
		}
		w.field(`<input @`+before+`>`, "email", p.Email)
		w.field(`<input type="checkbox" @`+after+`>`, "active", p.Active)
		for row, loan := range views.Rows(w.ctx, "loans", p.Loans) {
			w.field(`<input @`+before+`>`, row.Name("title"), loan.Title)
		}
	})
	tab := s.open().set("name", "Bea").press("more").set("email", "new").set("loans.0.title", "A2")
	tab.address = "/other"
	tab.submit(303)
	s.want(patron{Name: "Bea", Email: "new", Active: true, Loans: []patronLoan{retitled(loanA, "A2")}})
}

func TestE5_StepsKeepTheTokens(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Email: "ada@old"}, func(w *editTemplate, p patron) {
		w.WriteString(`<div data-ls-step="one">`)
		w.field(`<input @>`, "name", p.Name)
		w.WriteString(`</div><div data-ls-step="two">`)
		w.field(`<input @>`, "email", p.Email)
		w.WriteString(`</div>`)
	})
	tab := s.open()
	s.change(func(p *patron) { p.Name, p.Email = "Other", "other" })
	tab.set("name", "").set(views.FieldRerender, "next:two").submit(422, "Please enter a name.")
	tab.set("name", "Bea").press("next:two").submit(422, "<q>Other</q>", `<div data-ls-step="one">`)
	tab.set("_ls_choice:name", "mine").press("next:two").submit(303)
	s.want(patron{Name: "Bea", Email: "other"})
}

func TestE5_ProgramChangesOnlyEditableFields(t *testing.T) {
	record := patron{ID: 1, Name: "Ada", Email: "stored", Loans: []patronLoan{{ID: 1, Title: "A", Cost: 5, note: "n"}, {ID: 2, Title: "B", Cost: 6}}}
	s := newEditSite(t, record, nameAndEmail)
	s.answer.Editable = []string{"email", "home", "loans"}
	forged, err := json.Marshal(actors.NewEdit(patron{}, patron{Editor: "root"}))
	mustWork(t, err)
	for document, want := range map[string]string{
		`{"from":{"name":"Ada"},"to":{"name":"Bea"}}`: "web.Answer.Editable",
		`{"from":{},"to":{"NAME":""}}`:                "web.Answer.Editable",
		`{"from":{},"to":{"editor":"root"}}`:          "is not a field",
		`{"from":{},"to":{"loans":[{"cost":1}]}}`:     "is not a field",
		`{"from":{"email":1},"to":{"email":"new"}}`:   "must be a JSON value",
		`{"to":{"email":"new"}}`:                      `has the objects \"from\" and \"to\"`,
		string(forged):                                `has the objects \"from\" and \"to\"`,
		`{"from":{},"to":{"email":""}}`:               `"code":"conflict"`,
		`{"from":{"email":"old"},"to":{"email":"new"}}`: `{"error":{"code":"conflict","message":"Someone else has changed “E-mail” in the meantime.","field":"email",` +
			`"fields":[{"field":"email","code":"conflict","message":"Someone else has changed “E-mail” in the meantime."}]}}`,
	} {
		if w := s.send("/", "application/json", document); w.Code != 422 || !strings.Contains(w.Body.String(), want) {
			t.Errorf("%s: %d %s", document, w.Code, w.Body)
		}
	}
	s.want(record)
	w := s.send("/", "application/json", `{"from":{"id":1,"email":"stored","loans":[{"id":1,"title":"A"},{"id":2,"title":"B"}]},
		"to":{"id":1,"email":"new","home":{"city":"Bonn"},"loans":[{"title":"C"},{"id":1,"title":"A2"}]}}`)
	if w.Code != 200 {
		t.Fatalf("%d %s", w.Code, w.Body)
	}
	s.want(patron{ID: 1, Name: "Ada", Email: "new", Home: &patronHome{City: "Bonn"}, Loans: []patronLoan{{Title: "C"}, {ID: 1, Title: "A2", Cost: 5, note: "n"}}})

	s.post = web.Handle(s.live, editPatron, func(w http.ResponseWriter, r *http.Request, e patronEdit) (actors.None, error) {
		_, err := s.save(w, r, e)
		return actors.None{}, &web.Error{Status: 409, Code: "own", Text: "Own text.", Cause: err}
	}, s.answer)
	if w := s.send("/", "application/json", `{"from":{},"to":{"email":"x"}}`); w.Code != 409 || strings.Contains(w.Body.String(), "sum") {
		t.Errorf("a conflict in the application's own error: %d %s", w.Code, w.Body)
	}
}

func TestE5_RepeatedWriteGetsTheFirstAnswer(t *testing.T) {
	s := newEditSite(t, patron{Name: "Ada", Email: "ada@old"}, nameAndEmail)
	s.post = web.Write(s.live, editPatron, func(r *http.Request, _ *sql.Tx, e patronEdit) (actors.None, error) { return s.save(nil, r, e) }, s.answer)
	tab, late := s.open().set("name", "Bea").set("email", "new"), s.open()
	sent := maps.Clone(tab.values)
	first := tab.submitByScript(200)
	s.change(func(p *patron) { p.Name = "Other" })
	tab.values = sent
	if second := tab.submitByScript(200); !maps.Equal(first.Bases, second.Bases) || len(first.Bases) != 2 {
		t.Errorf("the repeat has the bases %v, and the first answer %v", second.Bases, first.Bases)
	}
	late.set("name", "Late").submit(422, "<q>Other</q>")
	s.want(patron{Name: "Other", Email: "new"})
}

func TestE5_ActionSendsAnEdit(t *testing.T) {
	s, ref := newEditSite(t, patron{}, nil), patrons.Ref("1")
	page := func(*http.Request) (templ.Component, error) {
		form := formAround(views.Form(changePatron, s.action), runtimetest.Snapshot(t, s.rt, ref), nameAndEmail)
		return withChild(views.Object(ref), form), nil
	}
	s.post = web.Action(s.live, changePatron, firstPatron, web.Answer{Stay: true, Again: page})
	s.get = page
	_, err := changePatron.Ask(t.Context(), s.rt, ref, patronEdit{})
	mustWork(t, err)
	first, second, third := s.open(), s.open(), s.open()
	first.set("name", "Bea").submit(303)
	second.set("email", "new").submit(303)
	third.set("name", "Cy").submit(422, "<q>Bea</q>").set("_ls_choice:name", "mine").submit(303)
	first.submit(303) // a repeat
	if got := runtimetest.Snapshot(t, s.rt, ref); got.Name != "Cy" || got.Email != "new" {
		t.Errorf("the actor has %v", got)
	}
}

type (
	nestedEdit   struct{ Change patronEdit }
	embeddedEdit struct{ patronEdit }
)

func handleOf[In any](live *web.Live, editable ...string) func() {
	return func() {
		accept := func(http.ResponseWriter, *http.Request, In) (actors.None, error) { return actors.None{}, nil }
		web.Handle(live, views.DefineForm[In]("mistake"), accept, web.Answer{Stay: true, Editable: editable})
	}
}

func TestE4_HandlerWithAMisplacedEditIsRefused(t *testing.T) {
	live := newEditSite(t, patron{}, nil).live
	for i, tc := range []struct {
		create func()
		want   string
	}{
		{handleOf[nestedEdit](live), "make the Edit itself the input"},
		{handleOf[embeddedEdit](live), "make the Edit itself the input"},
		{handleOf[*patronEdit](live), "make the Edit itself the input"},
		{handleOf[actors.Edit[nestedEdit]](live), "make the Edit itself the input"},
		{handleOf[actors.Edit[string]](live), "needs a struct"},
		{handleOf[patronEdit](live, "editor"), `has no field "editor"`},
		{handleOf[patron](live, "editor"), `has no field "editor"`},
		{handleOf[patron](live, "loans.0.title"), `has no field "loans.0.title"`},
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, tc.want) {
					t.Errorf("case %d: the panic is %s", i, got)
				}
			}()
			tc.create()
		}()
	}
}
