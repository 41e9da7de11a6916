package postgres

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
)

// JobNames implements store.JobStore.
func (s *Store) JobNames(ctx context.Context, limit int) ([]string, error) {
	return records.JobNames(ctx, recordsDB{s}, limit)
}

// CountJobs implements store.JobStore.
func (s *Store) CountJobs(ctx context.Context, names []string, now time.Time, limit int) (map[store.JobGroup]store.JobCount, error) {
	return records.CountJobs(ctx, recordsDB{s}, names, now, limit)
}

// FindJobs implements store.JobStore.
func (s *Store) FindJobs(ctx context.Context, p store.JobPage) ([]store.Position, error) {
	return records.FindJobs(ctx, recordsDB{s}, p)
}

// ReadJobs implements store.JobStore.
func (s *Store) ReadJobs(ctx context.Context, ids []string, now time.Time) ([]store.Job, error) {
	return records.ReadJobs(ctx, recordsDB{s}, ids, now)
}

// HurryEffects implements store.JobStore.
func (s *Store) HurryEffects(ctx context.Context, ids []string, now time.Time) (int, error) {
	return records.HurryEffects(ctx, recordsDB{s}, ids, now)
}

// DeleteEffects implements store.JobStore.
func (s *Store) DeleteEffects(ctx context.Context, ids []string) (int, error) {
	return records.DeleteEffects(ctx, recordsDB{s}, ids)
}
