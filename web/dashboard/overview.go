package dashboard

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/runtime"
)

const (
	overviewProblems = 8
	overviewRows     = 6 // of the short lists
	shortestGraph    = 5 // minutes
)

func init() {
	addPage(page[struct{}, overview]{
		name: "overview", path: "/", public: true, access: needs[struct{}]("show", "runtime"), read: readOverview, show: overviewPage,
		inspect: needs[struct{}]("list", "audit"), // for the latest actions
		errorRights: []Access{
			inspectEffects, inspectActors, inspectRuns, inspectLetters, runtime.ProblemFailingQuery.ErrorRight(), runtime.ProblemDatabaseDown.ErrorRight(),
			runtime.ProblemFailingForm.ErrorRight(),
		},
		duringOutage: func(s source, down runtime.Problem) overview {
			o := overview{Problems: []runtime.Problem{down}, down: true}
			_ = o.readErrors(context.Background(), s) // the text is in memory
			return o
		},
	})
}

type overview struct {
	Problems    []runtime.Problem     `json:"problems"`
	Incomplete  bool                  `json:"incomplete,omitzero"` // there may be more problems
	Status      runtime.Status        `json:"status"`
	Rates       runtime.Rates         `json:"rates"`
	Types       []overviewType        `json:"types"`
	Jobs        []jobSummary          `json:"jobs,omitempty"` // without schedules
	Waits       []runtime.ActorStatus `json:"longest_waits,omitempty"`
	Changes     []overviewChange      `json:"changes"`
	Deployments []time.Time           `json:"deployments,omitempty"`

	firstMinute int  // of the graphs: they do not reach back before the first process
	running     int  // processes
	down        bool // the database does not answer, so there are only Problems
}

type overviewType struct {
	runtime.ActorType
	DeadLetters int `json:"dead_letters"`
}

// overviewChange is an action of an operator, or the start or end of a process.
type overviewChange struct {
	At      time.Time           `json:"at"`
	Action  *runtime.AuditEntry `json:"action,omitempty"`
	Process string              `json:"process,omitempty"` // what has happened to it
}

func readOverview(ctx context.Context, s source, _ struct{}) (overview, error) {
	all, err := s.admin.Overview(ctx)
	if err != nil {
		return overview{}, err
	}
	o := overview{Problems: all.Problems, Incomplete: all.Incomplete, Status: all.Status, Rates: all.Rates}
	if err := o.readErrors(ctx, s); err != nil {
		return o, err
	}
	if err := o.readTypes(ctx, s, all.Causes); err != nil {
		return o, err
	}
	o.addJobs(all.Jobs)
	o.addProcesses(all, s.Public)
	if s.Public {
		for i, p := range o.Problems {
			o.Problems[i] = publicProblem(p)
		}
	} else if err := o.readWaitsAndActions(ctx, s); err != nil {
		return o, err
	}
	slices.SortStableFunc(o.Changes, func(a, b overviewChange) int { return b.At.Compare(a.At) })
	o.Changes = o.Changes[:min(len(o.Changes), overviewRows)]
	return o, nil
}

// readErrors adds the error texts that the operators may read. While the database takes no writes, the audit log cannot record inspections.
func (o *overview) readErrors(ctx context.Context, s source) error {
	refuses := o.has(runtime.ProblemDatabaseRefuses)
	allowed := map[Access]bool{} // each right is asked about once, because that takes a second while commits hang
	for i, p := range o.Problems[:min(len(o.Problems), overviewProblems)] {
		right := p.Kind.ErrorRight()
		if _, asked := allowed[right]; !asked {
			allowed[right] = (!refuses || right.Action != "inspect") && s.mayShowError(right)
		}
		if !allowed[right] {
			continue
		}
		if err := s.admin.ReadErrors(ctx, o.Problems[i:i+1]); err != nil {
			return err
		}
	}
	return nil
}

func (o *overview) readTypes(ctx context.Context, s source, causes []runtime.Cause) error {
	letters := map[string]int{}
	for _, c := range causes {
		letters[c.Type] += c.Count
	}
	types, err := s.admin.ActorTypes(ctx)
	for _, t := range types {
		o.Types = append(o.Types, overviewType{t, letters[t.Name]})
	}
	return err
}

