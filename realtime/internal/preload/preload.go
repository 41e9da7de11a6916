// Package preload answers the lookups of many pages with few reads.
//
// Each page has a [Log] of what its checks have looked up. Before a group of pages is checked again, [Read] reads all that, with one call
// for each [Reader]. The checks then find their answers in the context.
//
// An answer is older than the check that uses it. So it counts only while no newer one has reached the page: any other lookup of the page,
// and any later Read, makes it void. A check without a valid answer reads for itself.
package preload

import (
	"context"
	"slices"
	"sync"
	"sync/atomic"
)

// MaxKeys limits the keys of one read, and the questions that a Log keeps.
const MaxKeys = 64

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
	asked []question // since the last Read
	reads int        // that have ended for one lookup, or begun in Read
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
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.asked) < MaxKeys && !slices.Contains(l.asked, q) {
		l.asked = append(l.asked, q)
	}
	if answers == nil || answers.reads != l.reads {
		return nil, false
	}
	value, found = answers.values[q]
	return value, found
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

// Answers are what Read has found for one page.
type Answers struct {
	values map[question]any // of all pages of the Read
	reads  int              // of the page's log when the Read began
}

// Read reads what the logs have recorded, and returns the answers for each.
func Read(ctx context.Context, logs []*Log) ([]Answers, error) {
	all, values := make([]Answers, len(logs)), map[question]any{}
	keys, seen := map[*Reader][]any{}, map[question]bool{}
	for i, log := range logs {
		asked, reads := log.take()
		all[i] = Answers{values, reads}
		for _, q := range asked {
			if !seen[q] {
				seen[q], keys[q.reader] = true, append(keys[q.reader], q.key)
			}
		}
	}
	for reader, wanted := range keys {
		for part := range slices.Chunk(wanted, MaxKeys) {
			found, err := reader.Read(ctx, part)
			if err != nil {
				return nil, err
			}
			for i, key := range part {
				values[question{reader, key}] = found[i]
			}
		}
	}
	return all, nil
}

type loanKey struct{}

// Lend returns a context whose lookups find the answers until end is called. The context may live on. a may be nil.
func (a *Answers) Lend(ctx context.Context) (_ context.Context, end func()) {
	if a == nil || len(a.values) == 0 {
		return ctx, func() {}
	}
	lent := new(atomic.Pointer[Answers])
	lent.Store(a)
	return context.WithValue(ctx, loanKey{}, lent), func() { lent.Store(nil) }
}
