package runtime_test

import (
	"syscall"
	"time"
)

// realTime returns the host's time, even inside a synctest bubble.
func realTime() time.Time {
	var now syscall.Filetime
	syscall.GetSystemTimeAsFileTime(&now)
	return time.Unix(0, now.Nanoseconds())
}
