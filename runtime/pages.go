package runtime

import (
	"context"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
)

// This file has what a hub of live pages needs of a runtime: see hub.Source. None of it asks a policy, because the hub does.

// Snapshots reads the committed state of several actors, in the order of their addresses and in one round trip to the
// database for up to 1,000 of them. The snapshot of an actor that does not exist is zero. No policy is asked.
func (rt engine) Snapshots(ctx context.Context, of []actors.Address) ([]actors.Snapshot, error) {
	snapshots, err := rt.store.Snapshots(ctx, of)
	for i := range snapshots {
		if rt.rowType(of[i].Type) != nil {
			snapshots[i].RightsChanged = snapshots[i].Revision
		}
	}
	return snapshots, err
}

// Committed is Snapshots for one actor. It also reads a live query.
func (rt engine) Committed(ctx context.Context, a actors.Address) (actors.Snapshot, error) {
	if rt.IsQuery(a.Type) {
		return rt.queries.Read(ctx, a)
	}
	return rt.snapshots.Read(ctx, rt.store, a)
}

// Stamps reads, for each actor, the stamp of its last broadcast and its state's revision. No policy is asked.
func (rt engine) Stamps(ctx context.Context, of []actors.Address) ([]untyped.Progress, error) {
	return rt.store.Stamps(ctx, of)
}

// DataVersion returns a number that grows with every commit to the database, of this process or another. It is 0 if the
// database cannot report that cheaply. What is read after the call is at least as new as the number.
func (rt engine) DataVersion(ctx context.Context) (int64, error) {
	others, err := rt.store.Changes(ctx)
	if err != nil || others == -1 {
		return 0, err
	}
	return others + rt.store.Stats().Commits, nil
}

// Follow calls receive with every broadcast that this process learns of, until stop is called. Broadcasts of commits of this process come
// in order for each actor. Others are hints of a Bus, or were taken over from another process: they have only the actor, instance,
// Revision and perhaps the message, and Previous is equal to Revision, so they cover no interval. They may be late, repeated or untrue.
// receive must return quickly, and must not call methods of the runtime that write.
func (rt engine) Follow(receive func(untyped.Broadcast)) (stop func()) {
	return rt.notify.Broadcasts.Subscribe(receive)
}

// Presence returns the part of the store in which package web records who is at which place.
func (rt engine) Presence() store.Presence { return rt.store }

// SingleOwner reports whether this process has the database to itself, so that nothing changes unless this process changes it.
func (rt engine) SingleOwner() bool { return rt.cfg.SingleOwner }

// Mixed reports whether a process of another build uses the database, or did until a while ago: one whose program has another version, or
// other actor types, observables or effects. The broadcasts of such a process name only the observables that it knows.
func (rt engine) Mixed(ctx context.Context) (bool, error) { return rt.registry.HasOtherBuilds(ctx) }

const (
	// revocationAge is how long a revocation is kept for the hubs to read, which they do every second. A hub that could not for longer
	// closes its sockets. The pages reconnect, and the policies decide about them again.
	revocationAge = 10 * time.Minute
	// revocationPage is how many are read at once.
	revocationPage = 500
)

// Revoke withdraws rights from open pages in every process: at once in this one, and in the others after a hint or within a second. Call it
// after the session is deleted, when new requests are refused already. If it returns an error, other processes may not learn of the
// revocation, so call it again.
func (rt *Runtime) Revoke(ctx context.Context, r actors.Revocation) error {
	return rt.revoke(ctx, untyped.NewRevoked(r.Principal, r.Session, r.Actor))
}

func (rt *Runtime) revoke(ctx context.Context, digests untyped.Revoked) error {
	if digests == (untyped.Revoked{}) {
		return nil
	}
	if rt.closed.Load() {
		return actors.ErrClosed
	}
	digests.ID = ids.New()
	rt.notify.Revocations.Publish(digests)
	if rt.cfg.SingleOwner {
		return nil // no other process has pages
	}
	if err := rt.store.Revoke(ctx, digests, revocationAge); err != nil {
		return fmt.Errorf("revoke: %w", err)
	}
	rt.notify.Revoked()
	return nil
}

// Revocations reads some of the revocations after a position, in order, and the newest position. If that is below after, the database was
// restored from a backup. If the first revocation is beyond after + 1, some were deleted before they were read.
func (rt engine) Revocations(ctx context.Context, after int64) (list []untyped.Revoked, newest int64, err error) {
	if rt.cfg.SingleOwner {
		return nil, 0, nil
	}
	return rt.store.Revocations(ctx, after, revocationPage)
}

// FollowRevocations calls receive, until stop is called, with each revocation of this process before it is written, and with a zero one
// when other processes may have written some. receive must return quickly, and must not call the runtime.
func (rt engine) FollowRevocations(receive func(untyped.Revoked)) (stop func()) {
	return rt.notify.Revocations.Subscribe(receive)
}
