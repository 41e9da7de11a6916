package dashboard

import (
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobcount"
	"github.com/lockstep-go/lockstep/runtime"
)

func init() {
	addAction(action[jobChoice]{
		path: jobRoute + "/run", label: "Run now", params: parseJobChoice, access: needs[jobChoice]("retry", "effect"), back: jobChoice.path,
		confirm: confirmJobRun, run: runJobs,
	})
	addAction(action[jobChoice]{
		path: jobRoute + "/cancel", label: "Cancel", params: parseJobChoice, back: jobChoice.path,
		access: func(c jobChoice) Access { return c.onActors("destroy") },
		typed:  func(c jobChoice) string { return c.Name }, confirm: confirmJobCancel, run: cancelJobs,
	})
}

const (
	confirmedRows    = 5 // how many of its jobs a confirmation shows
	jobActionTimeout = 5 * time.Minute

	moreMayMatch = "Not all jobs were searched, so more may match."
)

// jobChoice is one row of a list of jobs, its checked rows, or all jobs that match.
type jobChoice struct {
	jobParams
	all   bool
	ids   []string // nil only for the confirmation of all that match, which posts the ids that it has found
	from  string   // cursor at which all that match begin, if a search has too many jobs to read at once
	lists bool     // the confirmation has shown a list of jobs
}

// jobPlan is what a confirmation shows.
type jobPlan struct {
	runtime.JobList
	request string // has a %s for the jobs
	effect  string

	unrunnable int             // chosen jobs that cannot be made due, and are not in the list
	others     jobcount.Counts // jobs that match, but are not in the chosen tab
	widens     bool            // the operator can repeat the action for all states
}

// inState returns the first page of another tab, with the same search.
func (p jobParams) inState(state runtime.JobState) jobParams {
	p.State, p.After = state, ""
	return p
}

// actionPath returns the path of an action on the list, with further pairs of names and values.
func (p jobParams) actionPath(verb string, more ...string) string {
	return withQuery(jobPath(p.Name)+"/"+verb, slices.Concat(p.query(), []string{"after", p.After}, more)...)
}

func parseJobChoice(r *http.Request) (c jobChoice, err error) {
	if c.jobParams, err = parseJobParams(r); err != nil {
		return c, err
	}
	c.all, c.from, c.lists = r.FormValue("all") != "", r.FormValue("from"), r.PostFormValue("lists") != ""
	ids := r.Form["id"]
	if r.Method == http.MethodPost {
		ids = r.PostForm["id"] // the address also has the rows that the confirmation has left out
	}
	if !c.all || r.Method == http.MethodPost {
		c.ids = append([]string{}, slices.Compact(slices.Sorted(slices.Values(ids)))...)
	}
	return c, nil
}

func (c jobChoice) selection() runtime.JobSelection {
	if !c.all {
		c.Q = "" // a row is chosen as a whole, also if it is a list
	}
	s := c.matching()
	s.IDs, s.Limit = c.ids, runtime.MaxAdminList
	if c.ids == nil {
		s.After = c.from
	}
	return s
}

// toCancel is selection, but follows the chosen jobs into other states.
func (c jobChoice) toCancel() runtime.JobSelection {
	if c.ids != nil {
		c.State = anyState(c.State)
	}
	return c.selection()
}

// continuation returns the query of the same confirmation for the jobs after a cursor.
func (c jobChoice) continuation(from string) string {
	return withQuery("", append(c.query(), "all", "1", "from", from)...)
}

// mayLeaveLists reports whether the search may have found a list by only some of its inputs. The action leaves such a list.
func (c jobChoice) mayLeaveLists() bool { return c.lists && c.selection().Search != "" }

// runLabels has the label of the button that starts a job, for the states that have one.
var runLabels = map[runtime.JobState]string{
	runtime.JobLater: "Run", runtime.JobRetrying: "Retry", runtime.JobGivenUp: "Retry", runtime.JobRepeats: "Run",
}

func cannotRun(j runtime.ListedJob) bool { return runLabels[j.State] == "" || j.Paused }

func confirmJobRun(ctx context.Context, s source, c jobChoice) (confirmation, error) {
	list, err := s.admin.ListJobs(ctx, c.selection())
	chosen := len(list.Jobs)
	list.Jobs = slices.DeleteFunc(list.Jobs, cannotRun)
	effect := "A job starts as soon as a worker is free, and keeps its id. One that was given up gets all its attempts again."
	if c.State == runtime.JobRepeats {
		effect = "This enqueues an extra job with the input of the schedule. The next occurrence stays as it is."
	}
	verb := "Retry"
	if slices.ContainsFunc(list.Jobs, func(j runtime.ListedJob) bool { return runLabels[j.State] != verb }) {
		verb = "Run"
	}
	return c.confirmation(ctx, s, jobPlan{JobList: list, request: verb + " %s now", effect: effect, unrunnable: chosen - len(list.Jobs)}), err
}

