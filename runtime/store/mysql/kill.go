package mysql

import (
	"context"
	"database/sql/driver"
	"errors"
	"fmt"
	"io"
	"time"
)

// When a context ends, the driver only closes its socket, and the server continues the statement with all its locks. This file ends
// such statements of live queries and commit actions.

// killWait is how long a caller waits until the server has accepted a KILL. After that the store goes on trying in the background.
const killWait = time.Second

var sessionIdentify = declare("SessionIdentify")

// serverSession identifies a session. Its id alone could belong to another session after a restart or a failover.
type serverSession struct{ id, server int64 }

// identify returns the identity of the session in the server.
func (s *session) identify() (serverSession, error) {
	r, ok, err := s.first(sessionIdentify)
	if !ok {
		return serverSession{}, err
	}
	return serverSession{r.int(0), r.int(1)}, err
}

// kill ends a session whose connection the store has given up. That needs no right, because the session is of the same user. The
// connection must have left its pool, which may have room for only one.
func (s *engine) kill(lost serverSession) {
	if lost.id == 0 {
		return
	}
	done := make(chan struct{})
	go func() {
		defer close(done)
		_, err := read(context.Background(), s, "kill a session", func(q *session) (int64, error) {
			if own, err := q.identify(); err != nil || own.server != lost.server {
				return 0, err
			}
			return q.execText(fmt.Sprintf("KILL CONNECTION %d", lost.id), nil)
		})
		if err != nil && code(err) != 1094 && !s.closed.Load() { // 1094: it has ended already
			s.cfg.Logger.Warn("the server may still execute a cancelled statement", "connection", lost.id, "error", err)
		}
	}()
	select {
	case <-done:
	case <-time.After(killWait):
	}
}

// cancellable returns a connection whose rows can be cancelled while they are closed. The driver stops watching the context before it
// skips the remaining rows, so QueryRow would wait for the end of the statement.
func cancellable(dc driver.Conn) driver.Conn {
	if c, ok := dc.(queryingConn); ok {
		return cancellableConn{c}
	}
	return dc
}

// queryingConn, queryingStmt and describedRows are what a borrower uses of the driver.
type (
	queryingConn interface {
		driver.Conn
		driver.ExecerContext
		driver.QueryerContext
		driver.ConnPrepareContext
		driver.NamedValueChecker
	}
	queryingStmt interface {
		driver.Stmt
		driver.StmtExecContext
		driver.StmtQueryContext
	}
	describedRows interface {
		driver.RowsNextResultSet
		driver.RowsColumnTypeDatabaseTypeName
		driver.RowsColumnTypeNullable
		driver.RowsColumnTypePrecisionScale
		driver.RowsColumnTypeScanType
	}
)

type cancellableConn struct{ queryingConn }

func (c cancellableConn) QueryContext(ctx context.Context, text string, args []driver.NamedValue) (driver.Rows, error) {
	return withCancellableClose(c.queryingConn.QueryContext(ctx, text, args))
}

func (c cancellableConn) PrepareContext(ctx context.Context, text string) (driver.Stmt, error) {
	st, err := c.queryingConn.PrepareContext(ctx, text)
	if q, ok := st.(queryingStmt); ok && err == nil {
		return cancellableStmt{q}, nil
	}
	return st, err
}

type cancellableStmt struct{ queryingStmt }

func (s cancellableStmt) QueryContext(ctx context.Context, args []driver.NamedValue) (driver.Rows, error) {
	return withCancellableClose(s.queryingStmt.QueryContext(ctx, args))
}

func withCancellableClose(rows driver.Rows, err error) (driver.Rows, error) {
	if r, ok := rows.(describedRows); ok && err == nil {
		return cancellableRows{r}, nil
	}
	return rows, err
}

type cancellableRows struct{ describedRows }

// Close skips the remaining rows with NextResultSet, during which the driver watches the context.
func (r cancellableRows) Close() (err error) {
	for err == nil {
		err = r.NextResultSet()
	}
	if closed := r.describedRows.Close(); errors.Is(err, io.EOF) {
		return closed
	}
	return err
}
