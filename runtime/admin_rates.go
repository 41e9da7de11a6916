package runtime

import (
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/runtime/internal/reports"
	"github.com/lockstep-go/lockstep/runtime/internal/tasks"
)

// Rate is how often something happened during the last hour, and how long it took.
type Rate struct {
	PerSecond float64       `json:"per_second"` // during the last ten seconds
	Minutes   []float64     `json:"minutes"`    // per second in each of 60 minutes, the current one last
	Count     int64         `json:"count"`
	Rejected  int64         `json:"rejected"`
	Failed    int64         `json:"failed"`
	P95       time.Duration `json:"p95_ns"` // estimated from a histogram
	P99       time.Duration `json:"p99_ns"`
	Latest    time.Duration `json:"latest_ns,omitzero"` // the median of the last five durations in each running process
}

// Rates are the sums of all processes. They lack what a process that was killed did after its last report.
type Rates struct {
	Since    time.Time       `json:"since"`          // when the first of Rate.Minutes began
	Accepted Rate            `json:"accepted"`       // messages that entered a mailbox
	Turns    Rate            `json:"turns"`          // attempts that ended; their durations include the commit
	Effects  Rate            `json:"effects"`        // attempts that started
	Updates  Rate            `json:"updates"`        // writes of new HTML to a page; durations begin when the process learns of the commit
	Types    map[string]Rate `json:"types"`          // Turns by actor type
	Queues   map[string]Rate `json:"queues"`         // Effects by queue; an effect without limits is in a queue of its own name
	Jobs     map[string]Rate `json:"jobs,omitempty"` // attempts that ended, by the name of the job
	Forms    map[string]Rate `json:"forms"`          // submits by form, with its name as in ProblemFailingForm; Rejected are those with a status of 4xx
	Load     Load            `json:"load"`
	Missing  int             `json:"missing"` // live processes whose report has not arrived

	ActorTurns Rate `json:"actor_turns"` // Turns without those that start jobs, and without the runtime's own
}

// Load is what one process, or all of them, are doing now.
type Load struct {
	Turns   Workers            `json:"turns"`
	Effects Workers            `json:"effects"` // the sum of Queues
	Queues  map[string]Workers `json:"queues"`
	Actors  map[string]int     `json:"actors"` // in memory, by type
	Pages   int                `json:"pages"`  // that are connected
}

// AllActors returns the sum of Actors.
func (l Load) AllActors() (sum int) {
	for _, n := range l.Actors {
		sum += n
	}
	return sum
}

// Workers counts the workers of one kind.
type Workers struct {
	Busy  int `json:"busy"`
	Limit int `json:"limit"`
}

func (w Workers) plus(more reports.Workers) Workers {
	return Workers{w.Busy + more.Busy, w.Limit + more.Limit}
}

// loadOf adds the loads in the reports that are current.
func loadOf(all ...reports.Report) Load {
	sum := Load{Queues: map[string]Workers{}, Actors: map[string]int{}}
	for _, r := range all {
		if r.Load == nil {
			continue
		}
		sum.Turns = sum.Turns.plus(r.Load.Turns)
		sum.Pages += r.Load.Pages
		for queue, w := range r.Load.Queues {
			sum.Queues[queue], sum.Effects = sum.Queues[queue].plus(w), sum.Effects.plus(w)
		}
		for typ, n := range r.Load.Actors {
			sum.Actors[typ] += n
		}
	}
	return sum
}

// Rates returns what all processes did during the last hour, and their load. It asks the policy about "show runtime".
//
// Processes count in memory, and report only while an operator looks. A call makes them report for the next 20 to 30 seconds. So the first call lacks
// the other processes, unless its context is from WaitForReports.
//
// A process reports only while Run is running. One that stops stores its rates of the last hour, and one that is killed loses those since its last report.
func (a Admin) Rates(ctx context.Context) (Rates, error) {
	if err := a.may(ctx, "show", "runtime", ""); err != nil {
		return Rates{}, err
	}
	all, missing, err := a.collect(ctx)
	if err != nil {
		return Rates{}, err
	}
	return ratesOf(all, len(missing)), nil
}

func ratesOf(all []reports.Report, missing int) Rates {
	h := lastHourOf(all)
	types := h.byName(rates.Turns)
	maps.DeleteFunc(types, func(name string, _ Rate) bool { return strings.HasPrefix(name, "lockstep:") }) // the runtime's own actors
	return Rates{
		Since:    h.now.Truncate(time.Minute).Add(-(rates.Minutes - 1) * time.Minute),
		Accepted: h.total(rates.Accepted), Turns: h.total(rates.Turns), Effects: h.total(rates.Effects), Updates: h.updates(),
		Types: types, Queues: h.byName(rates.Effects), Jobs: h.byName(rates.Jobs), Forms: h.byName(rates.Submits),
		Load: loadOf(all...), Missing: missing,
		ActorTurns: h.rate(rates.Sum(h.now, h.series, isActorTurn)),
	}
}

// isActorTurn reports whether a counter has the turns of an application's actor type. The name of such a type cannot have a colon.
func isActorTurn(k rates.Key) bool { return k.Kind == rates.Turns && !strings.Contains(k.Name, ":") }

