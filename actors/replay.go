package actors

import (
	"context"
	"encoding/json"
	"fmt"
	"maps"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/document"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/usererror"
)

// IncompatibleRun reports a run that this build cannot continue: it lacks the workflow, the version with which the run started, or steps that the run has
// begun, or it requests a step with other arguments. Another build can.
type IncompatibleRun struct {
	Workflow string
	Version  int
	Missing  []string // steps and waits
	Ends     bool     // the function of this build ends where the run still waits
	Changed  string   // a step whose result may belong to another call, because the function requests it with other arguments
}

func (e *IncompatibleRun) Error() string {
	if e.Changed != "" {
		return fmt.Sprintf("this build cannot continue the run of workflow %q, version %d: step %s has other arguments than when it began, "+
			"so its result may belong to another call", e.Workflow, e.Version, e.Changed)
	}
	if e.Ends {
		return fmt.Sprintf("this build cannot continue the run of workflow %q, version %d: its function ends where the run waits", e.Workflow, e.Version)
	}
	if len(e.Missing) > 0 {
		return fmt.Sprintf("this build cannot continue the run of workflow %q, version %d: its function does not reach %s",
			e.Workflow, e.Version, strings.Join(e.Missing, ", "))
	}
	return fmt.Sprintf("this build does not have version %d of workflow %q", e.Version, e.Workflow)
}

// replay is Definition.Replay.
func replay(d *Definition, x untyped.Execution, state any, history []untyped.HistoryTurn) (a untyped.ActiveRun, diverged bool, err error) {
	entries := make([]untyped.Entry, len(history))
	for n, h := range history {
		if err := document.Decode("history of a run", h.Entry, &entries[n]); err != nil {
			return nil, false, err
		}
	}
	if len(history) == 0 || entries[0].Version == 0 {
		return nil, false, fmt.Errorf("%s: the history of a run lacks its start", d.Name)
	}
	id, workflow := history[0].MessageID, history[0].Operation
	if p := entries[0].Part; p != nil {
		id, workflow = p.Run, p.Workflow
	} else if row := entries[0].Row; row != nil {
		workflow = row.Workflow
	}
	w, _ := d.Workflow(workflow).(*untypedWorkflow)
	if w == nil || w.versions[entries[0].Version] == nil {
		return nil, false, &IncompatibleRun{Workflow: workflow, Version: entries[0].Version}
	}
	committed := reflect.New(d.State().Type).Interface()
	overwrite(committed, state)
	defer overwrite(state, committed)
	r := newRun(w, entries[0].Version, id, state)
	r.part, r.row = entries[0].Part, entries[0].Row
	r.replaying, r.caller, r.priority = true, entries[0].Caller, entries[0].Priority
	unpassed := map[string]bool{} // waits that have ended in the history, and not in this replay
	for n, e := range entries {
		for path, arguments := range e.Steps {
			r.addStep(&step{path: path, id: r.stepID(path), arguments: arguments, build: e.Build, beganIn: n + 1})
		}
		for _, path := range e.Passed {
			unpassed[path] = true
		}
		maps.Copy(r.records, e.Records)
	}
	for n, h := range history {
		same, err := r.replayTurn(d, x, h, &entries[n])
		if err != nil {
			r.tasks.Stop()
			return nil, false, err
		}
		diverged = diverged || !same && entries[n].Build == x.Build
		for _, path := range r.entry.Passed {
			delete(unpassed, path)
		}
	}
	missing := r.missingSteps()
	if !slices.Equal(r.firstWaits(), entries[len(entries)-1].Waits) { // the function would wait again for what has happened already
		missing = slices.AppendSeq(missing, maps.Keys(unpassed))
	}
	if len(missing) > 0 || r.ended {
		r.tasks.Stop()
		slices.Sort(missing)
		return nil, false, &IncompatibleRun{Workflow: w.Name, Version: r.version, Missing: missing, Ends: r.ended}
	}
	if s := r.movedFuture(); s != nil {
		r.tasks.Stop()
		return nil, false, &IncompatibleRun{Workflow: w.Name, Version: r.version, Changed: s.path}
	}
	diverged = diverged || slices.ContainsFunc(r.moved, func(s *step) bool { return s.build == x.Build })
	r.replaying = false
	return r, diverged, nil
}

// missingSteps returns the effects and calls of the history that the function has not asked for. Timers do not count: after a new step, the
// function reaches its current wait later.
func (r *run) missingSteps() (paths []string) {
	for path, s := range r.steps {
		if !s.requested && !s.isTimer() {
			paths = append(paths, path)
		}
	}
	return paths
}

// replayTurn executes what the function did in a turn. It reports whether the state and the waits are the same afterwards.
func (r *run) replayTurn(d *Definition, x untyped.Execution, h untyped.HistoryTurn, e *untyped.Entry) (same bool, err error) {
	defer usererror.Catch(&err)
	x.Now, x.MessageID, x.Sequence, x.Attempt = time.UnixMicro(e.Now).UTC(), h.MessageID, h.Sequence, e.Attempt
	x.ReadReminders = func(context.Context) ([]Reminder, error) { return e.Reminders, nil }
	if e.State != nil {
		before, err := d.Load(e.StateVersion, e.State)
		if err != nil {
			return false, err
		}
		overwriteStored(r.state, before)
	}
	r.beginTurn(&x)
	if e.Cancel != nil {
		r.setCancelled(*e.Cancel)
	}
	if r.turns == 1 && r.part != nil {
		h.Operation, h.Arguments = r.part.Workflow, r.part.Input
	} else if r.turns == 1 && r.row != nil {
		h.Operation, h.Arguments = r.workflow.Name, json.RawMessage("{}")
	}
	if r.turns == 1 || untyped.IsInternal(h.Operation) && h.Operation != untyped.OpRow { // the entry has what a notice of the row has done
		in, err := d.Operation(h.Operation).Decode(h.Arguments)
		if err != nil {
			return false, err
		}
		if r.turns == 1 {
			r.start(in)
		} else {
			r.receive(h.Operation, in)
		}
	}
	if err := r.tasks.Run(nil); err != nil {
		return false, err
	}
	if r.mistake != nil {
		return false, r.mistake
	}
	r.known, err = r.encodeState()
	return hash(r.known) == e.After && slices.Equal(r.firstWaits(), e.Waits), err
}

// overwrite copies the value of a state into another one, so that existing pointers to that one see the new value.
func overwrite(state, by any) { reflect.ValueOf(state).Elem().Set(reflect.ValueOf(by).Elem()) }

// overwriteStored is overwrite without the unexported fields, which are not stored: an activation hook may have set them.
func overwriteStored(state, by any) {
	to, from := reflect.ValueOf(state).Elem(), reflect.ValueOf(by).Elem()
	if to.Kind() != reflect.Struct || document.MarshalsItself(to.Type()) {
		to.Set(from)
		return
	}
	for n := range to.NumField() {
		if to.Type().Field(n).IsExported() {
			to.Field(n).Set(from.Field(n))
		}
	}
}
