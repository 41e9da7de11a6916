package main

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

const programName = "office-app"

var resources = []string{
	"categories name:string",
	"products name:string price:money stock:int status:enum:draft,active notes:text? released:date? category:references",
}

// problem matches the lines of the output that report one.
var problem = regexp.MustCompile(` WARN | ERROR |^office: |^panic: `)

// profiler is the only file that the benchmark adds to the application, and only for -cpuprofile.
const profiler = `package main

import (
	"net/http"
	"net/http/pprof"
	"os"
)

func init() {
	if addr := os.Getenv("PROFILER_ADDR"); addr != "" {
		go http.ListenAndServe(addr, http.HandlerFunc(pprof.Profile))
	}
}
`

// buildApplication creates the application unless the folder has one, and returns the path of its program.
func buildApplication(ctx context.Context, folder, scratch string) (string, error) {
	folder, err := filepath.Abs(cmp.Or(folder, filepath.Join(scratch, "app")))
	if err != nil {
		return "", err
	}
	if _, err := os.Stat(filepath.Join(folder, "go.mod")); err != nil {
		if err := generateApplication(ctx, folder); err != nil {
			return "", err
		}
	}
	if *profiles != "" {
		if err := os.WriteFile(filepath.Join(folder, "office_profiler.go"), []byte(profiler), 0o600); err != nil {
			return "", err
		}
	}
	program := filepath.Join(scratch, programName)
	_, err = runGo(ctx, folder, "build", "-o", program, ".")
	return program, err
}

// generateApplication runs the commands that a user would run.
func generateApplication(ctx context.Context, folder string) error {
	checkout, err := runGo(ctx, ".", "list", "-m", "-f", "{{.Dir}}", "github.com/lockstep-go/lockstep")
	if err != nil {
		return err
	}
	if _, err := runGo(ctx, checkout, "run", "./cmd/lockstep", "new", "example.com/office", folder); err != nil {
		return err
	}
	for _, resource := range resources {
		if _, err := runGo(ctx, folder, strings.Fields("tool lockstep generate --shared "+resource)...); err != nil {
			return err
		}
	}
	return nil
}

func runGo(ctx context.Context, folder string, args ...string) (string, error) {
	var problems strings.Builder
	cmd := exec.CommandContext(ctx, "go", args...)
	cmd.Dir, cmd.Stderr = folder, &problems
	output, err := cmd.Output()
	if err != nil {
		return "", fmt.Errorf("go %s: %w\n%s", strings.Join(args, " "), err, &problems)
	}
	return strings.TrimSpace(string(output)), nil
}

// application is the running program.
type application struct {
	process        *exec.Cmd
	site, profiler string      // URLs
	links          chan string // the paths in the e-mails that it prints
}

// startApplication returns when the program answers. The caller stops it.
func startApplication(ctx context.Context, program, databaseURL string) (*application, error) {
	addr, err := freeAddress()
	if err != nil {
		return nil, err
	}
	profilerAddr, err := freeAddress()
	if err != nil {
		return nil, err
	}
	a := &application{process: exec.CommandContext(ctx, program), site: "http://" + addr, profiler: "http://" + profilerAddr, links: make(chan string, 1)}
	a.process.Env = append(os.Environ(), "ADDR="+addr, "BASE_URL="+a.site, "DATABASE_URL="+databaseURL, "SMTP_URL=",
		"SECRET_KEYS="+rand.Text()+rand.Text(), "PROFILER_ADDR="+profilerAddr)
	output, err := a.process.StdoutPipe()
	if err != nil {
		return nil, err
	}
	a.process.Stderr = a.process.Stdout
	if err := a.process.Start(); err != nil {
		return nil, err
	}
	go a.readOutput(output)
	for began := time.Now(); ctx.Err() == nil && time.Since(began) < patience; time.Sleep(50 * time.Millisecond) {
		if _, err = fetch(ctx, http.DefaultClient, http.MethodGet, a.site+"/healthz", ""); err == nil {
			return a, nil
		}
	}
	a.stop()
	return nil, fmt.Errorf("wait for the application: %w", cmp.Or(ctx.Err(), err))
}

// readOutput finds the links of e-mails, and prints warnings and errors.
func (a *application) readOutput(output io.Reader) {
	for lines := bufio.NewScanner(output); lines.Scan(); {
		line := lines.Text()
		if path, isLink := strings.CutPrefix(line, a.site); isLink {
			a.links <- path
		} else if problem.MatchString(line) {
			fmt.Fprintln(os.Stderr, line)
		}
	}
}

func (a *application) stop() {
	_ = a.process.Process.Kill() // it may have ended already
	_ = a.process.Wait()         // reports the signal
}

func (a *application) saveProfile(ctx context.Context, file string, d time.Duration) error {
	profile, err := fetch(ctx, http.DefaultClient, http.MethodGet, fmt.Sprint(a.profiler, "?seconds=", max(1, int(d.Seconds()))), "")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(file), 0o750); err != nil {
		return err
	}
	return os.WriteFile(file, profile, 0o600)
}

func freeAddress() (string, error) {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return "", err
	}
	return listener.Addr().String(), listener.Close()
}
