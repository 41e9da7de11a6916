package bustest

import (
	"bytes"
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"
)

// Proxy forwards connections to a server, and can close them or drop their data.
type Proxy struct {
	listener net.Listener
	server   string
	dropping atomic.Bool // incoming data is dropped
	only     string      // data is dropped only on connections that have carried this text

	bytes atomic.Int64

	mu   sync.Mutex
	open []net.Conn
}

// NewProxy listens until the test ends.
func NewProxy(t testing.TB, server string) *Proxy {
	t.Helper()
	return NewProxyWhere(t, server, "")
}

// NewProxyWhere is NewProxy, but StartDropping affects only connections that have carried marker within one packet.
func NewProxyWhere(t testing.TB, server, marker string) *Proxy {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	p := &Proxy{listener: l, server: server, only: marker}
	go p.serve()
	t.Cleanup(func() {
		l.Close()
		p.Kill()
	})
	return p
}

// Addr returns the proxy's address.
func (p *Proxy) Addr() string { return p.listener.Addr().String() }

// Bytes is how many bytes have arrived, from both sides.
func (p *Proxy) Bytes() int64 { return p.bytes.Load() }

// StartDropping makes the proxy drop data without closing connections. A connection that has lost data stays unresponsive in that
// direction, even after StopDropping.
func (p *Proxy) StartDropping() { p.dropping.Store(true) }

// StopDropping undoes StartDropping for new connections and those that have lost no data.
func (p *Proxy) StopDropping() { p.dropping.Store(false) }

// Kill closes all connections.
func (p *Proxy) Kill() {
	p.mu.Lock()
	defer p.mu.Unlock()
	for _, c := range p.open {
		c.Close()
	}
	p.open = nil
}

func (p *Proxy) serve() {
	for {
		in, err := p.listener.Accept()
		if err != nil {
			return
		}
		out, err := net.Dial("tcp", p.server)
		if err != nil {
			in.Close()
			continue
		}
		p.mu.Lock()
		p.open = append(p.open, in, out)
		p.mu.Unlock()
		matched := &atomic.Bool{}
		matched.Store(p.only == "")
		go p.forward(in, out, matched)
		go p.forward(out, in, matched)
	}
}

func (p *Proxy) forward(from, to net.Conn, matched *atomic.Bool) {
	defer from.Close()
	defer to.Close()
	buf := make([]byte, 64<<10)
	for {
		n, err := from.Read(buf)
		if err != nil {
			return
		}
		p.bytes.Add(int64(n))
		if !matched.Load() && bytes.Contains(buf[:n], []byte(p.only)) {
			matched.Store(true)
		}
		if p.dropping.Load() && matched.Load() {
			io.Copy(io.Discard, from)
			return
		}
		if _, err := to.Write(buf[:n]); err != nil {
			return
		}
	}
}
