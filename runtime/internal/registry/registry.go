// Package registry keeps the row of this process in the process registry, and takes over what dead processes left behind.
package registry

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"slices"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/executable"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/groupcommit"
	"github.com/lockstep-go/lockstep/runtime/internal/notify"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// OwnerKind is the kind of a process that has the database to itself.
const OwnerKind = "owner"

const (
	// broadcastAge is how long a broadcast waits for its own process before another one takes it over.
	broadcastAge = 10 * time.Second
	// buildAge is for how long after its end a process of another build counts: hubs that could not read the database
	// meanwhile still have to find what it committed.
	buildAge = 10 * time.Minute
)

// Registry is the process registry as one process sees it. All exported fields must be set before it is used. It is safe for concurrent
// use.
type Registry struct {
	Store   store.Store
	Program *program.Program
	Tasks   *tasks.Scheduler
	Notify  *notify.Notifier
	Writer  *groupcommit.Writer
	Emit    *telemetry.Emitter

	Process      string // id of this process
	SingleOwner  bool
	Heartbeat    time.Duration
	Stale        time.Duration
	Retention    time.Duration // of the rows of stopped processes
	Lease        time.Duration
	RecoverEvery time.Duration
	PollIdle     time.Duration

	beatAt atomic.Int64 // Unix nanoseconds of the last heartbeat
	warned bool         // that there is no bus; used by Run only

	phase, storedPhase atomic.Pointer[Phase] // the current one, and the one in the row
}

// Join registers this process. If it and another live process exclude each other, because one of them has the database to itself, Join
// returns that process, and this one has left again.
//
// On a full disk, a process that excludes no other goes on without its row, so that it can show pages. A later heartbeat registers it.
func (r *Registry) Join(ctx context.Context) (rival *store.Process, err error) {
	if err := r.Store.Register(ctx, r.row()); err != nil {
		if errors.Is(err, store.ErrDiskFull) && !r.SingleOwner {
			if owner, readErr := r.rival(ctx); owner == nil && readErr == nil {
				r.Emit.HeartbeatWritten(ctx, err)
				return nil, nil
			}
		}
		return nil, fmt.Errorf("register process: %w", err)
	}
	r.beatAt.Store(time.Now().UnixNano())
	// This process is registered already. So of two processes that start at once, at least one finds the other.
	if rival, err = r.rival(ctx); rival != nil && err == nil {
		// It may be dead. Recover finds that out from its lock, if the database has one, or from its heartbeat.
		if _, err = r.Store.Recover(ctx, r.Process, r.Stale, r.Retention); err != nil {
			rival, err = nil, fmt.Errorf("recover dead processes: %w", err)
		} else {
			rival, err = r.rival(ctx)
		}
	}
	if rival == nil && err == nil {
		return nil, nil
	}
	leaving, cancel := context.WithTimeout(context.WithoutCancel(ctx), r.Heartbeat)
	defer cancel()
	_, left := r.Store.Leave(leaving, r.Process)
	return rival, errors.Join(err, left)
}

// row returns this process's row.
func (r *Registry) row() store.Process {
	host, _ := os.Hostname()
	m := Metadata{Build: r.Program.Build(), Schedules: r.Program.ScheduleIDs(), Main: mainPackage()}
	if len(m.Schedules) > 0 {
		m.Executable, _ = executable.Hash() // a program that may not read its own file still runs
	}
	if phase := r.phase.Load(); phase != nil {
		m.Phase = *phase
	}
	metadata, _ := json.Marshal(m)
	kind := "runtime"
	if r.SingleOwner {
		kind = OwnerKind
	}
	return store.Process{ID: r.Process, Kind: kind, Host: host, PID: os.Getpid(), Metadata: metadata, State: r.state()}
}

// state returns the state for this process's row. It is "draining" from when the context of Runtime.Run has ended.
func (r *Registry) state() string {
	if r.phase.Load() != nil && !r.Tasks.Running() {
		return "draining"
	}
	return "running"
}

// rival returns a process that excludes this one and is not known to be dead, or nil.
func (r *Registry) rival(ctx context.Context) (*store.Process, error) {
	list, err := r.Store.Processes(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the registry: %w", err)
	}
	for i, p := range list {
		if p.ID != r.Process && p.State != "stopped" && (r.SingleOwner || p.Kind == OwnerKind) {
			return &list[i], nil
		}
	}
	return nil, nil
}

// Run records heartbeats, recovers the work of dead processes and delivers their broadcasts, until ctx ends. A draining process only records
// heartbeats.
func (r *Registry) Run(ctx context.Context) error {
	tick := time.NewTicker(min(r.Heartbeat, r.RecoverEvery))
	defer tick.Stop()
	for {
		switch {
		case !r.Tasks.Running():
			r.BeatIfDue(ctx)
		case !r.Tasks.OwnerIdle(r.Lease):
			if r.BeatIfDue(ctx) {
				r.warnWithoutBus(ctx)
			}
			r.Recover()
			r.Tasks.SetTimer(tasks.LostClaims, 0) // a pool can reconnect to another server without an error
			r.takeBroadcasts(ctx)
		}
		select {
		case <-ctx.Done():
			return nil
		case <-tick.C:
		}
	}
}

