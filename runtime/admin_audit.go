package runtime

import (
	"cmp"
	"context"
	"crypto/sha256"
	"encoding/json"
	"errors"
	"fmt"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/internal/usererror"
	"github.com/lockstep-go/lockstep/runtime/internal/ids"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

const (
	// MaxReason is the most bytes of an Operator's Reason.
	MaxReason = 1000
	// auditInterval is how often a process records equal refusals or views.
	auditInterval = time.Minute
	// maxRecentEntries is how many refusals, and how many views, a process remembers.
	maxRecentEntries = 10_000
	// maxRecentPerOperator is one operator's share of them, so that a flood of refusals does not hide those of other operators.
	maxRecentPerOperator = 100
	// outcomeTimeout limits the writing of an outcome, and the wait of a repeated action for it.
	outcomeTimeout = 30 * time.Second
)

// Operator says who uses an Admin, for the audit log. It grants nothing: the Administer policy decides.
type Operator struct {
	Name   string // the first 191 bytes are recorded; if it is empty, "anonymous" with a Via and "program" without
	Reason string // at most MaxReason bytes
	Via    string // such as "dashboard" or "command"
	// Key, if not empty, makes actions safe to repeat. Of all calls with the same name, key, action and object, in any process, only the
	// first acts. The others wait for it and return its result, or a *RepeatedAction if it has none or if their input differs.
	Key string
}

type operatorKey struct{}

// WithOperator returns a context under which an Admin records its actions as those of this operator.
//
// An entry is committed before its action starts. If that fails, the action is not performed. Refusals, and views of arguments, states and
// error texts, are recorded by each process once a minute for each operator and object.
// A process records at most 100 refusals a minute for each operator, and 10,000 in all. Dry runs are recorded too. If an entry cannot be written,
// no arguments, states or error texts are shown, and only Doctor still runs. After a crash, the outcome of an entry stays "unknown".
func WithOperator(ctx context.Context, o Operator) context.Context {
	return context.WithValue(ctx, operatorKey{}, o)
}

// OperatorFrom returns the operator that WithOperator has set, or a zero one.
func OperatorFrom(ctx context.Context) Operator {
	o, _ := ctx.Value(operatorKey{}).(Operator)
	return o
}

// RepeatedAction is the error of an action whose Operator.Key was used before, by a call that has no result or had other input.
// Nothing was done again.
type RepeatedAction struct {
	Outcome AuditOutcome // of the first call: AuditDone if its input was different
}

func (e *RepeatedAction) Error() string {
	if e.Outcome == AuditDone {
		return "the key of this action was used before with different input, so nothing was done"
	}
	return fmt.Sprintf("this action was requested before (outcome: %s) and is not repeated", e.Outcome)
}

// AuditKind groups the entries of the audit log.
type AuditKind string

const (
	AuditChange  AuditKind = "change"  // an action
	AuditView    AuditKind = "view"    // a dry run, a diagnosis, or a view of arguments, states or error texts
	AuditRefusal AuditKind = "refusal" // a request that the Administer policy refused
)

// AuditOutcome says how a request ended.
type AuditOutcome string

const (
	AuditDone    AuditOutcome = "done"
	AuditFailed  AuditOutcome = "failed"
	AuditRefused AuditOutcome = "refused"
	AuditUnknown AuditOutcome = "unknown" // the action is running, or its process died or lost the database
)

// AuditEntry is one request of an operator. Action, Resource and ResourceID are what the policy was asked about.
type AuditEntry struct {
	ID         string          `json:"id"`
	At         time.Time       `json:"at"`
	Operator   string          `json:"operator"`
	Via        string          `json:"via,omitempty"`
	Kind       AuditKind       `json:"kind"`
	Action     string          `json:"action"`
	Resource   string          `json:"resource"`
	ResourceID string          `json:"resource_id,omitempty"`
	Reason     string          `json:"reason,omitempty"`
	Detail     string          `json:"detail,omitempty"`    // more about the request, such as its filter
	Arguments  json.RawMessage `json:"arguments,omitempty"` // of a sent message, with AuditSelection.Details
	Outcome    AuditOutcome    `json:"outcome"`
	Summary    string          `json:"summary,omitempty"` // the result in a few words, or the kind of the error
}

// Cursor returns the AuditSelection.After that continues a list after this entry.
func (e AuditEntry) Cursor() string { return formatPosition(e.At, e.ID) }

// AuditSelection selects entries of the audit log. Zero fields select all.
type AuditSelection struct {
	Operator   string
	Action     string
	ResourceID string // such as order/10471
	Kind       AuditKind
	Since      time.Time
	After      string // the Cursor of the last entry of the page before
	Limit      int    // 100 if zero, at most MaxAdminList
	Details    bool   // lists arguments too, for which the policy is asked about "inspect"
}

// Audit lists entries of the audit log, the newest first.
func (a Admin) Audit(ctx context.Context, s AuditSelection) ([]AuditEntry, error) {
	if err := a.mayList(ctx, "audit", s.Details); err != nil {
		return nil, err
	}
	if !slices.Contains([]AuditKind{"", AuditChange, AuditView, AuditRefusal}, s.Kind) {
		return nil, &OutOfRange{"kind", fmt.Sprintf("%.60q", s.Kind), "change, view or refusal"}
	}
	before, limit, err := parsePaging(s.After, s.Limit)
	if err != nil {
		return nil, err
	}
	stored, err := a.rt.store.AuditEntries(ctx, store.AuditPage{
		ResourceID: usererror.CleanText(s.ResourceID, store.MaxAuditResourceID), Operator: auditName(s.Operator), Action: auditName(s.Action),
		Kind: string(s.Kind), Since: s.Since, Before: before, Limit: limit,
	})
	if err != nil {
		return nil, err
	}
	list := make([]AuditEntry, len(stored))
	for i, e := range stored {
		list[i] = AuditEntry{
			ID: e.ID, At: e.At, Operator: e.Operator, Via: e.Via, Kind: AuditKind(e.Kind), Action: e.Action, Resource: e.Resource,
			ResourceID: e.ResourceID, Reason: e.Reason, Detail: e.Detail, Outcome: AuditOutcome(e.Outcome), Summary: e.Summary,
		}
		if s.Details {
			list[i].Arguments = e.Arguments
		}
	}
	return list, nil
}

// AuditRetention returns how long entries of the audit log are kept. It is negative if they are kept forever.
func (a Admin) AuditRetention() time.Duration { return a.rt.cfg.AuditRetention }

// Do performs an action of the application like one of the Admin's own: it asks the policy, records the action, calls f, and records the
// outcome. f returns the result in a few words, which operators can read in the audit log without the right to inspect.
func (a Admin) Do(ctx context.Context, r actors.AdminRequest, f func(context.Context) (summary string, err error)) (summary string, err error) {
	x := action[string]{name: r.Action, resource: r.Resource, id: r.ResourceID, summary: func(s string) string { return s }}
	return act(ctx, a, x, func() (string, error) { return f(ctx) })
}

// action describes an operator's action with a result of type T, which must survive encoding as JSON.
type action[T any] struct {
	name, resource, id string // what the policy is asked about
	dryRun             bool
	invalid            error           // what is wrong with the request; only operators whom the policy allows get it
	detail             string          // without arguments, states and error texts
	arguments          json.RawMessage // without hidden fields
	input              any             // what a request with the same key must repeat, compared as JSON
	summary            func(T) string  // may be nil
	stepwise           bool            // a failure keeps what was done, so its entry has the summary too
}

// keyedResult is what the audit log keeps for repetitions of an action.
type keyedResult[T any] struct {
	Input string `json:"input"` // see inputDigest
	Value T      `json:"value"`
}

// inputDigest returns a hash of the input. It includes the key, which is not stored, so that hidden fields cannot be guessed from it.
func (x action[T]) inputDigest(key string) string {
	input, _ := json.Marshal(x.input) // inputs are plain data
	return fmt.Sprintf("%x", sha256.Sum256(append(input, key...)))
}

// act is the path of every action: policy, audit entry, action, outcome (O6). A repeated request gets the result of the first (O7).
func act[T any](ctx context.Context, a Admin, x action[T], do func() (T, error)) (result T, err error) {
	request, operator := actors.AdminRequest{Action: x.name, Resource: x.resource, ResourceID: x.id}, OperatorFrom(ctx)
	if err := cmp.Or(a.Authorize(ctx, request), x.invalid, operator.check()); err != nil {
		return result, err
	}
	entry := x.entry(operator, request)
	first, err := a.rt.store.AddAudit(ctx, entry)
	if err != nil {
		return result, err
	}
	if first.ID != entry.ID {
		var stored keyedResult[T]
		if err = a.awaitResult(ctx, first, entry, &stored); err == nil && stored.Input != x.inputDigest(operator.Key) {
			return result, &RepeatedAction{AuditDone}
		}
		return stored.Value, err
	}
	result, err = do()
	if (err == nil || x.stepwise) && x.summary != nil {
		entry.Summary = usererror.CleanText(x.summary(result), MaxReason)
	}
	if err == nil && operator.Key != "" {
		entry.Result, err = json.Marshal(keyedResult[T]{x.inputDigest(operator.Key), result})
	}
	a.recordOutcome(ctx, entry, err)
	return result, err
}

func (o Operator) check() error {
	if len(o.Reason) > MaxReason {
		return &OutOfRange{"reason", fmt.Sprintf("of %d bytes", len(o.Reason)), fmt.Sprintf("at most %d bytes", MaxReason)}
	}
	return nil
}

func (o Operator) recordedName() string {
	if o.Name == "" && o.Via != "" {
		return "anonymous"
	}
	return auditName(cmp.Or(o.Name, "program"))
}

func (x action[T]) entry(o Operator, r actors.AdminRequest) store.AuditEntry {
	kind := AuditChange
	if x.dryRun || x.name == "check" {
		kind = AuditView
	}
	e := newAuditEntry(o, r, kind, AuditUnknown)
	e.Detail, e.Arguments = usererror.CleanText(x.detail, MaxReason), x.arguments
	if o.Key != "" { // the type tells methods apart that ask the policy the same, such as a retry and its dry run
		e.Key = fmt.Sprintf("%x", sha256.Sum256(fmt.Appendf(nil, "%q %q %q %T", o.Name, o.Key, r, x)))
	}
	return e
}

func newAuditEntry(o Operator, r actors.AdminRequest, kind AuditKind, outcome AuditOutcome) store.AuditEntry {
	id := ids.New()
	return store.AuditEntry{
		ID: id, Key: id, Kind: string(kind), Outcome: string(outcome),
		Operator: o.recordedName(), Via: auditName(o.Via), Reason: usererror.CleanText(o.Reason, MaxReason),
		Action: auditName(r.Action), Resource: auditName(r.Resource), ResourceID: usererror.CleanText(r.ResourceID, store.MaxAuditResourceID),
	}
}

func auditName(s string) string { return usererror.CleanText(s, store.MaxAuditName) }

// awaitResult waits until the first entry of a repeated request has an outcome, and decodes its result.
func (a Admin) awaitResult(ctx context.Context, first, repeated store.AuditEntry, result any) (err error) {
	deadline := time.Now().Add(outcomeTimeout)
	for pause := 10 * time.Millisecond; first.Outcome == string(AuditUnknown) && time.Now().Before(deadline); pause = min(2*pause, time.Second) {
		if tasks.Sleep(ctx, pause); ctx.Err() != nil {
			break
		}
		if first, err = a.rt.store.AddAudit(ctx, repeated); err != nil {
			return err
		}
	}
	if first.Outcome != string(AuditDone) {
		return &RepeatedAction{AuditOutcome(first.Outcome)}
	}
	return json.Unmarshal(first.Result, result)
}

// recordOutcome stores how an action ended, also if its caller has left. If that fails, the outcome stays unknown.
func (a Admin) recordOutcome(ctx context.Context, e store.AuditEntry, failure error) {
	switch {
	case failure == nil:
		e.Outcome = string(AuditDone)
	case errors.Is(failure, store.ErrUnclear):
		return
	case errors.Is(failure, actors.ErrUnauthorized):
		e.Outcome = string(AuditRefused)
	default:
		e.Outcome, e.Summary = string(AuditFailed), strings.TrimSuffix(telemetry.FailureOf(failure).Kind+"; "+e.Summary, "; ")
	}
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), outcomeTimeout)
	defer cancel()
	if err := a.rt.store.FinishAudit(ctx, e); err != nil {
		a.logUnrecorded(ctx, e, err)
	}
}

