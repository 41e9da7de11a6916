package postgres

import (
	"context"
	"errors"
	"net"
	"strings"
	"sync/atomic"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// After a failover, or behind a firewall that forgot a connection, a server may never answer and never close the
// connection either. This file finds such connections within seconds and replaces them.

const (
	// silenceLimit is how long an answer may take before the store asks the server whether it is working on it.
	silenceLimit = 2 * time.Second
	// connectLimit bounds connecting to one host, if the DSN names no connect_timeout.
	connectLimit = 3 * time.Second
)

// backendState returns the state of a session. After a failover, a process of the new server may have the same number.
const backendState = "SELECT coalesce(state, '') FROM pg_catalog.pg_stat_activity WHERE pid = $1 AND usename = session_user AND pid <> pg_backend_pid()"

// sessionState is what the server does for a connection. A higher value is more suspicious.
type sessionState int

const (
	sessionUnknown sessionState = iota // no server answers
	sessionWorks
	sessionIdle
	sessionMissing
)

// watch closes c if the server leaves a request unanswered without working on it. The caller calls stop after the answer.
func (s *engine) watch(ctx context.Context, c *pgx.Conn) (stop func()) {
	return s.watchFor(ctx, c, sessionIdle, new(atomic.Bool))
}

// watchLent closes a connection that application code uses, if the server does not know it. That code may leave it idle. unseen is set while
// the last question about the connection got no answer, or did not find it.
func (s *engine) watchLent(ctx context.Context, c *pgx.Conn, unseen *atomic.Bool) (stop func()) {
	return s.watchFor(ctx, c, sessionMissing, unseen)
}

func (s *engine) watchFor(ctx context.Context, c *pgx.Conn, suspicious sessionState, unseen *atomic.Bool) (stop func()) {
	if s.proxied { // the server knows the connection by another number
		return func() {}
	}
	watching, cancel := context.WithCancel(ctx)
	timer := time.AfterFunc(s.silence, func() { s.examineSilence(watching, c.PgConn(), suspicious, unseen) })
	return func() {
		timer.Stop()
		cancel()
	}
}

// examineSilence asks the server over a new connection what it does for c. If that is suspicious twice in a row, the server
// has not got the request, or c has not got the answer. Then other connections that were made before may be dead too.
func (s *engine) examineSilence(ctx context.Context, c *pgconn.PgConn, suspicious sessionState, unseen *atomic.Bool) {
	for times := 0; times < 2; {
		state := s.sessionState(ctx, c.PID())
		unseen.Store(state == sessionUnknown || state == sessionMissing)
		if state < suspicious {
			times = 0
			sleep(ctx, s.silence)
		} else {
			times++
			sleep(ctx, s.silence/4)
		}
		if ctx.Err() != nil {
			return
		}
	}
	s.cfg.Logger.Warn("a connection to PostgreSQL does not answer, and all connections are replaced")
	s.resetPools()
	c.Conn().Close()
}

// resetPools closes all idle connections, and the others when they are released.
func (s *engine) resetPools() {
	s.pool.Reset()
	s.reserve.reset()
	s.readers.reset()
	s.writers.reset()
}

// sessionState returns what the primary does for the connection of that number.
func (s *engine) sessionState(ctx context.Context, pid uint32) sessionState {
	ctx, cancel := context.WithTimeout(ctx, silenceLimit)
	defer cancel()
	cfg, err := s.connConfig(ctx)
	if err != nil {
		return sessionUnknown
	}
	c := connectToAny(ctx, cfg)
	if c == nil {
		return sessionUnknown
	}
	defer c.Close(ctx)
	var state string
	switch err := c.QueryRow(ctx, backendState, pgx.QueryExecModeExec, int32(pid)).Scan(&state); {
	case errors.Is(err, pgx.ErrNoRows):
		return sessionMissing
	case err != nil:
		return sessionUnknown
	case strings.HasPrefix(state, "idle"):
		return sessionIdle
	}
	return sessionWorks
}

// connConfig returns the configuration for one connection outside the pools.
func (s *engine) connConfig(ctx context.Context) (*pgx.ConnConfig, error) {
	cfg := s.template.ConnConfig.Copy()
	cfg.Tracer = nil
	return cfg, s.template.BeforeConnect(ctx, cfg) // which may fetch a password
}

// failover sets up the store's own pool for servers that vanish and are replaced by others.
func failover(cfg *pgxpool.Config, reset func()) {
	c := cfg.ConnConfig
	if c.ConnectTimeout == 0 {
		c.ConnectTimeout = connectLimit
	}
	requirePrimary(c)
	preferLastHost(cfg)
	limitCleanup(cfg)
	c.DialFunc = (&net.Dialer{KeepAliveConfig: net.KeepAliveConfig{Enable: true, Idle: 5 * time.Second, Interval: 2 * time.Second, Count: 3}}).DialContext
	if cfg.PingTimeout == 0 {
		cfg.PingTimeout = silenceLimit
	}
	// A connection that was idle is tried before it is used. If it does not answer, the others are not tried one by one.
	cfg.ShouldPing = func(ctx context.Context, p pgxpool.ShouldPingParams) bool {
		if p.IdleDuration < time.Second {
			return false
		}
		limited, cancel := context.WithTimeout(context.WithoutCancel(ctx), cfg.PingTimeout)
		defer cancel()
		if p.Conn.Ping(limited) == nil {
			return false
		}
		if limited.Err() != nil {
			reset()
		}
		return true // the pool finds it closed and takes another one
	}
}
