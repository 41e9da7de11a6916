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
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// offer is an actor with a price that only the manager may see. Its cards contain the price while the offer is open.
type offer struct {
	Card   offerCard `json:"card"`
	Price  string    `json:"price"`
	Seller string    `json:"seller"`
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
	offerSeller   = actors.Observable(offers, "seller", func(o offer) string { return o.Seller })
	offerConstant = actors.Observable(offers, "constant", func(offer) int { return 0 })

	sharedCard   = views.Component1("shared_card", offerCards, showCard)
	personalCard = views.Component1("personal_card", offerCards, showCard).PerViewer()
	groupCard    = views.Component1("group_card", offerCards, showCard).By(func(context.Context) string { return "all" })
	cardList     = views.List("card_list", offerRows, func(c offerCard) string { return c.Title }, showRows, showRow)

	// Frames contain the shared card. Their own observable never changes.
	sharedFrame   = views.Component1("shared_frame", offerConstant, showFrame)
	personalFrame = views.Component1("personal_frame", offerConstant, showFrame).PerViewer()

	// Only the seller sees the cost, which the policy allows to all viewers.
	offerCost   = actors.Shared(offers, "cost", func(o offer) string { return "cost " + strings.TrimSuffix(o.Price, " euros") + "." })
	sellerBox   = views.Component1("seller_box", offerSeller, showToSeller).PerViewer()
	sellerBar   = views.Component1("seller_bar", offerSeller, showToSeller).PerViewer()
	sellerFrame = views.Component1("seller_frame", offerConstant, func(int) templ.Component { return element("div", sellerBox) }).PerViewer()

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
		return element("p", templ.Raw(c.Title+smallPrint), views.Value(offerPrice))
	}
	return element("p", templ.Raw(c.Title+smallPrint))
}

// smallPrint makes a difference of two cards shorter than a card.
const smallPrint = ", while stocks last and only in the shops that take part in this offer "

func showToSeller(seller string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		if ctx.Value(userKey{}) != seller {
			return nil
		}
		return element("p", views.Value(offerCost)).Render(ctx, w)
	})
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
		Recheck:  offerRecheck,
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
	s.pages = []*webtest.Page{s.manager.Get("/"), s.guest.Get("/", webtest.Differences()), s.guest.Get("/", webtest.LongPolling())}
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
	time.Sleep(offerRecheck + time.Second)
}

// offerRecheck is how often the hub asks the policy again.
const offerRecheck = 3 * time.Second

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
	return offer{Card: offerCard{Title: fmt.Sprint("open ", n), Open: true}, Price: fmt.Sprint(n, " euros")}
}

var closedOffer = offer{Card: offerCard{Title: "closed"}, Price: "0 euros"}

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
		s.commit(offer{Card: openOffer(2).Card, Price: "3 euros"})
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
		s.commit(offer{Card: openOffer(1).Card, Price: "2 euros"})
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

func TestC4_IfInsideAPerViewerComponentProtectsWhatItEncloses(t *testing.T) {
	for name, body := range map[string]templ.Component{
		"one component": offerScope(sellerBox), "two components": offerScope(sellerBox, sellerBar),
		"two scopes": join(offerScope(sellerBox), offerScope(sellerBar)), "nested components": offerScope(sellerFrame),
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := newOfferSite(t, body, offer{Price: "1 euros", Seller: "guest"})
				s.commit(offer{Price: "2 euros", Seller: "guest"})
				s.wantCurrentPages()
				s.commit(offer{Price: "3 euros", Seller: "manager"})
				s.commit(offer{Price: "4 euros", Seller: "manager"})
				s.pages[1].Cut() // it returns with the token of the time when it showed the cost
				s.commit(offer{Price: "5 euros", Seller: "manager"})
				s.wantCurrentPages()
				for cost, want := range map[string]bool{"cost 2.": true, "cost 3.": false, "cost 4.": false, "cost 5.": false} {
					if got := strings.Contains(s.guest.Received(), cost); got != want {
						t.Errorf("the first seller has received %q: %v, want %v", cost, got, want)
					}
				}
			})
		})
	}
}

