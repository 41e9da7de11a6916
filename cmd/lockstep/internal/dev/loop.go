package dev

import (
	"context"
	"crypto/rand"
	"crypto/sha256"
	"encoding/hex"
	"fmt"
	"maps"
	"os"
	"os/exec"
	"path"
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
	public    string   // the address for the browser
	scratch   string   // the folder for temporary files
	flags     []string // of "go build"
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

	hasProblem bool // the terminal last said that the folder does not compile
	isBehind   bool // a file has changed during the last build without canceling it, and no event is left to report that
}

// snapshot is the application's folder at one moment.
type snapshot struct {
	files   map[string]string // the digest of each file
	code    map[string]string // the same without the text of templates
	text    string            // the digest of that text
	problem *problem          // of a template; code and text are then empty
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
		} else if l.isBehind && ctx.Err() == nil {
			l.update(ctx)
			continue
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
	l.isBehind = false
	previous := l.binary
	s := l.compile(ctx)
	if ctx.Err() != nil {
		return
	}
	if p := s.problem; p != nil {
		l.say("%s\n%s", strings.ToLower(p.Title), p.Message)
		l.board.compiled(p)
		l.hasProblem = true
		return
	}
	if l.hasProblem && l.binary == previous {
		l.say("the mistake is corrected")
	}
	l.hasProblem = false
	l.assets = assets{Styles: digestOf(s.files, ".css"), Scripts: digestOf(s.files, ".js")}
	if l.binary == previous && s.text == l.text && l.app != nil {
		l.templates.adoptLines()
		l.board.compiled(nil)
		l.board.restyled(l.assets)
		return
	}
	l.stop()
	if previous != l.binary && previous != "" {
		_ = os.Remove(previous) // the folder is removed at the end
	}
	l.text = s.text
	if err := l.start(); err != nil {
		l.say("start the application: %v", err)
		l.board.down(&problem{Title: "The application does not start", Message: err.Error()})
	}
}

// read scans the folder, and generates the code of the templates that have changed.
func (l *loop) read() snapshot {
	s := snapshot{files: l.folder.scan()}
	s.code, s.text, s.problem = l.templates.generate(s.files)
	return s
}

// compile builds until a build is not outdated. It returns what the binary and the templates then have, or why the folder does not compile.
func (l *loop) compile(ctx context.Context) snapshot {
	began := time.Now()
	s := l.read()
	for s.problem == nil && l.needsBuild(s.code) {
		b := l.startBuild(ctx)
		newest := l.awaitBuild(b, s)
		if ctx.Err() != nil {
			break
		}
		if l.outdates(newest, s) {
			_ = os.Remove(b.binary) // most canceled builds have none
			l.say("a later save has canceled the build")
			began, s = time.Now(), newest
			continue
		}
		l.isBehind = !maps.Equal(s.code, newest.code)
		s.text = newest.text
		if b.failure != "" {
			s.problem = compileProblem(l.root, l.templates.translate(b.failure, l.templates.newestLines()))
			break
		}
		l.binary, l.built = b.binary, s.code
		l.say("built in %v", time.Since(began).Round(time.Millisecond))
	}
	return s
}

// awaitBuild waits for the end of the build of s, and cancels it if a save outdates it. It returns the newest snapshot.
func (l *loop) awaitBuild(b *build, s snapshot) snapshot {
	for {
		select {
		case <-b.done:
			return l.read() // the event of a save can still be settling
		case event := <-l.folder.events:
			if !l.folder.isAffected(event) {
				continue
			}
			if newest := l.read(); l.outdates(newest, s) {
				b.cancel()
				<-b.done
				return newest
			}
		}
	}
}

// outdates reports whether a build of s would be of no use for the newest snapshot. Text and style sheets never cause that, so a tool that
// writes a style sheet again and again cannot keep the application from starting.
func (l *loop) outdates(newest, s snapshot) bool {
	if newest.problem != nil {
		return true
	}
	for _, code := range []map[string]string{newest.code, s.code} {
		for name := range code {
			isBuilt := path.Ext(name) != ".css" && (path.Ext(name) != ".js" || l.folder.isEmbedded(name))
			if isBuilt && newest.code[name] != s.code[name] {
				return true
			}
		}
	}
	return false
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

// startBuild starts to compile the folder with the newest templates.
func (l *loop) startBuild(ctx context.Context) *build {
	l.builds++
	ctx, cancel := context.WithCancel(ctx)
	b := &build{
		binary: filepath.Join(l.scratch, fmt.Sprintf("%s-%d%s", filepath.Base(l.root), l.builds, executableSuffix)),
		cancel: cancel,
		done:   make(chan struct{}),
	}
	overlay, err := l.templates.writeOverlay()
	go func() {
		defer close(b.done)
		defer cancel()
		if err == nil {
			err = goBuild(ctx, l.root, l.scratch, slices.Concat(l.flags, []string{"-overlay", overlay, "-o", b.binary, l.pkg}))
		}
		if err != nil {
			b.failure = err.Error()
		}
	}()
	return b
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
