package stall

import (
	"context"
	"io"
	"os"
	"sync"
)

// maxRead bounds one read, because a store may return only when it has filled the buffer.
const maxRead = 64 << 10

// Content is an open object. Each of its calls has a limit of its own, so a slow reader uses up no time. If a call is given up, all later
// ones fail, and the object is closed when that call returns.
type Content struct {
	store  *Store
	object io.ReadSeekCloser
	ctx    context.Context    // of Open
	end    context.CancelFunc // ends the context that the store got
	buffer []byte             // for Read

	mu      sync.Mutex
	failure error
	isBusy  bool // a call was given up
	closing sync.Once
}

// Open returns the content of an object, which can be read until ctx ends. The caller closes it.
func (s *Store) Open(ctx context.Context, name string) (*Content, error) {
	reading, end := context.WithCancel(ctx)
	c := &Content{store: s, ctx: ctx, end: end}
	late := func(err error) {
		if err == nil {
			_ = c.Close()
		}
	}
	err := s.exec(ctx, &call{operation: "open", allowed: limit, late: late}, func(context.Context) (err error) {
		c.object, err = s.files.Open(reading, name)
		return err
	})
	if err != nil {
		end()
		return nil, err
	}
	return c, nil
}

// use calls the object to move up to size bytes.
func (c *Content) use(operation string, size int, do func() (int64, error)) (int64, error) {
	c.mu.Lock()
	isBusy, failure := c.isBusy, c.failure
	c.mu.Unlock()
	if isBusy {
		return 0, failure
	}
	one := &call{operation: operation, allowed: allowedFor(int64(size)), late: func(error) { _ = c.closeObject() }}
	n, err := run(c.ctx, c.store, one, func(context.Context) (int64, error) { return do() })
	if err == nil || err == io.EOF { //nolint:errorlint // see io.Reader
		return n, err
	}
	c.mu.Lock()
	defer c.mu.Unlock()
	c.failure = err
	if one.isLeft {
		c.isBusy = true
		c.end()
	}
	return n, err
}

// Read reads into a buffer of its own, because a call that was given up can still write to that.
func (c *Content) Read(p []byte) (int, error) {
	size := min(len(p), maxRead)
	if len(c.buffer) < size {
		c.buffer = make([]byte, size)
	}
	buffer := c.buffer[:size]
	n, err := c.use("read", 0, func() (int64, error) {
		n, err := c.object.Read(buffer)
		return int64(n), err
	})
	return copy(p, buffer[:n]), err
}

// Seek implements io.Seeker.
func (c *Content) Seek(offset int64, whence int) (int64, error) {
	return c.use("seek", 0, func() (int64, error) { return c.object.Seek(offset, whence) })
}

// Close closes the object, unless a call that was given up still uses it.
func (c *Content) Close() error {
	defer c.end()
	c.mu.Lock()
	isBusy := c.isBusy
	c.mu.Unlock()
	if isBusy {
		return nil
	}
	return c.closeObject()
}

func (c *Content) closeObject() (err error) {
	c.closing.Do(func() {
		err = c.store.exec(context.WithoutCancel(c.ctx), &call{operation: "close", allowed: limit}, func(context.Context) error { return c.object.Close() })
	})
	return err
}

// Failure returns the last error of Read or Seek other than io.EOF, or nil.
func (c *Content) Failure() error {
	c.mu.Lock()
	defer c.mu.Unlock()
	return c.failure
}

// ForApplication returns the content with the abilities that applications look for, such as io.ReaderAt for archive/zip. An *os.File stays
// one, so its calls have no limit.
func (c *Content) ForApplication() io.ReadSeekCloser {
	switch object := c.object.(type) {
	case *os.File:
		c.end() // it needs no context
		return object
	case io.ReaderAt:
		return contentAt{c, object}
	}
	return c
}

type contentAt struct {
	*Content
	at io.ReaderAt
}

func (c contentAt) ReadAt(p []byte, offset int64) (int, error) {
	buffer := make([]byte, len(p))
	n, err := c.use("read", len(p), func() (int64, error) {
		n, err := c.at.ReadAt(buffer, offset)
		return int64(n), err
	})
	return copy(p, buffer[:n]), err
}
