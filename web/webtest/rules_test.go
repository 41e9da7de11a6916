package webtest_test

import (
	"bytes"
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
	"github.com/lockstep-go/lockstep/web/webtest/testdata/room"
)

// team is the actor of an application with tenants. The id of a team is the name of its only member.
type team struct{ Motto string }

type motto struct {
	Text string `json:"text"`
}

var (
	teams    = actors.Define("team", func() team { return team{Motto: "first"} })
	setMotto = actors.Command(teams, "set_motto", func(s *team, _ *actors.Turn[team], in motto) error {
		s.Motto = in.Text
		return nil
	})
	clearMotto = actors.BareCommand(teams, "clear_motto", func(s *team, _ *actors.Turn[team]) error {
		s.Motto = ""
		return nil
	})
	mottos     = actors.Observable(teams, "motto", func(s team) string { return s.Motto })
	mottoValue = actors.Shared(teams, "motto_value", func(s team) string { return s.Motto })
	mottoQuery = actors.Query(teams, "motto_query", func(s team) string { return s.Motto })
	mottoHas   = actors.QueryWith(teams, "motto_has", func(s team, word string) (bool, error) { return strings.Contains(s.Motto, word), nil })
	mottoView  = views.Component1("motto_view", mottos, paragraph("motto", ""))
	budgetView = views.Component1("budget_view", mottos, paragraph("budget", "secret budget of "))

	invoices    = livequery.New("team_invoices", func(_ context.Context, _ *sql.Tx, team string) (string, error) { return team, nil })
	invoiceView = views.Component1("invoice_view", invoices, paragraph("invoices", "invoices of "))

	invite      = views.DefineForm[motto]("invite_member")
	otherInvite = views.DefineForm[motto]("invite_member")
)

func paragraph(id, prefix string) func(string) templ.Component {
	return func(text string) templ.Component {
		return templ.Raw(`<p id="` + id + `">` + prefix + templ.EscapeString(text) + `</p>`)
	}
}

func enclosing(outer templ.Component, children ...templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return outer.Render(templ.WithChildren(ctx, templ.Join(children...)), w)
	})
}

type memberKey struct{}

func isMember(ctx context.Context, team string) error {
	return actors.AllowIf(ctx.Value(memberKey{}) == team)
}

// tenants is that application with a policy.
type tenants struct {
	*webtest.Site
	t       *testing.T
	rt      *runtimetest.Runtime
	live    *web.Live
	mux     *http.ServeMux
	log     *sharedLog
	invited atomic.Int32
}

type sharedLog struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (l *sharedLog) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *sharedLog) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

func withTenants(t *testing.T, policy actors.Policy, test func(t *testing.T, app *tenants)) {
	synctest.Test(t, func(t *testing.T) {
		app := &tenants{t: t, log: &sharedLog{}}
		log := slog.New(slog.NewTextHandler(app.log, nil))
		app.rt = runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{teams, invoices}, Policy: policy, Logger: log})
		live, err := web.New(app.rt, web.Config{Logger: log, Person: func(ctx context.Context) views.Person {
			name, _ := ctx.Value(memberKey{}).(string)
			return views.Person{ID: name, Name: name}
		}})
		if err != nil {
			t.Fatal(err)
		}
		app.live, app.Site = live, webtest.Serve(t, live, app.routes(live))
		test(t, app)
	})
}

