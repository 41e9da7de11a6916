package runtime

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/runtime/internal/retention"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// MaxPrune bounds what one Prune deletes.
const MaxPrune = 1_000_000

// Prunable is a kind of thing that retention deletes.
type Prunable string

const (
	PruneMessages  Prunable = "messages"  // finished ones
	PruneActors    Prunable = "instances" // that were not used for long
	PruneProcesses Prunable = "processes" // rows of those that stopped
)

// PruneOptions say what to delete.
type PruneOptions struct {
	What Prunable // PruneMessages if empty
	Type string   // only of this actor type; not with PruneProcesses
	// Age is the minimum time since a message finished, an actor was used or a process stopped. Zero uses the retention that Config sets
	// for each type.
	Age     time.Duration
	Limit   int  // 100,000 if zero, at most MaxPrune
	Execute bool // delete; otherwise only count
}

// Pruned says what was, or would be, deleted.
type Pruned struct {
	What     Prunable     `json:"what"`
	Executed bool         `json:"executed"`
	Count    int          `json:"count"`
	Types    []PrunedType `json:"types,omitempty"` // counts by actor type, sorted by name
	More     bool         `json:"more"`            // it stopped at the limit: there is more
}

// PrunedType is the count for one actor type. Type is empty for the messages of destroyed actors.
type PrunedType struct {
	Type   string    `json:"type"`
	Before time.Time `json:"before"` // finished, or last used, by then, by the database's clock
	Count  int       `json:"count"`
}

// Prune deletes what was kept long enough, in bounded batches, or without Execute only counts it. It never deletes unfinished
// messages, dead letters, or messages that unfinished outbox entries need. Deleting a message also deletes its result and its
// idempotency key. [Retention] describes which actors can be deleted. Before Prune deletes processes, it recovers the work of dead
// ones, as Cleanup does. On an error, Pruned counts what was deleted so far.
func (a Admin) Prune(ctx context.Context, o PruneOptions) (Pruned, error) {
	if o.What == "" {
		o.What = PruneMessages
	}
	resources := map[Prunable]string{PruneMessages: "message", PruneActors: "instance", PruneProcesses: "process"}
	resource, known := resources[o.What]
	if !known {
		return Pruned{}, &OutOfRange{"kind", fmt.Sprintf("%.60q", string(o.What)), "messages, instances or processes"}
	}
	x := action[Pruned]{name: "preview", resource: resource, dryRun: !o.Execute, detail: o.describe(), invalid: a.checkPrune(&o), summary: Pruned.summary}
	x.input = o
	if o.Execute {
		x.name = "prune"
	}
	return act(ctx, a, x, func() (Pruned, error) { return a.prune(ctx, o) })
}

func (o *PruneOptions) describe() string {
	if o.Age == 0 {
		return describeFilter("type", o.Type)
	}
	return describeFilter("type", o.Type, "older", o.Age.String())
}

func (p Pruned) summary() string {
	if p.Executed {
		return fmt.Sprintf("%d deleted", p.Count)
	}
	return fmt.Sprintf("%d would be deleted", p.Count)
}

// checkPrune validates the options and sets the default limit.
func (a Admin) checkPrune(o *PruneOptions) (err error) {
	jobActors := o.What == PruneActors && jobactor.IsType(o.Type) && actors.CheckID(o.Type) == nil // also of a removed job
	if o.Type != "" && (a.rt.program.Types[o.Type] == nil && !jobActors || o.What == PruneProcesses) {
		return &actors.UnknownType{Type: o.Type}
	}
	if o.Age != 0 && o.Age <= a.rt.cfg.AskTimeout {
		return &OutOfRange{"age", o.Age.String(), fmt.Sprintf("longer than AskTimeout (%v), or idempotency keys would not hold", a.rt.cfg.AskTimeout)}
	}
	o.Limit, err = bounded("limit", o.Limit, 100_000, MaxPrune)
	return err
}

