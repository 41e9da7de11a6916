package runtime

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
)

// JobState says what an unfinished job is doing.
type JobState string

// The states of a job.
const (
	JobLater    JobState = "later"    // its time has not come, or its actor is paused
	JobWaiting  JobState = "waiting"  // an attempt is due, and waits for a worker or for its queue
	JobRunning  JobState = "running"  // a process has claimed an attempt
	JobRetrying JobState = "retrying" // an attempt has failed, and the next one is not due yet
	JobGivenUp  JobState = "given_up" // it is kept for Config.MessageRetention
	JobRepeats  JobState = "repeats"  // selects the job's schedules
)

// jobStates are the states of stored jobs, in the order of a list.
var jobStates = []JobState{JobLater, JobWaiting, JobRunning, JobRetrying, JobGivenUp}

const maxJobSearch = 1000 // bytes

// JobSelection selects jobs of one name. A job must match all fields that are set.
type JobSelection struct {
	Name  string
	State JobState // "" is any but JobRepeats
	Key   string   // a whole key of actors.Replace or actors.IdempotencyKey, or the id of a job or its actor
	// Search is text in the JSON of the input, in upper or lower case, of at most 1,000 bytes. Hidden fields are not searched. It needs the same
	// rights as Details.
	Search  string
	IDs     []string // of ListedJobs, at most MaxAdminList; a list that is empty but not nil selects nothing
	After   string   // JobList.Next of the page before
	Limit   int      // at most MaxAdminList, which is the default of an action; that of a list is 100
	Details bool     // lists inputs and error texts
}

// JobList is one page of jobs.
type JobList struct {
	Jobs    []ListedJob `json:"jobs"`
	Next    string      `json:"next,omitempty"`   // where the next page begins, or "" if this is the last one
	Partial bool        `json:"partial,omitzero"` // the search has stopped after MaxCount jobs, and Next continues it
	At      time.Time   `json:"at"`               // when it was read, by the database's clock
}

// ListedJob is an unfinished job, a list of EnqueueMany that has not started, or a schedule.
type ListedJob struct {
	// ID is that of the actors.JobCall, of the list or of the schedule. For a job of actors.Replace, a dot and a second id follow.
	// It is the same in all states, and never selects the job that has replaced this one.
	ID      string   `json:"id"`
	ActorID string   `json:"actor_id,omitempty"`
	Key     string   `json:"key,omitempty"` // of actors.Replace
	State   JobState `json:"state"`
	// Time is when the job or its next attempt is due, since when it has waited or run, or when it was given up. It is zero if that is unknown.
	Time   time.Time `json:"time,omitzero"`
	Size   int       `json:"size,omitzero"`   // of a list, whose Input is an array
	Paused bool      `json:"paused,omitzero"` // it waits for Admin.Resume

	Attempt     int             `json:"attempt"`               // attempts that have begun and count towards MaxAttempts
	MaxAttempts int             `json:"max_attempts,omitzero"` // zero until it waits for a worker, and if it was replaced during its attempt
	ErrorKind   string          `json:"error_kind,omitempty"`  // of the last attempt that has failed
	ErrorText   string          `json:"error_text,omitempty"`  // with JobSelection.Details
	Input       json.RawMessage `json:"input,omitempty"`       // with JobSelection.Details, if this program has the job; without hidden fields

	Schedule *JobSchedule `json:"schedule,omitempty"` // for JobRepeats
}

// ListJobs lists unfinished jobs, also of a name that this program lacks. They come state by state, the earliest first, unless Key or IDs
// is set. A job that changes its state meanwhile may be missing, or appear again on a later page.
//
// The policy is asked about "list effect", or "list queue" for schedules. For Details and Search it is also asked about "inspect effect", and
// about "inspect instance" with the id "job:NAME/".
func (a Admin) ListJobs(ctx context.Context, s JobSelection) (JobList, error) {
	resource := "effect"
	if s.State == JobRepeats {
		resource = "queue"
	}
	if err := a.may(ctx, "list", resource, ""); err != nil {
		return JobList{}, err
	}
	search, err := a.newJobSearch(s, 100)
	if err != nil {
		return JobList{}, err
	}
	if err := search.run(ctx); err != nil {
		return JobList{}, err
	}
	list := JobList{Jobs: []ListedJob{}, Next: search.next, Partial: search.partial, At: search.now}
	for _, job := range search.found {
		if !s.Details {
			job.removeDetails()
		}
		list.Jobs = append(list.Jobs, job.ListedJob)
	}
	return list, a.addStartTimes(ctx, list)
}

// removeDetails removes what was only read for a search.
func (j *ListedJob) removeDetails() {
	j.Input, j.ErrorText = nil, ""
	if j.Schedule != nil {
		j.Schedule.Input = ""
	}
}

// resourceID returns how the policy knows an actor of these jobs. The actor id "" stands for all of them.
func (s JobSelection) resourceID(actorID string) string {
	return jobactor.Type(s.Name) + "/" + actorID
}

func (s JobSelection) check() error {
	const maxName = actors.MaxNameBytes - len(jobactor.TypePrefix)
	switch {
	case len(s.Name) > maxName || actors.CheckID(s.Name) != nil || jobactor.IsType(s.Name):
		return &OutOfRange{"job", fmt.Sprintf("%.70q", s.Name), fmt.Sprintf("the name that was given to actors.Job, of 1 to %d bytes", maxName)}
	case s.State != "" && s.State != JobRepeats && !slices.Contains(jobStates, s.State):
		return &OutOfRange{"state", fmt.Sprintf("%.60q", s.State), "later, waiting, running, retrying, given_up or repeats"}
	case len(s.Search) > maxJobSearch:
		return &OutOfRange{"search", fmt.Sprintf("of %d bytes", len(s.Search)), fmt.Sprintf("at most %d bytes", maxJobSearch)}
	case len(s.IDs) > MaxAdminList:
		return &OutOfRange{"ids", fmt.Sprint(len(s.IDs)), fmt.Sprintf("at most %d", MaxAdminList)}
	}
	for _, id := range s.IDs {
		if actors.CheckID(id) != nil {
			return &OutOfRange{"id", fmt.Sprintf("%.60q", id), "the id of a job in a list"}
		}
	}
	return nil
}

// jobCursor is a place in a list of jobs. Its state is "" if Key or IDs select the jobs, which are then ordered by id.
type jobCursor struct {
	state JobState
	store.Position
}

func (c jobCursor) String() string { return fmt.Sprintf("%s.%d.%s", c.state, c.At.UnixMicro(), c.ID) }

func parseJobCursor(text string) (jobCursor, error) {
	if text == "" {
		return jobCursor{}, nil
	}
	state, position, _ := strings.Cut(text, ".")
	at, id, _ := strings.Cut(position, ".")
	micros, err := strconv.ParseInt(at, 10, 64)
	if err != nil || actors.CheckID(id) != nil || state != "" && !slices.Contains(jobStates, JobState(state)) {
		return jobCursor{}, &OutOfRange{"after", fmt.Sprintf("%.60q", text), "a cursor that an earlier call has returned"}
	}
	return jobCursor{JobState(state), store.Position{At: time.UnixMicro(micros), ID: id}}, nil
}
