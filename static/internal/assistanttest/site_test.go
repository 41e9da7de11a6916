package assistanttest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"os/exec"
	"strings"
	"testing"
	"time"

	_ "github.com/jackc/pgx/v5/stdlib"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/internal/testing/storetest"
)

const (
	latency   = 300 * time.Millisecond // of a round trip
	waitLimit = 2 * time.Minute
)

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// build compiles the example and returns the path of its program.
func build(t *testing.T) string {
	t.Helper()
	return processtest.Build(t, "../../..", "./examples/assistant")
}

func emptyDatabase(t *testing.T) string {
	t.Helper()
	server := cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres")
	address, err := url.Parse(server)
	if err != nil || address.Scheme == "" {
		if os.Getenv("LOCKSTEP_TEST_REQUIRE_POSTGRES") == "1" {
			t.Fatal("the example needs LOCKSTEP_TEST_POSTGRES as a URL")
		}
		t.Skip("the example needs LOCKSTEP_TEST_POSTGRES as a URL")
	}
	address.Path = storetest.Empty(t, "pgx", server, "assistant")
	return address.String()
}

// model is a server with the chat API that sends only the tokens that the test gives it.
type model struct {
	t     *testing.T
	url   string
	calls chan *call
}

// call is a request to the model.
type call struct {
	process  string      // that has sent it; each process has its name as its key
	tokens   chan string // closing it completes the answer
	canceled <-chan struct{}
}

func startModel(t *testing.T) *model {
	m := &model{t: t, calls: make(chan *call, 10)}
	server := httptest.NewServer(m)
	t.Cleanup(server.Close)
	m.url = server.URL
	return m
}

func (m *model) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	_, _ = io.Copy(io.Discard, r.Body) // the server notices a closed connection only after the body
	c := &call{strings.TrimPrefix(r.Header.Get("Authorization"), "Bearer "), make(chan string, 100), r.Context().Done()}
	m.calls <- c
	for {
		select {
		case <-c.canceled:
			return
		case token, ok := <-c.tokens:
			if !ok {
				_, _ = fmt.Fprint(w, "data: [DONE]\n\n") // the pages show whether it has arrived
				return
			}
			content, _ := json.Marshal(token) // a string always has an encoding
			_, _ = fmt.Fprintf(w, `data: {"choices":[{"delta":{"content":%s}}]}`+"\n\n", content)
			_ = http.NewResponseController(w).Flush()
		}
	}
}

func (m *model) next() *call { return receive(m.t, m.calls, "a request to the model") }

// write sends each word as a token.
func (c *call) write(text string) {
	for word := range strings.SplitAfterSeq(text, " ") {
		c.tokens <- word
	}
}

func receive[T any](t *testing.T, from <-chan T, what string) (value T) {
	t.Helper()
	select {
	case value = <-from:
	case <-time.After(waitLimit):
		t.Fatal("waited in vain for", what)
	}
	return value
}

// process is a running program.
type process struct {
	address string
	cmd     *exec.Cmd
}

func listen(t *testing.T) net.Listener {
	t.Helper()
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	return listener
}

// startProcess returns when the program accepts connections.
func startProcess(t *testing.T, name, program string, args ...string) *process {
	t.Helper()
	free := listen(t)
	p := &process{address: free.Addr().String()}
	must(t, free.Close())
	p.cmd = exec.Command(program, append(args, "-addr", p.address)...)
	p.cmd.Env = append(os.Environ(), "ASSISTANT_API_KEY="+name, "ASSISTANT_SECRET="+strings.Repeat("s", 32))
	p.cmd.Stderr = t.Output()
	must(t, p.cmd.Start())
	t.Cleanup(p.kill)
	for end := time.Now().Add(waitLimit); time.Now().Before(end); time.Sleep(20 * time.Millisecond) {
		if conn, err := net.Dial("tcp", p.address); err == nil {
			must(t, conn.Close())
			return p
		}
	}
	t.Fatal("the program does not listen")
	return nil
}

// kill sends SIGKILL.
func (p *process) kill() {
	_ = p.cmd.Process.Kill() // it may have ended already
	_ = p.cmd.Wait()
}

// startProxy returns the URL of a load balancer that adds latency. It uses the first process that is alive.
func startProxy(t *testing.T, processes ...*process) string {
	listener := listen(t)
	t.Cleanup(func() { _ = listener.Close() })
	go func() {
		for {
			browser, err := listener.Accept()
			if err != nil {
				return
			}
			go relay(browser, processes)
		}
	}()
	return "http://" + listener.Addr().String()
}

func relay(browser net.Conn, processes []*process) {
	for _, p := range processes {
		if program, err := net.Dial("tcp", p.address); err == nil {
			go delay(program, browser)
			delay(browser, program)
			return
		}
	}
	_ = browser.Close()
}

// delay copies bytes with half of the latency, and then closes their destination.
func delay(to, from net.Conn) {
	type chunk struct {
		bytes []byte
		due   time.Time
	}
	chunks := make(chan chunk, 64)
	go func() {
		defer close(chunks)
		for {
			buffer := make([]byte, 32<<10)
			n, err := from.Read(buffer)
			if err != nil {
				return
			}
			chunks <- chunk{buffer[:n], time.Now().Add(latency / 2)}
		}
	}()
	for c := range chunks {
		time.Sleep(time.Until(c.due))
		_, _ = to.Write(c.bytes) // the copy in the other direction notices a closed connection
	}
	_ = to.Close()
}
