package csvimport

import (
	"context"
	"database/sql"
	"strconv"

	"example.com/myapp/internal/table"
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
func (r run) saveBatch(ctx context.Context, tx *sql.Tx, next Import, k keys, problems []Problem) error {
	if err := r.saveKeys(ctx, tx, k); err != nil {
		return err
	}
	if err := r.saveProblems(ctx, tx, problems); err != nil {
		return err
	}
	return r.advance(ctx, tx, next)
}

// checkUniqueValues refuses the values that a stored row or an earlier line has. It returns the values of the entries that stay without
// a problem, with their lines. A wrong row is not stored, so its values remain free.
func (r run) checkUniqueValues(ctx context.Context, entries []entry) (claimed keys, err error) {
	rows := make([]table.ImportedRow, len(entries))
	for i, e := range entries {
		rows[i] = e.ImportedRow
	}
	values, err := r.rows.UniqueValues(ctx, r.db, r.isPostgres, rows)
	if err != nil {
		return nil, err
	}
	var digests []digest
	byRow := make([][]table.UniqueValue, len(entries))
	for _, v := range values {
		digests, byRow[v.Row] = append(digests, digestOf("unique", v.Key)), append(byRow[v.Row], v)
	}
	seen, err := r.readKeys(ctx, digests)
	if err != nil {
		return nil, err
	}
	claimed = keys{}
	for i := range entries {
		e := &entries[i]
		for _, v := range byRow[i] {
			if lines := seen[digestOf("unique", v.Key)]; v.IsTaken {
				e.refuse(v.Field, "Another record already has this value.")
			} else if lines != nil {
				e.refuse(v.Field, "Line "+lines[0]+" already has this value.")
			}
		}
		for _, v := range byRow[i] {
			if d := digestOf("unique", v.Key); len(e.Problems) == 0 {
				seen.add(d, strconv.Itoa(e.Line))
				claimed[d] = seen[d]
			}
		}
	}
	return claimed, nil
}
