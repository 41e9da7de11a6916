// Command workflows measures durable workflows of three steps in Lockstep, DBOS and River, on the same database. README.md says why that is fair.
package main

import (
	"cmp"
	"context"
	"errors"
	"flag"
	"fmt"
	"log/slog"
	"os"
	"path/filepath"
	"runtime/pprof"
	"slices"
	"sync"
	"time"

	"github.com/jackc/pgx/v5"
)

// engine runs one workflow and returns when its result is durable. close stops it.
type engine struct {
	run   func(ctx context.Context, id string) error
	close func()
}

// engines are made with the address of an empty database.
var engines = map[string]map[string]func(ctx context.Context, address string) (*engine, error){
	"sqlite":   {"lockstep": lockstepOnSQLite, "dbos": dbosOnSQLite},
	"postgres": {"lockstep": lockstepOnPostgres, "dbos": dbosOnPostgres, "river": riverOnPostgres},
}

func main() {
	database := flag.String("database", "", "sqlite or postgres; both by default")
	server := flag.String("server", cmp.Or(os.Getenv("LOCKSTEP_TEST_POSTGRES"), "postgres://postgres@127.0.0.1:5432/postgres"),
		"a PostgreSQL server, on which databases named lockstep_bench_* are made")
	workflows := flag.Int("workflows", 3000, "in each round")
	concurrent := flag.Int("concurrent", 64, "workflows at the same time")
	rounds := flag.Int("rounds", 5, "in which each engine has its turn")
	backlog := flag.Bool("backlog", false, "measure a backlog of single jobs on PostgreSQL instead")
	row := flag.String("row", "", "with -backlog, only one of messages, jobs, river, jobs_singly, river_singly and submits")
	profile := flag.String("cpuprofile", "", "a file for the CPU profile of this process")
	flag.Parse()
	if err := startProfile(*profile); err != nil {
		fmt.Fprintln(os.Stderr, "workflows:", err)
		os.Exit(1)
	}
	slog.SetDefault(slog.New(slog.DiscardHandler))
	ctx := context.Background()
	var err error
	if *backlog {
		err = measureBacklog(ctx, *server, *rounds, *row)
	} else {
		for _, name := range chooseDatabases(ctx, *database, *server) {
			err = errors.Join(err, measure(ctx, name, *server, *workflows, *concurrent, *rounds))
		}
	}
	pprof.StopCPUProfile()
	if err != nil {
		fmt.Fprintln(os.Stderr, "workflows:", err)
		os.Exit(1)
	}
}

// startProfile starts a CPU profile unless path is "". The file stays open until the program ends.
func startProfile(path string) error {
	if path == "" {
		return nil
	}
	file, err := os.Create(path)
	if err != nil {
		return err
	}
	return pprof.StartCPUProfile(file)
}

// chooseDatabases returns the database that was asked for, or all. Like the tests, it leaves out a server that does not answer, unless that is
// required.
func chooseDatabases(ctx context.Context, asked, server string) []string {
	if asked != "" {
		return []string{asked}
	}
	c, err := pgx.Connect(ctx, server)
	if err == nil {
		c.Close(ctx)
	} else if os.Getenv("LOCKSTEP_TEST_REQUIRE_POSTGRES") != "1" {
		fmt.Println("PostgreSQL is left out, because its server does not answer. Name another one with -server.")
		return []string{"sqlite"}
	}
	return []string{"sqlite", "postgres"}
}

// measure prints the median rate of each engine, and how many times as fast Lockstep was in the same round.
func measure(ctx context.Context, database, server string, n, concurrent, rounds int) error {
	if engines[database] == nil {
		return fmt.Errorf("there is no database %q", database)
	}
	names := []string{"lockstep", "dbos", "river"}
	names = slices.DeleteFunc(names, func(name string) bool { return engines[database][name] == nil })
	rates := map[string][]float64{}
	for round := range rounds {
		for i := range names {
			name := names[(round+i)%len(names)]
			rate, err := measureOne(ctx, database, server, name, n, concurrent)
			if err != nil {
				return fmt.Errorf("%s: %w", name, err)
			}
			rates[name] = append(rates[name], rate)
		}
	}
	fmt.Printf("%-10s %12s %20s\n", database, "workflows/s", "lockstep / this one")
	for _, name := range names {
		var ratios []float64
		for i, rate := range rates[name] {
			ratios = append(ratios, rates["lockstep"][i]/rate)
		}
		fmt.Printf("%-10s %12.0f %20.2f\n", name, median(rates[name]), median(ratios))
	}
	return nil
}

func median(list []float64) float64 { return slices.Sorted(slices.Values(list))[len(list)/2] }

func measureOne(ctx context.Context, database, server, name string, n, concurrent int) (float64, error) {
	address, remove, err := emptyDatabase(ctx, database, server, name)
	if err != nil {
		return 0, err
	}
	defer remove()
	e, err := engines[database][name](ctx, address)
	if err != nil {
		return 0, err
	}
	defer e.close()
	if err := runMany(ctx, e, "warm", concurrent, concurrent); err != nil {
		return 0, err
	}
	begun := time.Now()
	err = runMany(ctx, e, "run", n, concurrent)
	return float64(n) / time.Since(begun).Seconds(), err
}

func runMany(ctx context.Context, e *engine, prefix string, n, concurrent int) error {
	var mu sync.Mutex
	var failed error
	next := make(chan int)
	var callers sync.WaitGroup
	for range concurrent {
		callers.Go(func() {
			for i := range next {
				if err := e.run(ctx, fmt.Sprint(prefix, i)); err != nil {
					mu.Lock()
					failed = cmp.Or(failed, err)
					mu.Unlock()
				}
			}
		})
	}
	for i := range n {
		next <- i
	}
	close(next)
	callers.Wait()
	return failed
}

// emptyDatabase returns the path of a file that does not exist, or the address of a new PostgreSQL database.
func emptyDatabase(ctx context.Context, database, server, name string) (address string, remove func(), err error) {
	if database == "sqlite" {
		folder, err := os.MkdirTemp(".", "workflows-") // not in /tmp, which may be in memory
		if err != nil {
			return "", nil, err
		}
		path, err := filepath.Abs(filepath.Join(folder, name+".db"))
		return path, func() { os.RemoveAll(folder) }, err
	}
	c, err := pgx.Connect(ctx, server)
	if err != nil {
		return "", nil, err
	}
	name = "lockstep_bench_" + name
	drop := func() error {
		_, err := c.Exec(ctx, "DROP DATABASE IF EXISTS "+name+" WITH (FORCE)")
		return err
	}
	_, created := c.Exec(ctx, "SELECT 1")
	if err := errors.Join(created, drop()); err != nil {
		return "", nil, err
	}
	if _, err := c.Exec(ctx, "CREATE DATABASE "+name); err != nil {
		return "", nil, err
	}
	cfg := c.Config()
	address = fmt.Sprintf("postgres://%s:%s@%s:%d/%s", cfg.User, cfg.Password, cfg.Host, cfg.Port, name)
	return address, func() {
		drop()
		c.Close(ctx)
	}, nil
}
