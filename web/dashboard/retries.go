package dashboard

import (
	"cmp"
	"context"
	"fmt"
	"net/http"
	"strconv"
	"time"

	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/runtime"
)

func init() {
	addAction(action[bulkRetryForm]{
		path: "/dead-letters/retry", label: "Start the retry", params: parseBulkRetry, access: needs[bulkRetryForm]("retry_many", "dead_letter"),
		back:    func(f bulkRetryForm) string { return withQuery("/dead-letters", "q", f.q) },
		confirm: confirmBulkRetry, run: startBulkRetry,
	})
	addPage(page[string, runtime.BulkRetry]{
		name: "retry", path: "/dead-letters/retries/{id}", params: idParam, access: needs[string]("list", "dead_letter"),
		read: readBulkRetry, show: bulkRetryPage,
	})
	addAction(action[string]{
		path: "/dead-letters/retries/{id}/stop", label: "Stop the retry", params: idParam, access: needsForID("stop", "retry"),
		back: bulkRetryPath, run: stopBulkRetry,
	})
}

func bulkRetryPath(id string) string { return "/dead-letters/retries/" + segment(id) }

// bulkRetryForm is the confirmation of a retry of many.
type bulkRetryForm struct {
	q           string
	first, rate string
	// The time of the dry run and its newest letter. With them, the filter selects what the operator has confirmed (O8).
	at, through string
}

func parseBulkRetry(r *http.Request) (bulkRetryForm, error) {
	list, err := lettersSyntax.listParams(r)
	return bulkRetryForm{
		q: list.Q, first: cmp.Or(r.PostFormValue("first"), "10"), rate: cmp.Or(r.PostFormValue("rate"), "50"),
		at: r.PostFormValue("at"), through: r.PostFormValue("through"),
	}, err
}

func confirmBulkRetry(ctx context.Context, s source, f bulkRetryForm) (confirmation, error) {
	p, err := s.admin.PreviewRetry(ctx, letterSelection(f.q, s.Now))
	f.at, f.through = s.Now.Format(time.RFC3339Nano), p.Through
	question := fmt.Sprintf("Retry %s %s?", number(p.Matching)+textIf(p.More, " or more"), plural(p.Matching, "message", "messages"))
	return confirmation{question: question, body: bulkRetryFields(s.view, f, p)}, err
}

func startBulkRetry(ctx context.Context, s source, f bulkRetryForm) (outcome, error) {
	at, err := time.Parse(time.RFC3339Nano, f.at)
	if err != nil || f.through == "" {
		return outcome{}, badRequest("Check what the retry would do, and confirm it.")
	}
	first, badFirst := strconv.Atoi(f.first)
	rate, badRate := strconv.Atoi(f.rate)
	if badFirst != nil || badRate != nil {
		return outcome{}, badRequest("Enter whole numbers.")
	}
	if first < 0 || rate < 1 || max(first, rate) > runtime.MaxAdminList {
		return outcome{}, badRequest(fmt.Sprintf("Try 0 to %d messages first, and then 1 to %[1]d each second.", runtime.MaxAdminList))
	}
	r, err := s.admin.StartRetry(ctx, runtime.RetryPlan{
		DeadLetterSelection: letterSelection(f.q, at), Through: f.through, First: cmp.Or(first, -1), PerSecond: rate,
	})
	return outcome{text: "The retry has started. It continues if you close this page.", next: bulkRetryPath(r.ID)}, err
}

func readBulkRetry(ctx context.Context, s source, id string) (runtime.BulkRetry, error) {
	r, found, err := s.admin.BulkRetry(ctx, id)
	if err == nil && !found {
		err = livequery.ErrNotFound
	}
	return r, err
}

func stopBulkRetry(ctx context.Context, s source, id string) (outcome, error) {
	found, err := s.admin.StopRetry(ctx, id)
	if !found {
		return outcome{text: "That retry does not exist.", next: "/dead-letters"}, err
	}
	return outcome{text: "No more messages are retried."}, err
}

// bulkRetryState describes the status of a retry in a few words, and says what follows from it.
func bulkRetryState(r runtime.BulkRetry) (shape shapeKind, state, explanation string) {
	switch r.Status {
	case runtime.BulkWaiting:
		return shapeWaiting, "Starting", "The retry waits for a process that runs actors."
	case runtime.BulkTrying:
		return shapeRunning, "Trying the first " + number(min(r.First, r.Total)), "The others follow when these have succeeded. A paused actor delays that."
	case runtime.BulkRunning:
		left := time.Duration((r.Total-r.Retried-r.Skipped)/r.PerSecond+1) * time.Second
		return shapeRunning, "Running", fmt.Sprintf("At %s a second, about %s are left.", number(r.PerSecond), duration(left))
	case runtime.BulkStopped:
		return shapeRejected, "Stopped by an operator", "Messages that were already retried still run. The others stay dead letters."
	case runtime.BulkFailedAgain:
		return shapeFailed, "Stopped by a new failure", "The cause may not be fixed. Messages that were not retried stay dead letters."
	case runtime.BulkRejected:
		return shapeWarning, "Stopped by a rejection", "An actor rejected one of the first messages. Messages that were not retried stay dead letters."
	case runtime.BulkOverloaded:
		return shapeWarning, "Stopped by full mailboxes", "Start another retry when the actors have caught up."
	}
	return shapeDone, "Done", "The retried messages are in their mailboxes, or have already run."
}
