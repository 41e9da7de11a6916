package table

import (
	"context"
	"database/sql"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// Rows are the rows of one scope, or those of them that a user sees. The id of any other row finds nothing. Each statement names its
// columns, so a running build survives a new one. The log has the statements that write, without their values, at the level Debug.
//
// Each method that writes passes the function of [Table.OnWrite], and the history.
//
// If a write is the user's fault, its error is an *actors.Rejected with a message. The transaction must then be rolled back, as
// web.Write does.
type Rows[T any] struct {
	rows *rows.Rows
}

// Select returns a query for these rows, in no order.
func (r Rows[T]) Select() Query[T] {
	return Query[T]{r.rows.Select()}
}

// Read returns a row with its lines. If there is none, it returns the zero value and no error, so that an open page can say so.
func (r Rows[T]) Read(ctx context.Context, db Querier, id string) (row T, err error) {
	err = r.rows.Read(ctx, db, id, &row)
	return row, err
}

// Lock is Read that makes other writers of the row wait until the transaction ends. If there is no such row, the error is a *web.Error
// with the status 404.
func (r Rows[T]) Lock(ctx context.Context, tx *sql.Tx, id string) (row T, err error) {
	err = r.rows.Lock(ctx, tx, id, &row)
	return row, err
}

// Insert cleans the texts of a row, checks its references, and stores it with its lines under a new id, which it returns. It does not
// call Validate, because the form has.
func (r Rows[T]) Insert(ctx context.Context, tx *sql.Tx, row T) (string, error) {
	return r.rows.Insert(ctx, tx, &row)
}

// Update locks a row as Lock does, and calls change with it. Unless that returns an error, Update stores the columns and lines that
// differ then, with the checks of Insert. The other columns stay exactly as another program may have written them, and so does a
// reference to a row that the user does not see. If nothing differs, there is no write.
func (r Rows[T]) Update(ctx context.Context, tx *sql.Tx, id string, change func(row *T) error) error {
	row := new(T)
	return r.rows.Update(ctx, tx, id, row, func() error { return change(row) })
}

// Set changes the rows that have one of the ids with SQL, and returns their number. Each ? stands for the next of the values, which it
// neither cleans nor checks. It only refuses to put a row below itself: see Def.Parent. A file that it removes stays for up to an hour.
// With a history or a function of OnWrite, it runs the statement for one row at a time, and then calls that function.
//
//	productRows.For(r).Set(ctx, tx, selected.IDs, `stock = stock + ?`, 10)
func (r Rows[T]) Set(ctx context.Context, tx *sql.Tx, ids []string, assignments string, values ...any) (int64, error) {
	return r.rows.Set(ctx, tx, ids, assignments, values)
}

// Delete deletes the rows that have one of the ids, and returns their number. If one is in use, it deletes none, and the error tells
// the user which row that is, and which table uses it.
func (r Rows[T]) Delete(ctx context.Context, tx *sql.Tx, ids []string) (int64, error) {
	deletion, err := r.rows.Delete(ctx, tx, ids)
	return deletion.Count, err
}

// DeleteWithUndo is Delete for a page that offers Undo. The Def needs History. Both then keep the rows for [Rows.Restore], and both
// refuse a row with which the database would delete or change anything but its lines.
func (r Rows[T]) DeleteWithUndo(ctx context.Context, tx *sql.Tx, ids []string) (Deletion, error) {
	deletion, err := r.rows.DeleteWithUndo(ctx, tx, ids)
	return Deletion(deletion), err
}

// Restore stores the deleted rows with the ids again, each with its id, its lines and its files, and returns their number. It does not
// count a row that is back already. If one cannot be restored, the error tells the user what stands in the way.
//
// A row comes back without what no longer fits, such as a deleted tag or the value of a dropped column. Its history lists that, and in
// a function of web.Write, a sentence about it follows the flash message.
//
// The rows that the function of OnWrite has deleted with one of them come back too. The Def needs History.
func (r Rows[T]) Restore(ctx context.Context, tx *sql.Tx, ids []string) (int64, error) {
	return r.rows.Restore(ctx, tx, ids)
}

// Selection is the input of a form that acts on checked rows, or is embedded in that. A submit can set its ids although they are outside of
// the form, so web.Answer.Editable need not list them.
type Selection struct {
	IDs []string `json:"ids" lockstep:"selection"`
}

// maxSelected limits a Selection, so that its write ends in time.
const maxSelected = 1000

var (
	textSelectOne  = texts.New("Select at least one row.")
	textSelectLess = texts.New("Select at most 1,000 rows.")
)

// Validate implements actors.Validator. It requires 1 to 1,000 ids.
func (in Selection) Validate(p *actors.Problems) {
	p.Check("", len(in.IDs) > 0, "nothing_selected", textSelectOne)
	p.Check("", len(in.IDs) <= maxSelected, "too_many", textSelectLess)
}
