package csvimport

import (
	"context"
	"database/sql"
	"slices"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
)

// targetsOf returns the id of the stored row that each finding may update, or "". That is the row with its key, or one that an earlier
// import has stored without its reference.
func (r run) targetsOf(ctx context.Context, findings []finding) (ids []string, err error) {
	ids = make([]string, len(findings))
	if r.keyField == "" {
		for i, f := range findings {
			if r.imp.MayUpdate {
				ids[i] = f.unlinked
			}
		}
		return ids, nil
	}
	values, err := r.uniqueValues(ctx, findings)
	for _, v := range values {
		if v.IsTaken && v.IsKey && v.Field == r.keyField && r.refusalOfRow(findings[v.Row].Row) == "" {
			ids[v.Row] = v.Holder
		}
	}
	return ids, err
}

// matchStoredRows turns each finding with a visible target into an update of that row.
func (r run) matchStoredRows(ctx context.Context, findings []finding) error {
	targets, err := r.targetsOf(ctx, findings)
	ids := slices.DeleteFunc(slices.Clone(targets), func(id string) bool { return id == "" })
	if err != nil || len(ids) == 0 {
		return err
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
	for i, id := range targets {
		if row, isVisible := stored[id]; isVisible && err == nil {
			findings[i].verdict = verdict{Action: Update, ID: id, Version: versions[id]}
			err = r.planUpdate(ctx, tx, &findings[i], row)
		}
	}
	return err
}

// untouched returns the fields that an update leaves. With a key, those are the references whose cell has the stored label, which may name
// several rows, or one that can be no new value. Without one, it only fills the empty references to the own table.
func (r run) untouched(ctx context.Context, tx *sql.Tx, e entry, stored importer.ImportedRow) (fields []string, err error) {
	for _, name := range r.mapped() {
		f, _ := findField(r.fields, name)
		var before string
		if f.IsReference && !f.IsTags {
			if before, err = r.into.DisplayStored(ctx, tx, stored, name); err != nil {
				return nil, err
			}
		}
		cell := r.labelIn(e.Row, f)
		hasStoredLabel := before != "" && (before == cell || caseless(before) == caseless(cell) && e.HasProblem(name))
		if r.keyField == "" && (!f.RefersToOwnTable || before != "") || hasStoredLabel {
			fields = append(fields, name)
		}
	}
	return fields, nil
}

// planUpdate replaces the entry's row by the stored one with the file's columns, and lists the values that differ.
func (r run) planUpdate(ctx context.Context, tx *sql.Tx, f *finding, stored importer.ImportedRow) (err error) {
	if f.Untouched, err = r.untouched(ctx, tx, f.entry, stored); err != nil {
		return err
	}
	f.entry = f.withoutLinks(f.Untouched)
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
