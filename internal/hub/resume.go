package hub

import (
	"strings"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub/topic"
)

// Limits of what a hub remembers between the polls of its pages.
const (
	maxPollName    = 64
	maxRecordBytes = 64 << 20
	maxViewerBytes = maxRecordBytes / 4 // visitors without a session count as one viewer
	// A page that gives a waiting poll up refers to the one before again.
	keepRecordsFor = maxPollWait + pollBodyTime + maxPause*time.Millisecond
)

// pollKey identifies a poll. Its name is random, and comes from the client.
type pollKey struct{ viewer, name string }

// scopeKey identifies one subscribe of a scope, which each poll repeats. A scope that needs all HTML subscribes with another number.
type scopeKey struct {
	name   string
	number int64
}

// pollRecord is what a page shows once it has the answer to a poll.
type pollRecord struct {
	scopes map[scopeKey]*topic.Record
	after  string // name of the poll before
	issued int64  // page.issued
	size   int
	expiry *time.Timer
}

// pollRecords remembers the last two polls of each page, because the answer to the last one may not arrive. The zero value is empty.
type pollRecords struct {
	mu    sync.Mutex
	all   map[pollKey]*pollRecord
	size  int
	sizes map[string]int // by viewer; their sum is size
}

// find returns the records of a poll's scopes and its page.issued, or nil and 0.
func (rs *pollRecords) find(key pollKey) (scopes map[scopeKey]*topic.Record, issued int64) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if r := rs.all[key]; r != nil {
		return r.scopes, r.issued
	}
	return nil, 0
}

// add remembers a poll if there is room, and forgets the one before its predecessor.
func (rs *pollRecords) add(key pollKey, r *pollRecord) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if before := rs.all[pollKey{key.viewer, r.after}]; before != nil {
		rs.remove(pollKey{key.viewer, before.after})
	}
	rs.remove(key)
	if rs.size+r.size > maxRecordBytes || rs.sizes[key.viewer]+r.size > maxViewerBytes {
		return
	}
	if rs.all == nil {
		rs.all, rs.sizes = map[pollKey]*pollRecord{}, map[string]int{}
	}
	rs.all[key], rs.size = r, rs.size+r.size
	rs.sizes[key.viewer] += r.size
	r.expiry = time.AfterFunc(keepRecordsFor, func() {
		rs.mu.Lock()
		defer rs.mu.Unlock()
		rs.remove(key)
	})
}

// remove forgets a poll; rs.mu is held.
func (rs *pollRecords) remove(key pollKey) {
	if r := rs.all[key]; r != nil {
		r.expiry.Stop()
		delete(rs.all, key)
		rs.size -= r.size
		if rs.sizes[key.viewer] -= r.size; rs.sizes[key.viewer] == 0 {
			delete(rs.sizes, key.viewer)
		}
	}
}

// earlier returns what a scope has shown after the page's last poll, or nil.
func (p *page) earlier(s *scope) *topic.Record {
	if t, polls := p.transport.(*poll); polls {
		return t.earlier[scopeKey{s.name, s.number}]
	}
	return nil
}

// suspend stops the updates of a page whose poll is about to be answered or whose socket hands over, and the answers to its lazy scopes.
// The hub would otherwise report or remember HTML that the page has not got.
func (p *page) suspend() {
	p.turn.Lock()
	defer p.turn.Unlock()
	p.isSuspended = true
	for _, v := range p.actors {
		v.Suspend()
	}
}

// remember keeps what a suspended page shows for its next poll. Its outbox was written.
func (p *page) remember(body pollRequest, versions map[string]string) {
	p.turn.Lock()
	defer p.turn.Unlock()
	const overhead = 600 // of a pollRecord with its key, map and timer
	r := &pollRecord{scopes: map[scopeKey]*topic.Record{}, after: body.After, issued: p.issued.Load(), size: overhead}
	for _, s := range p.scopes {
		version, _, _ := strings.Cut(versions[s.name], revisionMark)
		version, _, _ = strings.Cut(version, topic.DigestMark)
		if record := s.actor.Record(s.places, version, s.behind); record != nil && s.answered && !s.missing {
			r.scopes[scopeKey{s.name, s.number}] = record
			r.size += record.Size()
		}
	}
	if body.Name != "" && len(r.scopes) > 0 && !p.out.Over() {
		p.hub.polls.records.add(pollKey{p.viewer, body.Name}, r)
	}
}
