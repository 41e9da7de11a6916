// Package uploads leads a file from a request into the file store: it checks the limits of a field, stores the file as unused, seals
// a handle for it, and keeps it for a submit. The comment of package files describes the layout of the store.
package uploads

import (
	"cmp"
	"context"
	"crypto/hmac"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"errors"
	"fmt"
	"io"
	"io/fs"
	"log/slog"
	"path"
	"slices"
	"time"

	"github.com/gorilla/securecookie"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/internal/stall"
)

const (
	unused      = "lockstep-unused" // the folder of uploads
	cleanupWait = 10 * time.Second  // for each answer of the store that is needed to leave nothing behind
)

// ErrTooLarge means that a file is larger than its field allows.
var ErrTooLarge = errors.New("the file is too large")

// ReadError is an error of the request, and not of the store.
type ReadError struct{ Err error }

func (e *ReadError) Error() string { return "read file: " + e.Err.Error() }
func (e *ReadError) Unwrap() error { return e.Err }

// Upload is a file that is stored as unused. Its File has no Key yet, since that depends on the submit.
type Upload struct {
	File   actors.File `json:"f"`
	Object string      `json:"o"`
	Handle string      `json:"-"`
}

// Manager manages the uploads in a store. It is safe for concurrent use.
type Manager struct {
	store  *stall.Store
	age    time.Duration
	codecs []securecookie.Codec
	log    *slog.Logger
	quota  quota
}

// New returns a Manager whose uploads and handles last for age. The first key seals, and all of them open.
func New(store files.Store, keys [][]byte, age time.Duration, log *slog.Logger) *Manager {
	m := &Manager{store: stall.New(store, log), age: age, log: log}
	for _, key := range keys {
		derive := func(purpose string) []byte {
			mac := hmac.New(sha256.New, key)
			mac.Write([]byte("lockstep file handle " + purpose))
			return mac.Sum(nil)
		}
		codec := securecookie.New(derive("signature"), derive("encryption"))
		m.codecs = append(m.codecs, codec.SetSerializer(securecookie.JSONEncoder{}).MaxAge(max(1, int(age.Seconds()))).MaxLength(8192))
	}
	return m
}

// Put stores a file that has a Name and a Type. Its handle opens only for the same owner. Put stops reading after limit bytes. If it
// fails, nothing is stored, and the error is ErrTooLarge, a *ReadError, or one of the store.
func (m *Manager) Put(ctx context.Context, owner string, f actors.File, content io.Reader, limit int64) (Upload, error) {
	u := Upload{File: f, Object: unused + "/" + rand.Text()}
	hash := sha256.New()
	source := &limited{content: io.TeeReader(content, hash), limit: limit}
	err := m.store.Put(ctx, u.Object, source, limit+2) // only shows the limit: source fails before it is reached
	if source.err != nil && source.err != io.EOF {
		return Upload{}, source.err
	}
	if err != nil {
		m.delete(ctx, u.Object) // the store may have made it without an answer
		return Upload{}, fmt.Errorf("store file: %w", err)
	}
	u.File.Size, u.File.Digest = source.size, hex.EncodeToString(hash.Sum(nil))
	u.Handle, err = m.codecs[0].Encode(owner, u)
	return u, err
}

// limited reads a file up to a limit, and remembers why it has ended.
type limited struct {
	content     io.Reader
	size, limit int64
	err         error
}

// Read fills p, because a multipart reader returns small pieces.
func (l *limited) Read(p []byte) (n int, _ error) {
	p = p[:min(int64(len(p)), l.limit+1-l.size)]
	for n < len(p) && l.err == nil {
		read, err := l.content.Read(p[n:])
		n, l.size = n+read, l.size+int64(read)
		switch {
		case l.size > l.limit:
			l.err = ErrTooLarge
		case err == io.EOF:
			l.err = err
		case err != nil:
			l.err = &ReadError{err}
		}
	}
	return n, l.err
}

// Open returns the upload of a handle, and reports whether the handle was made for owner and has not expired.
func (m *Manager) Open(owner, handle string) (u Upload, ok bool) {
	err := securecookie.DecodeMulti(owner, handle, &u, m.codecs...)
	u.Handle = handle
	return u, err == nil
}

