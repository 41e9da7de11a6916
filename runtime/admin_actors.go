package runtime

import (
	"context"
	"encoding/json"
	"fmt"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// Actor is an actor as operators see it.
type Actor struct {
	Type        string    `json:"type"`
	ID          string    `json:"id"`
	CreatedAt   time.Time `json:"created_at"`
	UsedAt      time.Time `json:"used_at"` // when a message last came, began or ended
	Revision    int64     `json:"revision"`
	Version     int       `json:"version"` // of the state
	Pending     int       `json:"pending"` // unfinished messages
	Active      bool      `json:"active"`  // a turn of it runs
	Paused      bool      `json:"paused"`
	Reminders   bool      `json:"reminders"`    // it has some
	Outbox      bool      `json:"outbox"`       // it has unfinished effects, messages to others or broadcasts
	DeadLetters bool      `json:"dead_letters"` // it has some, retried or not
}

func actorOf(i *store.Instance) Actor {
	return Actor{
		Type: i.Type, ID: i.Key.ID, CreatedAt: i.CreatedAt, UsedAt: i.UsedAt, Revision: i.Revision, Version: i.Version,
		Pending: i.Pending, Active: i.Held, Paused: i.Paused, Reminders: i.Scheduled, Outbox: i.Outbox, DeadLetters: i.Letters,
	}
}

// idle reports whether the actor has no pending work that will wake it.
func (a *Actor) idle() bool {
	return a.Pending == 0 && !a.Active && !a.Reminders && !a.Outbox
}

// Walk is the position of a walk over the actors of a type.
type Walk struct {
	Type  string
	After string // "" at the beginning, then Actors.Next
	Limit int    // actors to look at: MaxAdminList if zero, which is also the maximum
}

// Actors is one step of a walk. It may be short or empty although another step follows. The last step has an empty Next.
type Actors struct {
	Actors []Actor `json:"actors"`
	Next   string  `json:"next,omitempty"`
}

// Actors walks over all actors of a type, in the order of the bytes of their ids.
func (a Admin) Actors(ctx context.Context, w Walk) (Actors, error) {
	return a.walk(ctx, w, func([]store.Instance, time.Time) (func(*Actor) bool, error) {
		return func(*Actor) bool { return true }, nil
	})
}

// Active walks over the actors that are running a turn or have unfinished messages.
func (a Admin) Active(ctx context.Context, w Walk) (Actors, error) {
	return a.walk(ctx, w, func([]store.Instance, time.Time) (func(*Actor) bool, error) {
		return func(x *Actor) bool { return x.Active || x.Pending > 0 }, nil
	})
}

// WithoutPendingWork walks over the actors that have no messages, reminders or outbox entries, are not paused, and were not used for
// quietFor. If it returns an actor that should wake itself, that actor has lost its reminder.
//
// To keep actors in line with a table of the application, also page through the table with StatesFor, which finds missing actors and states that differ,
// and use Orphaned. Repair each finding with a message, so that the repair is fenced, ordered and recorded.
func (a Admin) WithoutPendingWork(ctx context.Context, w Walk, quietFor time.Duration) (Actors, error) {
	return a.walk(ctx, w, func(_ []store.Instance, now time.Time) (func(*Actor) bool, error) {
		return func(x *Actor) bool { return x.idle() && !x.Paused && now.Sub(x.UsedAt) >= quietFor }, nil
	})
}

// Orphaned walks over the actors whose owner is gone. Each step calls owned once, which returns those of the ids that should have an
// actor, typically from one query of the application's tables. Orphaned returns the others.
func (a Admin) Orphaned(ctx context.Context, w Walk, owned func(ctx context.Context, ids []string) ([]string, error)) (Actors, error) {
	return a.walk(ctx, w, func(page []store.Instance, _ time.Time) (func(*Actor) bool, error) {
		if len(page) == 0 {
			return nil, nil
		}
		ids := make([]string, len(page))
		for i := range page {
			ids[i] = page[i].Key.ID
		}
		has, err := owned(ctx, ids)
		if err != nil {
			return nil, fmt.Errorf("ask for the owners: %w", err)
		}
		wanted := make(map[string]bool, len(has))
		for _, id := range has {
			wanted[id] = true
		}
		return func(x *Actor) bool { return !wanted[x.ID] }, nil
	})
}

// walk makes one step. choose gets the page that was read and returns the filter for its actors.
func (a Admin) walk(ctx context.Context, w Walk, choose func(page []store.Instance, now time.Time) (func(*Actor) bool, error)) (Actors, error) {
	if err := a.may(ctx, "list", "instance", ""); err != nil {
		return Actors{}, err
	}
	if a.rt.program.Types[w.Type] == nil {
		return Actors{}, &actors.UnknownType{Type: w.Type}
	}
	limit, err := bounded("limit", w.Limit, MaxAdminList, MaxAdminList)
	if err != nil {
		return Actors{}, err
	}
	now, err := a.rt.store.Now(ctx)
	if err != nil {
		return Actors{}, fmt.Errorf("list actors: %w", err)
	}
	page, err := a.rt.store.Instances(ctx, w.Type, w.After, limit)
	if err != nil {
		return Actors{}, fmt.Errorf("list actors: %w", err)
	}
	selected, err := choose(page, now)
	if err != nil {
		return Actors{}, err
	}
	step := Actors{Actors: []Actor{}}
	for i := range page {
		if x := actorOf(&page[i]); selected(&x) {
			step.Actors = append(step.Actors, x)
		}
	}
	if len(page) == limit {
		step.Next = page[limit-1].Key.ID
	}
	return step, nil
}

// ActorState is an actor with its committed state.
type ActorState struct {
	Actor
	State json.RawMessage `json:"state,omitempty"` // in this build's version, without hidden fields; nil if there is none or it cannot be migrated
}

// StatesFor reads the named actors of a type, up to MaxAdminList of them. It omits those that do not exist.
func (a Admin) StatesFor(ctx context.Context, typ string, ids []string) (map[string]ActorState, error) {
	if err := a.may(ctx, "inspect", "instance", ""); err != nil {
		return nil, err
	}
	if a.rt.program.Types[typ] == nil {
		return nil, &actors.UnknownType{Type: typ}
	}
	if len(ids) > MaxAdminList {
		return nil, &OutOfRange{"ids", fmt.Sprint(len(ids)), fmt.Sprintf("at most %d", MaxAdminList)}
	}
	for _, id := range ids {
		if err := actors.CheckID(id); err != nil {
			return nil, err
		}
	}
	found, err := a.rt.store.States(ctx, typ, ids)
	if err != nil {
		return nil, fmt.Errorf("read states: %w", err)
	}
	states := make(map[string]ActorState, len(found))
	for i := range found {
		states[found[i].Key.ID] = ActorState{actorOf(&found[i]), a.rt.program.VisibleState(typ, found[i].Version, found[i].State)}
	}
	return states, nil
}

// Reminder is a message that an actor has scheduled for itself.
type Reminder struct {
	Type      string    `json:"type"`
	ActorID   string    `json:"actor_id"`
	Operation string    `json:"operation"`
	Key       string    `json:"key,omitempty"`
	Next      time.Time `json:"next"`                   // the occurrence
	TriedAt   time.Time `json:"tried_at"`               // after Next if it was due and the actor's mailbox was full
	Every     float64   `json:"every_seconds,omitzero"` // zero if it occurs once
	Calendar  string    `json:"calendar,omitzero"`      // a location and a cron expression, or ""
	CatchUp   string    `json:"catch_up"`
	Late      float64   `json:"late_seconds,omitzero"` // how long it has been due

	instance string
}

// Cursor returns the ReminderSelection.After that continues a list after this reminder.
func (r Reminder) Cursor() string {
	return formatPosition(r.TriedAt, r.instance) + "/" + r.Operation + "/" + r.Key
}

// ReminderSelection selects reminders.
type ReminderSelection struct {
	Type  string // only of this actor type; "" is any
	Late  bool   // only those that should have fired
	After string // the Cursor of the last one of the page before
	Limit int    // 100 if zero, at most MaxAdminList
}

// Reminders lists reminders in the order in which they are tried.
//
// A reminder never stops, so there is nothing to resume. If its actor is paused or the mailbox is full, the occurrence waits in the mailbox or is
// retried within a minute. An occurrence of a message that this build does not know waits at the head of the mailbox for a build that does, and is
// logged as activation.failed. A Daily or Cron whose time zone this host cannot load stays late, and is logged as supervisor.pass_failed: install
// the time zones, or import time/tzdata.
func (a Admin) Reminders(ctx context.Context, s ReminderSelection) ([]Reminder, error) {
	if err := a.may(ctx, "list", "reminder", ""); err != nil {
		return nil, err
	}
	cursor, name, _ := strings.Cut(storableText(s.After), "/")
	after, limit, err := parsePaging(cursor, s.Limit)
	if err != nil {
		return nil, err
	}
	now, err := a.rt.store.Now(ctx)
	if err != nil {
		return nil, fmt.Errorf("list reminders: %w", err)
	}
	page := store.ReminderPage{Type: storableText(s.Type), After: store.Scheduled{Due: after.At, Instance: after.ID}, Limit: limit}
	page.After.Operation, page.After.Name, _ = strings.Cut(name, "/")
	if s.Late {
		page.LateAt = now
	}
	stored, err := a.rt.store.Reminders(ctx, page)
	if err != nil {
		return nil, fmt.Errorf("list reminders: %w", err)
	}
	list := []Reminder{}
	for _, r := range stored {
		list = append(list, Reminder{
			Type: r.Type, ActorID: r.ID, Operation: r.Operation, Key: r.Name, Next: r.Next, TriedAt: r.Due,
			Every: r.Interval.Seconds(), Calendar: r.Calendar, CatchUp: r.CatchUp, Late: max(now.Sub(r.Next), 0).Seconds(), instance: r.Instance,
		})
	}
	return list, nil
}
