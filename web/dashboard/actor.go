package dashboard

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
)

func init() {
	addPage(page[actorParams, actorData]{
		name: "actor", path: "/actors/{type}/{id}", title: actorParams.title, params: parseActorParams, errorRights: []Access{inspectEffects}, read: readActor, show: actorPage,
		access: needsFor[actorParams]("list", "message"), inspect: needsFor[actorParams]("inspect", "instance"),
	})
}

// actorKey is the actor in the path of a page or an action.
type actorKey struct{ Type, ID string }

func parseActorKey(r *http.Request) (actorKey, error) {
	k := actorKey{r.PathValue("type"), r.PathValue("id")}
	if actors.CheckID(k.Type) != nil || actors.CheckID(k.ID) != nil {
		return k, errNotFound
	}
	return k, nil
}

func (k actorKey) address() actors.Address { return actors.Address(k) }
func (k actorKey) title() string           { return k.Type + " / " + k.ID }
func (k actorKey) id() string              { return k.ID }
func (k actorKey) path() string            { return actorPath(k.Type, k.ID) }
func (k actorKey) runPath() string         { return runPath(k.Type, k.ID) }

// needsFor returns the access function of a route about one actor.
func needsFor[P interface{ address() actors.Address }](action, resource string) func(P) Access {
	return func(p P) Access {
		return Access{Action: action, Resource: resource, ResourceID: p.address().Type + "/" + p.address().ID}
	}
}

type actorParams struct {
	actorKey
	Message    string // the selected one; "" is the first of the timeline
	From       string // the first of the timeline; "" is the newest
	Failed     bool
	Components bool
}

func parseActorParams(r *http.Request) (actorParams, error) {
	k, err := parseActorKey(r)
	q := r.URL.Query()
	return actorParams{k, q.Get("message"), q.Get("from"), q.Has("failed"), q.Has("components")}, err
}

func (p actorParams) url(v view) string {
	return v.url(p.path(), "message", p.Message, "from", p.From, "failed", textIf(p.Failed, "1"), "components", textIf(p.Components, "1"))
}

func (p actorParams) withMessage(id string) actorParams {
	p.Message = id
	return p
}

func (p actorParams) withTimeline(failed bool, from string) actorParams {
	p.Message, p.Failed, p.From = "", failed, from
	return p
}

func (p actorParams) withComponents(shown bool) actorParams {
	p.Components = shown
	return p
}

type actorData struct {
	runtime.ActorDetail
	OpenPages int               `json:"open_pages"`
	Timeline  runtime.History   `json:"timeline"`
	Selected  *runtime.Message  `json:"selected,omitempty"`
	State     *runtime.Revision `json:"state,omitempty"` // after the selected message if that is known, and otherwise the newest

	EffectErrors map[string]string `json:"effect_errors,omitempty"` // texts by the ids of Effects, if the operator may read them
}

func readActor(ctx context.Context, s source, p actorParams) (d actorData, err error) {
	var found bool
	if d.ActorDetail, found, err = s.admin.Actor(ctx, p.address()); !found {
		return d, cmp.Or(err, livequery.ErrNotFound)
	}
	open, err := s.admin.OpenPages(ctx, p.address())
	if err != nil {
		return d, err
	}
	d.OpenPages = open[0]
	if err := d.readEffectErrors(ctx, s); err != nil {
		return d, err
	}
	if d.Timeline, err = s.admin.History(ctx, p.address(), runtime.HistorySelection{Failed: p.Failed, From: p.From, Limit: pageRows}); err != nil {
		return d, err
	}
	if p.Message == "" && len(d.Timeline.Messages) > 0 {
		p.Message = d.Timeline.Messages[0].ID
	}
	m, _, err := s.admin.Message(ctx, p.Message, s.Inspect)
	if m.Type == p.Type && m.ActorID == p.ID { // the policy was asked about this actor only
		d.Selected = &m
	}
	if err == nil && s.Inspect {
		d.State, err = readStateAfter(ctx, s, p.address(), d.Selected)
	}
	return d, err
}

// readEffectErrors reads the texts of the first effects that have failed.
func (d *actorData) readEffectErrors(ctx context.Context, s source) (err error) {
	const most = 10
	failed := slices.DeleteFunc(slices.Clone(d.Effects), func(e runtime.PendingEffect) bool { return e.ErrorKind == "" })
	if len(failed) == 0 || !s.Inspect || !s.mayShowError(inspectEffects) {
		return nil
	}
	d.EffectErrors = map[string]string{}
	for _, e := range failed[:min(len(failed), most)] {
		if d.EffectErrors[e.ID], err = s.admin.EffectError(ctx, e.ID); err != nil {
			return err
		}
	}
	return nil
}

// readStateAfter returns the state after a message. If that is not known it returns the newest state, or nil if there is none.
func readStateAfter(ctx context.Context, s source, actor actors.Address, m *runtime.Message) (*runtime.Revision, error) {
	if m != nil {
		if state, found, err := s.admin.StateAt(ctx, actor, m.Sequence); found || err != nil {
			return &state, err
		}
	}
	state, found, err := s.admin.StateAt(ctx, actor, 0)
	if !found {
		return nil, err
	}
	return &runtime.Revision{Number: state.Number, State: state.State}, nil // its changes are those of another message
}

func (d actorData) facts(v view) []fact {
	return []fact{
		{"runs on", d.Host, ""}, {"revision", count(d.Revision), ""}, {"", count(d.Pending), plural(d.Pending, "unfinished message", "unfinished messages")},
		{"", count(d.OpenPages), plural(d.OpenPages, "page open", "pages open")}, {"created", v.clock(d.CreatedAt), ""},
	}
}