func (app *tenants) routes(live *web.Live) http.Handler {
	page := func(content func(team string) templ.Component) http.Handler {
		return live.Page(func(r *http.Request) (templ.Component, error) {
			return templ.Join(templ.Raw("<html><head>"), views.Script(), templ.Raw("</head><body>"), content(r.PathValue("team"))), nil
		})
	}
	sendInvitation := func(*http.Request, *sql.Tx, motto) error {
		app.invited.Add(1)
		return nil
	}
	countInvitation := func(http.ResponseWriter, *http.Request, motto) (int32, error) { return app.invited.Add(1), nil }
	stay := web.Answer{Stay: true, Editable: []string{"text"}}

	mux := http.NewServeMux()
	app.mux = mux
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.Handle("GET /teams/{team}", page(func(id string) templ.Component {
		return enclosing(views.Object(teams.Ref(id)), mottoView, budgetView)
	}))
	mux.Handle("GET /invoices/{team}", page(func(id string) templ.Component { return enclosing(views.Object(invoices.With(id)), invoiceView) }))
	mux.Handle("GET /value/{team}", page(func(id string) templ.Component {
		return enclosing(views.Object(teams.Ref(id)), views.Value(mottoValue))
	}))
	mux.Handle("GET /here/{team}", page(room.Viewers.At))
	mux.Handle("GET /invite", page(func(string) templ.Component { return templ.Join(views.Flash(), invite.Form("/counted")) }))
	mux.Handle("POST /teams/{team}/motto", web.Action(live, setMotto, web.ByPath(teams, "team"), stay))
	mux.Handle("POST /teams/{team}/clear", web.Action(live, clearMotto, web.ByPath(teams, "team"), web.Answer{Stay: true}))
	mux.Handle("POST /teams/{team}/misspelled", web.Action(live, setMotto, web.ByPath(teams, "taem"), stay))
	mux.Handle("POST /teams/{team}/invite", web.WriteCommand(live, invite, sendInvitation, stay))
	mux.Handle("POST /teams/{team}/other", web.WriteCommand(live, otherInvite, sendInvitation, stay))
	mux.Handle("POST /counted", web.Handle(live, invite, countInvitation, web.Answer{
		Editable:  []string{"text"},
		NextFrom:  web.Result(func(_ *http.Request, n int32) string { return fmt.Sprint("/invite?n=", n) }),
		FlashFrom: web.Result(func(_ *http.Request, n int32) string { return fmt.Sprint("Invitation ", n) }),
	}))
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		ctx := actors.AsServer(r.Context()) // as careless middleware would leave it; pages and forms must ignore that
		mux.ServeHTTP(w, r.WithContext(context.WithValue(ctx, memberKey{}, r.Header.Get("X-User"))))
	})
}

func (app *tenants) user(name string) *webtest.Visitor {
	v := app.Visitor()
	v.Header.Set("X-User", name)
	return v
}

// expect sends a request like "GET /teams/ada" as a user. A POST has the JSON document in body.
func (app *tenants) expect(status int, user, request, body string) {
	app.t.Helper()
	method, path, _ := strings.Cut(request, " ")
	r, err := http.NewRequestWithContext(app.t.Context(), method, app.URL(path), strings.NewReader(body))
	if err != nil {
		app.t.Fatal(err)
	}
	r.Header.Set("Content-Type", "application/json")
	r.Header.Set("X-User", user)
	answer, err := app.Visitor().Client().Do(r)
	if err != nil {
		app.t.Fatal(err)
	}
	text, err := io.ReadAll(answer.Body)
	if err = errors.Join(err, answer.Body.Close()); err != nil || answer.StatusCode != status || bytes.Contains(text, []byte("actors.Rules")) {
		app.t.Errorf("%s as %s: got %d, %v and %s, want %d", request, user, answer.StatusCode, err, text, status)
	}
}

func (app *tenants) mottoOf(id string) string {
	app.t.Helper()
	state, err := teams.Ref(id).Snapshot(actors.AsServer(app.t.Context()), app.rt)
	if err != nil {
		app.t.Fatal(err)
	}
	return state.Motto
}

