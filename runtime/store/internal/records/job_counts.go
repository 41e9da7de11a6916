package records

import (
	"context"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/jobactor"
	"github.com/lockstep-go/lockstep/internal/store"
)

// These return a name or an actor type, a count and the earliest due time.
var (
	jobMessagesCount  = declare("JobMessagesCount")
	jobRemindersCount = declare("JobRemindersCount")
	jobEffectsCount   = declare("JobEffectsCount")
)

type jobCounts map[store.JobGroup]store.JobCount

func (c jobCounts) add(name string, state store.JobState, n store.JobCount) {
	group := store.JobGroup{Name: name, State: state}
	sum := c[group]
	sum.Count, sum.More = sum.Count+n.Count, sum.More || n.More
	if state == store.JobWaiting {
		sum.Since = earlier(sum.Since, n.Since)
	}
	c[group] = sum
}

// earlier returns the earlier of two times. A zero time counts as none.
func earlier(a, b time.Time) time.Time {
	if a.IsZero() || !b.IsZero() && b.Before(a) {
		return b
	}
	return a
}

// jobWindow counts the first rows in a range of an index.
type jobWindow struct {
	query  Query
	state  store.JobState
	prefix string   // of the names in its rows
	names  []string // whose jobs it can have
}

func jobWindows(names []string, now time.Time, limit int) []jobWindow {
	args := func(state store.JobState, typ string) Args {
		first, last := duePeriod(state, now)
		return Args{"after": first, "until": last, "actor_type": typ, "limit": limit}
	}
	var windows []jobWindow
	for _, state := range []store.JobState{store.JobLater, store.JobWaiting} {
		for _, name := range names {
			windows = append(windows, jobWindow{jobRemindersCount.with(args(state, jobactor.Type(name))), state, jobactor.TypePrefix, []string{name}})
		}
		windows = append(windows, jobWindow{jobMessagesCount.with(args(state, "")), state, jobactor.TypePrefix, names})
	}
	for _, state := range []store.JobState{store.JobWaiting, store.JobRetrying} {
		windows = append(windows, jobWindow{jobEffectsCount.with(args(state, "")), state, "", names})
	}
	return append(windows, jobWindow{failedEffectsCount.with(Args{"limit": limit}), store.JobGivenUp, "", names})
}

// CountJobs counts jobs by name and state.
func (s *Store) CountJobs(ctx context.Context, names []string, now time.Time, limit int) (map[store.JobGroup]store.JobCount, error) {
	windows := jobWindows(names, now, limit)
	var queries []Query
	for _, w := range windows {
		queries = append(queries, w.query)
	}
	results, err := s.db.Read(ctx, "count jobs", append(queries, jobsClaimed.with(Args{"limit": limit}))...)
	if err != nil {
		return nil, err
	}
	counts := jobCounts{}
	for i, w := range windows {
		counts.addWindow(w, results[i], limit)
	}
	claimed := results[len(windows)]
	for _, r := range claimed {
		p := effectPlace(r, now)
		counts.add(r.text(4), p.state, store.JobCount{Count: 1, Since: p.At})
	}
	for _, name := range names {
		counts.add(name, store.JobRunning, store.JobCount{More: len(claimed) == limit})
		if err := counts.recount(ctx, s, name, now); err != nil {
			return nil, err
		}
	}
	return counts, nil
}

func (c jobCounts) addWindow(w jobWindow, rows []Row, limit int) {
	total := 0
	for _, r := range rows {
		n := store.JobCount{Count: r.int(1)}
		if w.state == store.JobWaiting {
			n.Since = r.time(2)
		}
		if name, ok := strings.CutPrefix(r.text(0), w.prefix); ok {
			c.add(name, w.state, n)
		}
		total += n.Count
	}
	for _, name := range w.names {
		c.add(name, w.state, store.JobCount{More: total == limit})
	}
}

// recount counts the jobs of a name through its actors, if a window was full. So the backlog of one name does not hide the others.
func (c jobCounts) recount(ctx context.Context, s *Store, name string, now time.Time) error {
	var stopped []store.JobGroup
	for group, n := range c {
		if group.Name == name && n.More {
			stopped = append(stopped, group)
		}
	}
	if len(stopped) == 0 {
		return nil
	}
	places, complete, err := s.jobsByActor(ctx, name, now)
	if err != nil {
		return err
	}
	again := jobCounts{}
	for _, p := range places {
		again.add(name, p.state, store.JobCount{Count: 1, Since: p.At})
	}
	for _, g := range stopped {
		c[g] = store.JobCount{Count: max(c[g].Count, again[g].Count), More: !complete, Since: earlier(c[g].Since, again[g].Since)}
	}
	return nil
}
