package sqlite

import (
	"cmp"
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"

	lib "modernc.org/sqlite/lib"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

// work is one writing transaction.
type work struct {
	session
	*mailbox.Batch
	store    *engine
	repeated bool // new messages may be stored already

	lastCache *rowCache // that the transaction before has left, or nil
	cache     *rowCache // that this one uses and leaves, or nil
}

func newWork(q session, s *engine) *work {
	w := &work{session: q, store: s}
	w.Batch = mailbox.New(w)
	return w
}

// write runs do in one transaction of the only writer. The ctx bounds only the wait for the writer. If it returns an error,
// nothing was written, unless the error wraps store.ErrUnclear.
func (s *engine) write(ctx context.Context, doing string, do func(w *work) error) error {
	err := s.withWriter(ctx, func(c *conn) error { return s.transact(ctx, c, do) })
	if err != nil && err == ctx.Err() {
		return fmt.Errorf("%s: wait for the writer: %w", doing, err)
	}
	return translate(doing, err)
}

// writeRows runs do, which processes rows, in one transaction. If the database refuses one, it runs do again to process them one by
// one, so that the others are processed.
func (s *engine) writeRows(ctx context.Context, doing string, do func(w *work, oneByOne bool) error) error {
	err := s.write(ctx, doing, func(w *work) error { return do(w, false) })
	if !refusesContent(err) {
		return err
	}
	return s.write(ctx, doing+" one by one", func(w *work) error { return do(w, true) })
}

// part runs do in a savepoint, which is rolled back if do fails.
func (w *work) part(do func(w *work) error) error {
	if _, err := w.exec(savepoint); err != nil {
		return err
	}
	inner := newWork(w.session, w.store)
	inner.Now = w.Now
	err := do(inner)
	if err != nil {
		inner.Revert()
		if _, err := w.exec(rollbackTo); err != nil {
			return err
		}
	} else {
		w.Include(inner.Batch)
	}
	if _, released := w.exec(releasePoint); released != nil {
		return released
	}
	return err
}

func (s *engine) transact(ctx context.Context, c *conn, do func(w *work) error) error {
	if _, err := c.execContext(ctx, beginImmediate); err != nil {
		c.exec(rollbackWork) // if ctx ends just then, the driver returns an error although the transaction began
		return err
	}
	w := newWork(c, s)
	w.Now = s.now()
	w.lastCache, c.cache = c.cache, nil
	committed := false
	defer func() {
		if !committed {
			w.Revert()
			c.exec(rollbackWork) // an error means that SQLite has rolled back itself
		}
	}()
	if err := do(w); err != nil {
		return err
	}
	_, err := c.exec(commitWork)
	s.commits.Add(1) // also after an error: it may have happened
	if err != nil {
		if code(err)&0xff == lib.SQLITE_IOERR {
			return fmt.Errorf("%w: %w", store.ErrUnclear, err)
		}
		return err
	}
	committed, c.cache = true, w.cache
	s.checkpointIfDue(c)
	return nil
}

// withWriter runs f with exclusive use of the writing connection. Waiters are served in the order in which they came.
func (s *engine) withWriter(ctx context.Context, f func(c *conn) error) error {
	if s.shared != nil {
		if s.isClosed() {
			return errClosed
		}
		return s.withShared(ctx, f)
	}
	select {
	case s.writerLock <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func() { <-s.writerLock }()
	if s.isClosed() {
		return errClosed
	}
	err := f(s.writer)
	if code(err)&0xff == lib.SQLITE_READONLY && s.path != "" { // a database in memory would end with its connection
		s.reopenWriter()
	}
	return err
}

// reopenWriter replaces a writer that has become read-only. If it cannot connect, the old writer stays. The caller holds writerLock.
func (s *engine) reopenWriter() {
	ctx, cancel := context.WithTimeout(context.Background(), s.cfg.BusyTimeout)
	defer cancel()
	c, err := s.connect(ctx, false)
	if err != nil {
		return
	}
	s.facade.Close() // closes nothing: the connection was only lent
	s.writer.close()
	s.writer.dc.Close()
	s.writer, s.facade = c, newFacade(c)
}

// newFacade returns a pool of one that lends the writer's connection.
func newFacade(c *conn) *sql.DB {
	db := sql.OpenDB(lent{c.dc})
	db.SetMaxOpenConns(1)
	return db
}

// withShared takes the application's only connection to an in-memory database.
func (s *engine) withShared(ctx context.Context, f func(c *conn) error) error {
	one, err := s.shared.Conn(ctx)
	if err != nil {
		return err
	}
	defer one.Close()
	return one.Raw(func(raw any) error {
		dc, ok := raw.(driver.Conn)
		if !ok {
			return fmt.Errorf("the SQLite driver gives a %T, not a connection", raw)
		}
		if s.writer == nil || s.writer.dc != dc {
			s.writer = newConn(dc, s.texts, &s.statements)
		}
		return f(s.writer)
	})
}

var errClosed = errors.New("the store is closed")

// WriteLimit reports statements of an application, in Write or a commit action, that were still running when
// Config.WriteLimit had passed; they were rolled back.
type WriteLimit = store.WriteLimit

// Write implements Store.Write.
func (s *engine) Write(ctx context.Context, f func(ctx context.Context, tx *sql.Tx) error) error {
	if untyped.InTransaction(ctx) {
		return actors.ErrInsideTransaction
	}
	if s.isClosed() {
		return errClosed
	}
	var ending untyped.Ending
	defer ending.Run()
	ctx = untyped.WithEnding(ctx, &ending)
	if s.shared != nil {
		return s.writeOn(ctx, s.shared, f)
	}
	return s.withWriter(ctx, func(c *conn) error {
		c.cache = nil // f may send to actors, and destroy them
		return s.writeOn(ctx, s.facade, f)
	})
}

func (s *engine) writeOn(ctx context.Context, db *sql.DB, f func(ctx context.Context, tx *sql.Tx) error) error {
	// The wait has its own timeout. WriteLimit covers only the time in which the transaction blocks others.
	timeout := s.cfg.WriteLimit + s.cfg.BusyTimeout
	waiting, stop := context.WithTimeoutCause(ctx, timeout, &WriteLimit{Limit: timeout})
	defer stop()
	// The transaction itself is not bound to a ctx: database/sql would roll it back from a goroutine of its own, while the
	// connection may already serve another caller.
	one, err := db.Conn(waiting)
	if err != nil {
		return fmt.Errorf("wait for the writer: %w", cmp.Or(context.Cause(waiting), err))
	}
	defer one.Close()
	tx, err := one.BeginTx(beginContext{waiting}, nil)
	if err != nil {
		return translate("begin", err)
	}
	limited, cancel := context.WithTimeoutCause(ctx, s.cfg.WriteLimit, &WriteLimit{Limit: s.cfg.WriteLimit})
	defer cancel()
	defer tx.Rollback() // after a panic of f; otherwise it is over by then
	if err := callLimited(limited, one, tx, f); err != nil {
		if limit, ok := errors.AsType[*WriteLimit](context.Cause(limited)); ok {
			return limit
		}
		return err
	}
	if limited.Err() != nil {
		return context.Cause(limited)
	}
	err = tx.Commit()
	s.commits.Add(1) // also after an error: it may have happened
	return translate("commit", err)
}

// callLimited calls f with the transaction of a connection. Its statements end with ctx, whichever context they were given.
func callLimited(ctx context.Context, one *sql.Conn, tx *sql.Tx, f func(ctx context.Context, tx *sql.Tx) error) error {
	var dc driver.Conn
	if err := one.Raw(func(raw any) error { dc, _ = raw.(driver.Conn); return nil }); err != nil {
		return err
	}
	allow, stop := forbidLateCommit(ctx, dc), interruptAfter(ctx, dc)
	defer func() {
		stop()
		_ = one.Raw(func(any) error { allow(); return nil }) // waits for a statement that a goroutine of f may be running
	}()
	return f(untyped.WithTransaction(ctx, Tx(tx)), tx)
}

// beginContext bounds the wait for the file's lock without binding the transaction: database/sql watches Done only.
type beginContext struct{ context.Context }

func (beginContext) Done() <-chan struct{} { return nil }

// lent is the writer's connection as database/sql sees it: Write lends it for one transaction at a time. Its Close does nothing.
type lent struct{ dc driver.Conn }

func (l lent) Connect(context.Context) (driver.Conn, error) { return l, nil }
func (l lent) Driver() driver.Driver                        { return nil }
func (l lent) Prepare(text string) (driver.Stmt, error)     { return l.dc.Prepare(text) }
func (l lent) Close() error                                 { return nil }

//lint:ignore SA1019 part of driver.Conn
func (l lent) Begin() (driver.Tx, error) { return l.BeginTx(context.Background(), driver.TxOptions{}) }

func (l lent) BeginTx(ctx context.Context, _ driver.TxOptions) (driver.Tx, error) {
	if b, ok := ctx.(beginContext); ok {
		ctx = b.Context
	}
	if _, err := l.ExecContext(ctx, "BEGIN IMMEDIATE", nil); err != nil {
		lentTx{l}.Rollback() // see transact
		return nil, err
	}
	return lentTx{l}, nil
}

// lentTx ends the transaction under no ctx: whether it commits has been decided by then.
type lentTx struct{ l lent }

func (t lentTx) Commit() error {
	_, err := t.l.ExecContext(context.Background(), "COMMIT", nil)
	if err != nil {
		t.Rollback() // database/sql assumes that the transaction has ended
	}
	return err
}

func (t lentTx) Rollback() error {
	_, err := t.l.ExecContext(context.Background(), "ROLLBACK", nil)
	return err
}

func (l lent) PrepareContext(ctx context.Context, text string) (driver.Stmt, error) {
	return l.dc.(driver.ConnPrepareContext).PrepareContext(ctx, text)
}

func (l lent) ExecContext(ctx context.Context, text string, args []driver.NamedValue) (driver.Result, error) {
	return l.dc.(driver.ExecerContext).ExecContext(ctx, text, args)
}

func (l lent) QueryContext(ctx context.Context, text string, args []driver.NamedValue) (driver.Rows, error) {
	return l.dc.(driver.QueryerContext).QueryContext(ctx, text, args)
}
