package dashboard

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/runtime"
)

func init() {
	back := func(struct{}) string { return "/processes" }
	diagnose := needs[struct{}]("diagnose", "runtime")
	addPage(page[struct{}, processList]{
		name: "processes", path: "/processes", public: true,
		access: needs[struct{}]("list", "process"), inspect: diagnose, read: readProcesses, show: processesPage,
	})
	addAction(action[struct{}]{
		path: "/processes/recover", label: "Recover dead processes", access: needs[struct{}]("cleanup", "process"), back: back, run: recoverProcesses,
	})
	addAction(action[struct{}]{path: "/processes/check", label: "Run the checks", access: diagnose, back: back, run: runChecks})
	addAction(action[pruneParams]{
		path: "/processes/prune", label: "Delete", params: parsePrune, confirm: previewPrune, run: prune,
		access:  func(p pruneParams) Access { return Access{Action: "prune", Resource: prunables[p.what].resource} },
		preview: func(p pruneParams) Access { return Access{Action: "preview", Resource: prunables[p.what].resource} },
		back:    func(pruneParams) string { return "/processes" },
	})
}

// maxStopped is how many stopped processes are shown. Each admin command leaves one.
const maxStopped = 20

// processList is the data of the page of processes.
type processList struct {
	Processes []processRow     `json:"processes"` // those that have not stopped, and then those that stopped within the last hour
	Newest    string           `json:"newest_build"`
	Checks    []runtime.Check  `json:"checks,omitempty"` // the worst first
	CheckedAt time.Time        `json:"checked_at,omitzero"`
	Outage    *runtime.Problem `json:"outage,omitempty"` // the database takes no writes, so heartbeats say nothing
}

type processRow struct {
	runtime.Process
	Name string        `json:"name"`
	Load *runtime.Load `json:"load,omitempty"` // nil without a current report
}

func readProcesses(ctx context.Context, s source, _ struct{}) (list processList, err error) {
	all, err := s.admin.Processes(ctx)
	if err != nil {
		return list, err
	}
	loads, err := s.admin.Loads(ctx)
	if err != nil {
		return list, err
	}
	if list.Outage, err = s.admin.Outage(ctx); err != nil {
		return list, err
	}
	for _, p := range recentProcesses(all, s.Now) {
		p.Stale = p.Stale && list.Outage == nil && !p.Self
		row := processRow{Process: p, Name: fmt.Sprintf("%s (pid %d)", p.Host, p.PID)}
		if load, ok := loads[p.ID]; ok {
			row.Load = &load
		}
		row.Build = cmp.Or(human.Build(p.Build), "unknown")
		list.Processes = append(list.Processes, row)
	}
	if s.Public {
		list.anonymize()
	}
	list.Newest = list.newestBuild()
	if !s.Inspect {
		return list, nil
	}
	report, err := s.admin.Checks(ctx)
	list.Checks, list.CheckedAt = worstFirst(report.Checks), s.Now.Add(-time.Since(report.At))
	return list, err
}

// recentProcesses returns the processes that have not stopped, by host, and then those that stopped last.
func recentProcesses(all []runtime.Process, now time.Time) []runtime.Process {
	var alive, stopped []runtime.Process
	for _, p := range all {
		if p.State != "stopped" {
			alive = append(alive, p)
		} else if now.Sub(p.StoppedAt) < time.Hour {
			stopped = append(stopped, p)
		}
	}
	slices.SortStableFunc(alive, func(a, b runtime.Process) int {
		return cmp.Or(cmp.Compare(a.Host, b.Host), a.StartedAt.Compare(b.StartedAt))
	})
	slices.SortStableFunc(stopped, func(a, b runtime.Process) int { return b.StoppedAt.Compare(a.StoppedAt) })
	return append(alive, stopped[:min(len(stopped), maxStopped)]...)
}

