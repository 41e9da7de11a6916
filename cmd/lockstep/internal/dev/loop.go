package dev

import (
	"cmp"
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/internal/mistake"
)

// slowStart is the time after which pages and the terminal report that the application does not listen yet.
const slowStart = 5 * time.Second

// loop keeps the running application equal to the folder. One goroutine uses it.
type loop struct {
	config
	public    string // the address for the browser
	scratch   string // the folder for temporary files
	folder    *folder
	templates *templates
	board     *board
	proxy     *proxy

	binary string            // the newest successful build
	builds int               // Windows cannot replace a running program, so each build has its own name
	built  map[string]string // the digest of each file in binary, without the text of templates
	app    *process          // nil if none runs
	text   string            // the digest of the text with which app was started
	assets assets            // of the newest version that compiles
}

// run applies each change of the folder, and reports what the application does, until ctx ends.
func (l *loop) run(ctx context.Context) {
	defer l.stop()
	l.say("building; open http://%s", l.public)
	l.update(ctx)
	for {
		var listening, exited <-chan struct{}
		var slow <-chan time.Time
		if l.app != nil {
			listening, exited, slow = l.app.listening, l.app.exited, l.app.slow
		}
		events := l.folder.events
		if slow != nil {
			events = nil // requests wait for this start, and must not wait for the next build too
		}
		select {
		case <-ctx.Done():
			return
		case event := <-events:
			if l.folder.isAffected(event) {
				l.update(ctx)
			}
		case <-listening:
			l.app.slow = nil
			l.board.started(l.app, l.assets)
			l.say("running at http://%s", l.public)
		case <-slow:
			l.app.slow = nil
			const text = "The application does not listen yet. It must serve HTTP on the address in the environment variable ADDR."
			l.say(text)
			l.board.down(&problem{Title: "The application does not answer", Message: text})
		case <-exited:
			p := l.app.output.exitProblem(l.app.err)
			l.app = nil
			l.say("the application has exited; save a file to start it again")
			l.board.down(p)
		}
	}
}

// update does the least that makes pages show what the folder contains.
func (l *loop) update(ctx context.Context) {
	began := time.Now()
	files := l.folder.scan()
	code, text, p := l.templates.generate(files)
	needsBuild := p == nil && l.needsBuild(code)
	previous := l.binary
	if needsBuild {
		p = l.build(ctx, code)
		if p == nil {
			l.say("built in %v", time.Since(began).Round(time.Millisecond))
		}
	}
	if ctx.Err() != nil {
		return
	}
	if p != nil {
		l.say("%s\n%s", strings.ToLower(p.Title), p.Message)
		l.board.compiled(p)
		return
	}
	l.assets = assets{Styles: digestOf(files, ".css"), Scripts: digestOf(files, ".js")}
	if !needsBuild && text == l.text && l.app != nil {
		l.templates.adoptLines()
		l.board.compiled(nil)
		l.board.restyled(l.assets)
		return
	}
	l.stop()
	if previous != l.binary && previous != "" {
		_ = os.Remove(previous) // the folder is removed at the end
	}
	l.text = text
	if err := l.start(); err != nil {
		l.say("start the application: %v", err)
		l.board.down(&problem{Title: "The application does not start", Message: err.Error()})
	}
}

// needsBuild reports whether the binary is out of date, apart from style sheets that the proxy serves itself.
func (l *loop) needsBuild(code map[string]string) bool {
	if l.binary == "" || len(code) != len(l.built) {
		return true
	}
	for name, digest := range code {
		if before, ok := l.built[name]; !ok || before != digest && !l.proxy.serves(name) {
			return true
		}
	}
	return false
}

// build compiles the application into l.binary, or returns why it cannot.
func (l *loop) build(ctx context.Context, code map[string]string) *problem {
	l.builds++
	binary := filepath.Join(l.scratch, fmt.Sprintf("%s-%d%s", filepath.Base(l.root), l.builds, executableSuffix))
	overlay, err := l.templates.writeOverlay()
	if err != nil {
		return &problem{Title: "The build failed", Message: err.Error()}
	}
	args := []string{"build", "-o", binary, "-overlay", overlay, "-trimpath=false", "-buildvcs=false"}
	if !strings.Contains(os.Getenv("GOFLAGS"), "ldflags") {
		args = append(args, "-ldflags=-s -w") // links faster; stacks do not need the tables for debuggers
	}
	cmd := exec.CommandContext(ctx, "go", append(args, l.pkg)...)
	cmd.Dir = l.root
	cmd.Env = append(cmd.Environ(), "GOTMPDIR="+l.scratch)
	isolate(cmd)
	cmd.Cancel = func() error { return kill(cmd.Process) }
	if out, err := cmd.CombinedOutput(); err != nil {
		text := l.templates.translate(cmp.Or(string(out), err.Error()), l.templates.newestLines())
		return compileProblem(l.root, text)
	}
	l.binary, l.built = binary, code
	return nil
}

func (l *loop) start() error {
	l.board.restarting()
	env, err := l.templates.writeText()
	if err != nil {
		return err
	}
	l.templates.adoptLines()
	addr, err := freeAddress()
	if err != nil {
		return err
	}
	cmd := exec.Command(l.binary, l.args...)
	cmd.Dir = l.root
	marker := rand.Text() // no text that the application logs can pass for a mistake
	cmd.Env = append(append(cmd.Environ(), env...), "ADDR="+addr, "LOCKSTEP_DEV_URL=http://"+l.public, mistake.MarkerVariable+"="+marker)
	out := &output{root: l.root, templates: l.templates, board: l.board, addresses: strings.NewReplacer(addr, l.public), marker: marker}
	l.app, err = startProcess(cmd, addr, out, l.stdout, l.stderr)
	return err
}

func (l *loop) stop() {
	if l.app != nil {
		l.board.restarting()
		l.app.stop()
		l.app = nil
	}
}

func (l *loop) say(format string, args ...any) {
	_, _ = fmt.Fprintln(l.stderr, "lockstep dev:", fmt.Sprintf(format, args...))
}

func digest(data []byte) string {
	sum := sha256.Sum256(data)
	return hex.EncodeToString(sum[:8])
}

// digestOf combines the names and digests of the files whose names end with suffix.
func digestOf(files map[string]string, suffix string) string {
	var all []byte
	for _, name := range slices.Sorted(maps.Keys(files)) {
		if strings.HasSuffix(name, suffix) {
			all = fmt.Appendln(all, name, files[name])
		}
	}
	return digest(all)
}
