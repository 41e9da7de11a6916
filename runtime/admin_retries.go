package runtime

import (
	"cmp"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"time"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/callers"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/retries"
)

// BulkRetryType is the type of the runtime's own actor that retries many dead letters. Applications cannot call it.
const BulkRetryType = retries.Type

const (
	maxRetryCount    = 1_000_000 // letters of one cause that a retry counts; it retries more
	previewMailboxes = 2000      // letters for which a dry run looks at the mailbox
)

// RetryPlan says which dead letters to retry, and how fast.
type RetryPlan struct {
	DeadLetterSelection        // Type, Operation, ErrorKind and Since select the letters; the other fields are ignored
	Through             string // RetryPreview.Through leaves out the letters that failed after that dry run; "" includes all up to now
	First               int    // letters whose messages must succeed before the others follow: 10 if zero, none if negative, at most MaxAdminList
	PerSecond           int    // 50 if zero, at most MaxAdminList
}

// RetryPreview is what a retry of many would do. Destroyed actors have no dead letters, so they do not appear here.
type RetryPreview struct {
	Matching    int       `json:"matching"`
	More        bool      `json:"more,omitzero"` // the count of a cause stopped at MaxCount
	Examined    int       `json:"examined"`      // the oldest of them, about 2,000 at most
	MailboxFull int       `json:"mailbox_full"`  // of the examined ones; they would stay dead letters
	Newest      time.Time `json:"newest,omitzero"`
	Recent      bool      `json:"recent"`  // the newest failure is younger than a minute, so its cause may not be fixed
	Through     string    `json:"through"` // for RetryPlan
}

func (p RetryPreview) summary() string {
	if p.More {
		return fmt.Sprintf("%d or more match", p.Matching)
	}
	return fmt.Sprintf("%d match", p.Matching)
}

// BulkRetryStatus says how far a retry of many has come.
type BulkRetryStatus string

const (
	BulkWaiting     BulkRetryStatus = retries.Waiting     // for a process that runs actors
	BulkTrying      BulkRetryStatus = retries.Trying      // the first messages have not all succeeded yet
	BulkRunning     BulkRetryStatus = retries.Running     // the others follow
	BulkDone        BulkRetryStatus = retries.Done        // all letters are in their mailboxes, or were skipped
	BulkStopped     BulkRetryStatus = retries.Stopped     // by an operator
	BulkFailedAgain BulkRetryStatus = retries.FailedAgain // one of the first messages failed, or one of the causes has a new dead letter
	BulkRejected    BulkRetryStatus = retries.Rejected    // an actor rejected one of the first messages
	BulkOverloaded  BulkRetryStatus = retries.Overloaded  // it ended because 1,000 actors had full mailboxes
)

// BulkRetry is a retry of many dead letters.
type BulkRetry struct {
	ID        string          `json:"id"`
	Operator  string          `json:"operator,omitempty"`
	Filter    string          `json:"filter,omitempty"` // like "type:order message:place"
	Status    BulkRetryStatus `json:"status"`
	First     int             `json:"first"`
	PerSecond int             `json:"per_second"`
	Total     int             `json:"total"` // at its start; others may retry some of them, or destroy their actors
	Retried   int             `json:"retried"`
	Skipped   int             `json:"skipped"`           // because of a full mailbox
	Failure   string          `json:"failure,omitempty"` // id of the new dead letter, with BulkFailedAgain
	StartedAt time.Time       `json:"started_at"`
	EndedAt   time.Time       `json:"ended_at,omitzero"`
}

func bulkRetryOf(j retries.Job) BulkRetry {
	return BulkRetry{
		ID: j.ID, Operator: j.Operator, Filter: j.Filter, Status: BulkRetryStatus(j.Status), First: j.First, PerSecond: j.PerSecond,
		Total: j.Total, Retried: j.Retried, Skipped: j.Skipped, Failure: j.Failure, StartedAt: j.StartedAt, EndedAt: j.EndedAt,
	}
}

// PreviewRetry is the dry run of StartRetry. It changes nothing but the audit log.
// It looks for full mailboxes among the oldest 2,000 letters.
func (a Admin) PreviewRetry(ctx context.Context, s DeadLetterSelection) (RetryPreview, error) {
	x := action[RetryPreview]{name: "retry_many", resource: "dead_letter", dryRun: true, detail: s.describe(), input: s, summary: RetryPreview.summary}
	return act(ctx, a, x, func() (RetryPreview, error) { return a.previewRetry(ctx, s) })
}

func (a Admin) previewRetry(ctx context.Context, s DeadLetterSelection) (RetryPreview, error) {
	j, counts, err := a.planRetry(ctx, s, store.Position{}, MaxCount)
	if err != nil || j.Total == 0 {
		return RetryPreview{Through: formatPosition(time.UnixMicro(0), uuid.Nil.String())}, err
	}
	p := RetryPreview{
		Matching: j.Total, Newest: j.Newest.At, Recent: j.StartedAt.Sub(j.Newest.At) < time.Minute, Through: formatPosition(j.Newest.At, j.Newest.ID),
	}
	for _, c := range counts {
		p.More = p.More || c.Count == MaxCount
		letters, err := a.rt.store.ListLetters(ctx, store.LetterPage{
			List: store.OldestOfCauses, Causes: []store.Cause{c.Cause}, From: j.From, To: j.To, Limit: previewMailboxes * c.Count / j.Total,
		})
		if err != nil {
			return RetryPreview{}, err
		}
		for _, l := range letters {
			if p.Examined++; l.Pending >= a.rt.cfg.Mailbox {
				p.MailboxFull++
			}
		}
	}
	return p, nil
}

