package auction

import (
	"bytes"
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// testAccounts keeps users in memory. A request names its user in a header.
type testAccounts struct {
	mu    sync.Mutex
	users map[string]User
	down  error
}

func (s *testAccounts) Sessions(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		user, _ := s.Find(r.Context(), r.Header.Get("User"))
		next.ServeHTTP(w, r.WithContext(withUser(r.Context(), user)))
	})
}

func (s *testAccounts) Find(_ context.Context, name string) (User, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.users[name], s.down
}

func (s *testAccounts) Demote(_ context.Context, name string) error {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.users[name] = User{Name: name}
	return nil
}

func (s *testAccounts) fail(err error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	s.down = err
}

const origin = "https://auction.example"

var (
	vase           = Lots.Ref("vase")
	oldKey, newKey = bytes.Repeat([]byte("o"), 32), bytes.Repeat([]byte("n"), 32)
)

type auction struct {
	t      *testing.T
	rt     *runtimetest.Runtime
	users  *testAccounts
	live   *web.Live
	routes chi.Router
	site   *webtest.Site
}

// openAuction serves the auction with an empty database. Call it in a synctest bubble.
func openAuction(t *testing.T) *auction {
	a := &auction{t: t, rt: runtimetest.OpenConfig(t, runtime.Config{Policy: policy})}
	a.users = &testAccounts{users: map[string]User{"ada": {Name: "ada"}, "bob": {Name: "bob", Plan: "dealer"}, "sam": {Name: "sam", Staff: true}}}
	a.build(oldKey)
	a.site = webtest.Serve(t, a.live, a.routes)
	return a
}

func (a *auction) build(keys ...[]byte) {
	live, err := newLive(a.rt, a.users, keys, origin)
	a.check(err)
	a.live, a.routes = live, routes(live, a.users)
}

func (a *auction) check(err error) {
	a.t.Helper()
	if err != nil {
		a.t.Fatal(err)
	}
}

func (a *auction) visitor(name string) *webtest.Visitor {
	v := a.site.Visitor()
	v.Header.Set("User", name)
	return v
}

func (a *auction) bid(name string, amount int) {
	a.t.Helper()
	err := PlaceBid.Ask(withUser(a.t.Context(), User{Name: name}), a.rt, vase, Bid{name, amount})
	a.check(err)
}

func (a *auction) setTerms(terms Terms) {
	a.t.Helper()
	err := consign(a.t.Context(), a.rt, vase.ID(), terms)
	a.check(err)
}

func TestBidChangesAllPartsOfOtherPages(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := openAuction(t)
		ada, bob := a.visitor("ada").Get("/lots/vase"), a.visitor("bob").Get("/lots/vase")
		ada.Submit("form", url.Values{"amount": {"200"}})
		bob.WaitText("h1", "Highest bid: 200")
		bob.Equal()
		for css, want := range map[string]string{"#summary": "Bids: 1, up to 200", "ol li": "200", ".raise + .raise": "10 more is 210", "#fee": "Fee: 10"} {
			bob.WaitText(css, want)
		}
		ada.WaitText("#fee", "Fee: 20")
		if got := string(bob.Data("chart")); got != "[200]" {
			t.Errorf("the chart has %s, want [200]", got)
		}
		bob.Submit("form", url.Values{"amount": {"150"}})
		bob.WaitText("form [role=alert]", "Bid more than 200.")
		bob.Wait(`[name=amount][value="150"]`)
	})
}

func TestPageAndFormAddressOneLotIfItsIDIsEscaped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := openAuction(t)
		for _, path := range []string{"/lots/Ada's%20vase", "/lots/7%2Fb"} {
			page := a.visitor("ada").Get(path)
			page.Submit("form", url.Values{"amount": {"200"}})
			page.WaitText("h1", "Highest bid: 200")
		}
	})
}

func TestPreloadedLotsStayCurrent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := openAuction(t)
		a.bid("ada", 200)
		page := a.visitor("bob").Get("/lots?id=clock&id=vase")
		page.WaitText("h2:first-child", "clock: 0")
		page.WaitText("h2 + h2", "vase: 200")
		a.bid("ada", 300)
		page.WaitText("h2 + h2", "vase: 300")
		page.Equal()
	})
}

