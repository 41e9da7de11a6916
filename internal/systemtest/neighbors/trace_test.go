package neighbors_test

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"net/http/httptest"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/go-chi/chi/v5"
	"go.opentelemetry.io/otel/codes"
	sdktrace "go.opentelemetry.io/otel/sdk/trace"
	"go.opentelemetry.io/otel/sdk/trace/tracetest"
	"go.opentelemetry.io/otel/trace"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
)

// parcel is an actor that does everything that a trace can contain.
type parcel struct {
	Note string `json:"note"`
	Paid bool   `json:"paid"`
}

type placing struct {
	Note string `json:"note"`
}

type bill struct {
	Card string `json:"card"`
}

type shelf struct {
	Held []string `json:"held"`
}

// canary is part of all ids, keys, arguments, states and results. Spans, logs and events must not contain it.
const canary = "canary"

// mishap is the text of errors and panics in application code. Only the log may contain it.
const mishap = "mishap"

var (
	parcels = actors.Define("parcel", func() parcel { return parcel{} })
	place   = actors.Message[placing, string](parcels, "place")
	refuse  = actors.Message[placing, string](parcels, "refuse")
	stumble = actors.Message[placing, string](parcels, "stumble")
	booked  = actors.Message[actors.Done[bill, string], actors.None](parcels, "booked")
	charge  = actors.Effect[bill, string](parcels, "charge")

	shelves = actors.Define("shelf", func() shelf { return shelf{} })
	hold    = actors.Message[placing, actors.None](shelves, "hold")
)

func init() {
	place.Handle(func(p *parcel, t *actors.Turn[parcel], in placing) (string, error) {
		p.Note = in.Note + "-" + canary + "-state"
		hold.Send(t, shelves.Ref(canary+"-shelf"), in, actors.IdempotencyKey(canary+"-key"))
		charge.Emit(t, bill{Card: canary + "-card"})
		return canary + "-result", nil
	})
	refuse.Handle(func(*parcel, *actors.Turn[parcel], placing) (string, error) {
		return "", actors.Reject("no", canary+" rejection")
	})
	stumble.Handle(func(_ *parcel, t *actors.Turn[parcel], _ placing) (string, error) {
		if t.Attempt() == 1 {
			return "", errors.New(mishap)
		}
		panic(mishap)
	})
	booked.Handle(func(p *parcel, _ *actors.Turn[parcel], _ actors.Done[bill, string]) (actors.None, error) {
		p.Paid = true
		return actors.None{}, nil
	})
	hold.Handle(func(s *shelf, _ *actors.Turn[shelf], in placing) (actors.None, error) {
		s.Held = append(s.Held, in.Note)
		return actors.None{}, nil
	})
	charge.Done(booked)
}

// observed is a program with everything that an operator can observe.
type observed struct {
	rt    *runtimetest.Runtime
	h     http.Handler
	spans *tracetest.InMemoryExporter
	log   *lockedBuffer

	mu     sync.Mutex
	events []runtime.Event
	charge sync.Once
}

