package runtime

import (
	"context"
	"errors"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
)

// Verdict is a check's result.
type Verdict string

const (
	Pass Verdict = "pass"
	Info Verdict = "info" // worth knowing, nothing to do
	Warn Verdict = "warn" // it works, but needs attention
	Fail Verdict = "fail" // it does not work
	Skip Verdict = "skip" // it could not be checked
)

// Check is one thing that Doctor looked at.
type Check struct {
	Name    string  `json:"name"`
	Verdict Verdict `json:"verdict"`
	Text    string  `json:"text"`
}

// Report is what Doctor found, in a fixed order of names.
type Report struct {
	Checks []Check   `json:"checks"`
	At     time.Time `json:"-"` // when the checks began, by this host's clock
}

// Failed reports whether any check failed.
func (r Report) Failed() bool {
	return slices.ContainsFunc(r.Checks, func(c Check) bool { return c.Verdict == Fail })
}

func (r *Report) add(name string, v Verdict, format string, args ...any) {
	r.Checks = append(r.Checks, Check{name, v, fmt.Sprintf(format, args...)})
}

const (
	// skewWarn is how far the host's clock may be from the database's before Doctor warns.
	skewWarn = time.Second
	// lateWarn is how long due work may wait before Doctor warns.
	lateWarn = time.Minute
	// openWarn is how long a transaction may be open before Doctor warns.
	openWarn = 5 * time.Minute
	// reuseChecksFor is how long Checks returns the last result.
	reuseChecksFor = 15 * time.Second
)

// Doctor checks the configuration, the database and what the processes on it do. To check that writing works, it writes a heartbeat
// and processes one message on a temporary actor. Doctor returns an error only if the call is refused. Failed checks are in the
// report.
//
// If web.New was called with a file store, Doctor writes, copies, reads and deletes a file. With a context from WaitForReports, it also has the result
// of that test in each running process whose forms take files.
//
// The temporary actor has the type "lockstep:doctor". Doctor deletes it with its history, and also what a killed Doctor has left.
func (a Admin) Doctor(ctx context.Context) (Report, error) {
	if err := a.may(ctx, "diagnose", "runtime", ""); err != nil {
		return Report{}, err
	}
	a.recordDiagnosis(ctx)
	return a.diagnose(ctx, true), nil
}

// Checks is Doctor without the checks that write or read whole tables, for callers that ask often. If this process has run Doctor or Checks within
// the last 15 s, it returns that result.
func (a Admin) Checks(ctx context.Context) (Report, error) {
	if err := a.may(ctx, "diagnose", "runtime", ""); err != nil {
		return Report{}, err
	}
	if last := a.rt.checked.Load(); last != nil && time.Since(last.At) < reuseChecksFor {
		return Report{Checks: slices.Clone(last.Checks), At: last.At}, nil
	}
	return a.diagnose(ctx, false), nil
}

// diagnose runs the checks, and keeps a complete result for Checks.
func (a Admin) diagnose(ctx context.Context, write bool) Report {
	r := &Report{At: time.Now()}
	a.checkConfiguration(r)
	a.checkDurability(r)
	a.checkDisk(r)
	if !a.checkDatabase(ctx, r) {
		for _, name := range []string{"transactions", "clock", "process", "write", "round trip", "workers", "stale", "builds", "backlog", "outboxes", "history", "dead letters", "runs"} {
			r.add(name, Skip, "the database could not be read")
		}
		return *r
	}
	a.checkTransactions(ctx, r)
	a.checkClock(ctx, r)
	a.checkProcesses(ctx, r, write)
	a.checkWork(ctx, r)
	a.checkMigration(ctx, r)
	a.checkTriggers(ctx, r)
	a.checkStore(ctx, r, write)
	if write {
		a.checkFiles(ctx, r)
	}
	a.checkFailing(ctx, r, write)
	if ctx.Err() == nil {
		a.rt.checked.Store(&Report{Checks: slices.Clone(r.Checks), At: r.At})
	}
	return *r
}

