package runtime_test

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync/atomic"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
)

// story is told by an effect.
type story struct {
	Number  int      `json:"number"` // of the effect that is wanted, or 0
	Text    string   `json:"text"`
	Begun   int      `json:"begun"` // attempts
	Endings []string `json:"endings"`
}

// stories is one build's definition of the type story.
type stories struct {
	*actors.Type[story]
	begin  *actors.CommandType[story, int] // with the number 0, it only stops the effect
	follow *actors.WorkflowType[story, int, string]
	tell   *actors.EffectType[story, int, actors.None]
	told   *actors.ReportType[int, string]

	messages atomic.Int64 // that the handler of the reports has got
}

var storyA = actors.Address{Type: "story", ID: "a"}

func defineStories() *stories {
	typ := actors.Define("story", func() story { return story{} })
	s := &stories{Type: typ, tell: actors.Effect[int, actors.None](typ, "tell"), follow: actors.Workflow[int, string](typ, "follow")}
	s.told = actors.Reports(s.tell, "told", func(state *story, _ *actors.Turn[story], r actors.Reported[int, string]) error {
		s.messages.Add(1)
		switch {
		case r.Args != state.Number:
			return actors.Reject("stopped", "")
		case slices.Contains(r.Items, "poison"):
			return actors.Permanent(errors.New("the handler cannot take this"))
		case r.First:
			state.Text, state.Begun = "", state.Begun+1
		}
		state.Text += strings.Join(r.Items, "")
		return nil
	})
	s.begin = actors.Command(typ, "begin", func(state *story, t *actors.Turn[story], number int) error {
		if state.Number = number; number != 0 {
			s.tell.Emit(t, number)
		}
		return nil
	})
	s.tell.Done(actors.Command(typ, "done", func(state *story, _ *actors.Turn[story], _ actors.Done[int, actors.None]) error {
		state.Endings = append(state.Endings, fmt.Sprint("done after ", len(state.Text)))
		return nil
	}))
	s.tell.Failed(actors.Command(typ, "failed", func(state *story, _ *actors.Turn[story], f actors.Failed[int]) error {
		state.Endings = append(state.Endings, fmt.Sprint(f.Code, " after ", len(state.Text)))
		return nil
	}))
	s.follow.Handle(func(state *story, run *actors.Run[story], number int) (string, error) {
		state.Number = number
		telling := s.tell.Start(run, number)
		if err := run.Await("the middle", func() bool { return len(state.Text) >= 10 }); err != nil {
			return "", err
		}
		middle := state.Text
		_, err := telling.Get()
		return middle + "|" + state.Text, err
	})
	return s
}

// config returns a configuration in which perform tells the stories.
func (s *stories) config(perform func(ctx context.Context, call actors.EffectCall[int]) error) runtime.Config {
	cfg := patient(s.Type)
	cfg.Effects = []actors.Executor{s.tell.By(func(ctx context.Context, call actors.EffectCall[int]) (actors.None, error) {
		return actors.None{}, perform(ctx, call)
	})}
	return cfg
}

// speak reports a text, one letter every 20 ms. Like a careless executor, it ignores the errors.
func (s *stories) speak(ctx context.Context, text string) {
	for _, letter := range text {
		_ = s.told.Report(ctx, string(letter))
		time.Sleep(20 * time.Millisecond)
	}
}

func (s *stories) ask(t *testing.T, rt *runtime.Runtime, number int) {
	t.Helper()
	if err := s.begin.Ask(t.Context(), rt, s.Ref("a"), number); err != nil {
		t.Fatalf("begin story %d: %v", number, err)
	}
}

func (s *stories) expect(t *testing.T, rt *runtime.Runtime, text string, begun int, endings ...string) {
	t.Helper()
	got, err := s.Ref("a").Snapshot(t.Context(), rt)
	if err != nil || got.Text != text || got.Begun != begun || !slices.Equal(got.Endings, endings) {
		t.Errorf("text %.80q, %d attempts, endings %q, error %v; want %.80q, %d, %q", got.Text, got.Begun, got.Endings, err, text, begun, endings)
	}
}