func TestA1_RulesKeepTenantsApart(t *testing.T) {
	policy := actors.Rules(
		teams.Readers(isMember), teams.Destroyers(isMember), invoices.Readers(isMember), invoiceView.Readers(isMember), clearMotto.Senders(isMember),
		setMotto.Senders(func(ctx context.Context, id string, in motto) error {
			return errors.Join(isMember(ctx, id), actors.AllowIf(in.Text != "rude"))
		}),
		web.Senders(invite, func(r *http.Request, in motto) error {
			return errors.Join(isMember(r.Context(), r.PathValue("team")), actors.AllowIf(in.Text != "rude"))
		}),
	)
	withTenants(t, policy, func(t *testing.T, app *tenants) {
		page := app.user("ada").Get("/teams/ada")
		app.user("ada").Get("/invoices/ada").WaitText("#invoices", "invoices of ada")
		app.expect(403, "bob", "GET /teams/ada", "")
		app.expect(403, "bob", "GET /invoices/ada", "")

		app.expect(200, "ada", "POST /teams/ada/motto", `{"text":"second"}`)
		app.expect(403, "ada", "POST /teams/ada/motto", `{"text":"rude"}`)
		app.expect(403, "bob", "POST /teams/ada/motto", `{"text":"third"}`)
		app.expect(403, "bob", "POST /teams/ada/clear", `{}`)
		page.WaitText("#motto", "second")
		if got := app.mottoOf("ada"); got != "second" {
			t.Errorf("the motto is %q", got)
		}
		app.expect(200, "ada", "POST /teams/ada/clear", `{}`)

		app.expect(200, "ada", "POST /teams/ada/invite", `{"text":"eve"}`)
		app.expect(403, "ada", "POST /teams/ada/invite", `{"text":"rude"}`)
		app.expect(403, "bob", "POST /teams/ada/invite", `{"text":"eve"}`)
		if n := app.invited.Load(); n != 1 {
			t.Errorf("%d invitations were sent, want 1", n)
		}

		if _, err := teams.Ref("ada").Destroy(context.WithValue(t.Context(), memberKey{}, "bob"), app.rt); !errors.Is(err, actors.ErrUnauthorized) {
			t.Errorf("Destroy by another user: %v", err)
		}
		if existed, err := teams.Ref("ada").Destroy(context.WithValue(t.Context(), memberKey{}, "ada"), app.rt); !existed || err != nil {
			t.Errorf("Destroy by the member: %v, %v", existed, err)
		}
		if strings.Contains(app.log.String(), "rule_missing") {
			t.Errorf("the log reports a missing rule:\n%s", app.log)
		}
	})
}

func TestA1_RuleOfAComponentAppliesInAdditionAlsoOnOpenPages(t *testing.T) {
	var showsBudget atomic.Bool
	policy := actors.Rules(teams.Readers(isMember), budgetView.Readers(func(context.Context, string) error { return actors.AllowIf(showsBudget.Load()) }))
	withTenants(t, policy, func(t *testing.T, app *tenants) {
		showsBudget.Store(true)
		app.expect(403, "bob", "GET /teams/ada", "")
		ada := app.user("ada")
		page := ada.Get("/teams/ada")
		page.WaitText("#budget", "secret budget of first")

		showsBudget.Store(false)
		actor := actors.Address{Type: teams.Name(), ID: "ada"}
		if err := app.live.Revoke(t.Context(), actors.Revocation{Actor: actor}); err != nil {
			t.Fatal(err)
		}
		page.WaitNone("#budget")
		if err := setMotto.Ask(actors.AsServer(t.Context()), app.rt, teams.Ref("ada"), motto{"second"}); err != nil {
			t.Fatal(err)
		}
		page.WaitText("#motto", "second")
		if strings.Contains(ada.Received(), "secret budget of second") {
			t.Error("the page has received the component after the right was withdrawn")
		}
	})
}

func TestA1_WhatHasNoRuleIsDeniedAndTheLogNamesTheLine(t *testing.T) {
	allow := func(context.Context, string) error { return nil }
	withTenants(t, actors.Rules(mottoView.Readers(allow)), func(t *testing.T, app *tenants) {
		app.expect(403, "ada", "GET /teams/ada", "")
		app.expect(403, "ada", "GET /invoices/ada", "")
		app.expect(200, "ada", "GET /here/ada", "")
		app.expect(403, "ada", "POST /teams/ada/motto", `{"text":"private words"}`)
		app.expect(403, "ada", "POST /teams/ada/clear", `{}`)
		app.expect(403, "ada", "POST /teams/ada/invite", `{"text":"private words"}`)
		_, destroyed := teams.Ref("ada").Destroy(t.Context(), app.rt)
		operated := app.rt.Admin().Authorize(t.Context(), actors.AdminRequest{Action: "show", Resource: "runtime"})
		if !errors.Is(destroyed, actors.ErrUnauthorized) || !errors.Is(operated, actors.ErrUnauthorized) {
			t.Errorf("got %v for Destroy and %v for an operator", destroyed, operated)
		}

		log := app.log.String()
		for _, line := range []string{
			"Teams.Readers(func(ctx context.Context, id string) error",
			"TeamInvoices.Readers(func(ctx context.Context, parameters string) error",
			"views.PlaceReaders(func(ctx context.Context, place string) error",
			"SetMotto.Senders(func(ctx context.Context, id string, in webtest_test.motto) error",
			"ClearMotto.Senders(func(ctx context.Context, id string) error",
			"web.Senders(InviteMember, func(r *http.Request, in webtest_test.motto) error",
			"Teams.Destroyers(func(ctx context.Context, id string) error",
			"actors.Operators(func(ctx context.Context, r actors.AdminRequest) error",
		} {
			if !strings.Contains(log, line) {
				t.Errorf("the log lacks %s:\n%s", line, log)
			}
		}
		if strings.Contains(log, "private words") || app.mottoOf("ada") != "first" || app.invited.Load() != 0 {
			t.Errorf("a denied input was stored or logged:\n%s", log)
		}
	})
}