// IsUnused reports whether the store still has an upload as unused.
func (m *Manager) IsUnused(ctx context.Context, u Upload) (bool, error) {
	content, err := m.store.Open(ctx, u.Object)
	if errors.Is(err, fs.ErrNotExist) {
		return false, nil
	} else if err != nil {
		return false, fmt.Errorf("look for an upload: %w", err)
	}
	_ = content.Close()
	return true, nil
}

// Discard deletes an upload. It does not affect what a submit has kept.
func (m *Manager) Discard(ctx context.Context, u Upload) {
	m.delete(ctx, u.Object)
	m.quota.forget(u.Object)
}

// Keep copies an upload into the folder of its File.Key, where nothing sweeps it. It returns the name of the copy, which belongs
// to one try of a submit. The error wraps fs.ErrNotExist if the file is gone.
func (m *Manager) Keep(ctx context.Context, u Upload) (string, error) {
	own := fmt.Sprintf("%s/%016x-%s", u.File.Key, time.Now().UnixNano(), rand.Text())
	err := m.copy(ctx, u.Object, own, u.File.Size)
	for tries := 0; errors.Is(err, fs.ErrNotExist) && tries < 5; tries++ { // an earlier try of the same submit may have been accepted
		copies, failure := m.store.List(ctx, u.File.Key)
		if failure != nil {
			return "", fmt.Errorf("keep file: %w", failure)
		}
		if len(copies) == 0 {
			break
		}
		err = m.copy(ctx, slices.Max(copies), own, u.File.Size)
	}
	if err != nil {
		m.delete(ctx, own) // the store may have made it without an answer
		return "", fmt.Errorf("keep file: %w", err)
	}
	return own, nil
}

// copy copies an object. If ctx ends meanwhile, it fails, but first waits a while for the store's answer. A server completes a copy
// whose request was cancelled, and could do that after the caller has deleted it.
func (m *Manager) copy(ctx context.Context, from, to string, size int64) error {
	if err := ctx.Err(); err != nil {
		return err
	}
	longer, cancel := context.WithCancel(context.WithoutCancel(ctx))
	defer cancel()
	stop := context.AfterFunc(ctx, func() { time.AfterFunc(cleanupWait, cancel) })
	defer stop()
	err := m.store.Copy(longer, from, to, size)
	return cmp.Or(ctx.Err(), err)
}

// Release deletes the copy of a try that has certainly not committed. Other tries of the same submit have their own copies.
func (m *Manager) Release(ctx context.Context, own string) { m.delete(ctx, own) }

// Settle is called instead of Release if the try may have committed. Its copy stays, so it deletes the copies that sort before it.
// The last copy that was settled is therefore never deleted, in whatever order tries end.
func (m *Manager) Settle(ctx context.Context, own string) {
	m.cleanUp(ctx, func(ctx context.Context) {
		copies, err := m.store.List(ctx, path.Dir(own))
		if err != nil { // a second copy only takes space
			m.log.Warn("earlier copies of a file could not be listed", "error", err)
		}
		if !slices.Contains(copies, own) {
			return
		}
		for _, name := range copies {
			if name < own {
				m.delete(ctx, name)
			}
		}
	})
}

// delete deletes an object, also if the visitor has left.
func (m *Manager) delete(ctx context.Context, name string) {
	m.cleanUp(ctx, func(ctx context.Context) { m.store.CleanUp(ctx, name) })
}

// cleanUp gives work cleanupWait, also after the end of ctx. It does not wait while the store hangs, or a request would wait again for each of its files.
func (m *Manager) cleanUp(ctx context.Context, work func(context.Context)) {
	limited := func() {
		ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), cleanupWait)
		defer cancel()
		work(ctx)
	}
	if m.store.Hangs() {
		go limited()
		return
	}
	limited()
}

// Run deletes old uploads until ctx ends. Any number of processes can do that at the same time. If it deletes an upload
// just before a submit keeps it, that submit is refused.
func (m *Manager) Run(ctx context.Context) error {
	tick := time.NewTicker(min(max(m.age/4, time.Second), time.Hour))
	defer tick.Stop()
	for {
		m.quota.forgetBefore(time.Now().Add(-m.age))
		if err := m.store.Sweep(ctx, unused, time.Now().Add(-m.age)); err != nil && ctx.Err() == nil {
			m.log.Warn("unused uploads could not be deleted", "error", err)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}
