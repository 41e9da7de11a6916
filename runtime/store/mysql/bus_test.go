package mysql_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"net/url"
	"os"
	"testing"
	"time"

	natsgo "github.com/nats-io/nats.go"
	goredis "github.com/redis/go-redis/v9"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/bustest"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/bus/nats"
	"github.com/lockstep-go/lockstep/runtime/bus/redis"
)

// broker is a server that carries a bus.
type broker struct {
	name, require string
	url           *url.URL
	ping          func(url string) error
	open          func(t *testing.T, url, channel string) bus.Bus
}

func brokers(t *testing.T) []broker {
	t.Helper()
	at := func(env, otherwise string) *url.URL {
		u, err := url.Parse(cmp.Or(os.Getenv(env), otherwise))
		if err != nil {
			t.Fatal(err)
		}
		return u
	}
	return []broker{
		{
			"nats", "LOCKSTEP_TEST_REQUIRE_NATS", at("LOCKSTEP_TEST_NATS", "nats://127.0.0.1:4222"),
			func(url string) error {
				conn, err := natsgo.Connect(url)
				if err == nil {
					conn.Close()
				}
				return err
			},
			func(t *testing.T, url, channel string) bus.Bus {
				b, err := nats.Open(url, nats.Config{Subject: channel})
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(func() { b.Close() })
				return b
			},
		},
		{
			"redis", "LOCKSTEP_TEST_REQUIRE_REDIS", at("LOCKSTEP_TEST_REDIS", "redis://127.0.0.1:6379"),
			func(url string) error {
				options, err := goredis.ParseURL(url)
				if err != nil {
					return err
				}
				client := goredis.NewClient(options)
				defer client.Close()
				return client.Ping(context.Background()).Err()
			},
			func(t *testing.T, url, channel string) bus.Bus {
				b, err := redis.Open(url, redis.Config{Channel: channel})
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(func() { b.Close() })
				return b
			},
		},
	}
}

// onEachBus runs a test on each kind of bus. open opens the bus of one process, through the given address unless it is "".
func onEachBus(t *testing.T, test func(t *testing.T, server string, open func(through string) bus.Bus)) {
	for _, k := range brokers(t) {
		t.Run(k.name, func(t *testing.T) {
			if err := k.ping(k.url.String()); err != nil {
				if os.Getenv(k.require) == "1" {
					t.Fatalf("%s=1: %v", k.require, err)
				}
				t.Skip(err)
			}
			channel := fmt.Sprintf("lockstep_test_%d", time.Now().UnixNano())
			test(t, k.url.Host, func(through string) bus.Bus {
				u := *k.url
				u.Host = cmp.Or(through, u.Host)
				return k.open(t, u.String(), channel)
			})
		})
	}
}

// serve starts a runtime that runs until the test ends.
func serve(t *testing.T, s store.Store, cfg runtime.Config) *runtime.Runtime {
	t.Helper()
	cfg.Types, cfg.Policy = []actors.AnyType{tallies}, actors.InsecureAllowAll()
	rt, err := runtime.Open(t.Context(), s, cfg)
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	ended := make(chan error, 1)
	go func() { ended <- rt.Run(ctx) }()
	t.Cleanup(func() {
		stop()
		if err := errors.Join(<-ended, rt.Close()); err != nil {
			t.Error(err)
		}
	})
	bustest.Eventually(t, "it runs", rt.Ready)
	return rt
}

// fleet starts two runtimes on one database that poll once an hour.
func fleet(t *testing.T, one, two bus.Bus) (owner, asker *runtime.Runtime) {
	t.Helper()
	s := fresh(t, here.utf8)
	cfg := runtime.Config{Poll: time.Hour, AskTimeout: 20 * time.Second}
	cfg.Bus = one
	owner = serve(t, s.Store, cfg)
	cfg.Bus = two
	return owner, serve(t, s.Again(t), cfg)
}

// A process without workers stores messages, and another one runs them although it polls once an hour (D18). Only a hint can tell it.
func TestD18_MessagesAcrossProcessesNeedNoPoll(t *testing.T) {
	onEachBus(t, func(t *testing.T, _ string, open func(string) bus.Bus) {
		s := fresh(t, here.utf8)
		serve(t, s.Store, runtime.Config{Poll: time.Hour, Bus: open("")})
		sender, err := runtime.Open(t.Context(), s.Again(t), runtime.Config{
			Types: []actors.AnyType{tallies}, Policy: actors.InsecureAllowAll(), Bus: open(""),
		})
		if err != nil {
			t.Fatal(err)
		}
		defer sender.Close()
		for range 10 { // the first ones may be found by the scans with which the other process starts
			m, err := bump.Tell(t.Context(), sender, tallies.Ref("a"), 1)
			if err != nil {
				t.Fatal(err)
			}
			bustest.Eventually(t, "the other process has run the message", func() bool {
				stored, _, _, err := s.Message(t.Context(), m.ID)
				return err == nil && stored.Status == store.Completed
			})
		}
	})
}

// D38 (a): if the caller's bus is unresponsive or disconnected, no call fails that polling would have served. When the bus is
// back, calls no longer need polling.
func TestD38_ABusThatDiesCostsLatencyOnly(t *testing.T) {
	if testing.Short() {
		t.Skip("it waits until a listener detects a dead connection")
	}
	onEachBus(t, func(t *testing.T, server string, open func(string) bus.Bus) {
		p := bustest.NewProxy(t, server)
		owner, asker := fleet(t, open(""), open(p.Addr()))
		ask := func(by actors.Client) {
			t.Helper()
			ctx, cancel := context.WithTimeout(t.Context(), 20*time.Second)
			defer cancel()
			if _, err := bump.Ask(ctx, by, tallies.Ref("a"), 1); err != nil {
				t.Fatal(err)
			}
		}
		ask(owner)
		ask(asker)
		p.Kill()
		ask(asker) // its own hint waits until the bus is back, and the sweep finds the end
		p.StartDropping()
		time.AfterFunc(time.Second, p.StopDropping)
		ask(asker)
		ask(asker)
	})
}
