package site

import (
	"context"
	"database/sql"
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// Feature is all that a part of the product adds to the application. Each field is optional. The list of features is in main.go.
type Feature struct {
	Menu   menuItem
	Types  []actors.AnyType // actor types and live queries
	Rules  []actors.Rule    // each registers its type too; what has no rule is denied, and the log names the line to add
	Jobs   func(*App) []actors.JobExecutor
	Routes func(*App, chi.Router) // for signed-in users

	Effects  func(*App) []actors.Executor // of its actors and workflows
	Sections []Section                    // show its actors on the pages of their rows

	Middleware func(*App) func(http.Handler) http.Handler // for the pages of all features, and the connections of open pages
	Sidebar    templ.Component                            // stands above the menu
	Related    []RelatedList                              // its lists on the pages of other tables' rows
	RowPages   RowPages                                   // the pages of its own rows
	CSVImport  table.Import                               // of its list

	PublicRoutes         func(*App, chi.Router) // for all visitors, signed in or not
	RoutesWithoutSession func(*App, chi.Router) // for programs, as with a webhook; the handler has no user, and must check the sender

	invites             func(ctx context.Context, tx *sql.Tx, email string) (inviterRank, error) // returns who has invited an address
	endAdminInvitations func(ctx context.Context, tx *sql.Tx, email string) error                // deletes those that let the address register

	JobContext func(*App, context.Context) context.Context // gives the job of an import what Middleware gives a request, for the rules

	// BeforeUserDeletion runs in the transaction that deletes the account of UserOf(ctx). It deletes what no foreign key leads to, or
	// refuses the deletion with actors.Reject.
	BeforeUserDeletion func(*App, context.Context, *sql.Tx) error
	userDeletionNote   string // tells the user beforehand what BeforeUserDeletion does

	afterUserDisabled func(ctx context.Context, db table.Querier, userID string) error // logs what the operator has to do next

	checkAtStart func(*App, context.Context) error // runs after the migrations; its error stops the server
}

// Senders is the rule of a form for a right that depends only on the user.
func Senders[In any](form *views.FormType[In], may func(context.Context) error) actors.Rule {
	return web.Senders(form, func(r *http.Request, _ In) error { return may(r.Context()) })
}

// OwnerOf returns the value of the column owner in the rows of the signed-in user. Jobs call it too, so use only what readUsers fills.
func OwnerOf(ctx context.Context) string {
	return UserOf(ctx).ID
}

// IsOwner allows the user whose id is owner, and denies all others.
func IsOwner(ctx context.Context, owner string) error {
	return actors.AllowIf(IsSignedIn(ctx) && owner == OwnerOf(ctx))
}