func TestA1_ExistingPolicyIsAskedOnlyAboutWhatHasNoRule(t *testing.T) {
	policy := actors.Rules(actors.Otherwise(actors.InsecureAllowAll()), invoices.Readers(isMember), clearMotto.Senders(isNobody), budgetView.Readers(isNobody))
	withTenants(t, policy, func(t *testing.T, app *tenants) {
		app.expect(403, "bob", "GET /invoices/ada", "")
		app.expect(403, "bob", "POST /teams/ada/clear", `{}`)
		app.expect(200, "bob", "POST /teams/ada/motto", `{"text":"second"}`)
		page := app.user("bob").Get("/teams/ada")
		page.WaitText("#motto", "second")
		page.WaitNone("#budget")
	})
	denyAll := func(context.Context, actors.Request) error { return actors.ErrUnauthorized }
	policy = actors.Rules(teams.Public(), actors.Otherwise(actors.Policy{Query: denyAll, Subscribe: denyAll}))
	withTenants(t, policy, func(_ *testing.T, app *tenants) {
		app.user("bob").Get("/teams/ada").WaitText("#motto", "first")
		app.expect(403, "bob", "GET /invoices/ada", "")
		app.expect(403, "bob", "POST /teams/ada/motto", `{"text":"second"}`)
	})
}

func TestA1_PresenceHasARule(t *testing.T) {
	isPresent := func(ctx context.Context, _ string) error { return actors.AllowIf(ctx.Value(memberKey{}) != "eve") }
	sees := func(ctx context.Context, place string) error { return isMember(ctx, place) }
	withTenants(t, actors.Rules(views.PlaceReaders(isPresent), room.Viewers.Readers(sees)), func(t *testing.T, app *tenants) {
		eve := app.user("eve")
		eve.Get("/here/eve")
		app.user("ada").Get("/here/ada").Wait("ul")
		app.user("bob").Get("/here/ada")
		synctest.Wait()
		for user, want := range map[string]bool{"ada": true, "bob": false} {
			if got := len(app.user(user).Get("/here/ada").Find("[data-ls-scope]")) > 0; got != want {
				t.Errorf("%s follows the place: %v, want %v", user, got, want)
			}
		}
		if strings.Contains(eve.Received(), "data-ls-scope") {
			t.Error("a visitor whom the rule of places refuses follows a place")
		}
	})
}

func TestA1_RuleOfAFormDoesNotOpenAnotherFormWithItsName(t *testing.T) {
	withTenants(t, actors.Rules(invite.Public()), func(t *testing.T, app *tenants) {
		app.expect(200, "", "POST /teams/ada/invite", `{"text":"eve"}`)
		app.expect(403, "", "POST /teams/ada/other", `{"text":"eve"}`)
		if !strings.Contains(app.log.String(), "give each form a name") {
			t.Errorf("the log does not name the cause:\n%s", app.log)
		}
	})
}

