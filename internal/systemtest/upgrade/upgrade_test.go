package upgrade

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"strings"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/internal/systemtest/upgrade/testdata/app"
	"github.com/lockstep-go/lockstep/runtime"
)

func init() {
	app.NextVersion()
	slog.SetLogLoggerLevel(slog.LevelError) // hides the progress of upgrades
}

func TestStoredDatabasesOpenAndTheirWorkIsCompleted(t *testing.T) {
	t.Parallel()
	for _, r := range releases {
		t.Run(r.name, func(t *testing.T) {
			t.Parallel()
			onEachDatabase(t, func(t *testing.T, db *database) {
				r.load(t, db)
				w := findWork(t, r, db)
				w.open(t)
				w.complete(t, w.runHere)
				if r.hasJobs() && !t.Failed() {
					w.checkJobsOfTheFuture(t)
				}
			})
		})
	}
}

func TestProgramsOfReleases(t *testing.T) {
	t.Parallel()
	r := lastRelease
	program1, program := format1.build(t), r.build(t)

	t.Run("format1 is migrated once its process is dead", func(t *testing.T) {
		t.Parallel()
		onEachDatabase(t, func(t *testing.T, db *database) {
			old := format1.startStoring(t, program1, db)
			checkOpenIsRefused(t, db)
			old.hangAndKill(t)

			w := findWork(t, format1, db)
			db.stopHeartbeats(t)
			openTwiceAtOnce(t, db)
			checkFormat1Refuses(t, program1, db)
			db.pass(t, 2*day)
			w.open(t)
			w.complete(t, w.runHere)
		})
	})

	t.Run(r.name+" opens beside its process", func(t *testing.T) {
		t.Parallel()
		onEachDatabase(t, func(t *testing.T, db *database) {
			old := r.startStoring(t, program, db)
			openTwiceAtOnce(t, db)
			old.hangAndKill(t)

			w := findWork(t, r, db)
			db.pass(t, 2*day)
			r.dateStates(t, db)
			w.open(t)
			w.complete(t, w.runHere)
		})
	})

	// The current code only stores messages and reads. The release's program runs all turns and effects.
	t.Run(r.name+" works on a database that the current code has created", func(t *testing.T) {
		t.Parallel()
		onEachDatabase(t, func(t *testing.T, db *database) {
			openTwiceAtOnce(t, db)
			checkFormat1Refuses(t, program1, db)
			r.startStoring(t, program, db).hangAndKill(t)

			w := findWork(t, r, db)
			db.pass(t, 2*day)
			r.dateStates(t, db)
			w.open(t)
			w.complete(t, func(t *testing.T) { start(t, program, "work", db).await(t, "open") })
		})
	})

	t.Run(r.name+" works on a database that was migrated from format1", func(t *testing.T) {
		t.Parallel()
		onEachDatabase(t, func(t *testing.T, db *database) {
			format1.load(t, db)
			w := findWork(t, format1, db)
			w.open(t)
			db.exec(t, app.CreateSales)
			w.complete(t, func(t *testing.T) { start(t, program, "work", db).await(t, "open") })
		})
	})
}

// load fills an empty database from the release's dump.
func (r release) load(t *testing.T, db *database) {
	dump, err := os.ReadFile(r.dumpFile(db))
	check(t, err)
	db.exec(t, string(dump))
	r.dateStates(t, db)
}

// openAndClose starts and ends a process of the current code that does no work.
func openAndClose(ctx context.Context, db *database) error {
	store, err := app.OpenDatabase(ctx, db.dialect, db.dsn)
	if err != nil {
		return err
	}
	rt, err := runtime.Open(ctx, store, app.Config())
	if err == nil {
		err = rt.Close()
	}
	return errors.Join(err, store.Close())
}

func openTwiceAtOnce(t *testing.T, db *database) {
	t.Helper()
	var first, second error
	var wg sync.WaitGroup
	wg.Go(func() { first = openAndClose(t.Context(), db) })
	wg.Go(func() { second = openAndClose(t.Context(), db) })
	wg.Wait()
	check(t, errors.Join(first, second))
}

// checkOpenIsRefused checks that the current code leaves a database alone while a process of format 1 uses it.
func checkOpenIsRefused(t *testing.T, db *database) {
	t.Helper()
	before := db.contents(t)
	err := openAndClose(t.Context(), db)
	if err == nil {
		t.Fatal("Open succeeded while a process of format 1 is alive")
	}
	process := db.rows(t, "SELECT host, pid FROM lockstep_processes")[0]
	for _, want := range []any{"format 1", process[0], process[1]} {
		if !strings.Contains(err.Error(), fmt.Sprint(want)) {
			t.Errorf("the error does not name %v: %v", want, err)
		}
	}
	for _, line := range difference(before, db.contents(t)) {
		t.Errorf("the refused Open has changed the database: %s", line)
	}
}

// difference returns the lines that only one of two lists of texts has.
func difference(before, after []string) (lines []string) {
	before, after = strings.Split(strings.Join(before, "\n"), "\n"), strings.Split(strings.Join(after, "\n"), "\n")
	for _, line := range slices.Concat(before, after) {
		if !slices.Contains(before, line) {
			lines = append(lines, "+ "+line)
		} else if !slices.Contains(after, line) {
			lines = append(lines, "- "+line)
		}
	}
	return lines
}

// checkFormat1Refuses checks that the program of format 1 ends before it has opened a database of a later format.
//
// That holds only for PostgreSQL. On the other databases both releases accept the same versions, so a version that stops the
// first one would also stop the second.
func checkFormat1Refuses(t *testing.T, program string, db *database) {
	t.Helper()
	if db.dialect != "postgres" {
		return
	}
	before := db.contents(t)
	p := start(t, program, "work", db)
	if p.output.Scan() {
		t.Error("the program of format 1 has opened a database of a later format")
	}
	p.kill()
	if log := p.log.String(); !strings.Contains(log, "schema") {
		t.Errorf("the program of format 1 does not name the schema as its reason: %s", log)
	}
	for _, line := range difference(before, db.contents(t)) {
		t.Errorf("the program of format 1 has changed the database: %s", line)
	}
}
