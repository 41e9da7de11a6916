package fleet

import (
	"cmp"
	"context"
	"math/rand/v2"
	"net"
	"net/url"
	"os"
	"strconv"
	"sync/atomic"
	"testing"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/testing/bustest"
)

// lossyBus drops hints, or delivers them late, twice and in another order.
type lossyBus struct {
	bus.Bus
	fault    string       // wiring.Hints
	seed     uint64       // wiring.Seed
	received atomic.Int64 // hints about commits of other processes
}

func natsURL() string  { return cmp.Or(os.Getenv("LOCKSTEP_TEST_NATS"), "nats://127.0.0.1:4222") }
func redisURL() string { return cmp.Or(os.Getenv("LOCKSTEP_TEST_REDIS"), "redis://127.0.0.1:6379") }

// throughProxy makes a process reach its bus through a proxy that can be interrupted. If PostgreSQL is the bus, the proxy interrupts only
// connections that listen. It returns nil if there is no bus.
func (w *wiring) throughProxy(t *testing.T) *bustest.Proxy {
	switch {
	case w.Bus != "":
		u, err := url.Parse(map[string]string{"nats": natsURL(), "redis": redisURL()}[w.Bus])
		if err != nil {
			t.Fatal(err)
		}
		p := bustest.NewProxy(t, u.Host)
		w.Proxy = p.Addr()
		return p
	case w.Database == "postgres":
		cfg, err := pgx.ParseConfig(w.Address)
		if err != nil {
			t.Fatal(err)
		}
		p := bustest.NewProxyWhere(t, net.JoinHostPort(cfg.Host, strconv.Itoa(int(cfg.Port))), "LISTEN")
		host, port, _ := net.SplitHostPort(p.Addr())
		w.Address += " sslmode=disable host=" + host + " port=" + port // the proxy reads the statements
		return p
	}
	return nil
}

func (b *lossyBus) Publish(from string, hints ...bus.Hint) {
	if b.fault != "dropped" {
		b.Bus.Publish(from, hints...)
	}
}

func (b *lossyBus) Listen(ctx context.Context, receive func(from string, hints []bus.Hint)) error {
	random := rand.New(rand.NewPCG(b.seed, 0))
	return b.Bus.Listen(ctx, func(from string, hints []bus.Hint) {
		for _, h := range hints {
			if h.Kind == bus.Broadcast {
				b.received.Add(1)
			}
		}
		switch b.fault {
		case "dropped":
		case "shuffled":
			for _, h := range hints {
				for range 2 {
					time.AfterFunc(time.Duration(random.IntN(700))*time.Millisecond, func() { receive(from, []bus.Hint{h}) })
				}
			}
		default:
			receive(from, hints)
		}
	})
}
