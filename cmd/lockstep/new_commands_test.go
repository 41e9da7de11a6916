//go:build unix

package main

import (
	"bytes"
	"cmp"
	"go/build"
	"io"
	"maps"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"sync"
	"syscall"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// These tests run the commands of the README and the tutorial outside of the checkout. Go gets Lockstep from a zip or a git repository
// that is made of the checkout's files, and other modules from the module cache.

const (
	published = "v0.99.0"
	password  = "correct horse battery"
)

// goFlags add to the caller's flags, with which the build cache was filled. With -trimpath, that cache also serves modules in temporary
// folders. An application's own packages compile twice as fast without optimizations. Vet is a part of TestGeneratedCodePassesTheLinter.
var goFlags = os.Getenv("GOFLAGS") + " -trimpath '-gcflags=example...=-N -l -dwarf=false' -vet=off -ldflags=-w"

// cgoOfCache returns the CGO_ENABLED with which the build cache was filled. With another one, "make build" would compile nearly everything again.
func cgoOfCache() string {
	if build.Default.CgoEnabled {
		return "1"
	}
	return "0"
}

var full = os.Getenv("LOCKSTEP_TEST_FULL") == "1"

func TestNewFromAGitRepository(t *testing.T) {
	seedtest.Slow(t)
	t.Parallel()
	s := newOfflineShell(t)
	s.env["GONOPROXY"] = lockstepModule
	s.env["GIT_CONFIG_KEY_0"] = "url.file://" + s.commitCheckout() + ".insteadOf"
	s.env["GIT_CONFIG_COUNT"] = "1"
	s.env["GIT_CONFIG_VALUE_0"] = "https://" + lockstepModule
	s.create(`v0\.0\.0-\d{14}-[0-9a-f]{12}`)
	s.use()
}

// The starter's own tests run together with those in _starter/checks.
func TestNewFromACheckoutPassesItsTests(t *testing.T) {
	t.Parallel()
	s := newApplication.copy(t)
	if got := s.run("go list -deps -test ./... tool >/dev/null && go list -m -f {{.Dir}} " + lockstepModule); got != s.checkout+"\n" {
		t.Errorf("the application uses the Lockstep in %s", got)
	}
	if manual := s.findManual(); manual != s.checkout {
		t.Errorf("AGENTS.md leads to %s, want the checkout", manual)
	}
	if !slices.Contains(strings.Fields(s.run("go list -deps")), "time/tzdata") {
		t.Error("the program has no time zones, and neither has its image")
	}
	s.addChecks()
	packages := s.buildTests("./...")
	for _, folder := range packages {
		s.run(testsOf(folder))
	}
	t.Run("PostgreSQL", func(t *testing.T) {
		s.t, s.env["TEST_DATABASE_URL"] = t, emptyPostgres(t)
		for _, folder := range packages {
			s.runWithoutSkips(testsOf(folder) + " -test.v -test.skip DaysPass") // a bubble always has SQLite
		}
	})
}

// addChecks adds the tests of _starter/checks to package site.
func (s *shell) addChecks() {
	must(s.t, os.CopyFS(filepath.Join(s.dir, "internal/site"), os.DirFS("_starter/checks")))
}

// buildTests links the tests of some packages once, for several runs. It returns the folders that have tests.
func (s *shell) buildTests(patterns string) []string {
	s.t.Helper()
	s.run(`go test -count=1 -exec "sh -c 'mv \$0 tests.bin'" ` + patterns)
	return strings.Fields(s.run("find . -name tests.bin | xargs dirname | sort"))
}

// testsOf returns the command that runs what buildTests has linked for a folder.
func testsOf(folder string) string {
	return "cd " + folder + " && ./tests.bin"
}

// emptyPostgres returns the address of a new database, or skips the test.
func emptyPostgres(t *testing.T) string {
	address := cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres")
	parsed, err := url.Parse(address)
	must(t, err)
	parsed.Path = storetest.Empty(t, "pgx", address, "starter")
	return parsed.String()
}

// shell runs commands in a folder. $CHECKOUT is the main folder of Lockstep.
type shell struct {
	t        *testing.T
	dir      string
	env      map[string]string
	checkout string
}

// newShell returns a shell in an empty folder.
func newShell(t *testing.T) *shell {
	checkout, err := filepath.Abs("../..")
	must(t, err)
	return &shell{t: t, dir: t.TempDir(), checkout: checkout, env: map[string]string{
		"CHECKOUT": checkout, "GOFLAGS": goFlags, "GOTOOLCHAIN": "local", "GOWORK": "off", "MAKEFLAGS": "",
		"CGO_ENABLED":  cgoOfCache(),
		"DATABASE_URL": "", "TEST_DATABASE_URL": "", "SECRET_KEYS": "", "ORIGINS": "", "BASE_URL": "", "SMTP_URL": "",
	}}
}

// in returns a shell with the same variables for another test and folder.
func (s *shell) in(t *testing.T, dir string) *shell {
	return &shell{t: t, dir: dir, env: maps.Clone(s.env), checkout: s.checkout}
}

// newOfflineShell returns a shell with a module cache of its own, so that the made-up versions of Lockstep do not reach the real one. All
// other modules in it are links to those that the starter and the library have downloaded.
func newOfflineShell(t *testing.T) *shell {
	newApplication.copy(t)
	s := newShell(t)
	s.run(`go -C "$CHECKOUT" mod tidy -diff; true`) // downloads what only this command reads; "make verify" checks its result
	real, cache := strings.TrimSpace(s.run("go env GOMODCACHE")), t.TempDir()
	for _, folder := range []string{".", "github.com", "cache/download", "cache/download/github.com"} {
		must(t, os.MkdirAll(filepath.Join(cache, folder), 0o777))
		entries, err := os.ReadDir(filepath.Join(real, folder))
		must(t, err)
		for _, entry := range entries {
			if name := entry.Name(); name != "cache" && name != "github.com" && name != "lockstep-go" {
				must(t, os.Symlink(filepath.Join(real, folder, name), filepath.Join(cache, folder, name)))
			}
		}
	}
	maps.Copy(s.env, map[string]string{
		"GOMODCACHE": cache, "GOPROXY": "file://" + filepath.Join(cache, "cache/download"), "GOFLAGS": goFlags + " -modcacherw",
		"GOSUMDB": "off", "GONOPROXY": "none", "GIT_ALLOW_PROTOCOL": "file",
		"GODEBUG": "goindex=0", // an index of modules under temporary paths would never be used again
	})
	return s
}

func (s *shell) command(script string) *exec.Cmd {
	cmd := exec.Command("sh", "-c", script)
	cmd.Dir, cmd.Env = s.dir, os.Environ()
	for name, value := range s.env {
		cmd.Env = append(cmd.Env, name+"="+value)
	}
	return cmd
}

// run returns the output of a script, which must succeed.
func (s *shell) run(script string) string {
	s.t.Helper()
	out, err := s.command(script).CombinedOutput()
	if err != nil {
		s.t.Fatalf("%s: %v\n%s", script, err, out)
	}
	return string(out)
}

// runWithoutSkips runs verbose tests. At least one must pass, and none may be skipped.
func (s *shell) runWithoutSkips(script string) {
	s.t.Helper()
	if out := s.run(script); strings.Contains(out, "--- SKIP") || !strings.Contains(out, "--- PASS") {
		s.t.Errorf("%s has skipped tests:\n%s", script, out)
	}
}

// commitCheckout returns a repository with one commit, which has the files of the checkout as they are.
func (s *shell) commitCheckout() string {
	repository := *s
	repository.dir = s.t.TempDir()
	repository.run("git init -q && git -c core.compression=0 --work-tree=" + quoteForShell(s.checkout) + " add -A && " +
		"git -c user.name=Test -c user.email=test@example.com -c commit.gpgSign=false -c gc.auto=0 -c maintenance.auto=false commit -q -m Test && " +
		"git checkout -q .")
	return repository.dir
}

// create runs the README's command that creates an application. The shell is in its folder afterwards.
func (s *shell) create(versionPattern string) {
	t := s.t
	s.run("go run " + lockstepModule + "/cmd/lockstep@latest new example.com/myapp")
	s.dir = filepath.Join(s.dir, "myapp")
	if goMod := readFile(t, s.dir, "go.mod"); !regexp.MustCompile(lockstepModule+" "+versionPattern+"\n").MatchString(goMod) || strings.Contains(goMod, "replace") {
		t.Fatalf("go.mod does not require Lockstep %s:\n%s", versionPattern, goMod)
	}
	s.run("go list -deps -test ./... tool") // the downloaded module has all packages and embedded files
}

// findManual runs the command with which the application's AGENTS.md finds the manual, and returns the folder that it prints. The pages
// that AGENTS.md names must be in that folder.
func (s *shell) findManual() string {
	t := s.t
	notes := readFile(t, s.dir, "AGENTS.md")
	command := regexp.MustCompile(`(?m)^go .*go list -m .*$`).FindString(notes)
	pages := regexp.MustCompile(`docs/[\w/-]+\.md`).FindAllString(notes, -1)
	if command == "" || !slices.Contains(pages, "docs/README.md") {
		t.Fatalf("AGENTS.md does not say where the manual is:\n%s", notes)
	}
	folder := strings.TrimSpace(s.run(command))
	for _, page := range pages {
		if _, err := os.Stat(filepath.Join(folder, page)); err != nil {
			t.Errorf("AGENTS.md names a page that the manual lacks: %v", err)
		}
	}
	return folder
}

// use starts the created application as the README says, and uses it.
func (s *shell) use() {
	t := s.t
	// "lockstep dev" builds without -trimpath, and would take minutes for the modules in the temporary cache. So unless the test is a full
	// one, the application takes the same files from the checkout and from the real module cache.
	if !full {
		s.env = newShell(t).env
		s.run("go mod edit -require=" + lockstepModule + "@v0.0.0 -replace=" + lockstepModule + `="$CHECKOUT"`)
	}

	s.run("touch migrations/003_link.sql") // as an editor does before the tutorial's SQL is typed
	s.env["ADDR"] = "127.0.0.1:0"
	dev := s.start("exec make dev")
	var found []string
	dev.waitUntil(func() bool {
		found = regexp.MustCompile(`running at (http://\S+)`).FindStringSubmatch(dev.output())
		return found != nil
	})
	registerAndChat(webtest.At(t, found[1]), dev).Close()
	_ = dev.end(syscall.SIGINT) // make reports the interrupt as a failure
}

// registerAndChat registers ada with the link that the program prints, and waits until another of her windows shows a post. It returns
// that window.
func registerAndChat(site *webtest.Site, program *process) *webtest.Page {
	ada := site.Visitor()
	page := ada.Get("/register")
	page.Form("main form").Fill("email", "ada@example.com").Submit()
	var link []string
	program.waitUntil(func() bool {
		link = regexp.MustCompile(regexp.QuoteMeta(site.URL("")) + `(/link\S+)\n`).FindStringSubmatch(program.output())
		return link != nil
	})
	page.Goto(link[1])
	page.Form("main form").Fill("name", "ada").Fill("password", password).Submit()
	other := ada.Get("/")
	page.Form("main form").Fill("text", "Hello").Submit()
	other.WaitText("li", "ada Hello")
	page.Close()
	return other
}

// process is a script that runs in a process group of its own, as in a terminal.
type process struct {
	t     *testing.T
	cmd   *exec.Cmd
	ended chan struct{}
	err   error // valid after ended is closed

	mu  sync.Mutex
	out bytes.Buffer
}

func (s *shell) start(script string) *process {
	p := &process{t: s.t, cmd: s.command(script), ended: make(chan struct{})}
	p.cmd.Stdout, p.cmd.Stderr, p.cmd.SysProcAttr = p, p, &syscall.SysProcAttr{Setpgid: true}
	must(s.t, p.cmd.Start())
	go func() {
		p.err = p.cmd.Wait() // it also waits for the children, which have the same output
		close(p.ended)
	}()
	s.t.Cleanup(func() {
		if _ = p.end(syscall.SIGTERM); p.t.Failed() {
			p.t.Logf("%s:\n%s", script, p.output())
		}
	})
	return p
}

func (p *process) Write(b []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.out.Write(b)
}

func (p *process) output() string {
	p.mu.Lock()
	defer p.mu.Unlock()
	return p.out.String()
}

// waitUntil waits for a condition, for as long as the process runs and the test has time.
func (p *process) waitUntil(done func() bool) {
	p.t.Helper()
	for !done() {
		if deadline, ok := p.t.Deadline(); ok && time.Until(deadline) < 20*time.Second {
			p.t.Fatal("the process is not ready at the test's deadline")
		}
		select {
		case <-p.ended:
			p.t.Fatalf("the process has ended: %v", p.err)
		case <-time.After(50 * time.Millisecond):
		}
	}
}

func (p *process) end(signal syscall.Signal) error {
	select {
	case <-p.ended:
	default:
		_ = syscall.Kill(-p.cmd.Process.Pid, signal) // it may have ended meanwhile
		<-p.ended
	}
	return p.err
}

// server is the program that "make build" has written.
type server struct {
	*webtest.Site
	process *process
}

func (s *shell) serve() server {
	s.env["ADDR"] = processtest.FreeAddress(s.t).String()
	s.env["BASE_URL"] = "http://" + s.env["ADDR"]
	site, p := webtest.At(s.t, s.env["BASE_URL"]), s.start("exec bin/myapp")
	p.waitUntil(func() bool {
		response, err := http.Get(site.URL("/healthz"))
		if err != nil {
			return false
		}
		_, _ = io.Copy(io.Discard, response.Body)
		_ = response.Body.Close()
		if csp := response.Header.Get("Content-Security-Policy"); !strings.HasPrefix(csp, "default-src 'self';") {
			s.t.Fatalf("the Content-Security-Policy is %q", csp)
		}
		return response.StatusCode == http.StatusOK
	})
	return server{site, p}
}

// stop checks that SIGTERM ends the program without an error.
func (s server) stop() {
	s.process.t.Helper()
	must(s.process.t, s.process.end(syscall.SIGTERM))
}
