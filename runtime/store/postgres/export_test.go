package postgres

import (
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/actors"
)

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
	s.memory.mu.Lock()
	defer s.memory.mu.Unlock()
	s.memory.instances, s.memory.actors, s.memory.broadcasts = nil, nil, nil
}

// Remembered returns how many instances the store remembers.
func (s *Store) Remembered() int { return len(s.memory.instances) }

// MistakeClock shifts the store's estimate of the database's clock.
func (s *Store) MistakeClock(by time.Duration) { s.memory.reading += by.Microseconds() }

// SuspectAfter sets how long an answer may take before the store asks the server about it.
func (s *Store) SuspectAfter(d time.Duration) { s.silence = d }

// WithLimit calls f while the store has another Config.Limit.
func (s *Store) WithLimit(d time.Duration, f func() error) error {
	defer func(before time.Duration) { s.cfg.Limit = before }(s.cfg.Limit)
	s.cfg.Limit = d
	return f()
}

// SetRecent sets the age up to which a message keeps its actor active. Call it before the store is used.
func SetRecent(s *Store, age time.Duration) { s.recent = age }
