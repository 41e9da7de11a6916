package hub

import (
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub/outbox"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// During a rolling deploy, a new page that has reached a process of another build reconnects within retryWithin ms, until it is as old as
// searchFor. A load balancer may then choose a process of the page's own build.
const (
	searchFor   = 20 * time.Second
	retryWithin = 2000
)

// closeOutdated closes the connection of a page whose token this build cannot serve, and makes the page load again. difference names
// what this build lacks or has changed.
//
// The reason "stale" would not help: the names of targets depend on type, component and parameters, so the client might not find the scope
// in a fresh copy of the page. The client reloads once for each reason of wire.CloseVersion, when it has no unsaved input.
func (p *page) closeOutdated(t wire.Token, difference string) {
	isRolling := t.Issued.After(p.hub.started) // the other build has served a page while this one was running
	if isRolling && time.Since(t.Issued) < searchFor {
		p.reconnect(realtime.ClosedVersion, retryWithin)
		return
	}
	// A reload during a rolling deploy can reach the old build again. That page gets another reason, so it can reload too.
	version := wire.Version(actors.Stamp{}, fmt.Sprintln(p.hub.cfg.Build, t.Actor.Type, difference, isRolling))
	p.out.End(outbox.Ending{Code: wire.CloseVersion, Reason: wire.Subprotocol + " " + version, Cause: realtime.ClosedVersion})
}
