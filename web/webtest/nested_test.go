package webtest_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"maps"
	"math/rand/v2"
	"net/http"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// offer is an actor with a price that only the manager may see. Its cards contain the price while the offer is open.
type offer struct {
	Card  offerCard `json:"card"`
	Price string    `json:"price"`
}

type offerCard struct {
	Title  string `json:"title"`
	Open   bool   `json:"open"`
	Broken bool   `json:"broken"` // the cards cannot be rendered
}

var (
	offers     = actors.Define("offer", func() offer { return offer{} })
	setOffer   = actors.Message[offer, actors.None](offers, "set")
	offerPrice = actors.Shared(offers, "price", func(o offer) string { return o.Price })
	offerCards = actors.Observable(offers, "card", func(o offer) offerCard { return o.Card })
	// The first row is long, so that a change of the list is shorter than the list.
	offerRows     = actors.Observable(offers, "rows", func(o offer) []offerCard { return []offerCard{{Title: strings.Repeat("x", 500)}, o.Card} })
	offerConstant = actors.Observable(offers, "constant", func(offer) int { return 0 })

	sharedCard   = views.Component1("shared_card", offerCards, showCard)
	personalCard = views.Component1("personal_card", offerCards, showCard).PerViewer()
	groupCard    = views.Component1("group_card", offerCards, showCard).By(func(context.Context) string { return "all" })
	cardList     = views.List("card_list", offerRows, func(c offerCard) string { return c.Title }, showRows, showRow)

	// Frames contain the shared card. They are not rendered again when the card changes.
	sharedFrame   = views.Component1("shared_frame", offerConstant, showFrame)
	personalFrame = views.Component1("personal_frame", offerConstant, showFrame).PerViewer()

	allCards = map[string]templ.Component{
		"shared": sharedCard, "personal": personalCard, "group": groupCard, "list": cardList,
		"shared inside shared": sharedFrame, "shared inside personal": personalFrame,
	}
)

func init() {
	setOffer.Handle(func(o *offer, _ *actors.Turn[offer], next offer) (actors.None, error) {
		*o = next
		return actors.None{}, nil
	})
}

func showCard(c offerCard) templ.Component {
	switch {
	case c.Broken:
		return templ.ComponentFunc(func(context.Context, io.Writer) error { return errors.New("the card is broken") })
	case c.Open:
		return element("p", templ.Raw(c.Title), views.Value(offerPrice))
	}
	return element("p", templ.Raw(c.Title))
}

func showFrame(int) templ.Component { return element("div", sharedCard) }

func showRow(c offerCard) templ.Component { return element("li", showCard(c)) }

func showRows() templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return element("ul", templ.GetChildren(ctx)).Render(ctx, w)
	})
}

func element(tag string, content ...templ.Component) templ.Component {
	return join(templ.Raw("<"+tag+">"), join(content...), templ.Raw("</"+tag+">"))
}

// offerScope returns a scope of the offer.
func offerScope(content ...templ.Component) templ.Component {
	return inside(views.Object(offers.Ref("a")), element("section", content...))
}

// offerSite shows an offer to the manager and to a guest. The guest has one page with a socket and one that polls.
type offerSite struct {
	t              *testing.T
	rt             *runtimetest.Runtime
	manager, guest *webtest.Visitor
	pages          []*webtest.Page
	policyDelay    atomic.Int64 // how long the policy takes to decide about the price
	guestAllowed   atomic.Bool  // the guest may see the price too
}

// newOfferSite commits the first state and opens the pages.
func newOfferSite(t *testing.T, body templ.Component, first offer) *offerSite {
	s := &offerSite{t: t}
	policy := actors.InsecureAllowAll()
	policy.Query = func(ctx context.Context, r actors.Request) error {
		if r.Operation != "price" {
			return nil
		}
		time.Sleep(time.Duration(s.policyDelay.Load()))
		if ctx.Value(userKey{}) != "manager" && !s.guestAllowed.Load() {
			return actors.ErrUnauthorized
		}
		return nil
	}
	s.rt = runtimetest.OpenConfig(t, runtime.Config{Types: []actors.AnyType{offers}, Policy: policy})
	live, err := web.New(s.rt, web.Config{
		Logger:   slog.New(slog.DiscardHandler),
		Keys:     [][]byte{[]byte("32 random bytes of your own, here")},
		Identify: func(r *http.Request) web.Identity { return web.Identity{Principal: r.Header.Get("X-User")} },
	})
	if err != nil {
		t.Fatal(err)
	}
	r := chi.NewRouter()
	r.Use(withUser, live.Middleware)
	live.Mount(r)
	r.Get("/", live.Page(func(*http.Request) (templ.Component, error) {
		return join(views.Script(), body), nil
	}))
	site := webtest.Serve(t, live, r)
	s.manager, s.guest = site.Visitor(), site.Visitor()
	s.manager.Header.Set("X-User", "manager")
	s.guest.Header.Set("X-User", "guest")
	s.commit(first)
	s.pages = []*webtest.Page{s.manager.Get("/"), s.guest.Get("/"), s.guest.Get("/", webtest.LongPolling())}
	time.Sleep(time.Second)
	return s
}

