// Package pagereport has what a hub reports to its runtime about open pages, so that neither imports the other.
//
// Questions and answers travel between processes as JSON. They contain durations and no times, because the clocks of processes may differ.
package pagereport

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/rates"
	"github.com/lockstep-go/lockstep/internal/untyped"
)

// Hub is a hub of live pages. Its methods can be called concurrently, and never wait for policies or components.
type Hub interface {
	// Activity returns the number of open pages and the hub's rates. Its cost does not depend on the number of pages.
	Activity() (pages int, series []rates.Series)
	// Answer answers a question about the pages.
	Answer(ctx context.Context, q Question) Answer
}

// Question is what an operator wants from the hubs. One of its fields is set.
type Question struct {
	List      *Filter          `json:"list,omitempty"`
	Count     []actors.Address `json:"count,omitempty"`   // the pages that show each of these actors
	Explain   string           `json:"explain,omitempty"` // id of a page
	Reconnect *Reconnect       `json:"reconnect,omitempty"`
}

// Reconnect asks for one connection of a page to be closed. Later connections of the page stay, so the question can be repeated.
type Reconnect struct {
	Page   string `json:"page"`
	Serial uint32 `json:"serial"` // Detail.Serial
}

// Filter selects pages. A field that is zero selects all.
type Filter struct {
	Route string         `json:"route,omitempty"` // pattern, such as /orders/{id}
	User  string         `json:"user,omitempty"`  // principal; also selects pages that were disconnected in the last five minutes
	Actor actors.Address `json:"actor,omitzero"`  // that the page shows
}

// MaxConnections is how many connections an answer lists.
const MaxConnections = 200

// Answer is the answer of one hub.
type Answer struct {
	// For List.
	Routes      map[string]Route `json:"routes,omitempty"`      // of all pages, whatever the filter is
	Matches     int              `json:"matches,omitempty"`     // of the filter
	Connections []Connection     `json:"connections,omitempty"` // the first matches in the order of Compare

	Counts []int   `json:"counts,omitempty"` // for Count
	Detail *Detail `json:"detail,omitempty"` // for Explain; nil if the hub does not know the page
}

// Route counts the pages of one route.
type Route struct {
	Open   int `json:"open"`
	Behind int `json:"behind,omitempty"`
}

// Cause is why a page does not show the newest commit.
type Cause string

// The causes. Package runtime documents them as PageState.
const (
	Disconnected Cause = "disconnected"
	Refused      Cause = "refused"
	Suspended    Cause = "suspended"
	NotNotified  Cause = "not_notified"
	Unreadable   Cause = "unreadable"
	RenderFailed Cause = "render_failed"
	Rendering    Cause = "rendering"
	NotReading   Cause = "not_reading"
	Unanswered   Cause = "unanswered"
	Current      Cause = "current"
)

// causes are in the order of the steps that a commit takes to a page.
var causes = []Cause{Disconnected, Refused, Suspended, NotNotified, Unreadable, RenderFailed, Rendering, NotReading, Unanswered, Current, ""}

const (
	// grace is how long a step may take before the page counts as behind.
	grace = time.Second
	// Never is the Next of something that does not happen. So is any other negative duration.
	Never time.Duration = -1
)

// Finding is a step that has not happened. The zero value is none.
type Finding struct {
	Cause     Cause         `json:"cause"`
	For       time.Duration `json:"for_ns,omitempty"`    // how long the cause has existed; 0 if that is not known
	Next      time.Duration `json:"next_ns,omitempty"`   // until the hub tries again or closes the socket
	Component string        `json:"component,omitempty"` // that failed
	Reason    string        `json:"reason,omitempty"`    // why the hub closed or refused, the kind of an error, or a table that is not counted
}

// Behind reports whether a step has failed or takes long.
func (f Finding) Behind() bool {
	switch f.Cause {
	case "", Current, Suspended, Disconnected:
		return false
	case Rendering, NotReading, Unanswered:
		return f.For >= grace
	}
	return true
}

// Precedes reports whether f is the better explanation: only f is behind, or it is of an earlier step, or it is older.
func (f Finding) Precedes(other Finding) bool {
	if f.Behind() != other.Behind() {
		return f.Behind()
	}
	return cmp.Or(slices.Index(causes, f.Cause)-slices.Index(causes, other.Cause), cmp.Compare(other.For, f.For)) < 0
}

// ErrorKind returns the Go type of the innermost error, or "panic". The text of an error may contain anything, so findings have only its kind.
func ErrorKind(err error) string {
	if _, ok := errors.AsType[*actors.Panicked](err); ok {
		return "panic"
	}
	for errors.Unwrap(err) != nil {
		err = errors.Unwrap(err)
	}
	return fmt.Sprintf("%T", err)
}

// Connection describes the connection of a page. Package runtime documents the fields.
type Connection struct {
	ID        string        `json:"id"`
	Process   string        `json:"-"`
	Host      string        `json:"-"`
	Route     string        `json:"route"`
	User      string        `json:"user,omitempty"`
	Transport string        `json:"transport"`
	Age       time.Duration `json:"age_ns"` // since it was opened, also if it has ended
	Unsent    int           `json:"unsent,omitempty"`
	Finding
}

// Compare orders connections: first those that have been behind for longest, then the others by id.
func Compare(a, b Connection) int {
	behind := func(c Connection) time.Duration {
		if c.Behind() {
			return c.For
		}
		return -1
	}
	return cmp.Or(cmp.Compare(behind(b), behind(a)), cmp.Compare(a.ID, b.ID))
}

// Detail is all that a hub knows about why a page is stale.
type Detail struct {
	Connection
	Serial  uint32          `json:"serial"`  // random for each connection; 0 if it has ended
	Session untyped.Revoked `json:"session"` // the digests that revoke the page's session; zero for a stranger

	// Actor is the one that the cause is about, or any actor of the page if the cause is about all of them.
	Actor     actors.Address `json:"actor,omitzero"`
	Actors    int            `json:"actors,omitempty"`    // that the page follows
	Sent      int64          `json:"sent,omitempty"`      // the last revision of Actor that changed the page
	Committed int64          `json:"committed,omitempty"` // the newest revision of Actor
}

// Consider makes a finding about an actor the cause if it precedes the present one. The actor is zero if the finding is about the whole page.
func (d *Detail) Consider(f Finding, about actors.Address) {
	if f.Precedes(d.Finding) {
		d.Finding, d.Actor = f, about
	}
}
