// Package rowcheck has the job that compares the actors of a type with their rows. Writes through Rows notify the actors themselves. The
// job does that for rows from before a deploy, for cascades, and for other programs. It also destroys the actors whose row cannot come back.
//
// It reads pages without a lock, and then decides about each finding again in a transaction.
package rowcheck

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"log/slog"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

const (
	pageSize = 500
	// perCommit limits the rows of a transaction. On SQLite, all other writers wait for it.
	perCommit = 50
	// jobTime is how long one job reads pages. It is shorter than the time that a shutdown leaves to jobs.
	jobTime = 5 * time.Second
	// firstPause is what cancelled runs get for their compensations. Each further pause is twice as long, until the hourly check is sooner.
	firstPause = 3 * time.Second
)

// Host is the program.
type Host interface {
	rows.Transactor
	Runtime() *runtime.Runtime
	// ActorType returns nil if this build has no such type.
	ActorType(name string) *rows.ActorType
}

// position is the input of the job. It walks over the actors of a type. If the type has a condition, it then walks over the periods and the rows.
type position struct {
	Type  string `json:"type"`
	Walk  int    `json:"walk,omitempty"`  // from 0
	After string `json:"after,omitempty"` // an id
	// Pause is how long the job has waited for the runs that an earlier one has cancelled. If it is set, the job checks only that page of actors.
	Pause time.Duration `json:"pause,omitempty"`
}

// Engine runs the checks of a program. It is safe for concurrent use.
type Engine struct {
	db   *sql.DB
	host Host
	job  *actors.JobType[position]
}

// New returns the engine of a program.
func New(db *sql.DB, host Host) *Engine {
	job := actors.Job[position]("check_row_actors") // the name is stored with each job
	job.UseQueue(actors.Queue("row_checks", actors.QueueConfig{Total: actors.Limit{Concurrency: 1}}))
	return &Engine{db, host, job}
}

// Begin enqueues a check of each actor type.
func (e *Engine) Begin(ctx context.Context) error {
	rt := e.host.Runtime()
	for _, def := range rt.RowTypes() {
		if err := e.job.Enqueue(ctx, rt, position{Type: def.Name}, actors.Replace(def.Name)); err != nil {
			return err
		}
	}
	return nil
}

// Job returns the executor that checks pages, and enqueues itself until none are left.
func (e *Engine) Job() actors.JobExecutor {
	return e.job.By(func(ctx context.Context, job actors.JobCall[position]) error {
		at, a := job.In, e.host.ActorType(job.In.Type)
		if a == nil { // a process of the new build checks it again within an hour
			return nil
		}
		walks := []func(context.Context, *rows.ActorType, position) (last string, err error){e.checkActors}
		if a.Condition != nil {
			walks = append(walks, e.checkPeriods, e.checkRows)
		}
		for end := time.Now().Add(jobTime); at.Walk < len(walks); {
			if time.Now().After(end) {
				return e.continueAt(ctx, at, job.ID)
			}
			last, err := walks[at.Walk](ctx, a, at)
			if err != nil {
				return fmt.Errorf("compare the actors of %s with their rows: %w", a.Name, err)
			}
			if at.Pause > 0 {
				break
			}
			if at.After = last; last == "" {
				at.Walk++
			}
		}
		return nil
	})
}

// continueAt enqueues the rest of a job, unless an earlier attempt has done so at any position.
func (e *Engine) continueAt(ctx context.Context, at position, jobID string) error {
	err := e.job.Enqueue(ctx, e.host.Runtime(), at, actors.IdempotencyKey(jobID))
	if _, isEnqueued := errors.AsType[*actors.IdempotencyConflict](err); isEnqueued {
		return nil
	}
	return err
}

// checkActors ends those actors of a page whose row is missing. It returns the last id, or "" if no page follows.
func (e *Engine) checkActors(ctx context.Context, a *rows.ActorType, at position) (last string, err error) {
	page, err := e.host.Runtime().RowActors(ctx, a.Name, at.After, pageSize)
	if err != nil || len(page) == 0 {
		return "", err
	}
	ids := make([]string, len(page))
	for i := range page {
		ids[i] = page[i].Key.ID
	}
	found, err := a.Table.PresenceOf(ctx, e.db, ids)
	if err != nil {
		return "", err
	}
	var waiting, idle []string
	staysForNow := false
	for _, actor := range page {
		switch id := actor.Key.ID; {
		case found[id] == rows.Present:
		case found[id] == rows.Gone && !actor.Busy() && !actor.Held:
			idle = append(idle, id)
		default:
			staysForNow = staysForNow || found[id] == rows.Gone
			isBehind := at.Pause > 0 && actor.Pending > 0 // it may be paused, and would only gather notices
			if (actor.Running || actor.Scheduled) && !isBehind {
				waiting = append(waiting, id)
			}
		}
	}
	err = e.inCommits(ctx, a, idle, func(ctx context.Context, tx *sql.Tx, a *rows.ActorType, id string) error {
		err := e.destroy(ctx, tx, a, id)
		if errors.Is(err, errIsBusy) {
			staysForNow, waiting, err = true, append(waiting, id), nil
		}
		return err
	})
	if err := errors.Join(err, e.inCommits(ctx, a, waiting, e.cancel)); err != nil {
		return "", err
	}
	if at.Pause = max(2*at.Pause, firstPause); staysForNow && at.Pause < time.Hour/2 {
		err = e.job.Enqueue(ctx, e.host.Runtime(), at, actors.Available(actors.In(at.Pause)))
	}
	return lastOf(ids), err
}

