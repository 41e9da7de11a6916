package runtime

import (
	"cmp"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/internal/reports"
)

// namedFailures is how many names the check "failing" lists.
const namedFailures = 5

// countFailing returns Status.Failing, which is nil if nothing keeps failing. It searches among window rows of each kind, and adds
// the failures that processes have reported.
func (a Admin) countFailing(ctx context.Context, now time.Time, window int, reported []reports.Failing) (map[string]int, error) {
	counts := map[string]int{}
	for _, f := range reported {
		if f.Message != "" {
			m, found, err := a.Unchecked().Message(ctx, f.Message, false)
			if err != nil {
				return nil, err
			}
			if !found || m.Status != string(store.Live) { // another build has handled it
				continue
			}
		}
		name := cmp.Or(f.Name, f.Type)
		counts[name] = max(counts[name], f.Count, 1) // several processes can report the same failure
	}
	found, err := a.rt.store.FindFailing(ctx, now, window)
	if err != nil {
		return nil, err
	}
	for _, f := range found {
		switch {
		case !keepsFailing(f, now):
		case f.Kind == store.EffectWork:
			counts[f.Name]++
		default:
			counts[f.Actor.Type+"."+f.Name]++
		}
	}
	if len(counts) == 0 {
		return nil, nil
	}
	return counts, nil
}

// ownFailures returns the failures that only this process knows.
func (a Admin) ownFailures() []reports.Failing {
	own := reports.Report{Failing: a.rt.self.failing()}
	a.rt.self.addAttempts(&own)
	return own.Failing
}

// checkFailing names the work that keeps failing, and adds no check if there is none. Asking the other processes for their failures is
// a write. It does not wait for their reports, because checkFiles has done so.
func (a Admin) checkFailing(ctx context.Context, r *Report, write bool) {
	counts, err := a.countFailingNow(ctx, write)
	if err != nil {
		r.add("failing", Skip, "%v", err)
		return
	}
	var names []string
	for _, name := range slices.Sorted(maps.Keys(counts)) {
		names = append(names, fmt.Sprintf("%s (%d)", name, counts[name]))
	}
	if len(names) > namedFailures {
		names = append(names[:namedFailures], fmt.Sprintf("and %d more", len(names)-namedFailures))
	}
	if len(names) > 0 {
		r.add("failing", Warn, `work keeps failing: %s; "problems" shows why`, strings.Join(names, ", "))
	}
}

func (a Admin) countFailingNow(ctx context.Context, askOthers bool) (map[string]int, error) {
	reported := a.ownFailures()
	if askOthers {
		all, _, err := a.rt.watcher.Collect(ctx)
		if err != nil {
			return nil, err
		}
		for _, report := range all {
			reported = append(reported, report.Failing...)
		}
	}
	now, err := a.rt.store.Now(ctx)
	if err != nil {
		return nil, err
	}
	return a.countFailing(ctx, now, failingWindow, reported)
}
