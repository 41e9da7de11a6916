package fleet

import (
	"io"
	"net"
	"sync"
	"sync/atomic"
	"testing"
)

// balancer has the address of a site. It sends each connection to the next process that accepts it.
type balancer struct {
	net.Listener
	next atomic.Int64

	mu        sync.Mutex
	processes []string // addresses
}

func newBalancer(t testing.TB) *balancer {
	t.Helper()
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	b := &balancer{Listener: l}
	t.Cleanup(func() { l.Close() })
	go func() {
		for {
			c, err := l.Accept()
			if err != nil {
				return
			}
			go b.forward(c)
		}
	}()
	return b
}

func (b *balancer) add(p *process) {
	b.mu.Lock()
	defer b.mu.Unlock()
	b.processes = append(b.processes, p.addr)
}

func (b *balancer) url() string { return "http://" + b.Addr().String() }

func (b *balancer) forward(client net.Conn) {
	defer client.Close()
	b.mu.Lock()
	processes := b.processes
	b.mu.Unlock()
	for range processes {
		server, err := net.Dial("tcp", processes[int(b.next.Add(1))%len(processes)])
		if err != nil {
			continue
		}
		defer server.Close()
		go func() {
			io.Copy(server, client)
			server.Close()
		}()
		io.Copy(client, server)
		return
	}
}