// Loads returns the load of each process whose report has arrived (see Rates), by its id. It asks the policy about "list process".
func (a Admin) Loads(ctx context.Context) (map[string]Load, error) {
	if err := a.may(ctx, "list", "process", ""); err != nil {
		return nil, err
	}
	all, _, err := a.collect(ctx)
	loads := map[string]Load{}
	for _, r := range all {
		if r.Load != nil {
			loads[r.Process] = loadOf(r)
		}
	}
	return loads, err
}

// maxOpenPages is about how many actors one call of OpenPages can ask.
const maxOpenPages = 100

// OpenPages returns how many pages show each of up to 100 actors, in the processes whose answer has arrived (see Rates). It asks the policy about
// "list connection".
func (a Admin) OpenPages(ctx context.Context, of ...actors.Address) ([]int, error) {
	if err := a.may(ctx, "list", "connection", ""); err != nil || len(of) == 0 {
		return nil, err
	}
	if len(of) > maxOpenPages {
		return nil, &OutOfRange{"number of actors", fmt.Sprint(len(of)), fmt.Sprintf("at most %d", maxOpenPages)}
	}
	q := pagereport.Question{Count: slices.Clone(of)}
	all, _, err := a.collect(ctx, q)
	if err != nil {
		return nil, err
	}
	counts, key := make([]int, len(of)), reports.KeyOf(q)
	for _, r := range all {
		for _, answer := range r.Answers[key] {
			for i := range min(len(counts), len(answer.Counts)) {
				counts[i] += answer.Counts[i]
			}
		}
	}
	return counts, nil
}

type waitForReportsKey struct{}

// reportWait is enough for a process without a Bus to find out that it is watched, and to report.
const reportWait = 8 * time.Second

// WaitForReports returns a context with which the methods of Admin wait until all live processes have reported, for at most eight seconds. It is for
// programs that ask once. See Admin.Rates.
func WaitForReports(ctx context.Context) context.Context {
	return context.WithValue(ctx, waitForReportsKey{}, true)
}

func waitsForReports(ctx context.Context) bool { return ctx.Value(waitForReportsKey{}) != nil }

// collect returns the reports of all processes, and the ids of the live processes that are missing.
func (a Admin) collect(ctx context.Context, questions ...pagereport.Question) (all []reports.Report, missing []string, err error) {
	err = awaitReports(ctx, func() (bool, error) {
		all, missing, err = a.rt.watcher.Collect(ctx, questions...)
		return len(missing) == 0, err
	})
	return all, missing, err
}

// awaitReports calls read. If ctx is from WaitForReports, it repeats that until the result is complete or the time is over.
func awaitReports(ctx context.Context, read func() (complete bool, err error)) error {
	for began := time.Now(); ctx.Err() == nil; tasks.Sleep(ctx, reports.ReuseFor) {
		if complete, err := read(); complete || err != nil || !waitsForReports(ctx) || time.Since(began) >= reportWait {
			return err
		}
	}
	return ctx.Err()
}

// lastHour has the series of all processes.
type lastHour struct {
	now    time.Time
	series []rates.Series
}

func lastHourOf(all []reports.Report) lastHour {
	h := lastHour{now: time.Now()}
	for _, r := range all {
		h.series = append(h.series, r.Rates...)
	}
	return h
}

func (h lastHour) total(kind rates.Kind) Rate {
	return h.rate(rates.Sum(h.now, h.series, func(k rates.Key) bool { return k.Kind == kind }))
}

func (h lastHour) updates() Rate {
	updates, deliveries := h.total(rates.Updates), h.total(rates.Deliveries)
	updates.P95, updates.P99 = deliveries.P95, deliveries.P99
	return updates
}

func (h lastHour) byKey(kind rates.Kind) map[rates.Key]rates.Series {
	sums := map[rates.Key]rates.Series{}
	for _, s := range h.series {
		if _, done := sums[s.Key]; s.Kind == kind && !done {
			sums[s.Key] = rates.Sum(h.now, h.series, func(k rates.Key) bool { return k == s.Key })
		}
	}
	return sums
}

func (h lastHour) byName(kind rates.Kind) map[string]Rate {
	named := map[string]Rate{}
	for key, sum := range h.byKey(kind) {
		named[key.Name] = h.rate(sum)
	}
	return named
}

// rate converts a result of rates.Sum.
func (h lastHour) rate(s rates.Series) Rate {
	r := Rate{PerSecond: s.PerSecond(), Count: s.Count(), Rejected: s.Rejected, Failed: s.Failed, P95: s.Quantile(0.95), P99: s.Quantile(0.99)}
	r.Latest = s.LatestMedian()
	for _, n := range slices.Backward(s.Minutes[1:]) {
		r.Minutes = append(r.Minutes, float64(n)/60)
	}
	current := r.PerSecond // the first seconds of a minute are too few for an average
	if seconds := h.now.Second(); seconds >= 10 {
		current = float64(s.Minutes[0]) / float64(seconds)
	}
	r.Minutes = append(r.Minutes, current)
	return r
}