// recordView records an inspection, unless an equal one was recorded in the last minute.
func (a Admin) recordView(ctx context.Context, r actors.AdminRequest) error {
	e := newAuditEntry(OperatorFrom(ctx), r, AuditView, AuditDone)
	if a.rt.recentViews.has(e) {
		return nil
	}
	if _, err := a.rt.store.AddAudit(ctx, e); err != nil {
		return err
	}
	a.rt.recentViews.add(e)
	return nil
}

// recordRefusal records a refusal, unless an equal one was recorded in the last minute. Their number in a minute is limited,
// because it takes no rights to cause them.
func (a Admin) recordRefusal(ctx context.Context, r actors.AdminRequest) {
	e := newAuditEntry(OperatorFrom(ctx), r, AuditRefusal, AuditRefused)
	if ctx.Err() == nil && a.rt.recentRefusals.add(e) {
		a.tryToRecord(ctx, e)
	}
}

// recordDiagnosis records a call of Doctor. Doctor also runs if that fails, because it explains why the database takes no writes.
func (a Admin) recordDiagnosis(ctx context.Context) {
	e := newAuditEntry(OperatorFrom(ctx), actors.AdminRequest{Action: "diagnose", Resource: "runtime"}, AuditView, AuditDone)
	if !a.unchecked {
		a.tryToRecord(ctx, e)
	}
}

