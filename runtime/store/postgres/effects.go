package postgres

import (
	"context"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	effectsClaim  = declare("EffectsClaim")
	effectsRenew  = declare("EffectsRenew")
	effectAgain   = declare("EffectAgain")
	effectFail    = declare("EffectFail")
	effectsFailed = declare("EffectsFailed")
	effectsRead   = declare("Effects")
	effectRead    = declare("EffectRead")
	effectRetry   = declare("EffectRetry")
)

// ClaimEffects takes due effects of each name, counting the attempt.
func (s *engine) ClaimEffects(ctx context.Context, owner string, slots map[string]int, lease time.Duration) (taken []store.Effect, err error) {
	names, most := []string{}, []int{}
	for name, n := range slots {
		names, most = append(names, name), append(most, n)
	}
	err = s.single(ctx, "claim effects", func(p *pipe) {
		taken = nil
		p.query(effectsClaim, func(rows pgx.Rows) error {
			e, err := readEffect(rows)
			taken = append(taken, e)
			return err
		}, owner, s.offset.Load(), names, most, lease.Microseconds())
	}, func() bool { return len(taken) > 0 })
	if err != nil {
		return nil, err
	}
	return taken, nil
}

// readEffect reads an effect that was claimed.
func readEffect(rows pgx.Rows) (e store.Effect, err error) {
	err = rows.Scan(&e.ID, &e.Name, (*[]byte)(&e.Arguments), &e.Done, &e.Failed, &e.MaxAttempts, (*[]byte)(&e.Meta), &e.Instance,
		&e.Attempt, &e.Before, &e.Type, &e.ActorID)
	e.Queue = e.Name
	return e, err
}

// RenewEffects extends the leases of effects that the owner is running.
func (s *engine) RenewEffects(ctx context.Context, owner string, ids []string, lease time.Duration) error {
	if len(ids) == 0 {
		return nil
	}
	return s.single(ctx, "renew effects", func(p *pipe) {
		p.exec(effectsRenew, ids, owner, s.offset.Load(), lease.Microseconds())
	}, func() bool { return true })
}

// saveEffects queues the writes for attempts that have ended.
func (w *work) saveEffects(c *mailbox.Changes) {
	for _, o := range c.EffectsAgain {
		uncount := 0
		if o.Uncount {
			uncount = 1
		}
		w.exec(effectAgain, o.ID, w.Now+max(o.Retry, 0).Microseconds(), uncount, optional(o.ErrorKind), optional(o.ErrorText))
	}
	if len(c.EffectsDone) > 0 {
		w.exec(effectDone, c.EffectsDone)
	}
	for _, o := range c.EffectsFailed {
		w.exec(effectFail, o.ID, w.Now, o.ErrorKind, o.ErrorText)
	}
}

// FailedEffects reads effects that were given up, in the order in which they failed.
func (s *engine) FailedEffects(ctx context.Context, name string, failed time.Time, id string, limit int) (list []store.FailedEffect, err error) {
	err = s.read(ctx, "list failed effects", func(p *pipe) {
		list = nil
		p.query(effectsFailed, func(rows pgx.Rows) error {
			var e store.FailedEffect
			var at int64
			err := rows.Scan(&e.ID, &e.Name, (*[]byte)(&e.Arguments), &e.Instance, &e.Type, &e.ActorID, &e.Attempt, &e.Before, &at,
				&e.ErrorKind, &e.ErrorText)
			e.FailedAt = mailbox.Time(at)
			list = append(list, e)
			return err
		}, name, mailbox.Micros(failed), id, limit)
	})
	return list, err
}

// Effects reads the progress of effects.
func (s *engine) Effects(ctx context.Context, ids []string) (found []store.EffectProgress, err error) {
	err = s.read(ctx, "read effects", func(p *pipe) {
		found = nil
		p.query(effectsRead, func(rows pgx.Rows) error {
			var e store.EffectProgress
			var due int64
			err := rows.Scan(&e.ID, &e.Attempts, &due, &e.ErrorKind, &e.ErrorText, (*[]byte)(&e.Arguments))
			e.DueAt = mailbox.Time(due)
			found = append(found, e)
			return err
		}, ids)
	})
	return found, err
}

// RetryEffect makes an effect that was given up due now.
func (s *engine) RetryEffect(ctx context.Context, id string) (e store.Effect, o store.Outcome, err error) {
	err = s.single(ctx, "retry effect "+id, func(p *pipe) {
		e, o = store.Effect{}, store.Missing
		p.query(effectRead, func(rows pgx.Rows) error {
			var state string
			err := rows.Scan(&e.Name, &e.Instance, &e.Type, &e.ActorID, &state)
			e.ID, o = id, store.Done
			if state == "pending" {
				o = store.Duplicate
			}
			return err
		}, id)
		p.exec(effectRetry, id, s.offset.Load())
	}, func() bool { return o == store.Done })
	if err != nil {
		return store.Effect{}, "", err
	}
	return e, o, nil
}
