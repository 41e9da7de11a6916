package web_test

import (
	"errors"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
)

var requestKinds = []string{"submit", "validation", "rendering", "next step", "probe", "upload"}

// sendKind sends a form as a kind of request.
func (s *ticketSite) sendKind(kind, path string, values url.Values, h header) *httptest.ResponseRecorder {
	switch kind {
	case "validation":
		return s.send(path, values, with(h, "Content-Type", "application/x-lockstep-check"))
	case "rendering":
		return s.send(path, changed(values, "ls:render", "more"), h)
	case "next step":
		return s.send(path, changed(values, "ls:render", "next:second"), h)
	case "probe", "upload":
		return s.sendFile(path, values, "content", with(h, "Lockstep-Upload", kind))
	}
	return s.send(path, values, h)
}

// The rows of each case are those of the table in docs/internals/architecture.md.
func TestS33_EachKindOfRequestTakesItsStepsInOrder(t *testing.T) {
	type result struct {
		status int
		steps  string
	}
	const admitted, twice = "fill policy", "fill policy fill policy" // the second is for a request with a file
	closed := actors.Reject("closed", "This ticket is closed.")
	for _, tc := range []struct {
		name   string
		change func(s *ticketSite, path string, values url.Values, h header)
		want   []result // by requestKinds
	}{
		{"all is well", func(*ticketSite, string, url.Values, header) {}, []result{
			{200, admitted + " Validate"}, {200, admitted + " Validate Check"}, {200, admitted + " page"},
			{200, admitted + " Validate Check page"}, {200, twice}, {200, twice},
		}},
		{"another origin", func(_ *ticketSite, _ string, _ url.Values, h header) { h["Origin"] = "https://other.example" }, []result{
			{403, ""}, {403, ""}, {403, ""}, {403, ""}, {403, ""}, {403, ""},
		}},
		{"a long name", func(_ *ticketSite, _ string, v url.Values, _ header) { v.Set(strings.Repeat(".1", 501), "") }, []result{
			{413, ""}, {413, ""}, {413, ""}, {413, ""}, {413, ""}, {413, ""},
		}},
		{"another sender", func(_ *ticketSite, _ string, _ url.Values, h header) { h["X-User"] = "bob" }, []result{
			{422, admitted + " page"}, {200, admitted + " Validate Check"}, {422, admitted + " page"},
			{422, admitted + " page"}, {422, twice + " page"}, {422, twice + " page"},
		}},
		{"a fill function denies", func(s *ticketSite, _ string, _ url.Values, _ header) { s.fillErr = web.Fail(404, "none", "") }, []result{
			{404, "fill"}, {404, "fill"}, {404, "fill"}, {404, "fill"}, {404, "fill"}, {404, "fill"},
		}},
		{"a fill function rejects", func(s *ticketSite, _ string, _ url.Values, _ header) { s.fillErr = closed }, []result{
			{422, admitted + " page"}, {200, admitted}, {200, admitted + " page"},
			{422, admitted + " page"}, {422, twice + " page"}, {422, twice + " page"},
		}},
		{"the policy denies", func(_ *ticketSite, _ string, v url.Values, h header) { v.Del("_ls_key"); h["X-User"] = "mallory" }, []result{
			{403, admitted}, {403, admitted}, {403, admitted}, {403, admitted}, {403, admitted}, {403, admitted},
		}},
		{"the key is used, and a fill function rejects", func(s *ticketSite, path string, v url.Values, h header) {
			s.send(path, changed(v, "text", "first"), h)
			s.fillErr = closed
		}, []result{
			{409, admitted}, {200, admitted}, {200, admitted + " page"}, {422, admitted + " page"}, {409, twice}, {409, twice},
		}},
		{"Validate rejects", func(_ *ticketSite, _ string, v url.Values, _ header) { v.Set("text", "") }, []result{
			{422, admitted + " Validate Check page"}, {200, admitted + " Validate Check"}, {200, admitted + " page"},
			{200, admitted + " Validate Check page"}, {200, twice}, {200, twice}, // the field is not in an earlier step
		}},
	} {
		t.Run(tc.name, func(t *testing.T) {
			s := newTicketSite(t, "sqlite")
			for _, path := range keyedPaths {
				for i, kind := range requestKinds {
					s.fillErr = nil
					h := as("ada", "1")
					values := s.newForm(h)
					tc.change(s, path, values, h)
					s.takeSteps()
					w := s.sendKind(kind, path, values, h)
					if got := (result{w.Code, s.takeSteps()}); got != tc.want[i] {
						t.Errorf("%s to %s: got %v, want %v: %.200s", kind, path, got, tc.want[i], w.Body)
					}
				}
			}
		})
	}
}

