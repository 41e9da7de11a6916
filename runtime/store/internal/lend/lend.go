// Package lend exposes the open transaction of a database/sql driver connection to application code, as a *sql.Tx that can run
// statements in the transaction but cannot end it.
//
// # Concurrency
//
// A Loan belongs to one transaction. Close may be called while application code still uses the Tx. After that, the methods of
// the Tx return sql.ErrTxDone.
package lend

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
)

// Loan is a transaction that was lent. The caller of Open must close it before using the connection again.
type Loan struct {
	db  *sql.DB
	one *sql.Conn
	tx  *sql.Tx
}

// Open lends the open transaction of dc. Every statement is cancelled when ctx ends, even if it was given another context.
func Open(ctx context.Context, dc driver.Conn) (*Loan, error) { return open(ctx, dc, nil) }

func open(ctx context.Context, dc driver.Conn, record *Statements) (*Loan, error) {
	l := &Loan{db: sql.OpenDB(conn{dc, ctx, record})}
	l.db.SetMaxOpenConns(1)
	var err error
	if l.one, err = l.db.Conn(ctx); err == nil {
		// With a cancellable ctx, database/sql would end the Tx from another goroutine.
		l.tx, err = l.one.BeginTx(context.WithoutCancel(ctx), nil)
	}
	if err != nil {
		l.db.Close()
		return nil, fmt.Errorf("lend the transaction: %w", err)
	}
	return l, nil
}

// Tx returns the lent transaction. Its Commit and Rollback end only the *sql.Tx, not the database's transaction.
func (l *Loan) Tx() *sql.Tx { return l.tx }

// Close ends the loan. It waits for a running statement and closes open statements and rows. It reports whether the borrower
// called Commit or Rollback.
func (l *Loan) Close() (ended bool) {
	ended = errors.Is(l.tx.Rollback(), sql.ErrTxDone)
	l.one.Close()
	l.db.Close() // closes nothing: the connection was only lent
	return ended
}

// conn is the lender's connection as database/sql sees it. It lives as long as the loan, so it may keep its ctx.
type conn struct {
	dc     driver.Conn
	ctx    context.Context
	record *Statements
}

func (c conn) Connect(context.Context) (driver.Conn, error) { return c, nil }
func (c conn) Driver() driver.Driver                        { return nil }
func (c conn) Close() error                                 { return nil }

//lint:ignore SA1019 part of driver.Conn
func (c conn) Begin() (driver.Tx, error) { return noopTx{}, nil }

func (c conn) BeginTx(context.Context, driver.TxOptions) (driver.Tx, error) { return noopTx{}, nil }

// noopTx ignores Commit and Rollback, because only the lender may end the transaction.
type noopTx struct{}

func (noopTx) Commit() error   { return nil }
func (noopTx) Rollback() error { return nil }

// within returns a context that ends with ctx or with the loan's context. It outlives the call, because open rows may need it.
func (c conn) within(ctx context.Context) context.Context {
	both, cancel := context.WithCancelCause(ctx)
	end := func() { cancel(context.Cause(c.ctx)) }
	if c.ctx.Err() != nil {
		end() // AfterFunc would let the statement begin
	}
	context.AfterFunc(c.ctx, end)
	return both
}

func (c conn) Prepare(text string) (driver.Stmt, error) {
	return c.PrepareContext(context.Background(), text)
}

func (c conn) PrepareContext(ctx context.Context, text string) (driver.Stmt, error) {
	var st driver.Stmt
	var err error
	if p, ok := c.dc.(driver.ConnPrepareContext); ok {
		st, err = p.PrepareContext(c.within(ctx), text)
	} else {
		st, err = c.dc.Prepare(text)
	}
	if err != nil {
		return nil, err
	}
	return stmt{st, c, text}, nil
}

func (c conn) ExecContext(ctx context.Context, text string, args []driver.NamedValue) (driver.Result, error) {
	if x, ok := c.dc.(driver.ExecerContext); ok {
		c.record.Add(text)
		return x.ExecContext(c.within(ctx), text, args)
	}
	return nil, driver.ErrSkip
}

func (c conn) QueryContext(ctx context.Context, text string, args []driver.NamedValue) (driver.Rows, error) {
	if q, ok := c.dc.(driver.QueryerContext); ok {
		c.record.addQuery(text, args)
		return q.QueryContext(c.within(ctx), text, args)
	}
	return nil, driver.ErrSkip
}

func (c conn) CheckNamedValue(v *driver.NamedValue) error {
	if n, ok := c.dc.(driver.NamedValueChecker); ok {
		return n.CheckNamedValue(v)
	}
	return driver.ErrSkip
}

// stmt is a prepared statement of the borrower.
type stmt struct {
	driver.Stmt
	c    conn
	text string
}

func (s stmt) ExecContext(ctx context.Context, args []driver.NamedValue) (driver.Result, error) {
	if x, ok := s.Stmt.(driver.StmtExecContext); ok {
		s.c.record.Add(s.text)
		return x.ExecContext(s.c.within(ctx), args)
	}
	return nil, fmt.Errorf("the driver's statement %T takes no context", s.Stmt)
}

func (s stmt) QueryContext(ctx context.Context, args []driver.NamedValue) (driver.Rows, error) {
	if q, ok := s.Stmt.(driver.StmtQueryContext); ok {
		s.c.record.addQuery(s.text, args)
		return q.QueryContext(s.c.within(ctx), args)
	}
	return nil, fmt.Errorf("the driver's statement %T takes no context", s.Stmt)
}

func (s stmt) CheckNamedValue(v *driver.NamedValue) error {
	if n, ok := s.Stmt.(driver.NamedValueChecker); ok {
		return n.CheckNamedValue(v)
	}
	return s.c.CheckNamedValue(v)
}
