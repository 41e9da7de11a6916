package storedfile

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"net/http"
	"slices"
	"sync"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/tempfiles"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/web/files"
)

// filesPerJob keeps a job short enough for its timeout, also with a store on another machine.
const filesPerJob = 100

// Host is the program.
type Host interface {
	// Transact calls work in a transaction. It can call work again after a conflict.
	Transact(ctx context.Context, work func(context.Context, *sql.Tx) error) error
	// Client returns what enqueues jobs.
	Client() actors.Client
}

// Cleaner deletes the files that no row has. It is safe for concurrent use.
type Cleaner struct {
	db    *sql.DB
	store files.Store
	host  Host
	job   *actors.JobType[[]string] // its input are the names of files in the store
}

// NewCleaner returns the cleaner of a program.
func NewCleaner(db *sql.DB, store files.Store, host Host) *Cleaner {
	job := actors.Job[[]string]("delete_unused_files") // the name is stored with each job
	// After the deletion of a team, many of these jobs at once would leave SQLite no time for other writers.
	job.UseQueue(actors.Queue("file_deletions", actors.QueueConfig{Total: actors.Limit{Concurrency: 1}}))
	return &Cleaner{db, store, host, job}
}

// Job returns the executor that deletes files.
func (c *Cleaner) Job() actors.JobExecutor {
	return c.job.By(c.deleteUnused)
}

// Dropped has the files that a request has replaced, and those of the rows that it has deleted. That may have been rolled back, or another
// row may have the same file, so only the job decides whether a file goes.
type Dropped struct {
	mu    sync.Mutex
	names []string
}

type droppedKey struct{}

// DroppedIn returns the list of a request, or nil for a context without the middleware.
func DroppedIn(ctx context.Context) *Dropped {
	dropped, _ := ctx.Value(droppedKey{}).(*Dropped)
	return dropped
}

// Add notes files by their names in the store.
func (d *Dropped) Add(names []string) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.names = append(d.names, names...)
}

func (d *Dropped) all() []string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return slices.Clone(d.names)
}

// Middleware enqueues the job for the files that a request drops. The job decides from the committed rows, so it does not matter whether
// the request has succeeded.
func (c *Cleaner) Middleware(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		dropped := &Dropped{}
		tempfiles.RemoveAfter(next).ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), droppedKey{}, dropped)))
		if err := c.enqueue(context.WithoutCancel(r.Context()), dropped.all()); err != nil {
			slog.Warn("unused files stay until the hourly job finds them", "error", err)
		}
	})
}

// DeleteAllUnused enqueues the job for all files that no row has. That includes those of rows that a cascade or another program has deleted.
func (c *Cleaner) DeleteAllUnused(ctx context.Context) error {
	q, err := unused(ctx, c.db)
	if err != nil {
		return fmt.Errorf("find the columns with files: %w", err)
	}
	names, err := statement.Values[string](ctx, c.db, q, "")
	if err != nil {
		return fmt.Errorf("find unused files: %w", err)
	}
	return c.enqueue(ctx, names)
}

func (c *Cleaner) enqueue(ctx context.Context, names []string) error {
	for some := range slices.Chunk(names, filesPerJob) {
		if err := c.job.Enqueue(ctx, c.host.Client(), some); err != nil {
			return err
		}
	}
	return nil
}

func (c *Cleaner) deleteUnused(ctx context.Context, job actors.JobCall[[]string]) error {
	if c.store == nil {
		return errors.New("delete an unused file: table.Config has no Files")
	}
	for _, name := range job.In {
		var isForgotten bool
		err := c.host.Transact(ctx, func(ctx context.Context, tx *sql.Tx) (err error) {
			isForgotten, err = forget(ctx, tx, name)
			return err
		})
		if err == nil && isForgotten {
			err = files.Delete(ctx, c.store, actors.File{Key: name})
		}
		if err != nil {
			return fmt.Errorf("delete an unused file: %w", err)
		}
	}
	return nil
}

// forget removes a file from stored_files unless a row has it. It reports whether the file is forgotten, now or by an earlier call.
func forget(ctx context.Context, tx *sql.Tx, name string) (bool, error) {
	q, err := unused(ctx, tx)
	if err != nil {
		return false, err
	}
	q.Where("store_key = ?", name)
	if _, err := statement.Write(ctx, tx, "DELETE FROM stored_files WHERE "+q.Condition(), q.Args); err != nil {
		return false, err
	}
	var isForgotten bool
	err = tx.QueryRowContext(ctx, `SELECT NOT EXISTS (SELECT 1 FROM stored_files WHERE store_key = $1)`, name).Scan(&isForgotten)
	return isForgotten, err
}

// unused selects the files that no row has.
func unused(ctx context.Context, db statement.Querier) (statement.Query, error) {
	holders, err := readHolders(ctx, db)
	q := statement.Query{Select: "store_key", From: "stored_files"}
	for _, h := range holders {
		q.Where("NOT EXISTS (SELECT 1 FROM " + h.Child + " AS holder WHERE holder." + statement.Quote(h.Columns[0].Name) + " = stored_files.description)")
	}
	return q, err
}
