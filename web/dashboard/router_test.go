package dashboard

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"net/url"
	"regexp"
	"strings"
	"testing"
	"testing/synctest"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
)

func TestHealthCheckReadsNothing(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t)
		f.refuse("*")
		var got response
		if n := f.statementsOf(func() { got = f.send(http.MethodHead, "/ops/", nil) }); n > 0 || got.status != http.StatusOK {
			t.Errorf("HEAD has status %d after %d statements, want 200 after none", got.status, n)
		}
	})
}

func TestWithoutAPolicyPagesAreRefused(t *testing.T) {
	rt := runtimetest.OpenConfig(t, runtime.Config{})
	live, err := web.New(rt.Runtime, web.Config{Build: "test"})
	if err != nil {
		t.Fatal(err)
	}
	w := httptest.NewRecorder()
	Handler("/ops", rt.Runtime, live).ServeHTTP(w, httptest.NewRequest(http.MethodGet, "/ops/", nil))
	if w.Code != http.StatusForbidden {
		t.Errorf("status %d, want 403", w.Code)
	}
}

func TestActorPathLeadsToActorsWithAnyID(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newFixture(t, depotConfig())
		for _, id := range []string{"a/pause", "..", ".", "list.json", "x~", "50% ü?#", "<b>", "/"} {
			f.tellDepot(id, depotStore)
			if got := f.open(ActorPath(depots.Ref(id))).Text("h1"); got != "depot / "+id {
				t.Errorf("the page of %q has the heading %q", id, got)
			}
		}
	})
}

func TestTokensAreRefusedAtAnotherMount(t *testing.T) {
	for _, c := range []struct{ page, own, other string }{
		{"/ops/", "/ops/live", "/lockstep"}, {"/ops/", "/ops/live", "/status/live"}, {"/signs/dock-1", "/lockstep", "/ops/live"},
	} {
		synctest.Test(t, func(t *testing.T) {
			f := newDepot(t)
			Mount(f.router, "/status", f.rt.Runtime, f.live, Public())
			token := regexp.MustCompile(`data-ls-scope="([^"]+)"`).FindStringSubmatch(f.send(http.MethodGet, c.page, nil).body)[1]
			subscribe := func(mount string) string {
				body := fmt.Sprintf(`{"protocol":[%q],"commands":[{"t":"sub","n":1,"scopes":[{"s":"s1","token":%q}]}]}`, wire.Subprotocol, token)
				w, r := httptest.NewRecorder(), httptest.NewRequest(http.MethodPost, mount+"/poll", strings.NewReader(body))
				r.Header = http.Header{"Origin": {"http://" + r.Host}, "Content-Type": {"application/json"}}
				f.router.ServeHTTP(w, r)
				return w.Body.String()
			}
			if got := subscribe(c.own); !strings.Contains(got, "data-ls=") {
				t.Errorf("the token of %s gets no HTML at its own mount: %s", c.page, got)
			}
			if got := subscribe(c.other); strings.Contains(got, "data-ls=") || !strings.Contains(got, `"stale"`) {
				t.Errorf("the token of %s is not refused at %s: %s", c.page, c.other, got)
			}
		})
	}
}

func TestOwnPageHasATabAndAPolicy(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		show := func(*http.Request) (templ.Component, error) {
			return within(dataTable("Payments", []tableColumn{{"Order", "main"}, {"Amount", "num"}}), templ.Raw(`<tr><td>7</td><td class="bad">12</td></tr>`)), nil
		}
		f := newFixture(t, depotConfig(), Page("Payments", "payments", Access{Action: "audit", Resource: "payment"}, show, func(context.Context) int { return 2 }))
		p := f.open("/payments")
		p.WaitText("nav [aria-current=page]", "Payments 2")
		p.WaitText("td.num.bad[data-l=Amount][role=cell]", "12")

		f.refuse("audit")
		if got := f.get("/payments").status; got != http.StatusForbidden || strings.Contains(f.get("/").body, "Payments") {
			t.Errorf("without the right, the page has status %d, want 403 and no tab", got)
		}
	})
}

func TestOwnPageWithAMistakePanicsAtMount(t *testing.T) {
	f := newFixture(t, depotConfig())
	show := func(*http.Request) (templ.Component, error) { return templ.NopComponent, nil }
	for want, option := range map[string]Option{
		"for the policy":    Page("A", "a", Access{}, show),
		"/actors is in use": Page("A", "actors", showRuntime, show),
		"/live is in use":   Page("A", "live", showRuntime, show),
	} {
		func() {
			defer func() {
				if got := fmt.Sprint(recover()); !strings.Contains(got, want) {
					t.Errorf("panic %q, want %q", got, want)
				}
			}()
			Handler("/other", f.rt.Runtime, f.live, option)
		}()
	}
}

func TestRequireReasonAsksAlsoForActionsWithoutAConfirmation(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t, RequireReason())
		p := f.open("/actors/depot/dock-2")
		p.Submit("form[action$=resume]", nil)
		p.Submit(".confirmation", url.Values{reasonField: {" "}})
		p.WaitText("[role=alert]", "Give a reason for the audit log.")
		p.Submit(".confirmation", url.Values{reasonField: {"counted"}})
		p.Wait(".notice")
		if got := f.recordedChanges(); len(got) != 3 || got[0].Action != "resume" || got[0].Operator != "mara" || got[0].Reason != "counted" {
			t.Errorf("the audit log has %+v", got)
		}
		p.Reload()
		p.WaitNone(".notice")
	})
}

func TestDestroyingNeedsTheTypedID(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		f := newDepot(t)
		p := f.open("/actors/depot/dock-1/destroy")
		p.Submit(".confirmation", url.Values{typedField: {"dock-2"}, reasonField: {"a duplicate"}})
		p.WaitText("[role=alert]", "Type dock-1 to confirm.")
		p.Wait("[name=reason][value='a duplicate']")
		if runtimetest.Snapshot(t, f.rt, depots.Ref("dock-1")).Text == "" {
			t.Error("the actor was destroyed")
		}
	})
}
