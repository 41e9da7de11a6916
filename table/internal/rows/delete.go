package rows

import (
	"context"
	"crypto/rand"
	"database/sql"
	"slices"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
)

var textDeleteFewer = texts.New("Nothing was deleted, because so many records take too long. Select at most {count} at a time.")

// Deletion is table.Deletion.
type Deletion struct {
	ID    string `json:"id"`
	Count int64  `json:"count"`
}

// Delete deletes rows. With a hook, it deletes each before it turns to the next, so that the hook never meets a row that is half deleted.
func (r *Rows) Delete(ctx context.Context, tx *sql.Tx, ids []string) (Deletion, error) {
	return r.newDeleter(ctx, tx).deleteAll(ctx, tx, ids)
}

// DeleteWithUndo is Delete that fails without a history. It refuses so many rows that their restore might exceed the time limit.
func (r *Rows) DeleteWithUndo(ctx context.Context, tx *sql.Tx, ids []string) (Deletion, error) {
	if err := r.CheckHistory(); err != nil {
		return Deletion{}, err
	}
	d := r.newDeleter(ctx, tx)
	if len(ids) > 1 {
		d.budget = newBudget(ctx, shareOfDeletion)
	}
	return d.deleteAll(ctx, tx, ids)
}

// deleter is one call of Delete.
type deleter struct {
	*Rows
	result Deletion
	budget budget
	cause  *write // the deletion whose hook has made the call, and with which these rows are restored, or nil
}

func (r *Rows) newDeleter(ctx context.Context, tx *sql.Tx) *deleter {
	d := &deleter{Rows: new(*r), result: Deletion{ID: rand.Text()}}
	if r.def.History {
		d.keeps = newCatalog(tx)
	}
	if outer := outerWrites(ctx); len(outer) > 0 && !r.IsExisting() {
		if last := outer[len(outer)-1]; last.all.keeps != nil && last.all.def.Registry == r.def.Registry && r.hasLogs() {
			d.cause, d.keeps = last, last.all.keeps
		}
	}
	return d
}

func (d *deleter) deleteAll(ctx context.Context, tx *sql.Tx, ids []string) (Deletion, error) {
	ids, err := d.lockVisible(ctx, tx, ids)
	hasHook := d.hooks.Load() != nil
	if err == nil && (hasHook || d.keeps != nil) {
		ids, err = d.Unnarrowed().referrersFirst(ctx, tx, ids)
	}
	if err != nil {
		return Deletion{}, err
	}
	groups := [][]string{ids}
	if hasHook {
		groups = slices.Collect(slices.Chunk(ids, 1))
	}
	for _, group := range groups {
		if err := d.delete(ctx, tx, group, hasHook); err != nil {
			return Deletion{}, err
		}
		if err := d.checkTime(int(d.result.Count)); err != nil {
			return Deletion{}, err
		}
	}
	return d.result, nil
}

// delete deletes some rows with one statement. With a hook, it gets one row.
func (d *deleter) delete(ctx context.Context, tx *sql.Tx, ids []string, hasHook bool) error {
	w := d.newWrite(Delete, "", nil, d.NewRow())
	w.all.keeps, w.isAbsent = d.keeps, true
	if hasHook {
		w.id = ids[0]
		exists, err := w.all.read(ctx, tx, w.id, w.before) // the hook of another row may have deleted it
		if err != nil || !exists || w.meetsAbsentRow(ctx) {
			return err
		}
	}
	kept, err := d.captureInTime(ctx, ids)
	if err != nil {
		return err
	}
	remove := func() error {
		count, err := d.remove(ctx, tx, ids)
		if err != nil {
			return err
		}
		err = d.notifyDeleted(ctx, tx, ids)
		ids, d.result.Count = nil, d.result.Count+count
		return err
	}
	if err := w.callHook(ctx, tx, remove); err != nil {
		return err
	}
	if err := remove(); err != nil || len(kept) == 0 {
		return err
	}
	kept[0].With = w.deletedWith
	entries, err := w.all.addDeleted(ctx, d.keeps, d.result.ID, kept)
	if d.cause != nil {
		d.cause.deletedWith = append(d.cause.deletedWith, entries...)
	}
	return err
}

// captureInTime copies locked rows before they are deleted, if they are to be kept.
func (d *deleter) captureInTime(ctx context.Context, ids []string) (kept []keptRow, err error) {
	if d.keeps == nil {
		return nil, nil
	}
	for some := range slices.Chunk(ids, rowsPerStep) {
		more, err := d.Unnarrowed().captureAll(ctx, d.keeps, some)
		if err != nil {
			return nil, err
		}
		kept = append(kept, more...)
		if err := d.checkTime(int(d.result.Count) + len(kept)/3); err != nil { // copying is about a third of the work
			return nil, err
		}
	}
	return kept, nil
}

// checkTime refuses the deletion if its budget is spent, and names a number of rows that fits. It gets the number that it has done.
func (d *deleter) checkTime(done int) error {
	if !d.budget.isSpent() {
		return nil
	}
	return actors.Reject("too_many", d.locale.Say(textDeleteFewer, "{count}", d.locale.Count(d.budget.safeCount(done))))
}

// referrersFirst orders rows from the newest, except that each comes after those of them which refer to it.
func (r *Rows) referrersFirst(ctx context.Context, tx *sql.Tx, oldestFirst []string) (ordered []string, err error) {
	referred := map[string][]string{}
	own := Keep(r.columns, func(c Column) bool {
		return r.def.References[c.Name] != nil && r.def.References[c.Name].Table == r.def.Name
	})
	if len(own) > 0 && len(oldestFirst) > 1 {
		err = r.among(oldestFirst...).Each(ctx, tx, "", func(result *sql.Rows) error {
			row := r.NewRow()
			err := scan(result, r.columns, row)
			for _, c := range own {
				referred[r.IDOf(row)] = append(referred[r.IDOf(row)], c.In(row).String())
			}
			return err
		})
	}
	isWaiting := map[string]bool{}
	for _, id := range oldestFirst {
		isWaiting[id] = true
	}
	var add func(ids []string)
	add = func(ids []string) {
		for _, id := range ids {
			if isWaiting[id] {
				isWaiting[id] = false
				add(referred[id])
				ordered = append(ordered, id)
			}
		}
	}
	add(oldestFirst)
	slices.Reverse(ordered)
	return ordered, err
}
