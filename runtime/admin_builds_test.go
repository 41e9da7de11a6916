package runtime_test

import (
	"context"
	"errors"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// withBuild is a store that also lists a process of the build v2. A test's own processes have no version.
type withBuild struct {
	*sqlite.Store
	started, stopped time.Time
}

func (s withBuild) Processes(ctx context.Context) ([]store.Process, error) {
	list, err := s.Store.Processes(ctx)
	p := store.Process{ID: "v2", Metadata: []byte(`{"build":"v2"}`), State: "running", StartedAt: s.started, BeatAt: time.Now()}
	if time.Now().After(s.stopped) {
		p.State, p.StoppedAt = "stopped", s.stopped
	}
	if time.Now().After(s.started) {
		list = append(list, p)
	}
	return list, err
}

func TestBuildIsBlamedOnlyIfItRunsAndTheFailuresBeganAfterItsStart(t *testing.T) {
	const minute, never = time.Minute, 1000 * time.Hour
	for name, c := range map[string]struct {
		enqueued, broken, rollback time.Duration // the build starts after 5 minutes
		givenUpBefore, blamed      bool
	}{
		"the build has broken the job":     {enqueued: 6 * minute, rollback: never, blamed: true},
		"the build was rolled back":        {enqueued: 6 * minute, rollback: 8 * minute},
		"the job has failed before":        {enqueued: 4 * minute, rollback: never},
		"an earlier job was given up":      {enqueued: 6 * minute, rollback: never, givenUpBefore: true},
		"the job has failed after a delay": {enqueued: 6 * minute, broken: 20 * minute, rollback: never},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				begin, job, cfg := time.Now(), actors.Job[bool]("export"), rarePolling(config())
				job.Timeout(time.Hour)
				cfg.Jobs = []actors.JobExecutor{job.By(func(_ context.Context, call actors.JobCall[bool]) error {
					time.Sleep(time.Until(begin.Add(c.broken)))
					if call.In {
						return actors.Permanent(errors.New("down"))
					}
					return errors.New("down")
				})}
				db, err := sqlite.Open(t.Context(), ":memory:")
				if err != nil {
					t.Fatal(err)
				}
				t.Cleanup(func() { _ = db.Close() })
				p := start(t, withBuild{db, begin.Add(5 * minute), begin.Add(c.rollback)}, cfg)
				err = job.Enqueue(t.Context(), p, false, actors.Available(actors.In(c.enqueued)))
				if c.givenUpBefore {
					err = errors.Join(err, job.Enqueue(t.Context(), p, true))
				}
				time.Sleep(25 * minute)
				problems, failure := p.Admin().Problems(t.Context())
				if err := errors.Join(err, failure); err != nil {
					t.Fatal(err)
				}
				var detail string
				for _, problem := range problems {
					if problem.Kind == runtime.ProblemFailingEffects {
						detail = problem.Detail
					}
				}
				due := "It became due at " + begin.Add(c.enqueued).UTC().Format("15:04:")
				if !strings.Contains(detail, due) || strings.Contains(detail, "build v2") != c.blamed {
					t.Errorf("the problem says %q, want %q and blame: %v", detail, due, c.blamed)
				}
			})
		})
	}
}

func TestBuildIsNotBlamedForDeadLettersThatBeganBeforeIt(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		typ := actors.Define("till", func() actors.None { return actors.None{} })
		fail := func(*actors.None, *actors.Turn[actors.None], int) error { return actors.Permanent(errors.New("down")) }
		old, recent := actors.Command(typ, "old", fail), actors.Command(typ, "recent", fail)
		db, err := sqlite.Open(t.Context(), ":memory:")
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { _ = db.Close() })
		p := start(t, withBuild{db, time.Now().Add(2 * time.Hour), time.Now().Add(3 * time.Hour)}, rarePolling(config(typ)))
		_, first := old.Tell(t.Context(), p, typ.Ref("a"), 0)
		time.Sleep(2*time.Hour + time.Minute)
		_, second := old.Tell(t.Context(), p, typ.Ref("a"), 0)
		_, third := recent.Tell(t.Context(), p, typ.Ref("a"), 0)
		time.Sleep(time.Minute)
		problems, err := p.Admin().Problems(t.Context())
		if err := errors.Join(first, second, third, err); err != nil {
			t.Fatal(err)
		}
		var blamed record
		for _, problem := range problems {
			if strings.Contains(problem.Detail, "build v2") {
				blamed.add(problem.Name)
			}
		}
		blamed.expect(t, "messages for which the build is blamed", "recent")
	})
}
