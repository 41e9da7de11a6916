package runtime

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/reports"
)

const (
	// failingBound is how long work may fail before that is a problem.
	failingBound = 30 * time.Second
	// failingWindow is among how many rows of each kind failing work is searched.
	failingWindow = 2000
)

// failingGroup is work of one kind and name that fails.
type failingGroup struct {
	store.Failing // the piece that has failed most often
	count         int
	oldest        store.Failing
}

// failingWork adds the work whose failed attempts the database records.
func (s *survey) failingWork(ctx context.Context) error {
	found, err := s.admin.rt.store.FindFailing(ctx, s.Status.Now, failingWindow)
	if err != nil {
		return err
	}
	for _, g := range s.groupFailing(found) {
		switch g.Kind {
		case store.EffectWork:
			if err := s.failingEffects(ctx, g); err != nil {
				return err
			}
		case store.MessageWork:
			s.failingMessages(g)
		case store.SendWork:
			s.failingDeliveries(g, ProblemFailingSends, "sends", "message from another actor", "messages from other actors")
		case store.ReminderWork:
			s.failingDeliveries(g, ProblemFailingReminders, "reminders", "reminder", "reminders")
		}
	}
	return nil
}

// keepsFailing reports whether work is older than failingBound, unless it has failed only once and is tried again soon.
func keepsFailing(f store.Failing, now time.Time) bool {
	failedOnce := f.Failures == 1 && !f.Running && f.DueAt.Sub(now) < failingBound
	return !failedOnce && !f.Since.IsZero() && now.Sub(f.Since) > failingBound
}

// groupFailing groups the work that keeps failing. It leaves out what another problem names.
func (s *survey) groupFailing(found []store.Failing) []failingGroup {
	groups := map[string]failingGroup{}
	for _, f := range found {
		if !keepsFailing(f, s.Status.Now) || f.Kind == store.MessageWork && s.namesBlockedRun(f.Actor) {
			continue
		}
		key := fmt.Sprint(f.Kind, " ", f.Name)
		if f.Kind != store.EffectWork { // an effect has one executor for all types
			key += " " + f.Actor.Type
		}
		g := groups[key]
		if g.count == 0 || cmp.Or(f.Failures-g.Failures, g.Since.Compare(f.Since)) > 0 {
			g.Failing = f
		}
		if g.count++; g.count == 1 || f.Since.Before(g.oldest.Since) {
			g.oldest = f
		}
		groups[key] = g
	}
	var list []failingGroup
	for _, key := range slices.Sorted(maps.Keys(groups)) {
		list = append(list, groups[key])
	}
	return list
}

func (s *survey) namesBlockedRun(actor store.Key) bool {
	return slices.ContainsFunc(s.Problems, func(p Problem) bool {
		return p.Kind == ProblemBlockedRun && p.Type == actor.Type && p.ActorID == actor.ID
	})
}

// problem returns the fields that all kinds have.
func (g failingGroup) problem(kind ProblemKind) Problem {
	p := Problem{Kind: kind, Severity: Warn, Since: g.oldest.Since, Type: g.Actor.Type, ActorID: g.Actor.ID, Name: g.Name, ErrorKind: g.ErrorKind}
	if g.Failures > 1 {
		p.Severity = Fail
	}
	return p
}

// amount returns a text like "3 charge effects".
func (g failingGroup) amount(name, one, many string) string {
	text := human.Number(g.count) + " " + name + " " + human.Plural(g.count, one, many)
	if g.count >= failingWindow {
		return "At least " + text
	}
	return text
}

// attempts says how often the worst piece of a group has failed, and what happens next.
func (s *survey) attempts(g failingGroup) string {
	next := "The next is at " + s.clock(g.DueAt) + "."
	if g.Running {
		next = "The next is in progress."
	}
	return fmt.Sprintf("Attempt %d%s failed. %s", g.Failures, human.Plural(g.count, "", " of one"), next)
}

// failingEffects says when the oldest effect became due, because the database does not record when it first failed.
func (s *survey) failingEffects(ctx context.Context, g failingGroup) error {
	p := g.problem(ProblemFailingEffects)
	p.Detail = s.attempts(g)
	if g.Failures == 0 {
		p.Detail = "The service asks to wait, so no attempt counts."
		if s.Rates.Queues[g.Queue].Failed >= 2*int64(g.count) { // it has done so repeatedly
			p.Severity = Fail
		}
	}
	blame, err := s.deploymentBeforeEffect(ctx, g.oldest)
	p.Detail += fmt.Sprintf(" %s became due at %s.%s", human.Plural(g.count, "It", "The oldest"), s.clock(p.Since), blame)
	noun := effectNoun(g.Actor.Type)
	s.addWithError(p, errorSource{effect: g.ID}, "%s %s failing.", g.amount(g.Name, noun, noun+"s"), human.Plural(g.count, "is", "are"))
	return err
}

