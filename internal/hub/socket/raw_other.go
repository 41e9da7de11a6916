//go:build !unix

package socket

type rawWrite struct{}

// readWhenReady reports that it is not available. The caller reads in the ordinary way.
func readWhenReady(*conn) bool { return false }

// writeNow writes nothing. The caller writes in the ordinary way.
func writeNow(*conn, []byte) int { return 0 }