func (e *Engine) cancel(ctx context.Context, tx *sql.Tx, a *rows.ActorType, id string) error {
	return unlessBack(ctx, tx, a, id, rows.Restorable, func() error { return a.End(ctx, tx, id) })
}

// destroy leaves the actor and returns errIsBusy if a turn has made it busy since its page was read. Waiting messages do not keep it,
// because they have no row to act on.
func (e *Engine) destroy(ctx context.Context, tx *sql.Tx, a *rows.ActorType, id string) error {
	return unlessBack(ctx, tx, a, id, rows.Gone, func() error {
		gone, err := e.host.Runtime().DestroyRowActor(ctx, actors.Address{Type: a.Name, ID: id})
		if err == nil && gone.WasBusy {
			return errIsBusy
		}
		return err
	})
}

var (
	errIsBack = errors.New("the row is back")
	errIsBusy = errors.New("the actor is busy")
)

// unlessBack acts on an actor, and undoes that if its row is more present than expected. A missing row cannot be locked, but the action
// locks the mailbox. So a restore has either committed before, or sends its notice afterwards.
func unlessBack(ctx context.Context, tx *sql.Tx, a *rows.ActorType, id string, atMost rows.Presence, act func() error) error {
	err := statement.Try(ctx, tx, func() error {
		if err := act(); err != nil {
			return err
		}
		found, err := a.Table.PresenceOf(ctx, tx, []string{id})
		if found[id] > atMost {
			return errIsBack
		}
		return err
	})
	if errors.Is(err, errIsBack) {
		return nil
	}
	return err
}

// checkPeriods ends those periods of a page whose row is missing. It returns the last id, or "" if no page follows.
func (e *Engine) checkPeriods(ctx context.Context, a *rows.ActorType, at position) (last string, err error) {
	ids, err := a.RowsWithPeriods(ctx, e.db, at.After, pageSize)
	if err != nil {
		return "", err
	}
	found, err := a.Table.PresenceOf(ctx, e.db, ids)
	if err != nil {
		return "", err
	}
	missing := slices.DeleteFunc(slices.Clone(ids), func(id string) bool { return found[id] == rows.Present })
	return lastOf(ids), e.inCommits(ctx, a, missing, e.cancel)
}

// checkRows begins and ends the periods of a page of rows. It returns the last id, or "" if no page follows.
func (e *Engine) checkRows(ctx context.Context, a *rows.ActorType, at position) (last string, err error) {
	var ids []string
	meets := map[string]bool{} // lacks the rows for which the condition has panicked
	err = a.Table.EachAfter(ctx, e.db, at.After, pageSize, func(id string, row any) {
		ids = append(ids, id)
		if isMet, err := a.TryMeets(row); err == nil {
			meets[id] = isMet
		} else {
			slog.ErrorContext(ctx, "the condition of RunWhile has panicked, so a row is skipped", "type", a.Name, "id", id, "error", err)
		}
	})
	if err != nil {
		return "", err
	}
	periods, err := a.PeriodsOf(ctx, e.db, ids...)
	if err != nil {
		return "", err
	}
	differing := slices.DeleteFunc(slices.Clone(ids), func(id string) bool {
		isMet, isKnown := meets[id]
		return !isKnown || isMet == periods[id].IsMet()
	})
	return lastOf(ids), e.inCommits(ctx, a, differing, follow)
}

// follow looks at a row again, with its lock. The runs of a whole table must not delay those that users start.
func follow(ctx context.Context, tx *sql.Tx, a *rows.ActorType, id string) error {
	row, err := a.Table.LockInAnyScope(ctx, tx, id)
	if err != nil || row == nil {
		return err
	}
	return a.Follow(ctx, tx, []any{row}, actors.LowPriority())
}

// inCommits calls act for each id, in short transactions.
func (e *Engine) inCommits(ctx context.Context, a *rows.ActorType, ids []string, act func(context.Context, *sql.Tx, *rows.ActorType, string) error) error {
	for some := range slices.Chunk(ids, perCommit) {
		start := time.Now()
		err := e.host.Transact(ctx, func(ctx context.Context, tx *sql.Tx) error {
			for _, id := range some {
				if err := act(ctx, tx, a, id); err != nil {
					return err
				}
			}
			return nil
		})
		if err != nil {
			return err
		}
		time.Sleep(min(time.Since(start), time.Second)) // leaves half of the time to other writers
	}
	return nil
}

func lastOf(page []string) string {
	if len(page) < pageSize {
		return ""
	}
	return page[len(page)-1]
}