// commit sets the state, and gives the hub 200 ms to send it.
func (s *offerSite) commit(o offer) {
	s.t.Helper()
	if _, err := setOffer.Ask(s.t.Context(), s.rt, offers.Ref("a"), o); err != nil {
		s.t.Fatal(err)
	}
	time.Sleep(200 * time.Millisecond)
}

// allowGuest grants or withdraws the guest's right to the price, and waits until the hub has asked the policy again.
func (s *offerSite) allowGuest(allowed bool) {
	s.guestAllowed.Store(allowed)
	time.Sleep(30 * time.Second)
}

// wantPriceForManagerOnly checks that only the manager has received a price, and that all pages are current.
func (s *offerSite) wantPriceForManagerOnly() {
	s.t.Helper()
	time.Sleep(10 * time.Second)
	s.policyDelay.Store(0)
	if strings.Contains(s.guest.Received(), "euros") {
		s.t.Error("the guest has received a price")
	}
	if !strings.Contains(s.manager.Received(), "euros") {
		s.t.Error("the manager has received no price")
	}
	s.wantCurrentPages()
}

// wantCurrentPages checks that all pages equal a new GET.
func (s *offerSite) wantCurrentPages() {
	s.t.Helper()
	for _, page := range s.pages {
		page.Equal()
	}
}

func openOffer(n int) offer {
	return offer{offerCard{Title: fmt.Sprint("open ", n), Open: true}, fmt.Sprint(n, " euros")}
}

var closedOffer = offer{offerCard{Title: "closed"}, "0 euros"}

// onAllCards runs a test with each kind of card.
func onAllCards(t *testing.T, first offer, test func(*testing.T, *offerSite)) {
	for name, card := range allCards {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { test(t, newOfferSite(t, offerScope(card), first)) })
		})
	}
}

func TestC4_RefusedValueInsideAComponentGetsNoUpdates(t *testing.T) {
	onAllCards(t, openOffer(1), func(_ *testing.T, s *offerSite) {
		s.commit(openOffer(2))
		s.commit(offer{openOffer(2).Card, "3 euros"})
		s.wantPriceForManagerOnly()
	})
}

func TestC4_RefusedValueThatAppearsInAComponentIsNotSent(t *testing.T) {
	for name, commits := range map[string]func(*offerSite){
		"with one commit": func(s *offerSite) { s.commit(openOffer(1)) },
		"after a failed render": func(s *offerSite) {
			s.commit(offer{Card: offerCard{Broken: true}})
			s.commit(openOffer(1))
		},
		"with another commit while the policy decides": func(s *offerSite) {
			s.policyDelay.Store(int64(time.Second))
			s.commit(openOffer(1))
			s.commit(openOffer(2))
		},
	} {
		t.Run(name, func(t *testing.T) {
			onAllCards(t, closedOffer, func(_ *testing.T, s *offerSite) {
				commits(s)
				s.wantPriceForManagerOnly()
			})
		})
	}
}

func TestC4_RightToAValueInsideAComponentIsCheckedAgain(t *testing.T) {
	onAllCards(t, closedOffer, func(t *testing.T, s *offerSite) {
		s.commit(openOffer(1))
		s.allowGuest(true)
		s.wantCurrentPages()

		s.allowGuest(false)
		s.commit(offer{openOffer(1).Card, "2 euros"})
		s.wantCurrentPages()
		if got := s.guest.Received(); !strings.Contains(got, "1 euros") || strings.Contains(got, "2 euros") {
			t.Errorf("the guest may see only the first price, and has received %s", got)
		}
	})
}

func TestC1_HiddenComponentReturnsWhenItContainsNothingRefused(t *testing.T) {
	onAllCards(t, openOffer(1), func(_ *testing.T, s *offerSite) {
		for _, o := range []offer{closedOffer, openOffer(2), closedOffer} {
			s.commit(o)
			s.wantCurrentPages()
		}
		s.wantPriceForManagerOnly()
	})
}

