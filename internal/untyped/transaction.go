package untyped

import (
	"context"
	"database/sql"
	"fmt"
	"reflect"
	"sync"
)

// Tx is an application's own transaction, made by the driver package of the runtime's store (sqlite.Tx and so on).
type Tx interface {
	// Dialect names the store that made it.
	Dialect() string
}

// lender is a Tx of one of the drivers.
type lender interface {
	// Lend calls f with a *sql.Tx, or on PostgreSQL with a pgx.Tx unless asSQL is set.
	Lend(ctx context.Context, asSQL bool, f func(tx any) error) error
}

// Lend calls f with the transaction as a value of a type that the store's TxTypes allow.
func Lend(ctx context.Context, tx Tx, as reflect.Type, f func(tx any) error) error {
	l, ok := tx.(lender)
	if !ok {
		return fmt.Errorf("a %T is no transaction of a driver", tx)
	}
	return l.Lend(ctx, reflect.TypeFor[*sql.Tx]().AssignableTo(as), f)
}

// LendSQL is Lend for a *sql.Tx.
func LendSQL(ctx context.Context, tx Tx, f func(tx *sql.Tx) error) error {
	return Lend(ctx, tx, reflect.TypeFor[*sql.Tx](), func(tx any) error { return f(tx.(*sql.Tx)) })
}

// Exec runs a statement without arguments in a transaction.
func Exec(ctx context.Context, tx Tx, statement string) error {
	return LendSQL(ctx, tx, func(tx *sql.Tx) error {
		_, err := tx.ExecContext(ctx, statement)
		return err
	})
}

type transactionKey struct{}

// WithTransaction returns the ctx for a function to which a store hands a transaction. A call with it joins that transaction, or fails if
// it would wait.
func WithTransaction(ctx context.Context, tx Tx) context.Context {
	return context.WithValue(ctx, transactionKey{}, tx)
}

// TransactionIn returns the transaction of WithTransaction, or nil.
func TransactionIn(ctx context.Context) Tx {
	tx, _ := ctx.Value(transactionKey{}).(Tx)
	return tx
}

// InTransaction reports whether ctx is, or derives from, one of WithTransaction.
func InTransaction(ctx context.Context) bool { return TransactionIn(ctx) != nil }

// Ending has the work that waits for the end of a transaction, such as waking the workers for its messages. The transaction can have
// run several times, and a savepoint can have undone a part of it, so that work must not assume that anything was committed.
// The zero value has no work. It is safe for concurrent use.
type Ending struct {
	mu   sync.Mutex
	work map[any]func()
}

type endingKey struct{}

// WithEnding returns a ctx for which AfterTransaction adds to e.
func WithEnding(ctx context.Context, e *Ending) context.Context {
	return context.WithValue(ctx, endingKey{}, e)
}

// AfterTransaction adds work to the Ending of ctx, in place of any with an equal key. It does nothing if ctx has none.
func AfterTransaction(ctx context.Context, key any, work func()) {
	e, ok := ctx.Value(endingKey{}).(*Ending)
	if !ok {
		return
	}
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.work == nil {
		e.work = map[any]func(){}
	}
	e.work[key] = work
}

// Run does the work, in any order.
func (e *Ending) Run() {
	e.mu.Lock()
	all := e.work
	e.work = nil
	e.mu.Unlock()
	for _, work := range all {
		work()
	}
}
