// Command office measures a generated list while many people have it open, each at another address. README.md has the method.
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
	"time"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

var (
	postgresURL = flag.String("server", starter.DefaultServer,
		"a PostgreSQL server on this machine, on which the database "+databaseName+" is created")
	databases = flag.String("databases", "sqlite,postgres", "the databases to measure")
	sizes     = flag.String("rows", "100000,10000", "the sizes of the table")
	orders    = flag.String("orders", "stock,name", "for each of these fields, measure an office in which a fifth of the pages is sorted by it")
	people    = flag.Int("people", 50, "open pages, besides the one whose delay is measured")
	duration  = flag.Duration("time", 20*time.Second, "how long each office is measured")
	rare      = flag.Bool("rare", true, "also measure a search for a rare word, for half as long")
	analyze   = flag.Bool("analyze", true, "give the database statistics of the table")
	profiles  = flag.String("cpuprofile", "", "a `folder` for a CPU profile of the application in each office")
	folders   = flag.String("app", "", "keep the application in this `folder`, or measure the one that is there; several with commas take turns")
	quick     = flag.Bool("quick", false, "only show that it runs")
)

var recipe = starter.Recipe{Name: "office", Resources: []string{
	"--shared categories name:string",
	"--shared products name:string price:money stock:int status:enum:draft,active notes:text? released:date? category:references",
}}

func main() {
	flag.Parse()
	if *quick {
		*sizes, *orders, *people, *duration = "2000", "name", 5, 2*time.Second
	}
	ctx, stop := signal.NotifyContext(context.Background(), os.Interrupt)
	err := run(ctx)
	stop()
	if err != nil {
		fmt.Fprintln(os.Stderr, "office:", err)
		os.Exit(1)
	}
}

func run(ctx context.Context) (err error) {
	offices, err := chosenOffices()
	if err != nil {
		return err
	}
	scratch, err := os.MkdirTemp("", "office")
	if err != nil {
		return err
	}
	defer func() { err = errors.Join(err, os.RemoveAll(scratch)) }()
	var programs []string
	for i, folder := range strings.Split(*folders, ",") {
		program, err := buildApplication(ctx, folder, filepath.Join(scratch, strconv.Itoa(i)))
		if err != nil {
			return err
		}
		programs = append(programs, program)
	}
	fmt.Println("| application | database | rows | order | watched page | changes a second | processors | of these, the server of the database | " +
		"commit to page, p50, ms | worst, ms | page load, p50, ms |")
	fmt.Println("|---|---|--:|---|---|--:|--:|--:|--:|--:|--:|")
	for _, o := range offices {
		for i, program := range programs {
			turn := office{number: i + 1, kind: o.kind, rows: o.rows, order: o.order}
			if err := turn.run(ctx, program, scratch); err != nil {
				return fmt.Errorf("%s with %d rows: %w", o.kind, o.rows, err)
			}
		}
	}
	return nil
}

// buildApplication creates the application unless the folder has one, and returns the path of its program.
func buildApplication(ctx context.Context, folder, scratch string) (string, error) {
	folder = cmp.Or(folder, filepath.Join(scratch, "app"))
	if err := recipe.Generate(ctx, folder); err != nil {
		return "", err
	}
	files := map[string]string{}
	if *profiles != "" {
		files["office_profiler.go"] = starter.Profiler
	}
	return starter.Build(ctx, folder, scratch, files)
}

func chosenOffices() (offices []*office, err error) {
	kinds, err := starter.ParseKinds(*databases)
	if err != nil {
		return nil, err
	}
	for _, kind := range kinds {
		for size := range strings.SplitSeq(*sizes, ",") {
			rows, err := strconv.Atoi(size)
			if err != nil || rows < 1 {
				return nil, fmt.Errorf("-rows has %q, and takes positive numbers", size)
			}
			for order := range strings.SplitSeq(*orders, ",") {
				offices = append(offices, &office{kind: kind, rows: rows, order: order})
			}
		}
	}
	return offices, nil
}
