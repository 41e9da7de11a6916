package csvimport

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"sync/atomic"
	"time"

	"github.com/lockstep-go/lockstep/actors"

	"github.com/lockstep-go/lockstep/internal/sqldialect"
	"github.com/lockstep-go/lockstep/table/internal/importer"
)

const (
	// maxPause is the longest time for which imports leave SQLite to other writers after a transaction.
	maxPause = 50 * time.Millisecond
	// maxAttempts stops an import whose batch has failed for about an hour.
	maxAttempts = 12
)

// ErrUnknownResource is the error of a Host for an import into a list that this build does not have.
var ErrUnknownResource = errors.New("this build has no import for the list")

// errOvertaken ends a job whose import has changed since the job read it, for example because its user has cancelled it.
var errOvertaken = errors.New("the import has changed")

// Step is the input of the job. The job does nothing once another has been enqueued for the import.
type Step struct {
	ImportID string `json:"import_id"`
	Number   int    `json:"number"`
}

// Host is the program.
type Host interface {
	// Transact calls work in a transaction, with which the jobs that work enqueues commit. It can call work again after a conflict.
	Transact(ctx context.Context, work func(context.Context, *sql.Tx) error) error
	// Client returns what enqueues jobs.
	Client() actors.Client
	// Rows returns the table of an import, and the context of its user, in which its rows are stored. The error is
	// actors.ErrUnauthorized if that user no longer has the right.
	Rows(ctx context.Context, ref Ref) (context.Context, *importer.Importer, error)
	// Allows reports whether the context's user has a further right to the list of an import.
	Allows(ctx context.Context, ref Ref, right Right) (bool, error)
}

// Right is what a user may do with an import besides adding rows.
type Right int

// The rights.
const (
	MayUpdate Right = iota
	MayUndo
)

// Engine runs the imports of all lists. It is safe for concurrent use.
type Engine struct {
	db       *sql.DB
	database sqldialect.Dialect
	host     Host
	job      *actors.JobType[Step]
	turn     chan struct{} // on SQLite, it is full while an import writes or pauses

	writingRequests atomic.Int64
}

// New returns the engine of a program.
func New(db *sql.DB, database sqldialect.Dialect, host Host) *Engine {
	return &Engine{db: db, database: database, host: host, job: defineJob("import_rows"), turn: make(chan struct{}, 1)}
}

// defineJob gets a name that is stored with each job.
func defineJob(name string) *actors.JobType[Step] {
	job := actors.Job[Step](name)
	job.Timeout(10 * time.Minute) // Preparing reads all choices, all stored rows and the whole file
	return job
}

// Jobs returns the executors that perform one step of an import.
func (e *Engine) Jobs() []actors.JobExecutor {
	return []actors.JobExecutor{e.job.By(e.performStep), defineJob(earlierJob).By(e.performStep)}
}

// run is an import at one step, with its table.
type run struct {
	*Engine
	reader
}

func (e *Engine) performStep(ctx context.Context, job actors.JobCall[Step]) error {
	for triedStep := -1; ; {
		imp, err := read(ctx, e.db, job.In.ImportID)
		if errors.Is(err, sql.ErrNoRows) || err == nil && (imp.JobStep != job.In.Number || imp.Step == triedStep) {
			return nil
		}
		if err == nil {
			err = e.perform(ctx, imp, job.Attempt)
		}
		switch {
		case err == nil:
			return nil
		case errors.Is(err, errOvertaken): // perhaps by an earlier attempt at this job, which may not finish it
			triedStep = imp.Step
		case errors.Is(err, ErrUnknownResource): // during a deploy, another process may have it
			return actors.RetryAfter(5*time.Second, fmt.Errorf("import into %s: %w", imp.Resource, err))
		default:
			return fmt.Errorf("import into %s, while %s: %w", imp.Resource, imp.State, err)
		}
	}
}

