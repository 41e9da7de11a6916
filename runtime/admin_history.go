package runtime

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

const (
	// MaxActorItems limits the effects, the sends and the reminders of an ActorDetail.
	MaxActorItems = 100
	// MaxHistorySearch is how many messages one call of History looks at.
	MaxHistorySearch = 2500
)

// ActorDetail is an actor with what it has started and not finished.
type ActorDetail struct {
	ActorStatus
	Journal   bool            `json:"journal"` // this build records how its state changes
	Effects   []PendingEffect `json:"effects,omitempty"`
	Sends     []PendingSend   `json:"sends,omitempty"`
	Reminders []ActorReminder `json:"reminders,omitempty"` // the next first
}

// PendingEffect is an effect that has not succeeded.
type PendingEffect struct {
	ID        string    `json:"id"`
	Message   string    `json:"message"` // id of the message that emitted it
	Name      string    `json:"name"`
	Queue     string    `json:"queue"`
	Attempts  int       `json:"attempts"` // with the one in progress
	Claimed   bool      `json:"claimed"`  // a process performs it now
	Failed    bool      `json:"failed"`   // it was given up
	DueAt     time.Time `json:"due_at"`   // of the next attempt, or the end of the claim
	ErrorKind string    `json:"error_kind,omitempty"`
}

// PendingSend is a message to another actor that is not yet in its mailbox.
type PendingSend struct {
	ID        string `json:"id"`
	Message   string `json:"message"` // id of the message that sent it
	Type      string `json:"type"`
	ActorID   string `json:"actor_id"`
	Operation string `json:"operation"`
	Tries     int    `json:"tries"` // that have failed, for example because that mailbox was full
}

// ActorReminder is a reminder of one actor.
type ActorReminder struct {
	Operation string    `json:"operation"`
	Key       string    `json:"key,omitempty"`
	Next      time.Time `json:"next"`
	Every     float64   `json:"every_seconds,omitzero"`
	Calendar  string    `json:"calendar,omitempty"` // a location and a cron expression
}

// Actor reads what an actor does now, and reports whether it exists.
func (a Admin) Actor(ctx context.Context, actor actors.Address) (d ActorDetail, found bool, err error) {
	instance, err := a.findInstance(ctx, actor)
	if instance == "" {
		return d, false, err
	}
	statuses, err := a.rt.store.ActorStatuses(ctx, []string{instance})
	if err != nil || len(statuses) == 0 {
		return d, false, err
	}
	d.ActorStatus = describeActor(statuses[0])
	_, d.Journal = a.rt.cfg.Journal[actor.Type]
	err = d.addOutboxes(ctx, a.rt.store, instance)
	return d, err == nil, err
}

func (d *ActorDetail) addOutboxes(ctx context.Context, db store.Store, instance string) error {
	effects, err := db.ActorEffects(ctx, instance, MaxActorItems)
	if err != nil {
		return err
	}
	slices.SortFunc(effects, func(a, b store.ActorEffect) int { return strings.Compare(a.ID, b.ID) })
	for _, e := range effects {
		d.Effects = append(d.Effects, PendingEffect(e))
	}
	sends, err := db.ActorSends(ctx, instance, MaxActorItems)
	if err != nil {
		return err
	}
	for _, s := range sends {
		d.Sends = append(d.Sends, PendingSend{s.ID, s.Message, s.To.Type, s.To.ID, s.Operation, s.Tries})
	}
	reminders, err := db.RemindersOf(ctx, instance)
	slices.SortStableFunc(reminders, func(a, b actors.Reminder) int { return a.Next.Compare(b.Next) })
	for _, r := range reminders[:min(len(reminders), MaxActorItems)] {
		d.Reminders = append(d.Reminders, ActorReminder{r.Operation, r.Key, r.Next, r.Interval.Seconds(), r.Calendar})
	}
	return err
}

