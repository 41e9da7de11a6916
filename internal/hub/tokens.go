package hub

import (
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/internal/wire"
)

// issueTime returns the wire.RenderRequest.Issued of the page's own components. While it stays the same, so do the tokens of unchanged
// Objects inside them, and a difference leaves those out. It moves on when the tokens are due for renewal. The caller has the page's turn.
func (p *page) issueTime() time.Time {
	if p.mayShowFailure() {
		return time.Time{} // an update resets each placeholder, and clients show its failure again only if its token has changed
	}
	nanoseconds := p.issued.Load()
	issued := time.Unix(0, nanoseconds)
	if nanoseconds == 0 || p.hub.cfg.Sealer.Ages(wire.Token{Issued: issued}) {
		issued = time.Now()
		p.issued.Store(issued.UnixNano())
	}
	return issued
}

// mayShowFailure reports whether a lazy scope lacks content, or a refused scope waits for its next attempt.
func (p *page) mayShowFailure() bool {
	return p.notes.awaitsRetry() || slices.ContainsFunc(p.scopes, func(s *scope) bool { return s.isLazy && (s.missing || s.behind) })
}

// replaceTokens makes later renders of the page's own components write other tokens.
func (p *page) replaceTokens() { p.issued.Store(0) }
