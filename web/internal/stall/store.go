package stall

import (
	"context"
	"io"
	"io/fs"
	"log/slog"
	"sync"
	"sync/atomic"
	"time"
)

// FileStore is files.Store, whose package imports this one.
type FileStore interface {
	Put(ctx context.Context, name string, content io.Reader) error
	Copy(ctx context.Context, from, to string) error
	Open(ctx context.Context, name string) (io.ReadSeekCloser, error)
	List(ctx context.Context, folder string) ([]string, error)
	Delete(ctx context.Context, name string) error
	Sweep(ctx context.Context, folder string, before time.Time) error
}

// Store has the methods of a FileStore with a limit on the time without progress. The error for that limit wraps context.DeadlineExceeded,
// and a panic of the store is an *actors.Panicked. It is safe for concurrent use.
type Store struct {
	files FileStore
	log   *slog.Logger
	hangs atomic.Bool
}

// New returns a Store. It logs only the waits that end with context.Canceled.
func New(files FileStore, log *slog.Logger) *Store { return &Store{files: files, log: log} }

type loggerKey struct{}

// WithLogger returns a context for the functions of package files, which have no parameter for a logger.
func WithLogger(ctx context.Context, log *slog.Logger) context.Context {
	return context.WithValue(ctx, loggerKey{}, log)
}

// Logger returns the logger of WithLogger, or the default one.
func Logger(ctx context.Context) *slog.Logger {
	if log, ok := ctx.Value(loggerKey{}).(*slog.Logger); ok {
		return log
	}
	return slog.Default()
}

// Hangs reports whether a call was given up, and the store has answered none since.
func (s *Store) Hangs() bool { return s.hangs.Load() }

// exec is run for a call without a value.
func (s *Store) exec(ctx context.Context, c *call, do func(context.Context) error) error {
	_, err := run(ctx, s, c, func(ctx context.Context) (struct{}, error) { return struct{}{}, do(ctx) })
	return err
}

// Put stores content, which has fewer than most bytes. The store cannot read it after Put has returned.
func (s *Store) Put(ctx context.Context, name string, content io.Reader, most int64) error {
	c := &call{operation: "put", allowed: limit, late: s.deleteLate(ctx, name)}
	lent := &upload{content: content, call: c}
	defer lent.close()
	return s.exec(ctx, c, func(ctx context.Context) error { return s.files.Put(ctx, name, io.LimitReader(lent, most)) })
}

// upload is the content of a Put. Each read is progress.
type upload struct {
	call *call

	mu      sync.Mutex
	content io.Reader // nil after the call
	size    int64
}

func (u *upload) Read(p []byte) (int, error) {
	u.mu.Lock()
	defer u.mu.Unlock()
	if u.content == nil {
		return 0, fs.ErrClosed
	}
	u.call.pause()
	n, err := u.content.Read(p)
	u.size += int64(n)
	allowed := allowedFor(u.size)
	if err == nil {
		allowed = min(allowed, streamLimit)
	}
	u.call.resume(allowed)
	return n, err
}

// close waits for a read that has begun, because a handler must not return while its body is read.
func (u *upload) close() {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.content = nil
}

// Copy copies an object that has size bytes.
func (s *Store) Copy(ctx context.Context, from, to string, size int64) error {
	c := &call{operation: "copy", allowed: allowedFor(size), late: s.deleteLate(ctx, to)}
	return s.exec(ctx, c, func(ctx context.Context) error { return s.files.Copy(ctx, from, to) })
}

// deleteLate returns a function that deletes an object which the store has made after its caller got an error.
func (s *Store) deleteLate(ctx context.Context, name string) func(error) {
	return func(err error) {
		if err == nil {
			s.CleanUp(context.WithoutCancel(ctx), name)
		}
	}
}

// CleanUp deletes an object that is not needed, and logs a failure.
func (s *Store) CleanUp(ctx context.Context, name string) {
	if err := s.Delete(ctx, name); err != nil {
		s.log.Warn("a file that is not needed could not be deleted", "error", err)
	}
}

// List returns the names of the objects in a folder.
func (s *Store) List(ctx context.Context, folder string) ([]string, error) {
	return run(ctx, s, &call{operation: "list", allowed: limit}, func(ctx context.Context) ([]string, error) { return s.files.List(ctx, folder) })
}

// Delete deletes an object.
func (s *Store) Delete(ctx context.Context, name string) error {
	return s.exec(ctx, &call{operation: "delete", allowed: limit}, func(ctx context.Context) error { return s.files.Delete(ctx, name) })
}

// Sweep deletes the objects of a folder that were written before a time.
func (s *Store) Sweep(ctx context.Context, folder string, before time.Time) error {
	return s.exec(ctx, &call{operation: "sweep", allowed: sweepLimit}, func(ctx context.Context) error { return s.files.Sweep(ctx, folder, before) })
}
