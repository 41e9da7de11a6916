package runtime

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"time"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// EffectSelection selects effects that were given up.
type EffectSelection struct {
	Name    string // only effects of this name; "" is any
	After   string // for FailedEffects: the Cursor of the last one of the page before
	Through string // for RetryEffects: the Cursor of the last one to retry; "" includes all up to now
	Limit   int    // 100 if zero, at most MaxAdminList
	Details bool   // lists error texts and arguments too, for which the policy is asked about "inspect"
}

// FailedEffect is an effect that was given up: its attempts were used up, or an error was permanent. It is kept for
// Config.MessageRetention.
type FailedEffect struct {
	ID        string          `json:"id"`
	Name      string          `json:"name"`
	Type      string          `json:"type"` // of the actor that asked for it
	ActorID   string          `json:"actor_id"`
	Attempts  int             `json:"attempts"`
	FailedAt  time.Time       `json:"failed_at"`
	ErrorKind string          `json:"error_kind"`
	ErrorText string          `json:"error_text,omitempty"` // with EffectSelection.Details
	Arguments json.RawMessage `json:"arguments,omitempty"`  // with EffectSelection.Details
}

// Cursor returns the EffectSelection.After that continues a list after this effect.
func (e FailedEffect) Cursor() string { return formatPosition(e.FailedAt, e.ID) }

// FailedEffects lists effects that were given up, the oldest first. Effects that their executor rejected are not among
// them.
func (a Admin) FailedEffects(ctx context.Context, s EffectSelection) ([]FailedEffect, error) {
	if err := a.mayList(ctx, "effect", s.Details); err != nil {
		return nil, err
	}
	after, limit, err := parsePaging(s.After, s.Limit)
	if err != nil {
		return nil, err
	}
	list := []FailedEffect{}
	err = a.eachFailedEffect(ctx, s.Name, after, func(e *store.FailedEffect) (more bool, err error) {
		f := FailedEffect{
			ID: e.ID, Name: e.Name, Type: e.Type, ActorID: e.ActorID, Attempts: e.Attempt, FailedAt: e.FailedAt, ErrorKind: e.ErrorKind,
		}
		if s.Details {
			f.ErrorText, f.Arguments = e.ErrorText, a.rt.program.VisibleEffectArguments(e.Name, e.Arguments)
		}
		list = append(list, f)
		return len(list) < limit, nil
	})
	return list, err
}

// RetryEffect makes an effect that was given up due at once. It keeps its id, so that the service behind it can recognize
// it, and has all its attempts again. A repeated call returns WasRetried while the effect is pending, and RetryGone once
// it was performed.
//
// The actor has received the effect's Failed message and may have acted on it. If the effect succeeds now, the actor
// receives its Done message, since something has happened outside. If it fails again, the actor receives nothing.
func (a Admin) RetryEffect(ctx context.Context, id string) (Retry, error) {
	x := action[Retry]{name: "retry", resource: "effect", id: id, summary: Retry.summary}
	if uuid.Validate(id) != nil {
		x.invalid = &OutOfRange{"effect", fmt.Sprintf("%.60q", id), "an id as FailedEffects lists it (a UUID)"}
	}
	return act(ctx, a, x, func() (Retry, error) { return a.retryEffect(ctx, id) })
}

func (a Admin) retryEffect(ctx context.Context, id string) (Retry, error) {
	e, outcome, err := a.rt.store.RetryEffect(ctx, id)
	if err != nil {
		return Retry{}, fmt.Errorf("retry effect %s: %w", id, err)
	}
	r := Retry{ID: id, Effect: e.Name, Type: e.Type, ActorID: e.ActorID}
	switch outcome {
	case store.Done:
		r.Outcome = Retried
		a.rt.notify.WorkForAll(tasks.Effects, e.Name, 0)
		a.rt.emit.EffectRestarted(ctx, &e)
	case store.Duplicate:
		r.Outcome = WasRetried
	case store.Missing:
		r.Outcome = RetryGone
	default:
		return Retry{}, fmt.Errorf("retry effect %s: the store answered %q", id, outcome)
	}
	return r, nil
}

// RetryEffects retries up to Limit effects that were given up before the call, the oldest first, and answers for each. On
// an error it returns the answers so far.
func (a Admin) RetryEffects(ctx context.Context, s EffectSelection) ([]Retry, error) {
	through, badThrough := parsePosition("through", s.Through)
	limit, badLimit := bounded("limit", s.Limit, 100, MaxAdminList)
	x := action[[]Retry]{
		name: "retry", resource: "effect", detail: describeFilter("name", s.Name), input: s, invalid: cmp.Or(badThrough, badLimit), summary: retriesSummary,
	}
	return act(ctx, a, x, func() ([]Retry, error) { return a.retryEffects(ctx, s.Name, through, limit) })
}

func (a Admin) retryEffects(ctx context.Context, name string, through store.Position, limit int) ([]Retry, error) {
	begun, err := a.rt.store.Now(ctx)
	if err != nil {
		return nil, fmt.Errorf("retry effects: %w", err)
	}
	answers := []Retry{}
	err = a.eachFailedEffect(ctx, name, store.Position{}, func(e *store.FailedEffect) (more bool, err error) {
		if e.FailedAt.After(begun) { // perhaps one that this call has retried
			return false, nil
		}
		if through.ID != "" && cmp.Or(e.FailedAt.Compare(through.At), cmp.Compare(e.ID, through.ID)) > 0 {
			return false, nil
		}
		r := Retry{ID: e.ID, Outcome: RetryDenied, Effect: e.Name, Type: e.Type, ActorID: e.ActorID}
		if a.mayRetry(ctx, "effect", e.ID) {
			if r, err = a.retryEffect(ctx, e.ID); err != nil {
				return false, err
			}
		}
		answers = append(answers, r)
		return len(answers) < limit, nil
	})
	return answers, err
}

// eachFailedEffect passes failed effects to each, the oldest first, until it returns false.
func (a Admin) eachFailedEffect(ctx context.Context, name string, after store.Position, each func(*store.FailedEffect) (more bool, err error)) error {
	const page = 100
	for {
		effects, err := a.rt.store.FailedEffects(ctx, storableText(name), after.At, after.ID, page)
		if err != nil {
			return fmt.Errorf("list failed effects: %w", err)
		}
		for i := range effects {
			after = store.Position{At: effects[i].FailedAt, ID: effects[i].ID}
			if more, err := each(&effects[i]); err != nil || !more {
				return err
			}
		}
		if len(effects) < page {
			return nil
		}
	}
}
