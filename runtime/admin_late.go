package runtime

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/runtime/internal/reports"
)

// namesInProblem is how many types or jobs the text of a problem names.
const namesInProblem = 3

// nameList returns a text like "a, b, c and 2 more". It needs at least one name.
func nameList(names []string) string {
	if more := len(names) - namesInProblem; more > 0 {
		names = append(names[:namesInProblem:namesInProblem], human.Number(more)+" more")
	}
	last := len(names) - 1
	if last == 0 {
		return names[0]
	}
	return strings.Join(names[:last], ", ") + " and " + names[last]
}

// lateTurns adds the messages that wait in mailboxes, and names the types that this build lacks.
func (s *survey) lateTurns(ctx context.Context) error {
	p := Problem{Kind: ProblemLateMessages, Since: s.Status.Waiting.Ready}
	if !s.exceeds(p.Since, messageWaitBound) {
		return nil
	}
	late, err := s.admin.rt.store.WaitingByType(ctx, s.Status.Now.Add(-messageWaitBound), MaxCount)
	var unknown []string
	for _, c := range late {
		if s.admin.rt.program.Runnable[c.Type] != nil {
			continue
		}
		p.Type = max(p.Type, c.Type)
		if name, isJob := jobactor.Name(c.Type); isJob {
			unknown = append(unknown, "job "+name)
		} else {
			unknown = append(unknown, "actor type "+c.Type)
		}
	}
	p.Detail = cmp.Or(allBusy(s.Rates.Load.Turns), "Check that a running build has their actor type.")
	if len(unknown) > 0 {
		slices.Sort(unknown)
		p.Detail = "Some are for " + nameList(unknown) + ", which this build lacks. " + p.Detail
	}
	s.add(p, "Messages have waited for %s.", s.age(p.Since))
	return err
}

// lateEffects adds a queue that is late, with its late jobs and the cause.
func (s *survey) lateEffects(q QueueStatus) {
	p := Problem{Kind: ProblemLateEffects, Name: q.Name, Since: q.WaitingSince}
	running := s.runningIn(q.Name)
	p.Detail = strings.TrimSpace(s.queueLimit(q.Name, len(running)) + " " + s.occupant(running))
	late := slices.DeleteFunc(slices.Clone(s.Jobs), func(j Job) bool {
		return !j.isIn(q, running) || !s.exceeds(j.WaitingSince, effectWaitBound)
	})
	if len(late) == 0 {
		s.add(p, "Effects in queue %s have waited for %s.", q.Name, s.age(q.WaitingSince))
		return
	}
	slices.SortStableFunc(late, func(a, b Job) int { return a.WaitingSince.Compare(b.WaitingSince) })
	p.Type = late[0].Type
	var amounts []string
	total := 0
	for _, j := range late {
		waiting := j.Counts[JobWaiting]
		amount := human.Number(waiting.Count)
		if waiting.More {
			amount += "+"
		}
		amounts = append(amounts, amount+" "+j.Name)
		total += waiting.Count
	}
	where := ""
	if late[0].Name != q.Name {
		where = " in queue " + q.Name
	}
	s.add(p, "%s %s waited%s for up to %s.", nameList(amounts), human.Plural(total, "job has", "jobs have"), where, s.age(late[0].WaitingSince))
}

// isIn reports whether the job uses a queue that has these attempts. For a job of another program, it goes by what runs and waits there.
func (j Job) isIn(q QueueStatus, running []reports.Attempt) bool {
	if !j.Unknown {
		return j.Queue == q.Name
	}
	return j.Name == q.Name || j.WaitingSince.Equal(q.WaitingSince) || slices.ContainsFunc(running, func(a reports.Attempt) bool { return a.Name == j.Name })
}

// runningIn returns the attempts of a queue that the processes have reported.
func (s *survey) runningIn(queue string) (running []reports.Attempt) {
	for _, r := range s.reports {
		for _, a := range r.Running {
			if a.Queue == queue {
				running = append(running, a)
			}
		}
	}
	return running
}

// queueLimit returns a sentence about what keeps a queue from starting more attempts, or "".
func (s *survey) queueLimit(name string, running int) string {
	workers, def := s.Rates.Load.Queues[name], s.admin.rt.program.Queues[name]
	switch {
	case workers.Limit == 0 && !s.admin.HasQueue(name):
		return "This build has no queue of that name. Its effects and jobs wait for a build that has."
	case workers.Limit == 0 && s.Rates.Missing == 0:
		return "No running process has workers for the queue."
	case def == nil || allBusy(workers) != "":
		return allBusy(workers)
	case def.Total.Concurrency > 0 && running >= def.Total.Concurrency:
		return fmt.Sprintf("The queue allows %s at once.", human.Number(def.Total.Concurrency))
	}
	return "Check the limits of the queue and its partitions."
}

// occupant says which job or effect has most of the running attempts of a queue, and how long it takes. In a shared queue, that need not be
// the one that is late.
func (s *survey) occupant(running []reports.Attempt) string {
	if len(running) == 0 {
		return ""
	}
	ages := map[string][]time.Duration{}
	for _, a := range running {
		ages[a.Name] = append(ages[a.Name], a.For)
	}
	name := slices.MaxFunc(slices.Sorted(maps.Keys(ages)), func(a, b string) int { return len(ages[a]) - len(ages[b]) })
	n, oldest := len(ages[name]), slices.Max(ages[name])
	takes := cmp.Or(s.Rates.Jobs[name].Latest, s.Rates.Queues[running[0].Queue].Latest)
	text := fmt.Sprintf("%s %s of %s %s running", human.Number(n), human.Plural(n, "attempt", "attempts"), name, human.Plural(n, "is", "are"))
	if oldest > 2*takes+reports.CurrentFor || takes == 0 { // the attempts that have ended do not explain the wait
		return text + ", for up to " + human.Duration(oldest) + " so far."
	}
	return text + ", and each takes about " + human.Duration(takes) + "."
}
