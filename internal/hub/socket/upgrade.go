package socket

import (
	"bufio"
	"bytes"
	"errors"
	"fmt"
	"net"
	"net/http"
	"runtime"
	"strings"
)

// ErrNoHijack is returned if middleware hides the network connection that a socket needs.
var ErrNoHijack = errors.New("the ResponseWriter does not give its connection away")

// CanHijack reports whether a ResponseWriter gives its connection away, through all of its wrappers.
func CanHijack(w http.ResponseWriter) bool {
	for {
		_, can := w.(http.Hijacker)
		inner, wraps := w.(interface{ Unwrap() http.ResponseWriter })
		if !wraps {
			return can
		}
		w = inner.Unwrap()
	}
}

// hijacker gives the library our conn and small buffers. All that the library writes are control frames.
type hijacker struct {
	http.ResponseWriter
	deferred bool // the answer to the upgrade is written by conn
	conn     *conn
	err      error
}

// WriteHeader leaves the answer to an upgrade to conn, which writes it with the first frame: one system call less for each page that
// reconnects. If middleware wraps the ResponseWriter, it may want to see the status, for a log or to renew a cookie. Then the answer
// is written through it, and flushed, because some wrappers keep the status until the body begins, as Gin's does.
//
// Middleware that compresses does not see the status. Its Flush would begin a compressed body, and Echo's writes the status again
// after the handler.
func (h *hijacker) WriteHeader(status int) {
	if status != http.StatusSwitchingProtocols {
		h.ResponseWriter.WriteHeader(status)
		return
	}
	_, wrapped := h.ResponseWriter.(interface{ Unwrap() http.ResponseWriter })
	h.deferred = !wrapped || mayCompress(h.Header())
	if h.deferred {
		return
	}
	h.ResponseWriter.WriteHeader(status)
	_ = tryWrapper(http.NewResponseController(h.ResponseWriter).Flush) // the server's Hijack flushes, too
}

// mayCompress reports whether middleware has announced that it chooses the encoding of the response.
func mayCompress(h http.Header) bool {
	for _, vary := range h.Values("Vary") {
		if strings.Contains(strings.ToLower(vary), "accept-encoding") {
			return true
		}
	}
	return false
}

// tryWrapper calls a method of a ResponseWriter. It returns http.ErrNotSupported if that panics because the ResponseWriter inside
// lacks the method. Gin's does so if its engine is wrapped by middleware that has only Unwrap, such as that of scs.
func tryWrapper(method func() error) (err error) {
	defer func() {
		switch p := recover().(type) {
		case nil:
		case *runtime.TypeAssertionError:
			err = http.ErrNotSupported
		default:
			panic(p)
		}
	}()
	return method()
}

func (h *hijacker) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	nc, rw, err := hijack(h.ResponseWriter)
	if err != nil {
		h.err = fmt.Errorf("%w: %w", ErrNoHijack, err)
		return nil, nil, h.err
	}
	ahead, err := rw.Reader.Peek(rw.Reader.Buffered())
	if err != nil {
		nc.Close()
		return nil, nil, err
	}
	h.conn = newConn(nc, bytes.Clone(ahead))
	if h.deferred {
		h.conn.response = switchingProtocols(h.Header())
	}
	const controlFrame = 2 + 125
	return h.conn, bufio.NewReadWriter(h.conn.buffered, bufio.NewWriterSize(h.conn, controlFrame)), nil
}

// hijack asks each ResponseWriter for the connection, from the outermost to the server's own. Some wrappers can only pass on what
// they wrap themselves.
func hijack(w http.ResponseWriter) (nc net.Conn, rw *bufio.ReadWriter, err error) {
	err = http.ErrNotSupported
	for {
		if h, ok := w.(http.Hijacker); ok {
			err = tryWrapper(func() (err error) {
				nc, rw, err = h.Hijack()
				return err
			})
			if err == nil {
				return nc, rw, nil
			}
		}
		inner, wraps := w.(interface{ Unwrap() http.ResponseWriter })
		if !wraps {
			return nil, nil, err
		}
		w = inner.Unwrap()
	}
}

// switchingProtocols encodes the answer to an upgrade.
func switchingProtocols(h http.Header) []byte {
	b := bytes.NewBufferString("HTTP/1.1 101 Switching Protocols\r\n")
	h.WriteSubset(b, bodyHeaders) // a bytes.Buffer accepts everything
	b.WriteString("\r\n")
	return b.Bytes()
}

// bodyHeaders describe a body, which this answer does not have. Middleware may have set them.
var bodyHeaders = map[string]bool{"Content-Encoding": true, "Content-Length": true, "Transfer-Encoding": true}
