package sqlite_test

import (
	"os"
	"path/filepath"
	"testing"

	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

func TestClosedStoreKeepsTheSpaceThatItsNextStartNeeds(t *testing.T) {
	t.Parallel()
	file := filepath.Join(t.TempDir(), "shop.db")
	s, err := sqlite.Open(t.Context(), file)
	if err != nil {
		t.Fatal(err)
	}
	if disk := s.Traits().File.Disk(); disk.Free <= 0 || disk.Free > disk.Total {
		t.Errorf("the disk is %+v", disk)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	// A log with content would be applied to a backup that replaces the file.
	for suffix, size := range map[string]int64{"-wal": 0, "-shm": 32768} {
		if info, err := os.Stat(file + suffix); err != nil || info.Size() != size {
			t.Errorf("%s should have %d bytes: %+v, %v", suffix, size, info, err)
		}
	}
}
