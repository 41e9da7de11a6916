package records

import (
	"cmp"
	"context"
	"math"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

// No index has the jobs of one name by state. There are two ways to them: the indexes by time, which all names share, and the actors of the
// name's type, which include finished jobs. The second way is cheap for a name with few jobs, however many the other names have.

var (
	jobTypeAfter     = declare("JobTypeAfter")
	jobsOfType       = declare("JobsOfType")
	jobsClaimed      = declare("JobsClaimed")
	jobsPending      = declare("JobsPending")
	jobsGivenUp      = declare("JobsGivenUp")
	jobEffects       = declare("JobEffects")
	jobActors        = declare("JobActors")
	jobEffectsHurry  = declare("JobEffectsHurry")
	jobEffectsDelete = declare("JobEffectsDelete")
)

const (
	// fewJobs is how many jobs of a name are read through their actors.
	fewJobs = 1000
	// maxClaimedJobs limits the claimed effects that a list reads.
	maxClaimedJobs = 100_000
)

// jobPlace is the place of a job in the list of its state.
type jobPlace struct {
	store.Position
	state store.JobState
}

// effectPlace reads the first columns of a row: an effect's id, due time, time of failure and owner.
func effectPlace(r Row, now time.Time) jobPlace {
	p := jobPlace{store.Position{ID: r.text(0), At: r.time(1)}, store.JobRetrying}
	switch {
	case r.int64(2) != 0:
		p.state, p.At = store.JobGivenUp, r.time(2)
	case !p.At.After(now):
		p.state = store.JobWaiting
	case r.text(3) != "":
		p.state, p.At = store.JobRunning, time.Time{} // each renewal of the lease would move it
	}
	return p
}

// actorPlace returns the place of a job that is a message or a reminder.
func actorPlace(instance string, due, now time.Time) jobPlace {
	p := jobPlace{store.Position{ID: instance, At: due}, store.JobWaiting}
	if due.After(now) {
		p.state = store.JobLater
	}
	return p
}

// duePeriod returns the first and the last due time of the jobs in a state.
func duePeriod(state store.JobState, now time.Time) (first, last time.Time) {
	if state == store.JobLater || state == store.JobRetrying {
		return now.Add(time.Microsecond), time.UnixMicro(math.MaxInt64)
	}
	return time.Time{}, now
}

// JobNames lists the names of the jobs that have actors. Each name takes one step along the index.
func (s *Store) JobNames(ctx context.Context, limit int) (names []string, err error) {
	for after := jobactor.TypePrefix; len(names) < limit; {
		query := jobTypeAfter.with(Args{"actor_type": after, "beyond": jobactor.AfterTypes})
		typ, found, err := readOne(ctx, s.db, "list the names of jobs", func(r Row) string { return r.text(0) }, query)
		if err != nil {
			return nil, err
		}
		if !found {
			break
		}
		name, _ := jobactor.Name(typ)
		names, after = append(names, name), typ
	}
	return names, nil
}

// FindJobs lists the positions of the jobs of a group.
func (s *Store) FindJobs(ctx context.Context, p store.JobPage) (list []store.Position, err error) {
	places, complete, err := s.jobsByActor(ctx, p.Name, p.Now)
	if err == nil && !complete {
		places, err = s.jobsByTime(ctx, p)
	}
	if err != nil {
		return nil, err
	}
	compare := func(a, b store.Position) int { return cmp.Or(a.At.Compare(b.At), cmp.Compare(a.ID, b.ID)) }
	for _, place := range places {
		if place.state == p.State && compare(place.Position, p.After) > 0 {
			list = append(list, place.Position)
		}
	}
	slices.SortFunc(list, compare)
	return list[:min(len(list), p.Limit)], nil
}

// jobsByActor returns the jobs of a name's first actors, and reports whether those are all.
func (s *Store) jobsByActor(ctx context.Context, name string, now time.Time) (places []jobPlace, complete bool, err error) {
	results, err := s.db.Read(ctx, "list jobs", jobsOfType.with(Args{"actor_type": jobactor.Type(name), "limit": fewJobs}))
	if err != nil {
		return nil, false, err
	}
	var instance string
	for _, r := range results[0] {
		if r.text(0) != "" {
			places = append(places, effectPlace(r, now))
		}
		if due := cmp.Or(r.time(5), r.time(6)); !due.IsZero() && r.text(4) != instance {
			instance = r.text(4)
			places = append(places, actorPlace(instance, due, now))
		}
	}
	return places, len(results[0]) < fewJobs, nil
}

// jobsByTime returns the first jobs of a page from each index that can have some. It also returns others.
func (s *Store) jobsByTime(ctx context.Context, p store.JobPage) ([]jobPlace, error) {
	first, last := duePeriod(p.State, p.Now)
	if p.After.At.Before(first) {
		p.After = store.Position{At: first}
	}
	args := Args{"name": p.Name, "after": p.After.At, "after_id": p.After.ID, "until": last, "limit": p.Limit}
	scan := func(r Row) jobPlace { return effectPlace(r, p.Now) }
	switch p.State {
	case store.JobLater:
		return s.jobsBeforeTurn(ctx, p, last)
	case store.JobRunning:
		return s.claimedJobs(ctx, p)
	case store.JobRetrying:
		return readAll(ctx, s.db, "list jobs", scan, jobsPending.with(args))
	case store.JobGivenUp:
		return readAll(ctx, s.db, "list jobs", scan, jobsGivenUp.with(args))
	}
	// Messages are read before effects, so that a job is found although its turn commits meanwhile.
	messages, err := s.jobsBeforeTurn(ctx, p, last)
	if err != nil {
		return nil, err
	}
	effects, err := readAll(ctx, s.db, "list jobs", scan, jobsPending.with(args))
	if err != nil {
		return nil, err
	}
	claimed, err := s.claimedJobs(ctx, p)
	return slices.Concat(messages, effects, claimed), err
}

func (s *Store) claimedJobs(ctx context.Context, p store.JobPage) (places []jobPlace, err error) {
	results, err := s.db.Read(ctx, "list jobs", jobsClaimed.with(Args{"limit": maxClaimedJobs}))
	if err != nil {
		return nil, err
	}
	for _, r := range results[0] {
		if r.text(4) == p.Name {
			places = append(places, effectPlace(r, p.Now))
		}
	}
	return places, nil
}

// jobsBeforeTurn returns the first reminders of a page, and its first messages of each priority.
func (s *Store) jobsBeforeTurn(ctx context.Context, p store.JobPage, until time.Time) (places []jobPlace, err error) {
	typ := jobactor.Type(p.Name)
	// The first reminder may be the one at After.
	reminders, err := s.Reminders(ctx, store.ReminderPage{Type: typ, After: store.Scheduled{Due: p.After.At, Instance: p.After.ID}, Limit: p.Limit + 1})
	if err != nil {
		return nil, err
	}
	for _, r := range reminders {
		places = append(places, actorPlace(r.Instance, r.Due, p.Now))
	}
	after := store.ListedActor{Instance: p.After.ID, Key: store.Key{Type: typ}, Since: p.After.At}
	for priority := -1; priority <= 1; priority++ {
		waiting, err := s.WaitingActors(ctx, store.WaitingPage{Priority: priority, Type: typ, After: after, Until: until, Limit: p.Limit})
		if err != nil {
			return nil, err
		}
		for _, a := range waiting {
			places = append(places, actorPlace(a.Instance, a.Since, p.Now))
		}
	}
	return places, nil
}

// ReadJobs reads jobs by the ids of their effects or instances.
func (s *Store) ReadJobs(ctx context.Context, ids []string, now time.Time) (jobs []store.Job, err error) {
	args := Args{"ids": distinct(ids)}
	results, err := s.db.Read(ctx, "read jobs", jobActors.with(args), jobEffects.with(args))
	if err != nil {
		return nil, err
	}
	for _, r := range results[0] {
		if job, ok := scanJobActor(r, now); ok {
			jobs = append(jobs, job)
		}
	}
	for _, r := range results[1] {
		p := effectPlace(r, now)
		jobs = append(jobs, store.Job{
			ID: p.ID, State: p.state, Time: p.At, Instance: r.text(4), Actor: r.key(5), Message: r.text(7), Arguments: r.doc(8),
			Tries: r.int(9), MaxAttempts: r.int(10), ErrorKind: r.text(11), ErrorText: r.text(12),
		})
	}
	return jobs, nil
}

// scanJobActor returns the job that is an actor's first message, or else its reminder. It reports whether the actor has either.
func scanJobActor(r Row, now time.Time) (store.Job, bool) {
	job := store.Job{ID: r.text(0), Instance: r.text(0), Actor: r.key(1), Paused: r.bool(3), Message: r.text(4), ActorState: r.doc(10)}
	if job.Message != "" {
		job.Operation, job.Arguments, job.Time = r.text(5), r.doc(6), cmp.Or(r.time(8), r.time(7))
	} else {
		job.Operation, job.Time = r.text(9), r.time(11)
	}
	job.State = actorPlace(job.ID, job.Time, now).state
	if r.int64(8) == mailbox.Never {
		job.Time = r.time(7)
	}
	return job, job.Operation != ""
}

// HurryEffects makes effects due that wait for another attempt.
func (s *Store) HurryEffects(ctx context.Context, ids []string, now time.Time) (int, error) {
	return s.db.Write(ctx, "make jobs due", jobEffectsHurry.with(Args{"ids": distinct(ids), "now": now}))
}

// DeleteEffects deletes effects in any state.
func (s *Store) DeleteEffects(ctx context.Context, ids []string) (int, error) {
	return s.db.Write(ctx, "delete jobs", jobEffectsDelete.with(Args{"ids": distinct(ids)}))
}
