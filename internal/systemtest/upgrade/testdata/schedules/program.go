// Package schedules is a program with one job that repeats. It compiles against each release from 0.4 on, and against the current code.
package schedules

import (
	"bufio"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"log/slog"
	"os"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
	"github.com/lockstep-go/lockstep/runtime/store/postgres"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// Build describes a process.
type Build struct {
	Cron, Input string
	Now         time.Time // on the database's clock at the start
	Log         string    // a file that gets a line with the id and the input of each attempt
}

// Process is a running Build.
type Process struct {
	Runtime *runtime.Runtime
	Stop    func() error
	db      database
	cron    string
}

type database interface {
	store.Store
	io.Closer
}

func open(ctx context.Context, dialect, dsn string) (database, error) {
	switch dialect {
	case "postgres":
		return postgres.Open(ctx, dsn)
	case "mysql":
		return mysql.Open(ctx, dsn)
	}
	return sqlite.Open(ctx, dsn)
}

// Start runs a build, and returns when that has nothing to do.
func Start(ctx context.Context, b Build, dialect, dsn string) (*Process, error) {
	db, err := open(ctx, dialect, dsn)
	if err != nil {
		return nil, err
	}
	db.Offset(time.Until(b.Now))
	job := actors.Job[json.RawMessage]("report")
	job.Repeat(actors.Cron(b.Cron, time.UTC), json.RawMessage(b.Input))
	rt, err := runtime.Open(ctx, db, runtime.Config{
		Jobs: []actors.JobExecutor{job.By(b.record)}, Policy: actors.InsecureAllowAll(), Logger: slog.New(slog.DiscardHandler),
		Poll: 20 * time.Millisecond, PollIdle: 20 * time.Millisecond, Stale: 1000 * time.Hour, // the clock jumps
	})
	if err != nil {
		return nil, errors.Join(err, db.Close())
	}
	running, cancel := context.WithCancel(ctx)
	ended := make(chan error, 1)
	go func() { ended <- rt.Run(running) }()
	p := &Process{Runtime: rt, db: db, cron: b.Cron, Stop: func() error {
		cancel()
		return errors.Join(<-ended, rt.Close(), db.Close())
	}}
	return p, p.awaitIdle(ctx, b.Now)
}

func (b Build) record(_ context.Context, call actors.JobCall[json.RawMessage]) error {
	log, err := os.OpenFile(b.Log, os.O_APPEND|os.O_WRONLY, 0)
	if err != nil {
		return err
	}
	_, err = fmt.Fprintf(log, "%s %s\n", call.ID, call.In)
	return errors.Join(err, log.Close())
}

// Reach sets the clock, and returns when nothing is left to do.
func (p *Process) Reach(ctx context.Context, now time.Time) error {
	p.db.Offset(time.Until(now))
	return p.awaitIdle(ctx, now)
}

func (p *Process) awaitIdle(ctx context.Context, now time.Time) error {
	ctx, cancel := context.WithTimeout(ctx, time.Minute)
	defer cancel()
	for {
		if idle, err := p.idle(ctx, now); idle || err != nil {
			return err
		}
		time.Sleep(10 * time.Millisecond)
	}
}

// idle looks for work in the order in which an occurrence becomes a job, so that it misses none.
func (p *Process) idle(ctx context.Context, now time.Time) (bool, error) {
	reminders, err := p.Runtime.Admin().Reminders(ctx, runtime.ReminderSelection{})
	if err != nil || !slices.ContainsFunc(reminders, func(r runtime.Reminder) bool { return strings.HasSuffix(r.Calendar, p.cron) && r.Next.After(now) }) {
		return false, err
	}
	for _, typ := range []string{runtime.JobScheduleType, "job:report"} {
		all, err := p.db.Instances(ctx, typ, "", 100)
		if err != nil {
			return false, err
		}
		for _, i := range all {
			if i.Pending > 0 || i.Outbox {
				return false, nil
			}
		}
	}
	return true, nil
}

// Main is the program. Its arguments are a Build as JSON, a dialect and a DSN. Each line of its input is a time for Reach, and an empty one stops it.
// It prints "done" after its start and after each line.
func Main() {
	ctx := context.Background()
	var b Build
	check(json.Unmarshal([]byte(os.Args[1]), &b))
	p, err := Start(ctx, b, os.Args[2], os.Args[3])
	check(err)
	fmt.Println("done")
	for input := bufio.NewScanner(os.Stdin); input.Scan() && input.Text() != ""; {
		now, err := time.Parse(time.RFC3339, input.Text())
		check(err)
		check(p.Reach(ctx, now))
		fmt.Println("done")
	}
	check(p.Stop())
	fmt.Println("done")
}

func check(err error) {
	if err != nil {
		fmt.Fprintln(os.Stderr, err)
		os.Exit(1)
	}
}
