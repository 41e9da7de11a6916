package sqlite

import (
	"database/sql/driver"
	"path/filepath"

	modernc "modernc.org/sqlite"

	"github.com/lockstep-go/lockstep/internal/store"
)

// Disk implements store.File.
func (s *engine) Disk() store.Disk {
	if s.path == "" {
		return store.Disk{}
	}
	return diskOf(filepath.Dir(s.path))
}

// keepLogFiles makes a connection that closes last leave the files -wal, which is then empty, and -shm. SQLite cannot even read without
// the 32 kB of the second one, and a full disk would not give them back.
func keepLogFiles(c driver.Conn) error {
	control, ok := c.(modernc.FileControl)
	if !ok { // a test's wrapper
		return nil
	}
	_, err := control.FileControlPersistWAL("main", 1)
	return err
}
