package runtime

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"sync"
	"time"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/internal/lock"
	"github.com/lockstep-go/lockstep/runtime/internal/reports"
)

// The bounds of "Set up alerts" in docs/guide/operating.md.
const (
	messageWaitBound = 30 * time.Second // also for reminders, and messages between actors
	effectWaitBound  = time.Minute
	pauseBound       = 24 * time.Hour
	newFailures      = time.Hour // how long something that was given up is a problem
)

const (
	overviewActors = 5                // in each list of an Overview
	deploymentTime = 10 * time.Minute // a new build is named beside failures that begin this soon after it
)

// ProblemKind is the condition that a Problem reports.
type ProblemKind string

// The kinds of problems. The comments name the fields of Problem that they set.
const (
	ProblemNoWorker      ProblemKind = "no_worker"
	ProblemSilentProcess ProblemKind = "silent_process" // Name: the id of the process
	ProblemDeadLetters   ProblemKind = "dead_letters"   // Type, Name: the operation, ErrorKind
	ProblemFailedEffects ProblemKind = "failed_effects" // Type: of the first in the last hour
	ProblemLateMessages  ProblemKind = "late_messages"  // Type: one that this build lacks, if any
	ProblemLateReminders ProblemKind = "late_reminders"
	ProblemLateSends     ProblemKind = "late_sends"
	ProblemLateEffects   ProblemKind = "late_effects"  // Name: the queue, Type: of the job that has waited longest, if any
	ProblemStoppedQueue  ProblemKind = "stopped_queue" // Name: the queue
	ProblemBlockedRun    ProblemKind = "blocked_run"   // Type, ActorID, ErrorKind
	ProblemStuckActor    ProblemKind = "stuck_actor"   // Type, ActorID
	ProblemLongPause     ProblemKind = "long_pause"    // Type, ActorID
	ProblemCheck         ProblemKind = "check"         // Name: the check of Doctor, ErrorText: its text

	// A form is named "type.message" if its handler is web.Action, and otherwise as in views.DefineForm.
	ProblemFailingForm ProblemKind = "failing_form" // Name: the form, ErrorKind
	ProblemFileStore   ProblemKind = "file_store"   // ErrorKind
	ProblemNoReport    ProblemKind = "no_report"    // only with a context from WaitForReports

	// A schedule has missed an occurrence, and no deploy has changed or removed it.
	ProblemStoppedSchedule ProblemKind = "stopped_schedule" // Type, Name: the job
	// The function of an effect or a job still runs 10 s after its timeout.
	ProblemHungAttempt ProblemKind = "hung_attempt" // Type, ActorID, Name: the effect or the job

	// Warnings about the events MessageDropped and RunAbandoned. They end an hour after the latest, which ActorID and MessageID name.
	// ActorID is empty if that message has been deleted.
	ProblemDroppedMessages ProblemKind = "dropped_messages" // Type, ActorID, MessageID, Name: the operation, ErrorKind: the rejection's code
	ProblemAbandonedRuns   ProblemKind = "abandoned_runs"   // Type, ActorID, MessageID: that has ended the run, Name: the workflow

	ProblemDatabaseDown    ProblemKind = "database_down"
	ProblemDatabaseRefuses ProblemKind = "database_refuses_writes"

	// Work that keeps failing, and is still tried again. Type and ActorID name one of the actors that are affected.
	ProblemFailingEffects   ProblemKind = "failing_effects"   // Type, ActorID, Name: the effect, ErrorKind
	ProblemFailingMessages  ProblemKind = "failing_messages"  // Type, ActorID, Name: the operation, ErrorKind
	ProblemFailingSends     ProblemKind = "failing_sends"     // Type, ActorID, Name: the operation
	ProblemFailingReminders ProblemKind = "failing_reminders" // Type, ActorID, Name: the operation
	ProblemFailingSetup     ProblemKind = "failing_setup"     // Type, ActorID, ErrorKind
	ProblemStoppedRun       ProblemKind = "stopped_run"       // Type, ActorID, ErrorKind
	ProblemFailingQuery     ProblemKind = "failing_query"     // Name: the live query, ErrorKind
	ProblemFailingPart      ProblemKind = "failing_part"      // Name: the background task, ErrorKind
)

