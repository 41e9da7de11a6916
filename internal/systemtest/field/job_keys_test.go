package field

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"log/slog"
	"math/rand/v2"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/runtime"
)

// reindexing is the input of a job: the number of its call, how long an attempt takes, and how the first one ends.
type reindexing struct {
	Call  int
	Takes time.Duration
	First string
}

var reindex = actors.Job[reindexing]("reindex")

// performReindexing prints when an attempt starts and ends.
func performReindexing(_ context.Context, job actors.JobCall[reindexing]) error {
	fmt.Println("start", job.In.Call, time.Now().UnixNano())
	time.Sleep(job.In.Takes)
	end := "done"
	if job.Attempt == 1 {
		end = job.In.First
	}
	fmt.Println(end, job.In.Call, time.Now().UnixNano())
	return map[string]error{"failed": errors.New("busy"), "given_up": actors.Permanent(errors.New("broken"))}[end]
}

// reindexConfig has leases that outlast the test, so that a busy machine loses none.
func reindexConfig() runtime.Config {
	cfg := fastConfig(nil)
	cfg.Jobs = []actors.JobExecutor{reindex.By(performReindexing)}
	cfg.Lease, cfg.Stale, cfg.EffectWorkers, cfg.Attempts = time.Hour, time.Hour, 3, 100
	cfg.Logger = slog.New(slog.DiscardHandler)
	cfg.Policy.Administer = func(context.Context, actors.AdminRequest) error { return nil }
	return cfg
}

// runReindexer prints the id of its process, and performs jobs until it is killed.
func runReindexer(d *database, address string) error {
	ctx := context.Background()
	s, err := d.open(ctx, address)
	if err != nil {
		return err
	}
	rt, err := runtime.Open(ctx, s, reindexConfig())
	if err != nil {
		return err
	}
	fmt.Println(rt.ProcessID())
	return rt.Run(ctx)
}

// reindexer is a process that runs runReindexer.
type reindexer struct {
	*child
	id       string
	attempts chan []keyAttempt // gets all of them once the process has ended
}

// keyAttempt is an attempt as its process has printed it.
type keyAttempt struct {
	call     int
	from, to int64
	end      string
}

func startReindexer(t *testing.T, b *base) *reindexer {
	c := b.process(t, "reindex")
	p := &reindexer{c, c.readLine(), make(chan []keyAttempt, 1)}
	go func() {
		var list []keyAttempt
		latest := map[int]int{}
		for {
			var event string
			var call int
			var at int64
			if _, err := fmt.Sscan(p.readLine(), &event, &call, &at); err != nil {
				p.attempts <- list
				return
			}
			if event == "start" {
				latest[call] = len(list)
				list = append(list, keyAttempt{call: call, from: at, end: "killed"})
			} else {
				list[latest[call]].to, list[latest[call]].end = at, event
			}
		}
	}()
	return p
}

// kill ends the process and returns its attempts.
func (p *reindexer) kill(t *testing.T) []keyAttempt {
	at := time.Now().UnixNano()
	if err := p.Process.Kill(); err != nil {
		t.Fatal(err)
	}
	list := <-p.attempts
	for n := range list {
		list[n].to = cmp.Or(list[n].to, at)
	}
	return list
}

// keepPruningKeys deletes the actors of keys as soon as they have no job, until the test ends. It counts them.
func keepPruningKeys(t *testing.T, db store.Store) *atomic.Int64 {
	ctx, cfg := context.Background(), reindexConfig()
	cfg.AskTimeout = time.Millisecond // the age must be above it
	unused := runtime.PruneOptions{What: runtime.PruneActors, Type: "job:reindex", Age: 2 * time.Millisecond, Execute: true}
	rt := must(runtime.Open(ctx, db, cfg))
	var deleted atomic.Int64
	var wg sync.WaitGroup
	wg.Go(func() {
		defer func() { _ = rt.Close() }()
		for ; t.Context().Err() == nil; time.Sleep(50 * time.Millisecond) {
			pruned, err := rt.Admin().Prune(ctx, unused)
			if err != nil && !errors.Is(err, store.ErrTransient) {
				t.Errorf("prune: %v", err)
			}
			deleted.Add(int64(pruned.Count))
		}
	})
	t.Cleanup(wg.Wait)
	return &deleted
}

// keyCall is a call of Replace or Cancel, and what follows for its job from the calls after it.
type keyCall struct {
	key     string
	due     time.Time // zero for Cancel
	removed bool      // the next call was committed before due
	last    bool      // there was no next call until all work had ended
}

