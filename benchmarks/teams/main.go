// Command teams measures a generated application while many teams have their own lists open. README.md has the method.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"os"
	"os/signal"
	"path/filepath"
	"strconv"
	"strings"
	"syscall"
	"time"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

const databaseName = "lockstep_bench_teams"

var (
	postgresURL = flag.String("server", starter.DefaultServer,
		"a PostgreSQL server on this machine, on which a superuser creates the database "+databaseName)
	databases = flag.String("databases", "postgres,sqlite", "the databases to measure")
	sizes     = flag.String("teams", "2000", "the numbers of teams")
	processes = flag.Int("processes", 1, "the number of the application's processes; the pages of each team take them in turn")
	duration  = flag.Duration("time", time.Minute, "how long the writes are measured")
	idleTime  = flag.Duration("idle", time.Minute, "how long the open pages are measured before the writes; 0 leaves that out")
	slice     = flag.Int("slice", 1, "write for all teams, but open pages and count writes only for every `n`th")
	dumpAge   = flag.Duration("dump", 0, "on PostgreSQL, measure during a pg_dump that has as many writes behind its snapshot as this time brings")
	profiles  = flag.String("cpuprofile", "", "a `folder` for profiles of the first process: the CPU while it is idle and during the writes, and the heap")
	folders   = flag.String("app", "", "keep the application in this `folder`, or measure the one that is there; several with commas take turns")
	checkouts = flag.String("checkout", "", "generate the application with the Lockstep in this `folder`; several with commas take turns")
	quick     = flag.Bool("quick", false, "only show that it runs")
)

var resources = []string{
	"--team projects name:string",
	"--team tasks title:string status:enum:" + strings.Join(statuses, ",") + " project:references",
}

func main() {
	flag.Parse()
	if *quick {
		*sizes, *duration, *idleTime = "80", 4*time.Second, time.Second
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	err := run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "teams:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) (err error) {
	loads, err := chosenLoads()
	if err != nil {
		return err
	}
	scratch, err := os.MkdirTemp("", "teams")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	programs, err := buildApplications(ctx, scratch)
	if err != nil {
		return err
	}
	printHeader()
	var failures []error // one overloaded application must not cost the figures of the others
	for _, l := range loads {
		for i, program := range programs {
			turn := load{number: i + 1, kind: l.kind, size: l.size}
			if err := turn.run(ctx, program, scratch); ctx.Err() != nil {
				return ctx.Err()
			} else if err != nil {
				failures = append(failures, fmt.Errorf("%s: %w", &turn, err))
			}
		}
	}
	return errors.Join(failures...)
}

func chosenLoads() (loads []*load, err error) {
	if *slice < 1 {
		return nil, fmt.Errorf("-slice is %d, and takes a positive number", *slice)
	}
	if *processes < 1 {
		return nil, fmt.Errorf("-processes is %d, and must be positive", *processes)
	}
	if *duration <= 0 || *idleTime < 0 || *dumpAge < 0 {
		return nil, errors.New("-time must be positive, and -idle and -dump must not be negative")
	}
	kinds, err := starter.ParseKinds(*databases)
	if err != nil {
		return nil, err
	}
	for _, kind := range kinds {
		if kind != "postgres" && *dumpAge > 0 {
			return nil, errors.New("-dump needs -databases postgres")
		}
		for text := range strings.SplitSeq(*sizes, ",") {
			size, err := strconv.Atoi(text)
			if err != nil || size < 1 {
				return nil, fmt.Errorf("-teams has %q, and takes positive numbers", text)
			}
			loads = append(loads, &load{kind: kind, size: size})
		}
	}
	return loads, nil
}

// buildApplications returns a program for each pair of -app and -checkout.
func buildApplications(ctx context.Context, scratch string) (programs []string, err error) {
	apps, sources := strings.Split(*folders, ","), strings.Split(*checkouts, ",")
	switch {
	case *folders == "":
		apps = make([]string, len(sources))
	case *checkouts == "":
		sources = make([]string, len(apps))
	case len(apps) != len(sources):
		return nil, errors.New("-app and -checkout must name the same number of folders")
	}
	for i, folder := range apps {
		scratch := filepath.Join(scratch, strconv.Itoa(i))
		folder = cmp.Or(folder, filepath.Join(scratch, "app"))
		recipe := starter.Recipe{Name: "teams", Checkout: sources[i], Resources: resources}
		if err := recipe.Generate(ctx, folder); err != nil {
			return nil, err
		}
		files, err := probeFiles(folder)
		if err != nil {
			return nil, err
		}
		program, err := starter.Build(ctx, folder, scratch, files)
		if err != nil {
			return nil, err
		}
		programs = append(programs, program)
	}
	return programs, nil
}
