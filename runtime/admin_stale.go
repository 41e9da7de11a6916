package runtime

import (
	"cmp"
	"context"
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/human"
	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// PageExplanation says why a page is stale, or that it is not.
type PageExplanation struct {
	Found      bool       `json:"found"` // otherwise only Cause and Next are set
	Cause      string     `json:"cause"` // one sentence
	Next       string     `json:"next"`  // what happens next, or what to do
	Connection Connection `json:"connection,omitzero"`
	Connected  bool       `json:"connected"`
	HasSession bool       `json:"has_session"` // RevokeSession can name its visitor

	// Actor is the one that the cause is about, or the first of the page. Of a live query it has only the name, as its Type.
	Actor  actors.Address `json:"actor,omitzero"`
	Actors int            `json:"actors"` // and live queries that the page follows
	Steps  []PageStep     `json:"steps,omitempty"`
}

// PageStep is a step that a commit takes to a page.
type PageStep struct {
	Name    string  `json:"name"`
	Verdict Verdict `json:"verdict"` // Pass; for the first that has not happened Warn, or Info if that is normal; Skip for the rest
	Note    string  `json:"note,omitempty"`
}

// ExplainPage follows the newest commits to the page with an id of Pages, in any process, and stops at the first step that has not happened. It
// sends the page a ping. It asks the policy about "list connection". See Rates for when other processes answer.
func (a Admin) ExplainPage(ctx context.Context, id string) (PageExplanation, error) {
	if err := cmp.Or(a.may(ctx, "list", "connection", ""), checkPageFilter("id", id)); err != nil {
		return PageExplanation{}, err
	}
	var d *pagereport.Detail
	var complete bool
	err := awaitReports(ctx, func() (_ bool, err error) {
		d, complete, err = a.findPage(ctx, id)
		awaitsPong := d != nil && d.Cause == pagereport.Unanswered && !d.Behind()
		return complete && !awaitsPong, err
	})
	switch {
	case err != nil:
		return PageExplanation{}, err
	case d == nil && complete:
		return PageExplanation{Cause: "No process knows this page.", Next: "It was closed or has gone to another address, or its process has ended."}, nil
	case d == nil:
		return PageExplanation{Cause: "The other processes have not answered yet.", Next: "That takes a few seconds."}, nil
	}
	e := PageExplanation{
		Found: true, Connection: connectionOf(d.Connection), Connected: d.Serial != 0, HasSession: d.Session != untyped.Revoked{},
		Actor: d.Actor, Actors: d.Actors, Steps: stepsOf(d),
	}
	e.Cause, e.Next = explainCause(d)
	return e, nil
}

// stepOfCause has the name of the step that a cause prevents.
var stepOfCause = map[pagereport.Cause]string{
	pagereport.Disconnected: "Connected", pagereport.Suspended: "Connected",
	pagereport.Refused:     "Allowed",
	pagereport.NotNotified: "Process notified",
	pagereport.Unreadable:  "Rendered", pagereport.RenderFailed: "Rendered", pagereport.Rendering: "Rendered",
	pagereport.NotReading: "Sent to the browser",
	pagereport.Unanswered: "Received",
}

func stepsOf(d *pagereport.Detail) []PageStep {
	var committed, unsent, received string
	if d.Committed > 0 {
		committed = fmt.Sprint("revision ", d.Committed)
	}
	if d.Unsent > 0 {
		unsent = fmt.Sprint(d.Unsent, " bytes wait")
	}
	if d.Transport == "poll" {
		received = "each poll names what the page shows"
	}
	steps := []PageStep{
		{Name: "Connected", Note: fmt.Sprintf("%s, opened %s ago", d.Transport, formatDuration(d.Age))},
		{Name: "Allowed"},
		{Name: "Committed", Note: committed},
		{Name: "Process notified", Note: "on host " + d.Host},
		{Name: "Rendered"},
		{Name: "Sent to the browser", Note: unsent},
		{Name: "Received", Note: received},
	}
	stopped := false
	for i := range steps {
		switch s := &steps[i]; {
		case stopped:
			s.Verdict, s.Note = Skip, ""
		case s.Name != stepOfCause[d.Cause]:
			s.Verdict = Pass
		case d.Behind():
			s.Verdict, stopped = Warn, true
		default:
			s.Verdict, stopped = Info, true
		}
	}
	return steps
}

// explainCause returns the sentences that state a cause and what happens next.
func explainCause(d *pagereport.Detail) (cause, next string) {
	switch c := d.Cause; {
	case c == pagereport.Current && d.Committed > d.Sent:
		return "The page is current.", fmt.Sprintf("Revision %d changed nothing that it shows.", d.Committed)
	case c == pagereport.Current:
		return "The page is current.", "It has every update."
	case c == pagereport.Disconnected:
		return explainDisconnect(d)
	case c == pagereport.Refused:
		return explainRefusal(d)
	case c == pagereport.Suspended:
		return "The page follows nothing.", "It is paused, or has not subscribed yet. It becomes current when it subscribes."
	case c == pagereport.NotNotified && d.Reason != "":
		return fmt.Sprintf("Changes of table %s are not counted.", d.Reason),
			"The query is polled, and the polls are overdue. List the table in livequery.New, and run what \"admin triggers\" prints."
	case c == pagereport.NotNotified:
		return "No hint about the commit has arrived.", announce(d.Next, "The comparison finds it within %s.", "Comparisons are disabled, so the page waits for the next commit.")
	case c == pagereport.Unreadable:
		return fmt.Sprintf("Reading %s failed (%s).", d.Actor.Type, human.ErrorKind(d.Reason)), announce(d.Next, "The next attempt is in %s.", "")
	case c == pagereport.RenderFailed:
		return fmt.Sprintf("Component %s failed (%s).", d.Component, human.ErrorKind(d.Reason)),
			fmt.Sprintf("The next attempt is in %s. The log of %s has the error.", formatDuration(d.Next), d.Host)
	case c == pagereport.Unanswered && !d.Behind():
		return "The browser has not answered yet.", "All updates were sent. The answer to a ping will confirm the last one."
	case c == pagereport.Unanswered:
		return fmt.Sprintf("The browser has not answered for %s.", formatDuration(d.For)),
			"All updates were sent. The device may be asleep or offline. The page becomes current when it returns."
	case !d.Behind():
		return "An update is on its way.", "No step has failed."
	case c == pagereport.Rendering:
		return fmt.Sprintf("An update has been in progress for %s.", formatDuration(d.For)), "A read, a policy or a component is slow, or the process is overloaded."
	case c == pagereport.NotReading:
		return fmt.Sprintf("The browser has read nothing for %s.", formatDuration(d.For)),
			announce(d.Next, "Lockstep closes the socket in %s. The page then reconnects and becomes current.", "The page becomes current when it reads again.")
	}
	return fmt.Sprintf("Its process reports %q.", d.Cause), "That process runs another build."
}

// closedBecause explains the Closed constants of package realtime.
var closedBecause = map[string]string{
	"slow":     "the browser read nothing",
	"pending":  "too much data waited for it",
	"silent":   "the browser answered no heartbeat",
	"flood":    "the browser sent invalid frames",
	"revoked":  "its session was revoked",
	"renewed":  "its session had to be checked again",
	"drained":  "the process is stopping",
	"operator": "an operator asked for that",
}

func explainDisconnect(d *pagereport.Detail) (cause, next string) {
	cause = fmt.Sprintf("The page has been disconnected for %s.", formatDuration(d.For))
	switch {
	case d.Reason != "":
		return cause, fmt.Sprintf("Lockstep closed the connection because %s. The page reconnects by itself.", cmp.Or(closedBecause[d.Reason], d.Reason))
	case d.Transport == "poll":
		return cause, "It polls, and pauses between two polls."
	}
	return cause, "It reconnects by itself, unless it was closed or paused."
}

// explainRefusal explains the reasons of package wire.
func explainRefusal(d *pagereport.Detail) (cause, next string) {
	switch d.Reason {
	case "denied":
		return fmt.Sprintf("The policy has refused %s for %s.", cmp.Or(d.User, "the visitor"), formatDuration(d.For)),
			"This part of the page gets no updates. The policy is asked again when the page is loaded."
	case "limit":
		return "The page shows more than the limits allow.", fmt.Sprintf("The log of %s names the limit.", d.Host)
	case "newer":
		return "A newer build has written the state.", "The page becomes current when it reaches a process of that build."
	case "later":
		return "The process was too busy to answer the page.", "The page subscribes again by itself."
	case "error":
		return fmt.Sprintf("Reading %s failed when the page subscribed.", d.Actor.Type), "The page subscribes again by itself."
	}
	return fmt.Sprintf("The page's token was refused (%s).", d.Reason), "It is too old, or of another session, key or build. The page must be loaded again."
}

// announce returns a sentence about something that happens after a time, or another one if it never does.
func announce(in time.Duration, format, never string) string {
	if in < 0 {
		return never
	}
	return fmt.Sprintf(format, formatDuration(in))
}

// formatDuration returns a duration for a sentence.
func formatDuration(d time.Duration) string {
	switch {
	case d < 10*time.Second:
		return fmt.Sprintf("%.2g s", d.Round(100*time.Millisecond).Seconds())
	case d < 2*time.Minute:
		return fmt.Sprintf("%.0f s", d.Seconds())
	}
	return fmt.Sprintf("%.0f min", d.Minutes())
}
