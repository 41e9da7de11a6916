package store

import (
	"context"
	"encoding/json"
	"errors"
	"reflect"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// RowWriter is the part of a Store that commits changes to the application's own tables together with a key, so that they are made
// only once (S1).
type RowWriter interface {
	// WriteRows calls w.Write in a transaction, and commits it with the key and the result. If the key is stored, it returns what is
	// stored and does not call w.Write. If another transaction is about to store the key, it waits for that.
	//
	// The ctx bounds only the wait for a connection. The error is a *WriteFailed if w.Write failed or the database refused its rows. If
	// the error wraps ErrUnclear or ErrWriteEnded and is no *WriteFailed, rows may have been committed. A *WriteFailed wraps ErrTransient
	// if w.Write failed because its connection was lost, or because the database accepted no writes.
	WriteRows(ctx context.Context, w RowsWrite) (Written, error)
	// TxTypes returns the types of transaction that RowsWrite.Write can get.
	TxTypes() []reflect.Type
	// ForgetWrites deletes up to limit keys that have expired, and returns how many.
	ForgetWrites(ctx context.Context, limit int) (int, error)
}

// RowsWrite is one transaction of the application.
type RowsWrite struct {
	Key    string        // at most 191 bytes
	Digest string        // of the input, at most 191 bytes; the store does not compare it
	Keep   time.Duration // after which the key expires
	SQL    bool          // Write needs a *sql.Tx on PostgreSQL too
	Edit   *Edit         // nil unless Write reads a record and stores it again
	// Write gets a pgx.Tx on PostgreSQL and a *sql.Tx otherwise, and the same transaction for EnqueueTx. It returns a JSON document.
	// Its ctx has the values of the caller's, is marked by untyped.WithTransaction, and ends at the store's write limit. Write runs on
	// another goroutine, which may outlive WriteRows if it ignores that limit. After a deadlock or a serialization failure it runs again,
	// if a transaction that it shares with other writes is rolled back, and if an Edit needs another isolation level.
	Write func(ctx context.Context, tx any, forEnqueue actors.Tx) (json.RawMessage, error)
}

// Edit marks a RowsWrite that must not overwrite what another transaction commits between its read and its write (E7).
type Edit struct {
	Form   string // the store expects the edits of one form to run the same statements
	Record string // tells records apart as well as the request does
}

// Written is what is stored under the key of a RowsWrite.
type Written struct {
	Repeated bool // the key was stored before, and nothing was written
	Digest   string
	Result   json.RawMessage
}

// WriteFailed reports that the function of a RowsWrite failed, panicked or took too long, or that the database refused its rows at the
// commit. Nothing was written, and the key is unused.
type WriteFailed struct{ Cause error }

func (e *WriteFailed) Error() string { return "nothing was written: " + e.Cause.Error() }

func (e *WriteFailed) Unwrap() error { return e.Cause }

// ErrWriteEnded reports that the function of a RowsWrite ended its transaction, or ignored an error that ended it.
var ErrWriteEnded = errors.New("the function ended its transaction, or ignored an error that did: return every error, and call neither Commit nor Rollback")
