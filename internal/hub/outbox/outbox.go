// Package outbox delivers frames to one page, as fast as the page reads them.
//
// Replies are written in order. Updates are different: each target has a [Slot], in which a newer update replaces the one that
// waits. What a slow page can hold back is therefore limited by what it shows.
//
// An [Outbox] has no goroutine while nothing waits. Flush writes immediately if the transport takes everything without waiting, and
// starts a goroutine otherwise.
package outbox

import (
	"errors"
	"log/slog"
	"os"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// Transport carries frames to a page. *socket.Socket is one.
type Transport interface {
	// TryWrite writes what it can without waiting, and returns the frames that are left.
	TryWrite(frames []*socket.Frame, j *socket.Joiner) (left []*socket.Frame)
	// Send writes frames and waits for the reader. It calls deadline before each write, and stops if that returns an error. After an
	// error, clean reports whether the last frame was written completely.
	Send(frames []*socket.Frame, deadline func() error) (clean bool, err error)
	// CloseWith writes a close frame, after which nothing is written.
	CloseWith(code int, reason string, deadline time.Time)
	// Close ends the connection immediately.
	Close() error
	SetWriteDeadline(time.Time) error
	SetReadDeadline(time.Time) error
}

// Slot holds the update of one target that waits for one page. It belongs to one outbox, and its zero value is empty.
type Slot struct {
	frame  *socket.Frame
	before *Slot // the one that was filled before this one
}

// Config is shared by the outboxes of a hub.
type Config struct {
	MaxPending int           // bytes of updates that may wait for one page
	Stall      time.Duration // how long a page may read nothing; negative: forever
	Go         func(func()) bool
	Logger     *slog.Logger
	Metrics    Metrics
}

// Metrics receives figures. Names and labels are those of package realtime.
type Metrics interface {
	Count(name, label string, n int)
}

// Ending describes how a connection ends.
type Ending struct {
	Code   int // 0 if the client has gone: there is no close frame
	Reason string
	Cause  string // label for the metrics, or ""
}

// The time that a close frame has to be written, and that the client then has to answer it.
const (
	CloseWrite  = time.Second
	CloseAnswer = 2 * time.Second
)

// maxReplies is how many bytes of replies may wait before WaitForRoom waits.
const maxReplies = 512 << 10

// Outbox holds what waits to be written to one page. Its methods can be called concurrently.
type Outbox struct {
	cfg *Config
	to  Transport
	end func() // called once, when the connection is over

	mu         sync.Mutex
	replies    []*socket.Frame
	replyBytes int
	last       *Slot         // of those in which an update waits
	slots      int           // their number
	waiting    int           // bytes of updates
	inFlight   int           // bytes that are being written
	writing    bool          // a goroutine writes, or is about to
	held       bool          // nothing is written until Release
	batches    uint32        // that were taken from the queue
	compresses bool          // the page can inflate frames
	allowance  allowance     // of compression
	progress   chan struct{} // closed when a batch was written
	ending     *Ending
	deadline   time.Time // for the close frame

	// For Status.
	blocked time.Time
	writes  uint32
	rate    *rates.Counter
}

// New returns an outbox that writes to a transport. It calls end once, when the connection is over; end must return quickly.
func New(cfg *Config, to Transport, end func()) *Outbox { return &Outbox{cfg: cfg, to: to, end: end} }

// SetCompression sets whether frames are written in their compressed form, if they have one. The limits count them uncompressed.
func (o *Outbox) SetCompression(on bool) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.compresses = on
}

// Reply queues a frame behind all earlier replies. Flush writes it.
func (o *Outbox) Reply(f *socket.Frame) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.ending == nil {
		o.replies = append(o.replies, f)
		o.replyBytes += f.Len()
	}
}

// IsWaiting reports whether a slot has a frame, which an update would replace.
func (o *Outbox) IsWaiting(s *Slot) bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return s.frame != nil
}

