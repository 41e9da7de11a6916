package dashboard

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/runtime"
)

func init() {
	addPage(page[actorsParams, actorsData]{
		name: "actors", path: "/actors", params: parseActorsParams, access: needs[actorsParams]("list", "instance"), read: readActors, show: actorsPage,
	})
}

type actorsParams struct {
	Type, Prefix, After string
	State               runtime.ActorFilter
	Jobs                bool // also lists the actors of jobs, as the JSON does
}

func parseActorsParams(r *http.Request) (actorsParams, error) {
	q := r.URL.Query()
	return actorsParams{Type: q.Get("type"), Prefix: q.Get("id"), After: q.Get("after"), State: runtime.ActorFilter(q.Get("state")), Jobs: wantsJSON(r)}, nil
}

// url returns the address of the list with these filters, from a cursor on.
func (p actorsParams) url(v view, after string) string {
	return v.url("/actors", "type", p.Type, "id", p.Prefix, "state", string(p.State), "after", after)
}

type actorsData struct {
	runtime.ActorList
	OpenPages []int               `json:"open_pages"` // of each actor
	Types     []runtime.ActorType `json:"types"`
}

func readActors(ctx context.Context, s source, p actorsParams) (d actorsData, err error) {
	d.ActorList, err = s.admin.ListActors(ctx, runtime.ActorSelection{
		Type: p.Type, Prefix: p.Prefix, State: p.State, After: p.After, Limit: pageRows, NoJobs: p.Type == "" && !p.Jobs,
	})
	if err != nil {
		return d, err
	}
	if d.Types, err = s.admin.ActorTypes(ctx); err != nil {
		return d, err
	}
	d.Types = slices.DeleteFunc(d.Types, func(t runtime.ActorType) bool { return jobactor.IsType(t.Name) && t.Name != p.Type && !p.Jobs })
	var shown []actors.Address
	for _, a := range d.Actors {
		shown = append(shown, actors.Address{Type: a.Type, ID: a.ID})
	}
	d.OpenPages, err = s.admin.OpenPages(ctx, shown...)
	return d, err
}

func (p actorsParams) typeChoices(v view, types []runtime.ActorType) (list []choice) {
	for _, t := range append([]runtime.ActorType{{}}, types...) {
		other := p
		other.Type = t.Name
		list = append(list, choice{label: cmp.Or(t.Name, "All types"), url: other.url(v, ""), current: t.Name == p.Type})
	}
	return list
}

func (p actorsParams) stateChoices(v view, types []runtime.ActorType) []choice {
	var working, waiting, paused int
	for _, t := range types {
		if p.Prefix == "" && (p.Type == "" || p.Type == t.Name) {
			working, waiting, paused = working+t.Working, waiting+t.Waiting, paused+t.Paused
		}
	}
	of := func(label string, state runtime.ActorFilter, n int) choice {
		other := p
		other.State = state
		return choice{label, textIf(n > 0, capped(n)), other.url(v, ""), state == p.State}
	}
	return []choice{
		of("All", "", 0), of("At work", runtime.ActorsWorking, working), of("Waiting", runtime.ActorsWaiting, waiting),
		of("Due later", runtime.ActorsDelayed, 0), of("Paused", runtime.ActorsPaused, paused), of("With dead letters", runtime.ActorsWithDeadLetters, 0),
	}
}

// order says how the list is sorted.
func (p actorsParams) order() string {
	switch p.State {
	case runtime.ActorsWaiting, runtime.ActorsDelayed, runtime.ActorsBlocked:
		return "Ordered by when the next message is due." + textIf(p.Prefix != "", " The id is searched among the next "+number(runtime.MaxCount)+" actors.")
	case runtime.ActorsPaused:
		return "The longest pause first."
	}
	return "Ordered by type and id."
}

// actorActivity shows the most important thing that an actor does or waits for.
func actorActivity(v view, a runtime.ActorStatus) templ.Component {
	operation := operationLabel(a.Operation)
	switch {
	case !a.PausedAt.IsZero():
		return stateLabel(shapePaused, "paused for "+v.since(a.PausedAt))
	case a.Process != "":
		return stateLabel(shapeRunning, operation)
	case a.Blocked:
		return stateLabel(shapeFailed, fmt.Sprintf("run is blocked, attempt %d %s", a.Attempts+1, v.dueIn(a.DueAt)))
	case a.Attempts > 0:
		return stateLabel(shapeRetrying, fmt.Sprintf("%s, attempt %d %s", operation, a.Attempts+1, v.dueIn(a.DueAt)))
	case a.DueAt.After(v.Now):
		return stateLabel(shapeScheduled, operation+" "+v.dueIn(a.DueAt))
	case a.Pending > 0:
		return stateLabel(shapeWaiting, operation+" has waited for "+v.since(a.DueAt))
	case a.DeadLetters:
		return stateLabel(shapeFailed, "has dead letters")
	case a.Effect != "":
		return stateLabel(shapeWaiting, "effect "+a.Effect)
	case a.Reminder != "":
		return stateLabel(shapeScheduled, operationLabel(a.Reminder)+" "+v.dueIn(a.ReminderAt))
	case a.Run == actors.RunUnfinished:
		return stateLabel(shapeWaiting, "run waits")
	}
	return softText("asleep")
}

// runMessages has readable names for the messages that the runtime sends to runs.
var runMessages = map[string]string{
	"$done": "step succeeded", "$done_alone": "step succeeded", "$results": "steps succeeded",
	"$failed": "step failed", "$timer": "timer of the run", "$cancel": "cancel the run",
}

func operationLabel(operation string) string { return cmp.Or(runMessages[operation], operation) }

// textIf returns a text if a condition holds, and otherwise "".
func textIf(condition bool, text string) string {
	if condition {
		return text
	}
	return ""
}
