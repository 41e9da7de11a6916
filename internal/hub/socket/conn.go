package socket

import (
	"bufio"
	"encoding/binary"
	"net"
	"sync"
	"syscall"
	"time"
)

// conn is the network connection below a socket. The library reads and writes through it.
type conn struct {
	net.Conn
	buffered *bufio.Reader // the library's, which reads from this conn
	ahead    []byte        // data that was read before the library asked for it
	pooled   *[readSize]byte

	raw   syscall.RawConn // nil if Conn is not a plain socket
	write rawWrite

	writing  chan struct{} // holds one token while a write is in progress; a select can give up on it
	response []byte        // the answer to the upgrade, if it has not been written yet
	closed   bool          // a close frame was written, so nothing may follow
	partial  bool          // the start of a frame was written and its end was not
}

// readSize is the size of one read. A page's subscribes usually fit.
const readSize = 4 << 10

// readBuffers are shared, so that a connection has no buffer while it waits for data.
var readBuffers = sync.Pool{New: func() any { return new([readSize]byte) }}

// closeTimeout is how long the library's close frame may take to be written.
const closeTimeout = time.Second

func newConn(nc net.Conn, ahead []byte) *conn {
	c := &conn{Conn: nc, ahead: ahead, writing: make(chan struct{}, 1)}
	switch nc := nc.(type) {
	case *net.TCPConn:
		c.raw, _ = nc.SyscallConn()
	case *net.UnixConn:
		c.raw, _ = nc.SyscallConn()
	}
	c.buffered = bufio.NewReaderSize(c, 16)
	return c
}

// waitForData returns when data has arrived, or false when the connection has ended. An idle socket waits here instead of inside
// the library, whose deep calls would keep a stack of four times the size.
func (c *conn) waitForData() bool {
	if len(c.ahead) > 0 || c.buffered.Buffered() > 0 {
		return true
	}
	if c.raw != nil && readWhenReady(c) {
		return len(c.ahead) > 0
	}
	buf := make([]byte, 256)
	n, _ := c.Conn.Read(buf)
	c.ahead = buf[:n]
	return n > 0
}

// Read is called by the library.
func (c *conn) Read(p []byte) (int, error) {
	if len(c.ahead) == 0 {
		return c.Conn.Read(p)
	}
	n := copy(p, c.ahead)
	if c.ahead = c.ahead[n:]; len(c.ahead) == 0 && c.pooled != nil {
		readBuffers.Put(c.pooled)
		c.pooled = nil
	}
	return n, nil
}

// Write is called by the library, with a whole control frame.
func (c *conn) Write(p []byte) (int, error) {
	c.writing <- struct{}{}
	defer func() { <-c.writing }()
	if c.closed || c.partial {
		return len(p), nil
	}
	c.closed = len(p) > 0 && p[0]&0x0f == opClose
	if err := c.SetWriteDeadline(time.Now().Add(closeTimeout)); err != nil {
		return 0, err
	}
	if _, err := c.Conn.Write(c.withResponse(p)); err != nil {
		return 0, err
	}
	c.response = nil
	return len(p), c.SetWriteDeadline(time.Time{})
}

const opClose = 0x8

// withResponse puts the answer to the upgrade in front of p if it has not been written yet.
func (c *conn) withResponse(p []byte) []byte {
	if c.response == nil {
		return p
	}
	return append(c.response[:len(c.response):len(c.response)], p...)
}

// maxWrite limits one write, and with it how much a stalled reader delays the check of its deadline.
const maxWrite = 64 << 10

// Send writes frames. It waits for the reader and calls deadline before each write, to set its deadline. After an error, clean
// reports whether the last frame was written completely, so that a close frame could follow.
func (c *conn) Send(frames []*Frame, deadline func() error) (clean bool, err error) {
	c.writing <- struct{}{}
	defer func() { <-c.writing }()
	if c.closed {
		return false, net.ErrClosed
	}
	write := func(p []byte, endsFrame bool) error {
		if len(p) == 0 {
			return nil
		}
		if err := deadline(); err != nil {
			return err
		}
		n, err := c.Conn.Write(c.withResponse(p))
		if n > 0 {
			c.response = nil
		}
		c.partial = (n > 0 || c.partial) && (err != nil || !endsFrame)
		return err
	}
	if len(frames) == 1 && frames[0].Len() <= maxWrite {
		err := write(frames[0].data, true)
		return !c.partial, err
	}
	var buf []byte
	flush := func(endsFrame bool) error {
		err := write(buf, endsFrame)
		buf = buf[:0]
		return err
	}
	for _, f := range frames {
		if len(buf)+len(f.data) > maxWrite {
			if err := flush(true); err != nil {
				return !c.partial, err
			}
		}
		rest := f.data
		for len(rest) > maxWrite {
			buf = append(buf, rest[:maxWrite]...)
			rest = rest[maxWrite:]
			if err := flush(false); err != nil {
				return !c.partial, err
			}
		}
		buf = append(buf, rest...)
	}
	err = flush(true)
	return !c.partial, err
}

// maxTry limits what one TryWrite joins.
const maxTry = 256 << 10

// TryWrite writes as much as the socket's buffer takes and never waits. It returns what is left; the caller must Send that before
// anything else.
func (c *conn) TryWrite(frames []*Frame, j *Joiner) (left []*Frame) {
	if c.raw == nil || len(frames) > 1 && Size(frames) > maxTry {
		return frames
	}
	select {
	case c.writing <- struct{}{}:
		defer func() { <-c.writing }()
	default: // the library writes a close frame
		return frames
	}
	if c.closed || c.partial {
		return frames
	}
	n := writeNow(c, c.withResponse(j.join(frames)))
	if n == 0 {
		return frames
	}
	if n < len(c.response) {
		frames = append([]*Frame{{data: c.response}}, frames...)
	} else {
		n -= len(c.response)
	}
	c.response = nil
	for i, f := range frames {
		if n < len(f.data) {
			if n == 0 {
				return frames[i:]
			}
			c.partial = true
			return append([]*Frame{{data: f.data[n:]}}, frames[i+1:]...)
		}
		n -= len(f.data)
	}
	return nil
}

// CloseWith writes a close frame, after which nothing is written. The network connection stays open, so that the client can answer.
// Close closes it immediately.
func (c *conn) CloseWith(code int, reason string, deadline time.Time) {
	c.writing <- struct{}{}
	defer func() { <-c.writing }()
	if c.closed {
		return
	}
	c.closed = true
	if c.partial {
		c.Conn.Close() // a close frame would land inside another frame
		return
	}
	if c.SetWriteDeadline(deadline) != nil {
		return
	}
	payload := append(binary.BigEndian.AppendUint16(nil, uint16(code)), reason...)
	c.Conn.Write(c.withResponse(append([]byte{0x80 | opClose, byte(len(payload))}, payload...)))
}
