// Package nats is a bus on a NATS server, for databases without notifications: MySQL and MariaDB. [Open] returns a [Bus] for
// runtime.Config.Bus.
//
// It needs no JetStream: hints are not kept. A process has two connections: one sends, and one listens.
package nats

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/url"
	"slices"
	"strings"
	"sync"

	natsgo "github.com/nats-io/nats.go"

	"github.com/lockstep-go/lockstep/internal/bus"
)

// Config configures a bus. Zero fields are the documented defaults.
type Config struct {
	// Subject is what the processes of one database publish on and listen to, "lockstep.hints" by default. Databases
	// that share a server should each have their own, or their processes make needless queries.
	Subject string
	// Options are those of the connections: credentials, TLS. The bus handles reconnects itself.
	Options []natsgo.Option
	// Logger gets failures. Nil is slog.Default().
	Logger *slog.Logger
}

// gatherer gives a Bus the method Publish, which only the runtime calls.
type gatherer = bus.Gatherer

// Bus is a runtime.Bus. Any number of runtimes may use it at once. A bus that fails only adds latency.
type Bus struct {
	*gatherer
	url string
	cfg Config

	mu   sync.Mutex
	conn *natsgo.Conn // for sending; nil until needed, and after a failure
}

var _ bus.Bus = (*Bus)(nil)

// Open makes a bus on the server of a URL, or on those of several with commas between them. It connects on first use, so an unreachable
// server adds latency but does not prevent startup. A malformed URL is an error, which does not quote it. The caller closes the bus,
// after the runtimes that use it.
func Open(url string, cfg Config) (*Bus, error) {
	url = strings.Trim(url, " \t\r\n\"'")
	if err := checkURLs(url); err != nil {
		return nil, fmt.Errorf("open NATS: %w", err)
	}
	cfg.Subject = cmp.Or(cfg.Subject, "lockstep.hints")
	b := &Bus{url: url, cfg: cfg}
	b.gatherer = bus.NewGatherer(cfg.Logger, b.send)
	return b, nil
}

// checkURLs refuses URLs for which the client's errors would quote a password or a token.
func checkURLs(list string) error {
	if strings.Trim(list, ", ") == "" {
		return errors.New("no URL")
	}
	for text := range strings.SplitSeq(list, ",") {
		if text = strings.TrimSpace(text); text == "" {
			continue
		}
		if !strings.Contains(text, "://") {
			text = "nats://" + text
		}
		u, err := url.Parse(text)
		if err != nil || u.Host == "" || strings.Contains(u.EscapedPath()+u.RawQuery+u.Fragment, "@") || slices.Contains(otherSchemes, u.Scheme) {
			return errors.New(`the URL must be like "nats://user:password@host:4222" (it is not shown, as it may hold a password); ` +
				"characters such as : / ? # @ % , of a user or password are written as %XX")
		}
	}
	return nil
}

// otherSchemes are those of the application's other servers. The client would take them, like every unknown one, for "nats".
var otherSchemes = []string{"redis", "rediss", "postgres", "postgresql", "mysql"}

func (b *Bus) connect() (*natsgo.Conn, error) {
	options := append([]natsgo.Option{natsgo.Name("lockstep")}, b.cfg.Options...)
	options = append(options, natsgo.Timeout(bus.Timeout), natsgo.NoReconnect(), natsgo.RetryOnFailedConnect(false))
	conn, err := natsgo.Connect(b.url, options...)
	if err != nil {
		return nil, fmt.Errorf("connect: %w", err)
	}
	return conn, nil
}

// send publishes a packet and waits for the server's answer, to detect a dead connection. The next send then reconnects.
func (b *Bus) send(ctx context.Context, packet []byte) (err error) {
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.conn == nil {
		if b.conn, err = b.connect(); err != nil {
			return err
		}
	}
	if err = b.conn.Publish(b.cfg.Subject, packet); err == nil {
		err = b.conn.FlushWithContext(ctx)
	}
	if err != nil {
		b.conn.Close()
		b.conn = nil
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
	conn, err := b.connect()
	if err != nil {
		return err
	}
	defer conn.Close()
	sub, err := conn.SubscribeSync(b.cfg.Subject)
	if err != nil {
		return fmt.Errorf("subscribe: %w", err)
	}
	if err := conn.FlushTimeout(bus.Timeout); err != nil {
		return fmt.Errorf("subscribe: %w", err)
	}
	bus.DeliverMissed(receive)
	for {
		waiting, cancel := context.WithTimeout(ctx, bus.PingInterval)
		m, err := sub.NextMsgWithContext(waiting)
		cancel()
		switch {
		case err == nil:
			bus.Deliver(m.Data, receive)
		case ctx.Err() != nil:
			return nil
		case errors.Is(err, natsgo.ErrSlowConsumer):
			bus.DeliverMissed(receive)
		case !errors.Is(err, context.DeadlineExceeded):
			return err
		default:
			if err := conn.FlushTimeout(bus.Timeout); err != nil {
				return fmt.Errorf("check the listener's connection: %w", err)
			}
		}
	}
}

// Close sends the pending hints and closes the sending connection. A second Close does nothing.
func (b *Bus) Close() error {
	b.gatherer.Close()
	b.mu.Lock()
	defer b.mu.Unlock()
	if b.conn != nil {
		b.conn.Close()
		b.conn = nil
	}
	return nil
}