// Update queues the frame that next returns. If replacing is set, the frame takes the place of one that the page will never get. If more
// waits than the limit allows, the connection ends; the page then returns and gets the current state.
func (o *Outbox) Update(s *Slot, next func(replacing bool) *socket.Frame) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.ending != nil {
		return
	}
	replacing := s.frame != nil
	if replacing {
		o.waiting -= s.frame.Len()
		o.cfg.Metrics.Count("conflated", "", 1)
	} else {
		s.before, o.last = o.last, s
		o.slots++
	}
	s.frame = next(replacing)
	if o.waiting += s.frame.Len(); o.waiting+o.inFlight > o.cfg.MaxPending {
		o.cfg.Logger.Info("closed a connection because too much data waits for it", "limit", o.cfg.MaxPending)
		o.endLocked(Ending{wire.CloseStalled, "too much data waits", "pending"})
	}
}

// Drop removes the update that waits in a slot.
func (o *Outbox) Drop(s *Slot) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if s.frame == nil {
		return
	}
	link := &o.last
	for *link != s {
		link = &(*link).before
	}
	o.waiting -= s.frame.Len()
	o.slots--
	*link, *s = s.before, Slot{}
}

// WaitForRoom returns when the replies that wait are few enough for another one, or when the connection is over.
func (o *Outbox) WaitForRoom() {
	if o.mu.Lock(); o.replyBytes > maxReplies && o.ending == nil {
		o.waitForProgress()
	}
	o.mu.Unlock()
}

// Drain returns when everything that was queued before the call was written, or when the connection is over.
func (o *Outbox) Drain(j *socket.Joiner) {
	o.mu.Lock()
	defer o.mu.Unlock()
	for before := o.batches; o.ending == nil; {
		switch isTaken := o.batches != before || len(o.replies)+o.slots == 0; {
		case isTaken && !o.writing:
			return
		case o.writing || o.held:
			o.waitForProgress()
		default:
			o.mu.Unlock()
			o.Flush(j)
			o.mu.Lock()
		}
	}
}

// waitForProgress returns when the next batch was written, or when the connection is over; o.mu is held, but not while it waits.
func (o *Outbox) waitForProgress() {
	if o.progress == nil {
		o.progress = make(chan struct{})
	}
	written := o.progress
	o.mu.Unlock()
	<-written
	o.mu.Lock()
}

// take empties the queue in the order of writing; o.mu is held.
func (o *Outbox) take() []*socket.Frame {
	o.countWrite()
	o.batches++
	batch := slices.Grow(o.replies, o.slots)[:len(o.replies)+o.slots]
	for i := len(batch) - 1; o.last != nil; i-- {
		s := o.last
		batch[i], o.last, *s = s.frame, s.before, Slot{}
	}
	o.inFlight = o.replyBytes + o.waiting
	o.replies, o.replyBytes = nil, 0
	o.slots, o.waiting = 0, 0
	return batch
}

// takeAndUnlock empties the queue, releases o.mu, and returns the frames in the form in which they are written. Compressing them only
// now blocks no caller of Update, and skips the updates that were replaced.
func (o *Outbox) takeAndUnlock() []*socket.Frame {
	batch := o.take()
	compresses := o.compresses && o.allowance.take(batch)
	o.mu.Unlock()
	if compresses {
		for i, f := range batch {
			batch[i] = f.Compressed()
		}
	}
	return batch
}

// written notes that the batch in flight was written; o.mu is held.
func (o *Outbox) written() {
	o.inFlight, o.blocked = 0, time.Time{}
	o.signalProgress()
}

func (o *Outbox) signalProgress() {
	if o.progress != nil {
		close(o.progress)
		o.progress = nil
	}
}

// empty reports whether there is nothing to write now.
func (o *Outbox) empty() bool { return len(o.replies)+o.slots == 0 || o.held }