// storedOperations lists the stored messages of the story, the oldest first.
func storedOperations(t *testing.T, rt *runtime.Runtime) (operations []string) {
	t.Helper()
	history, err := rt.Admin().History(t.Context(), storyA, runtime.HistorySelection{})
	if err != nil {
		t.Fatalf("read the history: %v", err)
	}
	for _, m := range slices.Backward(history.Messages) {
		operations = append(operations, m.Operation)
	}
	return operations
}

const alphabet = "abcdefghijklmnopqrstuvwxyz"

func TestN1_ItemsArriveInOrderGatheredAndBeforeTheOutcome(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, text := defineStories(), strings.Repeat(alphabet, 4)
		var took time.Duration
		cfg := s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			began := time.Now()
			s.speak(ctx, text)
			took = time.Since(began)
			return nil
		})
		cfg.Policy.Message = func(_ context.Context, r actors.Request) error {
			if r.Operation != "begin" {
				t.Errorf("the policy was asked about %q", r.Operation)
			}
			return nil
		}
		p := start(t, openStore(t), cfg)
		s.ask(t, p.Runtime, 1)
		pass(time.Second + 10*time.Millisecond)
		if got, _ := s.Ref("a").Snapshot(t.Context(), p); len(got.Text) < 45 || !strings.HasPrefix(text, got.Text) {
			t.Errorf("after a second the text is %q, want about 50 letters", got.Text)
		}
		pass(5 * time.Second)
		s.expect(t, p.Runtime, text, 1, "done after 104")
		if n := s.messages.Load(); n != 22 || took != 104*20*time.Millisecond {
			t.Errorf("%d messages in %v, want the first and 21 others in 2.08s", n, took)
		}
	})
}

func TestN1_ReportWaitsOnlyWhenTheBufferIsFull(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, db, chunk := defineStories(), openStore(t), strings.Repeat("x", 100<<10)
		var reported atomic.Int64
		p := start(t, db, s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			time.Sleep(2050 * time.Millisecond) // between two messages
			for range 10 {
				if err := s.told.Report(ctx, chunk); err != nil {
					return err
				}
				reported.Add(1)
			}
			return nil
		}))
		s.ask(t, p.Runtime, 1)
		pass(1500 * time.Millisecond)
		pause(t, db, "story", "a", true)
		pass(10 * time.Second)
		if n := reported.Load(); n != 6 {
			t.Errorf("%d items were taken, want 3 in the mailbox and 3 in the buffer", n)
		}
		pause(t, db, "story", "a", false)
		pass(10 * time.Second)
		s.expect(t, p.Runtime, strings.Repeat(chunk, 10), 1, "done after 1024000")
	})
}

func TestN1_ReportWhoseAnswerWasLostArrivesOnce(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, db := defineStories(), &faultyStore{Store: openStore(t)}
		db.set(nil, onceFor(func(f *store.Flush) bool {
			return len(f.Effects) > 0 && strings.Contains(string(f.Effects[0].Message.Message.Arguments), `"h"`)
		}, errUnclear))
		p := start(t, db, s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			s.speak(ctx, alphabet)
			return nil
		}))
		s.ask(t, p.Runtime, 1)
		pass(time.Minute)
		s.expect(t, p.Runtime, alphabet, 1, "done after 26")
	})
}

func TestN1_LostItemFailsTheAttempt(t *testing.T) {
	for name, item := range map[string]string{"too large": strings.Repeat("x", 2<<20), "not UTF-8": "\xe2\x82", "dead letter": "poison"} {
		t.Run(name, bubble(func(t *testing.T) {
			s := defineStories()
			p := start(t, openStore(t), s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
				s.speak(ctx, "ab")
				time.Sleep(time.Second / 4)
				_ = s.told.Report(ctx, item)
				s.speak(ctx, alphabet)
				return nil
			}))
			s.ask(t, p.Runtime, 1)
			pass(time.Minute)
			s.expect(t, p.Runtime, "ab", 1, "failed after 2")
		}))
	}
}

