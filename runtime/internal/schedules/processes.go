package schedules

import (
	"cmp"
	"context"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/program"
	"github.com/lockstep-go/lockstep/runtime/internal/registry"
)

// process is a row of the registry. The process may have stopped.
type process struct {
	store.Process
	meta registry.Metadata
}

func (s *Scheduler) processes(ctx context.Context) ([]process, error) {
	rows, err := s.Store.Processes(ctx)
	if err != nil {
		return nil, fmt.Errorf("read the registry: %w", err)
	}
	list := make([]process, len(rows))
	for i, row := range rows {
		list[i] = process{row, registry.MetadataOf(row)}
	}
	return list, nil
}

// build identifies the build of the process by its version, or else by its executable. Without either, each process counts as another build.
func (p process) build() string {
	return program.CodeOf(p.meta.Version, cmp.Or(p.meta.Executable, p.ID))
}

func (p process) lists(x *schedule) bool { return slices.Contains(p.meta.Schedules, x.ID) }

// runs reports whether the process has a schedule and would start its jobs. One that drains, or does not call Run, would not.
func (p process) runs(x *schedule) bool {
	return p.State == "running" && p.meta.Phase == registry.InRun && p.lists(x)
}

// ranWithout reports whether the process belongs to a program, has called Run, and lacks a schedule. An unknown program matches all.
func (p process) ranWithout(x *schedule, main string) bool {
	return (p.meta.Main == main || p.meta.Main == "" || main == "") && p.meta.Phase != "" && !p.lists(x)
}

func (p process) livedAt(t time.Time) bool {
	return p.StartedAt.Before(t) && (p.State != "stopped" || p.BeatAt.After(t))
}
