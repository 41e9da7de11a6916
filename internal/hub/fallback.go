package hub

import (
	"log/slog"
	"net/http"
	"strconv"
	"sync"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub/pace"
)

// The steps of a WebSocket, in their order.
const (
	socketRequested int32 = iota + 1 // its request has reached the hub
	socketAccepted                   // the hub has answered with 101
	socketUsed                       // the client has sent a frame
)

// headerRefused has the status with which the client's last poll was answered, in the HEAD that follows it.
const headerRefused = "Lockstep-Refused"

// fallbackRate limits each of the two lines about long polling. A page polls many times a minute.
var fallbackRate = pace.Limit{Every: time.Hour, Burst: 1}

// fallback explains in the log why pages use long polling. Browsers do not reveal why a WebSocket failed, so the likely cause follows
// from the furthest step that any socket of this process has reached.
type fallback struct {
	furthest atomic.Int32

	mu       sync.Mutex
	polls    pace.Meter
	refusals pace.Meter
}

// reach records a step of a socket.
func (f *fallback) reach(step int32) {
	for old := f.furthest.Load(); old < step; old = f.furthest.Load() {
		f.furthest.CompareAndSwap(old, step)
	}
}

// allow reports whether the line that a meter counts may be logged now.
func (f *fallback) allow(m *pace.Meter) bool {
	f.mu.Lock()
	defer f.mu.Unlock()
	return m.Allow(fallbackRate)
}

// logPoll logs that a page polls.
func (f *fallback) logPoll(log *slog.Logger) {
	if !f.allow(&f.polls) {
		return
	}
	const message = "a page uses long polling, because its WebSocket did not connect"
	switch f.furthest.Load() {
	case socketUsed:
		log.Info(message, "likely", "the network or proxy of this visitor blocks WebSockets; those of other pages work")
	case socketAccepted:
		log.Warn(message, "likely", "sockets are accepted, but the answer 101 does not reach the browser: "+
			"keep middleware that buffers responses away from the route /socket, and let the proxy pass WebSockets")
	case socketRequested:
		log.Warn(message, "likely", "requests for a socket arrive and cannot be upgraded: see the earlier lines about the Upgrade header, "+
			"the origin or middleware, and do not set GODEBUG=http2xconnect=1")
	default:
		log.Warn(message, "likely", "no request for a socket has arrived since this process started: a proxy, the router or middleware "+
			"refuses GET of the route /socket, or connect-src of the Content-Security-Policy forbids it")
	}
}

// logRefusal logs if a HEAD reports that a poll was refused. The hub does not see a poll that middleware answers.
func (f *fallback) logRefusal(log *slog.Logger, r *http.Request) {
	status, err := strconv.Atoi(r.Header.Get(headerRefused))
	if err != nil || status < 400 || status > 499 || !f.allow(&f.refusals) {
		return
	}
	log.Warn("a page gets no updates, because its long poll was refused. If middleware asks for a CSRF token, exempt the route /poll "+
		"below BasePath, which checks the origin itself", "status", status,
		"nosurf", "handler.ExemptPath(`/lockstep/poll`)", "gorilla/csrf", "r = csrf.UnsafeSkipCheck(r)")
}