func TestN1_OnlyTheExecutorCanReport(t *testing.T) {
	bubble(func(t *testing.T) {
		s := defineStories()
		kept := make(chan context.Context, 1)
		p := start(t, openStore(t), s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			kept <- ctx
			return nil
		}))
		s.ask(t, p.Runtime, 1)
		pass(time.Second)
		for want, ctx := range map[string]context.Context{"needs the context": t.Context(), "after its executor has returned": <-kept} {
			if err := s.told.Report(ctx, "x"); err == nil || !strings.Contains(err.Error(), want) {
				t.Errorf("got the error %v, want one with %q", err, want)
			}
		}
		forged := []byte(`{"args":1,"items":["x"]}`)
		_, err := p.TellCall(t.Context(), actors.Call{Type: "story", ID: "a", Operation: "told", Arguments: forged})
		_ = as[*actors.UnknownOperation](t, err)
		_, err = p.Admin().Tell(t.Context(), storyA, "told", forged)
		_ = as[*actors.UnknownOperation](t, err)
		s.expect(t, p.Runtime, "", 1, "done after 0")
	})(t)
}

func TestN2_AttemptThatHasLostItsEffectIsNotHeard(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, db := defineStories(), openStore(t)
		var cause error
		p := start(t, db, s.config(func(ctx context.Context, call actors.EffectCall[int]) error {
			if call.Attempt > 1 {
				s.speak(ctx, "new")
				return nil
			}
			for ctx.Err() == nil {
				s.speak(ctx, "old")
			}
			cause = s.told.Report(ctx, "old")
			return nil
		}))
		s.ask(t, p.Runtime, 1)
		pass(1010 * time.Millisecond)
		// The process is taken for dead. Another one claims the effect, and dies before it has begun.
		_, err := db.Leave(t.Context(), p.ProcessID())
		if claimed, unclaimed := db.ClaimEffects(t.Context(), "other", map[string]int{"tell": 1}, time.Second); len(claimed) != 1 {
			t.Fatal("the effect was not taken over:", err, unclaimed)
		}
		pass(8 * time.Second)
		s.expect(t, p.Runtime, "new", 2, "done after 3")
		if cause == nil {
			t.Error("the old attempt could still report")
		}
	})
}

func TestN2_AttemptAfterADeployBeginsAgain(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, dbs := defineStories(), openShared(t, 2)
		cfg := s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			for _, letter := range alphabet {
				if s.speak(ctx, string(letter)); ctx.Err() != nil {
					return ctx.Err()
				}
			}
			return nil
		})
		cfg.Shutdown = 200 * time.Millisecond // too short for the rest of the alphabet
		old := start(t, dbs[0], cfg)
		s.ask(t, old.Runtime, 1)
		pass(250 * time.Millisecond)
		if err := old.end(); err != nil {
			t.Fatal(err)
		}
		next := start(t, dbs[1], cfg)
		pass(10 * time.Second)
		s.expect(t, next.Runtime, alphabet, 2, "done after 26")
	})
}

func TestN2_RetriedDeadLetterOfAReportIsRejected(t *testing.T) {
	bubble(func(t *testing.T) {
		s, db := defineStories(), openStore(t)
		p := start(t, db, s.config(func(ctx context.Context, _ actors.EffectCall[int]) error { return s.told.Report(ctx, "poison") }))
		s.ask(t, p.Runtime, 1)
		pass(time.Second)
		letters, err := db.DeadLetters(t.Context(), 10)
		if err != nil || len(letters) != 1 {
			t.Fatalf("%d dead letters, %v", len(letters), err)
		}
		before := s.messages.Load()
		m, _, err := db.Retry(t.Context(), letters[0].ID, "0198c0de-0000-7000-8000-000000000001", 10)
		pass(5 * time.Second)
		stored, _, _, _ := db.Message(t.Context(), m.ID)
		if err != nil || stored.Status != store.Rejected || s.messages.Load() != before {
			t.Errorf("the retried letter is %q, the handler got %d more messages, error %v", stored.Status, s.messages.Load()-before, err)
		}
	})(t)
}

