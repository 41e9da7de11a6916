package untyped

import (
	"bytes"
	"context"
	"encoding/json"
	"fmt"
	"reflect"
	"time"

	actorerrors "github.com/lockstep-go/lockstep/internal/actorerrors"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// EffectDefinition is an effect without its type parameters.
type EffectDefinition struct {
	Name   string
	Done   string // operation of the actor that receives the result, or ""
	Failed string // operation of the actor that receives the final failure, or ""
	// MaxAttempts is what EffectType.MaxAttempts set, or 0 for the default.
	MaxAttempts int
	Queue       *Queue        // or nil
	Reports     string        // operation of the actor that receives the reports, or ""
	Timeout     time.Duration // what EffectType.Timeout set, or 0 for the default

	Input, Output reflect.Type
	Item          reflect.Type // of the reports, or nil
}

// Executor performs effects of one name.
type Executor struct {
	Name string

	input, output reflect.Type
	run           func(ctx context.Context, e EffectAttempt) (any, error)
}

// EffectAttempt is an EffectCall with its arguments encoded.
type EffectAttempt struct {
	ID        string
	Attempt   int
	Type      string
	ActorID   string
	Arguments json.RawMessage
}

// By returns an executor without type parameters, for callers that treat all effects alike, such as package runtimetest. The
// function must return the effect's result or its JSON.
func (d *EffectDefinition) By(perform func(ctx context.Context, a EffectAttempt) (any, error)) Executor {
	return Executor{d.Name, d.Input, d.Output, perform}
}

// Perform runs one attempt. A panic, and a runtime.Goexit, is returned as *Panicked.
func (x Executor) Perform(ctx context.Context, a EffectAttempt) (out any, err error) {
	return usererror.RunIsolated(func() (any, error) { return x.run(ctx, a) })
}

// Fits returns an error unless the executor has the input and result types of def.
func (x Executor) Fits(def *EffectDefinition) error {
	if x.input != def.Input || x.output != def.Output {
		return fmt.Errorf("effect %q is performed as %v to %v but asked for as %v to %v", def.Name, x.input, x.output, def.Input, def.Output)
	}
	return nil
}

// Same reports whether two definitions of one name mean the same work, with the same kind of reports, in the same queue.
func (d *EffectDefinition) Same(other *EffectDefinition) bool {
	return d.Input == other.Input && d.Output == other.Output && d.Item == other.Item && d.Queue == other.Queue
}

// endedEffect has the fields with which actors.Done and actors.Failed begin.
type endedEffect struct {
	EffectID string          `json:"effect_id"`
	Args     json.RawMessage `json:"args"`
	Attempts int             `json:"attempts"`
}

// EffectResult encodes the arguments of an effect's success message, for an engine that does not know its types. It checks
// neither size nor depth: args and result were checked already, and wrapping them must not lose the outcome.
func EffectResult(id string, args json.RawMessage, attempts int, result json.RawMessage) (json.RawMessage, error) {
	return EncodeOutcome(struct {
		endedEffect
		Result json.RawMessage `json:"result"`
	}{endedEffect{id, args, attempts}, result})
}

// EffectFailure is EffectResult for the final failure.
func EffectFailure(id string, args json.RawMessage, attempts int, code, message string) (json.RawMessage, error) {
	return EncodeOutcome(struct {
		endedEffect
		Code    string `json:"code"`
		Message string `json:"message"`
	}{endedEffect{id, args, attempts}, usererror.CleanText(code, MaxNameBytes), usererror.CleanText(message, 8<<10)})
}

// EncodeOutcome encodes the end of an effect or a step, whatever its size.
func EncodeOutcome(v any) (json.RawMessage, error) {
	var buf bytes.Buffer
	enc := json.NewEncoder(&buf)
	enc.SetEscapeHTML(false)
	if err := enc.Encode(v); err != nil {
		return nil, &actorerrors.InvalidDocument{What: "effect outcome", Reason: err.Error()}
	}
	return bytes.TrimSuffix(buf.Bytes(), []byte("\n")), nil
}

// Queue is actors.QueueDefinition.
type Queue struct {
	Name                string
	Total, PerPartition Limit
	Problem             error // in its name or its limits
}

// Limit is an actors.Limit with its defaults filled in.
type Limit struct {
	Rate        int
	Per         time.Duration
	Burst       int
	Concurrency int
}

// Check returns what is wrong with the queue.
func (q *Queue) Check() error {
	if q.Problem == nil {
		return nil
	}
	return fmt.Errorf("queue %q: %w", q.Name, q.Problem)
}
