package storetest

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// queuedEffect returns an effect for the queue api.
func queuedEffect(partition string, priority, weight int) store.Effect {
	return store.Effect{
		ID: newID(), Name: "fetch", Queue: "api", Partition: store.PartitionKey(partition), Priority: priority, Weight: weight, MaxAttempts: 3,
	}
}

// stageEffects commits a turn that stages effects, and returns them.
func (w *world) stageEffects(effects ...store.Effect) []store.Effect {
	w.Helper()
	a := w.ask("p", "buyer")
	c := finishing(&a.Turn)
	c.Effects = effects
	want(w, "commit", w.commit(c).Outcome, store.Done)
	return effects
}

// stageMany stages n effects of a partition.
func (w *world) stageMany(partition string, n int) []store.Effect {
	w.Helper()
	var effects []store.Effect
	for range n {
		effects = append(effects, queuedEffect(partition, 0, 1))
	}
	return w.stageEffects(effects...)
}

// api is a claim from the queue with these limits.
func api(total, perPartition untyped.Limit) *store.QueueClaim {
	return &store.QueueClaim{Queue: "api", Total: total, PerPartition: perPartition, Owner: "p", Slots: 16, Lease: lease}
}

// claimQueue claims, and returns the partitions of the effects in the order of their names, such as "a a b". If it begins in the middle of the
// partitions and claims nothing, it claims again.
func (w *world) claimQueue(q *store.QueueClaim) string {
	w.Helper()
	middle := q.After != ""
	w.must(w.ClaimQueue(w.ctx(), q))
	if middle && len(q.Claimed) == 0 && q.After == "" {
		w.must(w.ClaimQueue(w.ctx(), q))
	}
	var partitions []string
	for i := range q.Claimed {
		partitions = append(partitions, strings.TrimPrefix(q.Claimed[i].Partition, "/"))
	}
	slices.Sort(partitions)
	return strings.Join(partitions, " ")
}

var (
	noLimit = untyped.Limit{}
	perHour = untyped.Limit{Rate: 1, Per: time.Hour, Burst: 2} // no test takes so long
)

