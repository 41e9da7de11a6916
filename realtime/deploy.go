package realtime

import (
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime/internal/outbox"
)

// During a rolling deploy, a new page that has reached a process of another build reconnects within retryWithin ms, until it is as old as
// searchFor. A load balancer may then choose a process of the page's own build.
const (
	searchFor   = 20 * time.Second
	retryWithin = 2000
)

// fingerprinter is a wire.Renderer that decodes the parameters in tokens into Go types. *views.Renderer implements it.
type fingerprinter interface {
	// Fingerprint returns the wire.Token.Fingerprint of targets that Describe knows.
	Fingerprint(typ string, targets []wire.Target) string
}

// fingerprint returns the fingerprint that this build gives a token.
func (h *Hub) fingerprint(t wire.Token) string {
	if f, ok := h.cfg.Renderer.(fingerprinter); ok {
		return f.Fingerprint(t.Actor.Type, t.Targets)
	}
	return t.Fingerprint
}

// changedParameters returns this build's fingerprint, and true, if another build wrote the parameters in a token with other types. A field
// that was renamed or added would have its zero value, which often means "no filter".
func (h *Hub) changedParameters(t wire.Token) (current string, changed bool) {
	if t.Fingerprint == "" && t.Page == 0 && !t.MayNest { // a program that seals tokens itself may leave it out
		return "", false
	}
	current = h.fingerprint(t)
	return current, t.Fingerprint != current
}

// closeOutdated closes the connection of a page whose token this build cannot serve, and makes the page load again. difference names
// what this build lacks or has changed.
//
// The reason "stale" would not help: the names of targets depend on type, component and parameters, so the client might not find the scope
// in a fresh copy of the page. The clients of all releases reload once for each reason of wire.CloseVersion, when they have no unsaved input.
func (p *page) closeOutdated(t wire.Token, difference string) {
	isRolling := t.Issued.After(p.hub.started) // the other build has served a page while this one was running
	if isRolling && time.Since(t.Issued) < searchFor {
		p.reconnect(ClosedVersion, retryWithin)
		return
	}
	// A reload during a rolling deploy can reach the old build again. That page gets another reason, so it can reload too.
	version := wire.Version(actors.Stamp{}, fmt.Sprintln(p.hub.cfg.Build, t.Actor.Type, difference, isRolling))
	p.out.End(outbox.Ending{Code: wire.CloseVersion, Reason: wire.Subprotocol + " " + version, Cause: ClosedVersion})
}
