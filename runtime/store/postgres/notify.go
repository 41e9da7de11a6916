package postgres

import (
	"context"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"time"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgxpool"

	"github.com/lockstep-go/lockstep/internal/bus"
)

var notifySend = declare("Notify")

// Publish queues hints to be sent by NOTIFY, outside of any transaction of the store.
func (s *engine) Publish(from string, hints ...bus.Hint) {
	if !s.cfg.NoNotify {
		s.gatherer.Publish(from, hints...)
	}
}

// notify sends one notification. Stats does not count it, because it is not part of a store operation.
func (s *engine) notify(ctx context.Context, packet []byte) error {
	return s.pool.AcquireFunc(ctx, func(c *pgxpool.Conn) error {
		b := &pgx.Batch{}
		b.Queue(s.texts[notifySend], s.channel(), string(packet))
		return c.SendBatch(ctx, b).Close()
	})
}

// channel returns the channel that the processes of one schema and prefix listen to, within the 63 bytes of a name.
func (s *engine) channel() string {
	sum := sha256.Sum256([]byte(s.database + "." + s.cfg.Schema + "." + s.cfg.Prefix))
	return "lockstep_" + hex.EncodeToString(sum[:12])
}

// Listen calls receive with published hints, and with a Missed hint each time it has connected. It returns nil when ctx ends.
// It uses its own connection outside the pool, pings it every few seconds, and reconnects if that fails. Behind a proxy or with
// Config.NoNotify, it only waits for ctx, and polling finds the work later. receive must not block.
func (s *engine) Listen(ctx context.Context, receive func(from string, hints []bus.Hint)) error {
	if s.cfg.NoNotify {
		<-ctx.Done()
		return nil
	}
	return bus.ListenWithReconnect(ctx, s.cfg.Logger, func(ctx context.Context) error {
		err := s.listen(ctx, receive)
		if errors.Is(err, errProxied) {
			s.cfg.Logger.Info("notifications do not work through the proxy, relying on polling")
			<-ctx.Done()
		}
		return err
	})
}

var errProxied = errors.New("there is a proxy")

// listen receives notifications on one connection until it fails or ctx ends.
func (s *engine) listen(ctx context.Context, receive func(from string, hints []bus.Hint)) error {
	connecting, cancel := context.WithTimeout(ctx, bus.Timeout)
	defer cancel()
	cfg, err := s.connConfig(connecting)
	if err != nil {
		return fmt.Errorf("prepare to connect: %w", err)
	}
	cfg.OnNotification = nil // the application's function would get the hints instead of WaitForNotification
	conn, err := pgx.ConnectConfig(connecting, cfg)
	if err != nil {
		return fmt.Errorf("connect: %w", err)
	}
	defer func() {
		closing, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
		defer cancel()
		conn.Close(closing)
	}()
	var pid uint32
	if err := conn.QueryRow(connecting, "SELECT pg_backend_pid()", pgx.QueryExecModeExec).Scan(&pid); err != nil {
		return err
	}
	if pid != conn.PgConn().PID() {
		return errProxied
	}
	if _, err := conn.Exec(connecting, "LISTEN "+pgx.Identifier{s.channel()}.Sanitize(), pgx.QueryExecModeExec); err != nil {
		return err
	}
	bus.DeliverMissed(receive) // hints may have been published while disconnected
	for {
		waiting, cancel := context.WithTimeout(ctx, bus.PingInterval)
		n, err := conn.WaitForNotification(waiting)
		cancel()
		switch {
		case err == nil:
			bus.Deliver([]byte(n.Payload), receive)
		case ctx.Err() != nil:
			return nil
		case conn.IsClosed() || waiting.Err() == nil:
			return err
		default:
			if err := s.ping(ctx, conn); err != nil {
				return fmt.Errorf("ping the listener's connection: %w", err)
			}
		}
	}
}

// ping checks that the server answers on the listener's connection.
func (s *engine) ping(ctx context.Context, conn *pgx.Conn) error {
	limited, cancel := context.WithTimeout(ctx, bus.Timeout)
	defer cancel()
	return conn.Ping(limited)
}