// findInstance asks the policy about the messages of an actor. It returns the actor's instance, or "" if there is none.
func (a Admin) findInstance(ctx context.Context, actor actors.Address) (string, error) {
	if err := a.mayRead(ctx, "list", "message", actor); err != nil {
		return "", err
	}
	stamps, err := a.rt.store.Stamps(ctx, []store.Key{actor})
	if err != nil {
		return "", err
	}
	return stamps[0].Instance, nil
}

// mayRead authorizes a read about one actor, and checks its address.
func (a Admin) mayRead(ctx context.Context, action, resource string, actor actors.Address) error {
	return cmp.Or(a.may(ctx, action, resource, actor.Type+"/"+actor.ID), a.checkAddress(actor))
}

func (a Admin) checkAddress(actor actors.Address) error {
	if a.rt.program.Types[actor.Type] == nil {
		return &actors.UnknownType{Type: actor.Type}
	}
	return actors.CheckID(actor.ID)
}

// HistorySelection selects messages of an actor. If the message From was deleted, by retention or as a handled report of an effect, the page
// is empty: begin again with the newest.
type HistorySelection struct {
	Failed bool   // only those that were rejected or given up, or at which an attempt has failed
	From   string // id of the newest message to list, such as History.Next; "" is the newest of all
	Limit  int    // 100 if zero, at most MaxAdminList
}

// History is one page of the messages of an actor. With a filter it may be short or empty although another page follows.
type History struct {
	Messages []MessageSummary `json:"messages"`
	Next     string           `json:"next,omitempty"` // HistorySelection.From for the next page, or "" if this is the last one
}

// MessageSummary is a message without its content.
type MessageSummary struct {
	ID         string    `json:"id"`
	Sequence   int64     `json:"sequence"`
	Operation  string    `json:"operation"`
	Origin     string    `json:"origin"` // client, actor, reminder, effect or operator
	Status     string    `json:"status"` // live, completed, rejected or dead
	Attempts   int       `json:"attempts"`
	EnqueuedAt time.Time `json:"enqueued_at"`
	FinishedAt time.Time `json:"finished_at,omitzero"`
	ErrorKind  string    `json:"error_kind,omitempty"` // the code of a rejection, or the kind of error of the last attempt that failed
}

func summarizeMessage(m store.MessageSummary) MessageSummary {
	return MessageSummary{
		ID: m.ID, Sequence: m.Sequence, Operation: m.Operation, Origin: string(m.Origin), Status: string(m.Status), Attempts: m.Attempts,
		EnqueuedAt: m.EnqueuedAt, FinishedAt: m.FinishedAt, ErrorKind: cmp.Or(rejectionOf(m.Rejection).Code, m.ErrorKind),
	}
}

// rejectionOf decodes a stored rejection. It returns a zero one if there is none.
func rejectionOf(doc json.RawMessage) (r actors.Rejected) {
	if doc == nil || json.Unmarshal(doc, &r) != nil {
		return actors.Rejected{}
	}
	return r
}

// History lists the messages of an actor, the newest first, as far back as retention has kept them. It is empty for an actor that does not exist.
func (a Admin) History(ctx context.Context, actor actors.Address, s HistorySelection) (History, error) {
	h := History{Messages: []MessageSummary{}}
	instance, err := a.findInstance(ctx, actor)
	limit, invalid := bounded("limit", s.Limit, 100, MaxAdminList)
	if s.From != "" && uuid.Validate(s.From) != nil {
		invalid = &OutOfRange{"from", fmt.Sprintf("%.60q", s.From), "the id of a message"}
	}
	if err := cmp.Or(err, invalid); err != nil || instance == "" {
		return h, err
	}
	for from, step, seen := s.From, min(limit+1, store.MaxTimeline), 0; ; step = store.MaxTimeline {
		page, err := a.rt.store.Timeline(ctx, instance, from, step)
		if err != nil {
			return h, err
		}
		for _, stored := range page {
			if seen > 0 && stored.ID == from { // each step begins with the last message of the one before
				continue
			}
			if len(h.Messages) == limit || seen == MaxHistorySearch {
				h.Next = stored.ID
				return h, nil
			}
			if m := summarizeMessage(stored); !s.Failed || m.ErrorKind != "" || m.Attempts > 1 {
				h.Messages = append(h.Messages, m)
			}
			from, seen = stored.ID, seen+1
		}
		if len(page) < step {
			return h, nil
		}
	}
}

