package mysql

import (
	"context"
	"database/sql"

	"github.com/lockstep-go/lockstep/internal/lock"
)

// These statements are about the session with an id. For 0 they are about all other sessions of this database that the account can see.
const (
	// sessionWaits reports whether the session executes a statement, and whether that waits for the lock of a table or a name.
	sessionWaits = `SELECT COUNT(*) > 0, COALESCE(MAX(state LIKE 'Waiting for %lock' OR state = 'User lock'), 0) FROM information_schema.processlist
		WHERE ? IN (0, id) AND id <> CONNECTION_ID() AND db = DATABASE() AND command <> 'Sleep'`
	// transactionWaits reports whether the session waits for the lock of a row. It needs the right PROCESS.
	transactionWaits = `SELECT COUNT(*) > 0 FROM information_schema.innodb_trx t JOIN information_schema.processlist p ON p.id = t.trx_mysql_thread_id
		WHERE ? IN (0, p.id) AND p.db = DATABASE() AND t.trx_state = 'LOCK WAIT'`
	// serverWaits returns how many sessions of the whole server wait for the lock of a row. It needs no right.
	serverWaits = `SHOW GLOBAL STATUS LIKE 'Innodb_row_lock_current_waits'`
)

// lentSession is the session whose transaction application code gets. It implements writes.LockFinder.
type lentSession struct {
	store *engine
	id    int64 // 0 for a write on an application's pool, where reading it would cost each write a round trip
}

// FindLockWait opens a connection, because waiting transactions can hold all of the pool. After New it cannot, and waits for the application's pool.
func (l lentSession) FindLockWait(ctx context.Context) *lock.Wait {
	db := l.store.db
	if l.store.own {
		db = sql.OpenDB(l.store.connecting)
		defer func() { _ = db.Close() }()
	}
	var executes, waits bool
	if db.QueryRowContext(ctx, sessionWaits, l.id).Scan(&executes, &waits) != nil || !executes {
		return nil
	}
	isGuess := l.id == 0
	if !waits && db.QueryRowContext(ctx, transactionWaits, l.id).Scan(&waits) != nil {
		var sessions int64
		waits = db.QueryRowContext(ctx, serverWaits).Scan(new(string), &sessions) == nil && sessions > 0
		isGuess = true
	}
	if !waits {
		return nil
	}
	return &lock.Wait{IsGuess: isGuess}
}
