package postgres

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strconv"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/internal/store"
)

var (
	beginWork     = declare("Begin")
	commitWork    = declare("Commit")
	rollbackWork  = declare("Rollback")
	savepoint     = declare("Savepoint")
	savepointDone = declare("SavepointRelease")
	savepointUndo = declare("SavepointRollback")
	settings      = declare("Settings")
	nowRead       = declare("Now")
)

// sender is a connection, or a transaction of the application.
type sender interface {
	SendBatch(ctx context.Context, b *pgx.Batch) pgx.BatchResults
	Conn() *pgx.Conn
}

// pipe queues statements and sends them together: one round trip, however many they are.
type pipe struct {
	to      sender
	ctx     context.Context
	store   *engine
	inAppTx bool // in a transaction of the application, whose settings are not ours

	batch     *pgx.Batch
	results   []func(pgx.Rows) error // by statement of the batch; nil if the rows do not matter
	counts    []count
	wrote     bool          // a statement that changes something was queued
	changed   bool          // the transaction writes nothing, see unchanged
	timeout   time.Duration // for a lock
	abandoned bool          // the connection was left to a commit action that does not return
	// The instances and actors that this transaction has marked as in use in the memory.
	instances []string
	actors    []store.Key
}

// markUsed marks instances and actors as in use in the memory. It skips application transactions, because the store cannot see
// when they end.
func (p *pipe) markUsed(ids []string, actors []store.Key) {
	if p.inAppTx {
		return
	}
	p.instances, p.actors = append(p.instances, ids...), append(p.actors, actors...)
	p.store.memory.use(ids, actors)
}

// exec queues a statement that writes.
func (p *pipe) exec(st statement, args ...any) {
	p.wrote = true
	p.add(st, nil, args...)
}

// query queues a statement whose rows are read one by one.
func (p *pipe) query(st statement, each func(pgx.Rows) error, args ...any) {
	p.add(st, each, args...)
}

// counted queues a statement that writes, and puts the number of rows that it wrote into *n.
func (p *pipe) counted(st statement, n *int, args ...any) {
	p.wrote = true
	p.add(st, nil, args...)
	p.counts = append(p.counts, count{len(p.results) - 1, n})
}

// count is where a statement's number of rows goes.
type count struct {
	place int
	n     *int
}

func (p *pipe) add(st statement, each func(pgx.Rows) error, args ...any) {
	text := p.store.texts[st]
	if p.inAppTx {
		text = p.store.appTexts[st]
	}
	p.addText(text, each, args...)
}

func (p *pipe) addText(text string, each func(pgx.Rows) error, args ...any) {
	if p.batch == nil {
		p.batch = &pgx.Batch{}
	}
	p.batch.Queue(text, args...)
	p.results = append(p.results, each)
}

// send sends what was queued and reads all answers. done counts the statements that were answered without an error.
func (p *pipe) send() (done int, err error) {
	if p.batch == nil {
		return 0, nil
	}
	batch, results, counts := p.batch, p.results, p.counts
	p.forget()
	p.store.statements.Add(int64(len(results)))
	if !p.inAppTx {
		defer p.store.watch(p.ctx, p.to.Conn())()
		growBuffer(p.to.Conn(), batch)
	}
	answers := p.to.SendBatch(p.ctx, batch)
	var bad error
	for i, each := range results {
		rows, err := answers.Query()
		if err != nil {
			bad = err
			break
		}
		for rows.Next() {
			if each != nil && bad == nil {
				bad = each(rows)
			}
		}
		rows.Close()
		if err := rows.Err(); err != nil {
			bad = err
			break
		}
		if len(counts) > 0 && counts[0].place == i {
			*counts[0].n = int(rows.CommandTag().RowsAffected())
			counts = counts[1:]
		}
		done++
	}
	err = answers.Close()
	if bad != nil {
		err = bad
	}
	if err != nil && p.to.Conn().IsClosed() {
		err = errors.Join(errBroken, err)
	}
	return done, err
}

// forget drops what was queued and not sent.
func (p *pipe) forget() { p.batch, p.results, p.counts = nil, nil, nil }

// sync sends what was queued.
func (p *pipe) sync() error {
	_, err := p.send()
	return err
}

// begin queues what every transaction begins with.
func (p *pipe) begin(lockTimeout time.Duration) {
	p.timeout = lockTimeout
	p.add(beginWork, nil)
	p.add(settings, nil, strconv.FormatInt(lockTimeout.Milliseconds(), 10))
}

// clock queues a read of the database's clock into *now.
func (p *pipe) clock(now *int64) {
	offset := p.store.offset.Load()
	p.query(nowRead, func(rows pgx.Rows) error {
		err := rows.Scan(now)
		p.store.memory.read(*now - offset)
		return err
	}, offset)
}

// end commits what was written, or ends a transaction that wrote nothing.
func (p *pipe) end() error {
	if !p.wrote {
		p.add(rollbackWork, nil)
		return p.sync()
	}
	p.add(commitWork, nil)
	n := len(p.results)
	done, err := p.send()
	if done == n && p.changed {
		return errChanged
	}
	if done < n {
		return unclearIfLost(err)
	}
	p.store.commits.Add(1)
	if p.waitInterrupted() {
		return errUnconfirmed
	}
	return nil
}

// autocommit sends statements that write, and that the server commits together because no transaction is open.
func (p *pipe) autocommit() error {
	if err := p.sync(); err != nil {
		return unclearIfLost(err)
	}
	if p.waitInterrupted() {
		return errUnconfirmed
	}
	return nil
}

// unclearIfLost wraps the error of a request that commits in store.ErrUnclear, if the connection broke after the request was sent. That
// includes an error with which the server or a pooler closes the connection, which does not tell how far the request got.
func unclearIfLost(err error) error {
	if errors.Is(err, errBroken) && !pgconn.SafeToRetry(err) {
		return fmt.Errorf("%w: %w", store.ErrUnclear, err)
	}
	return err
}

