package runtime

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/outbox"
)

// suspectBuild returns the first process of the build that may have caused failures which began between two times. That build started before the
// earlier time and shortly before the later one, and it still runs.
func (s *survey) suspectBuild(earliest, latest time.Time) (first Process, ok bool) {
	for _, p := range s.Deployments() {
		fits := !p.StartedAt.After(earliest) && latest.Sub(p.StartedAt) < deploymentTime
		if fits && s.buildRan(p.Build, latest) && s.buildRan(p.Build, s.Status.Now) {
			return p, true
		}
	}
	return Process{}, false
}

// buildRan reports whether a process of a build was alive at a time. The process of an operator's command does not count.
func (s *survey) buildRan(build string, at time.Time) bool {
	return slices.ContainsFunc(s.Processes, func(p Process) bool {
		if p.Build != build || p.StartedAt.After(at) || p.Self && !s.admin.rt.Ready() {
			return false
		}
		return p.State != "stopped" && !p.Stale || p.BeatAt.After(at) || p.StoppedAt.After(at)
	})
}

// deploymentBeforeEffect returns a sentence about the build that started shortly before an effect began to fail, or "".
func (s *survey) deploymentBeforeEffect(ctx context.Context, oldest store.Failing) (string, error) {
	latest := latestFirstFailure(oldest, s.Status.Now)
	p, ok := s.suspectBuild(oldest.Since, latest)
	if !ok {
		return "", nil
	}
	// If effects of this name were given up before the build started, the oldest one that is left was not the first to fail.
	givenUp, err := s.admin.rt.store.FailedEffects(ctx, oldest.Name, p.StartedAt.Add(-newFailures), uuid.Nil.String(), 1)
	if err != nil || len(givenUp) > 0 && givenUp[0].FailedAt.Before(p.StartedAt) {
		return "", err
	}
	return fmt.Sprintf(" It first failed within %s after build %s started.", human.Duration(latest.Sub(p.StartedAt)), human.Build(p.Build)), nil
}

// latestFirstFailure returns a time by which an effect had failed. The effect may have waited for a worker long after it became due, so this counts
// back from its next attempt.
func latestFirstFailure(f store.Failing, now time.Time) time.Time {
	next := f.DueAt
	if f.Running {
		next = now
	}
	latest := next.Add(-outbox.LeastWait(f.Failures))
	if latest.After(now) || latest.Before(f.Since) { // the service has asked to wait, or an operator has shortened the waits
		return now
	}
	return latest
}

// firstDeadLetter returns when the oldest open dead letter of a cause was given up, also if that was before the period that c covers.
func (s *survey) firstDeadLetter(c Cause) time.Time {
	for _, all := range s.Causes {
		if all.Type == c.Type && all.Operation == c.Operation && all.ErrorKind == c.ErrorKind {
			return all.First
		}
	}
	return c.First
}