func (e *Engine) perform(ctx context.Context, imp Import, attempt int) error {
	if !imp.State.IsRunning() {
		return e.discard(ctx, imp)
	}
	asUser, r, err := e.begin(ctx, imp)
	if errors.Is(err, actors.ErrUnauthorized) {
		return e.stop(ctx, imp, Refused, "an import has stopped, because the list's rule refuses its user")
	}
	if attempt > maxAttempts {
		return e.stop(ctx, imp, Failed, "an import has stopped, because a batch has failed too often")
	}
	if err != nil {
		return err
	}
	switch imp.State {
	case Reading:
		return r.readAgain(asUser)
	case Preparing:
		return r.prepare(asUser)
	case Checking:
		return r.checkPiece(asUser)
	case Storing:
		return r.storePiece(asUser)
	case Linking:
		return r.linkPiece(asUser)
	}
	return r.undoPart(asUser)
}

// begin asks for the rights that the next step needs, and returns the context of the import's user.
func (e *Engine) begin(ctx context.Context, imp Import) (context.Context, run, error) {
	asUser, into, err := e.host.Rows(ctx, imp.Ref)
	if err != nil {
		return nil, run{}, err
	}
	into.KnownColumns = imp.Width
	r, isAllowed := run{e, newReader(imp, into)}, true
	if imp.State == Undoing {
		isAllowed, err = e.host.Allows(asUser, imp.Ref, MayUndo)
	}
	if isAllowed && (imp.Changed > 0 && imp.State != Checking && imp.State != Undoing || imp.Updated > 0 && into.CanRevert()) {
		isAllowed, err = e.host.Allows(asUser, imp.Ref, MayUpdate)
	}
	if err == nil && !isAllowed {
		err = actors.ErrUnauthorized
	}
	return asUser, r, err
}

// stop stores the cause for the user, and then logs the message.
func (e *Engine) stop(ctx context.Context, imp Import, cause Cause, message string) error {
	stopped := imp.in(Stopped)
	if imp.State == Undoing {
		stopped.State, stopped.Position = Undone, imp.Position // the user can continue there
	}
	stopped.Cause = cause
	if err := e.moveTo(ctx, stopped); err != nil {
		return err
	}
	slog.Warn(message, imp.logAttributes()...)
	return nil
}

// logAttributes leaves out the file's name and content, which are the user's text.
func (imp Import) logAttributes() []any {
	return []any{"import", imp.ID, "list", imp.Resource, "user", imp.UserID, "state", imp.State, "stored", imp.Stored}
}

// moveTo is advance in a transaction of its own.
func (e *Engine) moveTo(ctx context.Context, next Import) error {
	return e.writeAtStep(ctx, next, func(ctx context.Context, tx *sql.Tx) error { return e.advance(ctx, tx, next) })
}

// in returns the import at the start of a state.
func (imp Import) in(state State) Import {
	imp.State, imp.Position = state, 0
	return imp
}

// advance stores a changed import as its next step, and enqueues the job for that step. The transaction must have locked the import.
func (e *Engine) advance(ctx context.Context, tx *sql.Tx, imp Import) error {
	imp.Step++
	imp.JobStep = imp.Step
	if err := update(ctx, tx, imp); err != nil || imp.State.IsWaiting() {
		return err
	}
	return e.job.Enqueue(ctx, e.host.Client(), Step{ImportID: imp.ID, Number: imp.Step})
}

// writeAtStep calls work in a transaction that has locked the import. It returns errOvertaken if the import is at another step by then.
func (e *Engine) writeAtStep(ctx context.Context, imp Import, work func(context.Context, *sql.Tx) error) error {
	return e.write(ctx, func(ctx context.Context, tx *sql.Tx) error {
		result, err := tx.ExecContext(ctx, `UPDATE csv_imports SET step = step WHERE id = $1 AND step = $2`, imp.ID, imp.Step)
		if err != nil {
			return err
		}
		count, err := result.RowsAffected()
		if err != nil {
			return err
		}
		if count == 0 {
			return errOvertaken
		}
		return work(ctx, tx)
	})
}

// write calls work in a transaction. SQLite has one writer at a time, and a waiting connection only asks again now and then. So
// imports take turns there, and leave a gap after each transaction.
func (e *Engine) write(ctx context.Context, work func(context.Context, *sql.Tx) error) error {
	if e.database == sqldialect.Postgres {
		return e.host.Transact(ctx, work)
	}
	select {
	case e.turn <- struct{}{}:
	case <-ctx.Done():
		return ctx.Err()
	}
	defer func(start time.Time) {
		time.Sleep(min(time.Since(start), maxPause))
		<-e.turn
	}(time.Now())
	return e.host.Transact(ctx, work)
}