// transact runs do in one transaction. The ctx bounds only the wait for a connection. Config.Limit bounds the transaction. If
// it returns an error, nothing was written, unless the error wraps store.ErrUnclear. A transaction that lost a race for a
// unique key is retried, and so is a commit action that lost against another transaction.
func (s *engine) transact(ctx context.Context, doing string, timeout time.Duration, do func(w *work) error) error {
	for try := 1; ; try++ {
		err := s.attempt(ctx, timeout, do)
		if err != nil && try < 10 && (s.raced(err) && try < 4 || stale(err) && try < 2 || conflict(err)) {
			continue
		}
		return translate(doing, err)
	}
}

func (s *engine) attempt(ctx context.Context, timeout time.Duration, do func(w *work) error) error {
	return s.withConn(ctx, true, func(ctx context.Context, c *pgxpool.Conn) (err error) {
		w := newWork(&pipe{to: c, ctx: ctx, store: s})
		defer func() { s.memory.release(w.instances, w.actors) }()
		defer func() {
			if err != nil {
				s.memory.forget(w.Batch)
				w.Revert()
				if !w.abandoned {
					s.abandon(ctx, c)
				}
			}
		}()
		w.begin(timeout)
		if err := do(w); err != nil {
			return err
		}
		if err := w.end(); err != nil {
			return err
		}
		s.memory.add(w.Batch)
		return nil
	})
}

// transactRows runs do, which processes rows, in one transaction. If the database refuses one, it runs do again to process them one by
// one, so that the others are processed.
func (s *engine) transactRows(ctx context.Context, doing string, do func(w *work, oneByOne bool) error) error {
	err := s.transact(ctx, doing, lockTimeout, func(w *work) error { return do(w, false) })
	if !refusesContent(err) {
		return err
	}
	return s.transact(ctx, doing+" one by one", lockTimeout, func(w *work) error { return do(w, true) })
}

// part runs do in a savepoint, which is rolled back if do fails. It retries if it lost a race for a unique key.
func (w *work) part(do func(w *work) error) error {
	for try := 1; ; try++ {
		err := w.tryPart(do)
		if err == nil || try == 4 || !w.store.raced(err) {
			return err
		}
	}
}

func (w *work) tryPart(do func(w *work) error) error {
	inner := newWork(w.pipe)
	inner.Now = w.Now
	inner.add(savepoint, nil)
	err := inner.sync() // alone, because what follows is prepared before it is executed, which can fail already
	if err == nil {
		err = do(inner)
	}
	if err == nil {
		inner.add(savepointDone, nil)
		err = inner.sync()
	}
	if err == nil {
		w.Include(inner.Batch)
		return nil
	}
	inner.Revert()
	inner.forget()
	if !refusesContent(err) && !w.inAppTx { // the whole transaction ends
		return err
	}
	inner.add(savepointUndo, nil) // sent alone, because a failed transaction cannot prepare other statements
	if undone := inner.sync(); undone != nil {
		return cmp.Or(err, undone)
	}
	inner.add(savepointDone, nil) // sent with the next batch
	return err
}

// abandon rolls back a failed transaction. If that fails, it closes the connection.
func (s *engine) abandon(ctx context.Context, c *pgxpool.Conn) {
	if c.Conn().IsClosed() || c.Conn().PgConn().TxStatus() == 'I' {
		return
	}
	p := &pipe{to: c, ctx: ctx, store: s}
	p.add(rollbackWork, nil)
	if err := p.sync(); err != nil {
		c.Conn().Close(ctx)
	}
}

// withConn calls f with a connection. The ctx bounds only the wait for it, because cancelling a statement would close the
// connection. Config.Limit bounds the wait, and then f.
func (s *engine) withConn(ctx context.Context, writes bool, f func(ctx context.Context, c *pgxpool.Conn) error) error {
	if s.closed.Load() {
		return errClosed
	}
	waiting, stop := context.WithTimeout(ctx, s.cfg.Limit)
	c, err := s.acquire(waiting, writes)
	stop()
	if err != nil {
		if ctx.Err() == nil && (code(err) == "" || errors.Is(err, context.DeadlineExceeded)) { // one host may be silent, and another refuse
			return fmt.Errorf("%w: %w", store.ErrTransient, err)
		}
		return err
	}
	defer c.Release()
	limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), s.cfg.Limit)
	defer cancel()
	err = f(limited, c)
	if readOnly(err) {
		c.Conn().Close(limited) // another connection may lead to the new primary
	}
	return err
}

// read runs statements that only read, in one round trip and a transaction of their own.
func (s *engine) read(ctx context.Context, doing string, gather func(p *pipe)) error {
	return s.single(ctx, doing, gather, nil)
}

// single sends statements in one round trip and a transaction of their own. wrote is nil for reads. Otherwise it reports
// whether Stats should count a commit.
func (s *engine) single(ctx context.Context, doing string, gather func(p *pipe), wrote func() bool) error {
	for try := 1; ; try++ {
		err := s.withConn(ctx, wrote != nil, func(ctx context.Context, c *pgxpool.Conn) error {
			p := &pipe{to: c, ctx: ctx, store: s}
			p.add(settings, nil, "5000")
			gather(p)
			send := p.sync
			if wrote != nil {
				send = p.autocommit
			}
			err := send()
			if err != nil {
				s.abandon(ctx, c)
			}
			return err
		})
		if err == nil && wrote != nil && wrote() {
			s.commits.Add(1)
		}
		if err != nil && stale(err) && try == 1 {
			continue
		}
		return translate(doing, err)
	}
}
