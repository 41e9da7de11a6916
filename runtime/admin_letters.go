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
	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/internal/store"
)

// MaxAdminList bounds what one call of an Admin lists or retries.
const MaxAdminList = 1000

// DeadLetterSelection selects dead letters.
type DeadLetterSelection struct {
	Type      string    // only of this actor type; "" is any
	Operation string    // only of this operation; "" is any
	ErrorKind string    // only with an error of this kind, like *url.Error or "url error"; "" is any
	Since     time.Time // only those that failed then or later
	After     string    // for DeadLetters: the Cursor of the last one of the page before
	Limit     int       // 100 if zero, at most MaxAdminList
	Retried   bool      // also lists those that were retried; RetryAll ignores it
	Details   bool      // lists error texts and arguments too, for which the policy is asked about "inspect"
}

func (s *DeadLetterSelection) matches(c store.Cause) bool {
	if s.ErrorKind == human.ErrorKind(c.ErrorKind) {
		s.ErrorKind = c.ErrorKind
	}
	return c == store.Cause{Type: cmp.Or(s.Type, c.Type), Operation: cmp.Or(s.Operation, c.Operation), ErrorKind: cmp.Or(s.ErrorKind, c.ErrorKind)}
}

func (s *DeadLetterSelection) describe() string {
	since := ""
	if !s.Since.IsZero() {
		since = s.Since.UTC().Format(time.RFC3339)
	}
	return describeFilter("type", s.Type, "message", s.Operation, "error", s.ErrorKind, "since", since)
}

// DeadLetter is a message that was given up: its attempts were used up, or an error was permanent.
type DeadLetter struct {
	ID          string          `json:"id"` // of the message
	Type        string          `json:"type"`
	ActorID     string          `json:"actor_id"`
	Operation   string          `json:"operation"`
	Sequence    int64           `json:"sequence"`
	Attempts    int             `json:"attempts"`
	EnqueuedAt  time.Time       `json:"enqueued_at"`
	FailedAt    time.Time       `json:"failed_at"`
	ErrorKind   string          `json:"error_kind"`
	ErrorText   string          `json:"error_text,omitempty"`  // with DeadLetterSelection.Details
	Arguments   json.RawMessage `json:"arguments,omitempty"`   // with DeadLetterSelection.Details
	Replacement string          `json:"replacement,omitempty"` // id of the message that a retry made
}

// Cursor returns the DeadLetterSelection.After that continues a list after this letter.
func (d DeadLetter) Cursor() string { return formatPosition(d.FailedAt, d.ID) }

// DeadLetters lists given-up messages, the newest first.
func (a Admin) DeadLetters(ctx context.Context, s DeadLetterSelection) ([]DeadLetter, error) {
	if err := a.mayList(ctx, "dead_letter", s.Details); err != nil {
		return nil, err
	}
	letters, err := a.listLetters(ctx, s)
	if err != nil {
		return nil, err
	}
	list := []DeadLetter{}
	for _, l := range letters {
		d, found := DeadLetter{
			ID: l.ID, Type: l.Type, ActorID: l.ActorID, Operation: l.Operation, Sequence: l.Sequence, Attempts: l.Attempts,
			EnqueuedAt: l.EnqueuedAt, FailedAt: l.At, ErrorKind: l.ErrorKind, Replacement: l.Replacement,
		}, true
		if s.Details {
			if d, found, err = a.readLetter(ctx, l.ID, true); err != nil {
				return nil, err
			}
		}
		if found {
			list = append(list, d)
		}
	}
	return list, nil
}

func (a Admin) listLetters(ctx context.Context, s DeadLetterSelection) ([]store.Letter, error) {
	before, limit, err := parsePaging(s.After, s.Limit)
	if err != nil {
		return nil, err
	}
	pattern := store.Cause{Type: storableText(s.Type), Operation: storableText(s.Operation), ErrorKind: storableText(s.ErrorKind)}
	page := store.LetterPage{List: store.NewestOpen, Causes: []store.Cause{pattern}, From: store.Position{At: s.Since}}
	if s.Retried {
		page.List = store.NewestWithRetried
		if page.Causes[0].ErrorKind, err = a.storedErrorKind(ctx, pattern.ErrorKind); err != nil {
			return nil, err
		}
	} else if pattern != (store.Cause{}) {
		if page, err = a.lettersByCause(ctx, s); err != nil {
			return nil, err
		}
	}
	page.To, page.Limit = before, limit
	return a.rt.store.ListLetters(ctx, page)
}

