package main

import (
	"fmt"
	"io/fs"
	"os"
	"os/exec"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// packagesOfTheRepository changes to the main folder, and returns its packages with tests.
func packagesOfTheRepository(t *testing.T) []pkg {
	t.Helper()
	t.Chdir("../../..")
	all, err := listPackages()
	must(t, err)
	return all
}

func read(t *testing.T, name string) string {
	t.Helper()
	content, err := os.ReadFile(name)
	must(t, err)
	return string(content)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func TestEachPatternMatchesAPackageOfItsSuite(t *testing.T) {
	all := packagesOfTheRepository(t)
	for _, s := range append([]suite{quick}, others...) {
		for _, pattern := range s.patterns {
			if _, err := s.choose(all, []string{pattern}); err != nil {
				t.Errorf("suite %s: %v", s.name, err)
			}
		}
	}
	for _, p := range all {
		for _, s := range others {
			if owner := suiteOf(p.folder); s.has(p.folder) && s.name != owner.name {
				t.Errorf("%s is in the suites %s and %s", p.folder, owner.name, s.name)
			}
		}
	}
}

func TestNoFolderWithTestsIsLeftOut(t *testing.T) {
	all := packagesOfTheRepository(t)
	must(t, filepath.WalkDir(".", func(name string, entry fs.DirEntry, err error) error {
		switch {
		case err != nil:
			return err
		case entry.IsDir() && name != "." && isIgnoredByGo(entry.Name()):
			return fs.SkipDir
		case !strings.HasSuffix(name, "_test.go"):
			return nil
		}
		folder := filepath.ToSlash(filepath.Dir(name))
		if !slices.ContainsFunc(all, func(p pkg) bool { return matches(folder, p.folder) }) {
			t.Errorf("no suite runs %s: add its module to a go.work, and that file's folder to workspaces", name)
		}
		return nil
	}))
}

func isIgnoredByGo(folder string) bool {
	return folder[0] == '.' || folder[0] == '_' || folder == "testdata" || folder == "node_modules"
}

func TestShopHasTheJourneyOfMakeTest(t *testing.T) {
	files, err := filepath.Glob(filepath.Join("../../..", shop, "*_test.go"))
	must(t, err)
	if !slices.ContainsFunc(files, func(file string) bool { return strings.Contains(read(t, file), "\nfunc "+shopJourney+"(") }) {
		t.Errorf("%s has no test %s, so make test would run none of its tests", shop, shopJourney)
	}
}

func TestMakefileHasEachSuite(t *testing.T) {
	var names []string
	for _, s := range others {
		names = append(names, s.name)
	}
	if line := "\nSUITES = " + strings.Join(names, " ") + "\n"; !strings.Contains(read(t, "../../../Makefile"), line) {
		t.Errorf("the Makefile lacks this line, so CI would not run each suite:%s", line)
	}
}

func TestMakePassesPatternsAsTheyWereTyped(t *testing.T) {
	for _, flags := range []string{`-run ^(A|B)$ -v`, `-run "^(A|B)$" -v`, `-run '^(A|B)$' -v`} {
		cmd := exec.CommandContext(t.Context(), "make", "-C", "../../..", "--dry-run", "test", "TESTFLAGS="+flags)
		if out, err := cmd.CombinedOutput(); err != nil || !strings.Contains(string(out), ` '-run' '^(A|B)$' '-v'`) {
			t.Errorf("with %s, make ends with %v, and would run:\n%s", flags, err, out)
		}
	}
}

// The table "Where is what?" has folders in its first column, and targets in its last.
func TestContributingNamesTheTargetsOfEachFolder(t *testing.T) {
	all := packagesOfTheRepository(t)
	_, table, _ := strings.Cut(read(t, "CONTRIBUTING.md"), "\n## Where is what?\n")
	table, _, _ = strings.Cut(table, "\n## ")
	named, rowOf := map[string][]string{}, map[string]string{}
	for _, row := range regexp.MustCompile("(?m)^\\| (`.*?) \\|.*\\| (.*?) \\|$").FindAllStringSubmatch(table, -1) {
		named[row[1]] = quotedIn(row[2])
		for _, folder := range quotedIn(row[1]) {
			rowOf[folder] = row[1]
		}
	}

	needed := map[string][]string{}
	for _, p := range all {
		folder := path.Clean(p.folder)
		for rowOf[folder] == "" && folder != "." {
			folder = path.Dir(folder)
		}
		if folder == "." {
			t.Errorf("the table has no row for %s", p.folder)
		}
		needed[rowOf[folder]] = append(needed[rowOf[folder]], suiteOf(p.folder).target())
	}
	for row, targets := range needed {
		for _, target := range slices.Compact(slices.Sorted(slices.Values(targets))) {
			if !slices.Contains(named[row], target) {
				t.Errorf("the row of %s lacks the target %s", row, target)
			}
		}
	}
}

// quotedIn returns the texts in backticks.
func quotedIn(cell string) (texts []string) {
	for _, match := range regexp.MustCompile("`(.*?)`").FindAllStringSubmatch(cell, -1) {
		texts = append(texts, match[1])
	}
	return texts
}

func TestPatternsChoosePackagesOrSayWhereTheyAre(t *testing.T) {
	all := []pkg{{folder: "./actors"}, {folder: "./web/files/s3"}, {folder: "./web/files"}, {folder: "./web"}, {folder: "./static/tests/forms"}}
	for _, c := range []struct{ suite, patterns, want string }{
		{"test", "", "./web ./web/files ./actors"},
		{"test", "./web/...", "./web ./web/files"},
		{"test", "web/ actors", "./web ./actors"},
		{"test", "./...", "./web ./web/files ./actors"},
		{"servers", "./web/...", "./web/files/s3"},
		{"test", "./web ./static/...", "make test has no package in ./static/...: use make test-forms"},
		{"client", "./static/tests/forms", "make test-client has no package in ./static/tests/forms: use make test-forms"},
		{"client", "./actors", "make test-client has no package in ./actors: use make test"},
		{"test", "./we", "./we matches no folder with tests: write it like ./runtime/store/... or ./web"},
	} {
		s, err := findSuite(c.suite)
		must(t, err)
		chosen, err := s.choose(all, strings.Fields(c.patterns))
		var folders []string
		for _, p := range chosen {
			folders = append(folders, p.folder)
		}
		got := strings.Join(folders, " ")
		if err != nil {
			got = fmt.Sprint(err)
		}
		if got != c.want {
			t.Errorf("suite %s with %q:\n got %s\nwant %s", c.suite, c.patterns, got, c.want)
		}
	}
}
