//go:build linux || darwin || freebsd

package sqlite

import (
	"syscall"

	"github.com/lockstep-go/lockstep/internal/store"
)

func diskOf(folder string) store.Disk {
	var s syscall.Statfs_t
	if syscall.Statfs(folder, &s) != nil {
		return store.Disk{}
	}
	return store.Disk{Free: bytesOf(s.Bavail, s.Bsize), Total: bytesOf(s.Blocks, s.Bsize)}
}

// bytesOf takes the types that the fields have on each system.
func bytesOf[C, S int32 | uint32 | int64 | uint64](blocks C, size S) int64 {
	return max(int64(blocks), 0) * int64(size)
}