func (s *survey) failingMessages(g failingGroup) {
	p := g.problem(ProblemFailingMessages)
	p.Detail = s.attempts(g) + " Later messages to the same actor wait."
	s.addWithError(p, errorSource{message: g.ID}, "%s %s failing.", g.amount(g.Actor.Type+"."+g.Name, "message", "messages"), human.Plural(g.count, "keeps", "keep"))
}

// failingDeliveries adds sends or reminders. The database does not keep why it has refused one, but the process that runs the part reports it.
func (s *survey) failingDeliveries(g failingGroup, kind ProblemKind, part, one, many string) {
	p, source := g.problem(kind), errorSource{}
	p.Detail = fmt.Sprintf("The mailbox of the receiver is full: %s %s.", human.Number(g.Mailbox), human.Plural(g.Mailbox, "message waits", "messages wait"))
	if g.Mailbox < s.admin.rt.cfg.Mailbox {
		p.Detail = "The database refuses the message, or the mailbox was full at the last attempt."
		if i := slices.IndexFunc(s.reported, func(f reports.Failing) bool { return f.Kind == reports.FailingPart && f.Name == part }); i >= 0 {
			source.text = s.reported[i].ErrorText
			s.reported = slices.Delete(s.reported, i, i+1)
		}
	}
	s.addWithError(p, source, "%s cannot be delivered.", g.amount(g.Actor.Type+"."+g.Name, one, many))
}

// readReports collects what only the processes know. Of the failures that several report, it keeps the oldest.
func (s *survey) readReports(ctx context.Context) error {
	all, missing, err := s.admin.collectWithFileTests(ctx)
	s.reports, s.Rates = all, ratesOf(all, len(missing))
	s.Incomplete = len(missing) > 0 || slices.ContainsFunc(all, awaitsFileTest)
	if n := len(missing); n > 0 && waitsForReports(ctx) {
		p := Problem{Kind: ProblemNoReport, Detail: "Failures of forms, file stores and live queries may be missing from this list."}
		s.add(p, "%s %s not reported.", human.Number(n), human.Plural(n, "process has", "processes have"))
	}
	for _, r := range all {
		s.reported = append(s.reported, r.Failing...)
	}
	compare := func(a, b reports.Failing) int {
		return cmp.Or(strings.Compare(string(a.Kind), string(b.Kind)), strings.Compare(a.Type, b.Type), strings.Compare(a.Name, b.Name))
	}
	slices.SortFunc(s.reported, func(a, b reports.Failing) int { return cmp.Or(compare(a, b), cmp.Compare(b.For, a.For)) })
	s.reported = slices.CompactFunc(s.reported, func(a, b reports.Failing) bool { return compare(a, b) == 0 })
	return err
}

// reportedFailures adds the failures that leave no trace in the database.
func (s *survey) reportedFailures(ctx context.Context) error {
	for _, f := range s.reported {
		p := Problem{Severity: Fail, Since: s.Status.Now.Add(-f.For).Truncate(time.Second), Type: f.Type, ActorID: f.ActorID, Name: f.Name, ErrorKind: f.ErrorKind}
		source := errorSource{text: f.ErrorText}
		switch f.Kind {
		case reports.FailingQuery:
			p.Kind, p.Detail = ProblemFailingQuery, "Open pages keep what they show, and new ones do not load."
			s.addWithError(p, source, "Live query %s has been failing for %s.", f.Name, s.age(p.Since))
		case reports.FailingPart:
			if p.Kind, p.Detail = ProblemFailingPart, "It is tried again."; !s.has(ProblemDatabaseRefuses) {
				s.addWithError(p, source, "The background task %q has been failing for %s.", f.Name, s.age(p.Since))
			}
		case reports.HungAttempt:
			s.hungAttempt(f, p)
		case reports.FailingSetup, reports.StoppedRun:
			m, found, err := s.admin.Message(ctx, f.Message, false)
			if err != nil {
				return err
			}
			if found && m.Status == string(store.Live) { // otherwise another build has handled it
				s.failingSetups(f, p, source)
			}
		}
	}
	return nil
}

func (s *survey) failingSetups(f reports.Failing, p Problem, source errorSource) {
	if f.Count > 1 {
		p.Detail = fmt.Sprintf("It is one of %s of its type. ", human.Number(f.Count))
	}
	if f.Kind == reports.StoppedRun {
		p.Kind, p.Detail = ProblemStoppedRun, p.Detail+"The code of this build does not match its history. It waits for a build that does."
		s.addWithError(p, source, "The run of %s / %s cannot continue.", f.Type, f.ActorID)
		return
	}
	p.Kind, p.Detail = ProblemFailingSetup, p.Detail+"Its messages wait for a build that can load its state and read them."
	s.addWithError(p, source, "%s / %s cannot be activated.", f.Type, f.ActorID)
}
