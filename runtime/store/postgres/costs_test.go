package postgres_test

import (
	"context"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
)

// sent counts the round trips of a connection.
type sent struct{ n atomic.Int64 }

func (x *sent) TraceQueryStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceQueryStartData) context.Context {
	x.n.Add(1)
	return ctx
}

func (*sent) TraceQueryEnd(context.Context, *pgx.Conn, pgx.TraceQueryEndData) {}

func (x *sent) TraceBatchStart(ctx context.Context, _ *pgx.Conn, _ pgx.TraceBatchStartData) context.Context {
	x.n.Add(1)
	return ctx
}

func (*sent) TraceBatchQuery(context.Context, *pgx.Conn, pgx.TraceBatchQueryData) {}

func (*sent) TraceBatchEnd(context.Context, *pgx.Conn, pgx.TraceBatchEndData) {}

// What each store operation costs, with one item and with 200. A flush costs two round trips however many items it has, one if
// the store remembers its instances; a scan beside other items costs one more.
const costs = `
                               1: stmts commits  trips    200: stmts commits  trips
flush: enqueue, new actors            9       1      2             9       1      2
flush: commit                         6       1      1             6       1      1
flush: enqueue, warm actors           6       1      1             6       1      1
flush: enqueue behind                 6       1      1             6       1      1
flush: commit, claim next             8       1      2             8       1      2
flush: commit and enqueue            13       1      2            13       1      2
flush: enqueue with a key            10       1      2            10       1      2
flush: commit, run begins             7       1      1             7       1      1
flush: commit, run goes on            6       1      1             6       1      1
flush: commit, run ends               7       1      1             7       1      1
flush: failure                        9       1      2             9       1      2
flush: last failure                  10       1      2            10       1      2
flush: renew                          5       1      1             5       1      1
flush: release                        8       1      2             8       1      2
flush: scan                           7       1      2             7       1      2
flush: commit, everything            13       1      2            13       1      2
flush: broadcast handed on            4       1      1             4       1      1
deliver sends                        14       1      3            14       1      3
fire reminders                       11       1      3            11       1      3
claim effects                         2       1      1             2       1      1
renew effects                         2       1      1             2       1      1
flush: effects finished              10       1      2            10       1      2
take broadcasts                       2       1      1             2       1      1
snapshots                             2       0      1             2       0      1
stamps                                2       0      1             2       0      1
message                               2       0      1             2       0      1
reminders                             2       0      1             2       0      1
changes                               0       0      0             0       0      0
due                                   2       0      1             2       0      1
now                                   2       0      1             2       0      1
processes                             2       0      1             2       0      1
revocations                           2       0      1             2       0      1
dead letters                          2       0      1             2       0      1
oldest effects                        2       0      1             2       0      1
retry                                12       1      4            12       1      4
pause                                 9       1      3             9       1      3
revoke                                6       1      2             6       1      2
register                              5       1      2             5       1      2
beat                                  3       1      1             3       1      1
recover, leases over                 16       2      5            16       2      5
leave                                16       1      6            16       1      6
destroy                              19       1      3            19       1      3
sweep                                 6       1      3             6       1      3
`

func TestCosts(t *testing.T) {
	cfg, err := pgxpool.ParseConfig(dsn(t, asyncCommit))
	if err != nil {
		t.Fatal(err)
	}
	count := &sent{}
	cfg.MaxConns, cfg.ConnConfig.Tracer = 1, count
	pool, err := pgxpool.NewWithConfig(t.Context(), cfg)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(pool.Close)
	s, err := postgres.New(t.Context(), pool, postgres.Config{Schema: newSchema(), NoNotify: true})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	postgres.SetRecent(s, time.Hour) // so that the costs do not depend on the speed of the machine
	if got := storetest.Costs(t, s, count.n.Load); got != costs[1:] {
		t.Errorf("operations cost\n%s\nwant\n%s", got, costs[1:])
	}
}
