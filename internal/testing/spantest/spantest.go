// Package spantest records spans for tests in the library's module, which does not require the SDK of OpenTelemetry.
// The tests in internal/systemtest/neighbors use the SDK itself.
package spantest

import (
	"context"
	"crypto/rand"
	"slices"
	"sync"

	"go.opentelemetry.io/otel/attribute"
	"go.opentelemetry.io/otel/codes"
	"go.opentelemetry.io/otel/trace"
	"go.opentelemetry.io/otel/trace/noop"
)

// Span is what was recorded about a span.
type Span struct {
	Name        string
	SpanContext trace.SpanContext
	Parent      trace.SpanContext // not valid for the root of a trace
	Attributes  []attribute.KeyValue
	Status      string   // the description of an error status
	Events      []string // the names of events, and the texts of recorded errors
}

// Recorder is a trace.TracerProvider that samples every span. Its zero value is ready, and it is safe for concurrent use.
type Recorder struct {
	noop.TracerProvider

	mu    sync.Mutex // also guards the spans in progress
	ended []Span
}

// Ended returns the spans that have ended, in that order.
func (r *Recorder) Ended() []Span {
	r.mu.Lock()
	defer r.mu.Unlock()
	return slices.Clone(r.ended)
}

// Tracer returns a tracer whose spans are recorded.
func (r *Recorder) Tracer(string, ...trace.TracerOption) trace.Tracer { return tracer{recorder: r} }

type tracer struct {
	noop.Tracer
	recorder *Recorder
}

func (t tracer) Start(ctx context.Context, name string, options ...trace.SpanStartOption) (context.Context, trace.Span) {
	cfg := trace.NewSpanStartConfig(options...)
	var parent trace.SpanContext
	if !cfg.NewRoot() {
		parent = trace.SpanContextFromContext(ctx)
	}
	ids := trace.SpanContextConfig{TraceID: parent.TraceID(), TraceFlags: trace.FlagsSampled}
	if !parent.IsValid() {
		rand.Read(ids.TraceID[:])
	}
	rand.Read(ids.SpanID[:])
	s := &span{
		recorder: t.recorder,
		data:     Span{Name: name, SpanContext: trace.NewSpanContext(ids), Parent: parent, Attributes: cfg.Attributes()},
	}
	return trace.ContextWithSpan(ctx, s), s
}

type span struct {
	noop.Span
	recorder *Recorder
	data     Span
	hasEnded bool
}

// change calls f under the recorder's lock, unless the span has ended.
func (s *span) change(f func()) {
	s.recorder.mu.Lock()
	defer s.recorder.mu.Unlock()
	if !s.hasEnded {
		f()
	}
}

func (s *span) SpanContext() trace.SpanContext       { return s.data.SpanContext }
func (s *span) TracerProvider() trace.TracerProvider { return s.recorder }

func (s *span) IsRecording() (recording bool) {
	s.change(func() { recording = true })
	return recording
}

func (s *span) SetName(name string) {
	s.change(func() { s.data.Name = name })
}

func (s *span) SetAttributes(attributes ...attribute.KeyValue) {
	s.change(func() { s.data.Attributes = append(s.data.Attributes, attributes...) })
}

func (s *span) SetStatus(code codes.Code, description string) {
	if code == codes.Error {
		s.change(func() { s.data.Status = description })
	}
}

func (s *span) AddEvent(name string, _ ...trace.EventOption) {
	s.change(func() { s.data.Events = append(s.data.Events, name) })
}

func (s *span) RecordError(err error, _ ...trace.EventOption) { s.AddEvent(err.Error()) }

func (s *span) End(...trace.SpanEndOption) {
	s.change(func() {
		s.hasEnded = true
		s.recorder.ended = append(s.recorder.ended, s.data)
	})
}
