package site

// The foreign keys to users decide what the deletion of an account does. With ON DELETE CASCADE, a row is the user's own, and is deleted.
// Without an action, a row only names the user, as a deal names its seller. It stays, and then names a placeholder.

import (
	"context"
	"crypto/rand"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"strings"
	"time"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const deletedUserName = "A former user" // as a history names one

// OwnDeletion is the input of DeleteOwnAccount.
type OwnDeletion struct {
	Email   string `json:"email"`   // as the page has shown it
	Current string `json:"current"` // the password
}

func (in OwnDeletion) Validate(p *actors.Problems) {
	p.Check("current", in.Current != "", "blank", "Enter your password.")
}

var DeleteOwnAccount = views.DefineForm[OwnDeletion]("delete_own_account")

// ErasedUser is the input of EraseUserHistory.
type ErasedUser struct {
	UserID string `json:"user_id"`
}

// EraseUserHistory deletes the next part of a deleted user's history.
var EraseUserHistory = actors.Job[ErasedUser]("erase_user_history")

func (a *App) ownDeletionRoutes(r chi.Router) {
	r.Get("/account/delete", a.live.Page(web.Show(ownDeletionPage)))
	r.Post("/account/delete", web.HandleCommand(a.live, DeleteOwnAccount, a.deleteOwnAccount, web.Answer{
		Next:  "/sign-in",
		Flash: "Your account is deleted.",
		Again: web.Show(ownDeletionPage),
	}))
}

func (a *App) deleteOwnAccount(_ http.ResponseWriter, r *http.Request, in OwnDeletion) error {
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
	if err := a.erasePartOfHistory(ctx, tx, acc.id); err != nil {
		return err
	}
	if err := a.replaceUserByPlaceholder(ctx, tx, acc.id); err != nil {
		return fmt.Errorf("replace the references to the user: %w", err)
	}
	if err := a.tables.Purge(ctx, tx, "users", acc.id); err != nil {
		return err
	}
	return EndPages.Enqueue(ctx, a.rt, OpenPages{UserID: acc.id})
}

// erasePartOfHistory deletes some of a user's entries and deleted rows, and leaves the others to a job, because on SQLite all writers
// wait for it. Purge does not find these rows: their column owner is no foreign key.
func (a *App) erasePartOfHistory(ctx context.Context, tx *sql.Tx, userID string) error {
	const partSize = 1000
	for _, history := range []string{"row_history", "deleted_rows"} {
		erase := `DELETE FROM ` + history + ` WHERE id IN (SELECT id FROM ` + history + ` WHERE owner = $1 LIMIT $2)`
		if _, err := tx.ExecContext(ctx, erase, userID, partSize); err != nil {
			return fmt.Errorf("delete the user's %s: %w", history, err)
		}
		var hasMore bool // a part is also smaller if the cleanup deletes some of its rows
		if err := tx.QueryRowContext(ctx, `SELECT EXISTS (SELECT 1 FROM `+history+` WHERE owner = $1)`, userID).Scan(&hasMore); err != nil {
			return fmt.Errorf("look for the user's %s: %w", history, err)
		}
		if hasMore {
			pause := actors.Available(actors.In(50 * time.Millisecond)) // for the writers of other processes
			return EraseUserHistory.Enqueue(ctx, a.rt, ErasedUser{UserID: userID}, pause)
		}
	}
	return nil
}

func (a *App) eraseUserHistory(ctx context.Context, job actors.JobCall[ErasedUser]) error {
	return a.TransactWithJobs(ctx, func(ctx context.Context, tx *sql.Tx) error {
		return a.erasePartOfHistory(ctx, tx, job.In.UserID)
	})
}

// closeUser ends all access, frees the address, and makes new references to the user wait for the transaction.
func closeUser(ctx context.Context, tx *sql.Tx, acc account) error {
	const update = `
		UPDATE users SET email = $3, name = $4, disabled = true, password_version = password_version + 1
		WHERE id = $1 AND password_version = $2 RETURNING id`
	err := tx.QueryRowContext(ctx, update, acc.id, acc.passwordVersion, deletedUserEmail(), deletedUserName).Scan(&acc.id)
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

// replaceUserByPlaceholder makes the rows that name a user refer to a new, disabled one. Each deleted user gets a placeholder of their
// own, because a row can name two of them in its tags. If no row names the user, it stores none.
func (a *App) replaceUserByPlaceholder(ctx context.Context, tx *sql.Tx, userID string) error {
	references, err := table.Referrers(ctx, tx, "users")
	if err != nil {
		return err
	}
	placeholder := rand.Text()
	replace := func(from, condition, change string) error {
		var isUsed bool
		if err := tx.QueryRowContext(ctx, `SELECT EXISTS (SELECT 1 FROM `+from+` WHERE `+condition+`)`, userID).Scan(&isUsed); err != nil || !isUsed {
			return err
		}
		const insert = `INSERT INTO users (id, email, name, disabled, created) VALUES ($1, $2, $3, true, $4) ON CONFLICT (id) DO NOTHING`
		if _, err := tx.ExecContext(ctx, insert, placeholder, deletedUserEmail(), deletedUserName, time.Now().Unix()); err != nil {
			return err
		}
		_, err := tx.ExecContext(ctx, `UPDATE `+from+` SET `+change+` WHERE `+condition, userID, placeholder)
		return err
	}
	for _, ref := range references {
		if err := replace(ref.Table, ref.Column+` = $1`, ref.Column+` = $2`); err != nil {
			return err
		}
	}
	// A row that others can still restore has its references in JSON.
	const namesUser = `coalesce(owner, '') <> $1 AND content LIKE '%"' || $1 || '"%'`
	return replace("deleted_rows", namesUser, `content = replace(content, '"' || $1 || '"', '"' || $2 || '"')`)
}
