// Package dev is the command "lockstep dev". It builds and runs the application in the current folder, and makes open pages show each
// saved change and each error.
//
// The browser talks to a reverse proxy on a loopback address. The application listens behind it, on the address in its environment
// variable ADDR. LOCKSTEP_DEV_URL has the address for the browser, for links in e-mails. The proxy adds a script to pages, which morphs a
// page into a fresh copy of itself after a change. A deployed program contains none of this.
//
// What a save costs depends on what it changes:
//
//	a style sheet whose URL path is its path in the folder   nothing: the proxy serves the file
//	text and markup in a template                            a restart: templ's development mode reads the text from files
//	Go code, go.mod, a script or an embedded file            a build and a restart
//
// A build compiles the application's own packages without optimizations, and is canceled if a later save outdates it.
//
// Text needs a restart because the hub keeps rendered HTML, which it would send to pages again. Requests wait during a restart. If a build
// fails, the previous program keeps running. Panics are read from the application's output, and so are the notices of package mistake.
package dev

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/signal"
	"path/filepath"
	"sync"
	"syscall"
	"time"
)

// Run runs the application in the current folder until ctx ends or the process is interrupted. It then stops the application, removes its
// temporary files and returns nil. Mistakes in the application do not end it. args are the arguments after "dev".
func Run(ctx context.Context, args []string, stdout, stderr io.Writer) error {
	flags := flag.NewFlagSet("lockstep dev", flag.ContinueOnError)
	flags.SetOutput(stderr)
	addr := flags.String("addr", cmp.Or(os.Getenv("ADDR"), "127.0.0.1:8080"), "the loopback `address` for the browser; ADDR sets the default")
	pkg := flags.String("package", ".", "the main `package` of the application")
	flags.Usage = func() {
		_, _ = fmt.Fprintln(stderr, "usage: lockstep dev [flags] [-- arguments of the application]")
		flags.PrintDefaults()
	}
	if err := flags.Parse(args); errors.Is(err, flag.ErrHelp) {
		return nil
	} else if err != nil {
		return err
	}
	ctx, stop := signal.NotifyContext(ctx, os.Interrupt, syscall.SIGTERM, syscall.SIGHUP)
	defer stop()
	ln, err := listen(*addr)
	if err != nil {
		return err
	}
	return serve(ctx, ln, config{root: ".", pkg: *pkg, args: flags.Args(), stdout: stdout, stderr: stderr})
}

type config struct {
	root           string // the application's folder
	pkg            string
	args           []string
	stdout, stderr io.Writer
}

// listen opens the address for the browser. It refuses addresses that other machines can reach, because pages show source code.
func listen(addr string) (net.Listener, error) {
	host, port, err := net.SplitHostPort(addr)
	if err != nil {
		return nil, fmt.Errorf("the address %q must be like 127.0.0.1:8080", addr)
	}
	if host == "" || host == "localhost" {
		host = "127.0.0.1"
	}
	if !net.ParseIP(host).IsLoopback() {
		return nil, fmt.Errorf("the address %q must be a loopback address like 127.0.0.1:8080, because pages show source code", addr)
	}
	ln, err := net.Listen("tcp", net.JoinHostPort(host, port))
	if err != nil {
		return nil, fmt.Errorf("%w\nStop the program that uses the port, or choose another one: ADDR=127.0.0.1:8081", err)
	}
	return ln, nil
}

// serve runs the proxy on ln and follows the folder until ctx ends. It closes ln.
func serve(ctx context.Context, ln net.Listener, cfg config) error {
	defer func() { _ = ln.Close() }()
	root, err := realPath(cfg.root)
	if err != nil {
		return err
	}
	scratch, err := os.MkdirTemp("", "lockstep-dev-")
	if err != nil {
		return err
	}
	defer func() { _ = os.RemoveAll(scratch) }()
	if scratch, err = realPath(scratch); err != nil {
		return err
	}
	var terminal sync.Mutex
	cfg.root, cfg.stdout, cfg.stderr = root, lockedWriter{&terminal, cfg.stdout}, lockedWriter{&terminal, cfg.stderr}

	folder, err := watchFolder(ctx, root, cfg.stderr)
	if err != nil {
		return fmt.Errorf("watch %s: %w", root, err)
	}
	defer folder.close()

	board := newBoard()
	proxy := newProxy(root, board)
	server := &http.Server{Handler: proxy, ReadHeaderTimeout: 10 * time.Second, BaseContext: func(net.Listener) context.Context { return ctx }}
	var serving sync.WaitGroup
	serving.Go(func() { _ = server.Serve(ln) }) // it ends only when it is closed
	defer serving.Wait()
	defer func() { _ = server.Close() }()

	l := loop{config: cfg, public: ln.Addr().String(), scratch: scratch, folder: folder, board: board, proxy: proxy}
	l.templates = newTemplates(root, scratch, aliasFolder(scratch))
	l.flags = buildFlags(userFlags(ctx, root))
	l.run(ctx)
	return nil
}

// realPath returns an absolute path without symbolic links, which is the form that templ and the compiler report.
func realPath(path string) (string, error) {
	path, err := filepath.Abs(path)
	if err != nil {
		return "", err
	}
	return filepath.EvalSymlinks(path)
}

// lockedWriter lets several goroutines write whole lines.
type lockedWriter struct {
	mu *sync.Mutex
	w  io.Writer
}

func (w lockedWriter) Write(p []byte) (int, error) {
	w.mu.Lock()
	defer w.mu.Unlock()
	return w.w.Write(p)
}
