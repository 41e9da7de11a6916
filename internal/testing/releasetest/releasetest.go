// Package releasetest builds programs with the code of earlier releases, for tests of upgrades.
//
//	shop := releasetest.Build(t, releasetest.Release01, "./examples/shop", nil)
//
// The code comes from the history of this repository. Without that history, for example in a shallow clone, the test is
// skipped. It fails instead if LOCKSTEP_TEST_REQUIRE_RELEASES is 1.
package releasetest

import (
	"encoding/json"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
)

// The commits of the releases 0.1 to 0.7.
const (
	Release01 = "4177aaa"
	Release02 = "88dba65"
	Release03 = "8a89a38"
	Release04 = "f563696e"
	Release05 = "5137ff98"
	Release06 = "602913c1"
	Release07 = "d7421393"
)

// Last is the only release whose processes and pages must work beside those of the current code.
const Last = Release07

// Sample returns the last of these releases, or all of them if LOCKSTEP_TEST_FULL is 1. It is for tests that take long with each.
func Sample[R any](releases ...R) []R {
	if isFull() {
		return releases
	}
	return releases[len(releases)-1:]
}

func isFull() bool { return os.Getenv("LOCKSTEP_TEST_FULL") == "1" }

// Tree returns a folder with the files of a commit. All tests share it, so it must not be changed. Its path is the same in
// each run, which lets the go command use its build cache.
func Tree(t testing.TB, commit string) string {
	t.Helper()
	tree, err := Folder(commit)
	if errors.Is(err, errNoHistory) && os.Getenv("LOCKSTEP_TEST_REQUIRE_RELEASES") != "1" {
		t.Skip(err)
	}
	if err != nil {
		t.Fatal(err)
	}
	return tree
}

var errNoHistory = errors.New("the git history lacks release")

// Folder is [Tree] for programs that are not tests.
func Folder(commit string) (string, error) {
	id, err := run("", "git", "rev-parse", "--verify", commit+"^{commit}")
	if err != nil {
		return "", fmt.Errorf("%w %s: %w", errNoHistory, commit, err)
	}
	cache, err := os.UserCacheDir()
	if err != nil {
		cache = os.TempDir()
	}
	tree := filepath.Join(cache, "lockstep-releases", id)
	if _, err := os.Stat(tree); err != nil {
		if err := unpack(id, tree); err != nil {
			return "", fmt.Errorf("unpack release %s: %w", commit, err)
		}
	}
	return tree, nil
}

// unpack creates the folder tree with the files of a commit. Other processes find it complete or not at all.
func unpack(commit, tree string) (err error) {
	root, err := run("", "git", "rev-parse", "--show-toplevel")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(tree), 0o755); err != nil {
		return err
	}
	scratch, err := os.MkdirTemp(filepath.Dir(tree), "unpack")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	if _, err := run(root, "git", "archive", "--prefix=tree/", "-o", filepath.Join(scratch, "tree.tar"), commit); err != nil {
		return err
	}
	if _, err := run(scratch, "tar", "-xf", "tree.tar"); err != nil {
		return err
	}
	err = os.Rename(filepath.Join(scratch, "tree"), tree)
	if _, missing := os.Stat(tree); missing == nil {
		return nil // also if another process was faster
	}
	return err
}

// Build compiles a main package in the tree of a commit, and returns the path of the program. The program is removed when
// the test ends.
//
// The Go files named in extra are compiled as if they were in that package, which need not exist in the commit. Unless
// LOCKSTEP_TEST_FULL is 1, the program has the working tree's version of SQLite, because each other one takes minutes to compile.
func Build(t testing.TB, commit, pkg string, extra []string) string {
	t.Helper()
	tree, out := Tree(t, commit), t.TempDir()
	replace := map[string]string{}
	for _, file := range extra {
		path, err := filepath.Abs(file)
		if err != nil {
			t.Fatal(err)
		}
		replace[filepath.Join(tree, pkg, filepath.Base(file))] = path
	}
	if !isFull() {
		if err := useCurrentSQLite(tree, out, replace); err != nil {
			t.Fatalf("replace SQLite in release %s: %v", commit, err)
		}
	}
	overlay, err := json.Marshal(map[string]any{"Replace": replace})
	if err != nil {
		t.Fatal(err)
	}
	overlayFile := filepath.Join(out, "overlay.json")
	if err := os.WriteFile(overlayFile, overlay, 0o600); err != nil {
		t.Fatal(err)
	}
	return processtest.Build(t, tree, pkg, "-buildvcs=false", "-overlay", overlayFile)
}

// useCurrentSQLite adds a go.mod and a go.sum to the overlay of a tree, which select the working tree's versions of SQLite and of the
// modules that it imports. It writes them into the folder out.
func useCurrentSQLite(tree, out string, overlay map[string]string) error {
	root, err := run("", "git", "rev-parse", "--show-toplevel")
	if err != nil {
		return err
	}
	replacements, err := run(root, "go", "list", "-m", "-f", "replace {{.Path}} => {{.Path}} {{.Version}}",
		"modernc.org/sqlite", "modernc.org/libc", "modernc.org/memory", "golang.org/x/sys")
	if err != nil {
		return err
	}
	sums, err := os.ReadFile(filepath.Join(root, "go.sum"))
	if err != nil {
		return err
	}
	for name, addition := range map[string]string{"go.mod": replacements + "\n", "go.sum": string(sums)} {
		released, changed := filepath.Join(tree, name), filepath.Join(out, "changed."+name)
		text, err := os.ReadFile(released)
		if err != nil {
			return err
		}
		if err := os.WriteFile(changed, append(text, addition...), 0o600); err != nil {
			return err
		}
		overlay[released] = changed
	}
	return nil
}

// run executes a command in a folder, and returns its output without surrounding space.
func run(folder, name string, args ...string) (string, error) {
	var stderr strings.Builder
	cmd := exec.Command(name, args...)
	cmd.Dir, cmd.Stderr = folder, &stderr
	out, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("%s %s: %w\n%s", name, args[0], err, &stderr)
	}
	return strings.TrimSpace(string(out)), nil
}
