package hub

import (
	"context"
	"errors"
	"math/rand/v2"
	"net/http"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub/outbox"
	"github.com/lockstep-go/lockstep/internal/hub/socket"
	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/internal/origin"
	"github.com/lockstep-go/lockstep/internal/rule"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

type mountKey struct{}

// WithMount returns the context for a request that reaches the hub at another address than its main one. The connection accepts only
// tokens whose Viewer is followed by the name of this mount. So a page cannot connect past the middleware of its own mount.
func WithMount(ctx context.Context, name string) context.Context {
	return context.WithValue(ctx, mountKey{}, name)
}

func mountOf(ctx context.Context) string {
	name, _ := ctx.Value(mountKey{}).(string)
	return name
}

// newPage returns the page of a request that was admitted. Its context has the values of the request's, and ends with the connection.
func (h *Hub) newPage(r *http.Request) *page {
	who := h.cfg.Identify(r)
	if who.Principal+who.Session != "" && !h.identified.Load() {
		h.identified.Store(true)
	}
	p := &page{
		hub: h, who: who, keys: keysOf(who, h.cfg.Address(r)), viewer: h.cfg.Sealer.Viewer(who.Principal, who.Session),
		turn: make(turn, 1), notes: notes{opened: time.Now(), serial: rand.Uint32() | 1, id: wire.NewPageID()},
	}
	mount := mountOf(r.Context())
	p.viewer, p.isMounted = p.viewer+mount, mount != ""
	p.isPrivate.Store(who.Principal != "" || h.access.wrapped) // the page's own HTML can be private, whatever its Objects are
	return p
}

// connect gives the page its connection.
func (p *page) connect(r *http.Request, t outbox.Transport) {
	viewer := rule.AsVisitor(p.hub.cfg.Detach(p.hub.cfg.ViewerContext(r)))
	ctx, cancel := context.WithCancel(p.checks.lookups.Context(context.WithoutCancel(viewer)))
	p.ctx, p.transport = ctx, t
	p.out = outbox.New(&p.hub.outbox, t, cancel)
}

// ServeHTTP upgrades a request to the WebSocket of a page and returns; the connection stays open. Mount it behind the application's
// middleware, which decides who the visitor is. It answers 403 to a missing or foreign Origin, 426 to a request that is not an upgrade,
// and 501, with a log entry, if middleware hides the network connection.
func (h *Hub) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	h.checkRunning()
	h.fallback.reach(socketRequested)
	switch {
	case r.ProtoMajor != 1:
		http.Error(w, "a WebSocket is opened over HTTP/1.1", http.StatusHTTPVersionNotSupported)
		return
	case r.Method != http.MethodGet:
		w.Header().Set("Allow", http.MethodGet)
		http.Error(w, "a WebSocket is opened with GET", http.StatusMethodNotAllowed)
		return
	case !h.allowOrigin(w, r):
		return
	case r.Header.Get("Upgrade") == "":
		h.upgradeRemoved(r)
	case !socket.CanHijack(w):
		h.cannotUpgrade(w)
		return
	}
	revocations := h.revoked.count.Load()
	p := h.newPage(r)
	if h.closing.Load() >= maxClosing && h.clients.wouldRefuse(p) != nil {
		w.Header().Set("Retry-After", "30")
		http.Error(w, "too many connections", http.StatusServiceUnavailable)
		return
	}
	s, err := socket.Accept(w, r, wire.MaxFrameBytes, wire.Subprotocol, wire.AnyVersion)
	if errors.Is(err, socket.ErrNoHijack) {
		h.cannotUpgrade(nil)
	}
	if err != nil {
		return
	}
	h.fallback.reach(socketAccepted)
	p.connect(r, s)
	if s.Subprotocol() != wire.Subprotocol {
		h.cfg.Metrics.Count(realtime.CountClosed, realtime.ClosedVersion, 1)
		h.turnAway(s, outbox.Ending{Code: wire.CloseVersion, Reason: wire.Subprotocol})
		return
	}
	if refused := h.clients.add(p); refused != nil {
		h.turnAway(s, *refused)
		return
	}
	p.out.Reply(h.hello)
	p.flush()
	p.startClocks()
	p.startChecks()
	p.followIdentity()
	if h.revoked.count.Load() != revocations {
		p.reconnect(realtime.ClosedRevoked, 1) // the middleware may have decided before the revocation
	}
	go p.read(s)
}