// The version of a list is a hash of its items, so it can reveal a price that has few possible values.
func TestC4_HiddenListSendsNothingUntilItReturnsAsAWhole(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newOfferSite(t, offerScope(cardList), openOffer(1))
		s.commit(openOffer(2))
		if got := s.guest.Received(); strings.Contains(got, `"t":"f"`) {
			t.Errorf("the guest has received an update of the hidden list: %s", got)
		}
		version := s.pages[0].Find("ul")[0].Attr("data-ls-list")
		s.commit(closedOffer)
		s.wantPriceForManagerOnly()
		if strings.Contains(s.guest.Received(), version) {
			t.Error("the guest has received the version of the hidden list")
		}
	})
}

func TestC4_WithdrawnValueLeavesAComponentThatCannotBeRendered(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := newOfferSite(t, offerScope(sharedCard), openOffer(1))
		s.allowGuest(true)
		s.commit(offer{offerCard{Broken: true}, "1 euros"})
		page := s.pages[1]
		if got := page.Text("section"); !strings.Contains(got, "1 euros") {
			t.Fatalf("the guest's page shows %q, want the last card that could be rendered", got)
		}
		s.allowGuest(false)
		if got := page.Text("section"); got != "" {
			t.Errorf("the guest's page shows %q, want nothing", got)
		}
	})
}

// Each round shows random cards in one or two scopes, and mixes commits, broken cards, a slow policy and changes of the guest's right.
func TestC1_C4_RandomRightsToAValueInsideComponents(t *testing.T) {
	seeds := []uint64{
		16221441771869445849, 14921958492344565868, // two scopes disagree on whether a card is empty
		11403532130227335354, // a card that failed for one page is then rendered for another one
		7965630273701720775,  // the token of only one of two scopes names the price
		10604741165244211579, // a card is empty in one scope, and failed in the answer to the other
		1131484676512731791,  // a personal card failed in the answer to one of two scopes
	}
	for range 10 {
		seeds = append(seeds, rand.Uint64())
	}
	for _, seed := range seeds {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) { runRandomOffers(t, rand.New(rand.NewPCG(seed, 4))) })
		})
	}
}

func runRandomOffers(t *testing.T, random *rand.Rand) {
	body, layout := randomOfferPage(random)
	t.Log("scopes:", layout)
	s := newOfferSite(t, body, closedOffer)
	current := closedOffer
	var secrets []string // prices that were never current while the guest had the right
	for n := 100; n < 120; n++ {
		switch random.IntN(10) {
		case 0:
			t.Log("guest allowed:", !s.guestAllowed.Load())
			s.policyDelay.Store(0)
			time.Sleep(time.Second) // so that no decision about an earlier price is still under way
			secrets = slices.DeleteFunc(secrets, func(price string) bool { return price == current.Price })
			s.allowGuest(!s.guestAllowed.Load())
		case 1:
			delay := time.Duration(random.IntN(500)) * time.Millisecond
			t.Log("policy takes", delay)
			s.policyDelay.Store(int64(delay))
		default:
			cards := []offerCard{current.Card, closedOffer.Card, closedOffer.Card, openOffer(1).Card, openOffer(2).Card, {Broken: true}}
			current = offer{cards[random.IntN(len(cards))], fmt.Sprint(n, " euros")}
			t.Logf("commit %+v", current)
			s.commit(current)
			if !s.guestAllowed.Load() {
				secrets = append(secrets, current.Price)
			}
		}
	}
	if current.Card.Broken {
		s.commit(offer{openOffer(1).Card, current.Price})
	}
	s.policyDelay.Store(0)
	time.Sleep(time.Minute) // longer than the pause before a broken card is rendered again
	s.wantCurrentPages()
	for _, price := range secrets {
		if strings.Contains(s.guest.Received(), price) {
			t.Errorf("the guest has received the price %q", price)
		}
	}
}

// randomOfferPage returns the body of a page, and the names of what each of its scopes shows.
func randomOfferPage(random *rand.Rand) (body templ.Component, layout [][]string) {
	choices := maps.Clone(allCards)
	choices["price"] = views.Value(offerPrice)
	names := slices.Sorted(maps.Keys(choices))
	var scopes []templ.Component
	for range 1 + random.IntN(2) {
		var content []templ.Component
		var chosen []string
		for _, i := range random.Perm(len(names))[:1+random.IntN(2)] {
			content, chosen = append(content, choices[names[i]]), append(chosen, names[i])
		}
		scopes, layout = append(scopes, offerScope(content...)), append(layout, chosen)
	}
	return join(scopes...), layout
}
