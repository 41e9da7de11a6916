package runtime_test

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// leaveInQueue runs a build without workers for a queue while enqueue fills that queue.
func leaveInQueue(t *testing.T, db store.Store, cfg runtime.Config, queue string, enqueue func(*process)) {
	t.Helper()
	cfg.QueueWorkers = map[string]int{queue: -1}
	p := start(t, db, cfg)
	enqueue(p)
	pass(2 * time.Second)
	if err := p.end(); err != nil {
		t.Fatal(err)
	}
}

func TestJ6_JobsThatNoProcessKnowsDoNotUseTheRateOfTheirQueue(t *testing.T) {
	inTime(t, func(t *testing.T) {
		queue, db := actors.Queue("outgoing", actors.QueueConfig{Total: actors.Limit{Rate: 1, Per: 2 * time.Second}}), openStore(t)
		removed, kept := defineMails(), mails{actors.Job[string]("text"), &record{}}
		removed.UseQueue(queue)
		kept.UseQueue(queue)
		leaveInQueue(t, db, removed.config(nil), "outgoing", func(p *process) {
			for n := range 20 {
				removed.enqueue(t, p, fmt.Sprint(n), actors.HighPriority())
				removed.enqueue(t, p, fmt.Sprint(n))
			}
		})
		rt := start(t, db, kept.config(nil))
		kept.enqueue(t, rt, "a")
		kept.enqueue(t, rt, "b")
		pass(15 * time.Second)
		kept.expect(t, "behind 40 jobs of another build", "a", "b")
	})
}

func TestEffectThatABuildHasRemovedFromASharedQueueIsGivenUp(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		queue, db := actors.Queue("outgoing", actors.QueueConfig{}), openStore(t)
		var fax *actors.EffectType[pad, string, actors.None]
		p := definePads(func(turn *actors.Turn[pad], _ *pad, line string) error {
			fax.Emit(turn, line)
			return nil
		})
		fax = actors.Effect[string, actors.None](p.Type, "fax")
		fax.UseQueue(queue)
		fax.MaxAttempts(2)
		cfg := patient(p)
		cfg.Effects = []actors.Executor{fax.By(func(context.Context, actors.EffectCall[string]) (actors.None, error) { return actors.None{}, nil })}
		leaveInQueue(t, db, cfg, "outgoing", func(old *process) { p.ask(t, old.Runtime, "a", "hello") })

		m := defineMails()
		m.UseQueue(queue)
		admin := start(t, db, m.config(nil)).Admin()
		pass(time.Minute)
		failed, err := admin.FailedEffects(t.Context(), runtime.EffectSelection{Details: true})
		if err != nil || len(failed) != 1 || !strings.Contains(failed[0].ErrorText, "no executor") {
			t.Errorf("these effects were given up: %+v, %v, want one without an executor", failed, err)
		}
	})
}

func TestJobsInAQueueThatWasRenamedAreAProblem(t *testing.T) {
	inTime(t, func(t *testing.T) {
		before, after, db := defineMails(), defineMails(), openStore(t)
		before.UseQueue(actors.Queue("outgoing", actors.QueueConfig{}))
		after.UseQueue(actors.Queue("mail_service", actors.QueueConfig{}))
		leaveInQueue(t, db, rarePolling(before.config(nil)), "outgoing", func(p *process) { before.enqueue(t, p, "a") })
		admin := start(t, db, rarePolling(after.config(nil))).Admin()
		pass(2 * time.Minute)
		problems, err := admin.Problems(t.Context())
		if err != nil || !slices.ContainsFunc(problems, func(p runtime.Problem) bool {
			return p.Kind == runtime.ProblemLateEffects && p.Name == "outgoing" && strings.Contains(p.Detail, "has no queue of that name")
		}) {
			t.Errorf("problems: %+v, %v, want one that names the old queue and the cause", problems, err)
		}
	})
}
