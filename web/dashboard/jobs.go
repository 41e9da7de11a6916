package dashboard

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/runtime"
)

func init() {
	addPage(page[struct{}, jobsData]{name: "jobs", path: jobsPath, access: needs[struct{}]("list", "queue"), read: readJobs, show: jobsPage})
	addPage(page[jobParams, jobData]{
		name: "job", path: jobRoute, params: parseJobParams, access: needs[jobParams]("list", "effect"), inspect: needs[jobParams]("inspect", "effect"),
		also: jobParams.furtherRights, title: jobParams.title, read: readJob, show: jobPage,
	})
}

const (
	jobsPath = "/jobs"
	jobRoute = jobsPath + "/{name}"
)

func jobPath(name string) string { return jobsPath + "/" + segment(name) }

// isJob reports whether the actor is a job, which takes no message from an operator.
func (k actorKey) isJob() bool { return jobactor.IsType(k.Type) }

// actorOrJobPath returns the page on which operators act on an actor.
func actorOrJobPath(typ, id string) string {
	if name, isJob := jobactor.Name(typ); isJob {
		return jobParams{Name: name, Q: id, Exact: true}.path()
	}
	return actorPath(typ, id)
}

// jobStates are the states of an unfinished job, in the order of tabs and columns.
var jobStates = []runtime.JobState{runtime.JobLater, runtime.JobWaiting, runtime.JobRunning, runtime.JobRetrying, runtime.JobGivenUp}

var jobTabs = map[runtime.JobState]string{
	"": "All", runtime.JobLater: "For later", runtime.JobWaiting: "Waiting", runtime.JobRunning: "Running", runtime.JobRetrying: "Retrying",
	runtime.JobGivenUp: "Given up", runtime.JobRepeats: "Schedules",
}

// jobSummary describes all jobs of one name.
type jobSummary struct {
	runtime.Job
	Attempts runtime.Rate `json:"attempts"`
}

// summarizeJobs also lists the names of other programs whose jobs have all finished, so that their rows do not come and go.
func summarizeJobs(jobs []runtime.Job, r runtime.Rates) []jobSummary {
	list := []jobSummary{}
	for _, job := range jobs {
		list = append(list, jobSummary{job, r.Jobs[job.Name]})
	}
	for name := range r.Jobs {
		if !slices.ContainsFunc(jobs, func(j runtime.Job) bool { return j.Name == name }) {
			list = append(list, jobSummary{runtime.Job{Name: name, Type: jobactor.Type(name), Unknown: true}, r.Jobs[name]})
		}
	}
	slices.SortFunc(list, func(a, b jobSummary) int { return strings.Compare(a.Name, b.Name) })
	return list
}

func (j jobSummary) schedules() []runtime.JobSchedule {
	return slices.Concat(j.Schedules, j.EndedSchedules)
}

// count returns the number of jobs in a state, or "" if there are none.
func (j jobSummary) count(state runtime.JobState) string {
	if state == runtime.JobRepeats {
		return count(len(j.schedules()))
	}
	c := j.Counts[state]
	return count(c.Count) + textIf(c.More && c.Count > 0, "+")
}

func (j jobSummary) takes() string { return textIf(j.Attempts.Latest > 0, duration(j.Attempts.Latest)) }

func (j jobSummary) p99() string {
	if j.Attempts.P99 > rates.Longest {
		return "over " + duration(rates.Longest)
	}
	return textIf(j.Attempts.P99 > 0, duration(j.Attempts.P99))
}

func (j jobSummary) facts(v view) []fact {
	return []fact{
		{"an attempt takes", j.takes(), ""}, {"p99", j.p99(), ""},
		{"", count(j.Attempts.Count), plural(j.Attempts.Count, "attempt", "attempts") + " in the last hour"}, {"", count(j.Attempts.Failed), "failed"},
		{"the oldest has waited for", v.since(j.WaitingSince), ""},
	}
}

// isLate reports whether a job that is due since then has waited for too long.
func (v view) isLate(due time.Time) bool { return !due.IsZero() && v.Now.Sub(due) > time.Minute }

type jobsData struct {
	Jobs []jobSummary `json:"jobs"`
}

func readJobs(ctx context.Context, s source, _ struct{}) (jobsData, error) {
	jobs, err := s.admin.Jobs(ctx)
	if err != nil {
		return jobsData{}, err
	}
	r, err := s.admin.Rates(ctx)
	return jobsData{summarizeJobs(jobs, r)}, err
}

func (d jobsData) hasSchedules() bool {
	return slices.ContainsFunc(d.Jobs, func(j jobSummary) bool { return len(j.schedules()) > 0 })
}

// jobParams select a list of the jobs of one name.
type jobParams struct {
	Name  string           `json:"name"`
	State runtime.JobState `json:"state,omitempty"`
	Q     string           `json:"q,omitempty"`
	Exact bool             `json:"exact,omitzero"` // Q is an id or a key, even if no job has it
	Text  bool             `json:"text,omitzero"`  // Q is text in the inputs, even if a job has it as its key
	After string           `json:"after,omitempty"`
}

func parseJobParams(r *http.Request) (jobParams, error) {
	p := jobParams{
		Name: r.PathValue("name"), State: runtime.JobState(r.FormValue("state")), After: r.FormValue("after"),
		Q: strings.TrimSpace(r.FormValue("q")), Exact: r.FormValue("exact") != "", Text: r.FormValue("text") != "",
	}
	if actors.CheckID(p.Name) != nil {
		return p, errNotFound
	}
	if len(p.Q) > maxFilter {
		return p, badRequest(fmt.Sprintf("The search has %d bytes, the limit is %d.", len(p.Q), maxFilter))
	}
	return p, nil
}