// Problem is something that needs an operator's attention. Only ErrorText can contain data of the application.
type Problem struct {
	Kind     ProblemKind `json:"kind"`
	Severity Verdict     `json:"severity"`         // Fail needs attention now, and Warn soon
	Text     string      `json:"text"`             // one sentence; times are UTC
	Detail   string      `json:"detail,omitempty"` // the likely cause, or what happens next
	Since    time.Time   `json:"since,omitzero"`   // for work that is still tried again: when the oldest was enqueued or first due

	Type      string `json:"type,omitempty"`
	ActorID   string `json:"actor_id,omitempty"`
	MessageID string `json:"message_id,omitempty"`
	Name      string `json:"name,omitempty"`
	ErrorKind string `json:"error_kind,omitempty"`
	ErrorText string `json:"error_text,omitempty"` // the first 500 bytes of the last error; see Admin.ReadErrors

	source *errorSource // a pointer, so that printing a Problem does not reveal a text
}

// Overview has the problems, and what they were concluded from.
type Overview struct {
	Problems  []Problem // the worst first
	Status    Status
	Processes []Process
	Rates     Rates
	Causes    []Cause // of all open dead letters
	Jobs      []Job

	// Incomplete reports that a process has not reported yet, or is still testing its file store. There may be more problems then.
	Incomplete bool
}

// Problems returns what needs attention, the worst first. Of problems with single actors it returns five of each kind. It asks the policy about
// "show runtime". Work that is still tried again, and the database, have their ErrorText if the policy allows that: see ReadErrors.
//
// Only the process in which they fail knows about forms, file stores, actors that cannot be activated, stopped runs, hung attempts and live queries.
// A program that asks once learns those of other processes with a context from WaitForReports.
// Dropped messages and abandoned runs are counted in memory too. A process that closes leaves its counts for the others, unless it has SingleOwner.
//
// A form is a problem if a request got a status of 500 or above, has waited for 30 s, or was stored but not handled in time. That ends with the next
// request of the same kind that works, or 15 s after the last failure if there were several. Without such a request, it ends after 15 minutes for status
// 500, and after one minute for status 503 and timeouts. A call makes each process that has a form with files write a test file, at most every 10 s
// while that works.
//
// Work that is still retried is a problem if it is older than 30 s and still fails. After one failed attempt it is a warning at most. That covers
// effects, also those that actors.RetryAfter postpones, messages, and the sends and reminders that a mailbox does not accept. The search
// reads 2,000 rows of each kind: the effects that are due last, and the other work that is due next.
func (a Admin) Problems(ctx context.Context) ([]Problem, error) {
	o, err := a.Overview(ctx)
	return o.Problems, err
}

// Overview is Problems with the figures behind them. If the database does not answer, that is the only problem, and there are no figures.
// An Unchecked Admin leaves out all error texts.
func (a Admin) Overview(ctx context.Context) (Overview, error) {
	if err := a.may(ctx, "show", "runtime", ""); err != nil {
		return Overview{}, err
	}
	s := &survey{Overview: Overview{Problems: []Problem{}}, admin: a.Unchecked()}
	if err := s.run(ctx); err != nil {
		return Overview{}, fmt.Errorf("look for problems: %w", err)
	}
	if a.unchecked {
		return s.Overview, nil
	}
	err := a.readErrors(ctx, s.Problems, ProblemDeadLetters, ProblemFailedEffects) // what was given up has lists of its own
	if err != nil {
		return Overview{}, err
	}
	return s.Overview, nil
}

func (s *survey) run(ctx context.Context) error {
	outage, err := s.admin.Outage(ctx)
	if outage != nil {
		s.Problems = append(s.Problems, *outage)
	}
	if err != nil || s.has(ProblemDatabaseDown) {
		return err
	}
	for _, step := range []func(context.Context) error{
		s.readReports, s.read, s.fileStores, s.failingForms, s.deadLetters, s.failedEffects, s.blockedRuns, s.failingWork, s.reportedFailures,
		s.stoppedSchedules, s.lateMessages, s.queues, s.talliedEvents, s.longPauses, s.checks,
	} {
		if err := step(ctx); err != nil {
			return err
		}
	}
	s.processes()
	s.noteLockWaits()
	slices.SortStableFunc(s.Problems, func(a, b Problem) int { return a.rank() - b.rank() })
	return nil
}

