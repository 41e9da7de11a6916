package web_test

import (
	"bufio"
	"context"
	"errors"
	"io"
	"log/slog"
	"net"
	"net/http"
	"testing"
	"testing/synctest"
	"time"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// send opens a connection and writes a request to it. The client then reads all that arrives, and answers nothing.
func (l *pipeListener) send(t *testing.T, request string, wantStatus int) {
	t.Helper()
	client, server := net.Pipe()
	l.conns <- server
	if _, err := io.WriteString(client, request); err != nil {
		t.Error(err)
	}
	answer := bufio.NewReader(client)
	if wantStatus != 0 {
		if response, err := http.ReadResponse(answer, nil); err != nil || response.StatusCode != wantStatus {
			t.Errorf("the answer is %v, %v; want the status %d", response, err, wantStatus)
		}
	}
	go func() { _, _ = io.Copy(io.Discard, answer) }() // until the server closes the connection
}

// The job of this test runs until its context ends, and then needs 200 ms to return. Its grace is 3 s.
func TestG31_GraceCountsFromTheSignal(t *testing.T) {
	const socket = "GET /lockstep/socket HTTP/1.1\r\nHost: site.example\r\nOrigin: http://site.example\r\n" +
		"Connection: Upgrade\r\nUpgrade: websocket\r\nSec-WebSocket-Version: 13\r\nSec-WebSocket-Key: AAAAAAAAAAAAAAAAAAAAAA==\r\n" +
		"Sec-WebSocket-Protocol: " + wire.Subprotocol + "\r\n\r\n"
	slow := func(takes string) string { return "GET /slow/" + takes + " HTTP/1.1\r\nHost: site.example\r\n\r\n" }
	for _, c := range []struct {
		name, request string
		status        int
		want          time.Duration // from the signal to the end of Serve, rounded down to seconds
	}{
		{"a page that is asleep", socket, http.StatusSwitchingProtocols, 3 * time.Second},
		{"a connection without a request", "GET", 0, 3 * time.Second},
		{"a request within the grace", slow("2s"), 0, 3 * time.Second},
		{"a request that outlasts the runtime's Shutdown", slow("8s"), 0, 8 * time.Second},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				job := actors.Job[string]("endless")
				rt := openWithJob(t, job.By(func(ctx context.Context, _ actors.JobCall[string]) error {
					<-ctx.Done()
					time.Sleep(200 * time.Millisecond)
					return ctx.Err()
				}))
				live := newLive(t, rt)
				r := chi.NewRouter()
				live.Mount(r)
				r.Get("/slow/{takes}", func(_ http.ResponseWriter, r *http.Request) {
					takes, _ := time.ParseDuration(r.PathValue("takes"))
					time.Sleep(takes)
				})
				ln := &pipeListener{conns: make(chan net.Conn), closed: make(chan struct{})}
				ctx, signal := context.WithCancel(t.Context())
				ended := make(chan error)
				go func() { ended <- live.ServeListener(ctx, ln, r) }()
				if err := job.Enqueue(ctx, rt, ""); err != nil {
					t.Error(err)
				}
				time.Sleep(time.Second)
				ln.send(t, c.request, c.status)
				synctest.Wait()

				signal()
				began := time.Now()
				if err := <-ended; err != nil || time.Since(began).Truncate(time.Second) != c.want {
					t.Errorf("Serve returned %v after %v, want nil in the second after %v", err, time.Since(began), c.want)
				}
			})
		})
	}
}

// Each job takes a second, and the request outlasts the grace of 3 s.
func TestG31_JobThatStartsDuringASlowRequestHasItsWholeGrace(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		job := actors.Job[int]("short")
		rt := openWithJob(t, job.By(func(ctx context.Context, _ actors.JobCall[int]) error {
			select {
			case <-time.After(time.Second):
			case <-ctx.Done():
				t.Error("a job was interrupted")
			}
			return ctx.Err()
		}))
		slow := http.HandlerFunc(func(http.ResponseWriter, *http.Request) { time.Sleep(4200 * time.Millisecond) })
		ln := &pipeListener{conns: make(chan net.Conn), closed: make(chan struct{})}
		ctx, signal := context.WithCancel(t.Context())
		ended := make(chan error)
		go func() { ended <- newLive(t, rt).ServeListener(ctx, ln, slow) }()
		if err := job.EnqueueMany(ctx, rt, make([]int, 200)); err != nil {
			t.Error(err)
		}
		time.Sleep(1300 * time.Millisecond)
		ln.send(t, "GET / HTTP/1.1\r\nHost: site.example\r\n\r\n", 0)
		synctest.Wait()
		signal()
		if err := <-ended; err != nil {
			t.Error(err)
		}
	})
}

// openWithJob opens a runtime whose Shutdown is 6 s.
func openWithJob(t *testing.T, job actors.JobExecutor) *runtime.Runtime {
	t.Helper()
	db, err := sqlite.Open(t.Context(), ":memory:")
	if err != nil {
		t.Fatal(err)
	}
	rt, err := runtime.Open(t.Context(), db, runtime.Config{
		Jobs: []actors.JobExecutor{job}, Policy: actors.InsecureAllowAll(), Shutdown: 6 * time.Second, Logger: slog.New(slog.DiscardHandler),
	})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		if err := errors.Join(rt.Close(), db.Close()); err != nil {
			t.Error(err)
		}
	})
	return rt
}
