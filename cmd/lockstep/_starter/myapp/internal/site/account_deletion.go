package site

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"strings"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

// DeletedUserName takes the place of the name of a user who has deleted their account.
const DeletedUserName = "A former user"

// OwnDeletion is the input of DeleteOwnAccount.
type OwnDeletion struct {
	Email   string `json:"email"`   // as the page has shown it
	Current string `json:"current"` // the password
}

func (in OwnDeletion) Validate(p *actors.Problems) {
	p.Check("current", in.Current != "", "blank", "Enter your password.")
}

var DeleteOwnAccount = views.DefineForm[OwnDeletion]("delete_own_account")

func (a *App) ownDeletionRoutes(r chi.Router) {
	r.Get("/account/delete", a.live.Page(web.Show(ownDeletionPage)))
	r.Post("/account/delete", web.HandleCommand(a.live, DeleteOwnAccount, a.deleteOwnAccount, web.Answer{
		Next:  "/sign-in",
		Flash: "Your account is deleted.",
		Again: web.Show(ownDeletionPage),
	}))
}

func (a *App) deleteOwnAccount(w http.ResponseWriter, r *http.Request, in OwnDeletion) error {
	if in.Email != UserOf(r.Context()).Email {
		return errOtherAccount
	}
	acc, err := a.confirmPassword(r, "current", in.Current)
	if err != nil {
		return err
	}
	err = a.TransactWithJobs(r.Context(), func(ctx context.Context, tx *sql.Tx) error {
		return a.eraseUser(ctx, tx, acc)
	})
	if err != nil {
		return err
	}
	slog.Info("deleted an account", "user", acc.id, "address", a.config.clientAddress(r))
	a.live.DeleteDrafts(w, r)
	return a.endSession(r.Context())
}

// eraseUser deletes the signed-in user with their rows and files. Of a user with many rows, it closes the account, and leaves the rest to a job.
func (a *App) eraseUser(ctx context.Context, tx *sql.Tx, acc account) error {
	if err := closeUser(ctx, tx, acc); err != nil {
		return err
	}
	for _, f := range a.features {
		if f.BeforeUserDeletion == nil {
			continue
		}
		if err := f.BeforeUserDeletion(a, ctx, tx); err != nil {
			return err
		}
	}
	if err := a.erasePartOfHistory(ctx, tx, ErasedUser{UserID: acc.id}); err != nil {
		return err
	}
	if err := a.erasePartOfUser(ctx, tx, ErasedUser{UserID: acc.id, Placeholder: rand.Text()}); err != nil {
		return err
	}
	return EndPages.Enqueue(ctx, a.rt, OpenPages{UserID: acc.id})
}

// closeUser ends all access, frees the address, and makes new references to the user wait for the transaction.
func closeUser(ctx context.Context, tx *sql.Tx, acc account) error {
	const update = `
		UPDATE users SET email = $3, name = $4, disabled = true, password_version = password_version + 1
		WHERE id = $1 AND password_version = $2 RETURNING id`
	err := tx.QueryRowContext(ctx, update, acc.id, acc.passwordVersion, deletedUserEmail(), DeletedUserName).Scan(&acc.id)
	if errors.Is(err, sql.ErrNoRows) {
		return errAccountChanged
	}
	if err != nil {
		return fmt.Errorf("close the account: %w", err)
	}
	return nil
}

// deletedUserEmail returns a new address that gets no mail.
func deletedUserEmail() string {
	return strings.ToLower(rand.Text()) + "@deleted.invalid"
}
