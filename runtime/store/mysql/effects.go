package mysql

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
	effectsRenew   = declare("EffectsRenew")
	effectsLock    = declare("EffectsLock")
	effectsDone    = declare("EffectsDone")
	effectsEnd     = declare("EffectsEnd")
	effectsFailed  = declare("EffectsFailed")
	effectsRead    = declare("Effects")
	effectRead     = declare("EffectRead")
	effectRetry    = declare("EffectRetry")
)

// ClaimEffects claims due effects of each name and counts the attempt. It skips those that another process is claiming.
func (s *engine) ClaimEffects(ctx context.Context, owner string, slots map[string]int, lease time.Duration) (taken []store.Effect, err error) {
	names, err := s.dueEffects(ctx, slices.Sorted(maps.Keys(slots)))
	if err != nil || len(names) == 0 {
		return nil, err
	}
	err = s.write(ctx, "claim effects", func(w *work) error {
		taken = nil
		if err := w.readClock(nil); err != nil {
			return err
		}
		for _, name := range names {
			err := w.all(effectsDue, func(r row) error {
				taken = append(taken, readEffect(r))
				return nil
			}, name, w.Now, slots[name])
			if err != nil {
				return err
			}
		}
		ids := make([]any, len(taken))
		for n := range taken {
			ids[n] = taken[n].ID
		}
		return w.change(effectsClaim, []any{owner, w.Now + lease.Microseconds()}, ids)
	})
	if err != nil {
		return nil, err
	}
	return taken, nil
}

// readEffect reads an effect that is about to be claimed.
func readEffect(r row) store.Effect {
	return store.Effect{
		ID: r.text(0), Name: r.text(1), Queue: r.text(1), Arguments: r.doc(2), Done: r.text(3), Failed: r.text(4),
		MaxAttempts: int(r.int(5)), Meta: r.doc(6), Instance: r.text(7), Type: r.text(8), ActorID: r.text(9),
		Attempt: int(r.int(10)) + 1, Before: int(r.int(11)),
	}
}

// dueEffects returns those of the names that have a due effect.
func (s *engine) dueEffects(ctx context.Context, names []string) ([]string, error) {
	return read(ctx, s, "look for effects", func(q *session) (due []string, err error) {
		for part := range slices.Chunk(names, maxRows) {
			err := q.allText(s.texts.text(effectsWaiting, len(part)), func(r row) error {
				due = append(due, r.text(0))
				return nil
			}, append(values(part), s.offset.Load()))
			if err != nil {
				return nil, err
			}
		}
		return due, nil
	})
}

// RenewEffects extends the leases of effects that a process is running.
func (s *engine) RenewEffects(ctx context.Context, owner string, ids []string, lease time.Duration) error {
	if len(ids) == 0 {
		return nil
	}
	return s.write(ctx, "renew effects", func(w *work) error {
		return w.change(effectsRenew, []any{s.offset.Load() + lease.Microseconds(), owner, s.offset.Load()}, values(ids))
	})
}

// lockEffects locks effects whose attempts end. Their actors are locked before, as in Destroy, and those of busy actors are busy too.
func (w *work) lockEffects(outcomes []*store.EffectOutcome) error {
	var ids []any
	for _, o := range outcomes {
		if o.Message != nil && !o.Again && w.IsBusy(o.Instance) {
			w.AddEffect(o.ID, mailbox.Effect{Busy: true})
		} else {
			ids = append(ids, o.ID)
		}
	}
	return w.each(effectsLock, 1, ids, func(r row) error {
		w.AddEffect(r.text(0), mailbox.Effect{Instance: r.text(1), Owner: r.text(2), Attempt: int(r.int(3)), Withdrawn: r.int(4) == 0})
		return nil
	})
}

// FailedEffects returns effects that failed permanently, in the order in which they failed.
func (s *engine) FailedEffects(ctx context.Context, name string, failed time.Time, id string, limit int) ([]store.FailedEffect, error) {
	return read(ctx, s, "list failed effects", func(q *session) (list []store.FailedEffect, err error) {
		at := mailbox.Micros(failed)
		err = q.all(effectsFailed, func(r row) error {
			list = append(list, store.FailedEffect{
				Effect: store.Effect{
					ID: r.text(0), Name: r.text(1), Arguments: r.doc(2), Instance: r.text(3), Type: r.text(4), ActorID: r.text(5),
					Attempt: int(r.int(6)), Before: int(r.int(7)),
				},
				FailedAt: r.time(8), ErrorKind: r.text(9), ErrorText: r.text(10),
			})
			return nil
		}, at, at, id, name, name, limit)
		return list, err
	})
}

// Effects reads how far effects have come.
func (s *engine) Effects(ctx context.Context, ids []string) ([]store.EffectProgress, error) {
	return read(ctx, s, "read effects", func(q *session) (found []store.EffectProgress, err error) {
		err = q.each(effectsRead, 1, values(ids), func(r row) error {
			found = append(found, store.EffectProgress{
				ID: r.text(0), Attempts: int(r.int(1)), DueAt: r.time(2), ErrorKind: r.text(3), ErrorText: r.text(4), Arguments: r.doc(5),
			})
			return nil
		})
		return found, err
	})
}

// RetryEffect makes an effect due again that failed permanently.
func (s *engine) RetryEffect(ctx context.Context, id string) (e store.Effect, o store.Outcome, err error) {
	err = s.write(ctx, "retry effect "+id, func(w *work) error {
		r, ok, err := w.first(effectRead, id)
		if err != nil || !ok {
			e, o = store.Effect{}, store.Missing
			return err
		}
		e = store.Effect{ID: id, Name: r.text(0), Instance: r.text(1), Type: r.text(2), ActorID: r.text(3)}
		if r.text(4) == "pending" {
			o = store.Duplicate
			return nil
		}
		o = store.Done
		if err := w.readClock(nil); err != nil {
			return err
		}
		_, err = w.exec(effectRetry, w.Now, id)
		return err
	})
	if err != nil {
		return store.Effect{}, "", err
	}
	return e, o, nil
}
