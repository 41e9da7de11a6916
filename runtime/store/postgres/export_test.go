package postgres

import (
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
)

// WeakCommit is the type of a warning.
type WeakCommit = weakCommit

// Placed returns a text as a store of that schema and prefix sends it.
var Placed = qualify

// Statements are the texts of all statements by name.
var Statements = sources

// Settings returns the statement that every transaction begins with.
func Settings() string { return texts[settings] }

// Declared reports whether a text is one that stores send.
func Declared(text string) bool { return slices.Contains(texts, text) }

// Unwrap returns the transaction that an action is given.
func Unwrap(tx actors.Tx) pgx.Tx { return tx.(transaction).tx }

// Unlearn clears the store's memory, so that the next flush reads its instances.
func (s *Store) Unlearn() {
	s.engine.memory.mu.Lock()
	defer s.engine.memory.mu.Unlock()
	s.engine.memory.instances, s.engine.memory.actors, s.engine.memory.broadcasts = nil, nil, nil
}

// Remembered returns how many instances the store remembers.
func (s *Store) Remembered() int { return len(s.engine.memory.instances) }

// MistakeClock shifts the store's estimate of the database's clock.
func (s *Store) MistakeClock(by time.Duration) { s.engine.memory.reading += by.Microseconds() }

// SuspectAfter sets how long an answer may take before the store asks the server about it.
func (s *Store) SuspectAfter(d time.Duration) { s.engine.silence = d }

// WithLimit calls f while the store has another Config.Limit.
func (s *Store) WithLimit(d time.Duration, f func() error) error {
	defer func(before time.Duration) { s.engine.cfg.Limit = before }(s.engine.cfg.Limit)
	s.engine.cfg.Limit = d
	return f()
}

// SetRecent sets the age up to which a message keeps its actor active. Call it before the store is used.
func SetRecent(s *Store, age time.Duration) { s.engine.recent = age }
