package redis_test

import (
	"context"
	"crypto/rand"
	"log/slog"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	goredis "github.com/redis/go-redis/v9"

	"github.com/lockstep-go/lockstep/internal/bus"
	"github.com/lockstep-go/lockstep/internal/testing/bustest"
	"github.com/lockstep-go/lockstep/runtime/bus/redis"
)

func TestOpenRefusesMalformedURLsWithoutQuotingThem(t *testing.T) {
	for _, address := range []string{"redis://hunter2#1@host.invalid", "redis://:1#hunter2@host.invalid", "redis://:a/hunter2@host.invalid", ":hunter2@host.invalid"} {
		b, err := redis.Open(address, redis.Config{})
		if err == nil {
			_ = b.Close()
		}
		if err == nil || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%q: %v", address, err)
		}
	}
}

func TestOpenAcceptsAURLInQuotes(t *testing.T) {
	b, err := redis.Open(` "`+server+"\"\n", redis.Config{Channel: "lockstep_test_typed"})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { _ = b.Close() })
	bustest.Listen(t, b)
}

// lines is a log that notifies about its lines.
type lines chan struct{}

func (l lines) Write(line []byte) (int, error) {
	select {
	case l <- struct{}{}:
	default:
	}
	return len(line), nil
}

// traced is a client of the application that hides the kind of the client in it.
type traced struct{ goredis.UniversalClient }

// listen listens on a client until the test ends. Each time it has connected, it publishes a hint. The channels notify about a
// received hint and about a warning.
func listen(t *testing.T, client goredis.UniversalClient) (received, warned lines) {
	received, warned = make(lines, 1), make(lines, 1)
	b := redis.New(client, redis.Config{Channel: "lockstep_test_" + rand.Text(), Logger: slog.New(slog.NewTextHandler(warned, nil))})
	ended := make(chan error)
	go func() {
		ended <- b.Listen(t.Context(), func(from string, _ []bus.Hint) {
			if from == "" {
				b.Publish("other", bus.Hint{Kind: bus.Missed})
			} else {
				_, _ = received.Write(nil)
			}
		})
	}()
	t.Cleanup(func() {
		if err := <-ended; err != nil {
			t.Error(err)
		}
		_ = b.Close()
		_ = client.Close()
	})
	return received, warned
}

func await(t *testing.T, what string, l lines) {
	t.Helper()
	select {
	case <-l:
	case <-time.After(time.Minute):
		t.Fatalf("no %s after a minute", what)
	}
}

func TestHintsArriveThroughEachKindOfClient(t *testing.T) {
	o, err := goredis.ParseURL(server)
	if err != nil {
		t.Fatal(err)
	}
	ring := func() *goredis.Ring {
		return goredis.NewRing(&goredis.RingOptions{Addrs: map[string]string{"a": o.Addr}, Username: o.Username, Password: o.Password})
	}
	for name, client := range map[string]goredis.UniversalClient{
		"ring": ring(), "wrapped ring": traced{ring()},
		"cluster": goredis.NewClusterClient(&goredis.ClusterOptions{
			Username: o.Username, Password: o.Password,
			ClusterSlots: func(context.Context) ([]goredis.ClusterSlot, error) {
				return []goredis.ClusterSlot{{End: 16383, Nodes: []goredis.ClusterNode{{Addr: o.Addr}}}}, nil
			},
		}),
	} {
		received, _ := listen(t, client)
		await(t, "hint through the "+name, received)
	}
}

func TestListenerWaitsForARingWithoutShards(t *testing.T) {
	o, err := goredis.ParseURL(server)
	if err != nil {
		t.Fatal(err)
	}
	ring := goredis.NewRing(&goredis.RingOptions{Username: o.Username, Password: o.Password})
	received, warned := listen(t, traced{ring})
	await(t, "warning", warned)
	ring.SetAddrs(map[string]string{"a": o.Addr})
	await(t, "hint", received)
}

// rerouted is a ring's hash that sends all keys to one shard.
type rerouted struct{ shard *atomic.Pointer[string] }

func (r rerouted) Get(string) string { return *r.shard.Load() }

func TestListenerFollowsTheChannelToAnotherShard(t *testing.T) {
	t.Parallel()
	o, err := goredis.ParseURL(server)
	if err != nil {
		t.Fatal(err)
	}
	hash := rerouted{&atomic.Pointer[string]{}}
	hash.shard.Store(new("a"))
	received, _ := listen(t, goredis.NewRing(&goredis.RingOptions{
		Addrs:             map[string]string{"a": "a", "b": "b"},
		NewClient:         func(*goredis.Options) *goredis.Client { return goredis.NewClient(new(*o)) },
		NewConsistentHash: func([]string) goredis.ConsistentHash { return hash },
	}))
	await(t, "hint", received)
	hash.shard.Store(new("b"))
	await(t, "hint after the listener has connected again", received)
}
