package table

// Histories and deleted rows are stored as JSON whose form is private. These methods remove a person from them.

import (
	"context"
	"database/sql"

	"github.com/lockstep-go/lockstep/table/internal/relabel"
)

// ReplaceInDeleted makes deleted rows of all tables refer to another id, so that they can be restored after a user has been replaced by a
// placeholder. The id must be random, because it is replaced in any field. One call changes at most 100 rows. It returns their number, and
// reports whether there are more, for which you call it again in another transaction.
//
// ownerColumn is the Scope.Column of the rows that belong to a user, or "". The user's own rows stay as they are, for you to delete.
func (e *Engine) ReplaceInDeleted(ctx context.Context, tx *sql.Tx, ownerColumn, id, other string) (count int, hasMore bool, err error) {
	return relabel.ReplaceInDeleted(ctx, tx, ownerColumn, id, other)
}

// Relabel enqueues a job that gives a label to each reference to one of some random ids, in the histories and the deleted rows of all
// tables. These have kept the label of that time, such as the name of a user. With the context of a transaction, the job commits with that.
func (e *Engine) Relabel(ctx context.Context, label string, ids ...string) error {
	return e.labels.Begin(ctx, label, ids)
}
