package uploads

import (
	"context"
	"errors"
	"slices"
	"sync"
	"time"
)

// LeastCharge is what a smaller file counts as, so that a limit of bytes also limits the number of files.
const LeastCharge = 1_000_000

const (
	abandonedAfter = time.Hour       // an older upload is deleted if its account needs the room
	recheckAfter   = 5 * time.Second // for which an upload that the store still has is not looked for again
)

// ErrQuota means that the unused uploads of an account leave no room for a file.
var ErrQuota = errors.New("too many uploads are unused")

// Share describes the room for one upload.
type Share struct {
	Account string // the uploads of an account count together
	Bytes   int64  // that the account may have
	Most    int64  // bytes that this upload can have
}

// quota counts the uploads that this process has stored, and that it has not seen used. Each charge is in its account, and in objects once
// its upload is stored.
type quota struct {
	mu       sync.Mutex
	accounts map[string]*account
	objects  map[string]*charge
}

type account struct {
	bytes   int64
	charges []*charge // oldest first
}

// charge is what one upload takes of an account.
type charge struct {
	account string
	bytes   int64
	object  string // "" while the upload runs
	stored  time.Time
	checked time.Time
}

// Within calls put, which stores an upload, if the account has room for it. Otherwise it returns ErrQuota. The upload counts until it is
// discarded, here or by another process.
func (m *Manager) Within(ctx context.Context, share Share, put func() (Upload, error)) (u Upload, err error) {
	c := m.quota.reserve(share)
	for checkedBefore := time.Now().Add(-recheckAfter); c == nil; {
		old, ok := m.quota.nextToCheck(share.Account, checkedBefore)
		if !ok || ctx.Err() != nil {
			return Upload{}, ErrQuota
		}
		if upload := (Upload{Object: old.object}); time.Since(old.stored) >= abandonedAfter {
			m.Discard(ctx, upload)
		} else if isUnused, err := m.IsUnused(ctx, upload); err != nil {
			return Upload{}, err
		} else if !isUnused { // its submit has reached another process
			m.quota.forget(old.object)
		}
		c = m.quota.reserve(share)
	}
	defer func() { m.quota.settle(c, u) }()
	return put()
}

// reserve charges an account with the most that an upload can take. It returns nil if there is no room.
func (q *quota) reserve(share Share) *charge {
	q.mu.Lock()
	defer q.mu.Unlock()
	if q.accounts == nil {
		q.accounts, q.objects = map[string]*account{}, map[string]*charge{}
	}
	a := q.accounts[share.Account]
	if a == nil {
		a = &account{}
	}
	c := &charge{account: share.Account, bytes: max(share.Most, LeastCharge)}
	if a.bytes+c.bytes > share.Bytes {
		return nil
	}
	a.bytes, a.charges = a.bytes+c.bytes, append(a.charges, c)
	q.accounts[share.Account] = a
	return c
}

// settle replaces a reservation by what was stored. u is zero if that is nothing.
func (q *quota) settle(c *charge, u Upload) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if u.Object == "" {
		q.remove(c)
		return
	}
	bytes := max(u.File.Size, LeastCharge)
	q.accounts[c.account].bytes += bytes - c.bytes
	c.bytes, c.object, c.stored = bytes, u.Object, time.Now()
	q.objects[u.Object] = c
}

// nextToCheck returns the oldest upload of an account that was last looked for before a time, and reports whether there is one.
func (q *quota) nextToCheck(name string, before time.Time) (charge, bool) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if a := q.accounts[name]; a != nil {
		for _, c := range a.charges {
			if c.object != "" && c.checked.Before(before) {
				c.checked = time.Now()
				return *c, true
			}
		}
	}
	return charge{}, false
}

// forget ends the charge of an upload, if it has one.
func (q *quota) forget(object string) {
	q.mu.Lock()
	defer q.mu.Unlock()
	if c := q.objects[object]; c != nil {
		q.remove(c)
	}
}

// forgetBefore ends the charges of the uploads that were stored before a time.
func (q *quota) forgetBefore(t time.Time) {
	q.mu.Lock()
	defer q.mu.Unlock()
	for _, c := range q.objects {
		if c.stored.Before(t) {
			q.remove(c)
		}
	}
}

// remove ends a charge; q.mu is held.
func (q *quota) remove(c *charge) {
	delete(q.objects, c.object)
	a := q.accounts[c.account]
	a.bytes -= c.bytes
	a.charges = slices.DeleteFunc(a.charges, func(other *charge) bool { return other == c })
	if len(a.charges) == 0 {
		delete(q.accounts, c.account)
	}
}
