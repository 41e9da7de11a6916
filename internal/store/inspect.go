package store

import (
	"cmp"
	"context"
	"encoding/json"
	"time"
)

// Inspector finds actors for operators and reads what they do. No method reads a table whole (O2).
type Inspector interface {
	// ActorsByID lists up to limit actors of a type in the order of the bytes of their ids, from the given id on.
	// ActorsWithDeadLetters lists only those with dead letters that were not retried.
	ActorsByID(ctx context.Context, typ, from string, limit int) ([]ListedActor, error)
	ActorsWithDeadLetters(ctx context.Context, typ, from string, limit int) ([]ListedActor, error)
	// WorkingActors lists up to limit actors whose first message is claimed, in any order.
	WorkingActors(ctx context.Context, limit int) ([]ListedActor, error)
	// PausedActors lists up to limit paused actors, also those without messages, in the order in which they were paused.
	PausedActors(ctx context.Context, limit int) ([]ListedActor, error)
	// WaitingActors lists actors whose first message waits, ordered by its due time, their type and their instance.
	WaitingActors(ctx context.Context, p WaitingPage) ([]ListedActor, error)
	// WaitingByType counts up to limit actors whose first message is due at the given time.
	WaitingByType(ctx context.Context, at time.Time, limit int) ([]TypeCount, error)
	// ActorStatuses reads those of the instances that exist, in any order.
	ActorStatuses(ctx context.Context, instances []string) ([]ActorStatus, error)

	// Timeline lists up to limit messages of an instance, the newest first; limit is at most MaxTimeline. It begins with the message that
	// has the id from, or with the newest if from is "". It may end where retention has deleted a message.
	Timeline(ctx context.Context, instance, from string, limit int) ([]MessageSummary, error)
	// MessageError reads the text of the error with which an attempt at a message last failed, or "".
	MessageError(ctx context.Context, id string) (string, error)
	// ActorEffects lists up to limit effects of an instance that are pending or were given up, and ActorSends its messages that are not
	// yet in their mailboxes. Both are in any order.
	ActorEffects(ctx context.Context, instance string, limit int) ([]ActorEffect, error)
	ActorSends(ctx context.Context, instance string, limit int) ([]ActorSend, error)
}

// MaxTimeline limits one call of Timeline. By default, MySQL stops a recursion after 1,000 steps.
const MaxTimeline = 500

// ListedActor is an actor in a list.
type ListedActor struct {
	Instance string
	Key
	Since time.Time // when it was paused, or when its first message is due; zero in other lists
}

// WaitingPage selects actors whose first message waits.
type WaitingPage struct {
	Priority int         // of that message
	Type     string      // "" is any
	After    ListedActor // the page begins behind this place
	Until    time.Time   // the latest due time
	Limit    int
	Among    int // how many actors the filters below look at; MaxFiltered if zero

	// No index serves these filters, so they apply to the first actors that the fields above select.
	Prefix  string // of the actor's id
	Blocked bool   // only if the actor has an unfinished run, and BlocksRun is true of the message
}

// MaxFiltered is how many actors the filters of a WaitingPage look at by default.
const MaxFiltered = 10_000

// Window returns how many actors to look at.
func (p *WaitingPage) Window() int {
	if p.Prefix != "" || p.Blocked {
		return cmp.Or(p.Among, MaxFiltered)
	}
	return p.Limit
}

// TypeCount is a number of actors of one type.
type TypeCount struct {
	Type  string
	Count int
}

// ActorStatus is what an actor does now.
type ActorStatus struct {
	Instance string
	Key
	CreatedAt, UsedAt time.Time
	PausedAt          time.Time // zero if it is not paused
	Revision          int64
	Pending           int    // unfinished messages
	Owner, Host       string // of the process that has claimed its first message, or ""
	Run               string // status of its latest run, or ""
	DeadLetters       bool   // it has some that were not retried
	Effect            string // name of one of its pending effects, or ""
	Reminder          string // operation of its next reminder, or ""
	ReminderAt        time.Time

	// Of its first unfinished message:
	Message, Operation string
	Attempts           int // that have ended
	MaxAttempts        int
	ErrorKind          string
	DueAt              time.Time // zero while it is claimed, or the actor is paused
}

// MessageSummary is a message without its arguments and result.
type MessageSummary struct {
	ID                     string
	Sequence               int64
	Operation              string
	Origin                 Origin
	Status                 Status
	Attempts               int // that have ended
	EnqueuedAt, FinishedAt time.Time
	ErrorKind              string
	Rejection              json.RawMessage
}

// ActorEffect is an effect that is pending or was given up.
type ActorEffect struct {
	ID, Message string // Message has emitted it
	Name, Queue string
	Attempts    int // with the one in progress
	Claimed     bool
	Failed      bool
	DueAt       time.Time
	ErrorKind   string
}

// ActorSend is a message on its way to another actor.
type ActorSend struct {
	ID, Message string // Message has sent it
	To          Key
	Operation   string
	Tries       int // that have failed
}
