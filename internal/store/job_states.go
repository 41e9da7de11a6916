package store

import (
	"encoding/json"
	"time"
)

// JobState is the state of an unfinished job. Until its turn, a job is the first message of its actor, or else the actor's reminder.
// Afterwards it is an effect.
type JobState string

// The states of a job.
const (
	JobLater    JobState = "later"    // a message or reminder that is not due, or the message of a paused actor
	JobWaiting  JobState = "waiting"  // a message, reminder or effect that is due, also because its lease has expired
	JobRunning  JobState = "running"  // an effect under a lease
	JobRetrying JobState = "retrying" // an effect that is neither claimed nor due
	JobGivenUp  JobState = "given_up" // an effect that has failed permanently
)

// JobGroup stands for the jobs of one name in one state.
type JobGroup struct {
	Name  string
	State JobState
}

// JobCount counts a JobGroup.
type JobCount struct {
	Count int
	More  bool      // counting stopped, so there may be more
	Since time.Time // for JobWaiting: the earliest due time of those that were counted
}

// JobPage selects jobs of a group.
type JobPage struct {
	JobGroup
	Now   time.Time // decides the states
	After Position  // zero at the beginning
	Limit int
}

// Job is an unfinished job, or a list of jobs before its turn.
type Job struct {
	ID        string // of the effect, or before the turn that of the instance
	State     JobState
	Time      time.Time // when it is due or was given up; zero while it runs
	Instance  string
	Actor     Key
	Message   string          // that is the job or has emitted its effect; "" for a reminder
	Operation string          // of the message or reminder; "" for an effect
	Arguments json.RawMessage // of the message or effect

	// Before the turn:
	Paused     bool
	ActorState json.RawMessage

	// Of an effect:
	Tries, MaxAttempts   int
	ErrorKind, ErrorText string
}

// IsEffect reports whether the job has had its turn.
func (j *Job) IsEffect() bool { return j.Operation == "" }
