// Package preload answers the lookups of many pages with few reads.
//
// Each page has a [Log] of what its checks have looked up. Before a group of pages is checked again, [Start] begins to read all that, with
// one call for each [Reader]. The checks find those reads in their context, and each waits only for the ones that it needs.
//
// An answer is older than the check that uses it. So it counts only for a second, and while no newer one has reached the page: any other
// lookup of the page, and any later Start, makes it void. A check without a valid answer reads for itself.
package preload

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// MaxKeys limits the keys of one read, and the questions that a Log keeps.
const MaxKeys = 64

// maxAge limits the time between the end of a read and a check that uses it.
const maxAge = time.Second

// Reader is a realtime.Lookup without its types.
type Reader struct {
	// Read returns a value for each key, in their order.
	Read func(ctx context.Context, keys []any) ([]any, error)
}

type question struct {
	reader *Reader
	key    any
}

// Log has the questions of one page. It is safe for concurrent use, and its zero value is empty.
type Log struct {
	mu    sync.Mutex
	asked []question // since the last Start
	reads int        // that have ended for one lookup, or begun in Start
}

type logKey struct{}

// Context returns the context of the page, whose lookups the log records.
func (l *Log) Context(ctx context.Context) context.Context {
	return context.WithValue(ctx, logKey{}, l)
}

// Get returns the value of a key: from the answers in ctx if they are valid, and otherwise from a read of its own.
func (r *Reader) Get(ctx context.Context, key any) (any, error) {
	if log, ok := ctx.Value(logKey{}).(*Log); ok {
		if value, found := log.ask(ctx, question{r, key}); found {
			return value, nil
		}
		defer log.countRead()
	}
	values, err := r.Read(ctx, []any{key})
	if err != nil {
		return nil, err
	}
	return values[0], nil
}

// ask records a question, and returns its answer if ctx has a valid one.
func (l *Log) ask(ctx context.Context, q question) (value any, found bool) {
	var answers *Answers
	if lent, ok := ctx.Value(loanKey{}).(*atomic.Pointer[Answers]); ok {
		answers = lent.Load()
	}
	if answers != nil {
		value, found = answers.await(ctx, q)
	}
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.asked) < MaxKeys && !slices.Contains(l.asked, q) {
		l.asked = append(l.asked, q)
	}
	return value, found && answers.reads == l.reads
}

func (l *Log) countRead() {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.reads++
}

// take returns the questions and forgets them, because the next check records those that it still has.
func (l *Log) take() (asked []question, reads int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	asked, l.asked = l.asked, nil
	l.reads++
	return asked, l.reads
}

// Answers are the reads that Start has begun for one page.
type Answers struct {
	places map[question]place // of all pages of that call
	reads  int                // of the page's log then
}

// batch is one read for many pages.
type batch struct {
	keys []any
	done chan struct{}

	// Valid after done. Both are zero if the read has failed.
	values []any
	expiry time.Time
}

type place struct {
	batch *batch
	index int
}

// Start begins to read what the logs have recorded, and returns the answers for each. It passes each read to run, which must not wait for it.
func Start(logs []*Log, run func(read func(context.Context) error)) []Answers {
	all, places := make([]Answers, len(logs)), make(map[question]place, len(logs))
	open := map[*Reader]*batch{}
	var reads []func(context.Context) error
	for i, log := range logs {
		asked, count := log.take()
		all[i] = Answers{places, count}
		for _, q := range asked {
			if _, isKnown := places[q]; isKnown {
				continue
			}
			b := open[q.reader]
			if b == nil || len(b.keys) == MaxKeys {
				b = &batch{done: make(chan struct{})}
				open[q.reader], reads = b, append(reads, func(ctx context.Context) error { return b.read(ctx, q.reader) })
			}
			places[q], b.keys = place{b, len(b.keys)}, append(b.keys, q.key)
		}
	}
	for _, read := range reads {
		run(read)
	}
	return all
}

func (b *batch) read(ctx context.Context, r *Reader) error {
	defer close(b.done)
	values, err := r.Read(ctx, b.keys)
	if err == nil {
		b.values, b.expiry = values, time.Now().Add(maxAge)
	}
	return err
}

// await returns the answer to a question when its read has ended. It returns false if there is none, or if it is too old.
func (a *Answers) await(ctx context.Context, q question) (value any, found bool) {
	at, found := a.places[q]
	if !found {
		return nil, false
	}
	select {
	case <-at.batch.done:
	default: // ctx.Done costs a timer
		select {
		case <-at.batch.done:
		case <-ctx.Done():
			return nil, false
		}
	}
	if time.Now().After(at.batch.expiry) {
		return nil, false
	}
	return at.batch.values[at.index], true
}

type loanKey struct{}

// Lend returns a context whose lookups find the answers until end is called. The context may live on. a may be nil.
func (a *Answers) Lend(ctx context.Context) (_ context.Context, end func()) {
	if a == nil || len(a.places) == 0 {
		return ctx, func() {}
	}
	lent := new(atomic.Pointer[Answers])
	lent.Store(a)
	return context.WithValue(ctx, loanKey{}, lent), func() { lent.Store(nil) }
}
