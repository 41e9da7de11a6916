package csvimport

import (
	"context"
	"database/sql"
	"slices"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
)

// targetsOf returns the id of the stored row that each finding may update, or "". That is the row that its mark names, the one with its key,
// or one that an earlier import has stored without its reference.
func (r run) targetsOf(ctx context.Context, findings []finding) (ids []string, err error) {
	ids = make([]string, len(findings))
	if r.keyField != "" {
		values, err := r.uniqueValues(ctx, findings)
		if err != nil {
			return nil, err
		}
		for _, v := range values {
			if v.IsTaken && v.IsKey && v.Field == r.keyField && r.refusalOfRow(findings[v.Row].Row) == "" {
				ids[v.Row] = v.Holder
			}
		}
	}
	for i, f := range findings {
		if f.marking != (marking{}) {
			ids[i] = f.marking.ID
		} else if r.keyField == "" && r.imp.MayUpdate {
			ids[i] = f.equalRow.Unlinked
		}
	}
	return ids, nil
}

// matchStoredRows turns each finding with a visible target into an update of that row, and finds the stored values that are newer.
func (r run) matchStoredRows(ctx context.Context, findings []finding) error {
	targetIDs, err := r.targetsOf(ctx, findings)
	ids := slices.Clone(targetIDs)
	for _, f := range findings {
		ids = append(ids, f.equalRow.Imported.ID)
	}
	if ids = slices.DeleteFunc(ids, func(id string) bool { return id == "" }); err != nil || len(ids) == 0 {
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
	marks, known := r.into.Marks(), storedChoices{targets{}, map[[2]string]bool{}}
	for i := 0; i < len(findings) && err == nil; i++ {
		f, line := &findings[i], findings[i].entry
		row, hasTarget := stored[targetIDs[i]]
		if hasTarget {
			f.verdict = verdict{Action: Update, ID: targetIDs[i], Version: versions[targetIDs[i]]}
			if err = r.narrowByStored(ctx, tx, f, row, known); err == nil {
				err = r.planTarget(ctx, tx, marks, f, row)
			}
		}
		imported := f.equalRow.Imported
		if row, isVisible := stored[imported.ID]; isVisible && err == nil && versions[imported.ID] != imported.Version {
			err = r.listChangesSinceImport(ctx, tx, f, line, row)
		}
	}
	return err
}

func (r run) planTarget(ctx context.Context, tx *sql.Tx, marks *importer.Marks, f *finding, stored importer.ImportedRow) error {
	if f.marking.ID != "" {
		return r.planEdits(ctx, tx, marks, f, stored)
	}
	untouched, err := r.untouched(ctx, tx, f.entry, stored)
	if err == nil {
		_, err = r.planUpdate(ctx, tx, f, stored, untouched)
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

// planUpdate replaces the entry's row by the stored one with the file's columns, apart from some. It lists and returns the fields that differ.
func (r run) planUpdate(ctx context.Context, tx *sql.Tx, f *finding, stored importer.ImportedRow, untouched []string) (changed []string, err error) {
	f.Untouched, f.entry = untouched, f.withoutLinks(untouched)
	merged, changed := r.into.Merge(stored, f.ImportedRow, r.updated(f.entry, f.verdict))
	f.Linked = map[string]string{}
	for _, field := range f.linked() {
		changed, f.Linked[field] = append(changed, field), r.into.ContentOf(stored, []string{field})
	}
	if f.ImportedRow, f.isEqual = merged, len(changed) == 0; f.isEqual {
		f.Action = Pass
	}
	f.changed = changed
	f.changes, _, err = r.differences(ctx, tx, f.entry, stored, changed)
	return changed, err
}

// listChangesSinceImport is listNewer for a line of which a recent import has made a stored row that has changed since.
func (r run) listChangesSinceImport(ctx context.Context, tx *sql.Tx, f *finding, line entry, stored importer.ImportedRow) error {
	left := slices.DeleteFunc(r.filled(), func(field string) bool { return slices.Contains(line.linked(), field) })
	if f.ID != "" {
		left = f.Untouched
	}
	if f.ID != "" && r.keyField != "" { // the user has chosen to replace them
		return nil
	}
	_, newer := r.into.Merge(stored, line.ImportedRow, left)
	f.isNewerThanImport = len(newer) > 0
	return r.listNewer(ctx, tx, f, line, stored, newer)
}

// listNewer notes the fields in which a stored row keeps another value than a line has.
func (r run) listNewer(ctx context.Context, tx *sql.Tx, f *finding, line entry, stored importer.ImportedRow, fields []string) (err error) {
	f.newer, f.Newer, err = r.differences(ctx, tx, line, stored, fields)
	return err
}

// differences returns a row of a list for each of some fields, in the order of the file, with its stored value and that of an entry. It also
// returns the stored values by their fields.
func (r run) differences(
	ctx context.Context, tx *sql.Tx, e entry, stored importer.ImportedRow, fields []string,
) (listed []csvfile.Row, values map[string]string, err error) {
	values = map[string]string{}
	for _, name := range r.filled() {
		if _, isListed := values[name]; isListed || !slices.Contains(fields, name) {
			continue
		}
		field, _ := findField(r.fields, name)
		before, err := r.into.DisplayStored(ctx, tx, stored, name)
		if err != nil {
			return nil, nil, err
		}
		values[name] = shown(before)
		before, after := r.into.TellApart(name, stored, e.ImportedRow, before, r.display(e, field))
		listed = append(listed, csvfile.Row{Number: e.Number, Cells: []string{r.into.TitleOf(stored), field.Label, before, after}})
	}
	return listed, values, nil
}

// updated returns the fields that an entry gives to a stored row in the state Storing.
func (r reader) updated(e entry, v verdict) []string {
	return slices.DeleteFunc(r.mapped(), func(field string) bool {
		return slices.Contains(e.linked(), field) || slices.Contains(v.Untouched, field)
	})
}