// noteLockWaits says of each problem whose error is about a lock that the failing work is not the cause. That needs no right to read the error.
func (s *survey) noteLockWaits() {
	for i, p := range s.Problems {
		if p.source == nil || p.Kind == ProblemDatabaseRefuses || p.Kind == ProblemCheck { // these name their cause themselves
			continue
		}
		if sentence := lock.Sentence(p.ErrorKind, p.source.text); sentence != "" {
			s.Problems[i].Detail = strings.TrimSpace(p.Detail + " " + sentence)
		}
	}
}

// rank orders problems. Those of the database and of processes come before others of their severity, because they often cause them.
func (p Problem) rank() (rank int) {
	if p.Severity != Fail {
		rank = 2
	}
	if p.Kind != ProblemNoWorker && p.Kind != ProblemSilentProcess && p.Kind != ProblemDatabaseRefuses {
		rank++
	}
	return rank
}

// survey builds an Overview. Its methods add the problems of one topic each.
type survey struct {
	Overview
	admin    Admin
	reports  []reports.Report
	reported []reports.Failing
}

// read counts the dead letters and the jobs beside the rest, because in a large database each part takes tens of milliseconds.
func (s *survey) read(ctx context.Context) error {
	var counting sync.WaitGroup
	var causesErr, jobsErr error
	counting.Go(func() { s.Causes, causesErr = s.admin.Causes(ctx, DeadLetterSelection{}) })
	counting.Go(func() { s.Jobs, jobsErr = s.admin.Jobs(ctx) })
	err := s.readStatus(ctx)
	counting.Wait()
	return cmp.Or(err, causesErr, jobsErr)
}

func (s *survey) readStatus(ctx context.Context) (err error) {
	if s.Status, err = s.admin.Status(ctx); err != nil {
		return err
	}
	s.Processes, err = s.admin.Processes(ctx)
	return err
}

func (s *survey) add(p Problem, format string, args ...any) {
	p.Text, p.Severity = fmt.Sprintf(format, args...), cmp.Or(p.Severity, Warn)
	s.Problems = append(s.Problems, p)
}

func (s *survey) addWithError(p Problem, source errorSource, format string, args ...any) {
	if source != (errorSource{}) {
		p.source = &source
	}
	s.add(p, format, args...)
}

func (s *survey) has(kind ProblemKind) bool {
	return slices.ContainsFunc(s.Problems, func(p Problem) bool { return p.Kind == kind })
}

func (s *survey) exceeds(since time.Time, bound time.Duration) bool {
	return !since.IsZero() && s.Status.Now.Sub(since) > bound
}

func (s *survey) age(t time.Time) string   { return human.Duration(s.Status.Now.Sub(t)) }
func (s *survey) clock(t time.Time) string { return human.Clock(t, s.Status.Now) }

func (s *survey) processes() {
	if s.has(ProblemDatabaseRefuses) { // no process can send a heartbeat
		return
	}
	others := slices.DeleteFunc(slices.Clone(s.Processes), func(p Process) bool { return p.Self || p.State == "stopped" })
	working := s.admin.rt.Ready() || slices.ContainsFunc(others, func(p Process) bool { return !p.Silent && p.State != "draining" })
	for _, p := range others {
		problem := Problem{Kind: ProblemSilentProcess, Name: p.ID, Since: p.BeatAt}
		switch {
		case !p.Silent:
			continue
		case !working:
			problem.Detail = "No other process runs that could take over its work."
		case p.Stale:
			problem.Detail = "No other process has taken over its work yet."
		default:
			problem.Detail = fmt.Sprintf("Other processes take over its work within %s.", human.Duration(p.StaleIn()))
		}
		if p.Stale {
			problem.Severity = Fail
		}
		s.add(problem, "Process %s (pid %d) has sent no heartbeat for %s.", p.Host, p.PID, s.age(p.BeatAt))
	}
	if !working {
		s.add(Problem{Kind: ProblemNoWorker, Severity: Fail, Detail: "Messages are safe, and wait until one starts."}, "No process handles messages.")
	}
}

