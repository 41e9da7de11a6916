// Package rates counts what a process did during the last hour, in memory.
//
// A [Counter] has a fixed size of 2 KB, and needs no goroutine and no timer: the next event overwrites what is too old. A [Series] is a copy of a
// counter. Series can be encoded as JSON, and those of several processes can be added.
package rates

import (
	"maps"
	"math/bits"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// Kind is what a counter counts.
type Kind string

// The kinds of counters, and what the Name of their Key is.
const (
	Accepted   Kind = "accepted"   // messages that entered a mailbox; no name
	Turns      Kind = "turns"      // attempts at turns, by actor type
	Effects    Kind = "effects"    // attempts at effects, by queue
	Jobs       Kind = "jobs"       // attempts at jobs that have ended, by name
	Renders    Kind = "renders"    // of components for open pages, by actor type and Component
	Reads      Kind = "reads"      // of live queries, by name
	Updates    Kind = "updates"    // writes of new HTML to a page, by route
	Deliveries Kind = "deliveries" // of a commit to all pages that show its actor; no name
	Submits    Kind = "submits"    // by form
)

// Key names a counter. Its texts are names in the program's code, never ids, so the number of keys is limited.
type Key struct {
	Kind      Kind   `json:"kind"`
	Name      string `json:"name,omitempty"`
	Component string `json:"component,omitempty"`
}

// Set has the counters of a process. The zero value is empty. It is safe for concurrent use.
type Set struct {
	adding   sync.Mutex
	counters atomic.Pointer[map[Key]*Counter] // replaced when a key is added, so that a lookup takes no lock
}

func (s *Set) all() map[Key]*Counter {
	if m := s.counters.Load(); m != nil {
		return *m
	}
	return nil
}

// Counter returns the counter of a key, and creates it if necessary.
func (s *Set) Counter(k Key) *Counter {
	if c := s.all()[k]; c != nil {
		return c
	}
	s.adding.Lock()
	defer s.adding.Unlock()
	next := map[Key]*Counter{k: {Key: k}}
	maps.Copy(next, s.all())
	s.counters.Store(&next)
	return next[k]
}

// Series returns copies of the counters that had an event within the last hour, in no particular order.
func (s *Set) Series(now time.Time) (list []Series) {
	for _, c := range s.all() {
		if series := c.series(now); len(series.Minutes) > 0 {
			list = append(list, series)
		}
	}
	return list
}

const (
	// Minutes is for how many minutes events are kept, including the current one.
	Minutes = 60
	// recentSeconds is over how many complete seconds the current rate is measured.
	recentSeconds = 10
	// periodMinutes is how many minutes share a histogram.
	periodMinutes = 10
	// latestEvents is of how many events the exact duration is kept.
	latestEvents = 5
)

// Outcome is how an event ended.
type Outcome struct {
	Took             time.Duration
	Bytes            int
	Rejected, Failed bool
}

// Counter counts events of one kind. It is safe for concurrent use.
type Counter struct {
	Key Key

	mu      sync.Mutex
	seconds [recentSeconds + 1]slot[uint32]
	minutes [Minutes]slot[uint32]
	periods [Minutes / periodMinutes]slot[outcomes]
	latest  [latestEvents]time.Duration // the newest first; zero if there were fewer events
}

// outcomes are the sums of one period.
type outcomes struct {
	rejected, failed uint32
	bytes            int64
	took             [buckets]uint32
}

// slot is an entry of a ring. Its number counts seconds, minutes or periods since 1970.
type slot[T any] struct {
	number uint32
	value  T
}

// use returns the value for a number, after clearing what the slot had for another number.
func use[T any](ring []slot[T], number int64) *T {
	s := &ring[uint32(number)%uint32(len(ring))]
	if s.number != uint32(number) {
		*s = slot[T]{number: uint32(number)}
	}
	return &s.value
}

// read returns the value for a number, or zero.
func read[T any](ring []slot[T], number int64) (value T) {
	if s := &ring[uint32(number)%uint32(len(ring))]; s.number == uint32(number) {
		return s.value
	}
	return value
}

// Add counts n events.
func (c *Counter) Add(now time.Time, n int) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.add(now.Unix(), uint32(n))
}

// End records the outcome of an event that Add has counted.
func (c *Counter) End(now time.Time, o Outcome) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.end(now.Unix(), o)
}

// Observe counts one event and records its outcome.
func (c *Counter) Observe(now time.Time, o Outcome) {
	c.mu.Lock()
	defer c.mu.Unlock()
	c.add(now.Unix(), 1)
	c.end(now.Unix(), o)
}

func (c *Counter) add(second int64, n uint32) {
	*use(c.seconds[:], second) += n
	*use(c.minutes[:], second/60) += n
}

func (c *Counter) end(second int64, o Outcome) {
	copy(c.latest[1:], c.latest[:])
	c.latest[0] = o.Took
	sums := use(c.periods[:], second/60/periodMinutes)
	sums.took[bucketOf(o.Took)]++
	sums.bytes += int64(o.Bytes)
	if o.Rejected {
		sums.rejected++
	}
	if o.Failed {
		sums.failed++
	}
}

func (c *Counter) series(now time.Time) Series {
	second := now.Unix()
	s := Series{Key: c.Key, Minute: second / 60, Minutes: make([]int64, Minutes), Took: make([]int64, buckets)}
	c.mu.Lock()
	defer c.mu.Unlock()
	for age := range int64(recentSeconds) {
		s.Recent += int64(read(c.seconds[:], second-1-age))
	}
	for age := range int64(Minutes) {
		s.Minutes[age] = int64(read(c.minutes[:], s.Minute-age))
	}
	for age := range int64(len(c.periods)) {
		sums := read(c.periods[:], s.Minute/periodMinutes-age)
		s.Rejected += int64(sums.rejected)
		s.Failed += int64(sums.failed)
		s.Bytes += sums.bytes
		for i, n := range sums.took {
			s.Took[i] += int64(n)
		}
	}
	s.Minutes, s.Took = trimZeros(s.Minutes), trimZeros(s.Took)
	s.Latest = slices.Clone(trimZeros(c.latest[:]))
	return s
}

func trimZeros[N ~int64](list []N) []N {
	for len(list) > 0 && list[len(list)-1] == 0 {
		list = list[:len(list)-1]
	}
	return list
}

// A histogram has two buckets for each power of two. They begin at 0, 1, 2, 3, 4, 6, 8, 12, … units. The last one begins at 17 minutes.
const (
	buckets = 54
	unit    = 10 * time.Microsecond
)

// Longest is the longest duration that a histogram can tell from longer ones.
const Longest = 16 * time.Minute

func bucketOf(d time.Duration) int {
	units := uint64(max(d, 0) / unit)
	shift := max(bits.Len64(units)-2, 0)
	return min(2*shift+int(units>>shift), buckets-1)
}

// bucketStart returns the shortest duration in a bucket.
func bucketStart(i int) time.Duration {
	shift := max(i/2-1, 0)
	return time.Duration(i-2*shift) << shift * unit
}
