package site

// The foreign keys to users decide what the deletion of an account does. With ON DELETE CASCADE, a row is the user's own, and is deleted.
// Without an action, a row only names the user, as a deal names its seller. It stays, and then names a placeholder.
//
// A transaction does one part of this work, and leaves the rest to a job, because on SQLite all writers wait for it.

import (
	"context"
	"database/sql"
	"encoding/json"
	"errors"
	"fmt"
	"regexp"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
)

const (
	rowsPerErasure      = 500
	documentsPerErasure = 100 // a document of a history can have all lines of its row
)

// ErasedUser is the input of the jobs that follow the deletion of an account.
type ErasedUser struct {
	UserID      string `json:"user_id"`
	Placeholder string `json:"placeholder,omitzero"` // the id of the user who takes their place
	After       string `json:"after,omitzero"`       // the id of the last document that an earlier job has changed
}

var (
	EraseUser        = actors.Job[ErasedUser]("erase_user")
	EraseUserHistory = actors.Job[ErasedUser]("erase_user_history")

	EraseNameInHistory     = actors.Job[ErasedUser]("erase_name_in_history")
	EraseNameInDeletedRows = actors.Job[ErasedUser]("erase_name_in_deleted_rows")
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
		EraseNameInHistory.By(func(ctx context.Context, job actors.JobCall[ErasedUser]) error {
			return a.eraseName(ctx, EraseNameInHistory, job.In, "row_history", "changes")
		}),
		EraseNameInDeletedRows.By(func(ctx context.Context, job actors.JobCall[ErasedUser]) error {
			return a.eraseName(ctx, EraseNameInDeletedRows, job.In, "deleted_rows", "content")
		}),
	}
}

// continueErasure enqueues the next part, after a pause for the writers of other processes.
func (a *App) continueErasure(ctx context.Context, job *actors.JobType[ErasedUser], user ErasedUser) error {
	return job.Enqueue(ctx, a.rt, user, actors.Available(actors.In(50*time.Millisecond)))
}

// erasePartOfUser gives some rows that name a closed account to its placeholder. If none are left, it deletes the user with their own rows.
func (a *App) erasePartOfUser(ctx context.Context, tx *sql.Tx, user ErasedUser) error {
	isDone, err := replacePartOfReferences(ctx, tx, user)
	if err != nil {
		return fmt.Errorf("replace the references to the user: %w", err)
	}
	if !isDone {
		return a.continueErasure(ctx, EraseUser, user)
	}
	if err := a.tables.Purge(ctx, tx, "users", user.UserID); err != nil {
		return err
	}
	if err := EraseNameInHistory.Enqueue(ctx, a.rt, ErasedUser{UserID: user.UserID}); err != nil {
		return err
	}
	return EraseNameInDeletedRows.Enqueue(ctx, a.rt, ErasedUser{UserID: user.Placeholder})
}

// replacePartOfReferences makes rows that name a user refer to a new, disabled one, and reports whether it has reached them all. Each
// deleted user gets a placeholder of their own, because a row can name two of them in its tags. If no row names the user, it stores none.
func replacePartOfReferences(ctx context.Context, tx *sql.Tx, user ErasedUser) (isDone bool, err error) {
	references, err := table.Referrers(ctx, tx, "users")
	if err != nil {
		return false, err
	}
	left := int64(rowsPerErasure) // for all tables together
	replace := func(from, rowID, condition, change string, limit int64) (isDone bool, err error) {
		findNone := `SELECT NOT EXISTS (SELECT 1 FROM ` + from + ` WHERE ` + condition + `)`
		if err := tx.QueryRowContext(ctx, findNone, user.UserID).Scan(&isDone); err != nil || isDone || left <= 0 {
			return isDone, err
		}
		const insert = `INSERT INTO users (id, email, name, disabled, created) VALUES ($1, $2, $3, true, $4) ON CONFLICT (id) DO NOTHING`
		if _, err := tx.ExecContext(ctx, insert, user.Placeholder, deletedUserEmail(), DeletedUserName, time.Now().Unix()); err != nil {
			return false, err
		}
		update := fmt.Sprintf(`UPDATE %s SET %s WHERE %s AND %s IN (SELECT %[4]s FROM %[1]s WHERE %[3]s LIMIT $3)`, from, change, condition, rowID)
		result, err := tx.ExecContext(ctx, update, user.UserID, user.Placeholder, min(limit, left))
		if err != nil {
			return false, err
		}
		changed, err := result.RowsAffected()
		if err != nil {
			return false, err
		}
		left -= changed
		err = tx.QueryRowContext(ctx, findNone, user.UserID).Scan(&isDone)
		return isDone, err
	}
	for _, ref := range references {
		if isDone, err := replace(ref.Table, ref.RowID, ref.Column+` = $1`, ref.Column+` = $2`, rowsPerErasure); err != nil || !isDone {
			return false, err
		}
	}
	// A row that others can still restore has its references in JSON.
	const namesUser = `coalesce(owner, '') <> $1 AND content LIKE '%"' || $1 || '"%'`
	return replace("deleted_rows", "id", namesUser, `content = replace(content, '"' || $1 || '"', '"' || $2 || '"')`, documentsPerErasure)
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

// eraseName replaces a user's name in some JSON documents of package table, which has a reference as {"text":LABEL,"id":ID}. It searches
// outside of a transaction, because no index finds these documents.
func (a *App) eraseName(ctx context.Context, job *actors.JobType[ErasedUser], user ErasedUser, from, column string) error {
	type document struct {
		ID   string `db:"id"`
		JSON string `db:"document"`
	}
	find := fmt.Sprintf(`SELECT id, %s AS document FROM %s WHERE id > $1 AND %[1]s LIKE $2 ORDER BY id LIMIT $3`, column, from)
	idOfUser := `,"id":"` + user.UserID + `"`
	found, err := table.ReadAll[document](ctx, a.db, find, user.After, "%"+idOfUser+"%", documentsPerErasure)
	if err != nil || len(found) == 0 {
		return err
	}
	name := regexp.MustCompile(`"text":"(?:[^"\\]|\\.)*"` + regexp.QuoteMeta(idOfUser))
	update := fmt.Sprintf(`UPDATE %s SET %s = replace(%[2]s, $2, $3) WHERE id = $1`, from, column) // another user's job may change it too
	return a.TransactWithJobs(ctx, func(ctx context.Context, tx *sql.Tx) error {
		for _, d := range found {
			for _, named := range name.FindAllString(d.JSON, -1) {
				if _, err := tx.ExecContext(ctx, update, d.ID, named, `"text":"`+DeletedUserName+`"`+idOfUser); err != nil {
					return fmt.Errorf("erase a name in %s: %w", from, err)
				}
			}
			if isDeletedRowNamedAfter(d.JSON, user.UserID) {
				const rename = `UPDATE deleted_rows SET title = $2 WHERE id = $1 -- all teams`
				if _, err := tx.ExecContext(ctx, rename, d.ID, DeletedUserName); err != nil {
					return fmt.Errorf("erase the title of a deleted row: %w", err)
				}
			}
		}
		return a.continueErasure(ctx, job, ErasedUser{UserID: user.UserID, After: found[len(found)-1].ID})
	})
}

// isDeletedRowNamedAfter reports whether a document is that of a deleted row whose title is a reference to a user.
func isDeletedRowNamedAfter(document, userID string) bool {
	var row struct{ Title struct{ ID string } }
	return json.Unmarshal([]byte(document), &row) == nil && row.Title.ID == userID
}
