package main

import (
	"context"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/benchmarks/internal/starter"
)

const (
	categories = 200

	pollInterval = 10 * time.Millisecond
	patience     = 30 * time.Minute // limits a trial

	insertCategories = `
		WITH RECURSIVE n(i) AS (SELECT CAST(0 AS bigint) UNION ALL SELECT i + 1 FROM n WHERE i + 1 < $1)
		INSERT INTO categories (id, created, name) SELECT 'c' || substr(CAST(10000000000000000 + i AS text), 2), i + 1, 'Category ' || i FROM n`
	firstCategory = "c0000000000000000"
)

// runningStates are the values of csv_imports.state that an import leaves without its user.
var runningStates = []string{"uploading", "reading", "preparing", "checking", "storing", "linking"}

// trial is one import into a new database, by a new process.
type trial struct {
	program  string
	profile  string // the file for a CPU profile of storing, or ""
	hasSaves bool   // another user saves rows while the import stores

	db  *starter.Database
	app *starter.Application
}

func (t *trial) run(ctx context.Context, kind, scratch string) (f figures, err error) {
	ctx, cancel := context.WithTimeout(ctx, patience)
	defer cancel()
	if t.db, err = starter.CreateDatabase(ctx, kind, *postgresURL, databaseName, scratch); err != nil {
		return f, err
	}
	defer func() { err = errors.Join(err, t.db.Drop()) }()
	if t.app, err = starter.Start(ctx, t.program, t.db); err != nil {
		return f, err
	}
	defer t.app.Stop()
	if _, err := t.db.ExecContext(ctx, insertCategories, categories); err != nil {
		return f, err
	}
	importer, err := t.app.Register(ctx, "ada@example.com")
	if err != nil {
		return f, err
	}
	colleague, err := t.app.Register(ctx, "grace@example.com")
	if err != nil {
		return f, err
	}

	var page string
	if page, f.checking, err = t.check(ctx, importer); err != nil {
		return f, fmt.Errorf("check the file: %w", err)
	}
	decision, err := loadForm(ctx, importer, page, "choice")
	if err != nil {
		return f, err
	}
	decision.fields = append(decision.fields, field{"choice", "import"})
	var saves *saver
	if t.hasSaves {
		saves = startSaver(ctx, colleague)
	}
	f.storing, f.cleanup, err = t.store(ctx, importer, decision)
	if saves != nil {
		var saveErr error
		f.waits, saveErr = saves.stop()
		err = errors.Join(err, saveErr)
	}
	if err != nil {
		return f, fmt.Errorf("store the rows: %w", err)
	}
	return f, t.verify(ctx, len(f.waits))
}

// check uploads the file, and waits until it is checked. It returns the path of the import's page.
func (t *trial) check(ctx context.Context, user starter.Browser) (page string, used cost, err error) {
	upload, err := loadForm(ctx, user, "/products/import", "file")
	if err != nil {
		return "", used, err
	}
	upload.file = productsFile(*rows)
	start, err := starter.ReadUsage(ctx, t.db, t.app)
	if err != nil {
		return "", used, err
	}
	if page, err = upload.submit(ctx, user); err != nil {
		return "", used, err
	}
	if err := t.awaitState(ctx, "checked"); err != nil {
		return "", used, err
	}
	used, _, err = t.costSince(ctx, start)
	return page, used, err
}

// store confirms the import, and waits until it is done and has deleted its copy of the file.
func (t *trial) store(ctx context.Context, user starter.Browser, decision *form) (storing, cleanup cost, err error) {
	if t.profile != "" {
		if _, err := starter.Get(ctx, t.app.Probe+"/start"); err != nil {
			return storing, cleanup, err
		}
	}
	start, err := starter.ReadUsage(ctx, t.db, t.app)
	if err != nil {
		return storing, cleanup, err
	}
	if _, err := decision.submit(ctx, user); err != nil {
		return storing, cleanup, err
	}
	if err := t.awaitState(ctx, "done"); err != nil {
		return storing, cleanup, err
	}
	if storing, start, err = t.costSince(ctx, start); err != nil {
		return storing, cleanup, err
	}
	if err := t.awaitCleanup(ctx); err != nil {
		return storing, cleanup, err
	}
	if cleanup, _, err = t.costSince(ctx, start); err != nil || t.profile == "" {
		return storing, cleanup, err
	}
	return storing, cleanup, t.saveProfile(ctx)
}

