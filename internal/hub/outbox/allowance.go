package outbox

import (
	"time"

	"github.com/lockstep-go/lockstep/internal/hub/socket"
)

// An update replaces an older one only when the buffers of the network are full, and those hold many more updates if they are compressed.
// A page that cannot keep up with large updates would fall far behind. So compression stops after allowedBytes in an allowancePeriod.
const (
	allowedBytes    = 1 << 20
	allowancePeriod = 10 * time.Second
)

// allowance counts the bytes that a connection has got compressed, by their original size.
type allowance struct {
	since time.Time
	bytes int
}

// take reports whether the frames have something to compress and may be compressed, and then counts them.
func (a *allowance) take(frames []*socket.Frame) bool {
	bytes := 0
	for _, f := range frames {
		if f.IsCompressible() {
			bytes += f.Len()
		}
	}
	if bytes == 0 {
		return false
	}
	if now := time.Now(); now.Sub(a.since) >= allowancePeriod {
		*a = allowance{since: now}
	}
	if a.bytes >= allowedBytes {
		return false
	}
	a.bytes += bytes
	return true
}
