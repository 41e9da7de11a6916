package sqlite

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	effectsWaiting = declare("EffectsWaiting")
	effectsDue     = declare("EffectsDue")
	effectsClaim   = declare("EffectsClaim")
	effectRenew    = declare("EffectRenew")
	effectAgain    = declare("EffectAgain")
	effectDone     = declare("EffectDone")
	effectFail     = declare("EffectFail")
	effectsFailed  = declare("EffectsFailed")
	effectsRead    = declare("Effects")
	effectRead     = declare("EffectRead")
	effectRetry    = declare("EffectRetry")
)

// ClaimEffects takes due effects of each name, counting the attempt.
func (s *engine) ClaimEffects(ctx context.Context, owner string, slots map[string]int, lease time.Duration) (taken []store.Effect, err error) {
	names := slices.Sorted(maps.Keys(slots))
	if found, err := s.waiting(ctx, effectsWaiting, list(names), s.now()); err != nil || !found {
		return nil, err
	}
	err = s.write(ctx, "claim effects", func(w *work) error {
		var ids []string
		for _, name := range names {
			err := w.all(effectsDue, func(r row) error {
				ids = append(ids, r.text(0))
				return nil
			}, name, w.Now, slots[name])
			if err != nil {
				return err
			}
		}
		taken, err = w.claimEffects(ids, owner, lease)
		return err
	})
	if err != nil {
		return nil, err
	}
	return taken, nil
}

// claimEffects claims effects and returns them in the order of ids. Nothing else in the transaction may change instances or effects.
func (w *work) claimEffects(ids []string, owner string, lease time.Duration) ([]store.Effect, error) {
	claimed, places := make([]store.Effect, len(ids)), make(map[string]int, len(ids))
	for n, id := range ids {
		places[id] = n
	}
	return claimed, w.withCache(func() error {
		if len(ids) == 0 {
			return nil
		}
		return w.all(effectsClaim, func(r row) error {
			e := store.Effect{
				ID: r.text(0), Name: r.text(1), Queue: r.text(2), Partition: r.text(3), Arguments: r.doc(4), Done: r.text(5), Failed: r.text(6),
				MaxAttempts: int(r.int(7)), Meta: r.doc(8), Attempt: int(r.int(9)), Before: int(r.int(10)),
				Instance: r.text(11), Type: r.text(12), ActorID: r.text(13),
			}
			claimed[places[e.ID]] = e
			w.cacheEffect(e.ID, mailbox.Effect{Instance: e.Instance, Owner: owner, Attempt: e.Attempt, Withdrawn: e.Withdrawn()})
			return nil
		}, owner, w.Now+lease.Microseconds(), list(ids))
	})
}

// RenewEffects extends the leases of effects that the owner is running.
func (s *engine) RenewEffects(ctx context.Context, owner string, ids []string, lease time.Duration) error {
	if len(ids) == 0 {
		return nil
	}
	return s.write(ctx, "renew effects", func(w *work) error {
		for _, id := range ids {
			if _, err := w.exec(effectRenew, w.Now+lease.Microseconds(), id, owner, w.Now); err != nil {
				return err
			}
		}
		return nil
	})
}

// FailedEffects reads effects that were given up, in the order in which they failed.
func (s *engine) FailedEffects(ctx context.Context, name string, failed time.Time, id string, limit int) (list []store.FailedEffect, err error) {
	var after int64
	if !failed.IsZero() {
		after = micros(failed)
	}
	err = s.read(ctx, "list failed effects", func(q session) error {
		list = nil
		return q.all(effectsFailed, func(r row) error {
			list = append(list, store.FailedEffect{
				Effect: store.Effect{
					ID: r.text(0), Name: r.text(1), Arguments: r.doc(2), Instance: r.text(3), Type: r.text(4), ActorID: r.text(5),
					Attempt: int(r.int(6)), Before: int(r.int(7)),
				},
				FailedAt: r.time(8), ErrorKind: r.text(9), ErrorText: r.text(10),
			})
			return nil
		}, name, after, id, limit)
	})
	return list, err
}

// Effects reads the progress of effects.
func (s *engine) Effects(ctx context.Context, ids []string) (found []store.EffectProgress, err error) {
	err = s.read(ctx, "read effects", func(q session) error {
		found = nil
		return q.all(effectsRead, func(r row) error {
			found = append(found, store.EffectProgress{
				ID: r.text(0), Attempts: int(r.int(1)), DueAt: r.time(2), ErrorKind: r.text(3), ErrorText: r.text(4), Arguments: r.doc(5),
			})
			return nil
		}, list(ids))
	})
	return found, err
}

// RetryEffect makes an effect that was given up due now.
func (s *engine) RetryEffect(ctx context.Context, id string) (e store.Effect, o store.Outcome, err error) {
	err = s.write(ctx, "retry effect "+id, func(w *work) error {
		r, ok, err := w.first(effectRead, id)
		if err != nil || !ok {
			o = store.Missing
			return err
		}
		e = store.Effect{ID: id, Name: r.text(0), Instance: r.text(1), Type: r.text(2), ActorID: r.text(3)}
		if r.text(4) == "pending" {
			o = store.Duplicate
			return nil
		}
		o = store.Done
		_, err = w.exec(effectRetry, w.Now, id)
		return err
	})
	if err != nil {
		return store.Effect{}, "", err
	}
	return e, o, nil
}