func confirmJobCancel(ctx context.Context, s source, c jobChoice) (confirmation, error) {
	list, err := s.admin.ListJobs(ctx, c.toCancel())
	const effect = "A cancelled job is deleted with its input. If it is running, its context ends a few seconds later."
	return c.confirmation(ctx, s, jobPlan{JobList: list, request: "Cancel %s", effect: effect, widens: true}), err
}

// confirmation asks about the jobs of a plan.
func (c jobChoice) confirmation(ctx context.Context, s source, plan jobPlan) confirmation {
	if c.all {
		plan.others = jobcount.InOtherStates(ctx, s.admin, c.matching())
	}
	n := 0
	c.lists = slices.ContainsFunc(plan.Jobs, func(j runtime.ListedJob) bool { return j.Size > 0 })
	for _, j := range plan.Jobs {
		n += max(j.Size, 1)
	}
	if n == 0 {
		return confirmation{question: "Nothing to do", body: noJobChosen(s.view, c, plan), empty: true}
	}
	amount := textIf(c.mayLeaveLists(), "up to ") + number(n)
	jobs := plural(n, " job", " jobs")
	return confirmation{
		question: fmt.Sprintf(plan.request, amount+" "+c.Name+jobs) + "?",
		label:    fmt.Sprintf(plan.request, amount+jobs),
		body:     jobChoiceFields(s.view, c, plan),
	}
}

func runJobs(ctx context.Context, s source, c jobChoice) (outcome, error) {
	more := c.hasOutgrownAction(ctx, s, c.selection())
	n, err := runDetached(ctx, s.admin.RunJobs, c.selection())
	return c.outcome(n, plural(n, "job is", "jobs are")+" due now.", more), err
}

func cancelJobs(ctx context.Context, s source, c jobChoice) (outcome, error) {
	more := c.hasOutgrownAction(ctx, s, c.toCancel())
	n, err := runDetached(ctx, s.admin.CancelJobs, c.toCancel())
	o := c.outcome(n, plural(n, "job was", "jobs were")+" cancelled.", more)
	if c.all && err == nil {
		o.text += c.describeLeft(jobcount.InAllStates(ctx, s.admin, c.matching()))
	}
	return o, err
}

// describeLeft returns a sentence about the jobs that match after a cancellation, or "".
func (c jobChoice) describeLeft(left jobcount.Counts) string {
	total := left.Total()
	if total.Jobs == 0 {
		return textIf(total.More, " "+moreMayMatch)
	}
	var parts []string
	for _, n := range left.Found() {
		parts = append(parts, jobsInState(n))
	}
	verb := plural(total.Jobs, "matches", "match")
	if c.Q == "" {
		verb = plural(total.Jobs, "is left", "are left")
	}
	return fmt.Sprintf(" %s more %s: %s.", jobAmount(total), verb, strings.Join(parts, ", "))
}

// describeOthers returns the beginning of a sentence about the jobs that are in other tabs.
func (c jobChoice) describeOthers(total jobcount.Count) string {
	if total.Jobs == 0 {
		return moreMayMatch
	}
	subject := plural(total.Jobs, "job matches", "jobs match")
	if c.Q == "" {
		subject = plural(total.Jobs, "job is", "jobs are")
	}
	return jobAmount(total) + " more " + subject + plural(total.Jobs, " in another state, and stays as it is:", " in other states, and stay as they are:")
}

func jobAmount(n jobcount.Count) string { return number(n.Jobs) + textIf(n.More, "+") }

// jobsInState returns a text like "3 running".
func jobsInState(n jobcount.Count) string {
	return jobAmount(n) + " " + strings.ToLower(jobTabs[n.State])
}

// hasOutgrownAction reports whether confirmed lists have started, and have become more jobs than one action changes.
func (c jobChoice) hasOutgrownAction(ctx context.Context, s source, selection runtime.JobSelection) bool {
	if !c.lists {
		return false
	}
	list, err := s.admin.ListJobs(ctx, selection)
	return err == nil && list.Next != "" // the action reads the same jobs, and reports the error
}

// runDetached finishes an action although its request ends, as it does with a second click or a closed tab.
func runDetached(ctx context.Context, act func(context.Context, runtime.JobSelection) (int, error), s runtime.JobSelection) (int, error) {
	ctx, cancel := context.WithTimeout(context.WithoutCancel(ctx), jobActionTimeout)
	defer cancel()
	return act(ctx, s)
}

func (c jobChoice) outcome(n int, result string, more bool) outcome {
	if more {
		return outcome{text: number(n) + " " + result + " A list has started, so there were more jobs than one action can handle. Repeat it for the others."}
	}
	text := number(n) + " " + result + textIf(c.lists, " A list counts as one.")
	if left := len(c.ids) - n; left > 0 {
		text += fmt.Sprintf(" %d had finished or changed%s.", left, textIf(c.mayLeaveLists(), ", or matched only in part"))
	}
	return outcome{text: text}
}
