package queue

import (
	"fmt"
	"math/rand/v2"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// started is an effect that a claim has started.
type started struct {
	at     int64
	weight int
}

// simulation claims from a queue again and again. It remembers what a database would.
type simulation struct {
	limits     map[string]*Limit
	after      string
	now        int64
	total      untyped.Limit
	partition  untyped.Limit
	inProgress map[string]int
	started    map[string][]started // by partition; "" has all
}

func newSimulation(total, partition untyped.Limit) *simulation {
	return &simulation{
		limits: map[string]*Limit{}, now: 1_000_000_000, total: total, partition: partition, inProgress: map[string]int{}, started: map[string][]started{},
	}
}

// claim claims once, while effects of these weights wait in each partition.
func (s *simulation) claim(slots int, waiting map[string][]int) *store.QueueClaim {
	q := &store.QueueClaim{Total: s.total, PerPartition: s.partition, Slots: slots, After: s.after}
	c := New(q, s.now)
	weights := map[string]int{}
	for _, p := range []string{"/a", "/b", "/c"} {
		if len(waiting[p]) == 0 || p <= s.after {
			continue
		}
		c.Partitions = append(c.Partitions, p)
		c.InProgress[p] = s.inProgress[p]
		for n, weight := range waiting[p] {
			id := fmt.Sprint(p, n)
			weights[id] = weight
			c.Waiting = append(c.Waiting, Waiting{ID: id, Partition: p, Due: int64(n), Weight: weight})
		}
	}
	for _, l := range s.limits {
		c.Limits = append(c.Limits, new(*l))
	}
	ids, changed := c.Start()
	s.after = q.After
	for _, id := range ids {
		p := c.PartitionOf(id)
		s.inProgress[p]++
		for _, of := range []string{"", p} {
			s.started[of] = append(s.started[of], started{s.now, weights[id]})
		}
	}
	for _, l := range changed {
		s.limits[l.Partition] = l
	}
	return q
}

// checkRate compares each period between two starts with what the limit allows in it.
func checkRate(t *testing.T, what string, l untyped.Limit, all []started) {
	t.Helper()
	for i := range all {
		weight := 0
		for _, s := range all[i:] {
			weight += s.weight
			period := time.Duration(s.at-all[i].at) * time.Microsecond
			if most := float64(l.Burst) + float64(l.Rate)*float64(period)/float64(l.Per); float64(weight) > most+0.001 {
				t.Fatalf("%s: weight %d started within %v, the limit allows %.2f", what, weight, period, most)
			}
		}
	}
}

func TestF25_RandomClaimsStayWithinTheRate(t *testing.T) {
	for seed := range uint64(200) {
		random := rand.New(rand.NewPCG(seed, 1))
		limit := func() untyped.Limit {
			return untyped.Limit{Rate: 1 + random.IntN(50), Per: time.Duration(1+random.IntN(3)) * time.Second, Burst: 5 + random.IntN(10)}
		}
		s := newSimulation(limit(), limit())
		for range 300 {
			s.now += random.Int64N(300_000)
			waiting := map[string][]int{}
			for _, p := range []string{"/a", "/b", "/c"} {
				for range random.IntN(6) {
					waiting[p] = append(waiting[p], 1+random.IntN(5))
				}
			}
			if q := s.claim(1+random.IntN(20), waiting); q.Throttled && q.Next <= 0 {
				t.Fatalf("seed %d: effects wait for a rate, and the claim does not say for how long", seed)
			}
		}
		checkRate(t, fmt.Sprintf("seed %d, queue", seed), s.total, s.started[""])
		for _, p := range []string{"/a", "/b", "/c"} {
			checkRate(t, fmt.Sprintf("seed %d, partition %s", seed, p), s.partition, s.started[p])
			if len(s.started[p]) == 0 {
				t.Errorf("seed %d: nothing of partition %s has started", seed, p)
			}
		}
	}
}

// An effect may start exactly when the last claim said so, and not earlier.
func TestNextIsWhenTheNextEffectStarts(t *testing.T) {
	s := newSimulation(untyped.Limit{}, untyped.Limit{Rate: 3, Per: time.Second, Burst: 2})
	waiting := map[string][]int{"/a": {1, 1, 2, 1}}
	for range 20 {
		q := s.claim(1, waiting)
		for q.Next == 0 {
			q = s.claim(1, waiting)
		}
		before := len(s.started[""])
		s.now += q.Next.Microseconds() - 1
		if s.claim(1, waiting); len(s.started[""]) != before {
			t.Fatalf("an effect started a microsecond too early")
		}
		s.now++
		if s.claim(1, waiting); len(s.started[""]) != before+1 {
			t.Fatalf("no effect started in time")
		}
	}
}