// Flush writes what waits. It does not wait for the page. Callers that write the same frames to many pages share a Joiner.
func (o *Outbox) Flush(j *socket.Joiner) {
	o.mu.Lock()
	if o.ending != nil || o.writing || o.empty() {
		o.mu.Unlock()
		return
	}
	o.writing = true
	batch := o.takeAndUnlock()
	left := o.to.TryWrite(batch, j)
	if left == nil {
		o.count(batch)
	}
	o.mu.Lock()
	defer o.mu.Unlock()
	if left == nil {
		o.written()
		if o.ending == nil && o.empty() {
			o.writing = false
			return
		}
	}
	o.writing = o.cfg.Go(func() { o.write(batch, left) })
}

// write writes the rest of a batch and then all that waits, and ends with the close frame if the connection is over.
func (o *Outbox) write(batch, left []*socket.Frame) {
	for {
		if len(left) > 0 && !o.send(batch, left) {
			return
		}
		o.mu.Lock()
		o.written()
		if o.ending != nil {
			ending, deadline := *o.ending, o.deadline
			o.mu.Unlock()
			if ending.Code == 0 {
				o.to.Close()
				return
			}
			o.to.CloseWith(ending.Code, ending.Reason, deadline)
			o.to.SetReadDeadline(deadline.Add(CloseAnswer))
			return // writing stays true, because nothing may follow
		}
		if o.empty() {
			o.writing = false
			o.mu.Unlock()
			return
		}
		batch = o.takeAndUnlock()
		left = batch
	}
}

// errOver stops a write because the connection is over.
var errOver = errors.New("the connection is over")

// send writes frames and waits for the reader. It returns false if the connection is unusable.
func (o *Outbox) send(batch, left []*socket.Frame) bool {
	clean, err := o.to.Send(left, o.setDeadline)
	if err == nil {
		o.count(batch)
		o.to.SetWriteDeadline(time.Time{}) // TryWrite would fail after it
		return true
	}
	o.mu.Lock()
	if errors.Is(err, os.ErrDeadlineExceeded) && o.ending == nil {
		o.cfg.Logger.Info("closed a connection because its page reads too slowly", "stall", o.cfg.Stall)
		o.endLocked(Ending{wire.CloseStalled, "too slow", "slow"})
	}
	o.endLocked(Ending{}) // the client has gone
	o.mu.Unlock()
	if !clean {
		o.to.Close() // a close frame would land inside another frame
	}
	return clean
}

// setDeadline sets the deadline of the next write.
func (o *Outbox) setDeadline() error {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.blocked = time.Now()
	switch {
	case o.ending != nil:
		return errOver
	case o.cfg.Stall < 0:
		return o.to.SetWriteDeadline(time.Time{})
	}
	return o.to.SetWriteDeadline(time.Now().Add(o.cfg.Stall))
}

func (o *Outbox) count(batch []*socket.Frame) {
	o.cfg.Metrics.Count("frames", "", len(batch))
	o.cfg.Metrics.Count("bytes", "", socket.Size(batch))
}

// End ends the connection. What waits is dropped, also the rest of what is being written; the page gets only the close frame. It
// does not wait.
func (o *Outbox) End(how Ending) {
	o.mu.Lock()
	defer o.mu.Unlock()
	o.endLocked(how)
}

func (o *Outbox) endLocked(how Ending) {
	if o.ending != nil {
		return
	}
	o.ending = &how
	if how.Cause != "" {
		o.cfg.Metrics.Count("closed", how.Cause, 1)
	}
	o.take()
	o.written()
	o.end()
	if how.Code == 0 && !o.writing {
		o.writing = true // nothing may follow
		o.to.Close()
		return
	}
	o.deadline = time.Now().Add(CloseWrite)
	o.to.SetWriteDeadline(o.deadline) // also for a write that waits
	if !o.writing {
		o.writing = o.cfg.Go(func() { o.write(nil, nil) })
	}
}

// Over reports whether the connection has ended.
func (o *Outbox) Over() bool {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.ending != nil
}
