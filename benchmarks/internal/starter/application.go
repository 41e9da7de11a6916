package starter

import (
	"bufio"
	"cmp"
	"context"
	"crypto/rand"
	"fmt"
	"io"
	"net"
	"net/http"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"time"
)

const (
	// Patience limits each wait for the application.
	Patience = time.Minute

	maxProblems = 20 // an overloaded application can log one for each page
)

// problem matches the lines of the output that report one. The application's main function puts its name before a fatal error.
var problem = regexp.MustCompile(` WARN | ERROR |^[a-z]+: `)

// Application is the running program.
type Application struct {
	Site  string      // its URL
	Probe string      // the URL of PROBE_ADDR, at which a file that the benchmark has added can listen
	Links chan string // the paths in the e-mails that it prints

	process  *exec.Cmd
	profiler string // a URL
}

// Start returns when the program answers. The caller stops it.
func Start(ctx context.Context, program string, db *Database) (*Application, error) {
	addrs, err := freeAddresses(3)
	if err != nil {
		return nil, err
	}
	a := &Application{
		Site:     "http://" + addrs[0],
		Probe:    "http://" + addrs[1],
		Links:    make(chan string, 1),
		process:  exec.CommandContext(ctx, program),
		profiler: "http://" + addrs[2],
	}
	a.process.Env = append(os.Environ(), "ADDR="+addrs[0], "PROBE_ADDR="+addrs[1], "PROFILER_ADDR="+addrs[2], "BASE_URL="+a.Site,
		"DATABASE_URL="+db.Address, "SMTP_URL=", "SECRET_KEYS="+rand.Text()+rand.Text())
	output, err := a.process.StdoutPipe()
	if err != nil {
		return nil, err
	}
	a.process.Stderr = a.process.Stdout
	if err := a.process.Start(); err != nil {
		return nil, err
	}
	go a.readOutput(output)
	for began := time.Now(); ctx.Err() == nil && time.Since(began) < Patience; time.Sleep(50 * time.Millisecond) {
		if _, err = Get(ctx, a.Site+"/healthz"); err == nil {
			return a, nil
		}
	}
	a.Stop()
	return nil, fmt.Errorf("wait for the application: %w", cmp.Or(ctx.Err(), err))
}

// readOutput finds the links of e-mails, and prints the first warnings and errors.
func (a *Application) readOutput(output io.Reader) {
	problems := 0
	for lines := bufio.NewScanner(output); lines.Scan(); {
		line := lines.Text()
		if path, isLink := strings.CutPrefix(line, a.Site); isLink {
			a.Links <- path
		} else if problems < maxProblems && problem.MatchString(line) {
			fmt.Fprintln(os.Stderr, line)
			if problems++; problems == maxProblems {
				fmt.Fprintln(os.Stderr, "further problems of the application are not shown")
			}
		}
	}
}

// Stop kills the program and waits for its end.
func (a *Application) Stop() {
	_ = a.process.Process.Kill() // it may have ended already
	_ = a.process.Wait()         // reports the signal
}

// SaveProfile takes a CPU profile for the time d. The program must have the file Profiler.
func (a *Application) SaveProfile(ctx context.Context, file string, d time.Duration) error {
	return a.save(ctx, file, fmt.Sprint("profile?seconds=", max(1, int(d.Seconds()))), d+Patience)
}

// SaveHeap collects the garbage, and takes a profile of the memory that is left. The program must have the file Profiler.
func (a *Application) SaveHeap(ctx context.Context, file string) error {
	return a.save(ctx, file, "heap?gc=1", Patience)
}

func (a *Application) save(ctx context.Context, file, request string, limit time.Duration) error {
	ctx, cancel := context.WithTimeout(ctx, limit)
	defer cancel()
	profile, err := Browser{Site: a.profiler, Client: http.DefaultClient}.Get(ctx, "/debug/pprof/"+request)
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o750); err != nil {
		return err
	}
	return os.WriteFile(file, profile, 0o600)
}

// freeAddresses returns n different addresses on this machine.
func freeAddresses(n int) ([]string, error) {
	var addrs []string
	for range n {
		listener, err := net.Listen("tcp", "127.0.0.1:0")
		if err != nil {
			return nil, err
		}
		defer func() { _ = listener.Close() }() // it has no connections
		addrs = append(addrs, listener.Addr().String())
	}
	return addrs, nil
}
