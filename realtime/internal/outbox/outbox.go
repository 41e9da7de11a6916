// Package outbox delivers frames to one page, as fast as the page reads them.
//
// Replies are written in order. Updates are different: each contains the whole HTML of a target, so only the newest update of each
// target waits. What a slow page can hold back is therefore limited by what it shows. A newer update stands behind all that was queued
// before it, not in the place of the one that it replaces: HTML of a parent, which may contain an older state of the target, comes first.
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

	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/realtime/internal/lists"
	"github.com/lockstep-go/lockstep/realtime/internal/socket"
	"github.com/lockstep-go/lockstep/realtime/wire"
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

// Update is a frame with new HTML of one target. Pages share it.
type Update struct {
	*socket.Frame
	Topic    any // the actor's topic, for Forget
	Target   string
	Revision int64

	List *lists.Version // of a list: what the page shows once it has the update
	Base *lists.Version // of a change of a list: what the page must show before
}

// Batch is a group of updates for different targets. Thousands of pages queue the same one after a commit.
type Batch struct {
	updates []*Update
	frames  []*socket.Frame
	bytes   int
}

// NewBatch groups updates. Their targets must be different.
func NewBatch(updates []*Update) *Batch {
	b := &Batch{updates: updates, frames: make([]*socket.Frame, len(updates))}
	for i, u := range updates {
		b.frames[i] = u.Frame
		b.bytes += u.Len()
	}
	return b
}

// Select returns the batch without the updates that keep rejects. It returns b itself if there are none.
func (b *Batch) Select(keep func(i int) bool) *Batch {
	for i := range b.updates {
		if keep(i) {
			continue
		}
		kept := slices.Clone(b.updates[:i])
		for j := i + 1; j < len(b.updates); j++ {
			if keep(j) {
				kept = append(kept, b.updates[j])
			}
		}
		return NewBatch(kept)
	}
	return b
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
	updates    []*Update
	frames     []*socket.Frame // of updates
	waiting    int             // bytes of updates
	inFlight   int             // bytes that are being written
	writing    bool            // a goroutine writes, or is about to
	progress   chan struct{}   // closed when a batch was written
	ending     *Ending
	deadline   time.Time // for the close frame

	// For Status.
	blocked time.Time
	writes  uint32
	rate    *rates.Counter
}

// New returns an outbox that writes to a transport. It calls end once, when the connection is over; end must return quickly.
func New(cfg *Config, to Transport, end func()) *Outbox { return &Outbox{cfg: cfg, to: to, end: end} }

// Reply queues a frame behind all earlier replies. Flush writes it.
func (o *Outbox) Reply(f *socket.Frame) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.ending == nil {
		o.replies = append(o.replies, f)
		o.replyBytes += f.Len()
	}
}

// Update queues updates. Each replaces an older update of the same target, and is dropped if a newer one waits already. If more
// waits than the limit allows, the connection ends; the page then returns and gets the current state.
func (o *Outbox) Update(b *Batch) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.ending != nil || len(b.updates) == 0 {
		return
	}
	if len(o.updates) == 0 {
		o.updates, o.frames, o.waiting = slices.Clip(b.updates), slices.Clip(b.frames), b.bytes // shared, so appending copies them
	} else {
		o.merge(b.updates)
	}
	o.checkLimit()
}

// merge puts updates behind those that wait, and drops the older one of each target; o.mu is held.
func (o *Outbox) merge(updates []*Update) {
	newest := make(map[string]*Update, len(updates))
	for _, u := range updates {
		newest[u.Target] = u
	}
	old := o.updates
	o.setUpdates(make([]*Update, 0, len(old)+len(updates)))
	for _, u := range old {
		switch by := newest[u.Target]; {
		case by == nil:
			o.append(u)
		case by.Revision < u.Revision: // it was rendered earlier and comes late
			newest[u.Target] = u
			o.append(u)
		default:
			o.cfg.Metrics.Count("conflated", "", 1)
		}
	}
	for _, u := range updates {
		if newest[u.Target] == u {
			o.append(u)
		}
	}
}

// setUpdates empties the queue of updates. It uses the array of a slice for those that follow; o.mu is held.
func (o *Outbox) setUpdates(empty []*Update) {
	o.updates, o.frames, o.waiting = empty, make([]*socket.Frame, 0, cap(empty)), 0
}

func (o *Outbox) append(u *Update) {
	o.updates, o.frames = append(o.updates, u), append(o.frames, u.Frame)
	o.waiting += u.Len()
}

// UpdateList queues an update of a list. The function next returns it, given the update of this list that waits and will be replaced,
// or nil.
func (o *Outbox) UpdateList(target string, next func(waiting *Update) *Update) {
	o.mu.Lock()
	defer o.mu.Unlock()
	if o.ending != nil {
		return
	}
	if i := slices.IndexFunc(o.updates, func(u *Update) bool { return u.Target == target }); i >= 0 {
		o.merge([]*Update{next(o.updates[i])})
	} else {
		o.append(next(nil))
	}
	o.checkLimit()
}

// checkLimit ends the connection if too much waits; o.mu is held.
func (o *Outbox) checkLimit() {
	if o.waiting+o.inFlight > o.cfg.MaxPending {
		o.cfg.Logger.Info("closed a connection because too much data waits for it", "limit", o.cfg.MaxPending)
		o.endLocked(Ending{wire.CloseStalled, "too much data waits", "pending"})
	}
}

// Forget drops the updates of a topic that wait.
func (o *Outbox) Forget(topic any) {
	o.mu.Lock()
	defer o.mu.Unlock()
	old := o.updates
	o.setUpdates(nil)
	for _, u := range old {
		if u.Topic != topic {
			o.append(u)
		}
	}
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
	o.Flush(j)
	o.mu.Lock()
	defer o.mu.Unlock()
	for o.writing && o.ending == nil {
		o.waitForProgress()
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
	batch := o.frames
	if len(o.replies) > 0 {
		batch = append(o.replies, o.frames...) // o.frames may be shared
	}
	o.inFlight = o.replyBytes + o.waiting
	o.replies, o.replyBytes = nil, 0
	o.updates, o.frames, o.waiting = nil, nil, 0
	return batch
}

// written notes that the batch in flight was written; o.mu is held.
func (o *Outbox) written() {
	o.inFlight, o.blocked = 0, time.Time{}
	if o.progress != nil {
		close(o.progress)
		o.progress = nil
	}
}

func (o *Outbox) empty() bool { return len(o.replies)+len(o.frames) == 0 }

// Flush writes what waits. It does not wait for the page. Callers that write the same frames to many pages share a Joiner.
func (o *Outbox) Flush(j *socket.Joiner) {
	o.mu.Lock()
	if o.ending != nil || o.writing || o.empty() {
		o.mu.Unlock()
		return
	}
	o.writing = true
	batch := o.take()
	o.mu.Unlock()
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
		batch = o.take()
		left = batch
		o.mu.Unlock()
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
