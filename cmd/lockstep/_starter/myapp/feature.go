package main

import (
	"context"
	"database/sql"
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/value"
)

// feature is all that a part of the site adds to the application. Each field is optional. The list of features is in app.go.
type feature struct {
	menu   menuItem
	types  []actors.AnyType // actor types and live queries
	rules  []actors.Rule    // what has no rule is denied, and the log names the line to add
	jobs   func(*app) []actors.JobExecutor
	routes func(*app, chi.Router) // for signed-in users

	middleware func(*app) func(http.Handler) http.Handler // for the pages of all features, and the connections of open pages
	sidebar    templ.Component                            // stands above the menu
	related    []relatedList                              //nolint:unused // its lists on the pages of other tables' rows, for generated code
	csvImport  table.Import                               // of its list

	invites func(ctx context.Context, tx *sql.Tx, email string) (bool, error) // reports whether it has asked an address to register

	jobContext func(*app, context.Context) context.Context // gives the job of an import what middleware gives a request, for the rules
}

// readers is the rule of a query for a right that depends only on the user.
func readers[P, T any](query *livequery.Query[P, T], may func(context.Context) error) actors.Rule { //nolint:unused // for generated code
	return query.Readers(func(ctx context.Context, _ P) error { return may(ctx) })
}

// senders is the rule of a form for a right that depends only on the user.
func senders[In any](form *views.FormType[In], may func(context.Context) error) actors.Rule {
	return web.Senders(form, func(r *http.Request, _ In) error { return may(r.Context()) })
}

// ownerOf returns the value of the column owner in the rows of the signed-in user. Jobs call it too, so use only what readUser fills.
func ownerOf(ctx context.Context) string {
	return userOf(ctx).ID
}

// isOwner allows the user whose id is owner, and denies all others.
func isOwner(ctx context.Context, owner string) error {
	return actors.AllowIf(isSignedIn(ctx) && owner == ownerOf(ctx))
}

// These scopes say to whom the rows of a table belong.
//
//nolint:unused // for generated code
var (
	perOwner    = table.Scope[string]{Column: "owner", Of: func(r *http.Request) string { return ownerOf(r.Context()) }, Locale: value.Locale}
	sharedByAll = table.Scope[string]{Locale: value.Locale}
)

// asOwner turns a right of the user into that for the rows of an owner, who must be this user.
func asOwner(may func(context.Context) error) func(context.Context, string) error { //nolint:unused // for generated code
	return func(ctx context.Context, owner string) error {
		if err := may(ctx); err != nil {
			return err
		}
		return isOwner(ctx, owner)
	}
}

// inAnyScope turns a right of the user into that for rows which are sharedByAll. It does not ask whose rows they are.
func inAnyScope(may func(context.Context) error) func(context.Context, string) error { //nolint:unused // for generated code
	return func(ctx context.Context, _ string) error { return may(ctx) }
}
