package main

import (
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"golang.org/x/mod/modfile"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

const starterFolder = startersFolder + "/" + starter.Name

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func readFile(t *testing.T, path ...string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(path...))
	must(t, err)
	return string(content)
}

// enterEmptyFolder changes to a new folder, from which nothing can be downloaded. With -trimpath, the command finds its checkout there
// only through the workspace.
func enterEmptyFolder(t *testing.T) {
	workspace, err := filepath.Abs("../../go.work")
	must(t, err)
	t.Setenv("GOWORK", workspace)
	t.Setenv("GOPROXY", "off")
	t.Chdir(t.TempDir())
}

// wantRefusal runs "lockstep new" in the current folder, and checks that it fails with a text and leaves as many entries as there were.
func wantRefusal(t *testing.T, text string, args ...string) {
	t.Helper()
	count := func() int {
		top, _ := filepath.Glob("*")
		below, _ := filepath.Glob("*/*")
		return len(top) + len(below)
	}
	before := count()
	if err := run(t.Context(), append([]string{"new"}, args...), io.Discard, io.Discard); err == nil || !strings.Contains(err.Error(), text) {
		t.Errorf("new %q: the error is %v, want one with %q", args, err, text)
	}
	if after := count(); after != before {
		t.Errorf("new %q: there are %d files and folders, want %d", args, after, before)
	}
}

func TestNewNamesWhatIsWrongWithAModulePath(t *testing.T) {
	enterEmptyFolder(t)
	for modulePath, text := range map[string]string{
		"":                          "empty string",
		"example.com/my app":        "invalid char ' '",
		"example.com/café":          "invalid char 'é'",
		"Example.com/app":           "invalid char 'E' in first path element",
		"example.com/app/":          "trailing slash",
		"example.com/../app":        `invalid path element ".."`,
		"/tmp/app":                  "empty path element",
		"https://example.com/app":   "scheme",
		"example.com/app/v1":        "/v2 or higher",
		"example.com/con":           "Windows",
		"log":                       "belongs to Go",
		"main":                      "belongs to Go",
		lockstepModule + "/web/app": "belongs to Lockstep",
	} {
		wantRefusal(t, text, modulePath)
	}
	wantRefusal(t, "usage")
	wantRefusal(t, "usage", "-h")
}

func TestNewRefusesAFolderThatIsNotEmpty(t *testing.T) {
	enterEmptyFolder(t)
	must(t, os.Mkdir("app", 0o777))
	must(t, os.WriteFile("app/main.go", []byte("mine"), 0o666))
	wantRefusal(t, "the folder app is not empty", "example.com/app/v2")
	wantRefusal(t, "the folder . is not empty", "example.com/other", ".")
	wantRefusal(t, "app/main.go", "example.com/other", "app/main.go")
	if got := readFile(t, "app/main.go"); got != "mine" {
		t.Errorf("the file contains %q", got)
	}
}

func TestNewLeavesNothingIfModulesCannotBeDownloaded(t *testing.T) {
	enterEmptyFolder(t)
	t.Setenv("GOMODCACHE", t.TempDir())
	must(t, os.Mkdir("empty", 0o777))
	wantRefusal(t, "nothing was created", "example.com/app")
	wantRefusal(t, "nothing was created", "example.com/app", "empty")
}

func TestApplicationHasItsOwnNameAndAllFiles(t *testing.T) {
	files, err := applicationFiles("example.com/My_Shop/v2", origin{checkout: "/a folder/lockstep"})
	must(t, err)
	for name, content := range files {
		if found := regexp.MustCompile(starter.Name + "|" + starterFolder).Find(content); found != nil && name != starter.RecordFile {
			t.Errorf("%s contains %s", name, found)
		}
	}
	entries, err := os.ReadDir(starterFolder)
	must(t, err)
	for _, entry := range entries {
		if !entry.IsDir() && files[entry.Name()] == nil {
			t.Errorf("%s is not embedded", entry.Name())
		}
	}
	if want := "docker build -t my-shop . && docker run -p 127.0.0.1:8080:8080 -e BASE_URL=http://127.0.0.1:8080 -v my-shop-data:/app/data my-shop\n"; !strings.Contains(string(files["README.md"]), want) {
		t.Errorf("README.md lacks %q", want)
	}
	theirs, err := modfile.Parse("go.mod", files["go.mod"], nil)
	must(t, err)
	ours, err := modfile.Parse("go.mod", []byte(readFile(t, "../../go.mod")), nil)
	must(t, err)
	if theirs.Go.Version != ours.Go.Version || theirs.Replace[0].New.Path != "/a folder/lockstep" {
		t.Errorf("go.mod lacks Go %s or the checkout:\n%s", ours.Go.Version, files["go.mod"])
	}
}