// J8: two processes perform jobs that are replaced and cancelled at random. Attempts fail, processes are killed, an operator retries what was
// given up, and actors are deleted as soon as they may be.
func TestJ8_RandomCallsForKeysWithFailuresAndKills(t *testing.T) {
	onEach(t, func(t *testing.T, b *base) {
		t.Parallel() // it mostly waits
		const keys, callsPerRound = 10, 60
		ctx, db, random := t.Context(), b.store(t), rand.New(rand.NewPCG(seedtest.Seed(t), 0))
		rt := must(runtime.Open(ctx, db, reindexConfig()))
		defer func() { _ = rt.Close() }()
		deleted := keepPruningKeys(t, db)
		upTo := func(ms int) time.Duration { return time.Duration(random.IntN(ms)) * time.Millisecond }
		var calls []*keyCall
		var attempts []keyAttempt
		latest, workers, dead := map[string]*keyCall{}, []*reindexer{startReindexer(t, b), startReindexer(t, b)}, ""
		// declareDead has the last killed process recovered without the usual wait. It is repeated, because the server may still be ending
		// that process's transactions. A recovery leaves their rows to the lease, which does not expire here.
		declareDead := func() {
			b.exec(t, "UPDATE lockstep_processes SET beat_at = 1, state = 'running', stopped_at = NULL WHERE id = '"+dead+"'")
		}
		call := func(key string, cancel bool) {
			c := &keyCall{key: key}
			send := func(ctx context.Context) error { return reindex.Cancel(ctx, rt, key) }
			if !cancel {
				in := reindexing{len(calls), upTo(200), []string{"done", "done", "done", "failed", "given_up"}[random.IntN(5)]}
				c.due = must(db.Now(ctx)).Add(upTo(600) - 300*time.Millisecond)
				send = func(ctx context.Context) error {
					return reindex.Enqueue(ctx, rt, in, actors.Replace(key), actors.Available(actors.At(c.due)))
				}
			}
			var err error
			if random.IntN(3) > 0 {
				err = send(ctx)
			} else {
				_, err = rt.WriteRows(ctx, store.RowsWrite{Write: func(ctx context.Context, _ any, _ actors.Tx) (json.RawMessage, error) {
					return json.RawMessage("{}"), send(ctx)
				}})
			}
			if err != nil {
				t.Fatal(err)
			}
			if before := latest[key]; before != nil {
				before.removed = must(db.Now(ctx)).Before(before.due)
			}
			latest[key], calls = c, append(calls, c)
		}
		drain := func() {
			b.repeatUntilDrained(t, time.Minute, declareDead)
			for _, c := range latest {
				c.last = true
			}
		}
		retried := 0
		for range size(t, "rounds, each with a kill", 2, 30) {
			killAt := random.IntN(callsPerRound)
			for n := range callsPerRound {
				call(fmt.Sprint("user:", random.IntN(keys)), random.IntN(5) == 0)
				time.Sleep(upTo(40))
				if random.IntN(10) == 0 {
					retried += len(must(rt.Admin().RetryEffects(ctx, runtime.EffectSelection{})))
				}
				if n == killAt {
					w := random.IntN(len(workers))
					attempts, dead = append(attempts, workers[w].kill(t)...), workers[w].id
					declareDead()
					workers[w] = startReindexer(t, b)
				}
			}
			drain()
		}
		for key := range latest { // removes those that were given up
			call(key, true)
		}
		drain()
		eventually(t, "nothing is left", time.Minute, func() bool {
			return b.number(t, `SELECT (SELECT count(*) FROM lockstep_instances) + (SELECT count(*) FROM lockstep_messages) +
				(SELECT count(*) FROM lockstep_effects) + (SELECT count(*) FROM lockstep_reminders) + (SELECT count(*) FROM lockstep_dead_letters)`) == 0
		})
		t.Logf("%d actors were deleted, and an operator retried %d jobs", deleted.Load(), retried)
		checkKeyAttempts(t, calls, slices.Concat(attempts, workers[0].kill(t), workers[1].kill(t)))
	})
}

func checkKeyAttempts(t *testing.T, calls []*keyCall, attempts []keyAttempt) {
	slices.SortFunc(attempts, func(a, b keyAttempt) int { return cmp.Compare(a.from, b.from) })
	latest, ended, counts := map[string]keyAttempt{}, map[int]bool{}, map[string]int{}
	for _, a := range attempts {
		c := calls[a.call]
		switch before := latest[c.key]; {
		case a.from < before.to:
			t.Errorf("%s: the attempts %+v and %+v overlap", c.key, before, a)
		case a.call < before.call:
			t.Errorf("%s: the job of call %d ran after that of call %d", c.key, a.call, before.call)
		case c.removed:
			t.Errorf("%s: the job of call %d started, although it was replaced or cancelled before its time", c.key, a.call)
		}
		latest[c.key] = a
		ended[a.call] = ended[a.call] || a.end == "done" || a.end == "given_up"
		counts[a.end]++
	}
	for n, c := range calls {
		if c.removed {
			counts["removed in time"]++
		}
		if c.last && !c.due.IsZero() {
			counts["last of their key"]++
			if !ended[n] {
				t.Errorf("%s: the job of the last call, %d, has not run to its end", c.key, n)
			}
		}
	}
	t.Logf("%d calls, %d attempts: %v", len(calls), len(attempts), counts)
}
