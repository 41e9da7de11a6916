package table

import (
	"context"
	"database/sql"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/writeclient"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// WriteKind says what a write does to a row.
type WriteKind string

// The kinds of writes.
const (
	Insert  = WriteKind(rows.Insert)
	Update  = WriteKind(rows.Update)
	Delete  = WriteKind(rows.Delete)
	Restore = WriteKind(rows.Restore)
)

// Write is one write of one row, for the functions of [Table.OnWrite] and [NewUpdate]. Its rows have their lines. For OnWrite, they
// have all labels, also hidden ones.
type Write[T any, S ~string] struct {
	Kind  WriteKind
	Scope S
	User  string // the id of the user who writes, or "" in a job without one

	// Before is the stored row, which is locked. It is the zero value for Insert and Restore.
	Before T
	// After is the row that will be stored, and the function can change it. A new row has its id already, unless the table is Existing.
	// For Delete it points to the zero value. Until [Write.Store], the columns that are only read, such as labels, are those of Before.
	After *T

	// Client enqueues jobs, sends messages and destroys actors, in the name of the server. All of that commits with the write, which needs
	// a transaction of web.Write, of a commit action or of the runtime's WriteRows.
	Client actors.Client

	store func() error
}

// Store performs the write now, and not after the function has returned. Call it before you write a row that refers to a new one, or
// compute a total that includes this one. It then fills After from the database. Later changes of After are stored too.
//
// Compute a total within [Rows.Set] or [Rows.Update] of the row that has it. They lock that row first, so no other write is missed.
func (w Write[T, S]) Store() error {
	return w.store()
}

// OnWrite adds functions that see each insert, change, deletion and restore of a row, in its transaction. Each method of [Rows] that
// writes passes them, and so does an import. Other SQL does not, nor does a cascade of the database.
//
// A function can change the row, write other rows, enqueue jobs and send messages. It refuses the write with an error of actors.Reject or
// actors.RejectField, which a form shows and an import lists. It can run again after a conflict, so it must act only on the transaction.
//
// While a row is deleted, and until it is back, the function does not see what the functions of other rows write to it. So it counts the
// row once, as it was before the deletion.
//
// The functions run in the order in which they were added, until one returns an error. Each sees what the earlier ones have changed or
// stored. Call OnWrite in an init function. Go runs those of a package in the order of their files' names, so add functions that depend on
// each other with one call.
//
//go:noinline
func (t *Table[T, S]) OnWrite(functions ...func(ctx context.Context, tx *sql.Tx, w Write[T, S]) error) {
	for _, see := range functions {
		t.table.onWrite(see == nil, func(ctx context.Context, tx *sql.Tx, w rows.Write) error {
			return see(ctx, tx, typedWrite[T, S](ctx, w))
		})
	}
}

func typedWrite[T any, S ~string](ctx context.Context, w rows.Write) Write[T, S] {
	return Write[T, S]{WriteKind(w.Kind), S(w.Scope), w.User, *w.Before.(*T), w.After.(*T), writeclient.ForHook(ctx), w.Store}
}

//go:noinline
func (t *untypedTable) onWrite(isNil bool, hook rows.Hook) {
	if isNil {
		panic("table " + t.Name() + ": OnWrite got a nil function")
	}
	t.AddHook(hook)
}