// actorTypes returns the types without those of jobs, which have their own table.
func (o overview) actorTypes() []overviewType {
	return slices.DeleteFunc(slices.Clone(o.Types), func(t overviewType) bool { return jobactor.IsType(t.Name) })
}

func (o *overview) addJobs(jobs []runtime.Job) {
	for _, j := range summarizeJobs(jobs, o.Rates) {
		j.Schedules, j.EndedSchedules = nil, nil // they need the right to list queues
		o.Jobs = append(o.Jobs, j)
	}
}

// activeJobs returns the names that have unfinished jobs, or had an attempt in the last hour.
func (o overview) activeJobs() []jobSummary {
	return slices.DeleteFunc(slices.Clone(o.Jobs), func(j jobSummary) bool {
		return j.Attempts.Count == 0 && !slices.ContainsFunc(jobStates, func(s runtime.JobState) bool { return j.Counts[s].Count > 0 })
	})
}

// overviewWait is a message, or the oldest job of a name, that is due and has not started.
type overviewWait struct {
	id, title, path, work string
	since                 time.Time
}

func (o overview) longestWaits() (list []overviewWait) {
	for _, a := range o.Waits {
		if !jobactor.IsType(a.Type) {
			list = append(list, overviewWait{a.Message, a.Type + " / " + a.ID, actorPath(a.Type, a.ID), a.Operation, a.DueAt})
		}
	}
	for _, j := range o.Jobs {
		if n := j.Counts[runtime.JobWaiting].Count; n > 0 {
			path := jobParams{Name: j.Name, State: runtime.JobWaiting}.path()
			list = append(list, overviewWait{j.Name, j.Name, path, j.count(runtime.JobWaiting) + plural(n, " job", " jobs"), j.WaitingSince})
		}
	}
	slices.SortStableFunc(list, func(a, b overviewWait) int { return a.since.Compare(b.since) })
	return list[:min(len(list), overviewRows)]
}

func (o *overview) readWaitsAndActions(ctx context.Context, s source) error {
	waiting, err := s.admin.ListActors(ctx, runtime.ActorSelection{State: runtime.ActorsWaiting, Limit: overviewRows})
	if err != nil {
		return err
	}
	o.Waits = slices.DeleteFunc(waiting.Actors, func(a runtime.ActorStatus) bool { return a.DueAt.IsZero() }) // it has started meanwhile
	if !s.Inspect {
		return nil
	}
	actions, err := s.admin.Audit(ctx, runtime.AuditSelection{Kind: runtime.AuditChange, Limit: overviewRows})
	for _, entry := range actions {
		o.Changes = append(o.Changes, overviewChange{At: entry.At, Action: &entry})
	}
	return err
}

func (o *overview) addProcesses(all runtime.Overview, public bool) {
	newBuild := map[string]string{}
	for _, p := range all.Deployments() {
		o.Deployments = append(o.Deployments, p.StartedAt)
		newBuild[p.ID] = " with the new build " + human.Build(p.Build)
	}
	o.firstMinute = len(o.Rates.Turns.Minutes) - shortestGraph
	for _, p := range all.Processes {
		if p.State == "running" && (!p.Stale || p.Self || o.has(runtime.ProblemDatabaseRefuses)) { // then no heartbeat can be written
			o.running++
		}
		o.firstMinute = max(min(o.firstMinute, int(p.StartedAt.Sub(o.Rates.Since).Minutes())), 0)
		name := fmt.Sprintf("process %s (pid %d)", p.Host, p.PID)
		if public {
			name, newBuild = "a process", nil
		}
		if p.Crashed {
			o.Changes = append(o.Changes, overviewChange{At: p.StoppedAt, Process: name + " crashed"})
		} else if !p.StoppedAt.IsZero() {
			if p.StoppedAt.Sub(p.StartedAt) < 10*time.Second { // an operator's command
				continue
			}
			o.Changes = append(o.Changes, overviewChange{At: p.StoppedAt, Process: name + " ended"})
		}
		o.Changes = append(o.Changes, overviewChange{At: p.StartedAt, Process: name + " started" + newBuild[p.ID]})
	}
}

