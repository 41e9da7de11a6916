package registry

import (
	"context"
	"encoding/json"
	"runtime/debug"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
)

// Phase reports whether a process is in Runtime.Run. The store marks a process as stopped however it has ended. Its last phase distinguishes a
// crash from a program that ended without Close. It is "" before Run, and for builds that do not record it.
type Phase string

// The phases.
const (
	InRun    Phase = "running"
	AfterRun Phase = "ended"
)

// Metadata is what a process stores about itself in its row.
type Metadata struct {
	program.Build
	Phase     Phase    `json:"run,omitempty"`
	Schedules []string `json:"schedules,omitempty"` // ids of the schedules of its jobs
	Main      string   `json:"main,omitempty"`      // path of its main package, which all builds of a program share; "" up to release 0.4

	Executable string `json:"executable,omitempty"` // hash of its file, if it has schedules; "" up to release 0.4
}

func mainPackage() string {
	if info, ok := debug.ReadBuildInfo(); ok {
		return info.Path
	}
	return ""
}

// MetadataOf returns the metadata of a process. What this build cannot read is left out.
func MetadataOf(p store.Process) (m Metadata) {
	if json.Unmarshal(p.Metadata, &m) != nil {
		return Metadata{}
	}
	return m
}

// IsInRun reports whether a process has recorded that it is in Runtime.Run.
func IsInRun(p store.Process) bool { return MetadataOf(p).Phase == InRun }

// Enter records a new phase. If that fails, the next heartbeat or Leave records it.
func (r *Registry) Enter(ctx context.Context, phase Phase) {
	r.phase.Store(&phase)
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), time.Second)
	defer cancel()
	_ = r.StorePhase(ctx)
}

// StorePhase writes the phase into this process's row, unless it is there already.
func (r *Registry) StorePhase(ctx context.Context) error {
	phase := r.phase.Load()
	if phase == r.storedPhase.Load() {
		return nil
	}
	list, err := r.Store.Processes(ctx)
	own := slices.IndexFunc(list, func(p store.Process) bool { return p.ID == r.Process })
	if err != nil || own < 0 {
		return err
	}
	row := r.row()
	row.StartedAt, row.State = list[own].StartedAt, list[own].State
	if row.State == "stopped" { // it was taken for dead
		row.State = "draining"
		if *phase == InRun {
			return nil // the next heartbeat registers it again
		}
	}
	if err := r.Store.Register(ctx, row); err != nil {
		return err
	}
	r.storedPhase.Store(phase)
	return nil
}

// endedProperly reports whether Run has returned in all of these processes.
func (r *Registry) endedProperly(ctx context.Context, ids []string) bool {
	list, err := r.Store.Processes(ctx)
	ended := slices.DeleteFunc(list, func(p store.Process) bool { return !slices.Contains(ids, p.ID) || MetadataOf(p).Phase != AfterRun })
	return err == nil && len(ended) == len(ids)
}