// anonymize replaces ids, hosts and builds with numbers.
func (l processList) anonymize() {
	builds := map[string]int{}
	for i := range l.Processes {
		p := &l.Processes[i]
		builds[p.Build] = cmp.Or(builds[p.Build], len(builds)+1)
		p.ID, p.Name, p.Build = strconv.Itoa(i+1), fmt.Sprint("Process ", i+1), fmt.Sprint("#", builds[p.Build])
		p.Host, p.PID, p.Types = "", 0, ""
	}
}

// newestBuild returns the build of the youngest process that has not stopped.
func (l processList) newestBuild() string {
	var youngest processRow
	for _, p := range l.Processes {
		if p.State != "stopped" && p.StartedAt.After(youngest.StartedAt) {
			youngest = p
		}
	}
	return youngest.Build
}

// takeover says what happens to the work of a process that sends no heartbeat.
func (l processList) takeover(p processRow) string {
	switch {
	case !slices.ContainsFunc(l.Processes, func(other processRow) bool { return other.State == "running" && !other.Silent }):
		return "No other process runs that could take over its work."
	case p.Stale:
		return "Other processes take over its work."
	}
	return "In " + duration(p.StaleIn()) + ", other processes take over its work."
}

func (l processList) facts() []fact {
	running, silent, builds := 0, 0, map[string]bool{}
	for _, p := range l.Processes {
		switch {
		case p.State == "stopped":
			continue
		case p.Silent:
			silent++
		default:
			running++
		}
		builds[p.Build] = true
	}
	return []fact{{"", number(running), "running"}, {"", count(silent), "without a heartbeat"}, {"", count(len(builds)), plural(len(builds), "build", "builds")}}
}

// lanes returns the rows of the graph. A process continues the row of one that stopped on the same host before it started.
func (l processList) lanes() (lanes [][]processRow) {
	byStart := slices.SortedStableFunc(slices.Values(l.Processes), func(a, b processRow) int {
		return cmp.Or(cmp.Compare(a.Host, b.Host), a.StartedAt.Compare(b.StartedAt))
	})
	for _, p := range byStart {
		i := slices.IndexFunc(lanes, func(lane []processRow) bool {
			last := lane[len(lane)-1]
			return last.Host == p.Host && last.State == "stopped" && !last.StoppedAt.After(p.StartedAt)
		})
		if i < 0 {
			i, lanes = len(lanes), append(lanes, nil)
		}
		lanes[i] = append(lanes[i], p)
	}
	return lanes
}

func (p processRow) state() (shapeKind, string) {
	switch {
	case p.Stale:
		return shapeFailed, "dead"
	case p.Silent:
		return shapeWarning, "no heartbeat"
	case p.Crashed:
		return shapeFailed, "crashed"
	case p.State == "stopped":
		return shapeRejected, "stopped"
	case p.State == "draining":
		return shapeWaiting, "stopping"
	}
	return shapeRunning, p.State
}

// end returns until when the process is known to have run.
func (p processRow) end(now time.Time) time.Time {
	if p.Silent || p.Crashed {
		return p.BeatAt
	}
	return cmp.Or(p.StoppedAt, now)
}

// hourBar returns the position and width of a time span in a graph of the last hour. It leaves a gap to the next bar.
func hourBar(now, from, to time.Time) (x, width string) {
	const hour, gap = 3600, 10 // seconds
	start := min(max(hour-now.Sub(from).Seconds(), 0), hour-gap)
	return share(start, hour), share(max(hour-now.Sub(to).Seconds()-start-gap, gap), hour)
}

func toneOfWorkers(all ...runtime.Workers) toneKind {
	if slices.ContainsFunc(all, func(w runtime.Workers) bool { return w.Limit > 0 && w.Busy >= w.Limit }) {
		return toneWarn
	}
	return toneNormal
}

var checkShapes = map[runtime.Verdict]shapeKind{runtime.Fail: shapeFailed, runtime.Warn: shapeWarning, runtime.Skip: shapeRejected, runtime.Info: shapeWaiting, runtime.Pass: shapeDone}