func (a Admin) prune(ctx context.Context, o PruneOptions) (Pruned, error) {
	now, err := a.rt.store.Now(ctx)
	if err != nil {
		return Pruned{}, fmt.Errorf("prune: %w", err)
	}
	if o.What == PruneProcesses {
		return a.pruneProcesses(ctx, o, now)
	}
	pass := &retention.Pass{Rules: a.rt.cfg.retentionRules(), Type: o.Type, Limit: o.Limit, Execute: o.Execute}
	if o.What == PruneMessages {
		err = a.pruneMessages(ctx, o, pass)
	} else {
		err = a.pruneActors(ctx, o, pass)
	}
	p := Pruned{What: o.What, Executed: o.Execute, Count: pass.Count, More: pass.More}
	for _, typ := range slices.Sorted(maps.Keys(pass.ByType)) {
		age := pass.Rules.MessageAge(typ)
		if o.What == PruneActors {
			age = pass.Rules.ActorAge(typ)
		}
		p.Types = append(p.Types, PrunedType{typ, now.Add(-age), pass.ByType[typ]})
	}
	if err != nil {
		return p, fmt.Errorf("prune: %w", err)
	}
	return p, nil
}

func (a Admin) pruneMessages(ctx context.Context, o PruneOptions, pass *retention.Pass) error {
	if o.Age != 0 {
		pass.Rules = retention.Rules{Messages: o.Age}
	}
	if pass.Rules.ShortestMessageAge() < 0 {
		return errors.New("no age is given, and by its configuration this program keeps messages forever")
	}
	return a.rt.retention.Messages(ctx, pass)
}

func (a Admin) pruneActors(ctx context.Context, o PruneOptions, pass *retention.Pass) error {
	if o.Age != 0 && o.Type == "" {
		return &OutOfRange{"instances of every type", "one age", "a type with an age, or what each type's Retention says"}
	}
	if o.Age != 0 {
		pass.Rules = retention.Rules{Types: map[string]retention.Ages{o.Type: {Actors: o.Age}}}
	}
	expires := slices.ContainsFunc(a.rt.program.TypeNames, func(typ string) bool {
		return (pass.Rules.ActorAge(typ) > 0 || a.rt.program.IsJob(typ)) && (o.Type == "" || o.Type == typ)
	})
	if !expires && o.Age == 0 {
		return errors.New("no age is given, and by its configuration this program keeps these actors forever")
	}
	return a.rt.retention.Actors(ctx, pass)
}

func (a Admin) pruneProcesses(ctx context.Context, o PruneOptions, now time.Time) (Pruned, error) {
	age := o.Age
	if age == 0 {
		age = a.rt.cfg.ProcessRetention
	}
	p := Pruned{What: o.What, Executed: o.Execute}
	list, err := a.rt.store.Processes(ctx)
	if err != nil {
		return p, fmt.Errorf("prune: %w", err)
	}
	for i := range list {
		if list[i].State == "stopped" && now.Sub(list[i].StoppedAt) >= age {
			p.Count++
		}
	}
	if o.Execute {
		if _, err := a.cleanup(ctx, age); err != nil {
			return Pruned{What: o.What, Executed: true}, err
		}
	}
	return p, nil
}

// Cleaned counts the work that Cleanup has released.
type Cleaned struct {
	Processes   []string `json:"processes"` // that were found dead
	Messages    int      `json:"messages"`
	Effects     int      `json:"effects"`
	Broadcasts  int      `json:"broadcasts"`
	DeadLetters int      `json:"dead_letters"` // messages that had no attempt left
}

// Cleanup releases the work of dead processes and claims whose lease has expired, as Run does periodically. It also deletes the rows
// of processes that stopped more than Config.ProcessRetention ago.
func (a Admin) Cleanup(ctx context.Context) (Cleaned, error) {
	x := action[Cleaned]{name: "cleanup", resource: "process", summary: func(c Cleaned) string { return fmt.Sprintf("%d recovered", len(c.Processes)) }}
	return act(ctx, a, x, func() (Cleaned, error) { return a.cleanup(ctx, a.rt.cfg.ProcessRetention) })
}

func (a Admin) cleanup(ctx context.Context, retain time.Duration) (Cleaned, error) {
	got, err := a.rt.store.Recover(ctx, a.rt.id, a.rt.cfg.Stale, retain)
	if err != nil {
		return Cleaned{}, fmt.Errorf("clean up: %w", err)
	}
	a.rt.notify.Recovered(&got)
	for _, row := range got.Refused {
		a.rt.emit.PartFailed(ctx, "recovery", row, row.In)
	}
	a.rt.tasks.Wake(tasks.Messages, 0)
	a.rt.tasks.Wake(tasks.Effects, 0)
	a.rt.tasks.Wake(tasks.Sweep, 0) // a dead process may have been deleting the history of a destroyed actor
	a.rt.notify.AllWork()
	return Cleaned{append([]string{}, got.Processes...), got.Messages, got.Effects, got.Broadcasts, len(got.Dead)}, nil
}
