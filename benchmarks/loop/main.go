// Command loop measures the time from the submit of a form until all open pages show its change: with an actor, with a live query, and
// with LISTEN/NOTIFY and Datastar, with and without compression. README.md says what is compared.
package main

import (
	"context"
	"errors"
	"flag"
	"fmt"
	"net/url"
	"os"
	"runtime/debug"
	"slices"
	"strconv"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
)

const database = "lockstep_bench_loop"

var (
	postgresURL = flag.String("server", "postgres://postgres@127.0.0.1:5432/postgres", "a PostgreSQL server, on which the database "+database+" is created")
	pageCount   = flag.Int("pages", 1000, "open pages; a process needs as many files")
	growth      = flag.Int("growth", 10_000, "open pages of one more round, unless they are no more than -pages")
	rate        = flag.Float64("rate", 16, "submits a second, of all users together")
	duration    = flag.Duration("duration", 7*time.Second, "of one round of one design")
	rounds      = flag.Int("rounds", 3, "in which the designs take turns")
	seed        = flag.Uint64("seed", 1, "of the think times")
	processes   = flag.String("processes", "1,2", "numbers of server processes")
	designNames = flag.String("designs", "actor,query,datastar,gzip,tuned,brotli", "to measure")
	memoryMiB   = flag.Int("memory", 5000, "MiB that compressed pages may take; a design that needs more gets fewer pages")
	quick       = flag.Bool("quick", false, "only show that it runs")
	serveDesign = flag.String("serve", "", "be a server of this design, for the process that measures")
)

func main() {
	flag.Parse()
	if *quick {
		*pageCount, *growth, *duration, *rounds = 32, 0, time.Second, 1
	}
	run := compare
	if *serveDesign != "" {
		run = serve
	}
	if err := run(context.Background()); err != nil {
		fmt.Fprintln(os.Stderr, "loop:", err)
		os.Exit(1)
	}
}

func compare(ctx context.Context) error {
	if *pageCount < users || *rate <= 0 || *rounds < 1 {
		return fmt.Errorf("-pages must be at least %d, and -rate and -rounds must be positive", users)
	}
	var designs []design
	for name := range strings.SplitSeq(*designNames, ",") {
		d, err := designNamed(name)
		if err != nil {
			return err
		}
		switch fit := d.limitPages(*pageCount); {
		case fit < users:
			return fmt.Errorf("%s needs -memory %d or more", name, users*d.pageMiB)
		case fit < *pageCount:
			fmt.Printf("%s has only %d pages: %d need -memory %d.\n", d.title, fit, *pageCount, *pageCount*d.pageMiB)
		case d.limitPages(*growth) < *growth:
			fmt.Printf("%s has no round with %d pages: they need -memory %d.\n", d.title, *growth, *growth*d.pageMiB)
		}
		designs = append(designs, d)
	}
	fmt.Println()
	for text := range strings.SplitSeq(*processes, ",") {
		n, err := strconv.Atoi(text)
		if err != nil || n < 1 {
			return fmt.Errorf("-processes has %q, which is no positive number", text)
		}
		few, many := make([]figures, len(designs)), make([]figures, len(designs))
		for i, d := range designs {
			few[i].pages = d.limitPages(*pageCount)
			if *growth > *pageCount && d.limitPages(*growth) == *growth {
				many[i].pages = *growth
			}
		}
		if err := takeTurns(ctx, designs, few, n, *rounds); err != nil {
			return err
		}
		if err := takeTurns(ctx, designs, many, n, 1); err != nil {
			return err
		}
		printTable(n, designs, few, many)
	}
	return nil
}

// takeTurns measures the designs whose figures have pages, each round another one first.
func takeTurns(ctx context.Context, designs []design, all []figures, processes, rounds int) error {
	for round := range rounds {
		for turn := range designs {
			i := (round + turn) % len(designs)
			if all[i].pages == 0 {
				continue
			}
			err := withDatabase(ctx, func() error { return all[i].measure(ctx, designs[i], processes, *seed+uint64(round)) })
			if err != nil {
				return fmt.Errorf("%s: %w", designs[i].name, err)
			}
			if len(all[i].delays) == 0 {
				return errors.New("no submit was due: raise -rate or -duration")
			}
		}
	}
	return nil
}

// measure starts the servers of a design and its pages, plays a schedule, and adds the results to f.
func (f *figures) measure(ctx context.Context, d design, processes int, seed uint64) error {
	debug.FreeOSMemory() // the decoders of the design before would count against -memory
	ctx, fail := context.WithCancelCause(ctx)
	defer fail(nil)
	var servers []string
	for range processes {
		address, stop, err := startServer(d)
		if err != nil {
			return err
		}
		defer stop()
		servers = append(servers, address)
	}
	empty, err := readUsage(servers, "/memory")
	if err != nil {
		return err
	}
	a := &audience{design: d, schedule: newSchedule(seed, f.pages), fail: fail}
	defer a.close()
	if err := a.open(ctx, servers, f.pages); err != nil {
		return err
	}
	if err := a.warmUp(ctx); err != nil {
		return err
	}
	time.Sleep(time.Second / 2) // the warm-up is a burst, after which a design may pause
	bytes, updates := a.bytes.Load(), a.updates.Load()
	before, errBefore := readUsage(servers, "/usage")
	delays, err := a.play(ctx)
	after, errAfter := readUsage(servers, "/usage")
	f.bytes, f.updates = f.bytes+a.bytes.Load()-bytes, f.updates+a.updates.Load()-updates
	full, errFull := readUsage(servers, "/memory")
	f.delays, f.cpu = append(f.delays, delays...), f.cpu+after.CPU-before.CPU
	f.heap, f.resident = f.heap+full.Heap-empty.Heap, f.resident+full.Resident-empty.Resident
	f.rounds++
	slices.Sort(f.delays)
	return errors.Join(errBefore, err, errAfter, errFull)
}

// withDatabase calls use while there is a new database with the table of lots.
func withDatabase(ctx context.Context, use func() error) error {
	server, err := pgx.Connect(ctx, *postgresURL)
	if err != nil {
		return fmt.Errorf("this benchmark needs PostgreSQL, see -server: %w", err)
	}
	defer func() { _ = server.Close(ctx) }()
	const drop = "DROP DATABASE IF EXISTS " + database + " WITH (FORCE)"
	defer func() { _, _ = server.Exec(ctx, drop) }()
	for _, statement := range []string{drop, "CREATE DATABASE " + database} {
		if _, err := server.Exec(ctx, statement); err != nil {
			return err
		}
	}
	if err := createLots(ctx); err != nil {
		return err
	}
	return use()
}

func databaseURL() string {
	u, err := url.Parse(*postgresURL)
	if err != nil {
		return *postgresURL // connecting reports the error
	}
	u.Path = database
	return u.String()
}
