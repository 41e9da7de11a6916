//go:build unix

package runtime_test

import (
	"syscall"
	"time"
)

// realTime returns the host's time, even inside a synctest bubble.
func realTime() time.Time {
	var now syscall.Timeval
	if err := syscall.Gettimeofday(&now); err != nil {
		panic(err)
	}
	return time.Unix(now.Unix())
}
