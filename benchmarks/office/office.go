package main

import (
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"path/filepath"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

// office is the application on one database, with its open pages. run sets db, app and user.
type office struct {
	number int    // of the application, from 1
	kind   string // of the database
	rows   int
	order  string // the field by which a fifth of the pages is sorted

	db   *database
	app  *starter.Application
	user *user
}

// scene is one measurement in an office.
type scene struct {
	name     string
	watched  string // the address of a page that shows the newest row
	duration time.Duration
}

// run starts the application on a new database, opens the pages, and prints the figures of each scene.
func (o *office) run(ctx context.Context, program, scratch string) (err error) {
	o.db = &database{}
	if o.db.Database, err = starter.CreateDatabase(ctx, o.kind, *postgresURL, databaseName, scratch); err != nil {
		return err
	}
	defer func() { err = errors.Join(err, o.db.Drop()) }()
	if o.app, err = starter.Start(ctx, program, o.db.Database); err != nil {
		return err
	}
	defer o.app.Stop()
	if err := o.db.fill(ctx, o.rows); err != nil {
		return err
	}
	ctx, cancel := context.WithCancelCause(ctx)
	defer cancel(nil)
	if o.user, err = register(ctx, o.app, cancel); err != nil {
		return err
	}
	for i := range *people {
		if _, err := o.user.open(ctx, o.addressOf(i)); err != nil {
			return err
		}
	}
	go func() { cancel(o.changeStock(ctx)) }()

	scenes := []scene{{"list", "/products", *duration}}
	if *rare {
		scenes = append(scenes, scene{"rare-word", "/products?q=changed", *duration / 2})
	}
	for _, s := range scenes {
		if err := o.measure(ctx, s); err != nil {
			return errors.Join(err, context.Cause(ctx))
		}
	}
	return nil
}

// addressOf returns what a person looks at. No two people share a read.
func (o *office) addressOf(person int) string {
	queries := []string{
		fmt.Sprint("page=", person+2),
		fmt.Sprint("status=active&page=", person),
		fmt.Sprint("sort=", o.order, "&page=", person),
		fmt.Sprint("sort=price&page=", person),
		fmt.Sprint("q=series+", person),
	}
	return "/products?" + queries[person%len(queries)]
}

// changeStock changes a random row twice a second, until ctx ends.
func (o *office) changeStock(ctx context.Context) error {
	for tick := time.Tick(500 * time.Millisecond); ; <-tick {
		if err := o.db.change(ctx, `UPDATE products SET stock = stock + 1 WHERE id = $1`, fmt.Sprint("p", 1+rand.IntN(o.rows))); err != nil {
			return err
		}
	}
}

// measure renames the newest row and loads a page about once a second, and prints a line of figures.
func (o *office) measure(ctx context.Context, s scene) error {
	watched, err := o.user.open(ctx, s.watched)
	if err != nil {
		return err
	}
	time.Sleep(2 * time.Second) // connections open, and statements are prepared
	profiled := make(chan error, 1)
	go func() { profiled <- o.profile(ctx, s) }()
	changesBefore := o.db.changes.Load()
	before, err := starter.ReadUsage(ctx, o.db.Database, o.app)
	if err != nil {
		return err
	}
	var delays, loads []time.Duration
	for len(delays) == 0 || time.Since(before.At) < s.duration {
		next := time.After(700*time.Millisecond + rand.N(600*time.Millisecond)) // so commits fall anywhere between two polls
		delay, err := o.rename(ctx, watched)
		if err != nil {
			return err
		}
		began := time.Now()
		if _, err := o.user.Get(ctx, fmt.Sprint("/products?status=draft&page=", len(loads)+2)); err != nil {
			return err
		}
		delays, loads = append(delays, delay), append(loads, time.Since(began))
		<-next
	}
	after, err := starter.ReadUsage(ctx, o.db.Database, o.app)
	if err != nil {
		return err
	}
	changes := float64(o.db.changes.Load()-changesBefore) / after.At.Sub(before.At).Seconds()
	used := after.Since(before)
	backends := used.Backends + used.OwnBackends
	fmt.Printf("| %d | %s | %d | %s | %s | %.1f | %.2f | %.2f | %d | %d | %d |\n", o.number, o.kind, o.rows, o.order, s.name,
		changes, used.Program+backends, backends, median(delays).Milliseconds(), slices.Max(delays).Milliseconds(), median(loads).Milliseconds())
	return <-profiled
}

// rename changes the newest row, and returns the time from the start of that statement until the page has received the name.
func (o *office) rename(ctx context.Context, watched *page) (time.Duration, error) {
	name := fmt.Sprintf("Changed %d.", o.db.changes.Load())
	watched.awaited.Store(&name)
	began := time.Now()
	if err := o.db.change(ctx, `UPDATE products SET name = $1 WHERE id = $2`, name, fmt.Sprint("p", o.rows)); err != nil {
		return 0, err
	}
	err := watched.wait(ctx)
	return time.Since(began), err
}

func (o *office) profile(ctx context.Context, s scene) error {
	if *profiles == "" {
		return nil
	}
	return o.app.SaveProfile(ctx, filepath.Join(*profiles, fmt.Sprintf("%d-%s-%d-%s-%s.pprof", o.number, o.kind, o.rows, o.order, s.name)), s.duration)
}

func median(times []time.Duration) time.Duration {
	return slices.Sorted(slices.Values(times))[len(times)/2]
}
