package records

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

var (
	actorsByID            = declare("ActorsByID")
	actorsWithDeadLetters = declare("ActorsWithDeadLetters")
	workingActors         = declare("WorkingActors")
	pausedActors          = declare("PausedActors")
	waitingActors         = declare("WaitingActors")
	waitingByType         = declare("WaitingByType")
	actorStatuses         = declare("ActorStatuses")
	timeline              = declare("Timeline")
	messageError          = declare("MessageError")
	actorEffects          = declare("ActorEffects")
	actorSends            = declare("ActorSends")
)

// ActorsByID lists the actors of a type from an id on.
func (s *Store) ActorsByID(ctx context.Context, typ, from string, limit int) ([]store.ListedActor, error) {
	return readAll(ctx, s.db, "list actors", scanListedActor, actorsByID.with(Args{"actor_type": typ, "from": from, "limit": limit}))
}

// ActorsWithDeadLetters lists the actors of a type that have open dead letters, from an id on.
func (s *Store) ActorsWithDeadLetters(ctx context.Context, typ, from string, limit int) ([]store.ListedActor, error) {
	return readAll(ctx, s.db, "list actors with dead letters", scanListedActor,
		actorsWithDeadLetters.with(Args{"actor_type": typ, "from": from, "limit": limit}))
}

// WorkingActors lists actors whose first message is claimed.
func (s *Store) WorkingActors(ctx context.Context, limit int) ([]store.ListedActor, error) {
	return readAll(ctx, s.db, "list actors at work", scanListedActor, workingActors.with(Args{"limit": limit}))
}

// PausedActors lists paused actors in the order in which they were paused.
func (s *Store) PausedActors(ctx context.Context, limit int) ([]store.ListedActor, error) {
	return readAll(ctx, s.db, "list paused actors", scanListedActor, pausedActors.with(Args{"limit": limit}))
}

// WaitingActors lists actors whose first message waits, by its due time.
func (s *Store) WaitingActors(ctx context.Context, p store.WaitingPage) ([]store.ListedActor, error) {
	return readAll(ctx, s.db, "list waiting actors", scanListedActor, waitingActors.with(Args{
		"priority": p.Priority, "actor_type": p.Type, "prefix": p.Prefix, "blocked": p.Blocked, "until": p.Until,
		"after": p.After.Since, "after_type": p.After.Type, "after_id": p.After.Instance, "window": p.Window(), "limit": p.Limit,
	}))
}

func scanListedActor(r Row) store.ListedActor {
	return store.ListedActor{Instance: r.text(0), Key: r.key(1), Since: r.time(3)}
}

// WaitingByType counts the actors whose first message is due at a time.
func (s *Store) WaitingByType(ctx context.Context, at time.Time, limit int) ([]store.TypeCount, error) {
	scan := func(r Row) store.TypeCount { return store.TypeCount{Type: r.text(0), Count: r.int(1)} }
	return readAll(ctx, s.db, "count waiting actors", scan, waitingByType.with(Args{"at": at, "limit": limit}))
}

// ActorStatuses reads what some instances do now.
func (s *Store) ActorStatuses(ctx context.Context, instances []string) ([]store.ActorStatus, error) {
	scan := func(r Row) store.ActorStatus {
		return store.ActorStatus{
			Instance: r.text(0), Key: r.key(1), CreatedAt: r.time(3), UsedAt: r.time(4), PausedAt: r.time(5), Revision: r.int64(6), Pending: r.int(7),
			Owner: r.text(8), Host: r.text(9), Run: r.text(10), DeadLetters: r.bool(11), Effect: r.text(12), Reminder: r.text(13), ReminderAt: r.time(14),
			DueAt: r.time(15), Message: r.text(16), Operation: r.text(17), Attempts: r.int(18), ErrorKind: r.text(19), MaxAttempts: r.int(20),
		}
	}
	return readAll(ctx, s.db, "read what actors do", scan, actorStatuses.with(Args{"ids": distinct(instances)}))
}

// Timeline lists the messages of an instance backwards, from one of them or from the newest.
func (s *Store) Timeline(ctx context.Context, instance, from string, limit int) ([]store.MessageSummary, error) {
	if limit <= 0 { // a recursive statement would return its first row
		return nil, nil
	}
	scan := func(r Row) store.MessageSummary {
		return store.MessageSummary{
			ID: r.text(0), Sequence: r.int64(1), Operation: r.text(2), Origin: store.Origin(r.text(3)), Status: store.Status(r.text(4)),
			Attempts: r.int(5), EnqueuedAt: r.time(6), FinishedAt: r.time(7), ErrorKind: r.text(8), Rejection: r.doc(9),
		}
	}
	return readAll(ctx, s.db, "list the messages of an actor", scan, timeline.with(Args{"instance_id": instance, "from": from, "limit": limit}))
}

// MessageError reads the text of the error with which an attempt at a message last failed.
func (s *Store) MessageError(ctx context.Context, id string) (string, error) {
	scan := func(r Row) string { return r.text(0) }
	text, _, err := readOne(ctx, s.db, "read the error of a message", scan, messageError.with(Args{"id": id}))
	return text, err
}

// ActorEffects lists the effects of an instance that are pending or failed permanently.
func (s *Store) ActorEffects(ctx context.Context, instance string, limit int) ([]store.ActorEffect, error) {
	scan := func(r Row) store.ActorEffect {
		return store.ActorEffect{
			ID: r.text(0), Message: r.text(1), Name: r.text(2), Queue: r.text(3), Attempts: r.int(4), Claimed: r.bool(5), Failed: r.bool(6),
			DueAt: r.time(7), ErrorKind: r.text(8),
		}
	}
	return readAll(ctx, s.db, "list the effects of an actor", scan, actorEffects.with(Args{"instance_id": instance, "limit": limit}))
}

// ActorSends lists the messages that an instance has sent and that are not yet in their mailboxes.
func (s *Store) ActorSends(ctx context.Context, instance string, limit int) ([]store.ActorSend, error) {
	scan := func(r Row) store.ActorSend {
		return store.ActorSend{ID: r.text(0), Message: r.text(1), To: r.key(2), Operation: r.text(4), Tries: r.int(5)}
	}
	return readAll(ctx, s.db, "list what an actor has sent", scan, actorSends.with(Args{"instance_id": instance, "limit": limit}))
}
