package schedules

import (
	"bytes"
	"encoding/json"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
)

// This file decides which jobs are enqueued, by three rules (J5):
//
//  1. An occurrence is a job's name, an input and a time. It gets one job, and several that were missed share one. See takeJobs,
//     sameInput and missed.
//  2. A job covers all schedules with the same input, including those that have ended. See recordJob.
//  3. A schedule that starts gets one job at once if it has missed an occurrence, or if a schedule that it replaces has. See start.

// maxShift limits how early a job can be and still cover the next occurrence of an ended schedule.
const maxShift = 12 * time.Hour

// plan applies the rules to the schedules of one job at one moment. It changes the state, and neither reads nor writes the database.
type plan struct {
	*state
	now       time.Time
	processes []process
	due       map[string]time.Time // the latest occurrence for which a schedule needs a job, by its id
}

// job is one that has to be enqueued.
type job struct {
	actorID   string
	arguments json.RawMessage
}

func newPlan(st *state, now time.Time, processes []process) *plan {
	st.forgetEnded(now)
	p := &plan{state: st, now: now, processes: processes, due: map[string]time.Time{}}
	for _, x := range st.Schedules {
		p.recordOwner(x)
	}
	return p
}

// dropped returns the schedules that have to end, because they are not among kept and no process runs them.
func (st *state) dropped(processes []process, kept []program.Schedule) []*schedule {
	return slices.DeleteFunc(st.sorted(), func(x *schedule) bool {
		return x.ended() ||
			slices.ContainsFunc(kept, func(k program.Schedule) bool { return k.ID == x.ID }) ||
			slices.ContainsFunc(processes, func(p process) bool { return p.runs(x) })
	})
}

// start starts and returns those of the wanted schedules that are new or have ended.
func (p *plan) start(wanted []program.Schedule) (started []*schedule) {
	known := p.sorted()
	for _, w := range wanted {
		if !p.lacks(w) {
			continue
		}
		if p.Schedules[w.ID] == nil {
			p.Schedules[w.ID] = &schedule{Schedule: w, Since: p.now}
			p.recordOwner(p.Schedules[w.ID])
		}
		started = append(started, p.Schedules[w.ID])
	}
	for _, x := range started {
		p.markDue(x, p.missed(x))
		for _, old := range known {
			if p.replaces(x, old, known) && !p.hadJobSince(x, p.missed(old)) {
				p.markDue(x, p.missed(old))
			}
		}
	}
	for _, x := range started {
		// Since may be in the future. It is set back, so that a running schedule never skips one of its times.
		x.Since, x.EndedAt = p.now, time.Time{}
	}
	return started
}

// takeJobs returns the jobs for all occurrences that are due, and records them in their schedules. If schedules share a job, it gets the longest
// of their inputs.
func (p *plan) takeJobs() (jobs []job) {
	all := p.sorted()
	for _, x := range all {
		if !x.ended() {
			p.markDue(x, p.missed(x))
		}
	}
	for _, x := range all {
		at, due := p.due[x.ID]
		if !due {
			continue
		}
		sharing := slices.DeleteFunc(slices.Clone(all), func(y *schedule) bool { return !p.sameInput(x, y) })
		for _, y := range sharing {
			at = later(at, p.due[y.ID])
		}
		actorID := jobactor.OccurrenceID(at, x.ID)
		for _, y := range sharing {
			p.recordJob(y, at, actorID)
		}
		jobs = append(jobs, job{actorID, x.Arguments})
	}
	return jobs
}

// recordJob records that the job for the time at covers all past occurrences of a schedule. If the schedule has ended, the job also covers
// an occurrence that follows closely. So if 03:00 has become 02:00, a rollback at noon does not repeat the job.
func (p *plan) recordJob(x *schedule, at time.Time, actorID string) {
	since := later(x.Since, p.now)
	if next := x.next(at); x.ended() && next.Sub(at) < min(maxShift, x.next(next).Sub(next)/2) {
		since = later(since, next)
	}
	if _, due := p.due[x.ID]; due || !x.latest(x.Since, since).IsZero() {
		if p.Last == nil {
			p.Last = map[string]lastJob{}
		}
		p.Last[x.ID] = lastJob{Time: at, ActorID: actorID, Since: since}
	}
	x.Since = since
	delete(p.due, x.ID)
}

