package postgres

import (
	"context"
	"net"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// cancelWait bounds a cancel request.
const cancelWait = time.Second

// cancelAndDisconnect ends the statement of a connection that another goroutine may be using, and makes all further ones fail. The
// server does not notice a closed socket while it executes. The request comes first, because a pooler drops it once its client has left.
func cancelAndDisconnect(c *pgconn.PgConn) {
	ctx, cancel := context.WithTimeout(context.Background(), cancelWait)
	defer cancel()
	_ = c.CancelRequest(ctx) // if it fails, pgx sends another one when it notices the closed socket
	_ = c.Conn().Close()
}

const abandonKey = "github.com/lockstep-go/lockstep/runtime/store/postgres.abandon"

// limitCleanup makes a pool give up a broken connection after cancelWait. pgx sends a cancel request for it, and waits until the server has
// closed both sockets. If the server is frozen, the connection would keep its place in the pool for 15 s.
func limitCleanup(cfg *pgxpool.Config) {
	addBeforeConnect(cfg, func(c *pgx.ConnConfig) {
		needed, abandon := context.WithCancel(context.Background())
		dial, afterConnect := c.DialFunc, c.AfterConnect
		c.DialFunc = func(ctx context.Context, network, address string) (net.Conn, error) {
			ctx, cancel := context.WithCancel(ctx)
			defer cancel()
			defer context.AfterFunc(needed, cancel)()
			socket, err := dial(ctx, network, address)
			if err == nil {
				context.AfterFunc(needed, func() { _ = socket.Close() })
			}
			return socket, err
		}
		c.AfterConnect = func(ctx context.Context, conn *pgconn.PgConn) error {
			conn.CustomData()[abandonKey] = abandon
			if afterConnect == nil {
				return nil
			}
			return afterConnect(ctx, conn)
		}
	})
	beforeClose := cfg.BeforeClose
	cfg.BeforeClose = func(c *pgx.Conn) {
		if abandon, ok := c.PgConn().CustomData()[abandonKey].(context.CancelFunc); ok && c.IsClosed() {
			time.AfterFunc(cancelWait, abandon)
		}
		if beforeClose != nil {
			beforeClose(c)
		}
	}
}
