// Package jobcount counts the jobs that an operator's action leaves out, for the dashboard and the admin command.
package jobcount

import (
	"context"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
)

var states = []runtime.JobState{runtime.JobLater, runtime.JobWaiting, runtime.JobRunning, runtime.JobRetrying, runtime.JobGivenUp}

// Count is how many jobs in one state match.
type Count struct {
	State runtime.JobState `json:"state"`
	Jobs  int              `json:"jobs"`
	More  bool             `json:"more,omitzero"` // not all jobs could be read, so more may match
}

// Counts has the states in which jobs match or may match, in the order of a list.
type Counts []Count

// Total returns the sum, which has no state.
func (c Counts) Total() (sum Count) {
	for _, n := range c {
		sum.Jobs, sum.More = sum.Jobs+n.Jobs, sum.More || n.More
	}
	return sum
}

// Found returns the states in which at least one job was found.
func (c Counts) Found() Counts {
	return slices.DeleteFunc(slices.Clone(c), func(n Count) bool { return n.Jobs == 0 })
}

// InOtherStates counts the jobs that would match if the selection had another state. There are none if it has no state, or selects schedules.
func InOtherStates(ctx context.Context, admin runtime.Admin, s runtime.JobSelection) Counts {
	i := slices.Index(states, s.State)
	if i < 0 {
		return nil
	}
	return count(ctx, admin, s, slices.Concat(states[:i], states[i+1:]))
}

// InAllStates counts the jobs that match, whatever the state of the selection.
func InAllStates(ctx context.Context, admin runtime.Admin, s runtime.JobSelection) Counts {
	return count(ctx, admin, s, states)
}

// count returns no error, because the count must not make an action fail. It returns nothing if the operator may not list jobs.
func count(ctx context.Context, admin runtime.Admin, s runtime.JobSelection, in []runtime.JobState) (counts Counts) {
	if !admin.Allows(ctx, actors.AdminRequest{Action: "list", Resource: "effect"}) {
		return nil
	}
	s.After, s.Limit, s.Details = "", runtime.MaxAdminList, false
	for _, s.State = range in {
		list, err := admin.ListJobs(ctx, s)
		n := Count{State: s.State, More: list.Next != "" || err != nil}
		for _, job := range list.Jobs {
			n.Jobs += max(job.Size, 1) // a list that has not started is one row
		}
		if n.Jobs > 0 || n.More {
			counts = append(counts, n)
		}
	}
	return counts
}