var queueTests = []test{
	{"F25/no_more_effects_start_than_the_rate_allows", func(w *world) {
		w.stageMany("a", 9)
		q := api(noLimit, perHour)
		want(w, "burst", w.claimQueue(q), "a a")
		want(w, "at once", w.claimQueue(q), "")
		if q.Next <= 0 || q.Next > time.Hour {
			w.Errorf("the next effect may start in %v, want at most an hour", q.Next)
		}
		w.advance(time.Hour)
		want(w, "after an hour", w.claimQueue(q), "a")
		w.advance(24 * time.Hour)
		want(w, "after a pause", w.claimQueue(q), "a a")
	}},
	{"F25/a_heavy_effect_is_not_overtaken", func(w *world) {
		w.stageEffects(queuedEffect("a", 0, 1))
		w.advance(time.Millisecond)
		heavy := queuedEffect("a", 0, 2)
		w.stageEffects(heavy)
		w.advance(time.Millisecond)
		w.stageEffects(queuedEffect("a", 0, 1))
		q := api(noLimit, perHour)
		want(w, "first", w.claimQueue(q), "a")
		first := q.Claimed[0]
		w.flush(&store.Flush{Effects: []*store.EffectOutcome{{ID: first.ID, Instance: first.Instance, Owner: "p", Attempt: 1, Success: true}}})
		want(w, "heavy one", w.claimQueue(q), "")
		w.advance(time.Hour)
		want(w, "heavy one later", w.claimQueue(q), "a")
		want(w, "id", q.Claimed[0].ID, heavy.ID)
	}},
	{"F25/a_clock_that_is_set_back_does_not_stop_the_queue", func(w *world) {
		w.stageMany("a", 4)
		w.advance(24 * 365 * time.Hour)
		q := api(noLimit, perHour)
		want(w, "burst", w.claimQueue(q), "a a")
		w.advance(-24 * 300 * time.Hour)
		w.must(w.ClockSetBack(w.ctx(), w.now().Add(24*300*time.Hour)))
		want(w, "right after", w.claimQueue(q), "")
		w.advance(2 * time.Hour)
		want(w, "later", w.claimQueue(q), "a a")
	}},
	{"F26/no_more_effects_are_in_progress_than_allowed", func(w *world) {
		w.stageMany("a", 4)
		w.stageMany("b", 4)
		q := api(untyped.Limit{Concurrency: 3}, untyped.Limit{Concurrency: 2})
		want(w, "first claim", w.claimQueue(q), "a a b")
		claimed := q.Claimed
		want(w, "all in progress", w.claimQueue(q), "")
		e := claimed[slices.IndexFunc(claimed, func(e store.Effect) bool { return e.Partition == "/b" })]
		w.flush(&store.Flush{Effects: []*store.EffectOutcome{{ID: e.ID, Instance: e.Instance, Owner: "p", Attempt: 1, Success: true}}})
		want(w, "one has ended", w.claimQueue(q), "b")
		w.advance(lease + time.Second)
		want(w, "leases have expired", len(strings.Fields(w.claimQueue(q))), 3)
	}},
	{"F26/a_process_that_was_stopped_does_not_renew_a_place_that_is_taken", func(w *world) {
		w.stageMany("a", 3)
		q := api(untyped.Limit{Concurrency: 1}, noLimit)
		want(w, "first claim", w.claimQueue(q), "a")
		old := q.Claimed[0]
		w.advance(lease + time.Second)
		want(w, "its lease has expired", w.claimQueue(q), "a")
		w.must(w.RenewEffects(w.ctx(), "p", []string{old.ID}, time.Hour))
		e := q.Claimed[0]
		w.flush(&store.Flush{Effects: []*store.EffectOutcome{{ID: e.ID, Instance: e.Instance, Owner: "p", Attempt: 1, Success: true}}})
		want(w, "the second one has ended", w.claimQueue(q), "a")
	}},
	{"F27/an_effect_that_does_not_start_uses_no_limit", func(w *world) {
		w.stageMany("a", 3)
		q := api(perHour, untyped.Limit{Concurrency: 1})
		want(w, "claim", w.claimQueue(q), "a")
		for range 3 {
			want(w, "blocked", w.claimQueue(q), "")
		}
		w.stageMany("b", 1)
		want(w, "another partition", w.claimQueue(q), "b")
	}},
	{"F28/partitions_take_turns", func(w *world) {
		w.stageMany("a", 20)
		w.stageMany("b", 3)
		w.stageMany("c", 1)
		q := api(noLimit, noLimit)
		q.Slots = 4
		want(w, "first claim", w.claimQueue(q), "a a b c")
		want(w, "after", q.After, "/a")
		want(w, "second claim", w.claimQueue(q), "b b")
	}},
	{"F28/partitions_that_come_and_go_take_turns_too", func(w *world) {
		w.stageMany("a", 3)
		gone := w.stageMany("c", 1)[0]
		w.stageMany("e", 3)
		q := api(noLimit, noLimit)
		q.Slots = 3
		want(w, "first claim", w.claimQueue(q), "a c e")
		w.flush(&store.Flush{Effects: []*store.EffectOutcome{{ID: gone.ID, Instance: q.Claimed[0].Instance, Owner: "p", Attempt: 1, Success: true}}})
		for _, partition := range []string{"b", "d", "f"} {
			w.stageMany(partition, 1)
		}
		q.Slots, q.After = 5, ""
		want(w, "second claim", w.claimQueue(q), "a b d e f")
	}},
	{"F28/a_stopped_partition_among_many_delays_no_other", func(w *world) {
		for i := range 70 {
			w.stageMany(fmt.Sprintf("p%02d", i), 1)
			if i < 66 {
				w.must(w.StopPartition(w.ctx(), "api", fmt.Sprintf("/p%02d", i), time.Minute))
			}
		}
		q := api(noLimit, noLimit)
		for range 70 / q.Slots {
			want(w, "stopped partitions", w.claimQueue(q), "")
		}
		want(w, "the others", w.claimQueue(q), "p66 p67 p68 p69")
		want(w, "next claim begins with the first", q.After, "")
	}},
	{"F30/a_stopped_partition_starts_nothing", func(w *world) {
		w.stageMany("a", 1)
		w.stageMany("b", 1)
		w.must(w.StopPartition(w.ctx(), "api", "/a", 90*time.Second))
		w.must(w.StopPartition(w.ctx(), "api", "/a", time.Second)) // does not shorten it
		q := api(noLimit, perHour)
		want(w, "stopped", w.claimQueue(q), "b")
		e := q.Claimed[0]
		w.flush(&store.Flush{Effects: []*store.EffectOutcome{{ID: e.ID, Instance: e.Instance, Owner: "p", Attempt: 1, Success: true}}})
		w.advance(89 * time.Second)
		want(w, "still stopped", w.claimQueue(q), "")
		w.advance(2 * time.Second)
		want(w, "after it", w.claimQueue(q), "a")
	}},
	{"F31/mailboxes_with_high_priority_go_first", func(w *world) {
		e := message("a")
		e.Message.Priority = 1
		w.enqueue(e)
		for _, priority := range []int{0, -1, 1} {
			w.advance(time.Second)
			e := message(fmt.Sprint("priority ", priority))
			e.Message.Priority = priority
			w.enqueue(e)
			w.tell(e.Message.ActorID) // has to wait for the first one, whatever its priority
		}
		var order []string
		for range 4 {
			order = append(order, w.scan("p", 1)[0].ActorID)
		}
		want(w, "order", strings.Join(order, ", "), "priority -1, priority 0, a, priority 1")
		want(w, "due", w.due().Messages.IsZero(), true)
	}},
	{"F31/high_priority_starts_first", func(w *world) {
		low, normal, high := queuedEffect("a", 1, 1), queuedEffect("a", 0, 1), queuedEffect("a", -1, 1)
		w.stageEffects(low)
		w.advance(time.Second)
		w.stageEffects(normal)
		w.advance(time.Second)
		w.stageEffects(high)
		q := api(noLimit, noLimit)
		q.Slots = 1
		for _, e := range []store.Effect{high, normal, low} {
			w.claimQueue(q)
			want(w, "effect", q.Claimed[0].ID, e.ID)
		}
	}},
	{"J6/skipped_effects_use_no_rate_and_hold_up_no_others", func(w *world) {
		foreign := []store.Effect{queuedEffect("a", -1, 1), queuedEffect("a", 0, 1), queuedEffect("a", 0, 1), queuedEffect("b", 0, 1)}
		for i := range foreign {
			foreign[i].Name = "fetch_all"
		}
		w.stageEffects(foreign...)
		w.advance(time.Second)
		own := w.stageMany("a", 1)
		q := api(perHour, noLimit)
		q.Skip, q.Slots = []string{"other", "fetch_all"}, 2
		want(w, "claimed", w.claimQueue(q), "a")
		want(w, "effect", q.Claimed[0].ID, own[0].ID)
		want(w, "claimed next", w.claimQueue(q), "")
		want(w, "claimed by another owner", w.claimQueue(api(perHour, noLimit)), "a")
	}},
	{"F35/limits_that_are_not_needed_are_deleted", func(w *world) {
		w.stageMany("a", 5)
		q := api(noLimit, perHour)
		want(w, "burst", w.claimQueue(q), "a a")
		_, err := w.ForgetLimits(w.ctx(), 100)
		w.must(err)
		want(w, "after a deletion too early", w.claimQueue(q), "")
		w.advance(24 * time.Hour)
		n, err := w.ForgetLimits(w.ctx(), 100)
		w.must(err)
		if n == 0 {
			w.Error("nothing was deleted")
		}
		want(w, "burst again", w.claimQueue(q), "a a")
	}},
	{"D01/lookalike_partitions_have_limits_of_their_own", func(w *world) {
		q := api(noLimit, untyped.Limit{Rate: 1, Per: time.Hour, Burst: 1})
		q.Slots = 2 * len(lookalikes)
		for _, partition := range lookalikes {
			w.stageMany(partition, 2)
		}
		w.claimQueue(q)
		want(w, "claimed", len(q.Claimed), len(lookalikes))
		want(w, "claimed again", w.claimQueue(q), "")
	}},
	{"D02/queue_and_partition_names_do_not_collide", func(w *world) {
		claims := []*store.QueueClaim{}
		for _, name := range [][2]string{{"api", "u/1"}, {"api/u", "1"}, {"api/", "u/1"}} {
			e := queuedEffect(name[1], 0, 1)
			e.Queue = name[0]
			again := e
			again.ID = newID()
			w.stageEffects(e, again)
			q := api(untyped.Limit{Rate: 1, Per: time.Hour, Burst: 1}, noLimit)
			q.Queue = name[0]
			claims = append(claims, q)
		}
		for _, q := range claims {
			w.claimQueue(q)
			want(w, "claimed from "+q.Queue, len(q.Claimed), 1)
		}
	}},
	{"D53/blocked_effects_delay_no_others", func(w *world) {
		for blocked := w.sized("blocked effects", 500, 50_000); blocked > 0; blocked -= 500 {
			w.stageMany("blocked", min(blocked, 500))
		}
		w.must(w.StopPartition(w.ctx(), "api", "/blocked", time.Hour))
		w.advance(time.Minute)
		w.stageMany("free", 3)
		want(w, "claim", w.claimQueue(api(noLimit, noLimit)), "free free free")
	}},
	{"D54/processes_that_claim_at_once_share_the_rate", func(w *world) {
		w.stageMany("a", 100)
		stores := []store.Store{w.Store, w.second(), w.second(), w.second()}
		var mu sync.Mutex
		started := 0
		claim := func() {
			w.together(len(stores), stores, func(_ int, s store.Store) error {
				q := api(noLimit, untyped.Limit{Rate: 1, Per: time.Hour, Burst: 5})
				for range 5 {
					if err := s.ClaimQueue(w.ctx(), q); err != nil {
						return err
					}
					mu.Lock()
					started += len(q.Claimed)
					mu.Unlock()
				}
				return nil
			})
		}
		claim()
		want(w, "first use", started, 5)
		for _, jump := range []time.Duration{-time.Minute, 0} {
			w.advance(jump)
			claim()
			want(w, "after the clock moved", started, 5)
		}
		w.advance(24 * time.Hour)
		claim()
		want(w, "after a day", started, 10)
	}},
	{"G23/an_effect_in_a_queue_is_claimed_completely", func(w *world) {
		staged := w.stageMany("a", 1)[0]
		unlimited, err := w.ClaimEffects(w.ctx(), "p", map[string]int{"fetch": 5, "api": 5}, lease)
		w.must(err)
		want(w, "claimed without the limits", len(unlimited), 0)
		q := api(noLimit, noLimit)
		w.claimQueue(q)
		e := q.Claimed[0]
		want(w, "effect", fmt.Sprint(e.ID, e.Name, e.Queue, e.Type, e.ActorID, e.Attempt, e.MaxAttempts), fmt.Sprint(staged.ID, "fetch", "api", typ, "buyer", 1, 3))
		w.advance(lease + time.Second)
		want(w, "after its lease", w.claimQueue(q), "a")
		want(w, "attempt", q.Claimed[0].Attempt, 2)
	}},
}
