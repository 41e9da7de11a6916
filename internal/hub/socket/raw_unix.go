//go:build unix

package socket

import "syscall"

// rawWrite is kept with the connection, because a closure for each write would be three allocations.
type rawWrite struct {
	call func(fd uintptr) bool
	data []byte
	n    int
}

// readWhenReady waits until data has arrived and takes a buffer only then. It returns true; c.ahead is empty if the connection has
// ended.
func readWhenReady(c *conn) bool {
	c.raw.Read(func(fd uintptr) bool {
		buf := readBuffers.Get().(*[readSize]byte)
		n, err := syscall.Read(int(fd), buf[:])
		for err == syscall.EINTR {
			n, err = syscall.Read(int(fd), buf[:])
		}
		if n > 0 {
			c.pooled, c.ahead = buf, buf[:n]
			return true
		}
		readBuffers.Put(buf)
		return err != syscall.EAGAIN
	})
	return true
}

// writeNow writes what fits into the socket's buffer and returns how much that was. The next ordinary write reports any error.
func writeNow(c *conn, p []byte) int {
	w := &c.write
	if w.call == nil {
		w.call = func(fd uintptr) bool {
			w.n, _ = syscall.Write(int(fd), w.data)
			return true
		}
	}
	w.data = p
	if c.raw.Write(w.call) != nil {
		w.n = 0
	}
	w.data = nil
	return max(w.n, 0)
}