// planRetry returns a job for the selected letters up to a position, or up to the newest one, and counts up to limit of each cause.
func (a Admin) planRetry(ctx context.Context, s DeadLetterSelection, through store.Position, limit int) (j retries.Job, counts []store.LetterCount, err error) {
	j = retries.Job{ID: ids.New(), Operator: auditName(OperatorFrom(ctx).Name), Filter: s.describe(), Status: retries.Waiting}
	if j.StartedAt, err = a.rt.store.Now(ctx); err != nil {
		return j, nil, err
	}
	page, newest, err := a.lettersUntilNow(ctx, s)
	if err != nil {
		return j, nil, err
	}
	if page.Limit = limit; through.ID != "" {
		page.To = through.Next()
	}
	j.From, j.To, j.Newest = page.From, page.To, newest
	counts, err = a.countLetters(ctx, page)
	for _, c := range counts {
		j.Causes, j.Total = append(j.Causes, c.Cause), j.Total+c.Count
	}
	return j, counts, err
}

// StartRetry starts a retry of all selected dead letters, however many they are, and returns at once. Any process that runs actors carries
// it out, also after a crash. The policy cannot be asked about each letter then, so it is asked once about an action of its own, "retry_many".
//
// Letters are retried in the order in which they failed. If an actor's mailbox is full, all its remaining letters are skipped. The retry ends
// if one of its first messages is rejected or given up again, or within a second of any new dead letter with one of its causes.
// It appears in events and metrics as the actor type "lockstep:retry".
func (a Admin) StartRetry(ctx context.Context, p RetryPlan) (BulkRetry, error) {
	through, badThrough := parsePosition("through", p.Through)
	rate, badRate := bounded("rate", p.PerSecond, 50, MaxAdminList)
	first, badFirst := bounded("first", max(p.First, 0), 10, MaxAdminList)
	if p.First < 0 {
		first = 0
	}
	x := action[BulkRetry]{
		name: "retry_many", resource: "dead_letter", detail: p.describe(), input: p, invalid: cmp.Or(badThrough, badRate, badFirst),
		summary: func(r BulkRetry) string { return fmt.Sprintf("started for %d", r.Total) },
	}
	return act(ctx, a, x, func() (BulkRetry, error) {
		j, _, err := a.planRetry(ctx, p.DeadLetterSelection, through, maxRetryCount)
		if err != nil {
			return BulkRetry{}, err
		}
		j.First, j.PerSecond = first, rate
		_, err = a.tellRetrier(ctx, j.ID, retries.Start, j, nil)
		return bulkRetryOf(j), err
	})
}

// StopRetry ends a retry of many, and reports whether there is one with this id. It waits for the step in progress, for up to
// Config.AskTimeout. Messages that are already in their mailboxes still run.
func (a Admin) StopRetry(ctx context.Context, id string) (found bool, err error) {
	x := action[bool]{name: "stop", resource: "retry", id: id, summary: foundSummary}
	return act(ctx, a, x, func() (bool, error) {
		if _, found, err := a.Unchecked().BulkRetry(ctx, id); err != nil || !found {
			return false, err
		}
		ctx, cancel := a.rt.withDeadline(ctx)
		defer cancel()
		message := ids.New()
		caller := a.rt.callers.Add(message)
		defer a.rt.callers.Remove(caller)
		ref, err := a.tellRetrier(ctx, message, retries.Stop, id, caller)
		if err == nil {
			_, err = a.rt.wait(ctx, caller, ref, time.Now())
		}
		if _, stored := errors.AsType[*actors.AskTimeout](err); stored {
			return true, nil
		}
		return true, err
	})
}

// tellRetrier stores a message for the actor that retries. The caller, which waits for its result, may be nil.
func (a Admin) tellRetrier(ctx context.Context, id, operation string, input any, caller *callers.Caller) (actors.MessageRef, error) {
	arguments, err := json.Marshal(input)
	if err != nil {
		return actors.MessageRef{}, err
	}
	e := &store.Enqueue{Message: store.Message{
		ID: id, Type: retries.Type, ActorID: retries.Actor.ID, Operation: operation, Arguments: arguments, Origin: store.FromOperator,
		MaxAttempts: 100, // crashes must not lose it, whatever Config.Attempts is
	}}
	if err := a.rt.enqueue(ctx, e, caller); err != nil {
		return actors.MessageRef{}, err
	}
	return callers.RefOf(&e.Message), nil
}

// BulkRetry reads the progress of a retry of many, and reports whether there is one with this id.
func (a Admin) BulkRetry(ctx context.Context, id string) (r BulkRetry, found bool, err error) {
	if err := a.may(ctx, "list", "dead_letter", ""); err != nil || !isID(id) {
		return r, false, err
	}
	j, found, err := a.rt.retrier.Job(ctx, id)
	return bulkRetryOf(j), found, err
}

// BulkRetries lists the retries of many that are in progress and the last 20 that have ended, the newest first.
func (a Admin) BulkRetries(ctx context.Context) ([]BulkRetry, error) {
	if err := a.may(ctx, "list", "dead_letter", ""); err != nil {
		return nil, err
	}
	jobs, err := a.rt.retrier.Jobs(ctx)
	list := make([]BulkRetry, len(jobs))
	for i, j := range jobs {
		list[i] = bulkRetryOf(j)
	}
	return list, err
}
