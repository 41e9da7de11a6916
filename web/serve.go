package web

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"sync"
	"time"

	"github.com/lockstep-go/lockstep/internal/shutdown"
)

// Serve listens on the TCP address addr and calls ServeListener.
func (l *Live) Serve(ctx context.Context, addr string, handler http.Handler) error {
	var listen net.ListenConfig
	ln, err := listen.Listen(ctx, "tcp", addr)
	if err != nil {
		return err
	}
	return l.ServeListener(ctx, ln, handler)
}

// ServeListener runs the runtime, the hub and an HTTP server until ctx ends or one of them fails. Then it closes ln, and lets
// requests finish for Config.Shutdown while actors still handle messages. After that, it closes the sockets of open pages while it
// stops the runtime. The time that jobs and effects have to finish counts from the end of ctx, or from the last start of one
// if that is later. ServeListener returns nil if all of this succeeded. It prints nothing: the caller can log ln.Addr().
//
// The server closes the connections of clients that are too slow. It waits 30 seconds for the body of a request, and one
// second longer for each KiB that arrives. It waits one minute for the client to accept the next 64 KiB of a response. The
// time that a handler needs is not limited, so long polls, streams and large files work. A handler that needs other limits
// sets its own deadlines with http.ResponseController.
//
// If a form is sent to an address without a route, the log says so once for each route of a page. Unless handler is a chi router or an
// http.ServeMux, the server notices that only if the answer has status 405.
func (l *Live) ServeListener(ctx context.Context, ln net.Listener, handler http.Handler) error {
	background, beginShutdown := shutdown.WithClock(context.WithoutCancel(ctx)) // requests need both parts after ctx has ended
	turns := start(background, l.rt.Run)
	sockets := start(background, l.Run)
	unused := &unusedConns{conns: map[net.Conn]bool{}}
	srv := &http.Server{
		Handler:           limitSlowClients(l.checkMount(l.checkFormRoutes(handler))),
		ReadHeaderTimeout: 10 * time.Second,
		IdleTimeout:       2 * time.Minute,
		ErrorLog:          slog.NewLogLogger(l.log.Handler(), slog.LevelWarn),
		ConnState:         unused.track,
	}
	srv.RegisterOnShutdown(unused.close)
	serving := make(chan error, 1)
	go func() { serving <- srv.Serve(ln) }()

	var errs []error
	select {
	case <-ctx.Done():
	case err := <-serving:
		errs = append(errs, fmt.Errorf("serve: %w", err))
	case <-turns.done:
		errs = append(errs, unexpectedEnd("runtime", turns.err))
	case <-sockets.done:
		errs = append(errs, unexpectedEnd("hub", sockets.err))
	}
	beginShutdown()
	limited, cancel := context.WithTimeout(background, l.cfg.Shutdown)
	defer cancel()
	if err := srv.Shutdown(limited); err != nil && !errors.Is(err, net.ErrClosed) {
		srv.Close()
		errs = append(errs, fmt.Errorf("requests were cut off after %v: %w", l.cfg.Shutdown, err))
	}
	turns.cancel(context.Cause(ctx)) // the cause decides whether the runtime waits for jobs
	return errors.Join(append(errs, sockets.stop(), turns.stop())...)
}

// unusedConns are the connections that have not sent a request yet, such as those that browsers and proxies open in advance.
// http.Server.Shutdown waits 5 seconds for them, although it would not answer their request.
type unusedConns struct {
	mu     sync.Mutex
	conns  map[net.Conn]bool
	closed bool
}

func (u *unusedConns) track(conn net.Conn, state http.ConnState) {
	u.mu.Lock()
	defer u.mu.Unlock()
	switch {
	case state != http.StateNew:
		delete(u.conns, conn)
	case u.closed:
		conn.Close()
	default:
		u.conns[conn] = true
	}
}

// close closes the unused connections, and those that the server is still accepting.
func (u *unusedConns) close() {
	u.mu.Lock()
	defer u.mu.Unlock()
	u.closed = true
	for conn := range u.conns {
		conn.Close()
	}
}

// part is a function that runs on its own goroutine until it is stopped.
type part struct {
	cancel context.CancelCauseFunc
	done   chan struct{}
	err    error // valid after done is closed
}

func start(ctx context.Context, run func(context.Context) error) *part {
	ctx, cancel := context.WithCancelCause(ctx)
	p := &part{cancel: cancel, done: make(chan struct{})}
	go func() {
		defer close(p.done)
		p.err = run(ctx)
	}()
	return p
}

// stop ends the function, waits for it and returns its error.
func (p *part) stop() error {
	p.cancel(nil)
	<-p.done
	return p.err
}

// unexpectedEnd returns the error for a part that ended before it was stopped. It returns nil if the part has an error of its
// own, which stop returns.
func unexpectedEnd(name string, err error) error {
	if err != nil {
		return nil
	}
	return fmt.Errorf("the %s stopped unexpectedly", name)
}