func changeColumns(v view) []tableColumn {
	columns := []tableColumn{{"Time", "nowrap key"}, {"Change", "main"}}
	if v.Inspect {
		columns = append(columns, tableColumn{"Who", ""}, tableColumn{"Reason", ""})
	}
	return columns
}

// publicProblem returns a problem without ids, hosts and names of people.
func publicProblem(p runtime.Problem) runtime.Problem {
	p.ActorID, p.MessageID = "", ""
	switch p.Kind {
	case runtime.ProblemSilentProcess:
		p.Text, p.Name = "A process sends no heartbeat.", ""
	case runtime.ProblemBlockedRun:
		p.Text = "A run of type " + p.Type + " is blocked."
	case runtime.ProblemLongPause:
		p.Text = "An actor of type " + p.Type + " has been paused for more than a day."
	case runtime.ProblemStuckActor:
		p.Text = "A message to an actor of type " + p.Type + " is late."
	case runtime.ProblemStoppedRun:
		p.Text = "A run of type " + p.Type + " cannot continue."
	case runtime.ProblemFailingSetup:
		p.Text = "An actor of type " + p.Type + " cannot be activated."
	case runtime.ProblemDeadLetters, runtime.ProblemFailingEffects, runtime.ProblemFailingForm, runtime.ProblemHungAttempt:
		p.Detail = "" // it can name a build or a host
	case runtime.ProblemDroppedMessages, runtime.ProblemAbandonedRuns:
		p.Detail = "" // it names a message or an actor
	}
	return p
}

// jobProblems has the state of the jobs that a problem is about, if its Type is that of a job.
var jobProblems = map[runtime.ProblemKind]runtime.JobState{
	runtime.ProblemLateMessages: runtime.JobWaiting, runtime.ProblemLateEffects: runtime.JobWaiting, runtime.ProblemHungAttempt: runtime.JobRunning,
	runtime.ProblemFailingEffects: runtime.JobRetrying, runtime.ProblemFailedEffects: runtime.JobGivenUp, runtime.ProblemStoppedSchedule: runtime.JobRepeats,
}

// pageThatHelps returns the link beside a problem. The path is "" if no page helps.
func pageThatHelps(p runtime.Problem) (label, path string, query []string) {
	if name, isJob := jobactor.Name(p.Type); isJob && jobProblems[p.Kind] != "" {
		return "Open job", jobPath(name), []string{"state", string(jobProblems[p.Kind])}
	}
	if p.MessageID != "" && p.ActorID == "" { // the message has been deleted
		return "", "", nil
	}
	switch p.Kind {
	case runtime.ProblemDeadLetters:
		return "Review dead letters", "/dead-letters", []string{"q", filterText("type", p.Type, "message", p.Name, "error", p.ErrorKind)}
	case runtime.ProblemFailedEffects:
		return "Review effects", givenUpPath, nil
	case runtime.ProblemLateEffects, runtime.ProblemStoppedQueue:
		return "Open queue", "/queues", []string{"name", p.Name}
	case runtime.ProblemLateMessages, runtime.ProblemLateSends:
		return "Open waiting actors", "/actors", []string{"state", string(runtime.ActorsWaiting)}
	case runtime.ProblemLateReminders:
		return "Open reminders", "/reminders", []string{"late", "1"}
	case runtime.ProblemDatabaseDown, runtime.ProblemDatabaseRefuses, runtime.ProblemFailingPart, runtime.ProblemFailingForm, runtime.ProblemFileStore:
		return "", "", nil
	case runtime.ProblemFailingQuery:
		return "Open live pages", "/pages", nil
	case runtime.ProblemFailingEffects, runtime.ProblemFailingMessages, runtime.ProblemFailingSends, runtime.ProblemFailingReminders, runtime.ProblemFailingSetup:
		return "Open actor", actorPath(p.Type, p.ActorID), nil
	case runtime.ProblemDroppedMessages:
		return "Open message", actorPath(p.Type, p.ActorID), []string{"message", p.MessageID}
	case runtime.ProblemBlockedRun, runtime.ProblemStoppedRun, runtime.ProblemAbandonedRuns:
		return "Open run", runPath(p.Type, p.ActorID), nil
	case runtime.ProblemCheck:
		return "Open checks", "/processes", nil
	case runtime.ProblemLongPause, runtime.ProblemStuckActor, runtime.ProblemHungAttempt:
		return "Open actor", actorPath(p.Type, p.ActorID), nil
	}
	return "Open processes", "/processes", nil
}

