package csvimport

import (
	"context"
	"database/sql"
	"errors"
	"net/http"
	"slices"
	"time"

	"github.com/lockstep-go/lockstep/actors"

	"github.com/lockstep-go/lockstep/internal/sqldialect"
	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// batchTime ends a transaction that writes rows. On SQLite, other writers wait for it and for its commit.
const batchTime = 70 * time.Millisecond

// leastBatchTime keeps an import going while requests never cease, as during a slow upload.
const leastBatchTime = 10 * time.Millisecond

// batch is what one transaction adds to an import. The counts of next do not include its lists yet.
type batch struct {
	tx   *sql.Tx
	next Import

	targets                       targets
	problems                      []Problem
	skipped, changes, newer, kept []csvfile.Row
	written, rest                 []written // the second has the entries of kept
}

// skip lists a row with its problems. A new row loses its mark. Otherwise the copy of a line would update its original when the user
// corrects and uploads the skipped rows.
func (r run) skip(b *batch, e entry, problems []actors.Problem, isNew bool) {
	b.problems = append(b.problems, r.problemsOf(e.Row, problems)...)
	if column := r.imp.MarkColumn(); isNew && column >= 0 && column < len(e.Cells) {
		e.Cells = slices.Clone(e.Cells)
		e.Cells[column] = ""
	}
	b.skipped = append(b.skipped, e.Row)
}

// inBatches calls work, which raises the position, until that has reached an end. It commits whenever a batch has to end. With the last
// transaction, it enqueues the next job, and moves the import to a state if that was the end of its own.
func (r run) inBatches(ctx context.Context, end int, after State, work func(context.Context, *batch) error) error {
	for r.imp.Position < end {
		var committed Import
		err := r.writeAtStep(ctx, r.imp, func(ctx context.Context, tx *sql.Tx) error {
			b := &batch{tx: tx, next: r.imp, targets: targets{}}
			err := rows.InBulk(ctx, tx, func(ctx context.Context) error {
				for start := time.Now(); b.next.Position == r.imp.Position || b.next.Position < end && r.mayContinue(start); {
					if err := work(ctx, b); err != nil {
						return err
					}
				}
				return nil
			})
			if err != nil {
				return err
			}
			if err := r.saveLists(ctx, b); err != nil {
				return err
			}
			switch committed = b.next; {
			case committed.Position == committed.End():
				return r.advance(ctx, tx, committed.in(after))
			case committed.Position == end:
				return r.advance(ctx, tx, committed)
			}
			committed.Step++
			return update(ctx, tx, committed)
		})
		if err != nil {
			return err
		}
		r.imp = committed
	}
	return nil
}

// mayContinue reports whether a batch has time for more rows. On SQLite, it makes way for a request that is about to write.
func (e *Engine) mayContinue(start time.Time) bool {
	elapsed := time.Since(start)
	return elapsed < batchTime && (e.database == sqldialect.Postgres || elapsed < leastBatchTime || e.writingRequests.Load() == 0)
}

// Middleware counts the requests that may write.
func (e *Engine) Middleware(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Method != http.MethodGet && r.Method != http.MethodHead {
			e.writingRequests.Add(1)
			defer e.writingRequests.Add(-1)
		}
		next.ServeHTTP(w, r)
	})
}

// saveLists stores what a batch has found, and counts it.
func (r run) saveLists(ctx context.Context, b *batch) error {
	if err := r.addVersions(ctx, b); err != nil {
		return err
	}
	extend := func(k kind, count *int, elements any, length int) error {
		*count += length
		return saveJSON(ctx, b.tx, r.imp.ID, k, *count-length, elements, length)
	}
	b.next.Problems += len(b.problems)
	return errors.Join(
		r.saveTargets(ctx, b.tx, b.targets),
		r.saveProblems(ctx, b.tx, b.problems),
		extend(skippedList, &b.next.Skipped, b.skipped, len(b.skipped)),
		extend(changeList, &b.next.Changes, b.changes, len(b.changes)),
		extend(newerList, &b.next.NewerValues, b.newer, len(b.newer)),
		saveJSON(ctx, b.tx, r.imp.ID, writtenList(r.imp.Pass+1), b.next.Kept, b.rest, len(b.rest)),
		extend(keptList, &b.next.Kept, b.kept, len(b.kept)),
		extend(writtenList(0), &b.next.Written, b.written, len(b.written)),
	)
}
