package runtime_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
)

// dueWork stores work that leads to these messages, while no process runs.
type dueWork func(t *testing.T, db store.Store, messages []store.Message)

func flushNow(t *testing.T, db store.Store, f *store.Flush) {
	t.Helper()
	if err := db.Flush(t.Context(), f); err != nil {
		t.Fatal(err)
	}
}

func dueAsMessages(t *testing.T, db store.Store, messages []store.Message) {
	f := &store.Flush{}
	for _, m := range messages {
		f.Enqueues = append(f.Enqueues, &store.Enqueue{Message: m})
	}
	flushNow(t, db, f)
}

// emptyTurns claims the messages, and returns commits of their turns that change nothing.
func emptyTurns(t *testing.T, db store.Store, messages ...store.Message) (commits []*store.Commit) {
	f := &store.Flush{}
	for _, m := range messages {
		f.Enqueues = append(f.Enqueues, &store.Enqueue{Message: m, Claim: &store.Claim{Owner: "earlier", Token: ids.New(), Lease: time.Hour}})
	}
	flushNow(t, db, f)
	for _, e := range f.Enqueues {
		commits = append(commits, &store.Commit{
			Fence: e.Claimed.Fence, Message: e.Claimed.ID, Sequence: e.Claimed.Sequence, Status: store.Completed, State: json.RawMessage(`{}`), Version: 1,
		})
	}
	return commits
}

func dueAsReminders(t *testing.T, db store.Store, messages []store.Message) {
	commits := emptyTurns(t, db, messages...)
	for n, m := range messages {
		commits[n].Reminders = []store.Reminder{{Operation: m.Operation, Arguments: m.Arguments, When: actors.In(time.Millisecond)}}
	}
	flushNow(t, db, &store.Flush{Commits: commits})
}

func dueAsSends(t *testing.T, db store.Store, messages []store.Message) {
	commits := emptyTurns(t, db, messageToNewActor("pad", "write"))
	for _, m := range messages {
		commits[0].Sends = append(commits[0].Sends, store.Send{ID: m.ID, To: store.Key{Type: m.Type, ID: m.ActorID}, Message: m})
	}
	flushNow(t, db, &store.Flush{Commits: commits})
}

func messageToNewActor(typ, operation string) store.Message {
	return store.Message{
		ID: ids.New(), Type: typ, ActorID: ids.New(), Operation: operation, Arguments: json.RawMessage(`"x"`), Origin: store.FromClient, MaxAttempts: 3,
	}
}

// An actor and a job become due behind a backlog of jobs. The test counts how many of those take the same step before them.
func TestJ2_OtherWorkPassesJobsThatAreDueTogether(t *testing.T) {
	const turn, reminder, send = "turn.completed", "reminder.fired", "send.delivered"
	for name, c := range map[string]struct {
		store                dueWork
		step                 runtime.EventName
		jobs, names, workers int
		mostAhead            int
	}{
		"one worker":  {dueAsMessages, turn, 20, 1, 1, 3},
		"three names": {dueAsMessages, turn, 30, 3, 1, 8},
		"reminders":   {dueAsReminders, reminder, 150, 1, 0, 101},
		"sends":       {dueAsSends, send, 250, 1, 0, 201},
	} {
		t.Run(name, func(t *testing.T) {
			inTimeOn(t, inSQLite, func(t *testing.T) {
				m, db := defineMails(), openStore(t)
				var steps, done record
				cfg := m.config(nil, definePads(nil))
				cfg.Workers = c.workers
				cfg.Events = func(_ context.Context, e runtime.Event) {
					if e.Name == c.step {
						steps.add(e.Type)
					}
				}
				for n := range c.names {
					cfg.Jobs = append(cfg.Jobs, actors.Job[string](fmt.Sprint("bulk", n)).By(func(_ context.Context, job actors.JobCall[string]) error {
						done.add(job.ID)
						return nil
					}))
				}
				var backlog []store.Message
				for n := range c.jobs {
					backlog = append(backlog, messageToNewActor(fmt.Sprint("job:bulk", n%c.names), "run"))
				}
				c.store(t, db, backlog)
				pass(time.Second)
				c.store(t, db, []store.Message{messageToNewActor("pad", "write"), messageToNewActor("job:mail", "run")})
				pass(time.Second)
				start(t, db, cfg)
				eventually(t, "all jobs are done", func() bool { return len(done.all()) == c.jobs && len(m.sent.all()) == 1 })
				settle()
				for _, typ := range []string{"pad", "job:mail"} {
					if ahead := slices.Index(steps.all(), typ); ahead < 0 || ahead > c.mostAhead {
						t.Errorf("%s has waited for %d others, want at most %d", typ, ahead, c.mostAhead)
					}
				}
			})
		})
	}
}

func TestJ2_ActorPassesJobsThatTwoProcessesShare(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, p, db, list := defineMails(), definePads(nil), openStore(t), addresses(20)
		var turns [2]record
		var both [2]*runtime.Runtime
		for n := range both {
			cfg := m.config(nil, p)
			cfg.Workers = 1
			cfg.Events = func(_ context.Context, e runtime.Event) {
				if e.Name == "turn.completed" {
					turns[n].add(e.Type)
				}
			}
			both[n] = idle(t, db, cfg)
		}
		for _, address := range list {
			m.enqueue(t, both[0], address, actors.Replace(address), actors.HighPriority())
		}
		p.tell(t, both[0], "a", "line")
		var starts sync.WaitGroup
		for _, rt := range both {
			starts.Go(func() { run(t, rt) })
		}
		starts.Wait()
		eventually(t, "all jobs are done", func() bool { return len(m.sent.all()) >= len(list) })
		settle()
		m.expect(t, "at the end", list...)
		if ahead := max(slices.Index(turns[0].all(), "pad"), slices.Index(turns[1].all(), "pad")); ahead < 0 || ahead > 3 {
			t.Errorf("the actor has waited for %d jobs in its process, want at most 3", ahead)
		}
	})
}