func TestRulesReportsMistakesAtTheStart(t *testing.T) {
	for want, rules := range map[string][]actors.Rule{
		"two rules for the readers of team:":                   {teams.Public(), teams.Readers(isMember)},
		"two rules for the senders of team.set_motto":          {setMotto.Public(), setMotto.Public()},
		"two rules for all that has no rule":                   {actors.Otherwise(actors.Policy{}), actors.Otherwise(actors.Policy{})},
		"the readers of team_invoices has a nil function":      {invoices.Readers(nil)},
		"the readers of team_invoices.invoice_view has a nil":  {invoiceView.Readers(nil)},
		"the senders of __form__.invite_member has a nil func": {web.Senders(invite, nil)},
		"operators has a nil function":                         {actors.Operators(nil)},
		"rule 2 of Rules is empty":                             {teams.Public(), {}},
	} {
		if got := panicOf(func() { actors.Rules(rules...) }); !strings.Contains(got, want) {
			t.Errorf("got the panic %q, want one with %q", got, want)
		}
	}
}

func panicOf(f func()) (text string) {
	defer func() { text = fmt.Sprint(recover()) }()
	f()
	return ""
}

func TestTypedRuleNeverDecidesAboutAMissingInput(t *testing.T) {
	policy := actors.Rules(setMotto.Senders(func(_ context.Context, _ string, in motto) error { return actors.AllowIf(in.Text != "rude") }))
	withTenants(t, policy, func(t *testing.T, app *tenants) {
		call := actors.Call{Type: teams.Name(), ID: "ada", Operation: setMotto.Name(), Arguments: []byte(`{"text":"rude"}`)}
		if _, err := app.rt.AskCall(t.Context(), call); !errors.Is(err, actors.ErrUnauthorized) || app.mottoOf("ada") != "first" {
			t.Errorf("a call without its Input: %v", err)
		}
	})
}

func TestByPathLogsAParameterThatTheRouteLacks(t *testing.T) {
	withTenants(t, actors.InsecureAllowAll(), func(t *testing.T, app *tenants) {
		app.expect(500, "ada", "POST /teams/ada/misspelled", `{"text":"second"}`)
		if !strings.Contains(app.log.String(), `no parameter \"taem\"`) {
			t.Errorf("the log does not name the parameter:\n%s", app.log)
		}
	})
}

func TestResultMakesTheNextAddressAndIsCheckedAtTheStart(t *testing.T) {
	withTenants(t, actors.Rules(invite.Public()), func(t *testing.T, app *tenants) {
		page := app.user("ada").Get("/invite")
		if answer := page.Submit("form", url.Values{}); !strings.HasSuffix(answer.Next, "/invite?n=1") || page.Flash() != "Invitation 1" {
			t.Errorf("got %+v and the message %q", answer, page.Flash())
		}

		text := web.Result(func(*http.Request, string) string { return "/" })
		for want, answer := range map[string]web.Answer{
			"Answer.NextFrom takes a string, but the result is a actors.None": {NextFrom: text},
			"Answer.FlashFrom takes a string":                                 {Stay: true, FlashFrom: text},
			"Answer.NextFrom or Answer.NextFor, not both":                     {NextFrom: text, NextFor: func(*http.Request, any) string { return "/" }},
		} {
			if got := panicOf(func() { web.Action(app.live, setMotto, web.To(teams.Ref("ada")), answer) }); !strings.Contains(got, want) {
				t.Errorf("got the panic %q, want one with %q", got, want)
			}
		}
	})
}

func TestA1_ValuesAndQueriesHaveRules(t *testing.T) {
	withTenants(t, actors.Rules(teams.Public(), mottoValue.Readers(isMember), mottoQuery.Readers(isMember)), func(t *testing.T, app *tenants) {
		for user, want := range map[string]bool{"ada": true, "bob": false} {
			visitor := app.user(user)
			visitor.Get("/value/ada")
			_, err := mottoQuery.Ask(context.WithValue(t.Context(), memberKey{}, user), app.rt, teams.Ref("ada"))
			if sees := strings.Contains(visitor.Received(), "first"); sees != want || (err == nil) != want {
				t.Errorf("%s sees the value: %v, and gets %v from the query", user, sees, err)
			}
		}
	})
}