// Message is a stored message.
type Message struct {
	MessageSummary
	Type          string    `json:"type"`
	ActorID       string    `json:"actor_id"`
	AvailableAt   time.Time `json:"available_at"`         // when its last attempt was due, or its next one is
	WaitsFor      string    `json:"waits_for,omitempty"`  // of a live one, as in actors.AskTimeout
	StartedRun    bool      `json:"started_run,omitzero"` // it started the actor's latest run, which has its id
	ArgumentBytes int       `json:"argument_bytes"`
	ResultBytes   int       `json:"result_bytes"`

	// With details, and without hidden fields:
	Arguments json.RawMessage `json:"arguments,omitempty"`
	Result    json.RawMessage `json:"result,omitempty"`
	ErrorText string          `json:"error_text,omitempty"` // of the rejection, or of the last attempt that failed
}

// Message reads a message by its id, and reports whether it exists. The policy is asked about messages in general, and then about those of
// its actor. With details it is also asked about inspecting that actor.
func (a Admin) Message(ctx context.Context, id string, details bool) (m Message, found bool, err error) {
	if err := a.may(ctx, "list", "message", ""); err != nil || uuid.Validate(id) != nil {
		return m, false, err
	}
	stored, waitsFor, outcome, err := a.rt.store.Message(ctx, id)
	if err != nil || outcome != store.Done {
		return m, false, err
	}
	if err := a.may(ctx, "list", "message", stored.Type+"/"+stored.ActorID); err != nil {
		return m, false, err
	}
	m = describeMessage(&stored, waitsFor)
	if m.StartedRun, err = a.startedRun(ctx, &stored); err == nil && details {
		err = a.addContent(ctx, &m, &stored)
	}
	return m, err == nil, err
}

func describeMessage(m *store.Message, waitsFor string) Message {
	return Message{
		MessageSummary: summarizeMessage(store.MessageSummary{
			ID: m.ID, Sequence: m.Sequence, Operation: m.Operation, Origin: m.Origin, Status: m.Status, Attempts: m.Attempts,
			EnqueuedAt: m.EnqueuedAt, FinishedAt: m.FinishedAt, ErrorKind: m.ErrorKind, Rejection: m.Rejection,
		}),
		Type: m.Type, ActorID: m.ActorID, AvailableAt: m.AvailableAt, WaitsFor: waitsFor, ArgumentBytes: len(m.Arguments), ResultBytes: len(m.Result),
	}
}

// startedRun reports whether a message has started the latest run of its actor.
func (a Admin) startedRun(ctx context.Context, m *store.Message) (bool, error) {
	if def := a.rt.program.Types[m.Type]; def == nil || !def.HasWorkflows() {
		return false, nil
	}
	run, _, err := a.rt.store.LatestRun(ctx, store.Key{Type: m.Type, ID: m.ActorID})
	return run.ID == m.ID, err
}

// addContent adds what needs the right to inspect. It leaves out the details of a rejection, because their type is not known.
func (a Admin) addContent(ctx context.Context, m *Message, stored *store.Message) (err error) {
	if err := a.may(ctx, "inspect", "instance", m.Type+"/"+m.ActorID); err != nil {
		return err
	}
	m.Arguments = a.rt.program.VisibleArguments(m.Type, m.Operation, stored.Arguments)
	m.Result = a.rt.program.VisibleResult(m.Type, m.Operation, stored.Result)
	if stored.Status == store.Rejected {
		m.ErrorText = rejectionOf(stored.Rejection).Message
	} else if stored.ErrorKind != "" {
		m.ErrorText, err = a.rt.store.MessageError(ctx, m.ID)
	}
	return err
}
