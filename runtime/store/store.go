// Package store names the database of a runtime. A [Store] comes from package sqlite, postgres, mysql or sqldb, and goes to runtime.Open.
// A [Table] names a table of the application in runtime.Config. The errors are those that all three drivers return.
//
//	func start(ctx context.Context, db store.Store) (*runtime.Runtime, error) {
//		return runtime.Open(ctx, db, runtime.Config{Principals: store.Table{Name: "users", Key: "id"}})
//	}
//
// The types are aliases. Their comments list the fields and methods that are for applications, and any other can change in each release.
package store

import engine "github.com/lockstep-go/lockstep/internal/store"

// Store is an open database of one of the three drivers. It is safe for concurrent use. Applications call two of its methods:
//
//	Dialect() string // "sqlite", "postgres" or "mysql"
//	Close() error    // after the runtime is closed; a pool that belongs to the application stays open
//
// A type of the application is a Store if it embeds one, and it loses no feature.
type Store = engine.Store

// Table names a table of the application. Its fields are:
//
//	Name string // as in the database's catalog, without quotes: "users", or "auth.users" on PostgreSQL
//	Key  string // the column that identifies a row
type Table = engine.Table

// RowsWrite is a transaction on the application's tables, for runtime.Runtime.WriteRows. Its fields are:
//
//	Key    string // if it is not "", only the first write with this key is performed; at most 191 bytes
//	Digest string // is stored with the key, so that the caller can compare the input of a repeat; at most 191 bytes
//	SQL    bool   // Write needs a *sql.Tx on PostgreSQL too
//	Write  func(ctx context.Context, tx any, forEnqueue actors.Tx) (json.RawMessage, error)
//
// Write gets a pgx.Tx on PostgreSQL and a *sql.Tx otherwise, and the same transaction for MarkChanged. It returns a JSON document. Tell, Enqueue and
// Destroy with its ctx commit with the transaction. That ctx ends at the WriteLimit of the driver's Config.
// Write runs on another goroutine, and runs again after a conflict with another transaction.
type RowsWrite = engine.RowsWrite

// Written is what is stored under the key of a [RowsWrite]. Its fields are:
//
//	Repeated bool // the key was stored before, and nothing was written
//	Digest   string
//	Result   json.RawMessage
type Written = engine.Written

// Tables is the part of a [Store] that reads the application's tables. A test can call it to read them as a live query does, and ignores the
// first result:
//
//	_, err := db.ReadRows(ctx, store.RowsRead{SQL: true, Read: read})
type Tables = engine.Tables

// RowsRead is a read in one read-only snapshot, for [Tables]. Its fields are:
//
//	SQL  bool // Read needs a *sql.Tx on PostgreSQL too, where it otherwise gets a pgx.Tx
//	Read func(ctx context.Context, tx any) error
type RowsRead = engine.RowsRead

// Errors of the database wrap one of these, if one applies.
var (
	// ErrTransient reports a temporary failure, such as a busy database, a deadlock or a refused connection.
	ErrTransient = engine.ErrTransient
	// ErrNotWritable reports that the database is reachable but currently refuses writes.
	ErrNotWritable = engine.ErrNotWritable
	// ErrUnclear reports that the response to a commit was lost, so the commit may or may not have happened.
	ErrUnclear = engine.ErrUnclear
	// ErrSchemaTooNew reports that a newer release has installed Lockstep's tables.
	ErrSchemaTooNew = engine.ErrSchemaTooNew
)

// InvalidDSN is the error of an address that a driver cannot open. Its text never quotes the address, which may have a password. Errors wrap a
// pointer to it.
type InvalidDSN = engine.InvalidDSN

// WriteFailed is the error of a [RowsWrite] whose function failed, panicked or took too long, or whose rows the database refused. Nothing was
// written, and the key is unused. Errors wrap a pointer to it, and it wraps its cause.
type WriteFailed = engine.WriteFailed

// WriteLimit is the error of a transaction that was rolled back at the WriteLimit of the driver's Config. Its field Limit is that duration.
// Errors wrap a pointer to it.
type WriteLimit = engine.WriteLimit
