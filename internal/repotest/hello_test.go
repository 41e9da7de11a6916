package repotest

import (
	"bytes"
	"fmt"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// helloFiles are the files of examples/hello, the counter with which the guide to actors on pages begins.
var helloFiles = []string{"main.go", "page.templ"}

func TestGuideShowsTheCounterAsItIs(t *testing.T) {
	t.Chdir(mainFolder)
	const path = "docs/guide/actor-pages.md"
	guide, err := os.ReadFile(path)
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range helloFiles {
		text, err := os.ReadFile(filepath.Join("examples/hello", name))
		if err != nil {
			t.Fatal(err)
		}
		if !strings.Contains(string(guide), "```"+strings.TrimPrefix(filepath.Ext(name), ".")+"\n"+string(text)+"```") {
			t.Errorf("%s does not contain examples/hello/%s as it is", path, name)
		}
	}
}

// A click in one window changes the other one. After the program was killed and started again, both windows continue with the stored count.
func TestCounterIsLiveInTwoWindows(t *testing.T) {
	skipIfShort(t)
	t.Chdir(mainFolder)
	dir := t.TempDir()
	address := processtest.FreeAddress(t).String()
	here, err := os.Getwd()
	if err != nil {
		t.Fatal(err)
	}
	for _, name := range []string{"go.mod", "go.sum", "main.go", "page_templ.go"} {
		text, err := os.ReadFile(filepath.Join("examples/hello", name))
		if err != nil {
			t.Fatal(err)
		}
		text = bytes.ReplaceAll(text, []byte("127.0.0.1:8080"), []byte(address))
		text = bytes.ReplaceAll(text, []byte("=> ../.."), []byte("=> "+here))
		if err := os.WriteFile(filepath.Join(dir, name), text, 0o600); err != nil {
			t.Fatal(err)
		}
	}
	run(t, dir, "go", "build", "-o", "program", ".")
	kill := start(t, dir, address)
	site := webtest.At(t, "http://"+address)
	first, second := site.Visitor().Get("/"), site.Visitor().Get("/")
	clicks := func(p *webtest.Page, n int) {
		t.Helper()
		want := fmt.Sprintf("%d clicks", n)
		for end := time.Now().Add(time.Minute); !strings.Contains(p.Text("h1"), want); time.Sleep(20 * time.Millisecond) {
			if time.Now().After(end) {
				t.Fatalf("the page shows %q, want %q", p.Text("h1"), want)
			}
		}
	}
	clicks(second, 0)
	first.Submit("form", nil)
	clicks(first, 1)
	clicks(second, 1)
	kill()
	start(t, dir, address)
	second.Submit("form", nil)
	clicks(first, 2)
	clicks(second, 2)
}

// skipIfShort leaves a test that builds and runs programs out of "make verify".
func skipIfShort(t *testing.T) {
	if testing.Short() {
		t.Skip("runs in make test-examples")
	}
}

func run(t *testing.T, dir string, command ...string) {
	t.Helper()
	cmd := exec.Command(command[0], command[1:]...)
	cmd.Dir = dir
	if out, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s: %v\n%s", strings.Join(command, " "), err, out)
	}
}

// start runs the program until kill is called or the test ends, and returns when it accepts connections.
func start(t *testing.T, dir, address string) (kill func()) {
	t.Helper()
	cmd := exec.Command("./program")
	cmd.Dir = dir
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	kill = func() {
		cmd.Process.Kill()
		cmd.Wait()
	}
	t.Cleanup(kill)
	for end := time.Now().Add(time.Minute); ; time.Sleep(20 * time.Millisecond) {
		c, err := net.Dial("tcp", address)
		if err == nil {
			c.Close()
			return kill
		}
		if time.Now().After(end) {
			t.Fatalf("the program does not listen: %v", err)
		}
	}
}
