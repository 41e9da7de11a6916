package dev

import (
	"os"
	"path/filepath"
	"runtime"
	"strings"
	"testing"

	"golang.org/x/sys/unix"
)

func TestUnreadableFolderIsNamedAndTheOthersAreWatched(t *testing.T) {
	root := t.TempDir()
	must(t, os.Chmod(filepath.Dir(root), 0o755))
	must(t, os.Chmod(root, 0o755))
	must(t, os.Mkdir(filepath.Join(root, "pgdata"), 0))
	t.Cleanup(func() { must(t, os.Chmod(filepath.Join(root, "pgdata"), 0o700)) })
	must(t, os.Mkdir(filepath.Join(root, "views"), 0o755))

	var printed strings.Builder
	var f *folder
	var err error
	withoutRoot(t, func() { f, err = watchFolder(t.Context(), root, &printed) })
	must(t, err)
	defer f.close()
	if !strings.Contains(printed.String(), "pgdata: permission denied") {
		t.Errorf("the command has printed %q", printed.String())
	}

	must(t, os.WriteFile(filepath.Join(root, "views/page.templ"), nil, 0o644))
	if event := <-f.events; !f.isAffected(event) {
		t.Errorf("the event is %v", event)
	}
}

// withoutRoot calls f on a thread that has an ordinary user's access to files, because root can read every folder.
func withoutRoot(t *testing.T, f func()) {
	if os.Geteuid() == 0 {
		runtime.LockOSThread()
		defer runtime.UnlockOSThread()
		must(t, unix.Setfsuid(65534))
		defer func() { must(t, unix.Setfsuid(0)) }()
	}
	f()
}
