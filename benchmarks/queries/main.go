// Command queries measures what one UPDATE costs while many viewers look at a table: with a live query, and with three usual designs.
// README.md says what is compared.
package main

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"flag"
	"fmt"
	"net/http"
	"net/url"
	"os"
	"os/exec"
	"slices"
	"strings"
	"time"

	"github.com/jackc/pgx/v5"
)

const (
	filters  = 3
	rowsEach = 100
	database = "lockstep_bench_queries"
)

var (
	postgresURL = flag.String("server", "postgres://postgres@127.0.0.1:5432/postgres", "a PostgreSQL server, on which the database "+database+" is created")
	viewers     = flag.Int("viewers", 1000, "open pages")
	changes     = flag.Int("changes", 30, "updates for each design, one a second")
	rights      = flag.Bool("rights", false, "compare the ways in which the pages of a live query can lose a right")
	quick       = flag.Bool("quick", false, "only show that it runs")
	serveDesign = flag.String("serve", "", "be the server of this design, for the process that measures")
)

func main() {
	flag.Parse()
	if *quick {
		*viewers, *changes = 30, 2
	}
	if *rights {
		designs = rightsDesigns
	}
	run := compare
	if *serveDesign != "" {
		run = serve
	}
	if err := run(context.Background()); err != nil {
		fmt.Fprintln(os.Stderr, "queries:", err)
		os.Exit(1)
	}
}

// figures describe one change.
type figures struct{ queries, cpuMillis, p95Millis float64 }

func compare(ctx context.Context) error {
	server, err := pgx.Connect(ctx, *postgresURL)
	if err != nil {
		return fmt.Errorf("this benchmark needs PostgreSQL, see -server: %w", err)
	}
	defer server.Close(ctx)
	const drop = "DROP DATABASE IF EXISTS " + database + " WITH (FORCE)"
	defer server.Exec(ctx, drop)
	fmt.Println("| design | queries | server CPU, ms | commit to viewer, p95 ms | first / this: queries | CPU | p95 |")
	fmt.Println("| --- | ---: | ---: | ---: | ---: | ---: | ---: |")
	var ours figures
	for i, d := range designs {
		for _, statement := range []string{drop, "CREATE DATABASE " + database} {
			if _, err := server.Exec(ctx, statement); err != nil {
				return err
			}
		}
		f, err := measure(ctx, d)
		if err != nil {
			return fmt.Errorf("%s: %w", d.name, err)
		}
		if i == 0 {
			ours = f
		}
		fmt.Printf("| %s | %.0f | %.1f | %.0f | %.3f | %.3f | %.2f |\n", d.name, f.queries, f.cpuMillis, f.p95Millis,
			ours.queries/f.queries, ours.cpuMillis/f.cpuMillis, ours.p95Millis/f.p95Millis)
	}
	return nil
}

func databaseURL() string {
	u, err := url.Parse(*postgresURL)
	if err != nil {
		return *postgresURL // connecting reports the error
	}
	u.Path = database
	return u.String()
}

// measure fills the empty database, starts the server of a design and its viewers, and changes rows.
func measure(ctx context.Context, d design) (figures, error) {
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	writer, err := pgx.Connect(ctx, databaseURL())
	if err != nil {
		return figures{}, err
	}
	defer writer.Close(ctx)
	_, err = writer.Exec(ctx, fmt.Sprintf(`CREATE TABLE orders (id int PRIMARY KEY, filter int, customer text, cents int, note text);
		INSERT INTO orders SELECT i, i %% %d, 'Customer number ' || i, 137 * i, '' FROM generate_series(0, %d) i`, filters, filters*rowsEach-1))
	if err != nil {
		return figures{}, err
	}
	site, stop, err := startServer(d)
	if err != nil {
		return figures{}, err
	}
	defer stop()
	audience := openPages(ctx, cancel, d, site)
	before, errBefore := readUsage(site)
	delays, err := audience.watchChanges(ctx, writer)
	after, errAfter := readUsage(site)
	if err := errors.Join(context.Cause(ctx), errBefore, err, errAfter); err != nil {
		return figures{}, err
	}
	slices.Sort(delays)
	n := float64(*changes)
	return figures{float64(after.Queries-before.Queries) / n, millis(after.CPU-before.CPU) / n, millis(delays[len(delays)*95/100])}, nil
}

func millis(d time.Duration) float64 { return d.Seconds() * 1000 }

// startServer starts this program again as the server of a design, and returns its address.
func startServer(d design) (site string, stop func(), err error) {
	cmd := exec.Command(os.Args[0], "-serve", d.name, "-server", *postgresURL, fmt.Sprint("-rights=", *rights))
	cmd.Stderr = os.Stderr
	out, err := cmd.StdoutPipe()
	if err != nil {
		return "", nil, err
	}
	if err := cmd.Start(); err != nil {
		return "", nil, err
	}
	site, err = bufio.NewReader(out).ReadString('\n')
	return strings.TrimSpace(site), func() { cmd.Process.Kill(); cmd.Wait() }, err
}

func readUsage(site string) (u usage, err error) {
	response, err := http.Get(site + "/usage")
	if err != nil {
		return u, err
	}
	defer response.Body.Close()
	err = json.NewDecoder(response.Body).Decode(&u)
	return u, err
}
