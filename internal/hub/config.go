package hub

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/topic"
	"github.com/lockstep-go/lockstep/internal/origin"
	"github.com/lockstep-go/lockstep/internal/pagereport"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// Source is the runtime as the hub uses it. *runtime.Runtime implements it.
type Source interface {
	topic.Source

	// MaySubscribe and MayQuery ask the policies. ctx is the viewer's.
	MaySubscribe(ctx context.Context, r actors.Request) error
	MayQuery(ctx context.Context, r actors.Request) error
	// Follow calls notify for every broadcast that this process learns of, until stop is called. Those of this process arrive in order
	// for each actor. Hints of other processes may be late, repeated or wrong; they have no names, and Previous equals Revision. notify
	// returns quickly.
	Follow(notify func(untyped.Broadcast)) (stop func())

	// Revoke stores a revocation for every hub that uses the database. Hubs of this process are notified before it returns.
	Revoke(ctx context.Context, r actors.Revocation) error
	// Revocations returns some of those after a position, in order and without gaps, and the newest position.
	Revocations(ctx context.Context, after int64) (list []untyped.Revoked, newest int64, err error)
	// FollowRevocations calls notify for each revocation of this process, and with a zero value if another process may have made one.
	FollowRevocations(notify func(untyped.Revoked)) (stop func())
	// FollowIdentity calls changed after each change of the rows of a principal or a session, until stop is called.
	FollowIdentity(principal, session string, changed func()) (stop func())

	// QueryMayLackWrite reports whether this process has written since the last result of a live query was read.
	QueryMayLackWrite(a actors.Address) bool
	// ReportPages shows the pages of a hub to operators.
	ReportPages(hub pagereport.Hub)
}

// Config configures a Hub. A duration of zero is the default, a negative one turns the feature off.
type Config struct {
	Source   Source        // required
	Renderer wire.Renderer // required
	Sealer   *wire.Sealer  // required

	// Build names the running code. A page that was rendered by another build gets all HTML when it subscribes.
	Build string
	// Identify returns who a request belongs to. Nil: all visitors are strangers.
	Identify func(*http.Request) realtime.Identity
	// UserTag returns what a page that was rendered for a principal has in data-ls-user. Nil: pages are not told their user.
	UserTag func(principal string) string
	// Address returns the network address of a visitor, to limit the connections of strangers. Nil: ClientAddress.
	Address func(*http.Request) string
	// ViewerContext returns the context that policies and per-viewer components get for the life of a connection, from the request that
	// opened it. Nil: the context of the request. The hub detaches it from the end of the request.
	ViewerContext func(*http.Request) context.Context
	// Detach copies values of the context that are reused after the handler has returned, such as a router's parameters. Nil: none.
	Detach func(context.Context) context.Context
	// Subscribe wraps the policies, the first one outermost.
	Subscribe []realtime.Middleware
	// Presence records which viewers are at a place. Nil: there are no places.
	Presence Presence
	// Origins are the public origins of the application's pages (https://shop.example), if they differ from the Host that requests have.
	Origins []string
	// Logger gets refusals and failures, never tokens, ids, arguments or HTML. After three equal lines it gets one every ten
	// seconds, with the number of the others. Nil: slog.Default.
	Logger *slog.Logger
	// Metrics gets figures. Nil: they are discarded.
	Metrics realtime.Metrics

	// DisableCompression sends all HTML uncompressed. Otherwise a WebSocket gets the HTML that viewers share compressed.
	DisableCompression bool
	// DisableDifferences sends each changed component, or item of a list, whole. Set both fields if the length of an update must not
	// depend on whether two texts in the HTML are alike.
	DisableDifferences bool

	Heartbeat  time.Duration // between pings, 15 s
	WriteStall time.Duration // a page that reads nothing for so long is disconnected, 10 s
	Recheck    time.Duration // between checks of the policies, 30 s
	Compare    time.Duration // between comparisons with the database, 1 s
	Renew      time.Duration // within which a socket is replaced, so that the middleware sees the viewer again, 30 s; 30 min for a public page

	MaxConns     int // open connections, 50,000
	MaxConnsEach int // open connections of one principal, one session, or one address of strangers, 200
	MaxScopes    int // objects on one page, 1,000
	MaxTargets   int // components on one page, 10,000
	MaxPending   int // bytes of HTML that may wait for one page, 16 MiB
	Resyncs      int // pages that are answered at the same time, 16
}

// New returns a hub. It serves when Run is called. If the configuration has mistakes, the error names all of them.
func New(c Config) (*Hub, error) {
	var mistakes []error
	for name, missing := range map[string]bool{"Source": c.Source == nil, "Renderer": c.Renderer == nil, "Sealer": c.Sealer == nil} {
		if missing {
			mistakes = append(mistakes, fmt.Errorf("hub: Config.%s is missing", name))
		}
	}
	for i, m := range c.Subscribe {
		if m == nil {
			mistakes = append(mistakes, fmt.Errorf("hub: Config.Subscribe[%d] is nil", i))
		}
	}
	for name, limit := range map[string]int{
		"MaxConns": c.MaxConns, "MaxConnsEach": c.MaxConnsEach, "MaxScopes": c.MaxScopes,
		"MaxTargets": c.MaxTargets, "MaxPending": c.MaxPending, "Resyncs": c.Resyncs,
	} {
		if limit < 0 {
			mistakes = append(mistakes, fmt.Errorf("hub: Config.%s is %d, must not be negative", name, limit))
		}
	}
	origins, err := origin.ParseSet("hub: Config.Origins", c.Origins)
	if err := errors.Join(append(mistakes, err)...); err != nil {
		return nil, err
	}
	c.Heartbeat = cmp.Or(c.Heartbeat, 15*time.Second)
	c.WriteStall = cmp.Or(c.WriteStall, 10*time.Second)
	c.Recheck = cmp.Or(c.Recheck, 30*time.Second)
	c.Compare = cmp.Or(c.Compare, time.Second)
	c.MaxConns = cmp.Or(c.MaxConns, 50_000)
	c.MaxConnsEach = cmp.Or(c.MaxConnsEach, 200)
	c.MaxScopes = cmp.Or(c.MaxScopes, wire.MaxScopes)
	c.MaxTargets = cmp.Or(c.MaxTargets, 10*wire.MaxTargets)
	c.MaxPending = cmp.Or(c.MaxPending, 16<<20)
	c.Resyncs = cmp.Or(c.Resyncs, 16)
	c.Logger = slog.New(&limitedLog{Handler: cmp.Or(c.Logger, slog.Default()).Handler()})
	if c.Metrics == nil {
		c.Metrics = noMetrics{}
	}
	if c.Identify == nil {
		c.Identify = func(*http.Request) realtime.Identity { return realtime.Identity{} }
	}
	if c.Address == nil {
		c.Address = realtime.ClientAddress
	}
	if c.ViewerContext == nil {
		c.ViewerContext = (*http.Request).Context
	}
	if c.Detach == nil {
		c.Detach = func(ctx context.Context) context.Context { return ctx }
	}
	return newHub(c, origins), nil
}

// noMetrics discards all figures.
type noMetrics struct{}

func (noMetrics) Gauge(string, int)                          {}
func (noMetrics) Count(string, string, int)                  {}
func (noMetrics) Render(string, string, time.Duration, bool) {}
