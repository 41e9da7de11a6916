package rows

import (
	"cmp"
	"context"
	"database/sql"
	"errors"
	"maps"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// pendingRow is a deleted row, or one of its lines, on its way back.
type pendingRow struct {
	keptRow
	rows     *Rows
	with     []*pendingRow // those that its hook has deleted, from the last
	isHidden bool          // a hook has deleted it, and the user may be unable to see it
	lost     difference    // what does not come back, apart from the losses of those in with
}

// restorer is one call of Restore.
type restorer struct {
	*Rows
	to       *catalog
	budget   budget
	presence map[rowKey]presence // of the rows to which the pending ones refer, as far as it is known
}

// Restore stores deleted rows again, all or none, and returns their number. The rows that their hooks have deleted come back with them.
func (r *Rows) Restore(ctx context.Context, tx *sql.Tx, ids []string) (int64, error) {
	if err := cmp.Or(r.CheckHistory(), r.checkWritable()); err != nil {
		return 0, err
	}
	s := &restorer{Rows: r, to: newCatalog(tx), presence: map[rowKey]presence{}}
	if len(ids) > 1 {
		s.budget = newBudget(ctx, shareOfRestore)
	}
	pending, err := r.takeDeleted(ctx, tx, ids)
	if err != nil {
		return 0, err
	}
	slices.SortStableFunc(pending, func(a, b *pendingRow) int { return cmp.Compare(b.Deleted, a.Deleted) })
	if err := s.fitAll(ctx, flattened(pending...)); err != nil {
		return 0, err
	}
	if err = s.storeAll(ctx, pending); err == nil {
		err = refuseRestoredTwins(ctx, tx, flattened(pending...))
	}
	if refused, ok := errors.AsType[refusedRow](err); ok {
		err = refused.explain(ctx, tx)
	}
	if err != nil {
		return 0, err
	}
	return int64(len(pending)), r.forMessages(ctx).noteLosses(ctx, tx, pending)
}

// CheckHistory returns an error unless the table has a history.
func (t *Table) CheckHistory() error {
	if !t.def.History {
		return errors.New("table " + t.def.Name + ": a history, an undo and a restore need History in the Def")
	}
	return nil
}

// storeAll stores many rows with each statement, or one row if a hook must see each before the next. It then repeats the steps that the
// database has refused, row by row.
func (s *restorer) storeAll(ctx context.Context, pending []*pendingRow) error {
	size := rowsPerStep
	if s.hooks.Load() != nil {
		size = 1
	}
	var refused []*pendingRow
	for step := range slices.Chunk(pending, size) {
		err := s.tryTogether(ctx, flattened(step...)...)
		if statement.IsRefusal(err) {
			refused, err = append(refused, step...), nil
		} else if err == nil {
			err = finishAll(ctx, s.to, step...)
		}
		if err != nil {
			return err
		}
	}
	return inPasses(ctx, s.to.tx, refused, func(p *pendingRow) error {
		return inPasses(ctx, s.to.tx, flattened(p), func(one *pendingRow) error { return s.insert(ctx, one) }, nil)
	}, func(p *pendingRow) error { return finishAll(ctx, s.to, p) })
}

// flattened returns rows, each with all that were deleted with it.
func flattened(rows ...*pendingRow) (all []*pendingRow) {
	for _, p := range rows {
		all = append(append(all, p), flattened(p.with...)...)
	}
	return all
}

// inPasses calls insert for each row, and then finish, which may be nil. Rows can refer to each other, so it undoes an insert that returns
// a refusedRow, and tries it again while others succeed.
func inPasses(ctx context.Context, tx *sql.Tx, pending []*pendingRow, insert, finish func(*pendingRow) error) error {
	for len(pending) > 0 {
		var again []*pendingRow
		var refusals []refusedRow
		for _, p := range pending {
			err := statement.Try(ctx, tx, func() error { return insert(p) })
			if refused, ok := errors.AsType[refusedRow](err); ok {
				again, refusals = append(again, p), append(refusals, refused)
				continue
			}
			if err == nil && finish != nil {
				err = finish(p)
			}
			if err != nil {
				return err
			}
		}
		if len(again) == len(pending) {
			// A row that waits for another one of these is not the cause.
			i := slices.IndexFunc(refusals, func(e refusedRow) bool { return !e.cause.refersToOneOf(again) })
			return refusals[max(i, 0)]
		}
		pending = again
	}
	return nil
}

// tryTogether stores rows and then their lines, or nothing if the database refuses one.
func (s *restorer) tryTogether(ctx context.Context, pending ...*pendingRow) error {
	if s.budget.isSpent() {
		return actors.Reject("too_many", s.locale.Say(textRestoreFewer))
	}
	var rows, lines []placed
	for _, p := range pending {
		rows, lines = append(rows, placed{p.rows.def.Name, p.Columns}), append(lines, p.placedLines()...)
	}
	return statement.Try(ctx, s.to.tx, func() error { return s.to.insert(ctx, append(rows, lines...)...) })
}

// placedLines returns the lines of a row and the links to its tags, also those that the Def lacks, as in the previous build during a deploy.
func (k keptRow) placedLines() (all []placed) {
	for _, table := range slices.Sorted(maps.Keys(k.Lines)) {
		for _, line := range k.Lines[table] {
			all = append(append(all, placed{table, line.Columns}), line.placedLines()...)
		}
	}
	return all
}

// insert stores one row with its lines, if need be without the references that can be empty. Otherwise it finds the part that the database
// refuses.
func (s *restorer) insert(ctx context.Context, p *pendingRow) error {
	err := s.tryTogether(ctx, p)
	if statement.ViolationOf(err).Kind == statement.ForeignKey {
		if err := s.emptyGoneReferences(ctx, p); err != nil {
			return err
		}
		err = s.tryTogether(ctx, p)
	}
	if !statement.IsRefusal(err) {
		return err
	}
	for _, part := range p.parts() {
		if err := s.to.insert(ctx, placed{part.rows.def.Name, part.Columns}); statement.IsRefusal(err) {
			return refusedRow{err, p, part}
		} else if err != nil {
			return err
		}
	}
	return refusedRow{err, p, p} // the cause is a link, or a line that the Def lacks
}

// parts returns the row, and those of its lines that the Def has.
func (p *pendingRow) parts() []*pendingRow {
	parts := []*pendingRow{p}
	for _, field := range p.rows.lines {
		lines := p.rows.ofLines(field)
		for _, line := range p.Lines[lines.def.Name] {
			parts = append(parts, &pendingRow{keptRow: line, rows: lines})
		}
	}
	return parts
}

// finishAll calls the hooks of rows that are back, and adds the restore to their histories. Neighbours in one table that need no hook
// share their statements.
func finishAll(ctx context.Context, to *catalog, back ...*pendingRow) (err error) {
	for len(back) > 0 && err == nil {
		r := back[0].rows
		var plain []rowDifference
		for _, p := range back {
			if p.rows.Table != r.Table || p.rows.scope != r.scope || r.hooks.Load() != nil || len(p.with) > 0 {
				break
			}
			plain = append(plain, rowDifference{p.id(), p.lost})
		}
		if len(plain) == 0 {
			err = back[0].finish(ctx, to)
		} else {
			err = r.finishRestored(ctx, to.tx, plain)
		}
		back = back[max(len(plain), 1):]
	}
	return err
}

// finishRestored is finish for rows without a hook.
func (r *Rows) finishRestored(ctx context.Context, tx *sql.Tx, back []rowDifference) error {
	if r.def.History {
		if err := r.addToHistory(ctx, tx, Restore, back...); err != nil {
			return err
		}
	}
	ids := make([]string, len(back))
	for i, row := range back {
		ids[i] = row.id
	}
	return r.Unnarrowed().followWritten(ctx, tx, ids)
}

// finish calls the hooks of the rows that are back with this one, and then its own. The row was captured before those were deleted, so
// what their hooks do to it, such as adding to a total, is taken back.
func (p *pendingRow) finish(ctx context.Context, to *catalog) error {
	w := p.rows.newWrite(Restore, p.id(), nil, p.rows.NewRow())
	w.lost = p.allLost()
	if len(p.with) > 0 {
		absent := *w
		absent.isAbsent = true
		if err := finishAll(withOuterWrite(ctx, &absent), to, p.with...); err != nil {
			return err
		}
		if err := to.reset(ctx, p.rows.def.Name, p.Columns); err != nil {
			return err
		}
	}
	return w.finishStored(ctx, to.tx)
}
