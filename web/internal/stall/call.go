// Package stall ends the calls of a file store that make no progress. All calls for requests, and the sweep, go through its [Store].
//
// A store may ignore its context, as a directory on a lost network drive does. So each call runs on a goroutine of its own, which is left
// behind if the call does not return.
package stall

import (
	"context"
	"errors"
	"fmt"
	"io"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/usererror"
)

const (
	// limit is how long a call may make no progress.
	limit = 30 * time.Second
	// perByte adds a second for each MB that the store may be working on without a sign, as during a copy.
	perByte = time.Second / 1e6
	// streamLimit is the most that an upload gets before its end, because a store holds only some parts of a file at a time.
	streamLimit = 2 * time.Minute
	// sweepLimit replaces limit for a sweep. No request waits for it, and a store of the application cannot report progress.
	sweepLimit = 10 * time.Minute
	// noticeable is the wait after which the store is blamed if the caller gives up, as a visitor or a proxy can.
	noticeable = 4 * time.Second
	// grace is how long a call may take to return after the caller's context has ended.
	grace = time.Second
)

// stalled is the error of a call that has made no progress.
type stalled struct{ waited time.Duration }

func (e *stalled) Error() string {
	return fmt.Sprintf("no progress for %s", e.waited.Round(time.Second))
}

func (*stalled) Unwrap() error { return context.DeadlineExceeded }

// call is one call of a store. Its time counts from the last progress, and not while the store waits for the visitor.
type call struct {
	operation string
	// late runs with the store's result if that arrives after the call was given up. It may be nil.
	late   func(error)
	isLeft bool // run has returned without the store's result

	mu       sync.Mutex
	allowed  time.Duration // without progress
	progress time.Time
	isPaused bool
}

// allowedFor returns how long a call that moves so many bytes may make no progress.
func allowedFor(size int64) time.Duration { return limit + time.Duration(size)*perByte }

type callKey struct{}

// Progress restarts the time of the call that ctx belongs to, if any. The library's stores call it for work that the caller cannot see.
func Progress(ctx context.Context) {
	if c, ok := ctx.Value(callKey{}).(*call); ok {
		c.mu.Lock()
		defer c.mu.Unlock()
		c.progress = time.Now()
	}
}

// Reporting returns content whose reads call Progress. Bytes that are read again do not count, because a client repeats failed requests.
func Reporting(ctx context.Context, content io.ReadSeeker) io.ReadSeeker {
	return &reporting{content: content, ctx: ctx}
}

type reporting struct {
	content io.ReadSeeker
	ctx     context.Context

	mu               sync.Mutex // a transport can still read for one request while the client seeks for the next
	offset, furthest int64
}

func (r *reporting) Read(p []byte) (int, error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	n, err := r.content.Read(p)
	if r.offset += int64(n); r.offset > r.furthest {
		r.furthest = r.offset
		Progress(r.ctx)
	}
	return n, err
}

func (r *reporting) Seek(offset int64, whence int) (_ int64, err error) {
	r.mu.Lock()
	defer r.mu.Unlock()
	r.offset, err = r.content.Seek(offset, whence)
	return r.offset, err
}

// pause stops the time of the call until resume.
func (c *call) pause() {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.isPaused = true
}

func (c *call) resume(allowed time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.allowed, c.progress, c.isPaused = allowed, time.Now(), false
}

// waited returns for how long the call has made no progress, and how much time it has left.
func (c *call) waited() (waited, left time.Duration) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if c.isPaused {
		return 0, c.allowed
	}
	waited = time.Since(c.progress)
	return waited, c.allowed - waited
}

// run calls do, and returns its result unless the call is given up. The context of do ends when run returns.
func run[T any](ctx context.Context, s *Store, c *call, do func(context.Context) (T, error)) (T, error) {
	c.progress = time.Now()
	working, cancel := context.WithCancel(context.WithValue(ctx, callKey{}, c))
	defer cancel()
	var value, none T
	var failure error
	returned := make(chan struct{})
	go func() {
		defer close(returned)
		isFinished := false
		defer func() {
			if !isFinished {
				failure = usererror.NewPanicked(recover())
			}
		}()
		value, failure = do(working)
		failure = usererror.Checked(failure)
		isFinished = true
	}()

	waited, hasReturned := c.await(ctx, returned)
	c.isLeft = !hasReturned
	if c.isLeft && c.late != nil {
		go func() {
			<-returned
			c.late(failure)
		}()
	}
	if hasReturned && (failure == nil || ctx.Err() == nil) {
		s.hangs.Store(false)
		return value, c.describe(failure)
	}
	return none, c.describe(s.giveUp(ctx, c, waited))
}

// await waits until the store returns, the call has no time left, or ctx ends. It returns for how long the call had made no progress then.
func (c *call) await(ctx context.Context, returned <-chan struct{}) (waited time.Duration, hasReturned bool) {
	for {
		waited, left := c.waited()
		if left <= 0 {
			return waited, false
		}
		select {
		case <-returned:
			waited, _ = c.waited()
			return waited, true
		case <-ctx.Done():
			waited, _ = c.waited()
			select {
			case <-returned:
				return waited, true
			case <-time.After(grace):
				return waited, false
			}
		case <-time.After(left):
		}
	}
}

// giveUp returns the error of a call that has no time left, or whose context has ended.
func (s *Store) giveUp(ctx context.Context, c *call, waited time.Duration) error {
	if waited < noticeable {
		return ctx.Err()
	}
	s.hangs.Store(true)
	if errors.Is(ctx.Err(), context.Canceled) { // callers do not log that
		s.log.Warn("a call of the file store was cancelled after a wait without progress", "operation", c.operation, "waited", waited.Round(time.Second))
		return ctx.Err()
	}
	return &stalled{waited}
}

func (c *call) describe(err error) error {
	if err == nil || err == io.EOF { //nolint:errorlint // readers must return it as it is
		return err
	}
	return fmt.Errorf("file store: %s: %w", c.operation, err)
}
