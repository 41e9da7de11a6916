package mysql

import (
	"cmp"
	"context"
	"time"

	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/internal/inspect"
	"github.com/lockstep-go/lockstep/runtime/store/internal/mailbox"
)

var (
	actorsByID            = declare("ActorsByID")
	actorsWithDeadLetters = declare("ActorsWithDeadLetters")
	workingActors         = declare("WorkingActors")
	pausedActors          = declare("PausedActors")
	pausedInsert          = declare("PausedInsert")
	pausedDelete          = declare("PausedDelete")
	waitingActors         = declare("WaitingActors")
	waitingByType         = declare("WaitingByType")
	actorStatuses         = declare("ActorStatuses")
	timeline              = declare("Timeline")
	messageError          = declare("MessageError")
	actorEffects          = declare("ActorEffects")
	actorSends            = declare("ActorSends")
)

// ActorsByID implements store.Inspector.
func (s *Store) ActorsByID(ctx context.Context, typ, from string, limit int) ([]store.ListedActor, error) {
	return inspectRows(ctx, s, "list actors", actorsByID, inspect.ListedActor, typ, from, limit)
}

// ActorsWithDeadLetters implements store.Inspector.
func (s *Store) ActorsWithDeadLetters(ctx context.Context, typ, from string, limit int) ([]store.ListedActor, error) {
	return inspectRows(ctx, s, "list actors with dead letters", actorsWithDeadLetters, inspect.ListedActor, typ, from, limit)
}

// WorkingActors implements store.Inspector.
func (s *Store) WorkingActors(ctx context.Context, limit int) ([]store.ListedActor, error) {
	return inspectRows(ctx, s, "list actors at work", workingActors, inspect.ListedActor, limit)
}

// PausedActors implements store.Inspector.
func (s *Store) PausedActors(ctx context.Context, limit int) ([]store.ListedActor, error) {
	return inspectRows(ctx, s, "list paused actors", pausedActors, inspect.ListedActor, limit)
}

// WaitingActors implements store.Inspector.
func (s *Store) WaitingActors(ctx context.Context, p store.WaitingPage) ([]store.ListedActor, error) {
	after, until := mailbox.Micros(p.After.Since), mailbox.Micros(p.Until)
	return inspectRows(ctx, s, "list waiting actors", waitingActors, inspect.ListedActor,
		p.Priority, after, until, after, p.After.Type, p.After.Instance, p.Type, p.Type, p.Window(), p.Prefix, p.Blocked, p.Limit)
}

// WaitingByType implements store.Inspector.
func (s *Store) WaitingByType(ctx context.Context, at time.Time, limit int) ([]store.TypeCount, error) {
	return inspectRows(ctx, s, "count waiting actors", waitingByType, inspect.TypeCount, mailbox.Micros(at), limit)
}

// ActorStatuses implements store.Inspector.
func (s *Store) ActorStatuses(ctx context.Context, instances []string) ([]store.ActorStatus, error) {
	return read(ctx, s, "read what actors do", func(q *session) (found []store.ActorStatus, err error) {
		err = q.each(actorStatuses, 1, values(instances), func(r row) error {
			found = append(found, inspect.ActorStatus(inspect.Row(r)))
			return nil
		})
		return found, err
	})
}

// Timeline implements store.Inspector.
func (s *Store) Timeline(ctx context.Context, instance, from string, limit int) ([]store.MessageSummary, error) {
	return inspectRows(ctx, s, "list the messages of an actor", timeline, inspect.MessageSummary, from, from, instance, limit)
}

// MessageError implements store.Inspector.
func (s *Store) MessageError(ctx context.Context, id string) (string, error) {
	found, err := inspectRows(ctx, s, "read the error of a message", messageError, inspect.Text, id)
	return cmp.Or(found...), err
}

// ActorEffects implements store.Inspector.
func (s *Store) ActorEffects(ctx context.Context, instance string, limit int) ([]store.ActorEffect, error) {
	return inspectRows(ctx, s, "list the effects of an actor", actorEffects, inspect.ActorEffect, instance, limit)
}

// ActorSends implements store.Inspector.
func (s *Store) ActorSends(ctx context.Context, instance string, limit int) ([]store.ActorSend, error) {
	return inspectRows(ctx, s, "list what an actor has sent", actorSends, inspect.ActorSend, instance, limit)
}

// inspectRows runs a statement that only reads, and returns what scan makes of each row.
func inspectRows[T any](ctx context.Context, s *Store, doing string, st statement, scan func(inspect.Row) T, args ...any) ([]T, error) {
	return read(ctx, s, doing, func(q *session) (found []T, err error) {
		err = q.all(st, func(r row) error {
			found = append(found, scan(inspect.Row(r)))
			return nil
		}, args...)
		return found, err
	})
}

// savePaused adds an instance to the list of the paused ones, or removes it.
func (w *work) savePaused(i *mailbox.Instance) (err error) {
	if i.Paused != 0 {
		_, err = w.exec(pausedInsert, i.ID, i.Paused)
	} else {
		_, err = w.exec(pausedDelete, i.ID)
	}
	return err
}
