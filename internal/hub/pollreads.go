package hub

import (
	"context"
	"crypto/sha256"
	"errors"
	"sync"
	"time"
)

// maxPollReads limits the reads that outlast their polls. A further one must end within its poll.
const maxPollReads = 10_000

// readKey identifies a lazy scope in all the polls that ask for it until it is answered.
type readKey [sha256.Size]byte

func (r *request) readKey() readKey { return sha256.Sum256([]byte(r.Token + " " + r.Version)) }

// pollRead is the read of a live query that began when a lazy scope first asked for it.
type pollRead struct {
	done   chan struct{}
	err    error // set before done is closed
	cancel context.CancelFunc
	expiry *time.Timer
}

// pollReads has the reads for which the lazy scopes of polling pages wait. A poll ends with any news of its page, so the next one waits for
// the same read. The zero value is empty.
type pollReads struct {
	mu  sync.Mutex
	all map[readKey]*pollRead
}

// awaitPollRead waits for the read of a lazy scope's live query, and starts it unless an earlier poll has.
func (p *page) awaitPollRead(ctx context.Context, r *request) error {
	queries, address := p.hub.cfg.Source, r.token.Actor // the read does not keep the page in memory
	read := p.hub.pollReads.join(r.readKey(), func(ctx context.Context) error {
		_, err := queries.ReadQuery(ctx, address)
		return err
	})
	if read == nil {
		return p.readQuery(ctx, r)
	}
	select {
	case <-read.done:
	case <-ctx.Done():
		return ctx.Err()
	}
	if read.err == nil && r.scope.actor.Topic.Latest() != nil {
		return nil
	}
	if read.err == nil || errors.Is(read.err, context.Canceled) { // the result was dropped since, or another request has ended the read
		return p.readQuery(ctx, r)
	}
	return read.err
}

// join returns the read with a key, and starts it with run if there is none. It returns nil if there are too many.
func (rs *pollReads) join(key readKey, run func(context.Context) error) *pollRead {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if read := rs.all[key]; read != nil {
		read.expiry.Reset(keepRecordsFor)
		return read
	}
	if len(rs.all) >= maxPollReads {
		return nil
	}
	if rs.all == nil {
		rs.all = map[readKey]*pollRead{}
	}
	ctx, cancel := context.WithCancel(context.Background())
	read := &pollRead{done: make(chan struct{}), cancel: cancel, expiry: time.AfterFunc(keepRecordsFor, func() { rs.forget(key) })}
	rs.all[key] = read
	go func() {
		defer close(read.done)
		read.err = run(ctx)
	}()
	return read
}

// hasSucceeded reports whether the read with a key has brought a result.
func (rs *pollReads) hasSucceeded(key readKey) bool {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	read := rs.all[key]
	if read == nil {
		return false
	}
	select {
	case <-read.done:
		return read.err == nil
	default:
		return false
	}
}

// forget ends the read with a key, if there is one.
func (rs *pollReads) forget(key readKey) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if read := rs.all[key]; read != nil {
		read.cancel()
		read.expiry.Stop()
		delete(rs.all, key)
	}
}