func TestN3_ExecutorEndsWhenTheActorStopsIt(t *testing.T) {
	for _, c := range []struct{ silent, destroy bool }{{false, false}, {true, false}, {false, true}, {true, true}} {
		t.Run(fmt.Sprintf("%+v", c), func(t *testing.T) {
			inTime(t, func(t *testing.T) {
				s, dbs := defineStories(), openShared(t, 2)
				var attempts, ended atomic.Int64
				cfg := s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
					attempts.Add(1)
					for ctx.Err() == nil && !c.silent {
						_ = s.told.Report(ctx, "")
						time.Sleep(20 * time.Millisecond)
					}
					<-ctx.Done()
					ended.Add(1)
					return ctx.Err()
				})
				first := start(t, dbs[0], cfg)
				s.ask(t, first.Runtime, 1)
				pass(time.Second)
				second := start(t, dbs[1], cfg)
				if !c.destroy {
					s.ask(t, second.Runtime, 0)
				} else if _, err := s.Ref("a").Destroy(t.Context(), second); err != nil {
					t.Fatal(err)
				}
				if pass(2 * time.Second); ended.Load() != 1 {
					t.Error("the executor still runs after 2 s")
				}
				if pass(10 * time.Second); attempts.Load() != 1 {
					t.Errorf("%d attempts, want 1", attempts.Load())
				}
				if c.destroy {
					s.expect(t, second.Runtime, "", 0)
				} else {
					s.expect(t, second.Runtime, "", 1, "stopped after 0")
				}
			})
		})
	}
}

func TestN3_RejectionInAnotherProcessEndsTheExecutor(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, dbs := defineStories(), openShared(t, 2)
		cause := make(chan error, 1)
		cfg := s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			for ctx.Err() == nil {
				_ = s.told.Report(ctx, "")
				time.Sleep(20 * time.Millisecond)
			}
			cause <- context.Cause(ctx)
			return nil
		})
		first := start(t, dbs[0], cfg)
		s.ask(t, first.Runtime, 1)
		pass(time.Second)
		// The second process holds the actor until a report waits behind its message, and so runs that too.
		other := defineStories()
		slowStop := actors.BareCommand(other.Type, "slow_stop", func(state *story, _ *actors.Turn[story]) error {
			time.Sleep(time.Second)
			state.Number = 0
			return nil
		})
		second := start(t, dbs[1], other.config(func(context.Context, actors.EffectCall[int]) error { return nil }))
		time.Sleep(50 * time.Millisecond)
		if err := slowStop.Ask(t.Context(), second, other.Ref("a")); err != nil {
			t.Fatal(err)
		}
		if r := as[*actors.Rejected](t, <-cause); r.Code != "stopped" || other.messages.Load() != 1 {
			t.Errorf("the cause is %q, and the other process has handled %d reports; want stopped and 1", r.Code, other.messages.Load())
		}
	})
}

func TestN3_EffectThatWasStoppedInItsQueueIsNotPerformed(t *testing.T) {
	bubble(func(t *testing.T) {
		s := defineStories()
		var performed record
		cfg := s.config(func(ctx context.Context, call actors.EffectCall[int]) error {
			performed.add(fmt.Sprint(call.In))
			time.Sleep(10 * time.Second)
			return nil
		})
		cfg.EffectWorkers = 1
		p := start(t, openStore(t), cfg)
		s.ask(t, p.Runtime, 1)
		pass(time.Second)
		s.ask(t, p.Runtime, 2)
		s.ask(t, p.Runtime, 3)
		pass(time.Minute)
		performed.expect(t, "performed", "1", "3")
	})(t)
}

