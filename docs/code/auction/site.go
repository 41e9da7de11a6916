package auction

import (
	"context"
	"fmt"
	"net/http"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/realtime"
	"github.com/lockstep-go/lockstep/web"
)

// User is a visitor. The zero User has not signed in.
type User struct {
	Name    string
	Plan    string // "dealer" pays a lower fee
	Staff   bool
	Session string // names this sign-in; it is not the secret in the cookie
	Until   time.Time
}

// accounts is the application's own store of users and sessions.
type accounts interface {
	// Sessions is middleware that adds the visitor to the request's context with withUser.
	Sessions(next http.Handler) http.Handler
	// Find returns a user as they are stored now, or the zero User.
	Find(ctx context.Context, name string) (User, error)
	// Demote stores that a user is no longer staff.
	Demote(ctx context.Context, name string) error
}

type userKey struct{}

func withUser(ctx context.Context, u User) context.Context {
	return context.WithValue(ctx, userKey{}, u)
}

func userOf(ctx context.Context) User {
	u, _ := ctx.Value(userKey{}).(User)
	return u
}

var policy = actors.Rules(
	Lots.Public(),            // every visitor may see every lot
	Bidders.Readers(isStaff), // but not this component
	PlaceBid.Senders(inOwnName),
	SetTerms.Senders(func(ctx context.Context, lot string, _ Terms) error { return isStaff(ctx, lot) }),
)

func isStaff(ctx context.Context, _ string) error { return actors.AllowIf(userOf(ctx).Staff) }

// inOwnName lets users bid on every lot, in their own name.
func inOwnName(ctx context.Context, _ string, bid Bid) error {
	name := userOf(ctx).Name
	return actors.AllowIf(name != "" && bid.Bidder == name)
}

// consign puts up a lot for a seller whom the auction house has accepted.
func consign(ctx context.Context, rt actors.Client, lot string, terms Terms) error {
	return SetTerms.Ask(actors.AsServer(ctx), rt, Lots.Ref(lot), terms)
}

func identify(r *http.Request) web.Identity {
	user := userOf(r.Context())
	return web.Identity{Principal: user.Name, Session: user.Session, Expires: user.Until}
}

// reloadUser gives policies and components the user as they are stored now.
func reloadUser(users accounts) realtime.Middleware {
	return func(next realtime.SubscribeFunc) realtime.SubscribeFunc {
		return func(ctx context.Context, r actors.Request) error {
			user, err := users.Find(ctx, userOf(ctx).Name)
			if err != nil {
				return fmt.Errorf("%w: %w", actors.ErrUndecided, err)
			}
			return next(withUser(ctx, user), r)
		}
	}
}

func newLive(rt web.Runtime, users accounts, keys [][]byte, origin string) (*web.Live, error) {
	return web.New(rt, web.Config{
		Identify:  identify,
		Subscribe: []realtime.Middleware{reloadUser(users)},
		Keys:      keys,
		Origins:   []string{origin},
	})
}

func routes(live *web.Live, users accounts) chi.Router {
	r := chi.NewRouter()
	r.Use(users.Sessions)
	live.Mount(r) // behind the sessions, so that connections have a user too
	r.Get("/lots/{id}", live.Page(showLot))
	r.Post("/lots/{id}/bid", web.Action(live, PlaceBid, theLot, web.Answer{Stay: true, Again: showLot}, setBidder))
	r.Get("/lots", live.Page(compareLots))
	return r
}

// theLot serves the page and its form, so that both have the same actor.
var theLot = web.ByPath(Lots, "id")

func showLot(r *http.Request) (templ.Component, error) {
	lot, err := theLot(r)
	return lotPage(lot), err
}

func compareLots(r *http.Request) (templ.Component, error) { return lotList(r.URL.Query()["id"]), nil }

func setBidder(r *http.Request, in *Bid) error {
	in.Bidder = userOf(r.Context()).Name
	return nil
}

// demote takes the rights of staff from a user, also on their open pages.
func demote(ctx context.Context, live *web.Live, users accounts, name string) error {
	if err := users.Demote(ctx, name); err != nil {
		return err
	}
	return live.Revoke(ctx, actors.Revocation{Principal: name})
}
