package webtest_test

import (
	"context"
	"errors"
	"fmt"
	"io"
	"net/http"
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

	sharedCard   = views.Component1("shared_card", offerCards, showCard)
	personalCard = views.Component1("personal_card", offerCards, showCard).PerViewer()
	// personalFrame contains the shared card. It is not rendered again when the card changes.
	personalFrame = views.Component1("personal_frame", actors.Observable(offers, "nothing", func(offer) int { return 0 }), func(int) templ.Component {
		return join(templ.Raw("<div>"), sharedCard, templ.Raw("</div>"))
	}).PerViewer()

	allCards = map[string]templ.Component{"shared": sharedCard, "personal": personalCard, "shared inside personal": personalFrame}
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
		return join(templ.Raw("<p>"+c.Title), views.Value(offerPrice), templ.Raw("</p>"))
	}
	return templ.Raw("<p>" + c.Title + "</p>")
}

// offerSite shows one card of an offer to the manager and to a guest.
type offerSite struct {
	t              *testing.T
	rt             *runtimetest.Runtime
	manager, guest *webtest.Visitor
	pages          []*webtest.Page
	policyDelay    atomic.Int64 // how long the policy takes to decide about the price
	guestAllowed   atomic.Bool  // the guest may see the price too
}

// newOfferSite commits the first state and opens both pages.
func newOfferSite(t *testing.T, card templ.Component, first offer) *offerSite {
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
		return join(views.Script(), inside(views.Object(offers.Ref("a")), join(templ.Raw("<h1>Offer</h1>"), card))), nil
	}))
	site := webtest.Serve(t, live, r)
	s.manager, s.guest = site.Visitor(), site.Visitor()
	s.manager.Header.Set("X-User", "manager")
	s.guest.Header.Set("X-User", "guest")
	s.commit(first)
	s.pages = []*webtest.Page{s.manager.Get("/"), s.guest.Get("/")}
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

// wantPriceForManagerOnly checks that only the manager has received a price, and that both pages are current.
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

// wantCurrentPages checks that both pages equal a new GET.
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
			synctest.Test(t, func(t *testing.T) { test(t, newOfferSite(t, card, first)) })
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
		s.guestAllowed.Store(true)
		time.Sleep(30 * time.Second) // until the policies were asked again
		s.wantCurrentPages()

		s.guestAllowed.Store(false)
		time.Sleep(30 * time.Second)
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
