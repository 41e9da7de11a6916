package dev

import (
	"io"
	"net"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
	"time"
)

const canceled = "canceled the build"

// holdBuilds makes each build wait before its linker. The result returns the next build that waits, which continues when it gets a byte.
func holdBuilds(t *testing.T) (next func() net.Conn) {
	gate := filepath.Join(t.TempDir(), "gate"+executableSuffix)
	if out, err := exec.Command("go", "build", "-o", gate, "./testdata/gate").CombinedOutput(); err != nil {
		t.Fatalf("%v\n%s", err, out)
	}
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	t.Cleanup(func() { _ = ln.Close() })
	t.Setenv("GATE", ln.Addr().String())
	t.Setenv("GOFLAGS", strings.TrimSpace(userFlags(t.Context(), "."))+" '-toolexec="+gate+"'")
	return func() net.Conn {
		conn, err := ln.Accept()
		must(t, err)
		t.Cleanup(func() { _ = conn.Close() })
		return conn
	}
}

func TestOnlySavesThatOutdateABuildCancelIt(t *testing.T) {
	nextBuild := holdBuilds(t)
	scratch := t.TempDir()
	t.Setenv("TMPDIR", scratch)
	p := launchProject(t, "testdata/saves")
	finish := func(build net.Conn) {
		t.Helper()
		_, err := build.Write([]byte{1})
		must(t, err)
	}
	awaitKilled := func(build net.Conn) {
		_, _ = io.Copy(io.Discard, build) // the connection ends with the process
		p.await(canceled)
	}
	expectNext := func(page string) {
		t.Helper()
		if printed := p.await("running at"); strings.Contains(printed, canceled) || strings.Contains(printed, "does not compile") {
			t.Fatalf("the command has printed %q", printed)
		}
		if _, body := get(t, p.url, nil); !strings.Contains(body, page) {
			t.Fatalf("the page is %q, want %q", body, page)
		}
	}

	t.Log("a style sheet, text, a script that is not embedded, a test and a save without a change let the build finish")
	build := nextBuild()
	p.edit("assets/app.css", "sheet 1", "sheet 2")
	p.write("tailwind.config.js", "")
	p.write("main_test.go", "package main\n")
	p.edit("main.go", "code 1", "code 1")
	p.edit("page.templ", "text 1", "text 2")
	for generated := []byte(nil); !strings.Contains(string(generated), "text 2"); time.Sleep(probeEvery) {
		generated, _ = os.ReadFile(filepath.Join(p.root, "page_templ.go"))
	}
	finish(build)
	expectNext("code 1, text 2, /* sheet 1")

	t.Log("the next build has the style sheet")
	finish(nextBuild())
	expectNext("code 1, text 2, /* sheet 2")

	t.Log("code cancels a build, also from a folder that did not exist")
	p.edit("main.go", "code 1", "code 2")
	build = nextBuild()
	p.edit("main.go", "code 2", "code 3")
	awaitKilled(build)
	build = nextBuild()
	p.write("features/notes/notes.go", "package notes\n")
	awaitKilled(build)
	finish(nextBuild())
	expectNext("code 3, text 2")

	t.Log("a save that restores the running code needs no build")
	p.edit("main.go", "code 3", "code 4")
	build = nextBuild()
	p.edit("main.go", "code 4", "code 3")
	awaitKilled(build)
	p.edit("page.templ", "text 2", "text 3")
	expectNext("code 3, text 3")

	t.Log("only the running program and the templates are left")
	left, err := filepath.Glob(filepath.Join(scratch, "lockstep-dev-*", "*"))
	must(t, err)
	if len(left) != 2 {
		t.Errorf("the temporary files are %q", left)
	}

	t.Log("a broken template cancels a build, and its error shows")
	p.edit("main.go", "code 3", "code 5")
	build = nextBuild()
	p.edit("page.templ", "{ code }", "{ code + * }")
	awaitKilled(build)
	p.await("page.templ:4")
}