func TestUsersBidInTheirOwnNameOnly(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := openAuction(t)
		if got := a.visitor("").Get("/lots/vase").Submit("form", url.Values{"amount": {"5"}}).Status; got != http.StatusForbidden {
			t.Errorf("the bid of a stranger has status %d, want 403", got)
		}
		ada := a.visitor("ada").Get("/lots/vase")
		if got := ada.Submit("form", url.Values{"amount": {"4"}, "bidder": {"bob"}}).Status; got != http.StatusUnprocessableEntity {
			t.Errorf("a bid that names its bidder has status %d, want 422", got)
		}
		ada.Submit("form", url.Values{"amount": {"5"}})
		a.visitor("sam").Get("/lots/vase").WaitText("#bidders", "ada")
	})
}

func TestFormerSellerGetsNoLaterReserve(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := openAuction(t)
		a.setTerms(Terms{Seller: "ada", Reserve: 100})
		ada := a.visitor("ada")
		page := ada.Get("/lots/vase", webtest.Differences())
		page.Wait("#reserve")
		a.setTerms(Terms{Seller: "bob", Reserve: 47114711})
		page.WaitNone("#reserve")
		if strings.Contains(ada.Received(), "47114711") {
			t.Error("the former seller has received the new reserve")
		}
	})
}

func TestLostRoleEndsUpdatesOfAComponent(t *testing.T) {
	for name, withdraw := range map[string]func(*auction){
		"at the next check": func(a *auction) {
			a.check(a.users.Demote(a.t.Context(), "sam"))
			time.Sleep(40 * time.Second)
		},
		"after Revoke": func(a *auction) { a.check(demote(a.t.Context(), a.live, a.users, "sam")) },
		"after Revoke of the actor": func(a *auction) {
			a.check(a.users.Demote(a.t.Context(), "sam"))
			a.check(a.live.Revoke(a.t.Context(), actors.Revocation{Actor: actors.Address{Type: Lots.Name(), ID: vase.ID()}}))
		},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				a := openAuction(t)
				sam := a.visitor("sam")
				page := sam.Get("/lots/vase")
				page.Wait("#bidders")
				withdraw(a)
				a.bid("a secret bidder", 7)
				page.WaitText("h1", "Highest bid: 7")
				page.WaitNone("#bidders")
				if strings.Contains(sam.Received(), "a secret bidder") {
					t.Error("the page has received a later bidder")
				}
			})
		})
	}
}

func TestPageWaitsWhileItsUserCannotBeLookedUp(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := openAuction(t)
		page := a.visitor("ada").Get("/lots/vase")
		a.users.fail(errors.New("the database is down"))
		time.Sleep(40 * time.Second)
		a.bid("bob", 7)
		time.Sleep(5 * time.Second)
		page.WaitText("h1", "Highest bid: 0")
		a.users.fail(nil)
		page.WaitText("h1", "Highest bid: 7")
	})
}

func TestPageContinuesAfterTheKeysHaveChanged(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := openAuction(t)
		page := a.visitor("ada").Get("/lots/vase")
		a.build(newKey, oldKey)
		a.site.Restart(a.live, a.routes)
		a.bid("bob", 7)
		page.WaitText("h1", "Highest bid: 7")
	})
}

func TestFormsOfOtherOriginsAreRefused(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := openAuction(t)
		amount := 0
		for from, want := range map[string]int{
			origin: http.StatusOK, "": http.StatusOK, "http://auction.example": http.StatusForbidden, "https://other.example": http.StatusForbidden,
		} {
			amount++
			r, err := http.NewRequest(http.MethodPost, a.site.URL("/lots/vase/bid"), strings.NewReader(fmt.Sprintf(`{"amount":%d}`, amount)))
			a.check(err)
			r.Header.Set("Content-Type", "application/json")
			if from != "" {
				r.Header.Set("Origin", from)
			}
			answer, err := a.visitor("ada").Client().Do(r)
			a.check(err)
			a.check(answer.Body.Close())
			if answer.StatusCode != want {
				t.Errorf("a bid from %q has status %d, want %d", from, answer.StatusCode, want)
			}
		}
	})
}