func (s *survey) deadLetters(ctx context.Context) (err error) {
	causes, since := s.Causes, s.Status.Now.Add(-newFailures)
	if slices.ContainsFunc(causes, func(c Cause) bool { return c.First.Before(since) }) {
		causes, err = s.admin.Causes(ctx, DeadLetterSelection{Since: since})
	}
	for _, c := range causes {
		p := Problem{Kind: ProblemDeadLetters, Severity: Fail, Since: c.First, Type: c.Type, Name: c.Operation, ErrorKind: c.ErrorKind}
		blame := s.deploymentBefore(s.firstDeadLetter(c))
		p.Detail = "They wait for a retry." + blame
		if kind := human.ErrorKind(c.ErrorKind); kind != "error" {
			p.Detail = "Cause: " + kind + "." + blame
		}
		newest := &DeadLetterSelection{Type: c.Type, Operation: c.Operation, ErrorKind: c.ErrorKind, Limit: 1, Details: true}
		s.addWithError(p, errorSource{letters: newest}, "%s %s.%s %s given up since %s.", countText(c.Count), c.Type, c.Operation, human.Plural(c.Count, "message was", "messages were"), s.clock(c.First))
	}
	return err
}

// countText writes a count that stops at MaxCount.
func countText(n int) string {
	if n == MaxCount {
		return "At least " + human.Number(n)
	}
	return human.Number(n)
}

// Deployments returns the first process of each build that followed another build, the newest first.
func (o Overview) Deployments() (first []Process) {
	seen := map[string]bool{}
	for _, p := range slices.SortedFunc(slices.Values(o.Processes), func(a, b Process) int { return a.StartedAt.Compare(b.StartedAt) }) {
		if len(seen) > 0 && !seen[p.Build] && p.Build != "" {
			first = slices.Insert(first, 0, p)
		}
		seen[p.Build] = true
	}
	return first
}

// deploymentBefore returns a sentence about the build that started shortly before a failure, or "".
func (s *survey) deploymentBefore(failure time.Time) string {
	if p, ok := s.suspectBuild(failure, failure); ok {
		return fmt.Sprintf(" The first failed %s after build %s started.", human.Duration(failure.Sub(p.StartedAt)), human.Build(p.Build))
	}
	return ""
}

func (s *survey) failedEffects(ctx context.Context) error {
	n := s.Status.Counts.EffectsFailed
	if n == 0 {
		return nil
	}
	what := "jobs and effects were"
	switch s.Status.JobsFailed {
	case 0:
		what = human.Plural(n, "effect was", "effects were")
	case n:
		what = human.Plural(n, "job was", "jobs were")
	}
	first, err := s.admin.rt.store.FailedEffects(ctx, "", s.Status.Now.Add(-newFailures), uuid.Nil.String(), 1)
	for _, e := range first {
		p := Problem{Kind: ProblemFailedEffects, Severity: Fail, Since: e.FailedAt, Type: e.Type}
		p.Detail = fmt.Sprintf("The first in the last hour was %s, at %s.", e.Name, s.clock(e.FailedAt))
		s.addWithError(p, errorSource{text: e.ErrorText}, "%s %s given up.", countText(n), what)
	}
	return err
}

func (s *survey) lateMessages(ctx context.Context) error {
	if err := s.lateTurns(ctx); err != nil {
		return err
	}
	waiting := s.Status.Waiting
	for _, p := range []Problem{
		{Kind: ProblemLateReminders, Since: waiting.Reminders, Text: "Reminders", Detail: "The mailboxes of their actors may be full."},
		{Kind: ProblemLateSends, Since: waiting.Sends, Text: "Messages between actors", Detail: "The mailboxes of their targets may be full."},
	} {
		if s.exceeds(p.Since, messageWaitBound) {
			s.add(p, "%s have waited for %s.", p.Text, s.age(p.Since))
		}
	}
	if s.Status.Counts.Ready == 0 || s.exceeds(waiting.Ready, messageWaitBound) {
		return nil
	}
	return s.stuckActors(ctx)
}