func problemTone(p runtime.Problem) toneKind {
	if p.Severity == runtime.Fail {
		return toneBad
	}
	return toneWarn
}

// overviewStage is a step on the path of a message.
type overviewStage struct {
	title, figure, unit, note string
	minutes                   []float64
	tone                      toneKind
}

func (o overview) stages(v view) []overviewStage {
	r, counts, since := o.Rates, o.Status.Counts, o.Status.Waiting
	stage := func(title string, rate runtime.Rate, note string) overviewStage {
		if rate.Count == 0 {
			note = "none in the last hour"
		}
		return overviewStage{title: title, figure: decimal(rate.PerSecond), unit: "/s", note: note, minutes: o.graph(rate)}
	}
	waiting := overviewStage{title: "Waiting", figure: capped(counts.Ready), unit: plural(counts.Ready, "actor", "actors"), note: "no backlog"}
	if counts.Ready > 0 {
		waiting.note, waiting.tone = "oldest "+v.since(since.Ready), o.toneOf(runtime.ProblemLateMessages)
	}
	effects := stage("Effects"+textIf(len(o.Jobs) > 0, " and jobs"), r.Effects, "no backlog")
	if counts.EffectsDue > 0 {
		effects.note = capped(counts.EffectsDue) + " waiting, oldest " + v.since(since.Effects)
		effects.tone = o.toneOf(runtime.ProblemLateEffects, runtime.ProblemStoppedQueue)
	}
	if o.has(runtime.ProblemFailingEffects) {
		effects.note, effects.tone = "some keep failing", toneWarn
	}
	return []overviewStage{
		stage("Messages accepted", r.Accepted, number(r.Accepted.Count)+" in the last hour"),
		waiting,
		stage("Turns", r.ActorTurns, "p99 "+duration(r.ActorTurns.P99)),
		effects,
		stage("Pages updated", r.Updates, "p95 "+duration(r.Updates.P95)+" after commit"),
	}
}

// toneOf returns toneWarn if there is a problem of one of these kinds.
func (o overview) toneOf(kinds ...runtime.ProblemKind) toneKind {
	if o.has(kinds...) {
		return toneWarn
	}
	return toneNormal
}

func (o overview) has(kinds ...runtime.ProblemKind) bool {
	return slices.ContainsFunc(o.Problems, func(p runtime.Problem) bool { return slices.Contains(kinds, p.Kind) })
}

// forms returns the names of the forms that had submits in the last hour.
func (o overview) forms() []string { return slices.Sorted(maps.Keys(o.Rates.Forms)) }

func (o overview) graph(r runtime.Rate) []float64 {
	return r.Minutes[min(o.firstMinute, len(r.Minutes)):]
}

// marks returns the minutes of the graphs in which a new build started.
func (o overview) marks() (minutes []int) {
	for _, at := range o.Deployments {
		if at.After(o.Rates.Since) {
			minutes = append(minutes, int(at.Sub(o.Rates.Since).Minutes())-o.firstMinute)
		}
	}
	return minutes
}

// legend says what the graphs show.
func (o overview) legend() string {
	text := fmt.Sprintf("all processes, now and during the last %d minutes", len(o.graph(o.Rates.Turns)))
	if n := o.Rates.Missing; n > 0 {
		text += fmt.Sprintf("; %d %s not reported yet", n, plural(n, "process has", "processes have"))
	}
	if len(o.marks()) > 0 {
		text += "; dashed: a new build started"
	}
	return text
}

func (o overview) facts() []fact {
	if o.down {
		return nil
	}
	database := map[string]string{"sqlite": "SQLite", "postgres": "PostgreSQL", "mysql": "MySQL or MariaDB"}[o.Status.Database]
	return []fact{
		{"", number(o.running), plural(o.running, "process", "processes")},
		{"on", database, ""},
		{"", o.Status.Now.UTC().Format("15:04"), "UTC"}, // without seconds, so that an idle page gets few updates
	}
}
