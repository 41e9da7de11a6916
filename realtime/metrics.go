package realtime

import "time"

// Metrics receives the figures of open pages, in web.Config.Metrics. Package metrics has an implementation for Prometheus. The methods
// are called concurrently, and some while the hub holds locks, so they return immediately. Names and labels are those listed here and names
// in the program's code, never ids.
type Metrics interface {
	// Gauge changes the current value of a gauge by delta.
	Gauge(name string, delta int)
	// Count adds n to a counter. Some counters have labels, which are listed below.
	Count(name, label string, n int)
	// Render is called for each component that was rendered for a push. Viewers who left while it was rendered do not count as failures.
	Render(typ, component string, took time.Duration, failed bool)
}

// Names for Metrics.Gauge.
const (
	GaugeConnections   = "connections"
	GaugeSubscriptions = "subscriptions" // scopes of open pages
	GaugeTopics        = "topics"        // actors that open pages show
	GaugeWaiting       = "waiting"       // pages that wait to be answered
)

// Names for Metrics.Count.
const (
	CountFrames      = "frames"      // sent
	CountBytes       = "bytes"       // sent, after compression
	CountConflated   = "conflated"   // updates that a newer one replaced before they were sent
	CountClosed      = "closed"      // connections that the hub closed or refused, by a Closed constant
	CountRefused     = "refused"     // scopes that were refused or ended, by reason. Many "later" are a reconnect storm
	CountGaps        = "gaps"        // missing broadcasts, by how they were found: "news", "comparison", or "silent" (another build)
	CountDenied      = "denied"      // rights that had been withdrawn, by when this was found: "recheck" or "render"
	CountRevocations = "revocations" // by what they name: "viewer" or "actor"
)

// Why a hub closed or refused a connection.
const (
	ClosedSlow     = "slow"    // read nothing for web.Config.WriteStall
	ClosedPending  = "pending" // more than web.Config.MaxPending waited
	ClosedSilent   = "silent"  // answered no heartbeat
	ClosedFlood    = "flood"   // sent too many frames that are not valid commands
	ClosedRevoked  = "revoked"
	ClosedOperator = "operator" // an operator made the page reconnect
	ClosedRenewed  = "renewed"  // routine: web.Config.Renew has passed, or the identity has expired
	ClosedDrained  = "drained"  // web.Live.Run ended
	ClosedFull     = "full"     // web.Config.MaxConns was reached
	ClosedEach     = "each"     // web.Config.MaxConnsEach was reached
	ClosedVersion  = "version"  // the client speaks another version of the protocol, or its page does not fit this build
	ClosedEarly    = "early"    // before web.Live.Run or after it
)