func (p jobParams) title() string { return "Job " + p.Name }

func (p jobParams) query() []string {
	return []string{"state", string(p.State), "q", p.Q, "exact", textIf(p.Exact, "1"), "text", textIf(p.Text, "1")}
}

// onActors returns the right to an action on the actors of these jobs.
func (p jobParams) onActors(action string) Access {
	return Access{Action: action, Resource: "instance", ResourceID: jobactor.Type(p.Name) + "/"}
}

// furtherRights are those for the counts and schedules, and for the inputs of jobs that are still messages.
func (p jobParams) furtherRights() (access, inspect Access) {
	return Access{Action: "list", Resource: "queue"}, p.onActors("inspect")
}

// matching selects the jobs of all pages.
func (p jobParams) matching() runtime.JobSelection {
	if p.Exact {
		return runtime.JobSelection{Name: p.Name, State: p.State, Key: p.Q}
	}
	return runtime.JobSelection{Name: p.Name, State: p.State, Search: p.Q}
}

func (p jobParams) path() string {
	return withQuery(jobPath(p.Name), append(p.query(), "after", p.After)...)
}

// tabs keep the search. They have no counts then, because those are of all jobs.
func (p jobParams) tabs(v view, j jobSummary) (list []choice) {
	states := append([]runtime.JobState{""}, jobStates...)
	if len(j.schedules()) > 0 || p.State == runtime.JobRepeats {
		states = append(states, runtime.JobRepeats)
	}
	for _, state := range states {
		list = append(list, choice{jobTabs[state], textIf(p.Q == "", j.count(state)), v.url(p.inState(state).path()), state == p.State})
	}
	return list
}

type jobData struct {
	Summary jobSummary `json:"summary"`
	runtime.JobList

	listed jobParams // with Exact, if the search was for an id or a key
}

// readJob also accepts a name that has no jobs, so that the page remains when the last job of an unknown name is cancelled.
func readJob(ctx context.Context, s source, p jobParams) (d jobData, err error) {
	if err := d.readList(ctx, s, p); err != nil {
		return d, err
	}
	all, err := readJobs(ctx, s, struct{}{})
	d.Summary.Job = runtime.Job{Name: p.Name, Unknown: true}
	if i := slices.IndexFunc(all.Jobs, func(j jobSummary) bool { return j.Name == p.Name }); i >= 0 {
		d.Summary = all.Jobs[i]
	}
	return d, err
}

// readList looks for text in the inputs if the operator asks for that, or if no job of the tab has the search as its id or key.
func (d *jobData) readList(ctx context.Context, s source, p jobParams) (err error) {
	if p.Q != "" && !p.Exact {
		named, err := s.admin.ListJobs(ctx, runtime.JobSelection{Name: p.Name, State: p.State, Key: p.Q, Limit: 1})
		if err != nil {
			return err
		}
		p.Exact = len(named.Jobs) > 0 && !p.Text || !s.Inspect
	}
	selection := p.matching()
	selection.After, selection.Limit, selection.Details = p.After, pageRows, s.Inspect
	d.listed = p
	d.JobList, err = s.admin.ListJobs(ctx, selection)
	return err
}

// anyState widens a state to all that its jobs can reach.
func anyState(state runtime.JobState) runtime.JobState {
	if state == runtime.JobRepeats {
		return state
	}
	return ""
}

// jobLabel returns what operators know a job by.
func jobLabel(j runtime.ListedJob) string {
	switch {
	case j.Schedule != nil:
		return j.Schedule.Calendar
	case j.Key != "":
		return j.Key
	}
	return j.ID
}

func attemptText(j runtime.ListedJob) string {
	return textIf(j.Attempt > 0, number(j.Attempt)+textIf(j.MaxAttempts > 0, " of "+number(j.MaxAttempts)))
}

func (v view) jobState(j runtime.ListedJob) (shapeKind, string) {
	switch {
	case j.Paused:
		return shapePaused, "paused"
	case j.State == runtime.JobLater:
		return shapeScheduled, "due " + v.clock(j.Time)
	case j.State == runtime.JobRunning:
		return shapeRunning, "running" + textIf(!j.Time.IsZero(), " for "+v.since(j.Time))
	case j.State == runtime.JobRetrying:
		return shapeRetrying, "retry " + v.dueIn(j.Time)
	case j.State == runtime.JobGivenUp:
		return shapeFailed, "given up " + v.clock(j.Time)
	case v.isLate(j.Time):
		return shapeWarning, "waiting for " + v.since(j.Time)
	}
	return shapeWaiting, "waiting for " + v.since(j.Time)
}

func (v view) scheduleState(s runtime.JobSchedule) (shapeKind, string) {
	switch {
	case !s.StoppedSince.IsZero():
		return shapeWarning, "stopped, missed " + v.clock(s.StoppedSince)
	case !s.EndedAt.IsZero():
		return shapeRejected, "ended " + v.clock(s.EndedAt)
	}
	return shapeScheduled, "next " + v.clock(s.Next)
}

// outcomeShapes has the icon for each JobSchedule.Outcome.
var outcomeShapes = map[string]shapeKind{
	"waiting": shapeWaiting, "running": shapeRunning, "retrying": shapeRetrying, "given_up": shapeFailed, "finished": shapeDone, "unknown": shapeRejected,
}
