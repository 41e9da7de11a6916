package runtime

import (
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/runtime/internal/registry"
)

// MaxCount is where the counts of a Status stop, so that they stay cheap.
const MaxCount = 10_000

// Status is the database at a glance. Times are the database's.
type Status struct {
	Database  string          `json:"database"` // "sqlite", "postgres", "mysql"
	Now       time.Time       `json:"now"`
	Processes ProcessCounts   `json:"processes"`
	Counts    WorkCounts      `json:"counts"`
	Waiting   WaitingSince    `json:"waiting_since"`
	Queues    []QueueStatus   `json:"queues"` // those with due effects, the one that has waited for the longest time first
	Retention RetentionStatus `json:"retention"`
	Log       *LogStatus      `json:"log,omitempty"`  // nil if the store reports no write-ahead log
	Disk      *DiskStatus     `json:"disk,omitempty"` // nil unless the database is a file

	JobActors  int `json:"job_actors,omitzero"`  // those of Counts.Ready and Counts.Delayed that are jobs
	JobsFailed int `json:"jobs_failed,omitzero"` // those of Counts.EffectsFailed that are jobs

	// Failing counts the work that has kept failing for 30 s and is not given up, by the name of its job, effect, message ("type.operation"),
	// actor type, live query or background task. It finds work as Problems does. Hung attempts, actors that cannot be activated, live
	// queries and background tasks leave no trace in the database, so it has only those of this process.
	Failing map[string]int `json:"failing,omitempty"`
}

// ProcessCounts are the registry's rows by state. A stale one has no heartbeat, whatever its state says.
type ProcessCounts struct {
	Running  int `json:"running"`
	Draining int `json:"draining"`
	Stale    int `json:"stale"`
	Stopped  int `json:"stopped"`
}

// WorkCounts counts the pending work in the whole database, each number up to MaxCount.
type WorkCounts struct {
	Ready           int `json:"ready"`             // actors whose next message may run now
	Delayed         int `json:"delayed"`           // actors whose next message waits for its time or for another attempt
	Paused          int `json:"paused"`            // paused actors with messages
	Claimed         int `json:"claimed"`           // actors that run a message now
	Queued          int `json:"queued"`            // messages behind those
	EffectsDue      int `json:"effects_due"`       // effects that wait for a free worker, or were abandoned by one
	EffectsPending  int `json:"effects_pending"`   // all unfinished effects
	EffectsFailed   int `json:"effects_failed"`    // effects that were given up, until retention deletes them
	RemindersDue    int `json:"reminders_due"`     // reminders that should have fired
	SendsDue        int `json:"sends_due"`         // messages between actors that should have arrived
	DeadLettersOpen int `json:"dead_letters_open"` // dead letters that were not retried
	RunsUnfinished  int `json:"runs_unfinished"`   // runs of workflows that have not ended
	RunsBlocked     int `json:"runs_blocked"`      // those of them that ActorsBlocked selects
}

// WaitingSince has the time at which the oldest due work of each kind became due, or zero if none is due.
type WaitingSince struct {
	Ready     time.Time `json:"ready,omitzero"`
	Effects   time.Time `json:"effects,omitzero"`
	Reminders time.Time `json:"reminders,omitzero"`
	Sends     time.Time `json:"sends,omitzero"`
}

// QueueStatus says since when the first effect of a queue is due. An effect without limits is in a queue of its own name. Of a queue with more than MaxCount
// partitions, that many are compared.
type QueueStatus struct {
	Name         string    `json:"name"`
	WaitingSince time.Time `json:"waiting_since"`
}

// RetentionStatus reports how long this program keeps finished work (zero means forever), and whether deletion keeps up.
type RetentionStatus struct {
	MessageSeconds int64 `json:"message_seconds"`
	ProcessSeconds int64 `json:"process_seconds"`
	// OverdueSince is when the oldest deletable message expired. Up to RetentionEvery ago is normal. It is zero if none of the oldest
	// hundred messages can be deleted.
	OverdueSince time.Time `json:"overdue_since,omitzero"`
	// What this process has done since it started: passes, those of them that failed, and what they deleted.
	Passes   int64     `json:"passes"`
	Failures int64     `json:"failures"`
	Messages int64     `json:"messages"`
	Actors   int64     `json:"actors"`
	LastPass time.Time `json:"last_pass,omitzero"` // that did not fail, by this host's clock
}

