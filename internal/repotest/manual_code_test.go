package repotest

import (
	"fmt"
	"go/format"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
)

// programMark is the comment of a page whose files and diffs make a program. "How is the manual tested?" in CONTRIBUTING.md explains it.
var programMark = regexp.MustCompile(`(?m)^<!-- program(?: from=(\S+))?(?: equals=(\S+))? -->$`)

// starterPages change the starter. The tests of cmd/lockstep follow them, and run the result.
var starterPages = []string{"docs/guide/tailwind.md", "docs/reference/starter.md"}

// generatorPages show and change generated code, which the repository does not have. The tests of cmd/lockstep check their excerpts too.
var generatorPages = []string{
	"docs/guide/tutorial.md", "docs/guide/teams.md", "docs/guide/related-records.md", "docs/recipes/admin-table.md", "docs/recipes/openid-connect.md",
	"docs/guide/row-rules.md", "docs/recipes/api-token.md", "docs/recipes/second-factor.md", "docs/reference/resource.md",
	"docs/guide/row-workflows.md",
}

// step is a program as the reader has it at the end of a section.
type step struct {
	section string
	files   manualtest.Files
}

// manualPages returns the pages that users read, by path.
func manualPages(t *testing.T) map[string]string {
	t.Helper()
	pages := textsOf(t, ".md")
	maps.DeleteFunc(pages, func(name, _ string) bool {
		inManual := strings.HasPrefix(name, "docs/") && !strings.HasPrefix(name, "docs/internals/")
		return !inManual && name != "README.md" && path.Base(name) != "AGENTS.md"
	})
	return pages
}

// stepsOf follows a page, and returns its program after each section that changes it.
func stepsOf(t *testing.T, pages map[string]string, name string) []step {
	t.Helper()
	mark := programMark.FindStringSubmatch(pages[name])
	if mark == nil {
		return nil
	}
	files := manualtest.Files{}
	if from := path.Join(path.Dir(name), mark[1]); path.Ext(from) == ".md" {
		earlier := stepsOf(t, pages, from)
		if len(earlier) == 0 {
			t.Fatalf("%s continues %s, which has no program", name, from)
		}
		files = maps.Clone(earlier[len(earlier)-1].files)
	} else if mark[1] != "" {
		files = sourcesIn(t, from)
	}

	var steps []step
	for _, block := range manualtest.Blocks(pages[name]) {
		applied, err := files.Apply(block)
		if err != nil {
			t.Fatalf("%s, section %q: %v", name, block.Section, err)
		}
		if applied {
			steps = slices.DeleteFunc(steps, func(s step) bool { return s.section == block.Section })
			steps = append(steps, step{block.Section, maps.Clone(files)})
		}
	}
	return steps
}

// sourcesIn returns the Go files and templates of a folder, without its tests and generated files.
func sourcesIn(t *testing.T, folder string) manualtest.Files {
	t.Helper()
	entries, err := os.ReadDir(folder)
	must(t, err)
	files := manualtest.Files{}
	for _, entry := range entries {
		name := entry.Name()
		if isSource(name) && !strings.HasSuffix(name, "_test.go") && !strings.HasSuffix(name, "_templ.go") {
			text, err := os.ReadFile(filepath.Join(folder, name))
			must(t, err)
			files[name] = string(text)
		}
	}
	return files
}

func isSource(name string) bool { return path.Ext(name) == ".go" || path.Ext(name) == ".templ" }

// Each block of Go or templ is an excerpt of a compiled file or of a page's program, and each diff is applied.
func TestManualShowsCompiledCode(t *testing.T) {
	t.Chdir(mainFolder)
	pages := manualPages(t)
	sources := map[string]*strings.Builder{".go": {}, ".templ": {}}
	add := func(files map[string]string) {
		for name, text := range files {
			if isSource(name) {
				sources[path.Ext(name)].WriteString(manualtest.Unaligned(text))
			}
		}
	}
	add(textsOf(t, ".go", ".templ"))
	for _, name := range generatorPages { // the tests of cmd/lockstep compile their whole files
		for _, block := range manualtest.Blocks(pages[name]) {
			add(map[string]string{block.File: block.Code})
		}
	}
	for name := range pages {
		t.Run(name, func(t *testing.T) {
			for _, s := range stepsOf(t, pages, name) {
				add(s.files)
			}
		})
	}
	for name, page := range pages {
		if slices.Contains(generatorPages, name) {
			continue
		}
		isFollowed := programMark.MatchString(page) || slices.Contains(starterPages, name)
		for _, block := range manualtest.Blocks(page) {
			if block.File != "" && isFollowed {
				continue
			}
			source, isCode := sources["."+block.Language]
			if isCode && !strings.Contains(source.String(), manualtest.Unaligned(block.Code)) {
				t.Errorf("no %s file contains this example of %s:\n%s", block.Language, name, block.Code)
			}
			if block.Language == "diff" && !isFollowed {
				t.Errorf("%s has a diff, but no <!-- program --> to apply it to", name)
			}
		}
	}
}

// languages are those of the manual's blocks. A misspelled "go" would not be compiled.
var languages = []string{"css", "diff", "go", "html", "js", "json", "mermaid", "nginx", "sh", "sql", "templ", "text", "toml", "yaml"}