func TestS33_DeniedVisitorNeverGetsThePage(t *testing.T) {
	s := newTicketSite(t, "sqlite")
	ofAda := s.newForm(as("ada", "1"))
	anonymous := changed(ofAda, "_ls_key", "k")
	forms := []url.Values{
		anonymous, ofAda, changed(anonymous, "zzz", "1"), changed(anonymous, "stars", "many"), changed(anonymous, "text", ""),
		changed(anonymous, "file", "no handle"),
	}
	for name, deny := range map[string]func() (user string){
		"the policy":                   func() string { return "mallory" },
		"the policy after a rejection": func() string { s.fillErr = actors.RejectField("text", "no", "No."); return "mallory" },
		"a fill function":              func() string { s.fillErr = web.Fail(http.StatusUnauthorized, "sign_in", ""); return "bob" },
		"a fill function that fails":   func() string { s.fillErr = errors.New("broken"); return "bob" },
		"a fill function after a refusal": func() string {
			s.fillErr, s.laterFillErr = actors.Reject("no", "No."), actors.ErrUnauthorized
			return "bob"
		},
		"the target": func() string { s.targetErr = actors.ErrNotFound; return "bob" },
	} {
		s.fillErr, s.laterFillErr, s.targetErr = nil, nil, nil
		script := as(deny(), "2")
		for _, path := range ticketPaths {
			if s.targetErr != nil && path != "/action" {
				continue
			}
			for _, h := range []header{script, withoutScript(script)} {
				for _, values := range forms {
					answers := []*httptest.ResponseRecorder{s.sendFile(path, values, strings.Repeat("large", 1000), h)}
					for _, kind := range requestKinds {
						answers = append(answers, s.sendKind(kind, path, values, h))
					}
					for i, w := range answers {
						if strings.Contains(w.Body.String(), secretOfPage) {
							t.Fatalf("%s denies request %d to %s with %s, and it gets the page: %d", name, i, path, values.Encode(), w.Code)
						}
					}
				}
			}
		}
		if steps := s.takeSteps(); strings.Contains(steps, "page") || strings.Contains(steps, "Check") {
			t.Errorf("%s denies, and the page or the check has run", name)
		}
	}
	s.wantStored(0, 0)
}

func TestS33_DeniedVisitorGetsTheReasonsAndTheLogNamesThePolicy(t *testing.T) {
	s, mallory := newTicketSite(t, "sqlite"), withoutScript(as("mallory", "1"))
	wantAnswer(t, "a wrong field", s.send("/write", url.Values{"stars": {"many"}}, mallory), 422, "must be a whole number")
	for range 2 {
		wantAnswer(t, "a rendering", s.send("/write", url.Values{"ls:render": {"x"}}, mallory), 403, "permission")
	}
	if log := s.rt.log.String(); strings.Count(log, "must allow incomplete input") != 1 {
		t.Errorf("the log is %s", log)
	}
}

func TestS3_SubmitAsksThePolicyOnce(t *testing.T) {
	s := newTicketSite(t, "sqlite")
	for _, path := range ticketPaths {
		s.send(path, s.newForm(asScript), asScript)
		if steps := strings.Join(s.steps, " "); steps != "fill policy Validate" {
			t.Errorf("%s: %s", path, steps)
		}
	}
}

func TestS15_RenderingGetsTheRejectionIfThePageHasLostTheForm(t *testing.T) {
	s := newTicketSite(t, "sqlite")
	s.fillErr = errClosedTicket
	values := changed(s.newForm(asScript), "_ls_form", "one that the page does not have")
	wantAnswer(t, "Add", s.sendKind("rendering", "/write", values, asScript), 422, "This ticket is closed.")
}

func TestS15_BrowserIsToldIfItsFormHasLostAFile(t *testing.T) {
	s, ada := newTicketSite(t, "sqlite"), withoutScript(as("ada", "1"))
	const again = "Please choose your files again."
	values := s.newForm(ada)
	kept := changed(values, "_ls_kept.file", s.upload("/write", values, ada).Get("file"))
	wantAnswer(t, "a kept file of another user", s.send("/write", kept, with(ada, "X-User", "bob")), 422, again)
	s.fillErr = errClosedTicket
	wantAnswer(t, "a rejection before the file", s.sendFile("/write", values, "content", ada), 422, again)
	s.fillErr = actors.RejectField("text", "no", "No.")
	wantAnswer(t, "a rejection at a field", s.sendFile("/write", values, "content", ada), 422, again)
}

func TestS26_KeptFileOutlastsAReplacementThatIsRefused(t *testing.T) {
	s, ada := newTicketSite(t, "sqlite"), withoutScript(as("ada", "1"))
	form := objectWith(commentForm.Form("/"), `<input type="file" name="file">`)
	page := func(*http.Request) (templ.Component, error) { return form, nil }
	values, _ := url.ParseQuery(hiddenOf(parsed(t, body(get(t, s.live.Page(page), "/", ada)))))
	s.Handler = web.Handle(s.live, commentForm, acceptAny[comment], web.Answer{Stay: true, Again: page})
	handles := parsed(t, body(s.sendFile("/", values, "content", ada))).values("[data-ls-kept] input", "value")
	if len(handles) != 1 {
		t.Fatalf("the first refusal keeps %q", handles)
	}
	w := s.sendFile("/", changed(values, "text", "hello", "_ls_kept.file", handles[0]), strings.Repeat("x", 2000), ada)
	wantAnswer(t, "the replacement", w, 422, "too large")
	parsed(t, body(w)).expect(t, "[data-ls-kept] input", "value", handles[0])
}

func TestS33_WrongFieldDoesNotHideThatTheVisitorMustSignIn(t *testing.T) {
	s := newTicketSite(t, "sqlite")
	s.fillErr = web.Fail(http.StatusUnauthorized, "sign_in", "Please sign in.")
	wantAnswer(t, "an expired handle", s.send("/write", url.Values{"file": {"expired"}}, asScript), 401, "Please sign in.")
}
