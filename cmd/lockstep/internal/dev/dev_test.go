package dev

import (
	"context"
	"fmt"
	"io/fs"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strconv"
	"strings"
	"sync"
	"syscall"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

const (
	overlay   = `document.querySelector("lockstep-dev")?.shadowRoot`
	connected = `document.querySelector("[data-ls-scope]").dataset.lsStatus === "connected"`
)

// project is a copy of an application in testdata under the command.
type project struct {
	t    *testing.T
	root string
	url  string
	stop func()

	mu      sync.Mutex
	printed string        // what the command has printed since the last await
	grown   chan struct{} // receives when printed has grown
}

func (p *project) Write(line []byte) (int, error) {
	p.mu.Lock()
	defer p.mu.Unlock()
	p.printed += string(line)
	select {
	case p.grown <- struct{}{}:
	default:
	}
	return p.t.Output().Write(line)
}

// await waits until the command prints a text, and returns what it has printed before. A build can take longer than the browser waits for a page.
func (p *project) await(text string) string {
	for ; ; <-p.grown {
		p.mu.Lock()
		before, rest, found := strings.Cut(p.printed, text)
		if found {
			p.printed = rest
		}
		p.mu.Unlock()
		if found {
			return before
		}
	}
}

// startProject returns when the application answers.
func startProject(t *testing.T, folder string) *project {
	t.Helper()
	p := launchProject(t, folder)
	if resp, body := get(t, p.url+"/", nil); resp.StatusCode != http.StatusOK { // waits for the first build
		t.Fatalf("the first request got status %d: %s", resp.StatusCode, body)
	}
	return p
}

func launchProject(t *testing.T, folder string) *project {
	t.Helper()
	p := &project{t: t, root: filepath.Join(t.TempDir(), "my app"), grown: make(chan struct{}, 1)}
	must(t, fs.WalkDir(os.DirFS(folder), ".", func(name string, entry fs.DirEntry, err error) error {
		if err == nil && !entry.IsDir() {
			p.write(strings.TrimSuffix(name, ".txt"), readFile(t, folder, name))
		}
		return err
	}))
	repository, err := filepath.Abs("../../../..")
	must(t, err)
	const module = "github.com/lockstep-go/lockstep"
	p.write("go.mod", strings.Replace(readFile(t, repository, "go.mod"), module, "app", 1)+
		fmt.Sprintf("\nrequire %s v0.0.0\nreplace %[1]s => %q\n", module, repository))
	p.write("go.sum", readFile(t, repository, "go.sum"))

	ln, err := listen("127.0.0.1:0")
	must(t, err)
	p.url = "http://" + ln.Addr().String()
	ctx, cancel := context.WithCancel(t.Context())
	done := make(chan error)
	go func() { done <- serve(ctx, ln, config{root: p.root, pkg: ".", stdout: p, stderr: p}) }()
	p.stop = sync.OnceFunc(func() {
		cancel()
		must(t, <-done)
	})
	t.Cleanup(p.stop)
	return p
}

// write saves a file as many editors do: under another name, which is then renamed.
func (p *project) write(name, content string) {
	p.t.Helper()
	file := filepath.Join(p.root, name)
	must(p.t, os.MkdirAll(filepath.Dir(file), 0o700))
	must(p.t, os.WriteFile(file+"~", []byte(content), 0o600))
	must(p.t, os.Rename(file+"~", file))
}

func (p *project) edit(name, old, replacement string) {
	p.t.Helper()
	p.line(name, old)
	p.write(name, strings.ReplaceAll(readFile(p.t, p.root, name), old, replacement))
}

// line returns the position of a text in a file, as pages show it.
func (p *project) line(name, text string) string {
	p.t.Helper()
	before, _, ok := strings.Cut(readFile(p.t, p.root, name), text)
	if !ok {
		p.t.Fatalf("%s does not contain %q", name, text)
	}
	return fmt.Sprintf("%s:%d", name, strings.Count(before, "\n")+1)
}

func readFile(t *testing.T, folder, name string) string {
	t.Helper()
	content, err := os.ReadFile(filepath.Join(folder, name))
	must(t, err)
	return string(content)
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func waitProblem(page *chromiumtest.Page, position, message string) {
	page.WaitFor(fmt.Sprintf(`%s?.querySelector("h2")?.textContent === %q && %[1]s.querySelector("pre").textContent.includes(%[3]q)`, overlay, position, message))
}

// The steps share one application, because each build costs seconds. Two builds succeed.
func TestOpenPageShowsSavedChangesAndErrors(t *testing.T) {
	browser := chromiumtest.Open(t)
	scratch := t.TempDir()
	t.Setenv("TMPDIR", scratch)
	p := startProject(t, "testdata/app")
	page := browser.Visitor(t)
	page.Goto(p.url)
	page.WaitFor(connected)
	clicks := 0
	click := func() {
		clicks++
		page.WaitFor(connected + ` && !document.querySelector("form").ariaBusy`)
		page.Eval(`document.querySelector("form").requestSubmit()`, nil)
	}
	click()
	page.WaitText("ol", "Old item 1;")
	page.Type("#note", "typed")
	page.Eval(`scrollTo(0, 900); window.isSameDocument = true`, nil)
	expectKept := func() {
		t.Helper()
		const want = "true typed note 900"
		if got := page.String(`[window.isSameDocument, note.value, document.activeElement.id, scrollY].join(" ")`); got != want {
			t.Fatalf("document, text, focus and scroll position are %q, want %q", got, want)
		}
	}

	t.Log("text shows in components and lists, and a push keeps it")
	p.edit("page.templ", "Old", "New")
	page.WaitText("#total", "New total 1")
	page.WaitText("title", "New title")
	click()
	page.WaitText("#total", "New total 2")
	page.WaitText("ol", "New item 1;New item 2;")
	expectKept()

	t.Log("a style sheet shows without a restart")
	pid := readFile(t, p.root, "pid")
	p.edit("assets/app.css", "1, 1, 1", "2, 2, 2")
	page.WaitFor(`getComputedStyle(document.querySelector("h1")).color === "rgb(2, 2, 2)"`)
	if readFile(t, p.root, "pid") != pid {
		t.Error("a style sheet has restarted the application")
	}

	t.Log("errors of templ and of the compiler name the line of the template")
	p.edit("page.templ", "{ n };", "{ n + * };")
	p.await("does not compile")
	waitProblem(page, p.line("page.templ", "{ n + * }"), "")
	p.edit("page.templ", "{ n + * };", "{ missing };")
	p.await("undefined: missing")
	waitProblem(page, p.line("page.templ", "{ missing }"), "undefined: missing")
	p.edit("page.templ", "{ missing };", "{ n };")
	page.WaitFor("!" + overlay)

	t.Log("a panic in a pushed component names its line, which an edit of text has moved")
	p.edit("page.templ", "<main>", "<main>\n<hr/>\n")
	page.WaitFor(`document.querySelector("hr") && ` + connected)
	p.write("fail-component", "")
	click()
	waitProblem(page, p.line("page.templ", "clicks[99]"), "index out of range")
	must(t, os.Remove(filepath.Join(p.root, "fail-component")))

	t.Log("a program that exits at its start")
	p.write("fail-start", "")
	p.edit("page.templ", "<hr/>", "")
	waitProblem(page, p.line("main.go", "// in failIf"), "found fail-start")
	must(t, os.Remove(filepath.Join(p.root, "fail-start")))

	t.Log("code shows, also from a folder that did not exist")
	p.edit("main.go", `"github.com/a-h/templ"`, `"app/words/en"; "github.com/a-h/templ"`)
	p.edit("main.go", `"Hello"`, "en.Greeting")
	p.write("words/en/words.go", "package en\n\nconst Greeting = unknown\n")
	p.await("undefined: unknown")
	waitProblem(page, "words/en/words.go:3", "undefined: unknown")
	p.edit("words/en/words.go", "unknown", `"Welcome"`)
	p.await("running at")
	page.WaitText("h1", "Welcome")
	page.WaitFor("!" + overlay + " && " + connected)
	page.WaitText("#total", "New total "+strconv.Itoa(clicks))
	expectKept()

	t.Log("a panic in a plain handler, and a page without the client under the strictest policy")
	p.write("fail-handler", "")
	page.Goto(p.url + "/plain")
	waitProblem(page, p.line("main.go", "// in failIf"), "found fail-handler")
	must(t, os.Remove(filepath.Join(p.root, "fail-handler")))
	p.edit("page.templ", "New heading", "Second heading")
	page.WaitFor(`document.querySelector("h1")?.textContent === "Second heading" && document.readyState === "complete" && !` + overlay)
	page.Type("#note", "typed")
	p.edit("page.templ", "Second heading", "Third heading")
	page.WaitText("h1", "Third heading")
	if got := page.String("note.value"); got != "typed" {
		t.Errorf("the field has %q", got)
	}
	page.Quiet()

	t.Log("the end leaves no process, no temporary file and ordinary generated code")
	p.stop()
	last, err := strconv.Atoi(readFile(t, p.root, "pid"))
	must(t, err)
	if process, err := os.FindProcess(last); err == nil && process.Signal(syscall.Signal(0)) == nil {
		t.Error("the application still runs")
	}
	if left, _ := filepath.Glob(filepath.Join(scratch, "lockstep-dev-*")); len(left) > 0 {
		t.Errorf("left behind: %v", left)
	}
	if code := readFile(t, p.root, "page_templ.go"); !strings.Contains(code, "Third heading") || strings.Contains(code, "//line") {
		t.Errorf("page_templ.go is not what templ generates:\n%s", code)
	}
}

func TestAddressMustBeFreeAndLoopback(t *testing.T) {
	taken, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	defer func() { _ = taken.Close() }()
	for addr, want := range map[string]string{taken.Addr().String(): "choose another one", "0.0.0.0:0": "loopback", "8080": "must be like"} {
		if err := Run(t.Context(), []string{"-addr", addr}, t.Output(), t.Output()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%s: got %v, want an error with %q", addr, err, want)
		}
	}
}
