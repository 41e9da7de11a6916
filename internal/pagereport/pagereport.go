// Package pagereport has what a hub reports to its runtime about open pages, so that neither imports the other.
//
// Questions and answers travel between processes as JSON. They contain durations and no times, because the clocks of processes may differ.
package pagereport

import (
	"cmp"
	"context"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/rates"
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

// The causes, in the order of the steps that a commit takes to a page.
const (
	Disconnected Cause = "disconnected"
	Refused      Cause = "refused"       // a subscription was refused or ended
	Suspended    Cause = "suspended"     // the page follows nothing, as in a hidden tab
	NotNotified  Cause = "not_notified"  // the process does not know about the commit
	Unreadable   Cause = "unreadable"    // the state could not be read
	RenderFailed Cause = "render_failed" // a component returned an error or panicked
	Rendering    Cause = "rendering"     // a read, a policy or a component takes long
	NotReading   Cause = "not_reading"   // the browser does not read from its socket
	Unanswered   Cause = "unanswered"    // the browser has not answered a ping
	Current      Cause = "current"       // the page is not stale
)

// Connection describes the connection of a page.
type Connection struct {
	ID        string        `json:"id"`                // of the page; it stays the same when the page reconnects
	Process   string        `json:"process,omitempty"` // id in the registry
	Host      string        `json:"host,omitempty"`    // of the process
	Route     string        `json:"route"`             // "" if the page has not subscribed, or its router has no patterns
	User      string        `json:"user,omitempty"`    // principal
	Transport string        `json:"transport"`         // "socket" or "poll"
	Age       time.Duration `json:"age_ns"`            // of the connection
	Unsent    int           `json:"unsent,omitempty"`  // bytes
	Cause     Cause         `json:"cause"`
	For       time.Duration `json:"for_ns,omitempty"` // how long the cause has existed; 0 if that is not known
}

// Grace is how long a step may take before the page counts as behind.
const Grace = time.Second

// Behind reports whether the page is connected and something keeps updates from it.
func (c Connection) Behind() bool {
	switch c.Cause {
	case Current, Suspended, Disconnected:
		return false
	case Unanswered:
		return c.For >= Grace
	}
	return true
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
	Serial  uint32         `json:"serial"`  // random for each connection
	Session actors.Revoked `json:"session"` // the digests that revoke the page's session; zero for a stranger

	// Actor is the one that the cause is about, or any actor of the page if the cause is about all of them.
	Actor     actors.Address `json:"actor,omitzero"`
	Actors    int            `json:"actors,omitempty"`    // that the page follows
	Rendered  int64          `json:"rendered,omitempty"`  // the newest revision of Actor that the hub has processed for the page
	Committed int64          `json:"committed,omitempty"` // the newest revision of Actor

	Component string        `json:"component,omitempty"` // that failed or was refused
	Reason    string        `json:"reason,omitempty"`    // why the hub closed or refused, or the Go type of an error
	Next      time.Duration `json:"next_ns,omitempty"`   // until the hub tries again or closes the socket; negative if it never does
}
