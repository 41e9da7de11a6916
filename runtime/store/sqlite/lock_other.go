//go:build !windows && (!unix || illumos || solaris || aix)

package sqlite

import (
	"errors"
	"os"
)

// tryLock is unsupported without flock. Recovery then relies on the heartbeat.
func tryLock(*os.File) error { return errors.ErrUnsupported }