func TestC1_ScopeIsBehindWhileAComponentCannotBeRendered(t *testing.T) {
	onAllCards(t, closedOffer, func(t *testing.T, s *offerSite) {
		for want, o := range []offer{{Card: offerCard{Broken: true}}, closedOffer} {
			s.commit(o)
			time.Sleep(5 * time.Second)
			for i, page := range s.pages {
				if got := page.Find("section")[0].Attr("data-ls-status"); got != []string{"behind", "connected"}[want] {
					t.Errorf("page %d has status %q after the commit of %+v", i, got, o)
				}
			}
		}
		s.wantCurrentPages()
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
		s.commit(offer{Card: offerCard{Broken: true}, Price: "1 euros"})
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

// Each round shows random cards in one or two scopes, and mixes commits, broken cards, a slow policy, lost connections, and changes of the
// seller and of the guest's right.
func TestC1_C4_RandomRightsToAValueInsideComponents(t *testing.T) {
	seeds := []uint64{
		16221441771869445849, 14921958492344565868, // two scopes disagree on whether a card is empty
		11403532130227335354, // a card that failed for one page is then rendered for another one
		7965630273701720775,  // the token of only one of two scopes names the price
		10604741165244211579, // a card is empty in one scope, and failed in the answer to the other
		1131484676512731791,  // a personal card failed in the answer to one of two scopes
		9572333802206105173,  // a personal card that had failed gets a price, which changes while it is rendered
	}
	first := seedtest.Seed(t)
	for i := range seedtest.Rounds(t, 20, 2000) {
		seeds = append(seeds, first+i)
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
	var costs []string   // that were never current while the guest was the seller
	var secrets []string // prices that were never current while the guest had the right
	for n := 100; n < 120; n++ {
		switch random.IntN(10) {
		case 0:
			t.Log("guest allowed:", !s.guestAllowed.Load())
			s.policyDelay.Store(0)
			time.Sleep(time.Second) // so that no decision about an earlier price is still under way
			secrets = slices.DeleteFunc(secrets, func(price string) bool { return price == current.Price })
			s.allowGuest(!s.guestAllowed.Load())
		case 2:
			page := s.pages[1+random.IntN(2)]
			[]func(){page.Cut, page.Freeze, page.Thaw}[random.IntN(3)]()
		case 1:
			delay := time.Duration(random.IntN(500)) * time.Millisecond
			t.Log("policy takes", delay)
			s.policyDelay.Store(int64(delay))
		default:
			cards := []offerCard{current.Card, closedOffer.Card, closedOffer.Card, openOffer(1).Card, openOffer(2).Card, {Broken: true}}
			current = offer{cards[random.IntN(len(cards))], fmt.Sprint(n, " euros"), []string{"guest", "manager", current.Seller}[random.IntN(3)]}
			if current.Seller != "guest" {
				costs = append(costs, fmt.Sprintf("cost %d.", n))
			}
			t.Logf("commit %+v", current)
			s.commit(current)
			if !s.guestAllowed.Load() {
				secrets = append(secrets, current.Price)
			}
		}
	}
	if current.Card.Broken {
		s.commit(offer{openOffer(1).Card, current.Price, current.Seller})
	}
	s.policyDelay.Store(0)
	for _, page := range s.pages {
		page.Thaw()
	}
	isStale := func(page *webtest.Page) bool { return page.Differs() != "" }
	for i := 0; i == 0 || i < 20 && slices.ContainsFunc(s.pages, isStale); i++ { // a broken card can pause for a minute
		time.Sleep(offerRecheck)
	}
	s.wantCurrentPages()
	for _, price := range append(secrets, costs...) {
		if strings.Contains(s.guest.Received(), price) {
			t.Errorf("the guest has received the price %q", price)
		}
	}
}

// randomOfferPage returns the body of a page, and the names of what each of its scopes shows.
func randomOfferPage(random *rand.Rand) (body templ.Component, layout [][]string) {
	choices := maps.Clone(allCards)
	maps.Copy(choices, map[string]templ.Component{"price": views.Value(offerPrice), "box": sellerBox, "bar": sellerBar, "box inside personal": sellerFrame})
	names := slices.Sorted(maps.Keys(choices))
	var scopes []templ.Component
	for range 1 + random.IntN(2) {
		var content []templ.Component
		var chosen []string
		for _, i := range random.Perm(len(names))[:1+random.IntN(3)] {
			content, chosen = append(content, choices[names[i]]), append(chosen, names[i])
		}
		scopes, layout = append(scopes, offerScope(content...)), append(layout, chosen)
	}
	return join(scopes...), layout
}