func worstFirst(checks []runtime.Check) []runtime.Check {
	order := []runtime.Verdict{runtime.Fail, runtime.Warn, runtime.Skip, runtime.Info, runtime.Pass}
	slices.SortStableFunc(checks, func(a, b runtime.Check) int { return slices.Index(order, a.Verdict) - slices.Index(order, b.Verdict) })
	return checks
}

func recoverProcesses(ctx context.Context, s source, _ struct{}) (outcome, error) {
	c, err := s.admin.Cleanup(ctx)
	if len(c.Processes)+c.Messages+c.Effects+c.DeadLetters == 0 {
		return outcome{text: "No dead process has left work behind."}, err
	}
	text := fmt.Sprintf("Recovered %d %s: %s %s and %s %s can run again.", len(c.Processes), plural(len(c.Processes), "process", "processes"),
		number(c.Messages), plural(c.Messages, "message", "messages"), number(c.Effects), plural(c.Effects, "effect", "effects"))
	return outcome{text: text}, err
}

// runChecks names what it found, because another process may serve the next page.
func runChecks(ctx context.Context, s source, _ struct{}) (outcome, error) {
	report, err := s.admin.Doctor(ctx)
	var names []string
	for _, c := range report.Checks {
		if c.Verdict == runtime.Fail || c.Verdict == runtime.Warn {
			names = append(names, c.Name)
		}
	}
	if len(names) == 0 {
		return outcome{text: "The checks found no problem."}, err
	}
	return outcome{text: "These checks need attention: " + strings.Join(names, ", ") + "."}, err
}

// prunables describes what can be deleted.
var prunables = map[runtime.Prunable]struct{ resource, one, many, since, effect string }{
	runtime.PruneMessages:  {"message", "message", "messages", "finished", "Their results and idempotency keys are deleted with them. Dead letters stay."},
	runtime.PruneActors:    {"instance", "actor", "actors", "were last used", "Their states are deleted with them. Actors with unfinished work stay."},
	runtime.PruneProcesses: {"process", "process", "processes", "stopped", "Only their rows in the registry and their reports are deleted."},
}

const (
	defaultPruneDays = "30"
	maxPruneDays     = 36500
)

type pruneParams struct {
	what      runtime.Prunable
	actorType string
	days      int
}

func parsePrune(r *http.Request) (p pruneParams, err error) {
	p.what, p.actorType = cmp.Or(runtime.Prunable(r.FormValue("what")), runtime.PruneMessages), strings.TrimSpace(r.FormValue("type"))
	p.days, err = strconv.Atoi(cmp.Or(r.FormValue("days"), defaultPruneDays))
	switch {
	case err != nil || p.days < 1 || p.days > maxPruneDays:
		return p, badRequest(fmt.Sprintf("The age is %.20q days, and must be 1 to %d.", r.FormValue("days"), maxPruneDays))
	case prunables[p.what].resource == "":
		return p, badRequest("Only messages, actors and processes can be deleted.")
	case p.what == runtime.PruneActors && p.actorType == "":
		return p, badRequest("Name the type of the actors that are to be deleted.")
	case p.what == runtime.PruneProcesses:
		p.actorType = ""
	}
	return p, nil
}

func (p pruneParams) options(execute bool) runtime.PruneOptions {
	return runtime.PruneOptions{What: p.what, Type: p.actorType, Age: time.Duration(p.days) * 24 * time.Hour, Execute: execute}
}

// amount returns a text like "1,200 messages".
func (p pruneParams) amount(n int) string {
	return number(n) + " " + plural(n, prunables[p.what].one, prunables[p.what].many)
}

func previewPrune(ctx context.Context, s source, p pruneParams) (confirmation, error) {
	preview, err := s.admin.Prune(ctx, p.options(false))
	return confirmation{question: "Delete " + p.amount(preview.Count) + "?", body: prunePreview(p, preview)}, err
}

func prune(ctx context.Context, s source, p pruneParams) (outcome, error) {
	pruned, err := s.admin.Prune(ctx, p.options(true))
	text := "Deleted " + p.amount(pruned.Count) + "."
	if pruned.More {
		text += " There are more."
	}
	return outcome{text: text}, err
}
