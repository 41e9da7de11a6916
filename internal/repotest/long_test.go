package repotest

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
)

const longTests = "internal/repotest/testdata/long.txt"

// isFolder reports whether a folder is written as .ci/select compares it.
func isFolder(name string) bool { return name == "." || name == "./"+filepath.Clean(name) }

// A long test that is renamed must not move to "make test" unnoticed.
func TestListOfLongTestsNamesTestsThatExist(t *testing.T) {
	t.Chdir(mainFolder)
	kinds, sources := map[string]string{}, map[string]string{} // by folder
	for line := range strings.Lines(withoutComments(t, longTests)) {
		fields := strings.Fields(line)
		if len(fields) == 0 {
			continue
		}
		if len(fields) != 3 || !slices.Contains([]string{"long", "quick", "full"}, fields[0]) || !isFolder(fields[1]) {
			t.Fatalf(`%s: %q is not "long", "quick" or "full", a folder such as ./web, and a test`, longTests, line)
		}
		kind, folder, test := fields[0], fields[1], fields[2]
		if kinds[folder] == "" {
			kinds[folder], sources[folder] = kind, testSources(t, folder)
		}
		if kind != kinds[folder] && kind != "full" {
			t.Errorf(`%s has both "long" and "quick" lines for %s, or a "full" line before them`, longTests, folder)
		}
		if !strings.Contains(sources[folder], "\nfunc "+test+"(") {
			t.Errorf("%s names the test %s, which does not exist in %s", longTests, test, folder)
		}
	}
}

// testSources returns the text of all test files in a folder.
func testSources(t *testing.T, folder string) string {
	t.Helper()
	paths, err := filepath.Glob(filepath.Join(folder, "*_test.go"))
	if err != nil {
		t.Fatal(err)
	}
	var all strings.Builder
	for _, path := range paths {
		text, err := os.ReadFile(path)
		if err != nil {
			t.Fatal(err)
		}
		all.Write(text)
	}
	return all.String()
}
