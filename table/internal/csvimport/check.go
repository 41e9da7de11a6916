package csvimport

import (
	"context"
	"database/sql"
	"slices"
	"strconv"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

// Action is what the import does with a row. It is stored, so do not change its values.
type Action string

// The actions.
const (
	Add    Action = ""
	Update Action = "update"
	Pass   Action = "equal" // the row equals a stored one
	Skip   Action = "skip"  // it has a problem
)

// plan is what the user has confirmed for the rows of a piece, by their numbers. It lacks those that are added.
type plan map[int]verdict

type verdict struct {
	Action  Action `json:"action"`
	ID      string `json:"id,omitempty"`      // of the row that is updated
	Version string `json:"version,omitempty"` // that the check has seen of it
}

func readPlan(ctx context.Context, db statement.Querier, imp Import, p piece) (plan, error) {
	verdicts := plan{}
	if err := readJSON(ctx, db, imp.ID, plans, p.first, &verdicts); err != nil || imp.Earlier == nil {
		return verdicts, err
	}
	return verdicts, addEarlierVerdicts(ctx, db, imp.ID, p, verdicts)
}

// finding is an entry during the check.
type finding struct {
	entry
	verdict
	isEqual bool
	changes []csvfile.Row
}

// checkPiece decides what happens to each row of the next piece. It writes nothing to the rows' own table.
func (r run) checkPiece(ctx context.Context) error {
	p, err := readPiece(ctx, r.db, r.imp.ID, r.imp.Position)
	if err != nil {
		return err
	}
	findings, err := r.findingsOf(ctx, p)
	if err != nil {
		return err
	}
	if r.keyField != "" {
		if err := r.matchStoredRows(ctx, findings); err != nil {
			return err
		}
	}
	claimed, err := r.checkUniqueValues(ctx, findings)
	if err != nil {
		return err
	}
	return r.inBatches(ctx, p.end(), Checked, func(ctx context.Context, b *batch) error {
		verdicts := plan{}
		for _, f := range findings {
			if v := r.count(b, f); v.Action != Add {
				verdicts[f.Number] = v
			}
		}
		b.targets, b.next.Position = claimed, p.end()
		return saveJSON(ctx, b.tx, r.imp.ID, plans, p.first, verdicts, len(verdicts))
	})
}

func (r run) findingsOf(ctx context.Context, p piece) ([]finding, error) {
	var equal []int
	if err := readJSON(ctx, r.db, r.imp.ID, equalRows, p.first, &equal); err != nil {
		return nil, err
	}
	entries, err := r.decodeRows(ctx, p.rows)
	findings := make([]finding, len(entries))
	for i, e := range entries {
		if findings[i].entry, findings[i].isEqual = e, slices.Contains(equal, e.Number); findings[i].isEqual && !r.imp.AddsEqual() {
			findings[i].Action = Pass
		}
	}
	return findings, err
}

// count adds a finding to the counts and the lists, and returns its verdict.
func (r run) count(b *batch, f finding) verdict {
	if f.isEqual && (len(f.Problems) == 0 || r.imp.AddsEqual()) {
		b.next.Equal++
	}
	switch {
	case len(f.Problems) > 0:
		r.skip(b, f.entry, f.Problems)
		return verdict{Action: Skip}
	case f.Action == Pass:
		return verdict{Action: Pass}
	case f.Action == Update:
		b.next.Changed, b.changes = b.next.Changed+1, append(b.changes, f.changes...)
	default:
		b.next.New++
	}
	b.next.HasLinks = b.next.HasLinks || len(f.links) > 0
	return f.verdict
}

func (r run) uniqueValues(ctx context.Context, findings []finding) ([]rows.UniqueValue, error) {
	decoded := make([]rows.ImportedRow, len(findings))
	for i, f := range findings {
		decoded[i] = f.ImportedRow
	}
	return r.into.UniqueValues(ctx, r.db, r.isPostgres, decoded)
}

// matchStoredRows turns each entry whose key a visible row has into an update of that row.
func (r run) matchStoredRows(ctx context.Context, findings []finding) error {
	values, err := r.uniqueValues(ctx, findings)
	if err != nil {
		return err
	}
	holders := make([]string, len(findings))
	for _, v := range values {
		if v.IsTaken && v.IsKey && v.Field == r.keyField && r.refusalOfRow(findings[v.Row].Row) == "" {
			holders[v.Row] = v.Holder
		}
	}
	tx, err := r.db.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }() // it has written nothing
	stored, err := r.into.ReadStored(ctx, tx, slices.DeleteFunc(slices.Clone(holders), func(id string) bool { return id == "" }))
	for i, id := range holders {
		if row, isVisible := stored[id]; isVisible && id != "" && err == nil {
			err = r.planUpdate(ctx, tx, &findings[i], id, row)
		}
	}
	return err
}

// planUpdate replaces the entry's row by the stored one with the file's columns, and lists the values that differ.
func (r run) planUpdate(ctx context.Context, tx *sql.Tx, f *finding, id string, stored rows.ImportedRow) error {
	merged, changed := r.into.Merge(stored, f.ImportedRow, r.updated(f.entry))
	changed = append(changed, f.linked()...)
	f.ImportedRow, f.isEqual, f.verdict = merged, len(changed) == 0, verdict{Update, id, r.into.VersionOf(stored)}
	if f.isEqual {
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
func (r reader) updated(e entry) []string {
	return slices.DeleteFunc(r.mapped(), func(field string) bool { return slices.Contains(e.linked(), field) })
}

// checkUniqueValues refuses the values that another stored row or an earlier row has. It returns the values of the findings that stay without
// a problem, with their numbers. A wrong row is not stored, so its values remain free. An equal row has only the key of an update, which
// a second row must not have.
func (r run) checkUniqueValues(ctx context.Context, findings []finding) (claimed targets, err error) {
	values, err := r.uniqueValues(ctx, findings)
	if err != nil {
		return nil, err
	}
	var digests []digest
	byRow := make([][]rows.UniqueValue, len(findings))
	for _, v := range values {
		if f := findings[v.Row]; f.Action != Pass || f.ID != "" && v.IsKey && v.Field == r.keyField {
			digests, byRow[v.Row] = append(digests, digestOf("unique", v.Entry)), append(byRow[v.Row], v)
		}
	}
	seen, err := r.readTargets(ctx, digests)
	if err != nil {
		return nil, err
	}
	claimed = targets{}
	for i := range findings {
		f := &findings[i]
		for _, v := range byRow[i] {
			if earlier := seen[digestOf("unique", v.Entry)]; v.IsTaken && (f.ID == "" || v.Holder != f.ID) {
				f.refuse(v.Field, r.say(rows.TextTaken))
			} else if earlier != nil && (!v.IsTaken || v.Field == r.keyField) {
				f.refuse(v.Field, r.say(textTakenInFile, "{line}", earlier[0]))
			}
		}
		for _, v := range byRow[i] {
			if d := digestOf("unique", v.Entry); len(f.Problems) == 0 {
				seen.add(d, strconv.Itoa(f.Number))
				claimed[d] = seen[d]
			}
		}
	}
	return claimed, nil
}
