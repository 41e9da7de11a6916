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
	wasWrong, err := r.readWrongRows(ctx, entries[0].Number, entries[len(entries)-1].Number)
	if err != nil {
		return err
	}
	return r.writeAtStep(ctx, r.imp, func(ctx context.Context, tx *sql.Tx) error {
		next, ids, start := r.imp, targets{}, time.Now()
		var problems []Problem
		for _, e := range entries {
			next.Position, next.ToRow = next.Position+1, e.Number
			if wasWrong[e.Number] {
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
				ids.add(storedRow(strconv.Itoa(e.Number)), id)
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
	return r.into.Insert(ctx, tx, e.ImportedRow)
}

// storedRow returns the digest under which the id of the row with a number is kept.
func storedRow(number string) digest {
	return digestOf("stored line", number) // digests are stored, so the text stays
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
			digests = append(digests, storedRow(strconv.Itoa(e.Number)), storedRow(l.target))
		}
	}
	ids, err := r.readTargets(ctx, digests)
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

func (r run) linkEntry(ctx context.Context, tx *sql.Tx, e entry, ids targets) ([]actors.Problem, error) {
	own := ids[storedRow(strconv.Itoa(e.Number))]
	if own == nil {
		return nil, nil
	}
	var problems []actors.Problem
	for _, l := range e.links {
		reason := r.say(textWasSkipped, "{line}", l.target)
		if target := ids[storedRow(l.target)]; target != nil {
			refused, err := r.into.Refer(ctx, tx, own[0], l.field, target[0])
			if err != nil {
				return nil, err
			}
			if len(refused) == 0 {
				continue
			}
			reason = refused[0].Message
		}
		problems = append(problems, actors.Problem{Field: l.field, Message: r.say(textWithout) + " " + reason})
	}
	return problems, nil
}
