package webtest_test

import (
	"net/http"
	"slices"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const formChanged = "This form has changed. Please check it before you send it."

// remark is a text about the case with an id. Its forms have one action, and are told apart only by their hidden inputs.
type remark struct {
	ID       string `json:"id"`
	Client   string `json:"client"`
	Text     string `json:"text"`
	Password string `json:"password"`
}

type caseList struct {
	Open    []remark `json:"open"`
	Remarks []string `json:"remarks"`
}

var (
	caseLists = actors.Define("case_list", func() caseList { return caseList{} })
	openCases = actors.Command(caseLists, "open", func(l *caseList, _ *actors.Turn[caseList], open []remark) error {
		l.Open = open
		return nil
	})
	addRemark = actors.Command(caseLists, "remark", func(l *caseList, _ *actors.Turn[caseList], in remark) error {
		if in.Text == "wrong" {
			return actors.Reject("wrong", "Not this.")
		}
		l.Remarks = append(l.Remarks, in.ID+":"+in.Text)
		return nil
	})
	casesInOrder = actors.Shared(caseLists, "open", func(l caseList) []remark { return l.Open })
	editRemark   = views.DefineForm[actors.Edit[remark]]("edit_remark")
	// caseEditors has two edit forms for the first case. In the second one, the client is the value of a widget.
	caseEditors = views.Component1("case_editors", casesInOrder, func(open []remark) templ.Component {
		client := `<input type="hidden" name="client" value="` + open[0].Client + `">`
		return templ.Join(templ.Raw("<div>"), around(editRemark.Form("/plain"), templ.Raw(client+`<input name="text">`)),
			around(editRemark.Form("/widget"), templ.Raw(`<p data-ls-whole>`+client+`</p><input name="text">`)), templ.Raw("</div>"))
	})
	caseForms = views.Component1("case_forms", casesInOrder, func(open []remark) templ.Component {
		all := []templ.Component{templ.Raw("<div>")}
		for _, c := range open {
			all = append(all, around(views.Form(addRemark, "/remark"), templ.Raw(`<input type="hidden" name="id" value="`+c.ID+`">`+
				`<input type="hidden" name="client" value="`+c.Client+`"><input name="text"><input type="password" name="password">`)))
		}
		return templ.Join(append(all, templ.Raw("</div>"))...)
	})
)

type caseSite struct {
	t    *testing.T
	rt   *runtimetest.Runtime
	page *webtest.Page
	user string // without one, a submit leads to /gate

	flash  string                                      // of an accepted submit
	layout func(forms templ.Component) templ.Component // of the next load, or nil for a page with views.Flash
}

// withCases runs a test on a page with a form for each of these cases.
func withCases(t *testing.T, open []remark, test func(s *caseSite)) {
	synctest.Test(t, func(t *testing.T) {
		s := &caseSite{t: t, rt: runtimetest.Open(t, caseLists), user: "ada"}
		live, err := web.New(s.rt, web.Config{Identify: func(*http.Request) web.Identity { return web.Identity{Principal: s.user} }})
		if err != nil {
			t.Fatal(err)
		}
		show := func(*http.Request) (templ.Component, error) {
			forms := around(views.Object(caseLists.Ref("a")), caseForms)
			if s.layout != nil {
				return templ.Join(views.Script(), s.layout(forms)), nil
			}
			return templ.Join(views.Script(), views.Flash(), forms), nil
		}
		flash := func(*http.Request, any) string { return s.flash }
		save := web.Action(live, addRemark, web.To(caseLists.Ref("a")), web.Answer{Stay: true, Again: show, FlashFor: flash})
		r := chi.NewRouter()
		live.Mount(r)
		r.Get("/", live.Page(show))
		r.Handle("/gate", templ.Handler(templ.Raw("<h1>Sign in</h1>")))
		r.Post("/remark", func(w http.ResponseWriter, r *http.Request) {
			if s.user == "" {
				http.Redirect(w, r, "/gate", http.StatusSeeOther)
				return
			}
			save(w, r)
		})
		s.open(open...)
		s.page = webtest.Serve(t, live, r).Visitor().Get("/")
		test(s)
	})
}

func (s *caseSite) open(cases ...remark) {
	s.t.Helper()
	if err := openCases.Ask(s.t.Context(), s.rt, caseLists.Ref("a"), cases); err != nil {
		s.t.Fatal(err)
	}
	synctest.Wait()
}

func (s *caseSite) form(id string) *webtest.Form {
	return s.page.Form(`form:has([name=id][value="` + id + `"])`)
}

// want checks the text and the password in the form of a case, its alert, and the flash region.
func (s *caseSite) want(id string, want ...string) {
	s.t.Helper()
	form := s.form(id)
	if got := []string{form.Values().Get("text") + form.Values().Get("password"), form.Alert(), s.page.Flash()}; !slices.Equal(got, want) {
		s.t.Errorf("case %q has the entries, the alert and the flash %q, want %q", id, got, want)
	}
}

func TestEntryDoesNotPassToTheFormOfAnotherRecord(t *testing.T) {
	withCases(t, []remark{{ID: "1"}}, func(s *caseSite) {
		s.form("1").Fill("text", "one").Fill("password", "secret")
		s.open(remark{ID: "2"})
		s.want("2", "", "", "You had entered: one")
	})
}

func TestEntriesInALoopFollowTheirHiddenID(t *testing.T) {
	withCases(t, []remark{{ID: "1"}, {ID: "2"}, {}}, func(s *caseSite) {
		s.form("2").Fill("text", "two")
		s.form("").Fill("text", "new")
		s.open(remark{ID: "2"}, remark{ID: "1"}, remark{ID: "3"})
		s.want("1", "", "", "")
		s.want("2", "two", "", "")
		s.want("", "new", formChanged, "")
	})
}

func TestRefusalKeepsTheRecordOfItsForm(t *testing.T) {
	withCases(t, []remark{{ID: "1"}}, func(s *caseSite) {
		s.page.Freeze()
		s.open(remark{ID: "2"})
		s.form("1").Fill("text", "wrong").Submit()
		s.want("1", "wrong", "Not this.", "")
		s.form("1").Fill("text", "right").Submit()
		if got := runtimetest.Snapshot(s.t, s.rt, caseLists.Ref("a")).Remarks; !slices.Equal(got, []string{"1:right"}) {
			s.t.Errorf("the remarks are %q", got)
		}
	})
}

func TestOtherHiddenValueUnderAnEntryShowsAnAlert(t *testing.T) {
	withCases(t, []remark{{ID: "1", Client: "a"}, {ID: "2", Client: "a"}}, func(s *caseSite) {
		s.form("1").Fill("text", "one")
		s.open(remark{ID: "1", Client: "b"}, remark{ID: "2", Client: "b"})
		s.want("1", "one", formChanged, "")
		s.want("2", "", "", "")
	})
}

func TestFormWithEntriesKeepsItsHiddenValuesUntilItIsAcceptedOrShowsTheNewVersion(t *testing.T) {
	withCases(t, []remark{{ID: "1", Client: "a"}}, func(s *caseSite) {
		wantClient := func(want string) {
			t.Helper()
			wantText(t, "the hidden value", s.form("1").Values().Get("client"), want)
		}
		s.form("1").Fill("text", "wrong")
		s.open(remark{ID: "1", Client: "b"})
		s.form("1").Submit()
		s.open(remark{ID: "1", Client: "c"})
		s.want("1", "wrong", "Not this.", "")
		wantClient("a")
		s.form("1").Fill("text", "right").Submit()
		s.want("1", "", "", "")
		wantClient("c")

		s.form("1").Fill("text", "more")
		s.open(remark{ID: "1", Client: "d"})
		s.form("1").Press("Show the new version")
		s.want("1", "", "You had entered: more", "")
		wantClient("d")
	})
}

func TestOtherHiddenFieldOfAnEditFormShowsAnAlertUnlessAWidgetHasIt(t *testing.T) {
	withCases(t, []remark{{Client: "a"}}, func(s *caseSite) {
		s.layout = func(templ.Component) templ.Component { return around(views.Object(caseLists.Ref("a")), caseEditors) }
		s.page.Reload()
		plain, widget := s.page.Form(`[action="/plain"]`).Fill("text", "one"), s.page.Form(`[action="/widget"]`).Fill("text", "two")
		s.open(remark{Client: "b"})
		if plain.Alert() != formChanged || widget.Alert() != "" {
			t.Errorf("the alerts are %q, and %q with the widget", plain.Alert(), widget.Alert())
		}
	})
}

func TestDraftSaysThatItHasLostItsFile(t *testing.T) {
	withCases(t, nil, func(s *caseSite) {
		s.layout = func(templ.Component) templ.Component {
			form := around(views.Form(addRemark, "/remark"), templ.Raw(`<input type="hidden" name="id" value="1"><input name="text"><input type="file" name="scan">`))
			return around(views.Object(caseLists.Ref("a")), form)
		}
		s.page.Reload()
		s.user = ""
		s.form("1").Fill("text", "one").Attach("scan", webtest.File{Name: "scan.txt"}).Submit()
		s.user = "ada"
		s.page.Goto("/")
		if alert := s.form("1").Alert(); !strings.Contains(alert, "A file that you had chosen could not be kept.") {
			t.Errorf("the alert is %q", alert)
		}
	})
}

func TestEntriesReturnAfterASignInOfTheSameUser(t *testing.T) {
	for user, want := range map[string][2]string{"ada": {"one", "You had entered: two"}, "bob": {}} {
		withCases(t, []remark{{ID: "1"}, {ID: "2"}}, func(s *caseSite) {
			s.form("2").Fill("text", "two")
			s.user = ""
			s.form("1").Fill("text", "one").Fill("password", "secret").Submit()
			s.user = user
			s.open(remark{ID: "3"}, remark{ID: "1"})
			s.page.Goto("/")
			s.want("1", want[0], "", want[1])
			s.want("3", "", "", want[1])
			s.page.Reload()
			s.want("1", "", "", "")
		})
	}
}
