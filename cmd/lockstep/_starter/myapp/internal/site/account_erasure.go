package site

// The foreign keys to users decide what the deletion of an account does. With ON DELETE CASCADE, a row is the user's own, and is deleted.
// Without an action, a row only names the user, as a deal names its seller. It stays, and then names a placeholder.
//
// A transaction does one part of this work, and leaves the rest to a job, because on SQLite all writers wait for it.

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
)

const rowsPerErasure = 500

// ErasedUser is the input of the jobs that follow the deletion of an account.
type ErasedUser struct {
	UserID      string `json:"user_id"`
	Placeholder string `json:"placeholder,omitzero"` // the id of the user who takes their place
}

var (
	EraseUser        = actors.Job[ErasedUser]("erase_user")
	EraseUserHistory = actors.Job[ErasedUser]("erase_user_history")
)

func (a *App) erasureJobs() []actors.JobExecutor {
	inTransaction := func(job *actors.JobType[ErasedUser], erasePart func(context.Context, *sql.Tx, ErasedUser) error) actors.JobExecutor {
		return job.By(func(ctx context.Context, call actors.JobCall[ErasedUser]) error {
			err := a.TransactWithJobs(ctx, func(ctx context.Context, tx *sql.Tx) error { return erasePart(ctx, tx, call.In) })
			if refusal, ok := errors.AsType[*actors.Rejected](err); ok { // it would end the job without alerting the operator
				return fmt.Errorf("the account %s is closed, but a foreign key or a trigger keeps its rows: %s", call.In.UserID, refusal.Message)
			}
			return err
		})
	}
	return []actors.JobExecutor{
		inTransaction(EraseUser, a.erasePartOfUser),
		inTransaction(EraseUserHistory, a.erasePartOfHistory),
	}
}

// continueErasure enqueues the next part, after a pause for the writers of other processes.
func (a *App) continueErasure(ctx context.Context, job *actors.JobType[ErasedUser], user ErasedUser) error {
	return job.Enqueue(ctx, a.rt, user, actors.Available(actors.In(50*time.Millisecond)))
}

// erasePartOfUser gives some rows that name a closed account to its placeholder. If none are left, it deletes the user with their own rows.
func (a *App) erasePartOfUser(ctx context.Context, tx *sql.Tx, user ErasedUser) error {
	hasMore, err := replacePartOfReferences(ctx, tx, user)
	if err == nil && !hasMore {
		hasMore, err = a.replaceInPartOfDeletedRows(ctx, tx, user)
	}
	if err != nil {
		return fmt.Errorf("replace the references to the user: %w", err)
	}
	if hasMore {
		return a.continueErasure(ctx, EraseUser, user)
	}
	if err := a.tables.Purge(ctx, tx, "users", user.UserID); err != nil {
		return err
	}
	return a.tables.Relabel(ctx, DeletedUserName, user.UserID, user.Placeholder)
}

// storePlaceholder stores a disabled user, unless an earlier part has. Each deleted user gets a placeholder of their own, because a row can
// name two of them in its tags. A user whom no row names gets none.
func storePlaceholder(ctx context.Context, tx *sql.Tx, user ErasedUser) error {
	const insert = `INSERT INTO users (id, email, name, disabled, created) VALUES ($1, $2, $3, true, $4) ON CONFLICT (id) DO NOTHING`
	_, err := tx.ExecContext(ctx, insert, user.Placeholder, deletedUserEmail(), DeletedUserName, time.Now().Unix())
	return err
}

// replacePartOfReferences makes some rows that name a user refer to the placeholder, and reports whether there are more.
func replacePartOfReferences(ctx context.Context, tx *sql.Tx, user ErasedUser) (hasMore bool, err error) {
	references, err := table.Referrers(ctx, tx, "users")
	if err != nil {
		return false, err
	}
	left := int64(rowsPerErasure) // for all tables together
	for _, ref := range references {
		findAny := `SELECT EXISTS (SELECT 1 FROM ` + ref.Table + ` WHERE ` + ref.Column + ` = $1)`
		for {
			if err := tx.QueryRowContext(ctx, findAny, user.UserID).Scan(&hasMore); err != nil || hasMore && left <= 0 {
				return hasMore, err
			}
			if !hasMore {
				break
			}
			changed, err := replaceReferences(ctx, tx, user, ref, left)
			if err != nil || changed == 0 { // another transaction has changed those rows, so a job looks again
				return true, err
			}
			left -= changed
		}
	}
	return false, nil
}

// replaceReferences changes rows up to a limit, and returns their number.
func replaceReferences(ctx context.Context, tx *sql.Tx, user ErasedUser, ref table.Referrer, limit int64) (int64, error) {
	if err := storePlaceholder(ctx, tx, user); err != nil {
		return 0, err
	}
	const update = `UPDATE %[1]s SET %[2]s = $2 WHERE %[2]s = $1 AND %[3]s IN (SELECT %[3]s FROM %[1]s WHERE %[2]s = $1 LIMIT $3)`
	result, err := tx.ExecContext(ctx, fmt.Sprintf(update, ref.Table, ref.Column, ref.RowID), user.UserID, user.Placeholder, limit)
	if err != nil {
		return 0, err
	}
	return result.RowsAffected()
}

// replaceInPartOfDeletedRows is replacePartOfReferences for the rows that others can still restore.
func (a *App) replaceInPartOfDeletedRows(ctx context.Context, tx *sql.Tx, user ErasedUser) (hasMore bool, err error) {
	count, hasMore, err := a.tables.ReplaceInDeleted(ctx, tx, PerOwner.Column, user.UserID, user.Placeholder)
	if err != nil || count == 0 {
		return hasMore, err
	}
	return hasMore, storePlaceholder(ctx, tx, user)
}

// erasePartOfHistory deletes some of a user's own entries and deleted rows. Purge does not find these: their column owner is no foreign key.
func (a *App) erasePartOfHistory(ctx context.Context, tx *sql.Tx, user ErasedUser) error {
	for _, history := range []string{"row_history", "deleted_rows"} {
		erase := `DELETE FROM ` + history + ` WHERE id IN (SELECT id FROM ` + history + ` WHERE owner = $1 LIMIT $2)`
		if _, err := tx.ExecContext(ctx, erase, user.UserID, rowsPerErasure); err != nil {
			return fmt.Errorf("delete the user's %s: %w", history, err)
		}
		var hasMore bool // a part is also smaller if the cleanup deletes some of its rows
		if err := tx.QueryRowContext(ctx, `SELECT EXISTS (SELECT 1 FROM `+history+` WHERE owner = $1)`, user.UserID).Scan(&hasMore); err != nil {
			return fmt.Errorf("look for the user's %s: %w", history, err)
		}
		if hasMore {
			return a.continueErasure(ctx, EraseUserHistory, user)
		}
	}
	return nil
}
