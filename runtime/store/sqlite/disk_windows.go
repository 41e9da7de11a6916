package sqlite

import (
	"golang.org/x/sys/windows"

	"github.com/lockstep-go/lockstep/internal/store"
)

func diskOf(folder string) store.Disk {
	var free, total uint64
	name, err := windows.UTF16PtrFromString(folder)
	if err != nil || windows.GetDiskFreeSpaceEx(name, &free, &total, nil) != nil {
		return store.Disk{}
	}
	return store.Disk{Free: int64(free), Total: int64(total)}
}
