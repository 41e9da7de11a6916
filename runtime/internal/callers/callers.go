// Package callers keeps the calls of this process that wait for the result of a message.
//
// A call adds itself before its message is stored, so that it cannot miss a result. When a turn ends in this process, its callers get
// the result from memory. Results of other processes are in the database only: after Recheck, callers read their message.
package callers

import (
	"encoding/json"
	"fmt"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/store"
)

// Result is how a message ended: with the value that its handler returned, or with an error.
type Result struct {
	Value json.RawMessage
	Err   error
	Run   string // id of the workflow's run that has ended, or "" for a message
}

// List holds the waiting calls. It is safe for concurrent use.
type List struct {
	mu        sync.Mutex
	byMessage map[string][]*Caller
}

// Caller is one waiting call. Its channels have room for one value, so that sending to them never blocks.
type Caller struct {
	Done    chan Result
	Recheck chan struct{} // another process may have ended the message

	// Guarded by the lock of the list.
	message   string
	instance  string // of the actor, known once the message is stored
	removed   bool
	announced string // id of the message or run whose end was announced last
}

// NewList returns an empty list.
func NewList() *List { return &List{byMessage: map[string][]*Caller{}} }

// Add adds a call that waits for a message.
func (l *List) Add(message string) *Caller {
	c := &Caller{message: message, Done: make(chan Result, 1), Recheck: make(chan struct{}, 1)}
	l.mu.Lock()
	l.byMessage[message] = append(l.byMessage[message], c)
	l.mu.Unlock()
	return c
}

// AddForRun adds a call that waits for the end of an actor's run.
func (l *List) AddForRun(of actors.Address) *Caller { return l.Add(runOf(of)) }

// runOf returns the key under which calls wait for an actor's run. It never equals the id of a message.
func runOf(a actors.Address) string { return a.Type + "/" + a.ID }

// Remove removes a call that no longer waits.
func (l *List) Remove(c *Caller) {
	l.mu.Lock()
	c.removed = true
	l.remove(c)
	l.mu.Unlock()
}

func (l *List) remove(c *Caller) {
	list := l.byMessage[c.message]
	for i, other := range list {
		if other == c {
			list = append(list[:i:i], list[i+1:]...)
			break
		}
	}
	if len(list) == 0 {
		delete(l.byMessage, c.message)
	} else {
		l.byMessage[c.message] = list
	}
}

// Stored records the id under which the caller's message is in the database, and the instance of its actor. The id is another one
// than Add got if the message's idempotency key was used before.
func (l *List) Stored(c *Caller, message, instance string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	c.instance = instance
	if c.removed {
		return
	}
	if message != c.message {
		l.remove(c)
		c.message = message
		l.byMessage[message] = append(l.byMessage[message], c)
	}
}

// RunRead records the instance of the actor whose run the caller waits for.
func (l *List) RunRead(c *Caller, instance string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	c.instance = instance
}

// Instance returns the instance to which the caller's message belongs, or "" if the message is not stored yet.
func (l *List) Instance(c *Caller) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return c.instance
}

// Finish gives the result of a message to its callers, and reports whether there were any.
func (l *List) Finish(message string, r Result) (waited bool) {
	l.mu.Lock()
	list := l.byMessage[message]
	delete(l.byMessage, message)
	l.mu.Unlock()
	for _, c := range list {
		c.Done <- r
	}
	return len(list) > 0
}

// RunEnded gives the result of an actor's run to the calls that wait for it.
func (l *List) RunEnded(of actors.Address, run *store.RunChange) {
	l.Finish(runOf(of), ResultOfRun(run))
}

// RecheckRun makes the calls that wait for an actor's run read it, because another process has announced the end of a run.
func (l *List) RecheckRun(of actors.Address, run string) { l.announce(runOf(of), run) }

// Destroyed gives actors.ErrActorDestroyed to all callers of an instance.
func (l *List) Destroyed(instance string) {
	l.mu.Lock()
	var found []*Caller
	for message, list := range l.byMessage {
		if len(list) > 0 && list[0].instance == instance {
			found = append(found, list...)
			delete(l.byMessage, message)
		}
	}
	l.mu.Unlock()
	for _, c := range found {
		c.Done <- Result{Err: actors.ErrActorDestroyed}
	}
}

// Recheck makes the callers of a message read it, because another process has announced its end.
func (l *List) Recheck(message string) { l.announce(message, message) }

func (l *List) announce(key, id string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, c := range l.byMessage[key] {
		c.announced = id
		c.recheck()
	}
}

// Announced returns the id of the message or run whose end was announced to the caller, or "". A process announces an end after the server
// has confirmed its commit.
func (l *List) Announced(c *Caller) string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return c.announced
}

// RecheckInstance makes all callers of an instance read their messages.
func (l *List) RecheckInstance(instance string) {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, list := range l.byMessage {
		for _, c := range list {
			if c.instance == instance {
				c.recheck()
			}
		}
	}
}

// RecheckAll makes all callers read their messages.
func (l *List) RecheckAll() {
	l.mu.Lock()
	defer l.mu.Unlock()
	for _, list := range l.byMessage {
		for _, c := range list {
			c.recheck()
		}
	}
}

func (c *Caller) recheck() {
	select {
	case c.Recheck <- struct{}{}:
	default:
	}
}

// ReadInterval returns how long a caller waits before it reads its message: all callers together read about a thousand messages per
// second, but none waits longer than limit.
func (l *List) ReadInterval(limit time.Duration) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	return min(time.Duration(len(l.byMessage))*time.Millisecond, limit)
}

// ResultOf returns the result of a stored message. It returns false if the message has not ended.
func ResultOf(m *store.Message) (Result, bool) {
	switch m.Status {
	case store.Completed:
		return Result{Value: m.Result}, true
	case store.Rejected:
		r := &actors.Rejected{}
		if err := document.Decode("rejection", m.Rejection, r); err != nil {
			return Result{Err: err}, true
		}
		return Result{Err: r}, true
	case store.Dead:
		return GivenUp(m, m.ErrorKind), true
	}
	return Result{}, false
}

// ResultOfRun returns the result of a run that has ended.
func ResultOfRun(r *store.RunChange) Result {
	result := Result{Run: r.ID}
	switch {
	case r.Status == actors.RunCompleted:
		result.Value = r.Result
	case r.Status == actors.RunCancelled:
		result.Err = actors.ErrCancelled
	case r.Status == actors.RunTerminated:
		result.Err = actors.ErrTerminated
	case r.Rejection != nil:
		rejected := &actors.Rejected{}
		if result.Err = document.Decode("rejection", r.Rejection, rejected); result.Err == nil {
			result.Err = rejected
		}
	default:
		result.Err = &actors.WorkflowFailed{Workflow: r.Workflow, Run: r.ID, Kind: r.ErrorKind}
	}
	if r.ErrorKind == store.CompensationFailed {
		result.Err = fmt.Errorf("%w; %w", result.Err, actors.ErrCompensationFailed)
	}
	return result
}

// GivenUp is the result of a message that became a dead letter.
func GivenUp(m *store.Message, errorKind string) Result {
	return Result{Err: &actors.MessageFailed{Message: RefOf(m), Attempts: m.Attempts, Kind: errorKind}}
}

// RefOf returns the reference that a caller gets for a stored message.
func RefOf(m *store.Message) actors.MessageRef {
	return actors.MessageRef{ID: m.ID, Type: m.Type, ActorID: m.ActorID, Operation: m.Operation, Sequence: m.Sequence}
}
