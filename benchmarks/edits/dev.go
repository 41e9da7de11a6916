package main

import (
	"bufio"
	"context"
	"errors"
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

// patience limits the wait for a build, which can be the first on this machine.
const patience = 30 * time.Minute

var (
	address = regexp.MustCompile(`^lockstep dev: building; open (\S+)`)
	failure = regexp.MustCompile(`^lockstep dev: (the application (does not compile|has exited)|the build failed|start the application)`)
)

// dev is a running "lockstep dev".
type dev struct {
	cmd     *exec.Cmd
	output  *os.File
	lines   *bufio.Scanner // of output
	site    string         // the URL of its proxy
	printed []string
}

// startDev returns when the application in a folder answers. The caller stops it.
func startDev(ctx context.Context, folder, database string) (*dev, error) {
	// This is the program that "make dev" runs. Without "go tool" around it, its children are those of the measured process.
	find := exec.CommandContext(ctx, "go", "tool", "-n", "lockstep")
	find.Dir, find.Stderr = folder, os.Stderr
	program, err := find.Output()
	if err != nil {
		return nil, fmt.Errorf("build the command lockstep: %w", err)
	}
	output, input, err := os.Pipe()
	if err != nil {
		return nil, err
	}
	cmd := exec.CommandContext(ctx, strings.TrimSpace(string(program)), "dev", "-addr", "127.0.0.1:0")
	cmd.Dir, cmd.Stdout, cmd.Stderr = folder, input, input
	cmd.Env = append(cmd.Environ(), "DATABASE_URL="+database, "BASE_URL=", "SMTP_URL=")
	cmd.Cancel = func() error { return cmd.Process.Signal(os.Interrupt) } // it must stop its children
	err = cmd.Start()
	_ = input.Close() // the command has its own copy
	if err != nil {
		return nil, errors.Join(err, output.Close())
	}
	d := &dev{cmd: cmd, output: output, lines: bufio.NewScanner(output)}
	if err := d.awaitProgram(ctx, "running at"); err != nil {
		d.stop()
		return nil, err
	}
	return d, nil
}

// awaitProgram waits until a program has printed a text and sent a page.
func (d *dev) awaitProgram(ctx context.Context, text string) error {
	if err := d.output.SetReadDeadline(time.Now().Add(patience)); err != nil {
		return err
	}
	for d.lines.Scan() {
		line := d.lines.Text()
		d.printed = append(d.printed, line)
		if match := address.FindStringSubmatch(line); match != nil {
			d.site = match[1]
		}
		if failure.MatchString(line) {
			_ = d.cmd.Process.Signal(os.Interrupt) // the loop reads the details until the command ends
		} else if strings.Contains(line, text) {
			_, err := starter.Get(ctx, d.site+"/sign-in") // the proxy holds it until the program listens
			return err
		}
	}
	return errors.Join(fmt.Errorf("no program has started:\n%s", strings.Join(d.printed, "\n")), d.lines.Err())
}

func (d *dev) stop() {
	_ = d.cmd.Process.Signal(os.Interrupt) // it may have ended already
	_ = d.cmd.Wait()                       // the figures do not depend on how it ends
	_ = d.output.Close()
}

// processorTime returns the user and system time of the command, of its running children, and of all their descendants that have ended.
func (d *dev) processorTime() (time.Duration, error) {
	const tick = 10 * time.Millisecond
	files, err := filepath.Glob("/proc/[0-9]*/stat")
	if err != nil {
		return 0, err
	}
	pid := strconv.Itoa(d.cmd.Process.Pid)
	var sum time.Duration
	for _, file := range files {
		stat, err := os.ReadFile(file)
		if err != nil {
			continue // the process has ended
		}
		fields := strings.Fields(string(stat[strings.LastIndex(string(stat), ")")+1:])) // the name before them can have spaces
		if parent := fields[1]; parent != pid && file != "/proc/"+pid+"/stat" {
			continue
		}
		for _, field := range fields[11:15] { // utime, stime, cutime and cstime
			ticks, err := strconv.Atoi(field)
			if err != nil {
				return 0, fmt.Errorf("read %s: %w", file, err)
			}
			sum += time.Duration(ticks) * tick
		}
	}
	if sum == 0 {
		return 0, errors.New("/proc has no processor time of lockstep dev: the benchmark needs Linux")
	}
	return sum, nil
}
