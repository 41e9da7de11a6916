package csvimport

import (
	"context"
	"database/sql"
	"strconv"
	"time"

	"github.com/lockstep-go/lockstep/actors"
)

// storeBatch stores the next rows that the check has found right. It skips and lists those that have become wrong since.
func (r run) storeBatch(ctx context.Context) error {
	entries, err := r.nextEntries(ctx)
	if err != nil {
		return err
	}
	wasWrong, err := r.readWrongLines(ctx, entries[0].Line, entries[len(entries)-1].Line)
	if err != nil {
		return err
	}
	return r.writeAtStep(ctx, r.imp, func(ctx context.Context, tx *sql.Tx) error {
		next, ids, start := r.imp, keys{}, time.Now()
		var problems []Problem
		for _, e := range entries {
			next.Position, next.ToLine = next.Position+1, e.Line
			if wasWrong[e.Line] {
				continue
			}
			id, refused, err := r.storeEntry(ctx, tx, e)
			if err != nil {
				return err
			}
			if len(refused) > 0 {
				problems = append(problems, r.problemsOf(e.Row, refused)...)
				next.Skipped, next.Late = next.Skipped+1, next.Late+1
			} else if next.Stored++; next.HasLinks {
				ids.add(storedLine(strconv.Itoa(e.Line)), id)
			}
			if time.Since(start) > batchTime {
				break
			}
		}
		next.Problems += len(problems)
		if next.Position == next.Rows && next.HasLinks {
			next = next.in(Linking)
		} else if next.Position == next.Rows {
			next = next.in(Done)
		}
		return r.saveBatch(ctx, tx, next, ids, problems)
	})
}

func (r run) storeEntry(ctx context.Context, tx *sql.Tx, e entry) (id string, refused []actors.Problem, err error) {
	if len(e.Problems) > 0 { // a deploy has changed the rules
		return "", e.Problems, nil
	}
	return r.rows.Insert(ctx, tx, e.ImportedRow)
}

// storedLine returns the digest under which the id of a line's row is kept.
func storedLine(line string) digest {
	return digestOf("stored line", line)
}

// linkBatch gives the next rows their references to other rows of the file, all of which are stored or skipped by now.
func (r run) linkBatch(ctx context.Context) error {
	entries, err := r.nextEntries(ctx)
	if err != nil {
		return err
	}
	var digests []digest
	for _, e := range entries {
		for _, l := range e.links {
			digests = append(digests, storedLine(strconv.Itoa(e.Line)), storedLine(l.line))
		}
	}
	ids, err := r.readKeys(ctx, digests)
	if err != nil {
		return err
	}
	return r.writeAtStep(ctx, r.imp, func(ctx context.Context, tx *sql.Tx) error {
		next, start := r.imp, time.Now()
		var problems []Problem
		for _, e := range entries {
			refused, err := r.linkEntry(ctx, tx, e, ids)
			if err != nil {
				return err
			}
			problems = append(problems, r.problemsOf(e.Row, refused)...)
			if next.Position++; time.Since(start) > batchTime {
				break
			}
		}
		next.Problems += len(problems)
		if next.Position == next.Rows {
			next = next.in(Done)
		}
		return r.saveBatch(ctx, tx, next, nil, problems)
	})
}

func (r run) linkEntry(ctx context.Context, tx *sql.Tx, e entry, ids keys) ([]actors.Problem, error) {
	own := ids[storedLine(strconv.Itoa(e.Line))]
	if own == nil {
		return nil, nil
	}
	var problems []actors.Problem
	for _, l := range e.links {
		reason := "Line " + l.line + " was skipped."
		if target := ids[storedLine(l.line)]; target != nil {
			refused, err := r.rows.Refer(ctx, tx, own[0], l.field, target[0])
			if err != nil {
				return nil, err
			}
			if len(refused) == 0 {
				continue
			}
			reason = refused[0].Message
		}
		problems = append(problems, actors.Problem{Field: l.field, Message: "The row was imported without this value. " + reason})
	}
	return problems, nil
}
