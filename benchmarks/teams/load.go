package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"syscall"
	"time"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

const (
	settleTime = 2 * time.Second  // after the last page has opened
	drainTime  = 20 * time.Second // how long pages may take to show the last writes
	spareFiles = 200              // for all that is not the socket of a page
)

// load is one application on one database with one number of teams. run sets the other fields.
type load struct {
	number int    // of the application, from 1
	kind   string // of the database
	size   int    // the number of teams

	began   time.Time
	db      *starter.Database
	apps    []*starter.Application
	open    []*team // the teams in the slice
	writers *writers
	pages   pages
}

func (l *load) String() string {
	return fmt.Sprintf("application %d on %s with %d teams", l.number, l.kind, l.size)
}

// run starts the application on a new database, opens the pages, and prints a line of figures.
func (l *load) run(ctx context.Context, program, scratch string) (err error) {
	l.began = time.Now()
	teams := newTeams(l.size)
	if err := l.chooseOpen(teams); err != nil {
		return err
	}
	if l.db, err = starter.CreateDatabase(ctx, l.kind, *postgresURL, databaseName, scratch); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, l.db.Drop()) }()
	for range *processes {
		app, err := starter.Start(ctx, program, l.db)
		if err != nil {
			return err
		}
		defer app.Stop()
		l.apps, l.pages.sites = append(l.apps, app), append(l.pages.sites, app.Site)
	}
	if err := fill(ctx, l.db, teams); err != nil {
		return fmt.Errorf("fill the database: %w", err)
	}
	if l.writers, err = openWriters(ctx, l.db, teams); err != nil {
		return err
	}
	defer l.writers.close()
	if err := l.warm(ctx); err != nil {
		return err
	}
	l.logStep("the rows are written")
	if *dumpAge > 0 {
		d, err := startDump(ctx, l.db)
		if err != nil {
			return err
		}
		defer d.stop()
		if err := l.writers.rush(ctx, *dumpAge); err != nil {
			return err
		}
		l.logStep(fmt.Sprint(l.writers.writesIn(*dumpAge), " writes are behind the dump"))
	}
	ctx, closePages := context.WithCancel(ctx)
	defer closePages()
	var f figures
	if f.emptyMemory, err = l.memory(); err != nil {
		return err
	}
	if err := l.openPages(ctx); err != nil {
		return err
	}
	l.logStep("the pages are open")
	return l.measure(ctx, f)
}

// memory returns the resident bytes of all processes.
func (l *load) memory() (sum int, err error) {
	for _, app := range l.apps {
		bytes, err := app.Memory()
		if err != nil {
			return 0, err
		}
		sum += bytes
	}
	return sum, nil
}

func (l *load) logStep(step string) {
	fmt.Fprintf(os.Stderr, "%s: %s after %.0f s\n", l, step, time.Since(l.began).Seconds())
}

// chooseOpen sets l.open, and checks that a process may have the sockets of those teams.
func (l *load) chooseOpen(teams []*team) error {
	for _, t := range teams {
		if t.isOpen {
			l.open = append(l.open, t)
		}
	}
	var files syscall.Rlimit
	if err := syscall.Getrlimit(syscall.RLIMIT_NOFILE, &files); err != nil {
		return err
	}
	if needed := uint64(len(l.open)*pagesPerTeam + spareFiles); needed > files.Cur {
		return fmt.Errorf("the pages need %d files, and a process may have %d: raise ulimit -n or -slice", needed, files.Cur)
	}
	return nil
}

// warm brings the database into the state of one that has been in use.
func (l *load) warm(ctx context.Context) error {
	if err := l.writers.warm(ctx); err != nil {
		return err
	}
	statement := `ANALYZE`
	if l.db.IsPostgres {
		statement = `VACUUM ANALYZE`
	}
	_, err := l.db.ExecContext(ctx, statement)
	return err
}

func (l *load) openPages(ctx context.Context) error {
	s, err := readStatus(ctx, l.apps)
	if err != nil {
		return err
	}
	l.pages.cookie = s.cookie
	if err := l.pages.openAll(ctx, l.open); err != nil {
		return err
	}
	return sleep(ctx, settleTime)
}

// measure runs the idle phase and the writes, and prints their figures.
func (l *load) measure(ctx context.Context, f figures) (err error) {
	if *idleTime > 0 {
		if f.idle, err = l.measurePhase(ctx, "idle", *idleTime, sleep); err != nil {
			return err
		}
	}
	if f.busy, err = l.measurePhase(ctx, "writes", *duration, l.writers.run); err != nil {
		return err
	}
	if f.memory, err = l.memory(); err != nil {
		return err
	}
	for end := time.Now().Add(drainTime); ctx.Err() == nil; time.Sleep(100 * time.Millisecond) {
		if f.delays, f.missing = arrivals(l.open); f.missing == 0 || time.Now().After(end) {
			break
		}
	}
	if *dumpAge > 0 {
		if err := checkDump(ctx, l.db); err != nil {
			return err
		}
	}
	l.printRow(f)
	if *profiles == "" {
		return nil
	}
	return l.apps[0].SaveHeap(ctx, l.profileFile("heap"))
}

// phase is what the application has done and used in a span of time.
type phase struct {
	seconds       float64
	before, after status
	used          starter.Processors
}

// measurePhase calls work, which takes the time d.
func (l *load) measurePhase(ctx context.Context, name string, d time.Duration, work func(context.Context, time.Duration) error) (p phase, err error) {
	ctx, cancel := context.WithTimeout(ctx, d+2*starter.Patience)
	defer cancel()
	profiled := make(chan error, 1)
	go func() { profiled <- l.profile(ctx, name, d) }()
	if p.before, err = readStatus(ctx, l.apps); err != nil {
		return p, err
	}
	before, err := starter.ReadUsage(ctx, l.db, l.apps...)
	if err != nil {
		return p, err
	}
	if err := work(ctx, d); err != nil {
		return p, err
	}
	after, err := starter.ReadUsage(ctx, l.db, l.apps...)
	if err != nil {
		return p, err
	}
	if p.after, err = readStatus(ctx, l.apps); err != nil {
		return p, err
	}
	p.seconds, p.used = after.At.Sub(before.At).Seconds(), after.Since(before)
	if p.used.EndedBackends > 0 {
		l.logStep(fmt.Sprintf("the phase %q lacks the time of %d backends that have ended", name, p.used.EndedBackends))
	}
	return p, <-profiled
}

func (l *load) profile(ctx context.Context, phase string, d time.Duration) error {
	if *profiles == "" {
		return nil
	}
	return l.apps[0].SaveProfile(ctx, l.profileFile(phase), d)
}

func (l *load) profileFile(name string) string {
	return filepath.Join(*profiles, fmt.Sprintf("%d-%s-%d-%s.pprof", l.number, l.kind, l.size, name))
}
