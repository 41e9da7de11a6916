package postgres

// The types of this file show an editTry the statements of its function, and their errors. The store's own statements do not pass them.

import (
	"context"
	"database/sql/driver"
	"strings"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/stdlib"
)

// watchedTx is the transaction of a function that takes a pgx.Tx.
type watchedTx struct {
	pgx.Tx
	edit *editTry
}

func (t watchedTx) Begin(ctx context.Context) (pgx.Tx, error) {
	inner, err := t.Tx.Begin(ctx)
	if err != nil {
		return nil, err
	}
	return watchedTx{inner, t.edit}, nil
}

func (t watchedTx) Conn() *pgx.Conn {
	t.edit.statements.noteUnseen()
	return t.Tx.Conn()
}

func (t watchedTx) Exec(ctx context.Context, text string, args ...any) (pgconn.CommandTag, error) {
	t.edit.statements.note(text)
	tag, err := t.Tx.Exec(ctx, text, args...)
	return tag, t.edit.noteError(text, err)
}

func (t watchedTx) Query(ctx context.Context, text string, args ...any) (pgx.Rows, error) {
	t.edit.statements.note(text)
	rows, err := t.Tx.Query(ctx, text, args...)
	return watchedRows{rows, t.edit, text}, t.edit.noteError(text, err)
}

func (t watchedTx) QueryRow(ctx context.Context, text string, args ...any) pgx.Row {
	t.edit.statements.note(text)
	return watchedRow{t.Tx.QueryRow(ctx, text, args...), t.edit, text}
}

func (t watchedTx) SendBatch(ctx context.Context, b *pgx.Batch) pgx.BatchResults {
	var texts []string
	for _, queued := range b.QueuedQueries {
		t.edit.statements.note(queued.SQL)
		texts = append(texts, queued.SQL)
	}
	return watchedBatch{t.Tx.SendBatch(ctx, b), t.edit, strings.Join(texts, "\n;")}
}

type watchedRows struct {
	pgx.Rows
	edit *editTry
	text string
}

func (r watchedRows) Err() error { return r.edit.noteError(r.text, r.Rows.Err()) }

type watchedRow struct {
	pgx.Row
	edit *editTry
	text string
}

func (r watchedRow) Scan(into ...any) error { return r.edit.noteError(r.text, r.Row.Scan(into...)) }

type watchedBatch struct {
	pgx.BatchResults
	edit *editTry
	text string // of all statements
}

func (b watchedBatch) Close() error { return b.edit.noteError(b.text, b.BatchResults.Close()) }

// watchedConn is the connection of a function that takes a *sql.Tx. A query reads its first row at once, so it returns a conflict itself.
type watchedConn struct {
	*stdlib.Conn
	edit *editTry
}

func (c watchedConn) ExecContext(ctx context.Context, text string, args []driver.NamedValue) (driver.Result, error) {
	c.edit.statements.note(text)
	result, err := c.Conn.ExecContext(ctx, text, args)
	return result, c.edit.noteError(text, err)
}

func (c watchedConn) QueryContext(ctx context.Context, text string, args []driver.NamedValue) (driver.Rows, error) {
	c.edit.statements.note(text)
	rows, err := c.Conn.QueryContext(ctx, text, args)
	return rows, c.edit.noteError(text, err)
}

func (c watchedConn) PrepareContext(ctx context.Context, text string) (driver.Stmt, error) {
	prepared, err := c.Conn.PrepareContext(ctx, text)
	if err != nil {
		return nil, err
	}
	return watchedStmt{prepared, c, text}, nil
}

// watchedStmt runs its text on the connection, as the driver's own statement does. pgx finds the prepared statement by that text.
type watchedStmt struct {
	driver.Stmt
	conn watchedConn
	text string
}

func (s watchedStmt) ExecContext(ctx context.Context, args []driver.NamedValue) (driver.Result, error) {
	return s.conn.ExecContext(ctx, s.text, args)
}

func (s watchedStmt) QueryContext(ctx context.Context, args []driver.NamedValue) (driver.Rows, error) {
	return s.conn.QueryContext(ctx, s.text, args)
}
