package runtime

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/runtime/internal/telemetry"
)

const (
	// answerBound is how long the database may take to tell the time. A read of the dashboard has five seconds.
	answerBound = 3 * time.Second
	// writeBound is how long writes may fail for a reason that usually passes, such as a lock.
	writeBound = 4 * time.Second
)

// Outage returns the problem of a database that does not answer this process, takes none of its writes, or whose commits wait for a synchronous
// standby, or nil. It writes nothing, and takes at most three seconds. It asks the policy about "show runtime".
func (a Admin) Outage(ctx context.Context) (*Problem, error) {
	if err := a.may(ctx, "show", "runtime", ""); err != nil {
		return nil, err
	}
	limited, cancel := context.WithTimeout(ctx, answerBound)
	defer cancel()
	probed := make(chan bool, 1)
	go func() { probed <- a.rt.standby != nil && a.rt.standby.AwaitsStandby(limited) }() // at once, because reading the clock can take all the time
	_, err := a.rt.store.Now(limited)
	timedOut := limited.Err() != nil
	awaitsStandby := <-probed
	if ctx.Err() != nil {
		return nil, ctx.Err()
	}
	writes, failing := a.failingWrites()
	var p Problem
	switch {
	case err != nil:
		if timedOut {
			err = fmt.Errorf("no answer within %s: %w", answerBound, err)
		}
		writes.Failure = telemetry.FailureOf(err)
		p = Problem{Kind: ProblemDatabaseDown, Text: "The database does not answer."}
	case failing, awaitsStandby:
		p = Problem{Kind: ProblemDatabaseRefuses, Text: "The database takes no writes."}
	default:
		return nil, nil
	}
	p.Severity, p.Since, p.source = Fail, writes.First, &errorSource{text: writes.Failure.Text}
	cause := causeOfOutage(writes.Failure.Text)
	if awaitsStandby {
		cause = "Commits wait for the synchronous standby, which is down, cannot be reached or is far behind. "
	}
	p.Detail = cause + "Messages are not accepted or handled meanwhile."
	if !p.Since.IsZero() {
		p.Detail += " The first write of this process failed at " + human.Clock(p.Since, time.Now()) + "."
	}
	return &p, nil
}

// failingWrites returns the oldest streak of failed writes that is no mere hiccup.
func (a Admin) failingWrites() (oldest telemetry.Streak, found bool) {
	for _, s := range a.rt.emit.Streaks() {
		if isWrite(s) && (s.Refused || s.Last.Sub(s.First) >= writeBound) && (!found || s.First.Before(oldest.First)) {
			oldest, found = s, true
		}
	}
	return oldest, found
}

func isWrite(s telemetry.Streak) bool {
	return s.Part == telemetry.FlushPart || s.Part == telemetry.HeartbeatPart
}

// outageCauses translates the errors of the databases and the operating system into sentences without hosts, paths and names of accounts.
var outageCauses = []struct {
	sentence string
	signs    []string
}{
	{"Its disk is full.", []string{"disk is full", "no space left", "disk full", "' is full", "sqlstate 53100", "quota exceeded"}},
	{"It is read-only.", []string{"read-only", "readonly", "read only"}},
	{"Its file cannot be read or written.", []string{"disk i/o error", "unable to open database file"}},
	{"Another transaction holds a lock.", []string{"database is locked", "lock wait timeout", "lock timeout"}},
	{"It refuses connections.", []string{"connection refused", "too many connections", "too many clients"}},
	{"It is starting or shutting down.", []string{"starting up", "shutting down", "shutdown in progress", "administrator command"}},
	{"It does not accept the account.", []string{"authentication failed", "access denied"}},
	{"The connection was lost.", []string{"connection reset", "broken pipe", "bad connection", "invalid connection", "unexpected eof", "conn closed"}},
	{"It is overloaded or cannot be reached, or all connections of the pool are in use.", []string{"no answer within", "deadline exceeded", "timeout"}},
}

// causeOfOutage returns a sentence and a space, or "".
func causeOfOutage(errorText string) string {
	errorText = strings.ToLower(errorText)
	for _, cause := range outageCauses {
		if slices.ContainsFunc(cause.signs, func(sign string) bool { return strings.Contains(errorText, sign) }) {
			return cause.sentence + " "
		}
	}
	return ""
}
