// Command edits measures how long "lockstep dev" takes from a saved edit of Go code to the new program. README.md has the method.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"slices"
	"strings"
	"time"
)

var (
	cases = flag.String("cases", "today/2,today/40,site/12",
		"what is edited, and the number of resources: today edits a resource, and site edits internal/site")
	edits  = flag.Int("edits", 7, "the number of edits in each case")
	folder = flag.String("apps", "", "keep the applications in this `folder`, or measure those that are there")
	quick  = flag.Bool("quick", false, "only show that it runs")
)

// targets has the highest acceptable ratios between the CPU seconds of two cases.
var targets = []struct {
	of, to string
	limit  float64
}{
	{"today/40", "today/2", 1.5},
}

func main() {
	flag.Parse()
	if *quick {
		*cases, *edits = "today/2,site/2", 1
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "edits:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) (err error) {
	scenarios, err := parseScenarios(*cases)
	if err != nil {
		return err
	}
	if *edits < 1 {
		return errors.New("-edits takes a positive number")
	}
	// An empty GOFLAGS would not replace the one from "go env -w".
	if err := errors.Join(os.Setenv("GOFLAGS", "-buildvcs=false"), os.Unsetenv("GOGC"), os.Unsetenv("GOMEMLIMIT")); err != nil {
		return err
	}
	scratch, err := os.MkdirTemp("", "edits")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()

	var editors []*editor
	for _, s := range scenarios {
		e, startErr := s.start(ctx, cmp.Or(*folder, scratch), scratch)
		if startErr != nil {
			return fmt.Errorf("%s: %w", s.name, startErr)
		}
		defer func() { err = errors.Join(err, e.close()) }()
		editors = append(editors, e)
	}
	for range *edits { // the cases take turns, because the speed of a machine drifts
		for _, e := range editors {
			if err := e.edit(ctx); err != nil {
				return fmt.Errorf("%s: %w", e.name, err)
			}
		}
	}

	fmt.Println("| case | edited file | CPU seconds, median | of each edit | seconds, median |")
	fmt.Println("|---|---|--:|--:|--:|")
	medians := map[string]time.Duration{}
	for _, e := range editors {
		medians[e.name] = median(e.processor)
		fmt.Printf("| %s | %s | %s | %s | %s |\n", e.name, e.file, seconds(median(e.processor)), seconds(e.processor...), seconds(median(e.elapsed)))
	}
	printRatios(medians)
	return nil
}

// printRatios prints the targets of which both cases were measured.
func printRatios(medians map[string]time.Duration) {
	var rows strings.Builder
	for _, t := range targets {
		if of, to := medians[t.of], medians[t.to]; of > 0 && to > 0 {
			fmt.Fprintf(&rows, "| %s to %s | %.3f | %.3f |\n", t.of, t.to, of.Seconds()/to.Seconds(), t.limit)
		}
	}
	if rows.Len() > 0 {
		fmt.Print("\n| CPU seconds | ratio | at most |\n|---|--:|--:|\n", rows.String())
	}
}

func median(times []time.Duration) time.Duration {
	sorted := slices.Sorted(slices.Values(times))
	return (sorted[(len(sorted)-1)/2] + sorted[len(sorted)/2]) / 2
}

func seconds(times ...time.Duration) string {
	var texts []string
	for _, t := range times {
		texts = append(texts, fmt.Sprintf("%.2f", t.Seconds()))
	}
	return strings.Join(texts, ", ")
}
