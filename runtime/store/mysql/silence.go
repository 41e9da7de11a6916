package mysql

import (
	"context"
	"database/sql"
	"database/sql/driver"
	"errors"
	"time"
)

// After a failover, or behind a firewall that forgot a connection, a server may never answer and never close the
// connection either. This file finds such connections of the store's own pools within seconds and replaces them.

const (
	// silenceLimit is how long an answer may take before the store asks the server whether it is working on it.
	silenceLimit = 2 * time.Second
	// connectLimit bounds connecting, if the DSN names no timeout.
	connectLimit = 3 * time.Second
)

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

// ownConn is a connection of one of the store's own pools.
type ownConn struct {
	driverConn
	store      *engine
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

// connectionOf returns the number of a connection of the store's own pools, and 0 for any other.
func connectionOf(c *sql.Conn) (id int64) {
	c.Raw(func(dc any) error {
		if own, ok := dc.(*ownConn); ok {
			id = own.id
		}
		return nil
	})
	return id
}

// sessionState is what the server does for a connection. A higher value is more suspicious.
type sessionState int

const (
	sessionUnknown sessionState = iota // no server answers
	sessionWorks
	sessionIdle
	sessionMissing
)

// watched returns a ctx that also ends if the state of the connection is suspicious: sessionIdle for a statement of the store, and
// sessionMissing for application code. The caller calls stop after the answer.
func (s *session) watched(parent context.Context, suspicious sessionState) (ctx context.Context, stop func()) {
	if s.id == 0 {
		return parent, func() {}
	}
	ctx, end := context.WithCancelCause(parent)
	timer := time.AfterFunc(s.store.silence, func() { s.examineSilence(ctx, suspicious, end) })
	return ctx, func() {
		timer.Stop()
		end(nil)
	}
}

// examineSilence asks the server over a new connection what it does for a connection. If that is suspicious twice in a row,
// the server has not got the statement, or its answer was lost: it ends the statement. Then other connections that were
// made before may be dead too, and are replaced.
func (s *session) examineSilence(ctx context.Context, suspicious sessionState, end context.CancelCauseFunc) {
	for times := 0; times < 2; {
		state := s.store.sessionState(ctx, s.id)
		if ctx.Err() != nil {
			return
		}
		s.unseen.Store(state == sessionUnknown || state == sessionMissing)
		wait := s.store.silence / 4
		if state < suspicious {
			times, wait = 0, s.store.silence
		} else {
			times++
		}
		select {
		case <-ctx.Done():
			return
		case <-time.After(wait):
		}
	}
	s.store.cfg.Logger.Warn("a connection to the database does not answer, and all connections are replaced")
	s.store.generation.Add(1)
	end(errSilent)
}

// sessionState returns what the server does for the connection of that number.
func (s *engine) sessionState(ctx context.Context, id int64) sessionState {
	ctx, cancel := context.WithTimeout(ctx, silenceLimit)
	defer cancel()
	db := sql.OpenDB(s.connecting)
	defer db.Close()
	var works bool
	switch err := db.QueryRowContext(ctx, s.texts.text(connectionWorks), id).Scan(&works); {
	case errors.Is(err, sql.ErrNoRows):
		return sessionMissing
	case err != nil:
		return sessionUnknown
	case works:
		return sessionWorks
	}
	return sessionIdle
}

// limitHandshake returns the ctx for making a connection. The driver limits only the dial, which a frozen server still accepts. The limit
// follows the first connection, which has none, because some servers take seconds to look up a client's name.
func (s *engine) limitHandshake(ctx context.Context) (context.Context, context.CancelFunc) {
	first := time.Duration(s.firstConnect.Load())
	if first == 0 {
		return ctx, func() {}
	}
	return context.WithTimeoutCause(ctx, max(s.connectLimit, 2*first), errSilent)
}