// missed returns the latest occurrence of a schedule that is due and has no job yet, or zero.
func (p *plan) missed(x *schedule) time.Time { return x.latest(x.Since, p.now) }

// markDue notes that a schedule needs a job for an occurrence, unless that is zero.
func (p *plan) markDue(x *schedule, occurrence time.Time) {
	if occurrence.After(p.due[x.ID]) {
		p.due[x.ID] = occurrence
	}
}

// hadJobSince reports whether the input of a schedule has had a job for the time at, or for a later one.
func (p *plan) hadJobSince(x *schedule, at time.Time) bool {
	for id, last := range p.Last {
		if !last.Time.Before(at) && p.sameInput(x, p.Schedules[id]) {
			return true
		}
	}
	return false
}

// likeness is the evidence that one schedule is another build's version of a second one. A higher value is stronger.
type likeness int

const (
	unrelated likeness = iota
	byCalendar
	byInput
)

func (p *plan) likeness(x, y *schedule) likeness {
	switch {
	case x == y || slices.ContainsFunc(p.processes, func(q process) bool { return q.lists(x) && q.lists(y) }):
		return unrelated
	case p.sameInput(x, y):
		return byInput
	case x.Calendar == y.Calendar && p.sameProgram(x, y):
		return byCalendar
	}
	return unrelated
}

// replaces reports whether a schedule that starts takes the place of an old one, which has no equally good successor among the known ones.
func (p *plan) replaces(x, old *schedule, known []*schedule) bool {
	return old.ended() && p.likeness(x, old) > p.bestSuccessor(old, known) && !p.wasRemoved(old, x)
}

// bestSuccessor returns the highest likeness of an ended schedule to the candidates that have outlasted it.
func (p *plan) bestSuccessor(old *schedule, candidates []*schedule) (best likeness) {
	for _, x := range candidates {
		if !x.ended() || x.EndedAt.After(old.EndedAt) {
			best = max(best, p.likeness(x, old))
		}
	}
	return best
}

// sameInput reports whether two inputs are equal, or belong to one program and one only has more fields. If one build has both, the
// difference is intended.
func (p *plan) sameInput(x, y *schedule) bool {
	if x.Fingerprint == y.Fingerprint {
		return true
	}
	return p.sameProgram(x, y) && (extends(x.Arguments, y.Arguments) || extends(y.Arguments, x.Arguments)) && !p.buildHasBoth(x, y)
}

// buildHasBoth reports whether one process has the inputs of both schedules, or two processes of one build do, such as shards with different flags.
func (p *plan) buildHasBoth(x, y *schedule) bool {
	builds := map[string]bool{}
	for _, q := range p.processes {
		if p.hasInput(q, x) {
			builds[q.build()] = true
		}
	}
	return slices.ContainsFunc(p.processes, func(q process) bool { return builds[q.build()] && p.hasInput(q, y) })
}

// hasInput reports whether a process has the input of a schedule, with any calendar.
func (p *plan) hasInput(q process, x *schedule) bool {
	return slices.ContainsFunc(q.meta.Schedules, func(id string) bool {
		return p.Schedules[id] != nil && p.Schedules[id].Fingerprint == x.Fingerprint
	})
}

// extends reports whether two documents are objects, and the first has all top-level fields of the second with equal values.
func extends(long, short json.RawMessage) bool {
	more, fewer := fieldsOf(long), fieldsOf(short)
	for name, value := range fewer {
		if !bytes.Equal(more[name], value) {
			return false
		}
	}
	return more != nil && fewer != nil
}

// fieldsOf returns the fields of a document in their canonical form, or nil if it is no object.
func fieldsOf(doc json.RawMessage) (fields map[string]json.RawMessage) {
	canonical, err := document.Canonical(doc)
	if err != nil || json.Unmarshal(canonical, &fields) != nil {
		return nil
	}
	return fields
}

func later(a, b time.Time) time.Time {
	if b.After(a) {
		return b
	}
	return a
}