// stuckActors finds old messages of actors that have not waited for long. An actor starts to wait again whenever a process cannot activate it.
func (s *survey) stuckActors(ctx context.Context) error {
	waiting, err := s.admin.ListActors(ctx, ActorSelection{State: ActorsWaiting, Limit: overviewActors})
	for _, x := range waiting.Actors {
		if s.namesFailedSetup(x.Type) {
			continue
		}
		m, found, err := s.admin.Message(ctx, x.Message, false)
		if err != nil {
			return err
		}
		if found && s.exceeds(m.AvailableAt, messageWaitBound) {
			p := Problem{Kind: ProblemStuckActor, Since: m.AvailableAt, Type: x.Type, ActorID: x.ID}
			p.Detail = "The actor has a backlog, or the log says why it cannot be activated."
			s.add(p, "Message %s to %s / %s has waited for %s.", x.Operation, x.Type, x.ID, s.age(m.AvailableAt))
		}
	}
	return err
}

func (s *survey) namesFailedSetup(typ string) bool {
	return slices.ContainsFunc(s.Problems, func(p Problem) bool {
		return p.Type == typ && (p.Kind == ProblemFailingSetup || p.Kind == ProblemStoppedRun)
	})
}

// allBusy returns a sentence if no worker is free, or "".
func allBusy(w Workers) string {
	if w.Limit == 0 || w.Busy < w.Limit {
		return ""
	}
	return human.Plural(w.Limit, "The only worker is busy.", fmt.Sprintf("All %s workers are busy.", human.Number(w.Limit)))
}

func (s *survey) queues(ctx context.Context) error {
	stopped, err := s.admin.StoppedQueues(ctx)
	for _, name := range slices.Sorted(maps.Keys(stopped)) {
		s.add(Problem{Kind: ProblemStoppedQueue, Name: name, Detail: "Its effects wait until then."}, "Queue %s is stopped until %s.", name, s.clock(stopped[name]))
	}
	for _, q := range s.Status.Queues {
		if stopped[q.Name].IsZero() && s.exceeds(q.WaitingSince, effectWaitBound) {
			s.lateEffects(q)
		}
	}
	return err
}

func (s *survey) blockedRuns(ctx context.Context) error {
	if s.Status.Counts.RunsUnfinished == 0 {
		return nil
	}
	blocked, err := s.admin.ListActors(ctx, ActorSelection{State: ActorsBlocked, Limit: overviewActors})
	for _, x := range blocked.Actors {
		p := Problem{Kind: ProblemBlockedRun, Severity: Fail, Type: x.Type, ActorID: x.ID, ErrorKind: x.ErrorKind}
		p.Detail = fmt.Sprintf("Attempt %d failed (%s). It is tried again until it succeeds.", x.Attempts, human.ErrorKind(x.ErrorKind))
		s.addWithError(p, errorSource{message: x.Message}, "The run of %s / %s is blocked.", x.Type, x.ID)
	}
	return err
}

func (s *survey) longPauses(ctx context.Context) error {
	paused, err := s.admin.ListActors(ctx, ActorSelection{State: ActorsPaused, Limit: overviewActors})
	for _, x := range paused.Actors {
		if !s.exceeds(x.PausedAt, pauseBound) {
			continue
		}
		entries, err := s.admin.Audit(ctx, AuditSelection{Action: "pause", ResourceID: x.Type + "/" + x.ID, Kind: AuditChange, Limit: 1})
		if err != nil {
			return err
		}
		by := ""
		if len(entries) > 0 {
			by = " by " + entries[0].Operator
		}
		p := Problem{Kind: ProblemLongPause, Since: x.PausedAt, Type: x.Type, ActorID: x.ID}
		p.Detail = human.Number(x.Pending) + human.Plural(x.Pending, " message waits.", " messages wait.")
		s.add(p, "%s / %s has been paused for %s%s.", x.Type, x.ID, s.age(x.PausedAt), by)
	}
	return err
}

// checks treats the text of a check as an error text, because it can quote the database.
func (s *survey) checks(ctx context.Context) error {
	report, err := s.admin.Checks(ctx)
	reported := []string{"workers", "stale", "backlog", "outboxes", "dead letters", "runs", "files", "failing"} // by other problems, which are newer and more exact
	if s.has(ProblemDatabaseRefuses) {
		reported = append(reported, "process", "write", "round trip")
	}
	for _, c := range report.Checks {
		if (c.Verdict == Warn || c.Verdict == Fail) && !slices.Contains(reported, c.Name) {
			s.addWithError(Problem{Kind: ProblemCheck, Severity: c.Verdict, Name: c.Name}, errorSource{text: c.Text}, "The check %q does not pass.", c.Name)
		}
	}
	return err
}
