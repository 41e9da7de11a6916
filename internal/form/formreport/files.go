package formreport

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/usererror"
)

const (
	// testEvery is how long the result of a test describes the stores.
	testEvery = 10 * time.Second
	// writeLimit is how long a test may take.
	writeLimit = 5 * time.Second
	// statusWait is how long after the start of a test Status waits for it.
	statusWait = time.Second
)

// FileStore is a store for the files of forms.
type FileStore interface {
	// WriteTestFile stores a small file as a submit does, reads it and deletes it.
	WriteTestFile(ctx context.Context) error
}

// Files tests the file stores of a process, but only when it is asked. At most one test runs, because a store may ignore its context. The zero
// value has no store. It is safe for concurrent use.
type Files struct {
	mu      sync.Mutex
	stores  []FileStore
	forms   []string      // that take files, sorted
	running chan struct{} // is closed when the test ends; nil if none runs
	began   time.Time     // of the latest test

	// Of the tests that have ended.
	ended  time.Time
	err    error     // of the last one
	mended time.Time // when one last passed after one that failed
}

// FilesStatus is the result of a test of the file stores.
type FilesStatus struct {
	Forms   []string `json:"forms,omitempty"`   // that take files
	Pending bool     `json:"pending,omitempty"` // there is no recent result yet
	Failure Cause    `json:"failure,omitzero"`
}

// Failed reports whether a file could not be written.
func (s FilesStatus) Failed() bool { return s.Failure != Cause{} }

// Add adds a store.
func (f *Files) Add(store FileStore) {
	f.mu.Lock()
	defer f.mu.Unlock()
	f.stores = append(f.stores, store)
}

// AddForm records that a form takes files.
func (f *Files) AddForm(name string) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if i, found := slices.BinarySearch(f.forms, name); !found {
		f.forms = slices.Insert(f.forms, i, name)
	}
}

// Status returns the result of a recent test, and starts one if that is due. It waits for at most a second. It returns nil if no form takes files.
func (f *Files) Status(ctx context.Context) *FilesStatus {
	f.mu.Lock()
	unused := len(f.forms) == 0
	f.mu.Unlock()
	if unused {
		return nil
	}
	return f.test(ctx, testEvery, statusWait)
}

// Test writes a file now, and waits for the result. It returns nil if there is no store.
func (f *Files) Test(ctx context.Context) *FilesStatus { return f.test(ctx, 0, writeLimit) }

// test starts a test unless the last result is younger than maxAge, and waits until the test has ended or has run for wait.
func (f *Files) test(ctx context.Context, maxAge, wait time.Duration) *FilesStatus {
	f.mu.Lock()
	if len(f.stores) == 0 {
		f.mu.Unlock()
		return nil
	}
	if f.running == nil && (time.Since(f.ended) >= maxAge || f.err != nil && time.Since(f.ended) >= statusWait) {
		f.running = make(chan struct{})
		f.began = time.Now()
		go f.run(context.WithoutCancel(ctx), f.stores)
	}
	running, until := f.running, f.began.Add(wait)
	f.mu.Unlock()

	if running != nil {
		select {
		case <-running:
		case <-time.After(time.Until(until)):
		case <-ctx.Done():
		}
	}
	return f.status()
}

func (f *Files) run(ctx context.Context, stores []FileStore) {
	ctx, cancel := context.WithTimeout(ctx, writeLimit)
	defer cancel()
	var err error
	for _, store := range stores {
		err = cmp.Or(err, usererror.Checked(store.WriteTestFile(ctx)))
	}

	f.mu.Lock()
	defer f.mu.Unlock()
	f.ended = time.Now()
	if f.err != nil && err == nil {
		f.mended = f.ended
	}
	f.err = err
	close(f.running)
	f.running = nil
}

func (f *Files) status() *FilesStatus {
	f.mu.Lock()
	defer f.mu.Unlock()
	s := &FilesStatus{Forms: slices.Clone(f.forms)}
	switch {
	case f.running != nil && time.Since(f.began) >= writeLimit:
		s.Failure = CauseOf(0, fmt.Errorf("no answer within %s: %w", writeLimit, context.DeadlineExceeded))
	case f.running != nil && time.Since(f.ended) > 2*testEvery:
		s.Pending = true
	case f.err != nil:
		s.Failure = CauseOf(0, f.err)
	}
	return s
}

// mendedFor returns when the stores last began to work again, or zero if the form takes no files.
func (f *Files) mendedFor(form string) time.Time {
	f.mu.Lock()
	defer f.mu.Unlock()
	if !slices.Contains(f.forms, form) {
		return time.Time{}
	}
	return f.mended
}