func (a Admin) checkConfiguration(r *Report) {
	cfg := &a.rt.cfg
	var closed []string
	for name, missing := range map[string]bool{
		"Message": cfg.Policy.Message == nil, "Query": cfg.Policy.Query == nil,
		"Destroy": cfg.Policy.Destroy == nil, "Subscribe": cfg.Policy.Subscribe == nil,
	} {
		if missing {
			closed = append(closed, name)
		}
	}
	slices.Sort(closed)
	if len(a.rt.program.TypeNames) == 0 {
		r.add("configuration", Warn, "no actor types: this program runs nothing")
	} else {
		r.add("configuration", Pass, "%d actor types, %d effects", len(a.rt.program.TypeNames), len(a.rt.program.EffectNames))
	}
	if small := a.rt.smallPool(); small != nil {
		r.add("pool", Warn, "%v", small)
	}
	if len(closed) > 0 {
		r.add("policy", Info, "not set, so all requests are refused: %s", strings.Join(closed, ", "))
	} else {
		r.add("policy", Pass, "every policy is set")
	}
	if cfg.MessageRetention < 0 {
		r.add("retention", Info, "finished messages are kept forever")
	} else {
		r.add("retention", Pass, "finished messages are kept for %s", cfg.MessageRetention)
	}
}

func (a Admin) checkDurability(r *Report) {
	if err := errors.Join(a.rt.store.Warnings()...); err != nil {
		r.add("durability", Warn, "%s", strings.ReplaceAll(err.Error(), "\n", "; "))
		return
	}
	r.add("durability", Pass, "acknowledged commits survive a power cut")
}

// checkMigration names a migration of the application that is in progress, and the lock for which it waits. It adds no check if there is none.
func (a Admin) checkMigration(ctx context.Context, r *Report) {
	sessions := a.rt.store.Traits().Sessions
	if sessions == nil {
		return
	}
	status, err := sessions.FindMigration(ctx)
	switch {
	case err != nil:
		r.add("migration", Skip, "%v", err)
	case status == nil:
	case status.Blocker != "" || status.Unknown:
		r.add("migration", Warn, "%s", status)
	default:
		r.add("migration", Info, "%s", status)
	}
}

// checkStore runs the checks of this kind of database. It leaves out those that find nothing, because that proves little: only a restore
// proves a backup.
func (a Admin) checkStore(ctx context.Context, r *Report, mayReadAllRows bool) {
	for _, check := range a.rt.store.Traits().Checks {
		if check.ReadsAllRows && !mayReadAllRows {
			continue
		}
		problems, err := check.Find(ctx)
		switch {
		case err != nil:
			r.add(check.Name, Skip, "%v", err)
		case len(problems) > 0:
			r.add(check.Name, Warn, "%s", strings.Join(problems, "; "))
		}
	}
}

// checkDatabase reports whether the database can be read. It reads every table with pending work, to detect an incomplete schema.
func (a Admin) checkDatabase(ctx context.Context, r *Report) bool {
	begun := time.Now()
	if _, err := a.rt.store.Now(ctx); err != nil {
		r.add("database", Fail, "%s: %v", a.rt.store.Dialect(), err)
		r.add("schema", Skip, "the database does not answer")
		return false
	}
	r.add("database", Pass, "%s answers within %s", a.rt.store.Dialect(), atMost(time.Since(begun)))
	_, err := a.rt.store.Due(ctx, a.rt.program.TypeNames, a.rt.program.EffectNames)
	if err == nil {
		_, err = a.rt.store.Count(ctx, 1)
	}
	if err != nil {
		r.add("schema", Fail, "%v", err)
		return false
	}
	r.add("schema", Pass, "Lockstep's own tables match this build")
	return true
}

