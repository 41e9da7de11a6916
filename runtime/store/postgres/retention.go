package postgres

import (
	"context"
	"maps"
	"slices"
	"time"

	"github.com/jackc/pgx/v5"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	finishedRead    = declare("Finished")
	forget          = declare("Forget")
	forgetEffects   = declare("ForgetEffects")
	instancesRead   = declare("Instances")
	instancesStates = declare("InstancesStates")
	instancesLeft   = declare("InstancesLeft")
)

// Finished reads a page of finished history, oldest first.
func (s *Store) Finished(ctx context.Context, age time.Duration, after store.Finished, limit int) (page []store.Finished, err error) {
	err = s.read(ctx, "read finished history", func(p *pipe) {
		page = nil
		p.query(finishedRead, func(rows pgx.Rows) error {
			var f store.Finished
			var at int64
			err := rows.Scan(&f.ID, &f.Type, &at, &f.Needed)
			f.At = mailbox.Time(at)
			page = append(page, f)
			return err
		}, s.offset.Load(), age.Microseconds(), mailbox.Micros(after.At), after.ID, limit)
	})
	return page, err
}

// Forget deletes messages that are finished and that no outbox needs.
func (s *Store) Forget(ctx context.Context, ids []string) (forgotten int, err error) {
	if len(ids) == 0 {
		return 0, nil
	}
	err = s.single(ctx, "forget history", func(p *pipe) { p.counted(forget, &forgotten, ids) }, func() bool { return forgotten > 0 })
	return forgotten, err
}

// ForgetEffects deletes effects that were given up long ago.
func (s *Store) ForgetEffects(ctx context.Context, age time.Duration, limit int) (forgotten int, err error) {
	err = s.single(ctx, "forget effects", func(p *pipe) {
		p.counted(forgetEffects, &forgotten, s.offset.Load(), age.Microseconds(), limit)
	}, func() bool { return forgotten > 0 })
	return forgotten, err
}

// instanceInto empties list and returns a function that appends each instance row to it.
func instanceInto(list *[]store.Instance) func(pgx.Rows) error {
	*list = nil
	return func(rows pgx.Rows) error {
		var i store.Instance
		var created, used int64
		err := rows.Scan(&i.ID, &i.Type, &i.Key.ID, &created, &used, &i.Revision, &i.Version, &i.Pending, &i.Held, &i.Paused,
			&i.Scheduled, &i.Outbox, &i.Letters, &i.Running, (*[]byte)(&i.State))
		i.CreatedAt, i.UsedAt = mailbox.Time(created), mailbox.Time(used)
		*list = append(*list, i)
		return err
	}
}

// Instances reads a page of the actors of a type.
func (s *Store) Instances(ctx context.Context, typ, after string, limit int) (page []store.Instance, err error) {
	err = s.read(ctx, "list actors", func(p *pipe) {
		p.query(instancesRead, instanceInto(&page), s.offset.Load(), typ, after, limit)
	})
	return page, err
}

// States reads named actors of a type, with their state.
func (s *Store) States(ctx context.Context, typ string, ids []string) (found []store.Instance, err error) {
	if ids == nil {
		ids = []string{}
	}
	err = s.read(ctx, "read states", func(p *pipe) {
		p.query(instancesStates, instanceInto(&found), s.offset.Load(), typ, ids)
	})
	return found, err
}

// Expire destroys those incarnations that are quiet and were not used for that long. It skips those that another transaction has locked.
func (s *Store) Expire(ctx context.Context, instances []string, age time.Duration) (expired []store.Instance, err error) {
	err = s.transact(ctx, "expire actors", lockTimeout, func(w *work) error {
		expired = nil
		w.lock(lockSkip, instances, nil)
		if err := w.sync(); err != nil {
			return err
		}
		ids := slices.Sorted(maps.Keys(w.Instances()))
		if len(ids) == 0 {
			return nil
		}
		var list []store.Instance
		w.query(instancesLeft, instanceInto(&list), s.offset.Load(), ids)
		if err := w.sync(); err != nil {
			return err
		}
		for _, i := range list {
			if i.Quiet() && mailbox.Micros(i.UsedAt) <= w.Now-age.Microseconds() {
				expired = append(expired, i)
				w.destroy(i.ID)
			}
		}
		return w.sync()
	})
	if err != nil {
		return nil, err
	}
	return expired, nil
}
