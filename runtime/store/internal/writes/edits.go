package writes

import (
	"context"
	"fmt"
	"math/rand/v2"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

const (
	// editTries is how often an edit runs at most.
	editTries = 30
	// freeTries is how many of them run beside other edits of the record, unless the edit locks.
	freeTries = 2
	// PoliteTries is how many of them run before the edit is taken to compete with the writers of other records.
	PoliteTries = 4
)

var errQueueLimit = fmt.Errorf("%w: the edit has waited too long for other edits", store.ErrTransient)

// EditQueues lets edits wait for each other without a connection (E7). The zero value is ready, and safe for concurrent use.
type EditQueues struct {
	mu     sync.Mutex
	queues map[store.Edit]*queue // a key has either a Record or a Form
}

// queue exists while it has members. The one that runs has put a value into turn.
type queue struct {
	turn    chan struct{}
	members int
}

// Retry calls try, which counts from 1, until that asks for no other call, and returns its last error. It gives up after editTries, after
// the limit, and if ctx ends.
//
// Of several isolated edits that write the same row, only one commits in each round. So an edit joins the queue of its record after
// freeTries, or as soon as locks reports true. After PoliteTries, it also takes turns with those edits of its form that have lost as often.
func (e *EditQueues) Retry(ctx context.Context, edit *store.Edit, limit time.Duration, locks func() bool, try func(n int) (again bool, err error)) error {
	ctx, cancel := context.WithTimeoutCause(ctx, limit, errQueueLimit)
	defer cancel()
	leaveRecord, isQueued := func() {}, false
	defer func() { leaveRecord() }()
	for n := 1; ; n++ {
		if !isQueued && (n > freeTries || locks()) {
			leave, err := e.enter(ctx, store.Edit{Record: edit.Record})
			if err != nil {
				return err
			}
			leaveRecord, isQueued = leave, true
		}
		again, err := e.run(ctx, edit, n, try)
		if !again || n == editTries || ctx.Err() != nil {
			return err
		}
		select {
		case <-time.After(rand.N(time.Millisecond << min(n, 8))):
		case <-ctx.Done():
			return err
		}
	}
}

func (e *EditQueues) run(ctx context.Context, edit *store.Edit, n int, try func(n int) (bool, error)) (again bool, err error) {
	if n > PoliteTries {
		leave, err := e.enter(ctx, store.Edit{Form: edit.Form})
		if err != nil {
			return false, err
		}
		defer leave()
	}
	return try(n)
}

// enter waits until all earlier members of a queue have left it.
func (e *EditQueues) enter(ctx context.Context, key store.Edit) (leave func(), err error) {
	q := e.addMembers(key, 1)
	select {
	case q.turn <- struct{}{}:
		return func() {
			<-q.turn
			e.addMembers(key, -1)
		}, nil
	case <-ctx.Done():
		e.addMembers(key, -1)
		return nil, context.Cause(ctx)
	}
}

func (e *EditQueues) addMembers(key store.Edit, n int) *queue {
	e.mu.Lock()
	defer e.mu.Unlock()
	if e.queues == nil {
		e.queues = map[store.Edit]*queue{}
	}
	q := e.queues[key]
	if q == nil {
		q = &queue{turn: make(chan struct{}, 1)}
		e.queues[key] = q
	}
	if q.members += n; q.members == 0 {
		delete(e.queues, key)
	}
	return q
}
