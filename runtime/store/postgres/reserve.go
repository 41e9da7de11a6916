package postgres

import (
	"context"
	"sync"
	"time"

	"github.com/jackc/pgx/v5/pgxpool"
)

// poolWait is how long a write waits for a pool that the application uses up, before it takes the reserve.
const poolWait = 100 * time.Millisecond

// reserve is a pool beside the main one, with the same settings. The store has three. One connection renews leases and records
// turns while handlers have every connection of an application's pool. The other reserves serve ReadRows and WriteRows.
type reserve struct {
	mu     sync.Mutex
	pool   *pgxpool.Pool // nil until it is needed
	closed bool
}

func (r *reserve) of(template *pgxpool.Config, size int) (*pgxpool.Pool, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.closed {
		return nil, errClosed
	}
	if r.pool != nil {
		return r.pool, nil
	}
	cfg := template.Copy()
	cfg.MinConns, cfg.MinIdleConns, cfg.MaxConns, cfg.MaxConnIdleTime = 0, 0, int32(size), time.Minute
	one, err := pgxpool.NewWithConfig(context.Background(), cfg)
	if err == nil {
		r.pool = one
	}
	return one, err
}

func (r *reserve) reset() {
	r.mu.Lock()
	defer r.mu.Unlock()
	if r.pool != nil {
		r.pool.Reset()
	}
}

func (r *reserve) close() {
	r.mu.Lock()
	one := r.pool
	r.pool, r.closed = nil, true
	r.mu.Unlock()
	if one != nil {
		one.Close()
	}
}

// acquire returns a connection of the pool. If the application's pool is exhausted, a write gets the reserve connection.
func (s *engine) acquire(ctx context.Context, writes bool) (*pgxpool.Conn, error) {
	if s.own || !writes {
		return s.pool.Acquire(ctx)
	}
	brief, stop := context.WithTimeout(ctx, poolWait)
	c, err := s.pool.Acquire(brief)
	stop()
	if err == nil || ctx.Err() != nil || brief.Err() == nil {
		return c, err
	}
	one, err := s.reserve.of(s.template, 1)
	if err != nil {
		return nil, err
	}
	return one.Acquire(ctx)
}
