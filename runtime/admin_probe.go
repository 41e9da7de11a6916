package runtime

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
)

// probeType is the actor type of Doctor's round trip. No application can define it, because of the colon.
const probeType = "lockstep:doctor"

// abandonedProbeAge is the age at which Doctor removes a probe that a killed process has left behind.
const abandonedProbeAge = time.Minute

// checkRoundTrip performs all writes of an Ask on a temporary actor, and removes that actor.
func (a Admin) checkRoundTrip(ctx context.Context, r *Report) {
	begun := time.Now()
	if err := a.roundTrip(ctx); err != nil {
		r.add("round trip", Fail, "%v", err)
		return
	}
	r.add("round trip", Pass, "a message was stored, claimed and committed within %s", atMost(time.Since(begun)))
}

func (a Admin) roundTrip(ctx context.Context) (err error) {
	a.removeOldProbes(ctx)
	probe := store.Key{Type: probeType, ID: ids.New()}
	defer func() { err = errors.Join(err, a.removeProbe(ctx, probe)) }()
	e := &store.Enqueue{
		Message: store.Message{
			ID: ids.New(), Type: probe.Type, ActorID: probe.ID, Operation: "probe", Arguments: json.RawMessage(`{}`),
			Origin: store.FromOperator, MaxAttempts: 1,
		},
		Claim: &store.Claim{Owner: a.rt.id, Token: ids.New(), Lease: a.rt.cfg.Lease},
	}
	if err := a.rt.store.Flush(ctx, &store.Flush{Enqueues: []*store.Enqueue{e}}); err != nil {
		return fmt.Errorf("store a message: %w", err)
	}
	if e.Outcome != store.Done || e.Claimed == nil {
		return fmt.Errorf("store a message: %s, and it was not claimed", e.Outcome)
	}
	turn := &e.Claimed.Turn
	c := &store.Commit{
		Fence: turn.Fence, Message: turn.ID, Sequence: turn.Sequence, Status: store.Completed, Result: json.RawMessage(`true`),
		State: json.RawMessage(`{"probed":true}`), Version: 1,
	}
	if err := a.rt.store.Flush(ctx, &store.Flush{Commits: []*store.Commit{c}}); err != nil {
		return fmt.Errorf("commit a turn: %w", err)
	}
	if c.Outcome != store.Done {
		return fmt.Errorf("commit a turn: %s", c.Outcome)
	}
	snap, err := store.ReadSnapshot(ctx, a.rt.store, probe)
	if err != nil {
		return fmt.Errorf("read what was committed: %w", err)
	}
	if string(snap.State) != string(c.State) || snap.Revision != turn.Sequence {
		return fmt.Errorf("read what was committed: revision %d, want %d, or another state", snap.Revision, turn.Sequence)
	}
	return nil
}

// removeProbe deletes the probe and its history, even if ctx has ended.
func (a Admin) removeProbe(ctx context.Context, probe store.Key) error {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), 5*time.Second)
	defer cancel()
	if _, err := a.rt.store.Destroy(ctx, probe); err != nil {
		return fmt.Errorf("remove the probe: %w", err)
	}
	if _, err := a.rt.store.Sweep(ctx, 10); err != nil {
		return fmt.Errorf("remove the probe's history: %w", err)
	}
	return nil
}

// removeOldProbes deletes the probes of killed processes. It ignores errors, because the round trip reports the same ones.
func (a Admin) removeOldProbes(ctx context.Context) {
	now, err := a.rt.store.Now(ctx)
	if err != nil {
		return
	}
	left, err := a.rt.store.Instances(ctx, probeType, "", 100)
	if err != nil {
		return
	}
	for i := range left {
		if now.Sub(left[i].UsedAt) >= abandonedProbeAge {
			_ = a.removeProbe(ctx, left[i].Key)
		}
	}
}