// storedErrorKind returns the Go type for a kind of error in words, as far as the letters that were not retried tell it.
func (a Admin) storedErrorKind(ctx context.Context, kind string) (string, error) {
	if kind == "" {
		return "", nil
	}
	if kind == "error" {
		return "*errors.errorString", nil
	}
	causes, err := a.rt.store.Causes(ctx)
	if i := slices.IndexFunc(causes, func(c store.Cause) bool { return human.ErrorKind(c.ErrorKind) == kind }); i >= 0 {
		kind = causes[i].ErrorKind
	}
	return kind, err
}

// lettersByCause returns a page of the selected letters that were not retried, without a limit.
func (a Admin) lettersByCause(ctx context.Context, s DeadLetterSelection) (store.LetterPage, error) {
	causes, err := a.rt.store.Causes(ctx)
	causes = slices.DeleteFunc(causes, func(c store.Cause) bool { return !s.matches(c) })
	return store.LetterPage{List: store.NewestOfCauses, Causes: causes, From: store.Position{At: s.Since}}, err
}

// lettersUntilNow is lettersByCause for a retry: the page begins with the oldest letter, and ends with the one that is the newest now.
func (a Admin) lettersUntilNow(ctx context.Context, s DeadLetterSelection) (page store.LetterPage, newest store.Position, err error) {
	if page, err = a.lettersByCause(ctx, s); err != nil {
		return page, newest, err
	}
	page.Limit = 1
	last, err := a.rt.store.ListLetters(ctx, page)
	if err != nil || len(last) == 0 {
		return store.LetterPage{}, newest, err
	}
	page.List, page.To = store.OldestOfCauses, last[0].Next()
	return page, last[0].Position, nil
}

// DeadLetter reads one given-up message, retried or not, and reports whether it exists. With details it has the error text and the
// arguments, for which the policy is asked about "inspect".
func (a Admin) DeadLetter(ctx context.Context, id string, details bool) (d DeadLetter, found bool, err error) {
	if details {
		err = a.may(ctx, "inspect", "dead_letter", id)
	} else {
		err = a.may(ctx, "list", "dead_letter", "")
	}
	if err != nil || !isID(id) {
		return d, false, err
	}
	return a.readLetter(ctx, id, details)
}

func (a Admin) readLetter(ctx context.Context, id string, details bool) (d DeadLetter, found bool, err error) {
	stored, outcome, err := a.rt.store.DeadLetter(ctx, id)
	if err != nil || outcome != store.Done {
		return d, false, err
	}
	m := &stored.Message
	d = DeadLetter{
		ID: id, Type: m.Type, ActorID: m.ActorID, Operation: m.Operation, Sequence: m.Sequence, Attempts: m.Attempts,
		EnqueuedAt: m.EnqueuedAt, FailedAt: stored.FailedAt, ErrorKind: stored.ErrorKind, Replacement: stored.Replacement,
	}
	if details {
		d.ErrorText, d.Arguments = stored.ErrorText, a.rt.program.VisibleArguments(m.Type, m.Operation, m.Arguments)
	}
	return d, true, nil
}

// Cause is a group of dead letters that were not retried, with the same actor type, operation and kind of error.
type Cause struct {
	Type      string    `json:"type"`
	Operation string    `json:"operation"`
	ErrorKind string    `json:"error_kind"`
	Count     int       `json:"count"` // up to MaxCount
	First     time.Time `json:"first"`
	Last      time.Time `json:"last"`
}

// Causes groups the dead letters that Type, Operation, ErrorKind and Since select, the largest group first.
func (a Admin) Causes(ctx context.Context, s DeadLetterSelection) ([]Cause, error) {
	if err := a.may(ctx, "list", "dead_letter", ""); err != nil {
		return nil, err
	}
	page, err := a.lettersByCause(ctx, s)
	if err != nil {
		return nil, err
	}
	page.Limit = MaxCount
	counts, err := a.countLetters(ctx, page)
	list := make([]Cause, len(counts))
	for i, c := range counts {
		list[i] = Cause{c.Type, c.Operation, c.ErrorKind, c.Count, c.First, c.Last}
	}
	slices.SortStableFunc(list, func(a, b Cause) int { return b.Count - a.Count })
	return list, err
}

// countLetters counts the letters of those causes that have some in the page.
func (a Admin) countLetters(ctx context.Context, page store.LetterPage) ([]store.LetterCount, error) {
	counts, err := a.rt.store.CountLetters(ctx, page)
	return slices.DeleteFunc(counts, func(c store.LetterCount) bool { return c.Count == 0 }), err
}

// RetryOutcome is what became of one dead letter or failed effect.
type RetryOutcome string

const (
	Retried     RetryOutcome = "retried"      // the dead letter is a new message at its mailbox's tail; the effect is due
	WasRetried  RetryOutcome = "was_retried"  // an earlier retry did that; nothing is done twice
	RetryFull   RetryOutcome = "mailbox_full" // the mailbox of the dead letter's actor is full; try again later
	RetryGone   RetryOutcome = "gone"         // there is none of that id, or its actor was destroyed
	RetryDenied RetryOutcome = "denied"       // the policy allows the bulk retry but not this one
)