// read carries out the client's frames until the connection ends, and then removes the page.
func (p *page) read(s *socket.Socket) {
	defer p.hub.clients.remove(p)
	defer s.Close()
	defer p.close()
	for {
		text, isText, err := s.Read()
		if err != nil {
			if !socket.IsClosed(err) && !p.out.Over() {
				s.Discard(outbox.CloseAnswer)
			}
			return
		}
		p.hub.fallback.reach(socketUsed)
		if string(text) == `{"t":"pong"}` || p.out.Over() {
			p.notes.ponged()
			p.clocks.hear(false)
			continue
		}
		p.clocks.hear(true)
		p.command(text, isText, p.hub.workers.Do) // this goroutine stays as long as the connection, so its stack should stay small
		p.clocks.hear(false)
	}
}

// maxClosing is the number of connections that are opened only to tell the client why it is refused. That takes up to three seconds of
// the client's time. More of them get an HTTP error.
const maxClosing = 256

// turnAway closes a connection that the hub does not serve, and waits for the client's answer.
func (h *Hub) turnAway(s *socket.Socket, why outbox.Ending) {
	h.closing.Add(1)
	defer h.closing.Add(-1)
	defer s.Close()
	s.CloseWith(why.Code, why.Reason, time.Now().Add(outbox.CloseWrite))
	s.SetReadDeadline(time.Now().Add(outbox.CloseAnswer))
	for {
		if _, _, err := s.Read(); err != nil {
			return
		}
	}
}

// cannotUpgrade reports middleware that no WebSocket can get through. w is nil if the request was answered.
func (h *Hub) cannotUpgrade(w http.ResponseWriter) {
	h.cfg.Logger.Error("middleware hides the connection that a WebSocket needs: give its ResponseWriter an Unwrap method, " +
		"and use http.TimeoutHandler for other routes only")
	if w != nil {
		http.Error(w, "WebSockets cannot be served here", http.StatusNotImplemented)
	}
}

// upgradeRemoved reports, once, that a proxy removed the Upgrade header of a page's request.
func (h *Hub) upgradeRemoved(r *http.Request) {
	if r.Header.Get("Sec-WebSocket-Key") == "" {
		return // not a browser's WebSocket
	}
	mistake.Report(h.ctx, h.cfg.Logger, mistake.Mistake{
		Text: "a proxy removes the Upgrade header, so pages use long polling. For nginx, add to the location: " +
			"proxy_http_version 1.1; proxy_set_header Upgrade $http_upgrade; proxy_set_header Connection upgrade;",
	})
}

// strange logs, once, that pages have a visitor and their connections never do. A sign-out in another tab can look the same.
func (h *Hub) strange(who realtime.Identity) {
	if who.Principal+who.Session != "" || h.identified.Load() {
		return
	}
	mistake.Log(h.ctx, h.cfg.Logger, mistake.Mistake{
		Text: "a page was rendered for a visitor, but its connection has none: it belongs behind the same middleware as the page",
	})
}

// allowOrigin answers a request that does not come from a page of the application with 403.
func (h *Hub) allowOrigin(w http.ResponseWriter, r *http.Request) bool {
	if sent := r.Header.Values("Origin"); len(sent) == 1 {
		if o, err := origin.Parse(sent[0]); err == nil && o.Scheme != "" && h.origins.Allows(o, r.Host) {
			return true
		}
	}
	h.cfg.Logger.Warn("refused a request from a foreign origin", "origin", shorten(r.Header.Get("Origin")), "host", shorten(r.Host),
		"setting", "Origins")
	http.Error(w, "origin", http.StatusForbidden)
	return false
}

// shorten limits what a visitor can write into the log.
func shorten(s string) string {
	if len(s) > 200 {
		return s[:200] + "…"
	}
	return s
}
