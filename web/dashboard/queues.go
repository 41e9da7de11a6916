package dashboard

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/runtime"
)

func init() {
	addPage(page[queuesParams, queuesData]{
		name: "queues", path: "/queues", public: true, params: parseQueuesParams, access: needs[queuesParams]("list", "queue"),
		publicParams: queuesParams.public, read: readQueues, show: queuesPage,
	})
	addAction(action[queueStop]{
		path: "/queues/{id}/stop", label: "Stop the queue", params: parseQueueStop, confirm: confirmQueueStop, run: stopQueue,
		access: func(f queueStop) Access { return Access{Action: "stop", Resource: "queue", ResourceID: f.name} },
		back:   func(f queueStop) string { return queuePath(f.name) },
	})
	addAction(action[string]{
		path: "/queues/{id}/start", label: "Start the queue", params: idParam, access: needsForID("start", "queue"), back: queuePath,
		run: func(ctx context.Context, s source, name string) (outcome, error) {
			return outcome{text: "Queue " + name + " runs again."}, s.admin.StartQueue(ctx, name)
		},
	})
	addPage(page[givenUpParams, givenUpData]{
		name: "given_up", path: givenUpPath, params: parseGivenUpParams, access: needs[givenUpParams]("list", "effect"),
		inspect: needs[givenUpParams]("inspect", "effect"), read: readGivenUp, show: givenUpPage,
		title: func(givenUpParams) string { return "Effects that were given up" },
	})
	addAction(action[givenUpParams]{
		path: givenUpPath + "/{id}/retry", label: "Retry", params: parseGivenUpParams, access: givenUpParams.mayRetry, back: givenUpParams.back,
		run: retryEffect,
	})
	addAction(action[givenUpParams]{
		path: givenUpPath + "/retry", label: "Retry the effects", params: parseGivenUpParams, access: givenUpParams.mayRetry, back: givenUpParams.back,
		confirm: confirmEffectRetry, run: retryEffects,
	})
}

const givenUpPath = "/queues/given-up"

func queuePath(name string) string { return withQuery("/queues", "name", name) }

type queuesParams struct {
	Name      string `json:"name,omitempty"`
	Partition string `json:"partition,omitempty"` // the first one to show
}

func parseQueuesParams(r *http.Request) (queuesParams, error) {
	return queuesParams{r.FormValue("name"), r.FormValue("partition")}, nil
}

func (p queuesParams) public(admin runtime.Admin) queuesParams {
	return queuesParams{Name: textIf(admin.HasQueue(p.Name), p.Name)}
}

type queuesData struct {
	Queues             []queueRow `json:"queues"`
	runtime.Partitions            // of the selected queue
}

type queueRow struct {
	runtime.Queue
	Starts  runtime.Rate `json:"starts"`
	Workers int          `json:"workers"` // of all processes, or 0 if some have not reported yet
}

func readQueues(ctx context.Context, s source, p queuesParams) (d queuesData, err error) {
	queues, err := s.admin.Queues(ctx)
	if err != nil {
		return d, err
	}
	rates, err := s.admin.Rates(ctx)
	if err != nil {
		return d, err
	}
	for _, q := range queues {
		row := queueRow{Queue: q, Starts: rates.Queues[q.Name]}
		if rates.Missing == 0 {
			row.Workers = rates.Load.Queues[q.Name].Limit
		}
		d.Queues = append(d.Queues, row)
	}
	if !s.Public && slices.ContainsFunc(queues, func(q runtime.Queue) bool { return q.Name == p.Name }) {
		d.Partitions, err = s.admin.Partitions(ctx, p.Name, p.Partition, pageRows)
	}
	return d, err
}

func (d queuesData) facts() []fact {
	var waiting, inProgress, failed int
	for _, q := range d.Queues {
		waiting, inProgress, failed = waiting+q.Waiting, inProgress+q.InProgress, failed+q.Failed
	}
	return []fact{
		{"", capped(waiting), plural(waiting, "effect waits", "effects wait")}, {"", number(inProgress), "in progress"},
		{"", textIf(failed > 0, capped(failed)), "given up"},
	}
}

// concurrency returns how many effects can be in progress, or 0 if that is not known.
func (q queueRow) concurrency() int {
	return min(cmp.Or(q.Total.Concurrency, q.Workers), cmp.Or(q.Workers, q.Total.Concurrency))
}

// limits describes the limits of a queue.
func (q queueRow) limits() string {
	var parts []string
	add := func(l runtime.QueueLimit, scope string) {
		if l.PerSecond > 0 {
			parts = append(parts, fmt.Sprintf("%.6g a second%s", l.PerSecond, scope))
		}
		if l.Concurrency > 0 {
			parts = append(parts, number(l.Concurrency)+" at once"+scope)
		}
	}
	add(q.Total, "")
	add(q.PerPartition, " in each partition")
	return cmp.Or(strings.Join(parts, ", "), "no limits")
}