func (rt *Runtime) retentionStatus() RetentionStatus {
	done := rt.retention.Stats()
	return RetentionStatus{
		MessageSeconds: int64(max(rt.cfg.MessageRetention, 0).Seconds()), ProcessSeconds: int64(rt.cfg.ProcessRetention.Seconds()),
		Passes: done.Passes, Failures: done.Failures, Messages: done.Messages, Actors: done.Actors, LastPass: done.LastPass,
	}
}

// Now returns the time by the database's clock, which all times of an Admin refer to. It asks no policy.
func (a Admin) Now(ctx context.Context) (time.Time, error) { return a.rt.store.Now(ctx) }

// Status returns counts and ages. It reads a few index ranges, never a whole history.
// The counts are of the whole database, whichever types this build knows. Status looks for blocked runs among the next MaxCount delayed actors of
// each priority, and leaves out a run whose attempt is due or in progress. Runs lists all of them.
func (a Admin) Status(ctx context.Context) (Status, error) { return a.StatusUpTo(ctx, MaxCount) }

// StatusUpTo is Status with counts that stop at limit, which is cheaper if much is waiting. The limit is at most MaxCount, and 0 means that.
// It looks for blocked runs among that many delayed actors of each priority, and for failing work among at most that many rows of each kind.
func (a Admin) StatusUpTo(ctx context.Context, limit int) (Status, error) {
	if err := a.may(ctx, "show", "runtime", ""); err != nil {
		return Status{}, err
	}
	limit, err := bounded("limit", limit, MaxCount, MaxCount)
	if err != nil {
		return Status{}, err
	}
	s, err := a.status(ctx, limit)
	if err != nil {
		return s, fmt.Errorf("status: %w", err)
	}
	return s, nil
}

func (a Admin) status(ctx context.Context, limit int) (Status, error) {
	s := Status{Database: a.rt.store.Dialect(), Retention: a.rt.retentionStatus(), Disk: a.disk()}
	list, err := a.processes(ctx)
	if err != nil {
		return s, err
	}
	if s.Log, err = a.log(ctx); err != nil {
		return s, err
	}
	for _, p := range list {
		switch {
		case p.Stale:
			s.Processes.Stale++
		case p.State == "draining":
			s.Processes.Draining++
		case p.State == "stopped":
			s.Processes.Stopped++
		default:
			s.Processes.Running++
		}
	}
	c, err := a.rt.store.Count(ctx, limit)
	if err != nil {
		return s, err
	}
	s.Now = c.Now
	s.Waiting = WaitingSince{c.ReadySince, c.EffectSince, c.ReminderSince, c.SendSince}
	s.Counts = WorkCounts{
		Ready: c.Ready, Delayed: c.Delayed, Paused: c.Paused, Claimed: c.Claimed, Queued: c.Queued,
		EffectsDue: c.Effects, EffectsPending: c.Pending, EffectsFailed: c.Failed,
		RemindersDue: c.Reminders, SendsDue: c.Sends, DeadLettersOpen: c.Dead, RunsUnfinished: c.Runs,
	}
	if err := a.countJobsIn(ctx, &s); err != nil {
		return s, err
	}
	if c.Runs > 0 {
		if s.Counts.RunsBlocked, err = a.countBlockedRuns(ctx, c.Now, limit); err != nil {
			return s, err
		}
	}
	if s.Failing, err = a.countFailing(ctx, c.Now, min(limit, failingWindow), a.ownFailures()); err != nil {
		return s, err
	}
	if s.Queues, err = a.queues(ctx, c.Now); err != nil {
		return s, err
	}
	s.Retention.OverdueSince, err = a.rt.retention.OverdueSince(ctx, c.Now)
	return s, err
}

// countJobsIn finds out how much of the counted work is jobs. It reads no more rows than were counted.
func (a Admin) countJobsIn(ctx context.Context, s *Status) error {
	c := s.Counts
	if c.Ready+c.Delayed+c.EffectsFailed == 0 {
		return nil
	}
	names, err := a.unknownJobs(ctx, nil)
	for _, typ := range a.rt.program.JobTypes {
		names = append(names, a.rt.program.Types[typ].Job.Name)
	}
	if err != nil || len(names) == 0 {
		return err
	}
	waiting, err := a.rt.store.WaitingByType(ctx, s.Now.AddDate(10_000, 0, 0), c.Ready+c.Delayed)
	if err != nil {
		return err
	}
	for _, w := range waiting {
		if jobactor.IsType(w.Type) {
			s.JobActors += w.Count
		}
	}
	failed, err := a.rt.store.CountFailedEffects(ctx, c.EffectsFailed)
	for _, name := range names {
		s.JobsFailed += failed[name]
	}
	return err
}

