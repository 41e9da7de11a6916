//go:build !linux && !darwin && !freebsd && !windows

package sqlite

import "github.com/lockstep-go/lockstep/internal/store"

func diskOf(string) store.Disk { return store.Disk{} }
