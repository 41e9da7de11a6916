package telemetry

import (
	"errors"
	"maps"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// The parts whose failures show that the database takes no writes.
const (
	FlushPart     = "flush"
	HeartbeatPart = "heartbeat"
)

// streakGap is how long a streak lasts after its part should have failed again.
const streakGap = 30 * time.Second

// Streak is a series of failures of one part of the runtime. Times are this host's.
type Streak struct {
	Part        string
	First, Last time.Time
	Count       int
	Failure     Failure // the last one
	Refused     bool    // that was store.ErrNotWritable

	until time.Time
}

// streaks remembers which parts fail, so that operators learn it without a write to the database.
type streaks struct {
	any    atomic.Bool // byPart is not empty; read after each flush
	mu     sync.Mutex
	byPart map[string]Streak
}

// add notes a failure of a part that tries again after in.
func (s *streaks) add(part string, err error, in time.Duration) {
	now, failure, refused := time.Now(), FailureOf(err), errors.Is(err, store.ErrNotWritable)
	s.mu.Lock()
	defer s.mu.Unlock()
	streak := s.byPart[part]
	if !now.Before(streak.until) {
		streak = Streak{Part: part, First: now}
	}
	streak.Last, streak.until, streak.Count, streak.Failure, streak.Refused = now, now.Add(in+streakGap), streak.Count+1, failure, refused
	if s.byPart == nil {
		s.byPart = map[string]Streak{}
	}
	s.byPart[part] = streak
	s.any.Store(true)
}

// end notes that a part has succeeded. A streak of refused flushes goes on, because a flush that changes nothing also succeeds on a full disk.
func (s *streaks) end(part string) {
	if !s.any.Load() {
		return
	}
	s.mu.Lock()
	defer s.mu.Unlock()
	now := time.Now()
	maps.DeleteFunc(s.byPart, func(name string, streak Streak) bool {
		return !now.Before(streak.until) || name == part && (part != FlushPart || !streak.Refused)
	})
	s.any.Store(len(s.byPart) > 0)
}

// Streaks returns the parts that are failing, in the order of their names.
func (e *Emitter) Streaks() (list []Streak) {
	e.streaks.mu.Lock()
	defer e.streaks.mu.Unlock()
	for _, streak := range e.streaks.byPart {
		if time.Now().Before(streak.until) {
			list = append(list, streak)
		}
	}
	slices.SortFunc(list, func(a, b Streak) int { return strings.Compare(a.Part, b.Part) })
	return list
}