// countBlockedRuns counts up to limit blocked runs.
func (a Admin) countBlockedRuns(ctx context.Context, now time.Time, limit int) (int, error) {
	search := actorSearch{ActorSelection: ActorSelection{State: ActorsBlocked, Limit: limit}, rt: a.rt, among: limit}
	found, err := search.find(ctx, now)
	return min(len(found), limit), err
}

// queues returns the queues with effects that are due now.
func (a Admin) queues(ctx context.Context, now time.Time) ([]QueueStatus, error) {
	queues := []QueueStatus{}
	for after, more := "", true; more; {
		list, err := a.rt.store.OldestEffects(ctx, after, MaxCount)
		if err != nil {
			return nil, err
		}
		groups := 0
		for _, e := range list {
			after, groups = e.Queue, groups+e.Groups
			if !e.DueAt.After(now) {
				queues = append(queues, QueueStatus{e.Queue, e.DueAt})
			}
		}
		more = groups == MaxCount
	}
	slices.SortStableFunc(queues, func(a, b QueueStatus) int { return a.WaitingSince.Compare(b.WaitingSince) })
	return queues, nil
}

// Process is a row of the process registry.
type Process struct {
	ID        string    `json:"id"`
	Kind      string    `json:"kind"`
	Host      string    `json:"host,omitempty"`
	PID       int       `json:"pid,omitempty"`
	State     string    `json:"state"` // running, draining, stopped
	StartedAt time.Time `json:"started_at"`
	BeatAt    time.Time `json:"beat_at"`
	StoppedAt time.Time `json:"stopped_at,omitzero"`
	Silent    bool      `json:"silent"`           // not stopped, and has missed two heartbeats
	Stale     bool      `json:"stale"`            // not stopped, and without a heartbeat for longer than Config.Stale
	Self      bool      `json:"self"`             // this process
	Crashed   bool      `json:"crashed,omitzero"` // stopped while Run was running: it was killed, or has lost the database
	Build     string    `json:"build,omitempty"`
	Types     string    `json:"types,omitempty"` // fingerprint of its actor types, state versions, observables and effects

	now   time.Time
	stale time.Duration
}

// silentAfter returns the age of its last heartbeat at which a process has missed two.
func (c *Config) silentAfter() time.Duration { return min(c.Heartbeat*5/2, c.Stale) }

// StaleIn returns how long it takes until other processes take over its work, if it sends no heartbeat.
func (p *Process) StaleIn() time.Duration { return max(p.stale-p.HeartbeatAge(), 0) }

// HeartbeatAge returns the time since the last heartbeat, by the database's clock.
func (p *Process) HeartbeatAge() time.Duration { return max(p.now.Sub(p.BeatAt), 0) }

// Age is how long ago it started, by the database's clock.
func (p *Process) Age() time.Duration { return max(p.now.Sub(p.StartedAt), 0) }

// Processes lists the registry, also processes that stopped within Config.ProcessRetention.
func (a Admin) Processes(ctx context.Context) ([]Process, error) {
	if err := a.may(ctx, "list", "process", ""); err != nil {
		return nil, err
	}
	return a.processes(ctx)
}

func (a Admin) processes(ctx context.Context) ([]Process, error) {
	stored, err := a.rt.store.Processes(ctx)
	if err != nil {
		return nil, fmt.Errorf("list processes: %w", err)
	}
	now, err := a.rt.store.Now(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the database's clock: %w", err)
	}
	list := []Process{}
	for _, s := range stored {
		p := Process{
			ID: s.ID, Kind: s.Kind, Host: s.Host, PID: s.PID, State: s.State, StartedAt: s.StartedAt, BeatAt: s.BeatAt,
			StoppedAt: s.StoppedAt, Self: s.ID == a.rt.id, now: now, stale: a.rt.cfg.Stale,
		}
		beats := p.State != "stopped" && !(p.Self && a.rt.cfg.SingleOwner) // a single owner sends no heartbeats while it is idle
		p.Silent, p.Stale = beats && p.HeartbeatAge() > a.rt.cfg.silentAfter(), beats && p.HeartbeatAge() > a.rt.cfg.Stale
		m := registry.MetadataOf(s)
		p.Build, p.Types, p.Crashed = m.Version, m.Types, p.State == "stopped" && m.Phase == registry.InRun
		list = append(list, p)
	}
	return list, nil
}