func observe(t *testing.T, level slog.Level) *observed {
	t.Helper()
	w := &observed{spans: tracetest.NewInMemoryExporter(), log: &lockedBuffer{}}
	provider := sdktrace.NewTracerProvider(sdktrace.WithSyncer(w.spans))
	log := slog.New(slog.NewTextHandler(w.log, &slog.HandlerOptions{Level: level}))
	w.rt = runtimetest.OpenConfig(t, runtime.Config{
		Types: []actors.AnyType{parcels, shelves}, Policy: actors.InsecureAllowAll(),
		Effects: []actors.Executor{charge.By(func(ctx context.Context, _ actors.EffectCall[bill]) (string, error) {
			if !trace.SpanFromContext(ctx).IsRecording() {
				t.Error("the context of an executor has no span")
			}
			fails := false
			w.charge.Do(func() { fails = true })
			if fails {
				return "", errors.New(mishap)
			}
			return canary + "-receipt", nil
		})},
		Attempts: 2, Backoff: func(int) time.Duration { return time.Millisecond },
		Tracer: provider, Logger: log,
		Events: func(_ context.Context, e runtime.Event) {
			w.mu.Lock()
			w.events = append(w.events, e)
			w.mu.Unlock()
		},
	})
	live, err := web.New(w.rt.Runtime, web.Config{
		Keys: [][]byte{[]byte("0123456789abcdef0123456789abcdef")}, Build: "test", Tracer: provider, Logger: log,
		Identify: func(*http.Request) web.Identity { return web.Identity{Session: canary + "-session"} },
	})
	if err != nil {
		t.Fatal(err)
	}
	r := chi.NewRouter()
	parcelOf := func(*http.Request) (actors.Ref[parcel], error) { return parcels.Ref(canary + "-parcel"), nil }
	r.Post("/place/{id}", web.Action(live, place, parcelOf, web.Answer{Next: "/", Editable: []string{"note"}}))
	r.Post("/refuse", web.Action(live, refuse, parcelOf, web.Answer{Next: "/", Editable: []string{"note"}}))
	r.Post("/stumble", web.Action(live, stumble, parcelOf, web.Answer{Next: "/", Editable: []string{"note"}}))
	w.h = r
	return w
}

// post submits a form. The headers are pairs of a name and a value.
func post(h http.Handler, path, body string, headers ...string) *httptest.ResponseRecorder {
	r := httptest.NewRequest(http.MethodPost, path, strings.NewReader(body))
	r.Header.Set("Content-Type", "application/x-www-form-urlencoded")
	r.Header.Set("Origin", "http://example.com")
	for pair := range slices.Chunk(headers, 2) {
		r.Header.Set(pair[0], pair[1])
	}
	w := httptest.NewRecorder()
	h.ServeHTTP(w, r)
	return w
}

// lockedBuffer is a log that a test can read while the program writes to it.
type lockedBuffer struct {
	mu   sync.Mutex
	text strings.Builder
}

func (l *lockedBuffer) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *lockedBuffer) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// tree returns the spans of the trace whose root has a name, as sorted lines "child < parent".
func (w *observed) tree(root string) (list []string) {
	stubs := w.spans.GetSpans()
	names := map[trace.SpanID]string{}
	var id trace.TraceID
	for _, s := range stubs {
		names[s.SpanContext.SpanID()] = s.Name
		if s.Name == root && !s.Parent.IsValid() {
			id = s.SpanContext.TraceID()
		}
	}
	for _, s := range stubs {
		if s.SpanContext.TraceID() != id || !id.IsValid() {
			continue
		}
		line := s.Name + attributes(s) + " < " + names[s.Parent.SpanID()]
		list = append(list, line)
	}
	slices.Sort(list)
	return list
}

// attributes returns the attributes of a span that describe its outcome, and "!" if its status is an error.
func attributes(s tracetest.SpanStub) (text string) {
	for _, a := range s.Attributes {
		switch a.Key {
		case "lockstep.attempt", "lockstep.outcome", "lockstep.error_kind", "http.response.status_code":
			text += " " + a.Value.Emit()
		}
	}
	if s.Status.Code == codes.Error {
		text += "!"
	}
	return text
}

func (w *observed) eventually(t *testing.T, root string, want ...string) {
	t.Helper()
	var got []string
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		if got = w.tree(root); slices.Equal(got, want) {
			return
		}
	}
	t.Errorf("the trace of %q is\n%s\nwant\n%s", root, strings.Join(got, "\n"), strings.Join(want, "\n"))
}

