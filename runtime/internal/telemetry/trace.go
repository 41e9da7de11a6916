package telemetry

import (
	"context"
	"encoding/json"
	"errors"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/propagation"
	"go.opentelemetry.io/otel/trace"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/store"
)

// The runtime's spans. Without a tracer there are none, and they cost nothing. A span has the type, the operation, ids of messages,
// numbers and kinds of errors. It has no actor's id, argument, state, result or text.
//
//	ask|tell TYPE.OPERATION    the call, until it is answered or stored; child of the caller's span
//	turn TYPE.OPERATION        one attempt, from its start to its commit; child of what sent the message, in whichever
//	                           process it runs; a reminder's and an operator's begin a trace
//	send TYPE.OPERATION        a message that a turn staged; child of the turn, parent of the target's turn
//	action NAME                a commit action within the turn's transaction; child of the turn
//	effect NAME                one attempt at an effect, until it is recorded; child of the turn that emitted it, parent
//	                           of the turn that receives the outcome

// Span is a started span, or nothing.
type Span struct{ span trace.Span }

// end ends the span with an outcome and, if something failed, the kind of the error.
func (s Span) end(outcome, errorKind string) {
	if s.span == nil {
		return
	}
	s.span.SetAttributes(attribute.String("lockstep.outcome", outcome))
	if errorKind != "" {
		s.span.SetAttributes(attribute.String("lockstep.error_kind", errorKind))
		s.span.SetStatus(codes.Error, errorKind)
	}
	s.span.End()
}

// meta is the part of a stored row's metadata that continues its trace in another process.
type meta struct {
	TraceParent string `json:"traceparent,omitempty"`
	TraceState  string `json:"tracestate,omitempty"`
}

var propagator propagation.TraceContext

// Meta returns the metadata of a row that is stored under ctx, or nil.
func (e *Emitter) Meta(ctx context.Context) json.RawMessage {
	if e.tracer == nil || !trace.SpanContextFromContext(ctx).IsValid() {
		return nil
	}
	carrier := propagation.MapCarrier{}
	propagator.Inject(ctx, carrier)
	doc, err := json.Marshal(meta{carrier["traceparent"], carrier["tracestate"]})
	if err != nil {
		return nil
	}
	return doc
}

// withTrace returns ctx within the trace to which a stored row belongs.
func withTrace(ctx context.Context, stored json.RawMessage) context.Context {
	var m meta
	if len(stored) == 0 || json.Unmarshal(stored, &m) != nil || m.TraceParent == "" {
		return ctx
	}
	return propagator.Extract(ctx, propagation.MapCarrier{"traceparent": m.TraceParent, "tracestate": m.TraceState})
}

// CallStarted starts the span of an Ask or a Tell. The turns of the message will belong to it.
func (e *Emitter) CallStarted(ctx context.Context, verb string, m *store.Message) (context.Context, Span) {
	if e.tracer == nil {
		return ctx, Span{}
	}
	kind := trace.SpanKindProducer
	if verb == "ask" {
		kind = trace.SpanKindClient
	}
	ctx, s := e.tracer.Start(ctx, verb+" "+m.Type+"."+m.Operation, trace.WithSpanKind(kind),
		trace.WithAttributes(attribute.String("lockstep.type", m.Type), attribute.String("lockstep.operation", m.Operation)))
	m.Meta = e.Meta(ctx)
	return ctx, Span{s}
}

// CallEnded ends the span of a call.
func (e *Emitter) CallEnded(s Span, m *store.Message, err error) {
	if s.span == nil {
		return
	}
	s.span.SetAttributes(attribute.String("lockstep.message", m.ID), attribute.Int64("lockstep.sequence", m.Sequence))
	switch _, rejected := errors.AsType[*actors.Rejected](err); {
	case err == nil:
		s.end("done", "")
	case rejected:
		s.end("rejected", "")
	default:
		s.end("failed", errorKind(err))
	}
}

// SendStaged records that the turn with this ctx staged a message, and returns the message's metadata.
func (e *Emitter) SendStaged(ctx context.Context, to actors.Call, message string) json.RawMessage {
	if e.tracer == nil {
		return nil
	}
	ctx, s := e.tracer.Start(ctx, "send "+to.Type+"."+to.Operation, trace.WithSpanKind(trace.SpanKindProducer),
		trace.WithAttributes(
			attribute.String("lockstep.type", to.Type), attribute.String("lockstep.operation", to.Operation),
			attribute.String("lockstep.message", message),
		))
	s.End()
	return e.Meta(ctx)
}

func (e *Emitter) startTurn(ctx context.Context, turn *store.Turn) (context.Context, Span) {
	if e.tracer == nil {
		return ctx, Span{}
	}
	ctx, s := e.tracer.Start(withTrace(ctx, turn.Meta), "turn "+turn.Type+"."+turn.Operation, trace.WithSpanKind(trace.SpanKindConsumer),
		trace.WithAttributes(
			attribute.String("lockstep.type", turn.Type), attribute.String("lockstep.operation", turn.Operation),
			attribute.String("lockstep.message", turn.Message.ID), attribute.Int64("lockstep.sequence", turn.Sequence),
			attribute.Int("lockstep.attempt", turn.Attempts), attribute.String("lockstep.origin", string(turn.Origin)),
		))
	return ctx, Span{s}
}

func (e *Emitter) startEffect(ctx context.Context, effect *store.Effect) (context.Context, Span) {
	if e.tracer == nil {
		return ctx, Span{}
	}
	ctx, s := e.tracer.Start(withTrace(ctx, effect.Meta), "effect "+effect.Name, trace.WithSpanKind(trace.SpanKindClient),
		trace.WithAttributes(
			attribute.String("lockstep.effect", effect.Name), attribute.String("lockstep.type", effect.Type),
			attribute.Int("lockstep.attempt", effect.Attempt),
		))
	return ctx, Span{s}
}

// startAction starts the span of a commit action as a child of its turn's.
func (e *Emitter) startAction(ctx, turn context.Context, t *store.Turn, name string) (context.Context, Span) {
	if e.tracer == nil {
		return ctx, Span{}
	}
	ctx, s := e.tracer.Start(trace.ContextWithSpan(ctx, trace.SpanFromContext(turn)), "action "+name, trace.WithAttributes(
		attribute.String("lockstep.action", name), attribute.String("lockstep.type", t.Type),
		attribute.String("lockstep.message", t.Message.ID), attribute.Int("lockstep.attempt", t.Attempts),
	))
	return ctx, Span{s}
}
