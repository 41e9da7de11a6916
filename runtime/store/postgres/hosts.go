package postgres

import (
	"context"
	"net"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"

	"github.com/jackc/pgx/v5"
	"github.com/jackc/pgx/v5/pgconn"
	"github.com/jackc/pgx/v5/pgxpool"
)

// pgx tries the hosts of a DSN in their order, and waits for each until its time limit. This file keeps a frozen host from delaying every
// new connection.

// hostOrder remembers which host has accepted the last connection. It is safe for concurrent use.
type hostOrder struct {
	last      atomic.Value // its IP address and port, as a string
	addresses sync.Map     // of a host's name to its IP addresses
}

// preferLastHost makes the connections of a pool try that host first which has accepted the last one. Copies of cfg share what it learns.
func preferLastHost(cfg *pgxpool.Config) {
	o, c := &hostOrder{}, cfg.ConnConfig
	lookUp, afterConnect := c.LookupFunc, c.AfterConnect
	c.LookupFunc = func(ctx context.Context, name string) ([]string, error) {
		found, err := lookUp(ctx, name)
		o.addresses.Store(name, found)
		return found, err
	}
	c.AfterConnect = func(ctx context.Context, conn *pgconn.PgConn) error {
		o.last.Store(conn.Conn().RemoteAddr().String())
		if afterConnect == nil {
			return nil
		}
		return afterConnect(ctx, conn)
	}
	addBeforeConnect(cfg, func(c *pgx.ConnConfig) {
		hosts := hostsOf(c)
		if n := slices.IndexFunc(hosts, o.isLast); n > 0 {
			slices.Concat(hosts[n], slices.Concat(hosts[:n]...), slices.Concat(hosts[n+1:]...)).applyTo(c)
		}
	})
}

func (o *hostOrder) isLast(h attempts) bool {
	stored, _ := o.addresses.Load(h[0].Host)
	addresses, _ := stored.([]string)
	return slices.ContainsFunc(addresses, func(ip string) bool {
		return o.last.Load() == net.JoinHostPort(ip, strconv.Itoa(int(h[0].Port)))
	})
}

// addBeforeConnect makes a pool call change with the configuration of each new connection, after the function that it already has.
func addBeforeConnect(cfg *pgxpool.Config, change func(*pgx.ConnConfig)) {
	first := cfg.BeforeConnect
	cfg.BeforeConnect = func(ctx context.Context, c *pgx.ConnConfig) error {
		if first != nil {
			if err := first(ctx, c); err != nil {
				return err
			}
		}
		change(c)
		return nil
	}
}

// attempts are ways to connect, in the order in which pgx tries them. A host has two if TLS is optional.
type attempts []*pgconn.FallbackConfig

// hostsOf returns the attempts of each host of c.
func hostsOf(c *pgx.ConnConfig) []attempts {
	hosts := []attempts{{{Host: c.Host, Port: c.Port, TLSConfig: c.TLSConfig}}}
	for _, a := range c.Fallbacks {
		if last := &hosts[len(hosts)-1]; (*last)[0].Host == a.Host && (*last)[0].Port == a.Port {
			*last = append(*last, a)
		} else {
			hosts = append(hosts, attempts{a})
		}
	}
	return hosts
}

func (a attempts) applyTo(c *pgx.ConnConfig) {
	c.Host, c.Port, c.TLSConfig, c.Fallbacks = a[0].Host, a[0].Port, a[0].TLSConfig, a[1:]
}

// requirePrimary makes c pass over servers that accept no writes, if it names several hosts and has no rule of its own.
func requirePrimary(c *pgx.ConnConfig) {
	if len(hostsOf(c)) > 1 && c.ValidateConnect == nil {
		c.ValidateConnect = pgconn.ValidateConnectTargetSessionAttrsReadWrite
	}
}

// connectToAny tries all hosts of c at once, and returns the first connection to a primary. It returns nil if there is none.
func connectToAny(ctx context.Context, c *pgx.ConnConfig) (first *pgx.Conn) {
	requirePrimary(c)
	connecting, stop := context.WithCancel(ctx)
	defer stop()
	hosts := hostsOf(c)
	results := make(chan *pgx.Conn)
	for _, host := range hosts {
		only := c.Copy()
		host.applyTo(only)
		go func() {
			conn, _ := pgx.ConnectConfig(connecting, only)
			results <- conn
		}()
	}
	for range hosts {
		switch conn := <-results; {
		case conn == nil:
		case first == nil:
			first = conn
			stop()
		default:
			_ = conn.Close(ctx)
		}
	}
	return first
}