func TestBlocksOfTheManualAreWellFormed(t *testing.T) {
	t.Chdir(mainFolder)
	for name, page := range manualPages(t) {
		blocks := manualtest.Blocks(page)
		if fences := strings.Count(page, "```"); fences != 2*len(blocks) {
			t.Errorf("%s has %d fences for %d blocks: a block is not closed, or is inside a quote", name, fences, len(blocks))
		}
		for _, block := range blocks {
			if !slices.Contains(languages, block.Language) {
				t.Errorf("%s has a block in the language %q, which is none of %q", name, block.Language, languages)
			}
		}
	}
}

func TestFoldersEqualTheProgramsOfTheirPages(t *testing.T) {
	t.Chdir(mainFolder)
	pages := manualPages(t)
	for name, page := range pages {
		mark := programMark.FindStringSubmatch(page)
		if mark == nil || mark[2] == "" {
			continue
		}
		steps := stepsOf(t, pages, name)
		program, folder := steps[len(steps)-1].files, sourcesIn(t, path.Join(path.Dir(name), mark[2]))
		all := maps.Clone(program)
		maps.Copy(all, folder)
		for file := range all {
			if program[file] != folder[file] {
				t.Errorf("%s differs from that in %s. %s makes:\n%s", file, mark[2], name, program[file])
			}
		}
	}
}

// shortName returns the name of a page in tests, such as guide-forms.
func shortName(page string) string {
	return strings.ReplaceAll(strings.TrimSuffix(strings.TrimPrefix(page, "docs/"), ".md"), "/", "-")
}

// The tests of a renamed page must not stop running unnoticed.
func TestEachTestOfTheManualHasItsPage(t *testing.T) {
	t.Chdir(mainFolder)
	used := []string{"start"}
	for name, page := range manualPages(t) {
		if programMark.MatchString(page) || slices.Contains(starterPages, name) || slices.Contains(generatorPages, name) {
			used = append(used, shortName(name))
		}
	}
	entries, err := os.ReadDir("internal/repotest/testdata/manual")
	must(t, err)
	for _, entry := range entries {
		if !slices.Contains(used, strings.TrimSuffix(entry.Name(), "_test.go.txt")) {
			t.Errorf("internal/repotest/testdata/manual/%s belongs to no page with a program", entry.Name())
		}
	}
}

// A page's program compiles after each section. At the end it passes the page's own tests, and those in testdata/manual.
func TestProgramsOfTheManualWork(t *testing.T) {
	skipIfShort(t)
	t.Chdir(mainFolder)
	pages := manualPages(t)
	for name, page := range pages {
		if !programMark.MatchString(page) {
			continue
		}
		t.Run(shortName(name), func(t *testing.T) {
			t.Parallel()
			steps := stepsOf(t, pages, name)
			if len(steps) == 0 {
				t.Fatalf("%s has neither a file nor a diff", name)
			}
			last := steps[len(steps)-1].files

			dir := newWorkspace(t)
			for i, s := range steps {
				checkFormat(t, s)
				must(t, s.files.Write(filepath.Join(dir, fmt.Sprintf("%d-%s", i, folderName.ReplaceAllString(s.section, "-")))))
			}
			must(t, withTests(t, last, shortName(name)).Write(filepath.Join(dir, "end")))
			run(t, ".", "go", "tool", "templ", "generate", "-path", dir)
			must(t, checkTypes(t, dir))
			run(t, dir, "go", "test", "-vet=off", "./end")
		})
	}
}

var folderName = regexp.MustCompile(`\W+`)

func checkFormat(t *testing.T, s step) {
	t.Helper()
	for name, text := range s.files {
		if path.Ext(name) != ".go" {
			continue
		}
		if formatted, err := format.Source([]byte(text)); err == nil && string(formatted) != text { // the compiler reports an error
			t.Errorf("after the section %q, %s is not as gofmt writes it:\n%s", s.section, name, text)
		}
	}
}

// newWorkspace returns the folder of an empty module that can import what the library and its examples can.
func newWorkspace(t *testing.T) string {
	t.Helper()
	here, err := os.Getwd()
	must(t, err)
	sums, err := os.ReadFile("go.work.sum")
	must(t, err)
	dir := t.TempDir()
	must(t, manualtest.Files{
		"go.mod":      "module manual\n\ngo 1.26.0\n",
		"go.work":     fmt.Sprintf("go 1.26.0\n\nuse (\n\t.\n\t%q\n\t%q\n)\n", here, filepath.Join(here, "examples")),
		"go.work.sum": string(sums),
	}.Write(dir))
	return dir
}

// withTests adds the tests that testdata/manual has for a page. They start the program at an address of their own.
func withTests(t *testing.T, files manualtest.Files, page string) manualtest.Files {
	t.Helper()
	tests, err := os.ReadFile("internal/repotest/testdata/manual/" + page + "_test.go.txt")
	if os.IsNotExist(err) {
		return files
	}
	must(t, err)
	starter, err := os.ReadFile("internal/repotest/testdata/manual/start_test.go.txt")
	must(t, err)
	files = maps.Clone(files)
	files["page_test.go"], files["start_test.go"] = string(tests), string(starter)
	files["main.go"] = strings.ReplaceAll(files["main.go"], `"127.0.0.1:8080"`, "listenAddress")
	files["address.go"] = "package main\n\nimport \"os\"\n\nvar listenAddress = os.Getenv(\"MANUAL_ADDRESS\")\n"
	return files
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}
