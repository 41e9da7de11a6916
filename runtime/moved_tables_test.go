package runtime_test

import (
	"context"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

func (m *moved) CountersOf(t store.Table, key string) []string {
	return m.at().CountersOf(t, key)
}

func (m *moved) Counters(ctx context.Context, names []string) (store.Counters, error) {
	return m.at().Counters(ctx, names)
}

func (m *moved) ReadRows(ctx context.Context, r store.RowsRead) (store.RowsResult, error) {
	return m.at().ReadRows(ctx, r)
}

func (m *moved) RowReaders() int {
	return m.at().RowReaders()
}

func (m *moved) MarkChanged(ctx context.Context, tx actors.Tx, name string) error {
	return m.at().MarkChanged(ctx, tx, name)
}

func (m *moved) MergeCounters(ctx context.Context) error {
	return m.at().MergeCounters(ctx)
}

func (m *moved) Triggers(ctx context.Context, tables []store.Table) ([]store.Trigger, error) {
	return m.at().Triggers(ctx, tables)
}

func (m *moved) MissingTriggers(ctx context.Context, tables []store.Table) ([]store.Trigger, error) {
	return m.at().MissingTriggers(ctx, tables)
}

func (m *moved) InstallTriggers(ctx context.Context, tables []store.Table) error {
	return m.at().InstallTriggers(ctx, tables)
}

func (m *moved) UnusedTriggers(ctx context.Context, tables []store.Table) ([]store.Trigger, error) {
	return m.at().UnusedTriggers(ctx, tables)
}

func (m *moved) DropTriggers(ctx context.Context, keep []store.Table) error {
	return m.at().DropTriggers(ctx, keep)
}

func (m *moved) Fingerprint(t store.Table, key string) string {
	return m.at().Fingerprint(t, key)
}

func (m *moved) ChangedKeys(ctx context.Context, since map[string]store.KeyChanges) (map[string]store.KeyChanges, error) {
	return m.at().ChangedKeys(ctx, since)
}
