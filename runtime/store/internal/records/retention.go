package records

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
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
func (s *Store) Finished(ctx context.Context, age time.Duration, after store.Finished, limit int) ([]store.Finished, error) {
	scan := func(r Row) store.Finished {
		return store.Finished{ID: r.text(0), Type: r.text(1), At: r.time(2), Needed: r.bool(3)}
	}
	return readAll(ctx, s.db, "read finished history", scan,
		finishedRead.with(Args{"age": age, "after": after.At, "after_id": after.ID, "limit": limit}))
}

// Forget deletes those of the messages that are finished and no longer needed.
func (s *Store) Forget(ctx context.Context, ids []string) (int, error) {
	if len(ids) == 0 {
		return 0, nil
	}
	return s.db.Write(ctx, "forget history", forget.with(Args{"ids": ids}))
}

// ForgetEffects deletes effects that failed permanently long ago.
func (s *Store) ForgetEffects(ctx context.Context, age time.Duration, limit int) (int, error) {
	return s.db.Write(ctx, "forget effects", forgetEffects.with(Args{"age": age, "limit": limit}))
}

// Instances reads a page of the actors of a type.
func (s *Store) Instances(ctx context.Context, typ, after string, limit int) ([]store.Instance, error) {
	return readAll(ctx, s.db, "list actors", scanInstance, instancesRead.with(Args{"actor_type": typ, "actor_id": after, "limit": limit}))
}

// States reads named actors of a type, with their state.
func (s *Store) States(ctx context.Context, typ string, ids []string) ([]store.Instance, error) {
	scan := func(r Row) store.Instance {
		i := scanInstance(r)
		i.State = r.doc(14)
		return i
	}
	return readAll(ctx, s.db, "read states", scan, instancesStates.with(Args{"actor_type": typ, "actor_ids": distinct(ids)}))
}

// Expired returns those of the instances that are quiet and were last used at usedBy or before, in microseconds. The driver has locked
// the instances, and destroys those that are returned.
func Expired(tx Tx, instances []string, usedBy int64) (expired []store.Instance, err error) {
	if len(instances) == 0 {
		return nil, nil
	}
	rows, err := tx.Read(instancesLeft.with(Args{"ids": distinct(instances)}))
	if err != nil {
		return nil, err
	}
	for _, r := range rows {
		if i := scanInstance(r); i.Quiet() && mailbox.Micros(i.UsedAt) <= usedBy {
			expired = append(expired, i)
		}
	}
	return expired, nil
}

// IsBusy returns store.Instance.Busy of an instance that the driver has locked.
func IsBusy(tx Tx, instance string) (bool, error) {
	rows, err := tx.Read(instancesLeft.with(Args{"ids": []string{instance}}))
	if err != nil || len(rows) == 0 {
		return false, err
	}
	i := scanInstance(rows[0])
	return i.Busy(), nil
}

func scanInstance(r Row) store.Instance {
	return store.Instance{
		ID: r.text(0), Key: r.key(1), CreatedAt: r.time(3), UsedAt: r.time(4), Revision: r.int64(5), Version: r.int(6), Pending: r.int(7),
		Held: r.bool(8), Paused: r.bool(9), Scheduled: r.bool(10), Outbox: r.bool(11), Letters: r.bool(12), Running: r.bool(13),
	}
}