// BeatIfDue records a heartbeat if the last one is old enough, and reports whether it did. A process whose row was deleted while it slept
// registers again.
func (r *Registry) BeatIfDue(ctx context.Context) (beat bool) {
	last := r.beatAt.Load()
	if time.Since(time.Unix(0, last)) < r.Heartbeat || !r.beatAt.CompareAndSwap(last, time.Now().UnixNano()) {
		return false
	}
	ctx, cancel := context.WithTimeout(ctx, r.Heartbeat)
	defer cancel()
	outcome, err := r.Store.Beat(ctx, r.Process, r.state())
	if err == nil && outcome == store.Missing {
		err = r.Store.Register(ctx, r.row())
	}
	if !errors.Is(ctx.Err(), context.Canceled) {
		r.Emit.HeartbeatWritten(ctx, err)
	}
	if err != nil {
		r.beatAt.Store(last)
		return false
	}
	_ = r.StorePhase(ctx)
	return true
}

// Drain records that this process starts no more work.
func (r *Registry) Drain(ctx context.Context) {
	ctx, cancel := context.WithTimeout(ctx, time.Second)
	defer cancel()
	_, _ = r.Store.Beat(ctx, r.Process, r.state())
}

// Leave gives back what this process still has and marks it stopped. It retries after transient errors, until ctx ends.
func (r *Registry) Leave(ctx context.Context) error {
	_ = r.StorePhase(ctx)
	for wait := 10 * time.Millisecond; ; wait = min(2*wait, time.Second) {
		left, err := r.Store.Leave(ctx, r.Process)
		if !errors.Is(err, store.ErrTransient) || ctx.Err() != nil {
			if left.Messages+left.Effects > 0 {
				r.Notify.AllWork()
			}
			return err
		}
		tasks.Sleep(ctx, wait)
	}
}

// Recover makes the work of dead processes due again.
func (r *Registry) Recover() {
	ctx, cancel := context.WithTimeout(context.Background(), r.Heartbeat)
	defer cancel()
	found, err := r.Store.Recover(ctx, r.Process, r.Stale, r.Retention)
	if err != nil {
		r.Emit.PartFailed(context.Background(), "recovery", err, 0)
		return
	}
	if found.Watched {
		r.Notify.Watched.Publish(struct{}{})
	}
	r.Notify.Recovered(&found)
	for _, row := range found.Refused {
		r.Emit.PartFailed(ctx, "recovery", row, row.In)
	}
	work := found.Messages + found.Effects + found.Broadcasts + len(found.Dead)
	if len(found.Processes)+work == 0 {
		return
	}
	if work > 0 || !r.endedProperly(ctx, found.Processes) {
		r.Emit.WorkRecovered(ctx, &found)
	}
	r.Tasks.Wake(tasks.Messages, 0)
	r.Tasks.Wake(tasks.Effects, 0)
	r.Tasks.Wake(tasks.Sweep, 0) // a dead process may have been deleting the history of a destroyed actor
	if !r.Tasks.Running() {
		r.Notify.AllWork()
	}
}

// takeBroadcasts delivers what other processes committed but did not deliver in time.
func (r *Registry) takeBroadcasts(ctx context.Context) {
	taken, err := r.Store.TakeBroadcasts(ctx, r.Process, broadcastAge, 100)
	if err != nil {
		if ctx.Err() == nil {
			r.Emit.PartFailed(ctx, "broadcasts", err, 0)
		}
		return
	}
	for _, b := range taken {
		r.Notify.BroadcastForOther(b)
		r.Emit.BroadcastPublished(ctx, telemetry.BroadcastAdopted, &b)
		r.Writer.DeleteBroadcast(b.ID, b.Actor)
	}
}

// warnWithoutBus logs once that there are other processes, and that no bus carries hints between them.
func (r *Registry) warnWithoutBus(ctx context.Context) {
	if r.Notify.Bus != nil || r.warned {
		return
	}
	list, err := r.Store.Processes(ctx)
	if err != nil {
		return // the next heartbeat tries again
	}
	now, err := r.Store.Now(ctx)
	if err != nil {
		return
	}
	r.warned = slices.ContainsFunc(list, func(p store.Process) bool {
		return p.ID != r.Process && p.State == "running" && now.Sub(p.BeatAt) < r.Stale
	})
	if r.warned {
		r.Emit.NoBus(ctx, r.Store.Dialect(), r.PollIdle)
	}
}

// HasOtherBuilds reports whether a process of another build uses the database, or did until a while ago: one whose program has another
// version, or other actor types, observables or effects.
func (r *Registry) HasOtherBuilds(ctx context.Context) (bool, error) {
	if r.SingleOwner {
		return false, nil
	}
	list, err := r.Store.Processes(ctx)
	if err != nil {
		return false, fmt.Errorf("read the registry: %w", err)
	}
	own := r.Program.Build()
	others := slices.DeleteFunc(list, func(p store.Process) bool {
		var b program.Build
		return p.ID == r.Process || json.Unmarshal(p.Metadata, &b) == nil && b == own
	})
	if len(others) == 0 {
		return false, nil
	}
	now, err := r.Store.Now(ctx)
	if err != nil {
		return false, fmt.Errorf("read the registry: %w", err)
	}
	return slices.ContainsFunc(others, func(p store.Process) bool {
		return p.State != "stopped" || now.Sub(p.StoppedAt) < buildAge
	}), nil
}
