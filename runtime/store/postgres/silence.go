package postgres

import (
	"context"
	"net"
	"strings"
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

const backendState = "SELECT coalesce(state, '') FROM pg_catalog.pg_stat_activity WHERE pid = $1"

// watch closes c if the server leaves a request unanswered without working on it. The caller calls stop after the answer.
func (s *Store) watch(ctx context.Context, c *pgx.Conn) (stop func()) {
	if s.proxied { // the server knows the connection by another number
		return func() {}
	}
	watching, cancel := context.WithCancel(ctx)
	timer := time.AfterFunc(s.silence, func() { s.examineSilence(watching, c.PgConn()) })
	return func() {
		timer.Stop()
		cancel()
	}
}

// examineSilence asks the server over a new connection what it does for c. If that is nothing, twice in a row, the server
// has not got the request, or c has not got the answer. Then other connections that were made before may be dead too.
func (s *Store) examineSilence(ctx context.Context, c *pgconn.PgConn) {
	for idle := 0; idle < 2; {
		if s.isExecuting(ctx, c.PID()) {
			idle = 0
			sleep(ctx, s.silence)
		} else {
			idle++
			sleep(ctx, s.silence/4)
		}
		if ctx.Err() != nil {
			return
		}
	}
	s.cfg.Logger.Warn("a connection to PostgreSQL does not answer, and all connections are replaced")
	c.Conn().Close()
	s.pool.Reset()
}

// isExecuting reports whether the server is executing something for the connection of that number. While no server answers, it
// reports true.
func (s *Store) isExecuting(ctx context.Context, pid uint32) bool {
	ctx, cancel := context.WithTimeout(ctx, silenceLimit)
	defer cancel()
	cfg := s.pool.Config().ConnConfig.Copy()
	cfg.Tracer = nil
	if prepare := s.pool.Config().BeforeConnect; prepare != nil { // which may fetch a password
		if prepare(ctx, cfg) != nil {
			return true
		}
	}
	c, err := pgx.ConnectConfig(ctx, cfg)
	if err != nil {
		return true
	}
	defer c.Close(ctx)
	var state string
	err = c.QueryRow(ctx, backendState, pgx.QueryExecModeExec, int32(pid)).Scan(&state)
	return err != pgx.ErrNoRows && (err != nil || !strings.HasPrefix(state, "idle"))
}

// failover sets up the store's own pool for servers that vanish and are replaced by others.
func failover(cfg *pgxpool.Config, reset func()) {
	c := cfg.ConnConfig
	if c.ConnectTimeout == 0 {
		c.ConnectTimeout = connectLimit
	}
	for _, other := range c.Fallbacks {
		if (other.Host != c.Host || other.Port != c.Port) && c.ValidateConnect == nil {
			c.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite
		}
	}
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
			p.Conn.PgConn().Conn().Close() // otherwise the pool waits 15 s for a graceful close
			reset()
		}
		return true // the pool finds it closed and takes another one
	}
}