func (a Admin) tryToRecord(ctx context.Context, e store.AuditEntry) {
	if _, err := a.rt.store.AddAudit(ctx, e); err != nil && ctx.Err() == nil {
		a.logUnrecorded(ctx, e, err)
	}
}

func (a Admin) logUnrecorded(ctx context.Context, e store.AuditEntry, err error) {
	a.rt.cfg.Logger.WarnContext(ctx, "the audit log could not be written", "action", e.Action, "resource", e.Resource, "outcome", e.Outcome, "error", err)
}

// recentEntries remembers the entries of the last auditInterval, by operator, action and object.
type recentEntries struct {
	mu    sync.Mutex
	added map[[4]string]time.Time
}

func recentKey(e store.AuditEntry) [4]string {
	return [4]string{e.Operator, e.Action, e.Resource, e.ResourceID}
}

func (r *recentEntries) has(e store.AuditEntry) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	return time.Since(r.added[recentKey(e)]) < auditInterval
}

// add remembers an entry. It reports false if it has an equal one, or no room.
func (r *recentEntries) add(e store.AuditEntry) bool {
	r.mu.Lock()
	defer r.mu.Unlock()
	now, ofOperator := time.Now(), 0
	for key, at := range r.added {
		if now.Sub(at) >= auditInterval {
			delete(r.added, key)
		} else if key[0] == e.Operator {
			ofOperator++
		}
	}
	if _, ok := r.added[recentKey(e)]; ok || ofOperator == maxRecentPerOperator || len(r.added) == maxRecentEntries {
		return false
	}
	if r.added == nil {
		r.added = map[[4]string]time.Time{}
	}
	r.added[recentKey(e)] = now
	return true
}
