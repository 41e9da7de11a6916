package resource

import (
	"context"
	"errors"
	"fmt"
	"net/http"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/site"
)

// Area says to whom the rows of a table belong, and where its pages are.
type Area[S ~string] struct {
	scope table.Scope[S]
	place place
}

// The rights in these areas are of the type ByUser.
var (
	// PerOwner keeps each user to their own rows, whatever their rights are.
	PerOwner = Area[string]{site.PerOwner, userPlace{hasOwner: true}}
	// SharedByAll gives all rows to each user who has the right.
	SharedByAll = Area[string]{site.SharedByAll, userPlace{}}
)

// Right allows or denies the user of a context something in a scope. ByUser implements it, and so does site.ByRole if you have teams.
type Right interface {
	AllowIn(ctx context.Context, scope string) error
}

// ByUser is a right that depends only on the user. It denies with actors.ErrUnauthorized.
type ByUser func(context.Context) error

// These are the usual rights outside of teams.
var (
	SignedIn = ByUser(func(ctx context.Context) error { return actors.AllowIf(site.IsSignedIn(ctx)) })
	Admins   = ByUser(func(ctx context.Context) error { return actors.AllowIf(site.UserOf(ctx).Admin) })
)

// AllowIn implements Right.
func (may ByUser) AllowIn(ctx context.Context, _ string) error {
	if may == nil {
		return actors.ErrUnauthorized
	}
	return may(ctx)
}

// either allows a user who has one of its rights.
type either []Right

func (rights either) AllowIn(ctx context.Context, scope string) error {
	for _, right := range rights {
		if right == nil {
			continue
		}
		if err := right.AllowIn(ctx, scope); !errors.Is(err, actors.ErrUnauthorized) {
			return err
		}
	}
	return actors.ErrUnauthorized
}

// place is an Area without the type of its scope.
type place interface {
	// completeTable tells a table who may read it, or returns an error if the area cannot have that right as Read.
	completeTable(def *table.Def, read Right) error
	accepts(Right) bool
	hasRoles() bool

	scopeOf(*http.Request) string
	// admit denies a user a scope to which no right can give access. It is asked before each right.
	admit(ctx context.Context, scope string) error

	path(scope, page string) string
	route(page string) string
	enter(*site.App, chi.Router) chi.Router
	setMenu(f *site.Feature, label, page, icon string, may func(ctx context.Context, scope string) error)
}

type userPlace struct {
	hasOwner bool
}

func (p userPlace) completeTable(_ *table.Def, read Right) error {
	if !p.accepts(read) {
		return fmt.Errorf("its rows belong to no team, so Read must be a resource.ByUser, and not a %T", read)
	}
	return nil
}

func (userPlace) accepts(right Right) bool {
	_, isByUser := right.(ByUser)
	return isByUser
}

func (userPlace) hasRoles() bool { return false }

func (p userPlace) scopeOf(r *http.Request) string { return p.scopeIn(r.Context()) }

func (p userPlace) scopeIn(ctx context.Context) string {
	if p.hasOwner {
		return site.OwnerOf(ctx)
	}
	return ""
}

func (p userPlace) admit(ctx context.Context, scope string) error {
	return actors.AllowIf(site.IsSignedIn(ctx) && scope == p.scopeIn(ctx))
}

func (userPlace) path(_, page string) string                 { return page }
func (userPlace) route(page string) string                   { return page }
func (userPlace) enter(_ *site.App, r chi.Router) chi.Router { return r }

func (p userPlace) setMenu(f *site.Feature, label, page, icon string, may func(context.Context, string) error) {
	f.Menu = site.MenuLink(label, page, icon, func(ctx context.Context) error { return may(ctx, p.scopeIn(ctx)) })
}