func TestTraceOfARequestIncludesEverythingItCaused(t *testing.T) {
	w := observe(t, slog.LevelDebug)
	if got := post(w.h, "/place/"+canary+"?q="+canary, "note="+canary, "Idempotency-Key", canary); got.Code != 303 {
		t.Fatalf("status %d", got.Code)
	}
	w.eventually(t, "POST /place/{id}",
		"POST /place/{id} 303 < ",
		"ask parcel.place done < POST /place/{id}",
		"effect charge 1 retried *errors.errorString! < turn parcel.place",
		"effect charge 2 completed < turn parcel.place",
		"send shelf.hold < turn parcel.place",
		"turn parcel.booked 1 completed < effect charge",
		"turn parcel.place 1 completed < ask parcel.place",
		"turn shelf.hold 1 completed < send shelf.hold",
	)
	w.leaksNothing(t)
}

func TestTraceOfAFailureHasTheKindOfErrorOnly(t *testing.T) {
	w := observe(t, slog.LevelDebug)
	post(w.h, "/refuse", "note="+canary)
	post(w.h, "/stumble", "note="+canary)
	w.eventually(t, "POST /refuse",
		"POST /refuse 422 < ",
		"ask parcel.refuse rejected < POST /refuse",
		"turn parcel.refuse 1 rejected < ask parcel.refuse",
	)
	w.eventually(t, "POST /stumble",
		"POST /stumble 500! < ",
		"ask parcel.stumble failed *actors.MessageFailed! < POST /stumble",
		"turn parcel.stumble 1 retried *errors.errorString! < ask parcel.stumble",
		"turn parcel.stumble 2 failed panic! < ask parcel.stumble",
	)
	w.leaksNothing(t)
}

func TestTraceContinuesTheSpanOfTheApplication(t *testing.T) {
	w := observe(t, slog.LevelDebug)
	tracer := sdktrace.NewTracerProvider(sdktrace.WithSyncer(w.spans)).Tracer("application")
	h := http.HandlerFunc(func(rw http.ResponseWriter, r *http.Request) {
		ctx, span := tracer.Start(r.Context(), "application")
		defer span.End()
		w.h.ServeHTTP(rw, r.WithContext(ctx))
	})
	post(h, "/refuse", "note=x")
	w.eventually(t, "application",
		"application < ",
		"ask parcel.refuse rejected < application",
		"turn parcel.refuse 1 rejected < ask parcel.refuse",
	)
}

func TestHealthyProgramLogsNothingAtInfo(t *testing.T) {
	w := observe(t, slog.LevelInfo)
	w.charge.Do(func() {}) // the card is accepted at the first attempt
	post(w.h, "/place/1", "note=x")
	post(w.h, "/refuse", "note=x")
	for end := time.Now().Add(20 * time.Second); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		if p, err := parcels.Ref(canary+"-parcel").Snapshot(t.Context(), w.rt); err == nil && p.Paid {
			break
		}
	}
	if said := w.log.String(); said != "" {
		t.Errorf("logged at Info or above:\n%s", said)
	}
}

// leaksNothing fails the test if a span, the log or an event contains the canary, except for the actor id of an event.
func (w *observed) leaksNothing(t *testing.T) {
	t.Helper()
	for _, s := range w.spans.GetSpans() {
		if text := fmt.Sprintf("%+v", s); strings.Contains(text, canary) || strings.Contains(text, mishap) {
			t.Errorf("a span contains %s", text)
		}
	}
	for line := range strings.Lines(w.log.String()) {
		before, _, _ := strings.Cut(line, " error=") // the text of an application's error may say anything
		if strings.Contains(before, canary) {
			t.Errorf("the log contains %s", line)
		}
	}
	if !strings.Contains(w.log.String(), "event=turn.") {
		t.Error("the log has no turns at Debug")
	}
	w.mu.Lock()
	defer w.mu.Unlock()
	if len(w.events) == 0 {
		t.Error("no events")
	}
	for _, e := range w.events {
		e.ActorID = ""
		if text := fmt.Sprintf("%+v", e); strings.Contains(text, canary) || strings.Contains(text, mishap) {
			t.Errorf("an event contains %s", text)
		}
	}
}
