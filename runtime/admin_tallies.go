package runtime

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/runtime/internal/reports"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

// talliedEvents adds the dropped messages and the abandoned runs that the processes have counted.
func (s *survey) talliedEvents(ctx context.Context) error {
	for _, t := range sumTallies(s.reports) {
		m, found, err := s.admin.Message(ctx, t.Message, false)
		if err != nil {
			return err
		}
		p := Problem{Since: s.databaseTime(t.First), Type: t.Type, ActorID: m.ActorID, Name: t.Operation, MessageID: t.Message, ErrorKind: t.Outcome}
		amount := fmt.Sprintf("%s %s.%s", human.Number(t.Count), t.Type, t.Operation)
		since, last := s.clock(p.Since), s.clock(s.databaseTime(t.Last))
		switch EventName(t.Event) {
		case MessageDropped:
			p.Kind = ProblemDroppedMessages
			p.Detail = fmt.Sprintf("The latest is message %s, with the code %s, at %s.", t.Message, t.Outcome, last)
			s.add(p, "%s %s rejected since %s, and no caller was waiting.", amount, human.Plural(t.Count, "message was", "messages were"), since)
		case RunAbandoned:
			p.Kind = ProblemAbandonedRuns
			p.Detail = "Nothing was undone."
			if found {
				p.Detail += fmt.Sprintf(" The latest is that of %s / %s, at %s.", t.Type, m.ActorID, last)
			}
			s.add(p, "%s %s cancelled without a compensation since %s.", amount, human.Plural(t.Count, "run was", "runs were"), since)
		}
	}
	return nil
}

// databaseTime converts a time of a process's host to the database's clock.
func (s *survey) databaseTime(t time.Time) time.Time {
	return s.Status.Now.Add(-time.Since(t)).Round(time.Second)
}

// sumTallies adds up the tallies of all processes that have not ended, and sorts them by event, type and operation.
func sumTallies(all []reports.Report) (list []telemetry.Tally) {
	sums := map[string]telemetry.Tally{}
	for _, r := range all {
		for _, t := range r.Tallies {
			if t.HasEnded() {
				continue
			}
			key := t.Event + " " + t.Type + " " + t.Operation
			if sum, ok := sums[key]; ok {
				t = addTallies(sum, t)
			}
			sums[key] = t
		}
	}
	for _, key := range slices.Sorted(maps.Keys(sums)) {
		list = append(list, sums[key])
	}
	return list
}

// addTallies returns a tally with the events of both, which names the latest event.
func addTallies(a, b telemetry.Tally) telemetry.Tally {
	if a.Last.Before(b.Last) {
		a, b = b, a
	}
	a.Count += b.Count
	if b.First.Before(a.First) {
		a.First = b.First
	}
	return a
}