func TestN4_ReportsDoNotPileUp(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, db := defineStories(), openStore(t)
		cfg := s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			s.speak(ctx, strings.Repeat(alphabet, 3))
			for range 3 { // each of these is the newest message for a while
				time.Sleep(3 * time.Second)
				s.speak(ctx, "!")
			}
			return nil
		})
		cfg.Journal = map[string]runtime.Journal{"story": {}}
		p := start(t, db, cfg)
		s.ask(t, p.Runtime, 1)
		pass(20 * time.Second)
		s.expect(t, p.Runtime, strings.Repeat(alphabet, 3)+"!!!", 1, "done after 81")
		if got := storedOperations(t, p.Runtime); !slices.Equal(got, []string{"begin", "done"}) {
			t.Errorf("the stored messages are %q", got)
		}
		newest, err := store.ReadSnapshot(t.Context(), db, storyA)
		if err != nil {
			t.Fatal(err)
		}
		if entries, err := db.Journal(t.Context(), newest.Instance, 1, newest.Revision); err != nil || len(entries) != 3 {
			t.Errorf("the journal has %d entries, want 3: %v", len(entries), err)
		}
		before, found, err := p.Admin().StateAt(t.Context(), storyA, 1)
		if want := `{"number":1,"text":"","begun":0,"endings":null}`; err != nil || !found || string(before.State) != want {
			t.Errorf("the state before the reports is %s, want %s: %v", before.State, want, err)
		}
	})
}

func TestN4_WorkflowKeepsTheReportsThatItsReplayNeeds(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s := defineStories()
		cfg := s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			for chunk := range slices.Chunk([]byte(alphabet), 2) {
				_ = s.told.Report(ctx, string(chunk))
				time.Sleep(400 * time.Millisecond)
			}
			return nil
		})
		cfg.Idle = -1 // each turn replays the run
		p := start(t, openStore(t), cfg)
		if _, err := s.follow.Ask(t.Context(), p, s.Ref("a"), 1); err != nil {
			t.Fatal(err)
		}
		got, err := s.follow.Result(t.Context(), p, s.Ref("a"))
		if want := alphabet[:10] + "|" + alphabet; err != nil || got != want {
			t.Errorf("the run returned %q, want %q: %v", got, want, err)
		}
		pass(5 * time.Second)
		if got := storedOperations(t, p.Runtime); !slices.Equal(got, []string{"follow", "told", "$done"}) {
			t.Errorf("the stored messages are %q, want only the report that has continued the run", got)
		}
	})
}

func TestN5_EffectHasItsOwnTimeLimit(t *testing.T) {
	bubble(func(t *testing.T) {
		s, job := defineStories(), actors.Job[int]("export")
		s.tell.Timeout(5 * time.Minute)
		s.tell.MaxAttempts(1)
		job.Timeout(10 * time.Second)
		job.MaxAttempts(1)
		var limits record
		waitForLimit := func(ctx context.Context) error {
			began := time.Now()
			<-ctx.Done()
			limits.add(time.Since(began).String())
			return ctx.Err()
		}
		cfg := s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			defer s.speak(ctx, "end")
			return waitForLimit(ctx)
		})
		cfg.Jobs = []actors.JobExecutor{job.By(func(ctx context.Context, _ actors.JobCall[int]) error { return waitForLimit(ctx) })}
		p := start(t, openStore(t), cfg)
		s.ask(t, p.Runtime, 1)
		if err := job.Enqueue(t.Context(), p, 1); err != nil {
			t.Fatal(err)
		}
		pass(6 * time.Minute)
		limits.expect(t, "time limits", "10s", "5m0s")
		s.expect(t, p.Runtime, "end", 1, "failed after 3")
	})(t)
}

func TestMistakesInReportsAreFoundWhenARuntimeOpens(t *testing.T) {
	s := defineStories()
	s.tell.Timeout(0)
	actors.Reports(s.tell, "counted", func(*story, *actors.Turn[story], actors.Reported[int, int]) error { return nil })
	other := actors.Define("other", func() story { return story{} })
	actors.Effect[int, actors.None](other, "tell")
	cfg := s.config(nil)
	cfg.Types = append(cfg.Types, other)
	_, err := runtime.Open(t.Context(), openStore(t), cfg)
	for _, want := range []string{"Timeout is 0s", "two kinds of reports", "with different reports"} {
		if err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("got the error %v, want one with %q", err, want)
		}
	}
}
