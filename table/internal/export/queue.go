// Package export keeps exports from using up the connections and the memory of a process.
//
// An export reads its rows with one statement, so its file shows one state of the database. It waits in a [Queue] for its turn, and writes
// the rows into a [File]. The download begins after the turn, so a slow one keeps no connection, and an error does not leave half a file.
package export

import (
	"context"
	"database/sql"
	"runtime"
	"sync"
)

// Queue limits the exports that read at once. Each user has one turn at a time, so the many exports of one user delay only that user. It
// is safe for concurrent use.
type Queue struct {
	reading chan struct{} // has an element for each turn

	mu    sync.Mutex
	users map[string]chan struct{} // by the user who has or awaits a turn; is closed when that turn ends
}

// NewQueue returns a queue that leaves half of a pool's connections to other work, and half of the processors if there are at least four.
func NewQueue(pool *sql.DB) *Queue {
	turns := max(2, runtime.GOMAXPROCS(0)/2)
	if connections := pool.Stats().MaxOpenConnections; connections > 0 {
		turns = max(1, min(turns, connections/2))
	}
	return &Queue{reading: make(chan struct{}, turns), users: map[string]chan struct{}{}}
}

// Run waits for a turn of a user, and calls read in it. If ctx ends first, it returns that error.
func (q *Queue) Run(ctx context.Context, userID string, read func() error) error {
	for earlier := q.enter(userID); earlier != nil; earlier = q.enter(userID) {
		select {
		case <-earlier:
		case <-ctx.Done():
			return ctx.Err()
		}
	}
	defer q.leave(userID)
	select {
	case q.reading <- struct{}{}:
		defer func() { <-q.reading }()
		return read()
	case <-ctx.Done():
		return ctx.Err()
	}
}

// enter adds a user and returns nil. If the user is in the queue already, it returns a channel that is closed when they leave.
func (q *Queue) enter(userID string) <-chan struct{} {
	q.mu.Lock()
	defer q.mu.Unlock()
	earlier := q.users[userID]
	if earlier == nil {
		q.users[userID] = make(chan struct{})
	}
	return earlier
}

func (q *Queue) leave(userID string) {
	q.mu.Lock()
	defer q.mu.Unlock()
	close(q.users[userID])
	delete(q.users, userID)
}