func TestA1_ExistingPolicyIsNotAskedAboutAComponentWithARule(t *testing.T) {
	old := func(_ context.Context, r actors.Request) error { return actors.AllowIf(r.Operation != "budget_view") }
	policy := actors.Rules(budgetView.Readers(isMember), actors.Otherwise(actors.Policy{Query: old, Subscribe: old}))
	withTenants(t, policy, func(_ *testing.T, app *tenants) {
		app.user("ada").Get("/teams/ada").WaitText("#budget", "secret budget of first")
	})
}

func TestRuleThatReadsItsActorForTheVisitorDeniesAndLogsTheFix(t *testing.T) {
	var rt actors.Client
	policy := actors.Rules(teams.Readers(func(ctx context.Context, id string) error {
		if id == "careful" {
			ctx = actors.AsServer(ctx)
		}
		_, err := teams.Ref(id).Snapshot(ctx, rt)
		return err
	}))
	withTenants(t, policy, func(t *testing.T, app *tenants) {
		rt = app.rt
		app.expect(200, "ada", "GET /teams/careful", "")
		app.expect(403, "ada", "GET /teams/ada", "")
		if !strings.Contains(app.log.String(), "make that call with actors.AsServer") {
			t.Errorf("the log does not name the fix:\n%s", app.log)
		}
	})
}

func TestByPathDecodesIDsWithEachRouter(t *testing.T) {
	withTenants(t, actors.InsecureAllowAll(), func(t *testing.T, app *tenants) {
		action := web.Action(app.live, setMotto, web.ByPath(teams, "team"), web.Answer{Stay: true, Editable: []string{"text"}})
		mux, router := http.NewServeMux(), chi.NewRouter()
		mux.Handle("POST /teams/{team}/motto", action)
		router.Post("/teams/{team}/motto", action)
		for name, handler := range map[string]http.Handler{"net/http": mux, "chi": router} {
			for _, id := range []string{"a b", "acme/7", "Smith, John", "100%41", "100%41/b"} {
				r := httptest.NewRequest(http.MethodPost, "/teams/"+url.PathEscape(id)+"/motto", strings.NewReader(`{"text":"`+name+`"}`))
				r.Header.Set("Content-Type", "application/json")
				handler.ServeHTTP(httptest.NewRecorder(), r)
				if got := app.mottoOf(id); got != name {
					t.Errorf("with %s, the motto of %q is %q", name, id, got)
				}
			}
		}
	})
}

func TestWaitReportsAnUnknownMessageUnderATypedRule(t *testing.T) {
	policy := actors.Rules(setMotto.Senders(func(ctx context.Context, id string, _ motto) error { return isMember(ctx, id) }))
	withTenants(t, policy, func(t *testing.T, app *tenants) {
		ada, bob := context.WithValue(t.Context(), memberKey{}, "ada"), context.WithValue(t.Context(), memberKey{}, "bob")
		sent, err := setMotto.Tell(ada, app.rt, teams.Ref("ada"), motto{"second"})
		if err != nil {
			t.Fatal(err)
		}
		if _, err := setMotto.Wait(ada, app.rt, sent); err != nil {
			t.Errorf("the sender waits: %v", err)
		}
		if _, err := setMotto.Wait(bob, app.rt, sent); !errors.Is(err, actors.ErrUnauthorized) || errors.Is(err, actors.ErrUnknownMessage) {
			t.Errorf("another user waits: %v", err)
		}
		if _, err := teams.Ref("ada").Destroy(actors.AsServer(ada), app.rt); err != nil {
			t.Fatal(err)
		}
		if _, err := setMotto.Wait(ada, app.rt, sent); !errors.Is(err, actors.ErrUnauthorized) || !errors.Is(err, actors.ErrUnknownMessage) {
			t.Errorf("the sender waits for a message that is gone: %v", err)
		}
	})
}

func TestA1_LogNamesTheRuleOfTheActorForAQueryWithInput(t *testing.T) {
	withTenants(t, actors.Rules(mottoHas.Readers(isMember)), func(t *testing.T, app *tenants) {
		_, err := mottoHas.Ask(t.Context(), app.rt, teams.Ref("ada"), "first")
		if !errors.Is(err, actors.ErrUnauthorized) || !strings.Contains(app.log.String(), "Teams.Readers(func(ctx context.Context, id string) error") {
			t.Errorf("got %v and the log:\n%s", err, app.log)
		}
	})
}
