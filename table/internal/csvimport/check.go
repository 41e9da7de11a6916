package csvimport

import (
	"context"
	"database/sql"
	"strconv"

	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// checkBatch finds the problems of the next piece. It writes nothing to the rows' own table.
func (r run) checkBatch(ctx context.Context) error {
	entries, err := r.nextEntries(ctx)
	if err != nil {
		return err
	}
	claimed, err := r.checkUniqueValues(ctx, entries)
	if err != nil {
		return err
	}
	next := r.imp
	var problems []Problem
	for _, e := range entries {
		if len(e.Problems) > 0 {
			problems = append(problems, r.problemsOf(e.Row, e.Problems)...)
			next.Skipped++
		} else if len(e.links) > 0 {
			next.HasLinks = true
		}
	}
	next.Problems += len(problems)
	if next.Position += len(entries); next.Position == next.Rows {
		next = next.in(Checked)
	}
	return r.writeAtStep(ctx, r.imp, func(ctx context.Context, tx *sql.Tx) error {
		return r.saveBatch(ctx, tx, next, claimed, problems)
	})
}

// saveBatch stores what a batch has found, together with the position after it.
func (r run) saveBatch(ctx context.Context, tx *sql.Tx, next Import, k targets, problems []Problem) error {
	if err := r.saveTargets(ctx, tx, k); err != nil {
		return err
	}
	if err := r.saveProblems(ctx, tx, problems); err != nil {
		return err
	}
	return r.advance(ctx, tx, next)
}

// checkUniqueValues refuses the values that a stored row or an earlier row has. It returns the values of the entries that stay without
// a problem, with their numbers. A wrong row is not stored, so its values remain free.
func (r run) checkUniqueValues(ctx context.Context, entries []entry) (claimed targets, err error) {
	decoded := make([]rows.ImportedRow, len(entries))
	for i, e := range entries {
		decoded[i] = e.ImportedRow
	}
	values, err := r.into.UniqueValues(ctx, r.db, r.isPostgres, decoded)
	if err != nil {
		return nil, err
	}
	var digests []digest
	byRow := make([][]rows.UniqueValue, len(entries))
	for _, v := range values {
		digests, byRow[v.Row] = append(digests, digestOf("unique", v.Entry)), append(byRow[v.Row], v)
	}
	seen, err := r.readTargets(ctx, digests)
	if err != nil {
		return nil, err
	}
	claimed = targets{}
	for i := range entries {
		e := &entries[i]
		for _, v := range byRow[i] {
			if earlier := seen[digestOf("unique", v.Entry)]; v.IsTaken {
				e.refuse(v.Field, r.say(rows.TextTaken))
			} else if earlier != nil {
				e.refuse(v.Field, r.say(textTakenInFile, "{line}", earlier[0]))
			}
		}
		for _, v := range byRow[i] {
			if d := digestOf("unique", v.Entry); len(e.Problems) == 0 {
				seen.add(d, strconv.Itoa(e.Number))
				claimed[d] = seen[d]
			}
		}
	}
	return claimed, nil
}
