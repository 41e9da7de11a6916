package main

import (
	"cmp"
	"errors"
	"fmt"
	"io"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"
)

const (
	// reportVariable names a file that collects the reports of several suites.
	reportVariable = "LOCKSTEP_TEST_REPORT"
	// timesVariable names the file to which each package of a running suite appends its times.
	timesVariable = "LOCKSTEP_TEST_TIMES"

	slowestPackages = 5
)

// timing is how long a suite or a package took.
type timing struct {
	name      string
	wall, cpu time.Duration
}

// measure calls run, and then prints its times and those of its slowest packages. The CPU time is that of the whole machine, because
// the database servers do much of a suite's work.
func measure(name string, run func() error) error {
	times, err := os.CreateTemp("", "lockstep-times-")
	if err != nil {
		return err
	}
	defer func() { _ = errors.Join(times.Close(), os.Remove(times.Name())) }() // it is a temporary file
	if err := os.Setenv(timesVariable, times.Name()); err != nil {
		return err
	}

	began, busyBefore := time.Now(), busyTime()
	runErr := run()
	total := timing{name: name, wall: time.Since(began), cpu: busyTime() - busyBefore}

	report := formatReport(total, runErr == nil, readTimings(times))
	fmt.Print("\n", report)
	return errors.Join(appendToFileIn(reportVariable, report), runErr)
}

// measurePackage runs a test binary, and records its times for measure.
func measurePackage(folder string, cmd *exec.Cmd) error {
	began := time.Now()
	cpu, runErr := runAndCountCPU(cmd)
	line := fmt.Sprintf("%q %d %d\n", folder, time.Since(began), cpu)
	return errors.Join(appendToFileIn(timesVariable, line), runErr)
}

func readTimings(lines io.Reader) (all []timing) {
	for {
		var t timing
		if _, err := fmt.Fscanf(lines, "%q %d %d\n", &t.name, &t.wall, &t.cpu); err != nil {
			return all
		}
		all = append(all, t)
	}
}

func formatReport(total timing, hasPassed bool, packages []timing) string {
	var report strings.Builder
	result := "passed"
	if !hasPassed {
		result = "FAILED"
	}
	fmt.Fprintf(&report, "%-40s %s  %s\n", total.name, total.times(), result)
	slices.SortStableFunc(packages, func(a, b timing) int { return cmp.Compare(b.wall, a.wall) })
	for _, p := range packages[:min(len(packages), slowestPackages)] {
		fmt.Fprintf(&report, "  %-38s %s\n", p.name, p.times())
	}
	return report.String()
}

// times leaves out a CPU time that the system does not report.
func (t timing) times() string {
	if t.cpu == 0 {
		return minutes(t.wall) + " wall"
	}
	return minutes(t.wall) + " wall " + minutes(t.cpu) + " CPU"
}

func minutes(d time.Duration) string {
	seconds := d.Round(time.Second) / time.Second
	return fmt.Sprintf("%3d:%02d", seconds/60, seconds%60)
}

// appendToFileIn appends a text to the file that an environment variable names, if it names one.
func appendToFileIn(variable, text string) error {
	name := os.Getenv(variable)
	if name == "" {
		return nil
	}
	file, err := os.OpenFile(name, os.O_WRONLY|os.O_APPEND|os.O_CREATE, 0o666)
	if err != nil {
		return err
	}
	_, err = file.WriteString(text)
	return errors.Join(err, file.Close())
}
