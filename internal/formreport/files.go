package formreport

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"sync"
	"time"
)

const (
	// trustFor is how long a file that was written shows that the store works.
	trustFor = 20 * time.Second
	// retryAfter is how long an error shows that it does not.
	retryAfter = 2 * time.Second
	// writeLimit is how long the test of a store may take.
	writeLimit = 10 * time.Second
)

// FileStore is a store for the files of forms.
type FileStore interface {
	// WriteTestFile stores a small file as a submit does, reads it and deletes it.
	WriteTestFile(ctx context.Context) error
}

// Files tests the file stores of a process, but only when it is asked. The zero value has no store. It is safe for concurrent use.
type Files struct {
	mu     sync.Mutex
	stores []FileStore
	forms  []string      // that take files
	done   chan struct{} // is closed when the running test ends; nil if none runs
	began  time.Time     // of the latest test

	// The result of the latest test that has ended.
	ended        time.Time
	err          error
	failingSince time.Time
}

// FilesStatus is the result of a test of the file stores.
type FilesStatus struct {
	Forms     []string      `json:"forms,omitempty"`   // that take files
	Pending   bool          `json:"pending,omitempty"` // a test runs, so the rest describes an earlier one, or none
	Failed    bool          `json:"failed,omitempty"`
	For       time.Duration `json:"for_ns,omitempty"` // since the first test that failed
	ErrorKind string        `json:"error_kind,omitempty"`
	ErrorText string        `json:"error_text,omitempty"`
}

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

// Test returns the status of the stores, or nil if there is nothing to test. It writes a file if the last result is old and a form takes
// files, or if now is set. It waits for that until ctx ends.
func (f *Files) Test(ctx context.Context, now bool) *FilesStatus {
	done, exists := f.start(ctx, now)
	if !exists {
		return nil
	}
	if done != nil {
		select {
		case <-done:
		case <-ctx.Done():
		}
	}
	return f.status()
}

// start starts a test if one is due. It returns the channel of the running test, or nil, and reports whether there is something to test.
func (f *Files) start(ctx context.Context, now bool) (done <-chan struct{}, exists bool) {
	f.mu.Lock()
	defer f.mu.Unlock()
	if len(f.stores) == 0 || len(f.forms) == 0 && !now {
		return nil, false
	}
	if f.done != nil && time.Since(f.began) > retryAfter { // callers do not wait again for a store that hangs
		return nil, true
	}
	age := time.Since(f.ended)
	if f.done == nil && (now || age >= trustFor || f.err != nil && age >= retryAfter) {
		f.done = make(chan struct{})
		f.began = time.Now()
		go f.run(context.WithoutCancel(ctx), f.stores)
	}
	return f.done, true
}

func (f *Files) run(ctx context.Context, stores []FileStore) {
	ctx, cancel := context.WithTimeout(ctx, writeLimit)
	defer cancel()
	var err error
	for _, store := range stores {
		err = cmp.Or(err, store.WriteTestFile(ctx))
	}

	f.mu.Lock()
	defer f.mu.Unlock()
	if f.err == nil {
		f.failingSince = f.began
	}
	f.err = err
	f.ended = time.Now()
	close(f.done)
	f.done = nil
}

func (f *Files) status() *FilesStatus {
	f.mu.Lock()
	defer f.mu.Unlock()
	s := &FilesStatus{Forms: slices.Clone(f.forms), Pending: f.done != nil}
	err, since := f.err, f.failingSince
	if s.Pending && time.Since(f.began) > writeLimit { // a directory ignores the context
		s.Pending = false
		err, since = fmt.Errorf("no answer within %s: %w", writeLimit, context.DeadlineExceeded), f.began
	}
	if err != nil {
		cause := CauseOf(0, err)
		s.Failed = true
		s.For = time.Since(since)
		s.ErrorKind, s.ErrorText = cause.ErrorKind, cause.ErrorText
	}
	return s
}
