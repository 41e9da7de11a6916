// Package retries retries dead letters: one, or many at a steady rate.
//
// The retries of many are the state of one actor, so they continue after a crash, in whichever process runs actors. The actor sets a reminder
// for its next step while a retry is unfinished, and costs nothing otherwise.
//
// A step retries the letters that the step before has chosen, and then chooses the next ones. A letter can be retried only once, so a step
// that is repeated after a crash adds no message twice, keeps their order, and arrives at the same counts (O9).
package retries

import (
	"context"
	"encoding/json"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/notify"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// Type is the type of the actor. No application can define it, because of the colon.
const Type = "lockstep:retry"

// Actor is the address of the actor.
var Actor = actors.Address{Type: Type, ID: "all"}

// The messages for the actor.
const (
	Start = "start" // has a Job, whose ID is that of the message
	Stop  = "stop"  // has the id of a job
)

const (
	keptJobs = 20   // that have ended
	maxFull  = 1000 // actors with full mailboxes, after which a job ends
)

// The statuses of a Job. See runtime.BulkRetryStatus.
const (
	Waiting     = "waiting"
	Trying      = "trying"
	Running     = "running"
	Done        = "done"
	Stopped     = "stopped"
	FailedAgain = "failed_again"
	Rejected    = "rejected"
	Overloaded  = "overloaded"
)

// Job is one retry of many.
type Job struct {
	ID        string         `json:"id"`
	Operator  string         `json:"operator"`
	Filter    string         `json:"filter"`
	Causes    []store.Cause  `json:"causes"`
	From      store.Position `json:"from"` // the letters between From and To are still to be chosen
	To        store.Position `json:"to"`
	Newest    store.Position `json:"newest"` // of the letters of these causes, when the job started
	First     int            `json:"first"`  // letters that must succeed before the others are retried
	PerSecond int            `json:"per_second"`
	Total     int            `json:"total"`
	StartedAt time.Time      `json:"started_at"`

	Status  string    `json:"status"`
	Retried int       `json:"retried"`
	Skipped int       `json:"skipped"`
	Failure string    `json:"failure"` // id of the new dead letter that ended the job
	EndedAt time.Time `json:"ended_at"`

	Chosen []letter `json:"chosen"` // for the next step
	Trial  []string `json:"trial"`  // unfinished messages of the first letters
	Full   []string `json:"full"`   // actors whose later letters are skipped too, to keep their order
}

type letter struct {
	ID    string `json:"id"`
	Actor string `json:"actor"` // type/id
}

func (j Job) active() bool { return j.Status == Trying || j.Status == Running }

// state is that of the actor.
type state struct {
	Jobs []Job `json:"jobs"` // the newest first
}

// Retrier retries dead letters. All fields must be set before it is used, except by Define.
type Retrier struct {
	Store   store.Store
	Notify  *notify.Notifier
	Emit    *telemetry.Emitter
	Mailbox int // the most unfinished messages of an actor
}

// Retry makes a dead letter a new message, as store.Store.Retry does, and wakes a worker for it.
func (r *Retrier) Retry(ctx context.Context, id string) (store.Message, store.Outcome, error) {
	m, outcome, err := r.Store.Retry(ctx, id, ids.New(), r.Mailbox)
	if err == nil && outcome == store.Done {
		r.Notify.WorkForAll(tasks.Messages, m.Type, 0)
		r.Emit.DeadLetterRetried(ctx, &m)
	}
	return m, outcome, err
}

// Jobs reads the unfinished jobs and the latest others, the newest first.
func (r *Retrier) Jobs(ctx context.Context) ([]Job, error) {
	snapshot, err := store.ReadSnapshot(ctx, r.Store, Actor)
	if err != nil || snapshot.State == nil {
		return nil, err
	}
	var s state
	err = json.Unmarshal(snapshot.State, &s)
	return s.Jobs, err
}

// Job reads one job, also if the actor has not received it yet.
func (r *Retrier) Job(ctx context.Context, id string) (j Job, found bool, err error) {
	m, _, _, err := r.Store.Message(ctx, id)
	if err != nil {
		return j, false, err
	}
	if m.Type == Type && m.Operation == Start && m.Status == store.Live {
		err = json.Unmarshal(m.Arguments, &j)
		return j, err == nil, err
	}
	jobs, err := r.Jobs(ctx)
	if i := slices.IndexFunc(jobs, func(j Job) bool { return j.ID == id }); i >= 0 {
		return jobs[i], true, err
	}
	return j, false, err
}

// Define returns the type of the actor.
func (r *Retrier) Define() *actors.Definition {
	typ := actors.Define("retry", func() state { return state{} })
	typ.Definition().Name = Type
	step := actors.Bare(typ, "step")
	plan := func(s *state, t *actors.Turn[state]) {
		if s.tidy(t.Now()); slices.ContainsFunc(s.Jobs, Job.active) {
			// Each step moves the reminder. It only repeats if a step lost all its attempts in crashes.
			step.Schedule(t, actors.At(t.Now().Add(time.Second)), actors.Every(30*time.Second))
		} else {
			step.Cancel(t)
		}
	}
	actors.Message[Job, actors.None](typ, Start).Handle(func(s *state, t *actors.Turn[state], j Job) (actors.None, error) {
		j.Status = Trying
		r.advance(t.Context(), &j)
		s.Jobs = slices.Insert(s.Jobs, 0, j)
		plan(s, t)
		return actors.None{}, nil
	})
	actors.Message[string, actors.None](typ, Stop).Handle(func(s *state, t *actors.Turn[state], id string) (actors.None, error) {
		if i := slices.IndexFunc(s.Jobs, func(j Job) bool { return j.ID == id && j.active() }); i >= 0 {
			s.Jobs[i].Status = Stopped
		}
		plan(s, t)
		return actors.None{}, nil
	})
	step.Handle(func(s *state, t *actors.Turn[state]) error {
		for i := range s.Jobs {
			r.advance(t.Context(), &s.Jobs[i])
		}
		plan(s, t)
		return nil
	})
	return typ.Definition()
}

// tidy notes when jobs have ended, and drops what is not needed any more.
func (s *state) tidy(now time.Time) {
	ended := 0
	var kept []Job
	for _, j := range s.Jobs {
		if !j.active() {
			if ended++; j.EndedAt.IsZero() {
				j.EndedAt, j.Causes, j.Chosen, j.Trial, j.Full = now, nil, nil, nil, nil
			}
		}
		if j.active() || ended <= keptJobs {
			kept = append(kept, j)
		}
	}
	s.Jobs = kept
}

// advance makes one step of a job. If the database fails, the turn commits what was done, and the next step continues there.
func (r *Retrier) advance(ctx context.Context, j *Job) {
	for _, part := range []func(context.Context, *Job) error{r.checkCauses, r.checkTrial, r.retryChosen, r.choose} {
		if !j.active() {
			return
		}
		if err := part(ctx, j); err != nil {
			r.Emit.PartFailed(ctx, "retrying dead letters", err, time.Second)
			return
		}
	}
}

// checkCauses ends a job if one of its causes has a new dead letter.
func (r *Retrier) checkCauses(ctx context.Context, j *Job) error {
	newer, err := r.Store.ListLetters(ctx, store.LetterPage{List: store.OldestOfCauses, Causes: j.Causes, From: j.Newest, Limit: 1})
	if len(newer) > 0 {
		j.Status, j.Failure = FailedAgain, newer[0].ID
	}
	return err
}

// checkTrial ends a job if one of its first messages was rejected, or given up again for any cause.
func (r *Retrier) checkTrial(ctx context.Context, j *Job) error {
	var unfinished []string
	for _, id := range j.Trial {
		m, _, _, err := r.Store.Message(ctx, id)
		switch {
		case err != nil:
			return err
		case m.Status == store.Dead:
			j.Status, j.Failure = FailedAgain, id
			return nil
		case m.Status == store.Rejected:
			j.Status = Rejected
			return nil
		case m.Status == store.Live:
			unfinished = append(unfinished, id)
		}
	}
	if j.Trial = unfinished; len(unfinished) == 0 && j.Retried >= j.First {
		j.Status = Running
	}
	return nil
}

func (r *Retrier) retryChosen(ctx context.Context, j *Job) error {
	for ; len(j.Chosen) > 0; j.Chosen = j.Chosen[1:] {
		l := j.Chosen[0]
		if slices.Contains(j.Full, l.Actor) {
			j.Skipped++
			continue
		}
		m, outcome, err := r.Retry(ctx, l.ID)
		switch {
		case err != nil:
			return err
		case outcome == store.Done || outcome == store.Duplicate:
			if j.Retried++; j.Status == Trying {
				j.Trial = append(j.Trial, m.ID)
			}
		case outcome != store.Missing: // if it is, the actor was destroyed with its letters
			j.Skipped++
			j.Full = append(j.Full, l.Actor)
		}
	}
	if len(j.Full) >= maxFull {
		j.Status = Overloaded
	}
	return nil
}

// choose selects the letters of the next step, the oldest first, or ends the job if there are none.
func (r *Retrier) choose(ctx context.Context, j *Job) error {
	page := store.LetterPage{List: store.OldestOfCauses, Causes: j.Causes, From: j.From, To: j.To, Limit: j.PerSecond}
	if j.Status == Trying {
		page.Limit = min(page.Limit, j.First-j.Retried)
	}
	if page.Limit == 0 {
		return nil
	}
	letters, err := r.Store.ListLetters(ctx, page)
	if err != nil {
		return err
	}
	for _, l := range letters {
		j.Chosen, j.From = append(j.Chosen, letter{l.ID, l.Type + "/" + l.ActorID}), l.Position
	}
	if len(letters) == 0 && len(j.Trial) == 0 {
		j.Status = Done
	}
	return nil
}
