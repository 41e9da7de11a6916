package main

import (
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
	"testing/fstest"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
)

// testOfAServer prints what a test of a server would find.
const testOfAServer = `package p

import (
	"fmt"
	"os"
	"testing"
)

func TestServer(t *testing.T) {
	fmt.Printf("required=%s server=%s\n", os.Getenv("LOCKSTEP_TEST_REQUIRE_POSTGRES"), os.Getenv("LOCKSTEP_TEST_POSTGRES"))
	if os.Getenv("FAIL") != "" {
		t.Fail()
	}
}
`

// repository has the program, and a small tree in which it runs.
type repository struct{ program, folder string }

func newRepository(t *testing.T) repository {
	r := repository{program: processtest.Build(t, ".", "."), folder: filepath.Join(t.TempDir(), "a clone")}
	files := fstest.MapFS{"sqldb/p_test.go": {Data: []byte(testOfAServer)}, "unlisted/p_test.go": {Data: []byte(testOfAServer)}}
	for _, workspace := range workspaces {
		files[filepath.ToSlash(filepath.Join(workspace, "go.work"))] = &fstest.MapFile{Data: []byte("go 1.26\nuse .\n")}
		files[filepath.ToSlash(filepath.Join(workspace, "go.mod"))] = &fstest.MapFile{Data: []byte("module example.com/m\ngo 1.26\n")}
		files[filepath.ToSlash(filepath.Join(workspace, "doc.go"))] = &fstest.MapFile{Data: []byte("package m\n")}
	}
	must(t, os.CopyFS(r.folder, files))
	return r
}

// run returns what the program has printed, and reports whether it has succeeded.
func (r repository) run(t *testing.T, variable, args string) (output string, hasPassed bool) {
	cmd := exec.CommandContext(t.Context(), r.program, strings.Fields(args)...)
	cmd.Dir = r.folder
	cmd.Env = append(os.Environ(), "PWD="+r.folder, "GOWORK=", "LOCKSTEP_TEST_POSTGRES=real", reportVariable+"="+r.reportFile(), variable)
	out, err := cmd.CombinedOutput()
	return string(out), err == nil
}

func (r repository) reportFile() string { return filepath.Join(r.folder, "report") }

func TestRunsEndWithTheirResultAndTheirTimes(t *testing.T) {
	r := newRepository(t)
	const times = ` +\d+:\d\d wall( +\d+:\d\d CPU)?`
	for _, c := range []struct {
		name, variable, args string
		passes               bool
		want                 string
	}{
		{"a suite requires its servers", "FAIL=", "run servers -v", true,
			`required=1 server=real\n(?s:.*)\ntest-servers` + times + `  passed\n  \./sqldb` + times + `\n$`},
		{"a test that fails fails its suite", "FAIL=1", "run servers", false,
			`--- FAIL: TestServer(?s:.*)\ntest-servers` + times + `  FAILED\n`},
		{"make test hides the servers, and names the other suites", "FAIL=", "run test ./sqldb -v", true,
			`required=0 server=\S+make-test-hides(?s:.*)left out:\n\n  make test-servers +.*PostgreSQL.*\n$`},
		{"make test skips nothing that no other suite runs", "FAIL=", "run test ./unlisted -v", true,
			`required=1 server=\S+make-test-hides`},
		{"all of make test names all that it has left out", "FAIL=", "run test", true, `\n  make test-client (?s:.*)\n  make verify `},
		{"a command that fails", "FAIL=", "time verify go nonsense", false, `\nverify` + times + `  FAILED\n$`},
		{"an unknown suite", "FAIL=", "run server", false, `^suite: "server" is none of the suites test, .*servers, `},
	} {
		if output, hasPassed := r.run(t, c.variable, c.args); hasPassed != c.passes || !regexp.MustCompile(c.want).MatchString(output) {
			t.Errorf("%s: passed is %t, and the output must match %s:\n%s", c.name, hasPassed, c.want, output)
		}
	}
	results := regexp.MustCompile(`(?m)^(\S+) .* (\S+)$`).ReplaceAllString(read(t, r.reportFile()), "$1 $2")
	results = regexp.MustCompile(`(?m)^ .*\n`).ReplaceAllString(results, "")
	if want := "test-servers passed\ntest-servers FAILED\ntest passed\ntest passed\ntest passed\nverify FAILED\n"; results != want {
		t.Errorf("the file of reports has:\n%swant:\n%s", results, want)
	}
}
