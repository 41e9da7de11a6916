package runtime

// DiskStatus is the space on the disk of a SQLite file.
type DiskStatus struct {
	FreeBytes  int64 `json:"free_bytes"`
	TotalBytes int64 `json:"total_bytes"`
}

const (
	// diskFull is the free space below which ordinary commits fail.
	diskFull = 1_000_000
	// diskLow is the free space below which Doctor warns, unless that is more than a tenth of the disk.
	diskLow = 1_000_000_000
)

// disk returns nil if the database is no file, or if its disk is unknown.
func (a Admin) disk() *DiskStatus {
	if file := a.rt.store.Traits().File; file != nil {
		if d := file.Disk(); d.Total > 0 {
			return &DiskStatus{FreeBytes: d.Free, TotalBytes: d.Total}
		}
	}
	return nil
}

// checkDisk adds no check while there is enough space.
func (a Admin) checkDisk(r *Report) {
	switch d := a.disk(); {
	case d == nil:
	case d.FreeBytes < diskFull:
		r.add("disk", Fail, "the database's disk is full, so pages show what is stored, and changes are refused: delete other files, or enlarge the disk")
	case d.FreeBytes < min(diskLow, d.TotalBytes/10):
		r.add("disk", Warn, "the database's disk has only %d of %d MB left", d.FreeBytes/1e6, d.TotalBytes/1e6)
	}
}