// started returns what the selected message has started. Without a journal, only what is unfinished is known.
func (d actorData) started() (list []runtime.StartedWork) {
	if d.State != nil && len(d.State.Started) > 0 {
		return d.State.Started
	}
	for _, e := range d.Effects {
		if e.Message == d.Selected.ID {
			list = append(list, runtime.StartedWork{Kind: "effect", Name: e.Name, ID: e.ID})
		}
	}
	for _, s := range d.Sends {
		if s.Message == d.Selected.ID {
			list = append(list, runtime.StartedWork{Kind: "message", Name: s.Operation, ID: s.ID, Type: s.Type, ActorID: s.ActorID})
		}
	}
	return list
}

// progressOf shows how far something has come that a message has started.
func (d actorData) progressOf(v view, w runtime.StartedWork) templ.Component {
	if i := slices.IndexFunc(d.Effects, func(e runtime.PendingEffect) bool { return e.ID == w.ID }); i >= 0 {
		return d.effectProgress(v, d.Effects[i])
	}
	if i := slices.IndexFunc(d.Sends, func(s runtime.PendingSend) bool { return s.ID == w.ID }); i >= 0 {
		return sendProgress(d.Sends[i])
	}
	switch {
	case w.Kind == "effect" && len(d.Effects) < runtime.MaxActorItems:
		return stateLabel(shapeDone, "ended")
	case w.Kind == "message" && len(d.Sends) < runtime.MaxActorItems:
		return stateLabel(shapeDone, "delivered")
	}
	return templ.NopComponent
}

func (d actorData) effectProgress(v view, e runtime.PendingEffect) templ.Component {
	switch {
	case e.Failed:
		return stateLabel(shapeFailed, "given up: "+errorText(d.EffectErrors[e.ID], e.ErrorKind))
	case e.Claimed:
		return stateLabel(shapeRunning, fmt.Sprint("attempt ", e.Attempts))
	case e.ErrorKind != "":
		return stateLabel(shapeRetrying, fmt.Sprintf("%s, attempt %d %s", errorText(d.EffectErrors[e.ID], e.ErrorKind), e.Attempts+1, v.dueIn(e.DueAt)))
	}
	return stateLabel(shapeWaiting, "in queue "+e.Queue)
}

func sendProgress(s runtime.PendingSend) templ.Component {
	if s.Tries > 0 {
		return stateLabel(shapeRetrying, "not accepted yet")
	}
	return stateLabel(shapeWaiting, "on its way")
}

// resultOf shows what has become of a message. The duration is from its arrival to its commit.
func (d actorData) resultOf(m runtime.MessageSummary) templ.Component {
	switch {
	case m.Status == "dead":
		return stateLabel(shapeFailed, "given up")
	case m.Status == "rejected":
		return stateLabel(shapeRejected, m.ErrorKind)
	case m.Status == "completed":
		return stateLabel(shapeDone, duration(m.FinishedAt.Sub(m.EnqueuedAt))+textIf(m.Attempts > 1, fmt.Sprintf(", %d attempts", m.Attempts)))
	case m.ID == d.Message && d.Process != "":
		return stateLabel(shapeRunning, "running")
	case m.Attempts > 0:
		return stateLabel(shapeRetrying, fmt.Sprintf("attempt %d failed", m.Attempts))
	}
	return stateLabel(shapeWaiting, "waiting")
}

// messageOutcome returns the heading of a message's end, a note for it, and its tone.
func messageOutcome(v view, m *runtime.Message) (title, note string, tone toneKind) {
	after := "after " + duration(m.FinishedAt.Sub(m.EnqueuedAt)) + textIf(m.Attempts > 1, fmt.Sprintf(" and %d attempts", m.Attempts))
	switch cmp.Or(m.WaitsFor, m.Status) {
	case "completed":
		return "Committed", after, toneNormal
	case "rejected":
		return "Rejected", after, toneNormal
	case "dead":
		return "Given up", after, toneBad
	case "running":
		return "Running", fmt.Sprint("attempt ", m.Attempts), toneNormal
	case "retry":
		return "Failed", fmt.Sprintf("attempt %d %s", m.Attempts+1, v.dueIn(m.AvailableAt)), toneWarn
	case "paused":
		return "Waits until the actor is resumed", "", toneWarn
	case "earlier_message":
		return "Waits for an earlier message", "", toneNormal
	case "not_yet_available":
		return "Waits until it is due", v.clock(m.AvailableAt), toneNormal
	}
	return "Waits for a worker", "since " + v.clock(m.AvailableAt), toneNormal
}

// messageSenders names the origins of messages.
var messageSenders = map[string]string{
	"client": "the application", "actor": "an actor", "reminder": "a reminder", "effect": "an effect", "operator": "an operator",
}

// messageDots has the class of a message's dot in the graph, by its status.
var messageDots = map[string]string{"dead": "fail", "rejected": "no", "live": "open"}

func reminderRepeats(r runtime.ActorReminder) string {
	return cmp.Or(r.Calendar, textIf(r.Every > 0, "every "+duration(time.Duration(r.Every*float64(time.Second)))), "once")
}

// timeAxis places times in a graph.
type timeAxis struct{ from, to time.Time }

func (a timeAxis) x(t time.Time) string {
	return share(t.Sub(a.from).Seconds(), a.to.Sub(a.from).Seconds())
}

// width returns the width of a bar, which is at least so wide that it can be seen.
func (a timeAxis) width(d time.Duration) string {
	whole := max(a.to.Sub(a.from).Seconds(), 1e-6)
	return share(max(d.Seconds(), whole/100), whole)
}

// dueIn says when something is due, like "in 8 s".
func (v view) dueIn(t time.Time) string {
	if t.After(v.Now) {
		return "in " + v.until(t)
	}
	return "is due"
}
