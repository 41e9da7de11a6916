package realtime

import (
	"context"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// Identity is who a connection belongs to. web.Config.Identify returns it.
type Identity struct {
	Principal string // the user, or "" if nobody has signed in
	Session   string // this sign-in or visit, or ""
	// Expires is when the session ends. The server closes the connection then, and the page reconnects through the application's
	// middleware, which decides again. Zero: after web.Config.Renew.
	Expires time.Time
}

// SubscribeFunc decides whether the viewer in ctx may follow an actor. An error refuses. It is called at every subscribe and every
// re-check.
type SubscribeFunc func(ctx context.Context, r actors.Request) error

// Middleware wraps a SubscribeFunc, in web.Config.Subscribe. Values that it adds to ctx are seen by the policies, and when components are
// rendered for the viewer.
type Middleware func(SubscribeFunc) SubscribeFunc

// Revocation names whose rights were withdrawn, for web.Live.Revoke.
type Revocation = actors.Revocation