// Retry is the answer about one dead letter or failed effect.
type Retry struct {
	ID        string       `json:"id"` // of the dead letter or effect
	Outcome   RetryOutcome `json:"outcome"`
	Type      string       `json:"type,omitempty"`
	ActorID   string       `json:"actor_id,omitempty"`
	Operation string       `json:"operation,omitempty"` // of a dead letter
	Effect    string       `json:"effect,omitempty"`    // the effect's name
	Message   string       `json:"message,omitempty"`   // id of the message that runs in place of a dead letter
}

func (r Retry) summary() string { return strings.ReplaceAll(string(r.Outcome), "_", " ") }

func retriesSummary(list []Retry) string {
	retried := 0
	for _, r := range list {
		if r.Outcome == Retried {
			retried++
		}
	}
	return fmt.Sprintf("%d of %d retried", retried, len(list))
}

// mayRetry reports whether the policy allows the retry of one dead letter, effect or run among many.
func (a Admin) mayRetry(ctx context.Context, resource, id string) bool {
	return a.Authorize(ctx, actors.AdminRequest{Action: "retry", Resource: resource, ResourceID: id}) == nil
}

// Retry enqueues a dead letter as a new message at the end of its mailbox. A repeated call returns WasRetried with the same message.
// An error means that the request failed. The Outcome reports what happened to the letter.
func (a Admin) Retry(ctx context.Context, id string) (Retry, error) {
	x := action[Retry]{name: "retry", resource: "dead_letter", id: id, summary: Retry.summary}
	if uuid.Validate(id) != nil {
		x.invalid = &OutOfRange{"dead letter", fmt.Sprintf("%.60q", id), "an id as DeadLetters lists it (a UUID)"}
	}
	return act(ctx, a, x, func() (Retry, error) { return a.retry(ctx, id) })
}

func (a Admin) retry(ctx context.Context, id string) (Retry, error) {
	m, outcome, err := a.rt.retrier.Retry(ctx, id)
	if err != nil {
		return Retry{}, fmt.Errorf("retry dead letter %s: %w", id, err)
	}
	r := Retry{ID: id, Type: m.Type, ActorID: m.ActorID, Operation: m.Operation}
	switch outcome {
	case store.Done:
		r.Outcome, r.Message = Retried, m.ID
	case store.Duplicate:
		r.Outcome, r.Message = WasRetried, m.ID
	case store.Full:
		r.Outcome = RetryFull
	case store.Missing:
		r.Outcome = RetryGone
	default:
		return Retry{}, fmt.Errorf("retry dead letter %s: the store answered %q", id, outcome)
	}
	return r, nil
}

// RetryAll retries up to Limit dead letters, in the order in which they failed, and returns a result for each. If an actor's mailbox
// is full, or the policy denies a letter, that actor's later letters are skipped too, to keep their order. On an error it also
// returns the results so far. For more than MaxAdminList, use StartRetry.
func (a Admin) RetryAll(ctx context.Context, s DeadLetterSelection) ([]Retry, error) {
	limit, err := bounded("limit", s.Limit, 100, MaxAdminList)
	x := action[[]Retry]{name: "retry", resource: "dead_letter", detail: s.describe(), input: s, invalid: err, summary: retriesSummary}
	return act(ctx, a, x, func() ([]Retry, error) { return a.retryAll(ctx, s, limit) })
}

func (a Admin) retryAll(ctx context.Context, s DeadLetterSelection, limit int) ([]Retry, error) {
	page, err := a.lettersByCause(ctx, s)
	if err != nil {
		return nil, err
	}
	page.List, page.Limit = store.OldestOfCauses, limit
	letters, err := a.rt.store.ListLetters(ctx, page)
	if err != nil {
		return nil, err
	}
	answers := []Retry{}
	held := map[actors.Address]RetryOutcome{}
	for _, l := range letters {
		actor := actors.Address{Type: l.Type, ID: l.ActorID}
		r := Retry{ID: l.ID, Outcome: held[actor]}
		if r.Outcome == "" && !a.mayRetry(ctx, "dead_letter", l.ID) {
			r.Outcome = RetryDenied
		}
		if r.Outcome == "" {
			if r, err = a.retry(ctx, l.ID); err != nil {
				return answers, err
			}
		}
		if r.Outcome == RetryFull || r.Outcome == RetryDenied {
			held[actor] = r.Outcome
		}
		r.Type, r.ActorID, r.Operation = l.Type, l.ActorID, l.Operation
		answers = append(answers, r)
	}
	return answers, nil
}
