// Package app is an application that compiles against every release and against the current code. Only actors.go and process.go
// compile against the first release.
//
// Its actors write a line for everything that happens to them, so that tests can compare the lines.
package app

import (
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"strings"
	"sync"
	"time"

	"go.opentelemetry.io/otel/trace"

	"github.com/lockstep-go/lockstep/actors"
)

// Log is the state of most actors.
type Log struct {
	Lines []string `json:"lines"`
	Last  string   `json:"last"` // id of the message that added the last line
}

// Step is the input of a message or an effect.
type Step struct {
	Text  string `json:"text"`
	Fault Fault  `json:"fault,omitempty"`
}

// Fault is how a step fails in the process that stores the work. In other processes every step succeeds.
type Fault string

// The faults.
const (
	Fail     Fault = "fail"
	Postpone Fault = "postpone" // of an effect: its next attempt is in an hour
	GiveUp   Fault = "give up"
	Reject   Fault = "reject"
	Panic    Fault = "panic"
	Hang     Fault = "hang"
	HangLast Fault = "hang in the last attempt"
)

// Forwarding makes an actor send a message for each text to another actor.
type Forwarding struct {
	To    string
	Texts []string
	Key   string // idempotency key
	At    time.Time
}

// Reminder sets or cancels a reminder that adds a line.
type Reminder struct {
	Key     string
	Text    string
	When    actors.When
	Every   time.Duration
	CatchUp actors.CatchUpPolicy
	Cancel  bool
}

// Profile is a state with versions. Each migration adds its name.
type Profile struct {
	Name       string `json:"name"`
	Balance    int64  `json:"balance"`
	Migrations string `json:"migrations"`
}

// The protocol of the actors.
var (
	Logs    = actors.Define("log", func() Log { return Log{} })
	Add     = actors.Message[Step, int](Logs, "add")
	Forward = actors.Message[Forwarding, actors.None](Logs, "forward")
	Remind  = actors.Message[Reminder, actors.None](Logs, "remind")
	Emit    = actors.Message[Step, actors.None](Logs, "emit")

	Work       = actors.Effect[Step, string](Logs, "work")
	workDone   = actors.Message[actors.Done[Step, string], actors.None](Logs, "work_done")
	workFailed = actors.Message[actors.Failed[Step], actors.None](Logs, "work_failed")

	Profiles = actors.Define("profile", func() Profile { return Profile{} })
	Rename   = actors.Message[string, Profile](Profiles, "rename")
	_        = actors.Shared(Profiles, "name", func(p Profile) string { return p.Name })
)

// Balance is that of a profile. A float64 cannot hold it.
const Balance = 1<<53 + 1

func init() {
	Add.Handle((*Log).add)
	Forward.Handle((*Log).forward)
	Remind.Handle((*Log).remind)
	Emit.Handle((*Log).emit)
	workDone.Handle((*Log).workDone)
	workFailed.Handle((*Log).workFailed)
	Work.Done(workDone)
	Work.Failed(workFailed)

	Rename.Handle(func(p *Profile, _ *actors.Turn[Profile], name string) (Profile, error) {
		p.Name, p.Balance = name, Balance
		return *p, nil
	})
	addMigration(1)
}

// NextVersion makes the application newer than the one that stores the work: profiles get state version 3. Call it once.
func NextVersion() { addMigration(2) }

func addMigration(from int) {
	Profiles.Migrate(from, func(stored json.RawMessage) (json.RawMessage, error) {
		var p Profile
		if err := json.Unmarshal(stored, &p); err != nil {
			return nil, err
		}
		p.Migrations += fmt.Sprintf("[%d to %d]", from, from+1)
		return json.Marshal(p)
	})
}

// add returns the number of lines.
func (l *Log) add(t *actors.Turn[Log], s Step) (int, error) {
	if err := s.Fault.happen(t.Attempt()); err != nil {
		return 0, err
	}
	l.Lines, l.Last = append(l.Lines, describe(t.Context(), s.Text, t.Attempt())), t.MessageID()
	return len(l.Lines), nil
}

func (l *Log) forward(t *actors.Turn[Log], f Forwarding) (actors.None, error) {
	options := []actors.CallOption{actors.Available(actors.At(f.At))}
	if f.Key != "" {
		options = append(options, actors.IdempotencyKey(f.Key))
	}
	for _, text := range f.Texts {
		Add.Send(t, Logs.Ref(f.To), Step{Text: text}, options...)
	}
	return actors.None{}, nil
}

func (l *Log) remind(t *actors.Turn[Log], r Reminder) (actors.None, error) {
	options := []actors.ScheduleOption{actors.Key(r.Key), actors.Every(r.Every)}
	if r.CatchUp != "" {
		options = append(options, actors.CatchUp(r.CatchUp))
	}
	if r.Cancel {
		Add.Cancel(t, options...)
	} else {
		Add.Schedule(t, r.When, Step{Text: r.Text}, options...)
	}
	return actors.None{}, nil
}

func (l *Log) emit(t *actors.Turn[Log], s Step) (actors.None, error) {
	Work.Emit(t, s)
	return actors.None{}, nil
}

// work performs the effect Work.
func work(ctx context.Context, call actors.EffectCall[Step]) (string, error) {
	gate.Wait()
	if err := call.In.Fault.happen(call.Attempt); err != nil {
		return "", err
	}
	return describe(ctx, call.ID, call.Attempt), nil
}

func (l *Log) workDone(_ *actors.Turn[Log], d actors.Done[Step, string]) (actors.None, error) {
	if !strings.HasPrefix(d.Result, d.EffectID) {
		return actors.None{}, actors.Permanent(fmt.Errorf("effect %s has the result of %s", d.EffectID, d.Result))
	}
	l.Lines = append(l.Lines, d.Args.Text+" done: "+d.Result)
	return actors.None{}, nil
}

func (l *Log) workFailed(_ *actors.Turn[Log], f actors.Failed[Step]) (actors.None, error) {
	l.Lines = append(l.Lines, fmt.Sprintf("%s failed: %s, %d attempts, %s, %q", f.Args.Text, f.EffectID, f.Attempts, f.Code, f.Message))
	return actors.None{}, nil
}

// describe adds the attempt to a text unless it is the first, and the trace if there is one.
func describe(ctx context.Context, text string, attempt int) string {
	if attempt != 1 {
		text += fmt.Sprintf(" (attempt %d)", attempt)
	}
	if span := trace.SpanContextFromContext(ctx); span.IsValid() {
		text += " (trace " + span.TraceID().String() + ")"
	}
	return text
}

var (
	// faulty is true in the process that stores the work.
	faulty bool
	// gate delays effects.
	gate sync.WaitGroup
	// hanging receives a value from each step that begins to hang.
	hanging = make(chan struct{}, 16)

	errBroken = errors.New("broken: 'é' \\ 🙂")
	// errPostponed delays the next attempt at an effect by Config.Backoff. Later releases need another error for that.
	errPostponed = errBroken
)

func (f Fault) happen(attempt int) error {
	switch {
	case !faulty:
		return nil
	case f == Fail, f == HangLast && attempt < attempts:
		return errBroken
	case f == Postpone:
		return errPostponed
	case f == GiveUp:
		return actors.Permanent(errBroken)
	case f == Reject:
		return actors.RejectWith("sold_out", "Ausverkauft 🙂", map[string]int{"left": 0})
	case f == Panic:
		panic("broken")
	case f == Hang, f == HangLast:
		hanging <- struct{}{}
		select {}
	}
	return nil
}
