package csvimport

import (
	"context"
	"database/sql"
	"slices"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/rows"
)

// matchStoredRows turns each entry whose key a visible row has into an update of that row.
func (r run) matchStoredRows(ctx context.Context, findings []finding) error {
	values, err := r.uniqueValues(ctx, findings)
	if err != nil {
		return err
	}
	var ids []string
	values = slices.DeleteFunc(values, func(v rows.UniqueValue) bool {
		return !v.IsTaken || !v.IsKey || v.Field != r.keyField || r.refusalOfRow(findings[v.Row].Row) != ""
	})
	for _, v := range values {
		ids = append(ids, v.Holder)
	}
	tx, err := r.db.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }()               // it has written nothing
	versions, err := r.into.ReadVersions(ctx, tx, ids) // come first, so that a change in between counts as one after the check
	if err != nil {
		return err
	}
	stored, err := r.into.ReadStored(ctx, tx, ids)
	for _, v := range values {
		if row, isVisible := stored[v.Holder]; isVisible && findings[v.Row].ID == "" && err == nil {
			findings[v.Row].verdict = verdict{Action: Update, ID: v.Holder, Version: versions[v.Holder]}
			err = r.planUpdate(ctx, tx, &findings[v.Row], row)
		}
	}
	return err
}

// planUpdate replaces the entry's row by the stored one with the file's columns, and lists the values that differ.
func (r run) planUpdate(ctx context.Context, tx *sql.Tx, f *finding, stored rows.ImportedRow) error {
	for _, field := range r.references() {
		if label := r.labelIn(f.Row, field); label != "" && f.HasProblem(field.Name) {
			before, err := r.into.DisplayStored(ctx, tx, stored, field.Name)
			if err != nil {
				return err
			}
			if caseless(before) == caseless(label) {
				f.Untouched = append(f.Untouched, field.Name)
			}
		}
	}
	merged, changed := r.into.Merge(stored, f.ImportedRow, r.updated(f.entry, f.verdict))
	f.Linked = map[string]string{}
	for _, field := range f.linked() {
		changed, f.Linked[field] = append(changed, field), r.into.ContentOf(stored, []string{field})
	}
	if f.ImportedRow, f.isEqual = merged, len(changed) == 0; f.isEqual {
		f.Action = Pass
	}
	for _, name := range r.mapped() {
		if field, _ := findField(r.fields, name); slices.Contains(changed, name) {
			before, err := r.into.DisplayStored(ctx, tx, stored, name)
			if err != nil {
				return err
			}
			f.changes = append(f.changes, csvfile.Row{Number: f.Number, Cells: []string{r.into.TitleOf(stored), field.Label, before, r.display(f.entry, field)}})
		}
	}
	return nil
}

// updated returns the fields that an entry gives to a stored row in the state Storing.
func (r reader) updated(e entry, v verdict) []string {
	return slices.DeleteFunc(r.mapped(), func(field string) bool {
		return slices.Contains(e.linked(), field) || slices.Contains(v.Untouched, field)
	})
}
