package mysql

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"fmt"
	"math/rand/v2"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	beginWork        = declare("Begin")
	commitWork       = declare("Commit")
	rollbackWork     = declare("Rollback")
	isolationSession = declare("IsolationSession")
	isolationDirty   = declare("IsolationDirty")
	sessionSettings  = declare("Session")
	sessionBorrow    = declare("SessionBorrow")
	sessionReturn    = declare("SessionReturn")
	savepoint        = declare("Savepoint")
	rollbackTo       = declare("RollbackTo")
	releasePoint     = declare("ReleaseSavepoint")
	serverRead       = declare("Server")
)

// work is one writing transaction. It locks instances, reads what it needs in batches, decides in memory, and writes the changes in batches.
type work struct {
	*session
	*mailbox.Batch

	waits         bool // for actors that other transactions have locked, which are busy otherwise
	assumesNewIDs bool // enqueues are not looked up by id; if the table refuses one, engine.flush tries again without this
	autocommitOff bool // a commit action runs or has run, see ActionBegin

	lentTo serverSession // in which that action runs

	found        map[store.Key]string // the instances of actors as find has read them, "" if there is none
	beingCreated map[store.Key]bool   // actors that other transactions are creating
	created      []string             // instances that this transaction has created since the last save
}

func newWork(q *session) *work {
	w := &work{session: q, found: map[store.Key]string{}, beingCreated: map[store.Key]bool{}}
	w.Batch = mailbox.New(w)
	return w
}

// part runs do as a transaction within the transaction, which is undone if it fails. After other errors than refused ones, the whole
// transaction has to end.
func (w *work) part(do func(w *work) error) error {
	if _, err := w.exec(savepoint); err != nil {
		return err
	}
	inner := newWork(w.session)
	inner.Now, inner.waits, inner.beingCreated = w.Now, w.waits, w.beingCreated
	err := do(inner)
	if err == nil {
		w.Include(inner.Batch)
		_, err = w.exec(releasePoint)
		return err
	}
	inner.Revert()
	if !refusesContent(err) {
		return err
	}
	if _, err := w.exec(rollbackTo); err != nil {
		return err
	}
	if _, err := w.exec(releasePoint); err != nil {
		return err
	}
	return translate("refused", err)
}

// tries is how often an operation runs before it returns ErrTransient.
const tries = 6

// attempts repeats f, which is a whole operation, after transient failures. It stops after a number of tries, or after the time that one
// statement may take.
func (s *engine) attempts(ctx context.Context, f func() error) error {
	var err error
	end := time.Now().Add(s.cfg.Limit)
	for n := range tries {
		if n > 0 {
			wait := time.Duration(1+rand.Int64N(8)) * time.Millisecond << n
			select {
			case <-time.After(wait):
			case <-ctx.Done():
				return err
			}
		}
		err = f()
		if errors.Is(err, store.ErrUnclear) {
			return err
		}
		if k := classify(err); k != retryable && k != broken || time.Now().After(end) {
			return err
		}
	}
	return err
}

// with runs f with exclusive use of one connection. The ctx bounds the wait for the connection, and does not cancel f. A connection of the
// application is set up before and gets its own settings back.
func (s *engine) with(ctx context.Context, f func(q *session) error) error {
	return s.withAsIs(ctx, func(q *session) error {
		if err := q.borrow(); err != nil {
			return err
		}
		return f(q)
	})
}

// withAsIs is with, but leaves the application's settings on the connection unless f calls borrow.
func (s *engine) withAsIs(ctx context.Context, f func(q *session) error) (err error) {
	if s.closed.Load() {
		return errClosed
	}
	waiting, cancel := context.WithTimeoutCause(ctx, s.cfg.Limit, errLimit)
	defer cancel()
	c, err := s.db.Conn(waiting)
	if err != nil {
		if ctx.Err() != nil {
			return ctx.Err()
		}
		return withCause(waiting, err)
	}
	q := &session{store: s, q: c, ctx: context.WithoutCancel(ctx)}
	if s.own {
		q.id = connectionOf(c)
	}
	defer func() {
		if sound := !retiring(err); !sound || q.borrowed && !q.giveBack() {
			retire(c)
		}
		c.Close()
	}()
	return f(q)
}

// borrow gives a session of the application the store's settings. That and giveBack cost a round trip each.
func (s *session) borrow() error {
	if s.store.own || s.borrowed {
		return nil
	}
	s.borrowed = true
	_, err := s.execInline(sessionBorrow, s.store.lockWait())
	return err
}

// giveBack restores the settings of the application's session and reports whether that succeeded.
func (s *session) giveBack() bool {
	_, err := s.exec(sessionReturn)
	return err == nil
}

// retiring reports whether a connection must not be used again after an error: it is broken, in an unknown state, or leads to a server that
// takes no writes.
func retiring(err error) bool {
	k := classify(err)
	return k == broken || k == notWritable || errors.Is(err, store.ErrUnclear)
}