// checkTransactions names a transaction that makes busy actors slower.
func (a Admin) checkTransactions(ctx context.Context, r *Report) {
	who, open, err := "", time.Duration(0), error(nil)
	if sessions := a.rt.store.Traits().Sessions; sessions != nil {
		who, open, err = sessions.OldestTransaction(ctx)
	}
	switch {
	case err != nil:
		r.add("transactions", Skip, "%v", err)
	case open > openWarn:
		r.add("transactions", Warn, "one has been open for %s, and busy actors become slower until it ends: %s", open.Round(time.Second), who)
	default:
		r.add("transactions", Pass, "no old transaction makes busy actors slower")
	}
}

// atMost rounds a duration up for display.
func atMost(d time.Duration) time.Duration {
	for _, step := range []time.Duration{10 * time.Millisecond, 100 * time.Millisecond, time.Second} {
		if d <= step {
			return step
		}
	}
	return d.Round(time.Second) + time.Second
}

func (a Admin) checkClock(ctx context.Context, r *Report) {
	before := time.Now()
	now, err := a.rt.store.Now(ctx)
	took := time.Since(before)
	if err != nil {
		r.add("clock", Skip, "%v", err)
		return
	}
	skew := now.Sub(before.Add(took / 2))
	if apart := skew.Abs() - took/2; apart >= skewWarn { // the answer was read at some moment in between
		direction := "ahead of"
		if skew < 0 {
			direction = "behind"
		}
		r.add("clock", Warn, "the database is %s %s this host: due times are the database's", skew.Abs().Round(time.Second/10), direction)
		return
	}
	r.add("clock", Pass, "the database and this host agree within %s", skewWarn)
}

func (a Admin) checkProcesses(ctx context.Context, r *Report, write bool) {
	list, err := a.processes(ctx)
	if err != nil {
		for _, name := range []string{"process", "write", "round trip", "workers", "stale", "builds"} {
			r.add(name, Skip, "%v", err)
		}
		return
	}
	self := slices.IndexFunc(list, func(p Process) bool { return p.Self })
	switch {
	case self < 0:
		r.add("process", Fail, "this process is not in the registry: other processes consider it dead")
	case list[self].State == "stopped":
		r.add("process", Fail, "this process is marked stopped: other processes considered it dead")
	case list[self].Stale && a.rt.Ready():
		r.add("process", Fail, "this process runs, but its last heartbeat is %s old", list[self].HeartbeatAge().Round(time.Second))
	default:
		r.add("process", Pass, "this process is registered, its last heartbeat is within %s", a.rt.cfg.Stale)
	}
	if self < 0 || list[self].State == "stopped" {
		r.add("write", Skip, "this process has no row to write")
		r.add("round trip", Skip, "this process has no row to claim with")
	} else if write {
		a.checkWrite(ctx, r, list[self].State)
		a.checkRoundTrip(ctx, r)
	}

	var alive, stale []string
	var hasUnnamed bool
	builds, types := map[string]bool{}, map[string]bool{}
	for _, p := range list {
		if p.State == "stopped" {
			continue
		}
		if p.Stale {
			if !p.Self {
				stale = append(stale, fmt.Sprintf("%s (%s)", p.ID, p.HeartbeatAge().Round(time.Second)))
			}
			continue
		}
		if !p.Self || a.rt.Ready() {
			alive = append(alive, p.ID)
			hasUnnamed = hasUnnamed || p.Build == ""
		}
		if p.Build != "" {
			builds[p.Build] = true
		}
		if p.Types != "" {
			types[p.Types] = true
		}
	}
	if len(alive) == 0 {
		r.add("workers", Warn, "no process runs: messages wait until one does")
	} else {
		r.add("workers", Pass, "%d alive", len(alive))
	}
	if len(stale) > 0 {
		r.add("stale", Warn, "without a heartbeat for longer than %s: %s", a.rt.cfg.Stale, strings.Join(stale[:min(len(stale), 5)], ", "))
	} else {
		r.add("stale", Pass, "every process sends heartbeats")
	}
	switch {
	case len(builds) > 1:
		r.add("builds", Warn, "%d builds are alive at once: work that only one of them can do waits for it", len(builds))
	case len(types) > 1:
		r.add("builds", Warn, "processes are alive with %d different sets of actor types: messages wait for a process that has their type", len(types))
	case hasUnnamed && len(alive) > 1:
		r.add("builds", Info, "all live processes have the same actor types; whether they run the same build is known only if it was made in a Git checkout")
	default:
		r.add("builds", Pass, "all live processes run the same build")
	}
}

