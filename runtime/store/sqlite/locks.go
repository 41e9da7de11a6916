package sqlite

import (
	"errors"
	"fmt"
	"os"
	"regexp"
	"sync"
)

// processLock proves that a process is alive. The operating system releases it when the process ends, for whatever reason, and not before.
// It is flock (LockFileEx on Windows) on a separate file beside the database. An fcntl lock on the database file would not do: it is lost
// when the process closes any handle of that file, and SQLite does so all the time.
type processLock interface {
	// release releases the lock. remove also deletes the file.
	release(remove bool) error
}

// liveness is the state of a process according to its lock.
type liveness int

const (
	unknown liveness = iota // the lock cannot be tested, so the heartbeat decides
	alive
	dead
)

var processPattern = regexp.MustCompile(`^[A-Za-z0-9_-]{1,64}$`)

// checkProcess refuses an id that cannot be part of a file name.
func checkProcess(id string) error {
	if !processPattern.MatchString(id) {
		return fmt.Errorf("process id of %d bytes: must be 1 to 64 letters, digits, _ and -", len(id))
	}
	return nil
}

func (s *engine) lockPath(id string) string { return s.path + "." + s.cfg.Prefix + id + ".lock" }

// lock takes a process's lock.
func (s *engine) lock(id string) (processLock, error) {
	if s.path == "" {
		l := s.memoryLock(id)
		if _, taken := memoryLocks.LoadOrStore(l, true); taken {
			return nil, fmt.Errorf("process %s is registered already", id)
		}
		return l, nil
	}
	l, err := lockFile(s.lockPath(id), true)
	if errors.Is(err, errLocked) {
		return nil, fmt.Errorf("process %s is registered already", id)
	}
	return l, err
}

// probe tries the lock of a process that registered with one. If the process is dead, it returns the lock, which the caller
// holds during recovery.
func (s *engine) probe(id string) (liveness, processLock) {
	if s.path == "" {
		l := s.memoryLock(id)
		if _, taken := memoryLocks.LoadOrStore(l, true); taken {
			return alive, nil
		}
		return dead, l
	}
	l, err := lockFile(s.lockPath(id), false)
	switch {
	case err == nil:
		return dead, l
	case errors.Is(err, errLocked):
		return alive, nil
	case errors.Is(err, os.ErrNotExist):
		return dead, noLock{} // removed by another process that began the recovery
	}
	return unknown, nil
}

// errLocked reports that another process holds the lock.
var errLocked = errors.New("the lock is taken")

// memoryLocks holds the process locks of in-memory databases. Their processes all run in this program, so one can only die
// alone by closing its store.
var memoryLocks sync.Map

type memoryLock struct {
	database any // the pool that is shared, or the store
	id       string
}

func (s *engine) memoryLock(id string) memoryLock {
	if s.shared != nil {
		return memoryLock{s.shared, id}
	}
	return memoryLock{s, id}
}

func (l memoryLock) release(bool) error {
	memoryLocks.Delete(l)
	return nil
}

type noLock struct{}

func (noLock) release(bool) error { return nil }

// fileLock is a lock on an open file.
type fileLock struct{ f *os.File }

func (l fileLock) release(remove bool) error {
	gone := remove && os.Remove(l.f.Name()) == nil // before unlocking, so that no other process locks a file that is about to be removed
	err := l.f.Close()
	if remove && !gone {
		os.Remove(l.f.Name()) // Windows keeps a name as long as it is open
	}
	return err
}

// lockFile opens the file and locks it, or returns errLocked. If create is set, it creates a missing file.
func lockFile(path string, create bool) (processLock, error) {
	flags := os.O_RDWR
	if create {
		flags |= os.O_CREATE
	}
	f, err := os.OpenFile(path, flags, 0o600)
	if err != nil {
		return nil, err
	}
	if err := tryLock(f); err != nil {
		f.Close()
		return nil, err
	}
	return fileLock{f}, nil
}
