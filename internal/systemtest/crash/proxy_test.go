//go:build unix

package crash

import (
	"bytes"
	"fmt"
	"net"
	"sync"
	"sync/atomic"
	"testing"

	driver "github.com/go-sql-driver/mysql"
	"github.com/jackc/pgx/v5"
)

// cut is where a proxy cuts a connection.
type cut int64

const (
	never      cut = iota
	unsent         // the COMMIT does not reach the server
	unanswered     // the server commits, but its answer is dropped
	silenced       // all connections, including new ones, are closed while this is set
)

func (c cut) String() string { return [...]string{"never", "unsent", "unanswered", "silenced"}[c] }

// proxy forwards connections between this process and a server, and can cut them.
type proxy struct {
	net.Listener
	server    string
	commits   []byte // bytes that identify the client's COMMIT
	committed []byte // bytes that identify the server's answer to it; any answer if empty
	next      atomic.Int64
	cuts      atomic.Int64
	conns     sync.Map // set of *connPair
}

type connPair struct {
	client, server net.Conn
	swallow        atomic.Bool
}

func (l *connPair) close() {
	l.client.Close()
	l.server.Close()
}

// startProxy starts a proxy for a database's server and returns the database's address through the proxy.
func startProxy(t *testing.T, d *database, address string) (*proxy, string) {
	t.Helper()
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	p := &proxy{Listener: ln}
	port := ln.Addr().(*net.TCPAddr).Port
	switch d.name {
	case "postgres":
		cfg, err := pgx.ParseConfig(address)
		if err != nil {
			t.Fatal(err)
		}
		p.server = fmt.Sprintf("%s:%d", cfg.Host, cfg.Port)
		p.commits, p.committed = []byte("\x00COMMIT\x00"), []byte("COMMIT\x00")
		address += fmt.Sprintf(" host=127.0.0.1 port=%d sslmode=disable default_query_exec_mode=exec", port)
	case "mysql":
		cfg, err := driver.ParseDSN(address)
		if err != nil {
			t.Fatal(err)
		}
		p.server, cfg.Addr = cfg.Addr, ln.Addr().String()
		p.commits = []byte("\x03COMMIT")
		address = cfg.FormatDSN()
	}
	go p.serve()
	t.Cleanup(func() {
		ln.Close()
		p.closeAll()
	})
	return p, address
}

func (p *proxy) serve() {
	for {
		client, err := p.Accept()
		if err != nil {
			return
		}
		server, err := net.Dial("tcp", p.server)
		if err != nil {
			client.Close()
			continue
		}
		l := &connPair{client: client, server: server}
		p.conns.Store(l, true)
		if cut(p.next.Load()) == silenced { // checked after Store, or closeAll could miss this connection
			p.conns.Delete(l)
			l.close()
			continue
		}
		go p.up(l)
		go p.down(l)
	}
}

// closeAll closes all open connections.
func (p *proxy) closeAll() {
	p.conns.Range(func(l, _ any) bool {
		l.(*connPair).close()
		return true
	})
}

// silence closes all connections, including new ones, until it is called with false.
func (p *proxy) silence(on bool) {
	if !on {
		p.next.Store(int64(never))
		return
	}
	p.next.Store(int64(silenced))
	p.closeAll()
}

// up forwards data from the client to the server.
func (p *proxy) up(l *connPair) {
	defer p.conns.Delete(l)
	defer l.close()
	buffer := make([]byte, 256<<10)
	for {
		n, err := l.client.Read(buffer)
		if err != nil {
			return
		}
		data := buffer[:n]
		if how := cut(p.next.Load()); (how == unsent || how == unanswered) && bytes.Contains(data, p.commits) && p.next.CompareAndSwap(int64(how), int64(never)) {
			p.cuts.Add(1)
			if how == unsent {
				return
			}
			l.swallow.Store(true)
		}
		if _, err := l.server.Write(data); err != nil {
			return
		}
	}
}

// down forwards data from the server to the client, except the answer to a COMMIT that is cut.
func (p *proxy) down(l *connPair) {
	defer l.close()
	buffer := make([]byte, 256<<10)
	var swallowed []byte
	for {
		n, err := l.server.Read(buffer)
		if err != nil {
			return
		}
		if l.swallow.Load() {
			if swallowed = append(swallowed, buffer[:n]...); bytes.Contains(swallowed, p.committed) {
				return
			}
			continue
		}
		if _, err := l.client.Write(buffer[:n]); err != nil {
			return
		}
	}
}