// checkWrite makes one durable write that leaves nothing behind: the process's own heartbeat.
func (a Admin) checkWrite(ctx context.Context, r *Report, state string) {
	begun := time.Now()
	outcome, err := a.rt.store.Beat(ctx, a.rt.id, state)
	switch {
	case err != nil:
		r.add("write", Fail, "%v", err)
	case outcome != store.Done:
		r.add("write", Fail, "the heartbeat found no row: %s", outcome)
	default:
		r.add("write", Pass, "a durable write took at most %s", atMost(time.Since(begun)))
	}
}

func (a Admin) checkWork(ctx context.Context, r *Report) {
	s, err := a.status(ctx, MaxCount)
	if err != nil {
		for _, name := range []string{"backlog", "outboxes", "history", "dead letters", "runs"} {
			r.add(name, Skip, "%v", err)
		}
		return
	}
	late := func(since time.Time) time.Duration {
		if since.IsZero() {
			return 0
		}
		return s.Now.Sub(since)
	}
	if age := late(s.Waiting.Ready); age > lateWarn {
		r.add("backlog", Warn, "a message that could run has waited for %s", age.Round(time.Second))
	} else {
		r.add("backlog", Pass, "no message that could run has waited for longer than %s", lateWarn)
	}
	var slow []string
	for _, o := range []struct {
		what  string
		since time.Time
	}{{"an effect", s.Waiting.Effects}, {"a reminder", s.Waiting.Reminders}, {"a message between actors", s.Waiting.Sends}} {
		if age := late(o.since); age > lateWarn {
			slow = append(slow, fmt.Sprintf("%s for %s", o.what, age.Round(time.Second)))
		}
	}
	if len(slow) > 0 {
		r.add("outboxes", Warn, "due and waiting: %s", strings.Join(slow, ", "))
	} else {
		r.add("outboxes", Pass, "effects, reminders and messages between actors are on time")
	}
	a.checkHistory(r, s)
	switch {
	case s.Counts.DeadLettersOpen > 0:
		r.add("dead letters", Warn, "%d were not retried", s.Counts.DeadLettersOpen)
	default:
		r.add("dead letters", Pass, "none waits for a retry")
	}
	if n := s.Counts.RunsBlocked; n > 0 {
		r.add("runs", Warn, `%d blocked: "runs --status blocked --details" shows why; deploy a fix, then use "runs retry --all"`, n)
	} else {
		r.add("runs", Pass, "no blocked run waits for a retry")
	}
}

// checkHistory checks that retention deletes finished messages in time.
func (a Admin) checkHistory(r *Report, s Status) {
	rules, every := a.rt.cfg.retentionRules(), max(a.rt.cfg.RetentionEvery, time.Hour)
	late := s.Now.Sub(s.Retention.OverdueSince)
	switch {
	case rules.ShortestMessageAge() < 0:
		r.add("history", Pass, "finished messages are kept forever")
	case !s.Retention.OverdueSince.IsZero() && late > 2*every:
		r.add("history", Warn, "finished messages should have been deleted %s ago: no process runs, or retention fails", late.Round(time.Minute))
	case a.rt.retention.Stats().Failing:
		r.add("history", Warn, "%d passes of retention failed in this process", s.Retention.Failures)
	default:
		r.add("history", Pass, "finished messages are deleted in time")
	}
}
