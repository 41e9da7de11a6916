//go:build unix

package web_test

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"os/signal"
	"syscall"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
)

func TestShutdownContextLetsARequestFinishDespiteFurtherSIGTERMs(t *testing.T) {
	afterFirstSignal(t, func(t *testing.T, p stoppingProgram) {
		// Signals arrive asynchronously. With many rounds, some of them arrive while the request is in progress.
		for range 100 {
			mustWork(t, p.Process.Signal(syscall.SIGTERM))
			_, err := fmt.Fprintln(p.input, "echo")
			mustWork(t, err)
			_, err = p.response.ReadString('\n')
			mustWork(t, err)
		}
		mustWork(t, p.input.Close())
		if rest, err := io.ReadAll(p.response); err != nil || string(rest) != "finished" {
			t.Errorf("the response ends with %q and the error %v", rest, err)
		}
		mustWork(t, p.Wait())
	})
}

func TestShutdownContextLetsCtrlCEndTheShutdown(t *testing.T) {
	afterFirstSignal(t, func(t *testing.T, p stoppingProgram) {
		go func() { // the program stops catching Ctrl+C a moment after the context has ended
			for p.Process.Signal(os.Interrupt) == nil {
				time.Sleep(10 * time.Millisecond)
			}
		}()
		if err := p.Wait(); err == nil || err.Error() != "signal: interrupt" {
			t.Errorf("the program has ended with %v, want the interrupt", err)
		}
	})
}

// stoppingProgram is a child process whose shutdown waits for one request. Its response repeats the lines of input until that is closed.
type stoppingProgram struct {
	*exec.Cmd
	input    io.WriteCloser
	response *bufio.Reader
}

// afterFirstSignal calls check once for each signal that begins a shutdown. In the child process, it is the program.
func afterFirstSignal(t *testing.T, check func(*testing.T, stoppingProgram)) {
	const childVariable = "LOCKSTEP_TEST_SIGNALED_CHILD"
	if os.Getenv(childVariable) != "" {
		serveUntilSignal(t)
		return
	}
	if signal.Ignored(os.Interrupt) { // as in a shell's background job; the child would inherit that
		caught := make(chan os.Signal, 1)
		signal.Notify(caught, os.Interrupt)
		defer signal.Ignore(os.Interrupt)
	}
	thisTest := "-test.run=^" + t.Name() + "$"
	for _, first := range []os.Signal{syscall.SIGTERM, os.Interrupt} {
		t.Run(first.String(), func(t *testing.T) {
			ctx, cancel := context.WithTimeout(t.Context(), 2*time.Minute)
			defer cancel()
			cmd := exec.CommandContext(ctx, os.Args[0], thisTest)
			cmd.Env, cmd.Stderr = append(os.Environ(), childVariable+"=1"), os.Stderr
			input, err := cmd.StdinPipe()
			mustWork(t, err)
			output, err := cmd.StdoutPipe()
			mustWork(t, err)
			mustWork(t, cmd.Start())
			var port int
			_, err = fmt.Fscanln(output, &port)
			mustWork(t, err)
			response, err := http.Get(fmt.Sprint("http://127.0.0.1:", port))
			mustWork(t, err)
			defer func() { _ = response.Body.Close() }()

			mustWork(t, cmd.Process.Signal(first))
			_, err = fmt.Fscanf(output, "stopping\n")
			mustWork(t, err)
			check(t, stoppingProgram{Cmd: cmd, input: input, response: bufio.NewReader(response.Body)})
		})
	}
}

// serveUntilSignal prints its port, and "stopping" when the shutdown begins.
func serveUntilSignal(t *testing.T) {
	ctx := runtime.ShutdownContext()
	db, err := sqlite.Open(ctx, ":memory:")
	mustWork(t, err)
	rt, err := runtime.Open(ctx, db, runtime.Config{Shutdown: time.Hour})
	mustWork(t, err)
	live := newLive(t, rt, func(cfg *web.Config) { cfg.Shutdown = time.Hour })
	ln, err := net.Listen("tcp", "127.0.0.1:0")
	mustWork(t, err)
	fmt.Println(ln.Addr().(*net.TCPAddr).Port)
	echo := func(w http.ResponseWriter, _ *http.Request) {
		flush := http.NewResponseController(w).Flush
		_ = flush() // the parent reports an incomplete response
		<-ctx.Done()
		fmt.Println("stopping")
		for lines := bufio.NewScanner(os.Stdin); lines.Scan(); {
			_, _ = fmt.Fprintln(w, lines.Text())
			_ = flush()
		}
		_, _ = fmt.Fprint(w, "finished")
	}
	mustWork(t, live.ServeListener(ctx, ln, http.HandlerFunc(echo)))
	mustWork(t, rt.Close())
	mustWork(t, db.Close())
}
