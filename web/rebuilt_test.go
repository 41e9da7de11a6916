package web_test

import (
	"bufio"
	"encoding/json"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"syscall"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// buildTwice builds two versions of the program in testdata/rebuilt. In the second one a component has another name, and the
// files for browsers have another content.
func buildTwice(t *testing.T) (first, second string) {
	t.Helper()
	dir := t.TempDir()
	style := filepath.Join("..", "static", "lockstep.css")
	text, err := os.ReadFile(style)
	if err != nil {
		t.Fatal(err)
	}
	path, err := filepath.Abs(style)
	if err != nil {
		t.Fatal(err)
	}
	changed, overlay := filepath.Join(dir, "lockstep.css"), filepath.Join(dir, "overlay.json")
	doc, _ := json.Marshal(map[string]any{"Replace": map[string]string{path: changed}})
	for file, text := range map[string]string{changed: string(text) + "/* the second version */\n", overlay: string(doc)} {
		if err := os.WriteFile(file, []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	first, second = filepath.Join(dir, "first"), filepath.Join(dir, "second")
	for _, args := range [][]string{{"-o", first}, {"-o", second, "-ldflags=-X main.name=tally", "-overlay", overlay}} {
		if out, err := exec.Command("go", append(append([]string{"build"}, args...), "./testdata/rebuilt")...).CombinedOutput(); err != nil {
			t.Fatalf("build %v: %v\n%s", args, err, out)
		}
	}
	return first, second
}

// startBuilt runs a program and returns its address. The function stop ends it as a deployment does.
func startBuilt(t *testing.T, binary, addr, file string) (url string, stop func()) {
	t.Helper()
	cmd := exec.Command(binary, addr, file)
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		t.Fatal(err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	ended := false
	t.Cleanup(func() {
		if !ended {
			_ = cmd.Process.Kill()
			_ = cmd.Wait()
		}
	})
	line, err := bufio.NewReader(out).ReadString('\n')
	if err != nil {
		t.Fatalf("%s does not print its address: %v", binary, err)
	}
	return strings.TrimSpace(line), func() {
		t.Helper()
		ended = true
		if err := cmd.Process.Signal(syscall.SIGTERM); err != nil {
			t.Fatal(err)
		}
		if err := cmd.Wait(); err != nil {
			t.Errorf("%s ended with %v", binary, err)
		}
	}
}

func TestR24_PageSurvivesAnUpdateThatRenamesAComponent(t *testing.T) {
	b := chromiumtest.Open(t)
	first, second := buildTwice(t)
	file := filepath.Join(t.TempDir(), "games.db")
	url, stop := startBuilt(t, first, "127.0.0.1:0", file)
	p := b.Visitor(t)
	p.BeforeEveryPage(`window.builds = []
		sessionStorage.loads = Number(sessionStorage.loads ?? 0) + 1
		document.addEventListener("lockstep:build", e => builds.push(e.detail.build))`)
	p.Goto(url)
	const scopes = `[...document.querySelectorAll("[data-ls-scope]")].map(s => s.dataset.lsStatus).join()`
	p.WaitFor(scopes + ` === "connected,connected"`)
	add := func(game string) {
		p.Eval(`fetch("/add/`+game+`", {method: "POST", body: new URLSearchParams()}).then(r => { if (!r.ok) throw new Error(r.status) })`, nil)
	}
	add("one")
	p.WaitText(".score", "1")
	files := p.String(`document.querySelector("script[type=module]").src`)

	stop()
	_, stop = startBuilt(t, second, strings.TrimPrefix(url, "http://"), file)
	defer func() { stop() }()
	p.WaitFor(`sessionStorage.loads === "2" && ` + scopes + ` === "connected,connected"`)
	add("one")
	// The page can reconnect any number of times without loading again.
	for range 3 {
		p.Eval(`dispatchEvent(new PageTransitionEvent("pagehide", {persisted: true}))
			dispatchEvent(new PageTransitionEvent("pageshow", {persisted: true}))`, nil)
		p.WaitFor(scopes + ` === "connected,connected" && document.documentElement.dataset.lsStatus === "connected"`)
	}
	add("two")
	p.WaitText(".banner", "1")
	p.WaitText(".score", "2")
	add("one")
	p.WaitText(".score", "3")
	if got := p.String(`document.querySelector("script[type=module]").src`); got == files {
		t.Errorf("the script is still loaded from %s", got)
	}
	if got := p.String("[sessionStorage.loads, builds.length]"); got != "2,0" {
		t.Errorf("page loads, and lockstep:build events of the new page: %s, want 2,0", got)
	}
	p.Quiet()
}
