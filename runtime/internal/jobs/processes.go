package jobs

import (
	"context"
	"fmt"
	"slices"

	"github.com/lockstep-go/lockstep/runtime/internal/registry"
	"github.com/lockstep-go/lockstep/runtime/store"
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

func (p process) lists(x *schedule) bool { return slices.Contains(p.meta.Schedules, x.ID) }

// runs reports whether the process has a schedule and would start its jobs. One that drains, or does not call Run, would not.
func (p process) runs(x *schedule) bool {
	return p.State == "running" && p.meta.Phase == registry.InRun && p.lists(x)
}