// retire takes a connection out of its pool.
func retire(c *sql.Conn) {
	c.Raw(func(any) error { return driver.ErrBadConn })
}

// write runs do in one transaction, and again after transient failures. The ctx bounds the wait for a connection and does not cancel the
// transaction. If write returns an error, nothing was written, unless the error wraps store.ErrUnclear.
func (s *engine) write(ctx context.Context, doing string, do func(w *work) error) error {
	return s.writeTo(ctx, doing, nil, do)
}

// writeTo is write for messages to these actors, which may be missing.
func (s *engine) writeTo(ctx context.Context, doing string, actors []store.Key, do func(w *work) error) error {
	err := s.attempts(ctx, func() error {
		return s.with(ctx, func(q *session) error {
			w := newWork(q)
			if err := w.lookAhead(actors); err != nil {
				return err
			}
			return s.transact(w, do)
		})
	})
	return translate(doing, err)
}

// writeRows runs do, which processes rows, in one transaction. If the server refuses one, it runs do again to process them one by one, so
// that the others are processed.
func (s *engine) writeRows(ctx context.Context, doing string, actors []store.Key, do func(w *work, oneByOne bool) error) error {
	err := s.writeTo(ctx, doing, actors, func(w *work) error { return do(w, false) })
	if !refusesContent(err) {
		return err
	}
	return s.writeTo(ctx, doing+" one by one", actors, func(w *work) error {
		if err := w.readClock(nil); err != nil {
			return err
		}
		return do(w, true)
	})
}

// retryBusy repeats f for a while, as long as it reports that other transactions have locked all that it needs.
func retryBusy(ctx context.Context, limit time.Duration, f func() (busy bool, err error)) error {
	end := time.Now().Add(limit)
	for wait := time.Millisecond; ; wait = min(2*wait, 16*time.Millisecond) {
		busy, err := f()
		if err != nil || !busy || time.Now().After(end) {
			return err
		}
		select {
		case <-time.After(wait/2 + rand.N(wait)):
		case <-ctx.Done():
			return nil
		}
	}
}

func (s *engine) transact(w *work, do func(w *work) error) error {
	q := w.session
	defer func() {
		if on, ok := q.q.(*sql.Conn); w.autocommitOff && !w.restoreAutocommit() && ok {
			retire(on)
			s.kill(w.lentTo)
		}
	}()
	if _, err := q.exec(beginWork); err != nil {
		return err
	}
	if err := s.run(w, do); err != nil {
		w.Revert()
		if k := classify(err); k != broken && k != notWritable {
			_, failed := errors.AsType[*store.ActionFailed](err) // whose connection may be usable: restoreAutocommit will show it
			if _, rolled := q.exec(rollbackWork); rolled != nil && !failed {
				return fmt.Errorf("%w (and roll back: %w)", err, rolled)
			}
		}
		return err
	}
	if _, err := q.exec(commitWork); err != nil {
		w.Revert()
		return commitError(err)
	}
	s.commits.Add(1)
	return nil
}

// commitError wraps the error of a commit in store.ErrUnclear, unless the server has rolled the transaction back.
func commitError(err error) error {
	switch code(err) {
	case 1213, 1205, 1020, 1290, 1836, 1792, 3101:
		return err
	}
	return fmt.Errorf("%w: %w", store.ErrUnclear, err)
}

// run runs do and rolls back the transaction if do panics.
func (s *engine) run(w *work, do func(w *work) error) (err error) {
	done := false
	defer func() {
		if !done {
			w.session.exec(rollbackWork)
		}
	}()
	err = do(w)
	done = true
	return err
}

// read runs f, which only reads. If the ctx ends, read returns at once, while the statement runs to its end so that its connection can be
// used again.
func read[T any](ctx context.Context, s *engine, doing string, f func(q *session) (T, error)) (T, error) {
	return readWith(ctx, s, s.with, doing, f)
}

// readWith is read on a connection of engine.with or engine.withAsIs.
func readWith[T any](ctx context.Context, s *engine, with func(context.Context, func(*session) error) error, doing string,
	f func(q *session) (T, error)) (T, error) {
	type answer struct {
		value T
		err   error
	}
	run := func() (a answer) {
		a.err = s.attempts(ctx, func() error {
			return with(ctx, func(q *session) (err error) {
				a.value, err = f(q)
				return err
			})
		})
		return a
	}
	var a answer
	if ctx.Done() == nil {
		a = run()
	} else {
		answers := make(chan answer, 1)
		go func() { answers <- run() }()
		select {
		case a = <-answers:
		case <-ctx.Done():
			a.err = ctx.Err()
		}
	}
	if a.err != nil {
		var zero T
		return zero, translate(doing, a.err)
	}
	return a.value, nil
}