// backlogState returns the state of a queue or partition of which this many effects can be in progress.
func (v view) backlogState(b runtime.Backlog, concurrency int) (shapeKind, string) {
	switch {
	case !b.StoppedUntil.IsZero():
		return shapePaused, "stopped until " + v.clock(b.StoppedUntil)
	case b.Waiting > 0 && concurrency > 0 && b.InProgress >= concurrency:
		return shapeRunning, "at its limit"
	case b.Waiting+b.InProgress == 0 && b.Delayed > 0:
		return shapeRetrying, "retrying later"
	case b.Waiting > 0 && b.InProgress == 0:
		return shapeWaiting, "waiting"
	}
	return shapeRunning, "running"
}

// queueStop is the confirmation that stops a queue.
type queueStop struct{ name, length, until string }

func parseQueueStop(r *http.Request) (queueStop, error) {
	return queueStop{r.PathValue("id"), cmp.Or(r.PostFormValue("for"), "15m0s"), r.PostFormValue("until")}, nil
}

var stopLengths = []time.Duration{5 * time.Minute, 15 * time.Minute, time.Hour, 4 * time.Hour, 24 * time.Hour}

func confirmQueueStop(_ context.Context, _ source, f queueStop) (confirmation, error) {
	return confirmation{question: "Stop queue " + f.name + "?", body: queueStopFields(f)}, nil
}

func stopQueue(ctx context.Context, s source, f queueStop) (outcome, error) {
	length, err := time.ParseDuration(f.length)
	until := s.Now.Add(length)
	if f.until != "" {
		until, err = time.Parse("2006-01-02T15:04", f.until)
	}
	if err != nil {
		return outcome{}, badRequest("Choose for how long, or enter a time like 2027-01-31T14:00.")
	}
	return outcome{text: "Queue " + f.name + " is stopped."}, s.admin.StopQueue(ctx, f.name, until)
}

// givenUpParams select effects that were given up.
type givenUpParams struct {
	Name    string `json:"name,omitempty"`
	After   string `json:"after,omitempty"`
	ID      string `json:"id,omitempty"`      // of the effect to retry
	Through string `json:"through,omitempty"` // cursor of the last effect whose retry was confirmed (O8)
}

func parseGivenUpParams(r *http.Request) (givenUpParams, error) {
	return givenUpParams{r.FormValue("name"), r.FormValue("after"), r.PathValue("id"), r.PostFormValue("through")}, nil
}

func (p givenUpParams) mayRetry() Access {
	return Access{Action: "retry", Resource: "effect", ResourceID: p.ID}
}
func (p givenUpParams) back() string { return withQuery(givenUpPath, "name", p.Name, "after", p.After) }

type givenUpData struct {
	Effects []runtime.FailedEffect `json:"failed_effects"`
	Next    string                 `json:"next,omitempty"`
}

func readGivenUp(ctx context.Context, s source, p givenUpParams) (d givenUpData, err error) {
	d.Effects, err = s.admin.FailedEffects(ctx, runtime.EffectSelection{Name: p.Name, After: p.After, Limit: pageRows + 1, Details: s.Inspect})
	d.Effects, d.Next = cutPage(d.Effects)
	return d, err
}

func retryEffect(ctx context.Context, s source, p givenUpParams) (outcome, error) {
	r, err := s.admin.RetryEffect(ctx, p.ID)
	return outcome{text: describeRetries([]runtime.Retry{r}, "effect")}, err
}

func confirmEffectRetry(ctx context.Context, s source, p givenUpParams) (confirmation, error) {
	list, err := s.admin.FailedEffects(ctx, runtime.EffectSelection{Name: p.Name, Limit: runtime.MaxAdminList})
	n, counts, through := len(list), map[string]int{}, ""
	for _, e := range list {
		counts[e.Name]++
		through = e.Cursor()
	}
	which := strings.TrimSpace(textIf(n == runtime.MaxAdminList, "the oldest ") + number(n) + " " + p.Name)
	return confirmation{question: "Retry " + which + plural(n, " effect?", " effects?"), body: effectRetryFields(counts, through)}, err
}

func retryEffects(ctx context.Context, s source, p givenUpParams) (outcome, error) {
	if p.Through == "" {
		return outcome{text: "There was nothing to retry."}, nil
	}
	answers, err := s.admin.RetryEffects(ctx, runtime.EffectSelection{Name: p.Name, Through: p.Through, Limit: runtime.MaxAdminList})
	return outcome{text: describeRetries(answers, "effect")}, err
}
