package site

// The page /account leads to all that users can do with their own account. Each topic has a file: account_email.go, account_sessions.go,
// account_deletion.go and password.go.

import (
	"database/sql"
	"fmt"
	"net/http"
	"slices"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"

	"example.com/myapp/internal/value"
)

var (
	errOtherAccount   = actors.Reject("other_account", "You have signed in to another account since. Load this page again.")
	errAccountChanged = web.Fail(http.StatusGone, "account_changed", "Your account was just changed in another window. Load this page again.")
)

// OwnName is the input of ChangeOwnName.
type OwnName struct {
	Name string `json:"name"`
}

func (in OwnName) Validate(p *actors.Problems) {
	p.Check("name", IsText(in.Name, 50), "length", "Enter 1 to 50 characters.")
}

var ChangeOwnName = views.DefineForm[OwnName]("change_own_name")

var ownAccountRules = slices.Concat(emailChangeRules, ownSessionRules, []actors.Rule{
	web.Senders(ChangeOwnName, AnyUser),
	web.Senders(DeleteOwnAccount, AnyUser),
})

func (a *App) ownAccountRoutes(r chi.Router) {
	r.Get("/account", a.live.Page(web.Show(ownAccountPage)))
	r.Get("/account/name", a.live.Page(web.Show(ownNamePage)))
	r.Post("/account/name", web.WriteCommand(a.live, ChangeOwnName, changeOwnName, web.Answer{
		Next:  "/account",
		Flash: "Your name is changed.",
		Again: web.Show(ownNamePage),
	}))
	a.emailChangeRoutes(r)
	a.ownSessionRoutes(r)
	a.ownDeletionRoutes(r)
}

func changeOwnName(r *http.Request, tx *sql.Tx, in OwnName) error {
	ctx := r.Context()
	if _, err := tx.ExecContext(ctx, `UPDATE users SET name = $1 WHERE id = $2`, value.Line(in.Name), UserOf(ctx).ID); err != nil {
		return fmt.Errorf("store the name: %w", err)
	}
	return nil
}