// awaitState polls until the import no longer runs. It fails unless the import then has the wanted state.
func (t *trial) awaitState(ctx context.Context, want string) error {
	for ; ; time.Sleep(pollInterval) {
		var state string
		if err := t.db.QueryRowContext(ctx, `SELECT state FROM csv_imports`).Scan(&state); err != nil {
			return err
		}
		if state == want {
			return nil
		}
		if !slices.Contains(runningStates, state) {
			return fmt.Errorf("the import has the state %q instead of %q", state, want)
		}
	}
}

func (t *trial) awaitCleanup(ctx context.Context) error {
	const query = `SELECT EXISTS (SELECT 1 FROM csv_import_pieces) OR EXISTS (SELECT 1 FROM csv_import_keys)`
	for ; ; time.Sleep(pollInterval) {
		var hasRows bool
		if err := t.db.QueryRowContext(ctx, query).Scan(&hasRows); err != nil || !hasRows {
			return err
		}
	}
}

// costSince returns what the application has used since a moment, and its usage now.
func (t *trial) costSince(ctx context.Context, start starter.Usage) (cost, starter.Usage, error) {
	now, err := starter.ReadUsage(ctx, t.db, t.app)
	if err != nil {
		return cost{}, now, err
	}
	average, seconds := now.Since(start), now.At.Sub(start.At).Seconds()
	if average.EndedBackends > 0 && !t.hasSaves {
		fmt.Fprintln(os.Stderr, "PostgreSQL backends that have ended, and whose time is missing:", average.EndedBackends)
	}
	return cost{program: average.Program * seconds, backends: average.Backends * seconds, elapsed: seconds}, now, nil
}

func (t *trial) saveProfile(ctx context.Context) error {
	profile, err := starter.Get(ctx, t.app.Probe+"/stop")
	if err != nil {
		return err
	}
	if err := os.MkdirAll(filepath.Dir(t.profile), 0o750); err != nil {
		return err
	}
	return os.WriteFile(t.profile, profile, 0o600)
}

// verify fails unless the table has a row for each row of the file and for each save.
func (t *trial) verify(ctx context.Context, saves int) error {
	const count = `SELECT count(*) FILTER (WHERE sku LIKE 'SKU-%'), count(*) FILTER (WHERE sku LIKE 'SAVED-%') FROM products`
	var imported, saved int
	if err := t.db.QueryRowContext(ctx, count).Scan(&imported, &saved); err != nil {
		return err
	}
	if imported != *rows || saved != saves {
		return fmt.Errorf("the table has %d of %d imported rows, and %d of %d saved ones", imported, *rows, saved, saves)
	}
	return nil
}

// productsFile returns the same CSV in each run. No column is in the order of its index.
func productsFile(count int) []byte {
	file := []byte("Name,SKU,Price,Stock,Status,Released,Category\n")
	statuses := []string{"Draft", "Active", "Active"}
	for i := range count {
		mixed := i * 7919 % 1_000_003 // differs for each row of a file that an import accepts
		released := time.Date(2020, time.January, 1+i*13%2000, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
		file = fmt.Appendf(file, "Item %d of series %d,SKU-%07d,%d.%02d,%d,%s,%s,Category %d\n",
			i*31%100_003, i%97, mixed, 1+i*37%500, i*7%100, i*17%1500, statuses[i%len(statuses)], released, i*11%categories)
	}
	return file
}
