package runtime

import (
	"context"
	"fmt"
	"slices"

	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/runtime/internal/reports"
)

// addStartTimes sets the Time of the running jobs whose process has reported (see Rates).
func (a Admin) addStartTimes(ctx context.Context, list JobList) error {
	running := map[string]*ListedJob{}
	for i, job := range list.Jobs {
		if job.State == JobRunning {
			running[job.ID] = &list.Jobs[i]
		}
	}
	if len(running) == 0 {
		return nil
	}
	all, _, err := a.collect(ctx)
	for _, r := range all {
		for _, attempt := range r.Running {
			if job := running[attempt.Effect]; job != nil {
				job.Time = list.At.Add(-attempt.For)
			}
		}
	}
	return err
}

// effectNoun returns what operators call an effect of an actor type.
func effectNoun(typ string) string {
	if jobactor.IsType(typ) {
		return "job"
	}
	return "effect"
}

func (s *survey) hungAttempt(f reports.Failing, p Problem) {
	process := s.reports[slices.IndexFunc(s.reports, func(r reports.Report) bool { return slices.Contains(r.Failing, f) })].Process
	where := "its process"
	if i := slices.IndexFunc(s.Processes, func(p Process) bool { return p.ID == process }); i >= 0 {
		where = fmt.Sprintf("process %s (pid %d)", s.Processes[i].Host, s.Processes[i].PID)
	}
	p.Kind = ProblemHungAttempt
	p.Detail = "Its function ignores the end of its context. It keeps a worker, and is not retried until it returns or you restart " + where + "."
	s.add(p, "An attempt of %s %s has run for %s, although its timeout is %s.", effectNoun(f.Type), f.Name, human.Duration(f.For), human.Duration(f.Timeout))
}
