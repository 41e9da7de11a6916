package postgres

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
	"github.com/lockstep-go/lockstep/runtime/store/internal/records"
)

// Snapshot reads the committed state of an actor. The snapshot of a missing actor is zero.
//
// Deprecated: Use [store.ReadSnapshot] or [Store.Snapshots].
func (s *Store) Snapshot(ctx context.Context, k store.Key) (actors.Snapshot, error) {
	return store.ReadSnapshot(ctx, s, k)
}

// Alarms reads an instance's reminders.
//
// Deprecated: Use [Store.RemindersOf].
func (s *Store) Alarms(ctx context.Context, instance string) ([]actors.Reminder, error) {
	return s.RemindersOf(ctx, instance)
}

// FinishEffects ends attempts at effects, and returns the messages that it has enqueued for their actors.
//
// Deprecated: Pass the outcomes to [Store.Flush] in Flush.Effects.
func (s *Store) FinishEffects(ctx context.Context, outcomes []*store.EffectOutcome) ([]store.Message, error) {
	return mailbox.FinishEffects(ctx, s, outcomes)
}

// DeadLettersAfter reads up to limit dead letters that follow (failed, id), the oldest first. A zero time is the beginning.
//
// Deprecated: Use the methods ListLetters and DeadLetter of [store.Letters].
func (s *Store) DeadLettersAfter(ctx context.Context, failed time.Time, id string, limit int) (list []store.DeadLetter, err error) {
	return records.DeadLettersAfter(ctx, recordsDB{s}, failed, id, limit)
}
