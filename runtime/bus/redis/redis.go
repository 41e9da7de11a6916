// Package redis is a bus on Redis or Valkey, for databases without notifications: MySQL and MariaDB. [Open] and [New] return a [Bus] for
// runtime.Config.Bus.
//
// It uses PUBLISH and SUBSCRIBE only, and keeps nothing there. A process has two connections.
package redis

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"strings"
	"time"

	goredis "github.com/redis/go-redis/v9"

	"github.com/lockstep-go/lockstep/internal/bus"
)

// Config configures a bus. Zero fields are the documented defaults.
type Config struct {
	// Channel is what the processes of one database publish on and listen to, "lockstep.hints" by default. Databases
	// that share a server should each have their own, or their processes make needless queries.
	Channel string
	// Logger gets failures. Nil is slog.Default().
	Logger *slog.Logger
}

// gatherer gives a Bus the method Publish, which only the runtime calls.
type gatherer = bus.Gatherer

// Bus is a runtime.Bus. Any number of runtimes may use it at once. A bus that fails only adds latency.
type Bus struct {
	*gatherer
	client goredis.UniversalClient
	own    bool // the bus created the client and closes it
	cfg    Config
}

var _ bus.Bus = (*Bus)(nil)

// Open makes a bus on the server of a URL, as goredis.ParseURL reads it. It connects on first use, so an unreachable server
// adds latency but does not prevent startup. The caller closes the bus, after the runtimes that use it.
func Open(url string, cfg Config) (*Bus, error) {
	url = strings.Trim(url, " \t\r\n\"'")
	options, err := goredis.ParseURL(url)
	if _, fragment, _ := strings.Cut(url, "#"); err != nil || strings.Contains(fragment, "@") { // err, or a later one, may repeat a password
		return nil, errors.New(`open Redis: the URL must be like "redis://user:password@host:6379" (it is not shown, as it may hold a password); ` +
			"characters such as : / ? # @ % of a user or password are written as %XX")
	}
	options.DialTimeout, options.ReadTimeout, options.WriteTimeout = bus.Timeout, bus.Timeout, bus.Timeout
	options.MaxRetries, options.DialerRetries, options.ContextTimeoutEnabled = -1, 1, true // the bus tries again by itself
	b := New(goredis.NewClient(options), cfg)
	b.own = true
	return b, nil
}

// New makes a bus on the application's client, which stays open when the bus is closed. It may be of any kind: a Client, a ClusterClient
// or a Ring.
func New(client goredis.UniversalClient, cfg Config) *Bus {
	cfg.Channel = cmp.Or(cfg.Channel, "lockstep.hints")
	b := &Bus{client: client, cfg: cfg}
	b.gatherer = bus.NewGatherer(cfg.Logger, b.send)
	return b
}

func (b *Bus) send(ctx context.Context, packet []byte) error {
	if err := b.client.Publish(ctx, b.cfg.Channel, packet).Err(); err != nil {
		return fmt.Errorf("publish: %w", err)
	}
	return nil
}

// Listen receives hints until ctx ends. Only the runtime calls it.
func (b *Bus) Listen(ctx context.Context, receive func(from string, hints []bus.Hint)) error {
	return bus.ListenWithReconnect(ctx, b.cfg.Logger, func(ctx context.Context) error { return b.listen(ctx, receive) })
}

// listen receives hints on one connection.
func (b *Bus) listen(ctx context.Context, receive func(from string, hints []bus.Hint)) error {
	shard := b.shard()
	sub := b.client.Subscribe(ctx, b.cfg.Channel) // if it cannot connect, the first read fails
	defer sub.Close()
	stop := context.AfterFunc(ctx, func() { sub.Close() })
	defer stop()
	asked := time.Now() // when the unanswered request was sent
	for awaitingReply := true; ; {
		wait := bus.PingInterval
		if awaitingReply {
			wait = max(time.Millisecond, bus.Timeout-time.Since(asked))
		}
		m, err := sub.ReceiveTimeout(ctx, wait)
		if ctx.Err() != nil {
			return nil
		}
		if b.shard() != shard {
			return errors.New("the ring has moved the channel to another server")
		}
		slow, timeout := errors.AsType[net.Error](err)
		switch {
		case err == nil:
		case !timeout || !slow.Timeout():
			return err
		case awaitingReply:
			return errors.New("check the listener's connection: no answer in time")
		default:
			if err := sub.Ping(ctx); err != nil {
				return fmt.Errorf("check the listener's connection: %w", err)
			}
			awaitingReply, asked = true, time.Now()
			continue
		}
		switch m := m.(type) {
		case *goredis.Subscription:
			awaitingReply = false
			bus.DeliverMissed(receive)
		case *goredis.Pong:
			awaitingReply = false
		case *goredis.Message:
			awaitingReply = false
			bus.Deliver([]byte(m.Payload), receive)
		}
	}
}

// shard returns the server on which a Ring publishes the hints now, and nil for other clients.
func (b *Bus) shard() *goredis.Client {
	ring, ok := b.client.(*goredis.Ring)
	if !ok {
		return nil
	}
	shard, _ := ring.GetShardClientForKey(b.cfg.Channel) // nil if no server is up
	return shard
}

// Close sends the pending hints. A second Close does nothing.
func (b *Bus) Close() error {
	b.gatherer.Close()
	if b.own {
		if err := b.client.Close(); err != nil && !errors.Is(err, goredis.ErrClosed) {
			return fmt.Errorf("close: %w", err)
		}
	}
	return nil
}
