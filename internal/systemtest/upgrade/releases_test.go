package upgrade

import (
	"bufio"
	"bytes"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/app"
	"github.com/lockstep-go/lockstep/internal/testing/releasetest"
)

// release is a commit whose databases must open.
type release struct {
	name      string // of its dumps and subtests
	format    int
	migration int // the last one that only adds, or 0
	commit    string
	files     []string // of testdata/app and testdata/writer that compile against it
}

var (
	format1    = release{"format1", 1, 0, releasetest.Release01, []string{"actors.go", "process.go", "writer.go"}}
	format2    = release{"format2", 2, 0, releasetest.Release02, []string{"actors.go", "process.go", "writer.go", "format2.go"}}
	migration3 = release{"migration3", 2, 3, releasetest.Release03, []string{"actors.go", "process.go", "writer.go", "format2.go", "migration3.go"}}
	release04  = release{"release04", 2, 3, releasetest.Release04, []string{"actors.go", "process.go", "writer.go", "format2.go", "migration3.go", "jobs.go"}}
	release05  = release{"release05", 2, 3, releasetest.Release05, append(slices.Clone(release04.files), "job_keys.go")}
	release06  = release{"release06", 2, 4, releasetest.Release06, append(slices.Clone(release05.files), "migration4.go")}
	release07  = release{"release07", 2, 4, releasetest.Release07, release06.files}

	releases = []release{format1, format2, migration3, release04, release05, release06, release07}
	// lastRelease is the only one whose processes must work beside those of the current code, and after a rollback.
	lastRelease = releases[len(releases)-1]
)

func (r release) hasJobs() bool { return slices.Contains(r.files, "jobs.go") }
func (r release) hasKeys() bool { return slices.Contains(r.files, "job_keys.go") }

// build compiles the application as a main package of the release, and returns the path of the program.
func (r release) build(t *testing.T) string {
	var sources []string
	for _, name := range r.files {
		found, err := filepath.Glob("testdata/*/" + name)
		check(t, err)
		sources = append(sources, found...)
	}
	return r.buildFiles(t, "./app", sources...)
}

var packageClause = regexp.MustCompile(`(?m)^package \w+$`)

// buildFiles is build for any files of which one has a function Main. They become the package pkg.
func (r release) buildFiles(t *testing.T, pkg string, sources ...string) string {
	folder := t.TempDir()
	var files []string
	add := func(name string, source []byte) {
		files = append(files, filepath.Join(folder, name))
		check(t, os.WriteFile(files[len(files)-1], source, 0o600))
	}
	add("main.go", []byte("package main\n\nfunc main() { Main() }\n"))
	for _, name := range sources {
		source, err := os.ReadFile(name)
		check(t, err)
		add(filepath.Base(filepath.Dir(name))+"_"+filepath.Base(name), packageClause.ReplaceAll(source, []byte("package main")))
	}
	return releasetest.Build(t, r.commit, pkg, files)
}

// process is a running program of a release. See writer.Main for what it reads and prints.
type process struct {
	cmd    *exec.Cmd
	input  io.Writer
	output *bufio.Scanner
	log    bytes.Buffer // complete after kill
}

// start runs a program until it is killed or the test ends.
func start(t *testing.T, program, mode string, db *database) *process {
	t.Helper()
	ctx, cancel := context.WithTimeout(t.Context(), 5*time.Minute)
	t.Cleanup(cancel)
	p := &process{cmd: exec.CommandContext(ctx, program, mode, db.dialect, db.dsn)}
	p.cmd.Stderr = &p.log
	output, err := p.cmd.StdoutPipe()
	check(t, err)
	p.output = bufio.NewScanner(output)
	p.input, err = p.cmd.StdinPipe()
	check(t, err)
	check(t, p.cmd.Start())
	t.Cleanup(func() {
		p.kill()
		if t.Failed() {
			t.Logf("log of the program in mode %s:\n%s", mode, &p.log)
		}
	})
	return p
}

// startStoring starts the release's program, and waits until it has stored its work and is idle.
func (r release) startStoring(t *testing.T, program string, db *database) *process {
	t.Helper()
	if r.format >= 2 {
		db.exec(t, app.CreateSales)
	}
	p := start(t, program, "store", db)
	p.await(t, "open")
	p.await(t, "stored")
	if r.migration >= 4 {
		db.exec(t, app.CountKeys)
	}
	return p
}

func (p *process) await(t *testing.T, line string) {
	t.Helper()
	if !p.output.Scan() || p.output.Text() != line {
		t.Fatalf("the program printed %q, want %q", p.output.Text(), line)
	}
}

// hangAndKill lets the process store the rest of its work, and kills it in the middle of turns and effects.
func (p *process) hangAndKill(t *testing.T) {
	t.Helper()
	_, err := fmt.Fprintln(p.input)
	check(t, err)
	p.await(t, "hanging")
	p.kill()
}

// kill sends SIGKILL and waits for the end. The process may have ended already.
func (p *process) kill() {
	_ = p.cmd.Process.Kill()
	_ = p.cmd.Wait()
}
