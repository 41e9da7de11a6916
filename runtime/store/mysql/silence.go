package mysql

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"time"
)

// After a failover, or behind a firewall that forgot a connection, a server may never answer and never close the
// connection either. This file finds such connections of the store's own pool within seconds and replaces them.

// silenceLimit is how long an answer may take before the store asks the server whether it is working on it.
const silenceLimit = 2 * time.Second

var (
	connectionID    = declare("Connection")
	connectionWorks = declare("ConnectionWorks")
)

// errSilent is the cause of a statement that was cancelled because the server was not working on it.
var errSilent = errors.New("the connection does not answer")

// driverConn is what the driver's connections can do.
type driverConn interface {
	driver.Conn
	driver.Pinger
	driver.ExecerContext
	driver.QueryerContext
	driver.ConnPrepareContext
	driver.ConnBeginTx
	driver.SessionResetter
	driver.Validator
	driver.NamedValueChecker
}

// ownConn is a connection of the store's own pool.
type ownConn struct {
	driverConn
	store      *Store
	id         int64 // in the server's list of connections; 0 if it is not there
	generation int64 // of the pool when it was made
}

// ResetSession refuses a connection that is as old as one that did not answer, so that the pool makes a new one.
func (c *ownConn) ResetSession(ctx context.Context) error {
	if c.generation != c.store.generation.Load() {
		return driver.ErrBadConn
	}
	return c.driverConn.ResetSession(ctx)
}

// listed returns the connection's number in the server's list. A proxy may have no such list.
func listed(ctx context.Context, c driverConn, text string) int64 {
	rows, err := c.QueryContext(ctx, text, nil)
	if err != nil {
		return 0
	}
	defer rows.Close()
	id := make([]driver.Value, 1)
	if rows.Next(id) != nil {
		return 0
	}
	return row{id[0]}.int(0)
}

// connectionOf returns the number of a connection of the store's own pool, and 0 for any other.
func connectionOf(c *sql.Conn) (id int64) {
	c.Raw(func(dc any) error {
		if own, ok := dc.(*ownConn); ok {
			id = own.id
		}
		return nil
	})
	return id
}

// examineSilence asks the server over a new connection what it does for a connection. If that is nothing, twice in a row,
// the server has not got the statement, or its answer was lost: it ends the statement. Then other connections that were
// made before may be dead too, and are replaced.
func (s *Store) examineSilence(ctx context.Context, id int64, end context.CancelCauseFunc) {
	for idle := 0; idle < 2; {
		wait := s.silence / 4
		if s.works(ctx, id) {
			idle, wait = 0, s.silence
		} else {
			idle++
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait):
		}
	}
	s.cfg.Logger.Warn("a connection to the database does not answer, and all connections are replaced")
	s.generation.Add(1)
	end(errSilent)
}

// works reports whether the server is executing something for a connection. While no server answers, it reports true.
func (s *Store) works(ctx context.Context, id int64) bool {
	ctx, cancel := context.WithTimeout(ctx, silenceLimit)
	defer cancel()
	db := sql.OpenDB(s.connecting)
	defer db.Close()
	err := db.QueryRowContext(ctx, s.texts.text(connectionWorks), id).Scan(new(int))
	return !errors.Is(err, sql.ErrNoRows)
}
