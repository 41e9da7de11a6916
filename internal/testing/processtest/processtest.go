// Package processtest runs the program of an example in a separate process, which a test can kill and start again.
//
//	func TestMain(m *testing.M) { os.Exit(processtest.Main(main, m.Run)) }
//
// [Build] compiles any other program that a test needs.
package processtest

import (
	"bytes"
	"errors"
	"fmt"
	"math/rand/v2"
	"net"
	"os"
	"os/exec"
	"sync"
	"syscall"
	"testing"
	"time"
)

const (
	// programVar is set in the processes that execute the program instead of the tests.
	programVar = "LOCKSTEP_TEST_PROGRAM"
	waitLimit  = 30 * time.Second // for a process to start or to stop; long, because the machine may be busy
)

// Main executes program if Command has started this process, and tests otherwise. It returns the exit code.
func Main(program func(), tests func() int) int {
	if os.Getenv(programVar) == "" {
		return tests()
	}
	program()
	return 0
}

// Command returns a command that executes the program with these arguments. TestMain must call Main.
func Command(args ...string) *exec.Cmd {
	cmd := exec.Command(os.Args[0], args...)
	cmd.Env = append(os.Environ(), programVar+"=1")
	return cmd
}

// Server is a program that listens on the address in its flag -addr. It can be killed and started again at the same address. Only one goroutine can use it at a
// time.
type Server struct {
	Addr   string
	Dir    string // in which the program runs; "" is the folder of the test
	Output Output // of all its processes

	cmd    *exec.Cmd     // nil if no process is running
	exited chan struct{} // closed when the process has ended with err
	err    error
}

// NewServer returns a server with a free address, which is not running yet. It is killed when the test ends.
func NewServer(t *testing.T) *Server {
	t.Helper()
	s := &Server{Addr: FreeAddress(t).String()}
	t.Cleanup(s.Kill)
	return s
}

// FreeAddress returns an address for another process to listen on, which stays free until the test ends. Its port is below those that
// the system gives to other listeners and connections. A UDP socket with the same number keeps the tests of other processes from choosing it.
func FreeAddress(t testing.TB) *net.TCPAddr {
	t.Helper()
	const lowest, count = 20000, 10000
	for range count {
		address := fmt.Sprint("127.0.0.1:", lowest+rand.IntN(count))
		claim, err := net.ListenPacket("udp", address)
		if err != nil {
			continue
		}
		t.Cleanup(func() { _ = claim.Close() })
		if port, err := net.Listen("tcp", address); err == nil && port.Close() == nil {
			return port.Addr().(*net.TCPAddr)
		}
	}
	t.Fatal("no port is free")
	return nil
}

// Start starts a process with further arguments, and returns when it accepts connections.
func (s *Server) Start(args ...string) error {
	cmd := Command(append([]string{"-addr", s.Addr}, args...)...)
	cmd.Dir, cmd.Stdout, cmd.Stderr = s.Dir, &s.Output, &s.Output
	if err := cmd.Start(); err != nil {
		return err
	}
	s.cmd, s.exited = cmd, make(chan struct{})
	go func() {
		s.err = cmd.Wait()
		close(s.exited)
	}()
	for end := time.Now().Add(waitLimit); time.Now().Before(end); time.Sleep(5 * time.Millisecond) {
		select {
		case <-s.exited:
			return fmt.Errorf("the program has ended: %v\n%s", s.err, &s.Output)
		default:
		}
		if conn, err := net.Dial("tcp", s.Addr); err == nil {
			return conn.Close()
		}
	}
	return fmt.Errorf("the program does not listen on %s:\n%s", s.Addr, &s.Output)
}

// Kill ends the process without any cleanup, like a power failure.
func (s *Server) Kill() {
	if s.cmd == nil {
		return
	}
	_ = s.cmd.Process.Kill() // the process may have ended already
	<-s.exited
	s.cmd = nil
}

// Stop sends SIGTERM, and returns the error with which the process has ended.
func (s *Server) Stop() error {
	if err := s.cmd.Process.Signal(syscall.SIGTERM); err != nil {
		return err
	}
	select {
	case <-s.exited:
		return s.err
	case <-time.After(waitLimit):
		return errors.New("the program is still running")
	}
}

// Output collects the output of a program. It is safe for concurrent use.
type Output struct {
	mu  sync.Mutex
	buf bytes.Buffer
}

func (o *Output) Write(b []byte) (int, error) {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.buf.Write(b)
}

func (o *Output) String() string {
	o.mu.Lock()
	defer o.mu.Unlock()
	return o.buf.String()
}
