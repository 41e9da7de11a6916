package runtime_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

// workFor waits like a call of a service. If ctx ends first, it returns the cause.
func workFor(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return context.Cause(ctx)
	}
}

func TestG31_JobsHaveHalfOfShutdownToFinish(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		var ends, repeated record
		var log strings.Builder
		takes := map[string]time.Duration{"quick": 7 * time.Second, "failing": 2 * time.Second, "closed": time.Second, "long": time.Hour}
		cfg := m.config(func(ctx context.Context, job actors.JobCall[string]) error {
			err := workFor(ctx, takes[job.In])
			switch job.In {
			case "failing":
				err = errRefused
			case "closed": // by a client that has ended with the context of Run
				err = context.Canceled
			}
			ends.add(fmt.Sprint(job.In, ": ", err))
			return err
		})
		cfg.Logger = slog.New(slog.NewTextHandler(&log, nil))
		old := start(t, db, cfg)
		for in := range takes {
			m.enqueue(t, old, in)
		}
		pass(100 * time.Millisecond)
		began := time.Now()
		old.stop()
		settle()
		m.enqueue(t, old, "due meanwhile")
		if err := old.end(); err != nil || time.Since(began).Round(500*time.Millisecond) != 7500*time.Millisecond {
			t.Errorf("Run returned %v after %v, want nil after 7.5 s", err, time.Since(began))
		}
		ends.expect(t, "ends", "closed: context canceled", "failing: "+errRefused.Error(), "quick: <nil>", "long: "+actors.ErrShutdown.Error())
		if strings.Count(log.String(), "attempts=4 limit=7.5s") != 1 {
			t.Errorf("the log does not say once what the process waits for:\n%s", &log)
		}

		start(t, db, m.config(func(_ context.Context, job actors.JobCall[string]) error {
			repeated.add(fmt.Sprint(job.In, " ", job.Attempt))
			return nil
		}))
		pass(time.Second)
		if got, want := slices.Sorted(slices.Values(repeated.all())), []string{"closed 1", "due meanwhile 1", "failing 2", "long 1"}; !slices.Equal(got, want) {
			t.Errorf("the next process made the attempts %q, want %q", got, want)
		}
	})
}

func TestG31_TestsAndDevelopersDoNotWaitForJobs(t *testing.T) {
	for devURL, cause := range map[string]error{"": actors.ErrShutdown, "http://127.0.0.1:8080": nil} {
		t.Setenv("LOCKSTEP_DEV_URL", devURL)
		inTimeOn(t, inSQLite, func(t *testing.T) {
			m := defineMails()
			var ends record
			rt := idle(t, openStore(t), m.config(func(ctx context.Context, _ actors.JobCall[string]) error {
				ends.add(fmt.Sprint(workFor(ctx, 3*time.Second)))
				return ctx.Err()
			}))
			m.enqueue(t, rt, "a")
			ctx, stop := context.WithCancelCause(t.Context())
			time.AfterFunc(time.Second, func() { stop(cause) })
			if err := rt.Run(ctx); err != nil {
				t.Error(err)
			}
			ends.expect(t, "ends", actors.ErrShutdown.Error())
		})
	}
}

func TestG31_DrainingProcessKeepsItsJobs(t *testing.T) {
	inTime(t, func(t *testing.T) {
		m, p, db := defineMails(), definePads(nil), openStore(t)
		m.Timeout(time.Hour)
		var began record
		cfg := m.config(func(ctx context.Context, job actors.JobCall[string]) error {
			began.add(job.In)
			return workFor(ctx, 4*time.Minute)
		}, p)
		cfg.Shutdown, cfg.Poll = 10*time.Minute, time.Second
		old := start(t, db, cfg)
		m.enqueue(t, old, "export")
		pass(time.Second)
		old.stop()
		pass(2 * time.Minute)
		p.ask(t, old.Runtime, "a", "as a job may")

		next := idle(t, db, cfg)
		status, err := next.Admin().Status(t.Context())
		if err != nil || status.Processes.Draining != 1 {
			t.Errorf("the processes are %+v, %v; want one that is draining", status.Processes, err)
		}
		problems, err := next.Admin().Problems(t.Context())
		if !slices.ContainsFunc(problems, func(p runtime.Problem) bool { return p.Kind == runtime.ProblemNoWorker }) {
			t.Errorf("the problems are %+v, %v; want that no process handles messages", problems, err)
		}
		run(t, next)
		pass(3 * time.Minute)
		began.expect(t, "attempts", "export")
		m.expect(t, "at the end", "export")
	})
}

func TestG31_StreamFinishesInTheLastProcess(t *testing.T) {
	inTime(t, func(t *testing.T) {
		s, db, text := defineStories(), openStore(t), strings.Repeat("word ", 30)
		cfg := s.config(func(ctx context.Context, _ actors.EffectCall[int]) error {
			s.speak(ctx, text)
			return ctx.Err()
		})
		old := start(t, db, cfg)
		s.ask(t, old.Runtime, 1)
		pass(time.Second)
		began := time.Now()
		if err := old.end(); err != nil || time.Since(began) > 3*time.Second {
			t.Errorf("Run returned %v after %v, want nil when the stream has ended", err, time.Since(began))
		}
		next := start(t, db, cfg)
		pass(time.Minute)
		s.expect(t, next.Runtime, text, 1, "done after 150")
	})
}

func TestG31_TurnsAndJobsShareOneDeadline(t *testing.T) {
	inTime(t, func(t *testing.T) {
		leave := make(chan struct{})
		m, p := defineMails(), definePads(func(*actors.Turn[pad], *pad, string) error { <-leave; return nil })
		rt := idle(t, openStore(t), m.config(func(context.Context, actors.JobCall[string]) error { <-leave; return nil }, p))
		m.enqueue(t, rt, "a")
		p.tell(t, rt, "a", "x")
		ctx, stop := context.WithTimeout(t.Context(), time.Second)
		defer stop()
		err := rt.Run(ctx)
		stopped, _ := ctx.Deadline()
		if took := time.Since(stopped); !errors.Is(err, actors.ErrShutdown) || took < 15*time.Second || took > 17*time.Second {
			t.Errorf("Run returned %v after %v, want an error after its limit of 15 s", err, took)
		}
		close(leave)
		settle()
	})
}

func TestG31_CloseWaitsForJobsThatAreBeingFinished(t *testing.T) {
	inTimeOn(t, inSQLite, func(t *testing.T) {
		m, db := defineMails(), openStore(t)
		cfg := m.config(func(ctx context.Context, _ actors.JobCall[string]) error { return workFor(ctx, 6*time.Second) })
		old := start(t, db, cfg)
		m.enqueue(t, old, "a")
		pass(time.Second)
		start(t, db, cfg)
		old.stop()
		expectIs(t, "close", old.Close(), nil)
		m.expect(t, "when Close returns", "a")
		pass(20 * time.Second)
		m.expect(t, "at the end", "a")
	})
}
