package csvimport

// Two customers can each have a site "Head office". If the site is narrowed by the customer, the customer of a row decides which is meant.

import (
	"context"
	"database/sql"
	"slices"

	"github.com/lockstep-go/lockstep/table/internal/csvfile"
	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/table/internal/tidy"
)

// notWithin is the target of a label that only the rows of other customers have. No id has a slash.
const notWithin = "/"

// labelWithin is labelOf for a stored row that belongs to the row with an id.
func labelWithin(field, id, title string) label {
	return labelOf(field+"\x00"+id, title)
}

// narrowedLabel returns the digest under which the result of narrow is stored. It has all cells on which that depends.
func (r reader) narrowedLabel(row csvfile.Row, f importer.Field) digest {
	parts := []string{"narrowed label", f.Name}
	for isFound := true; isFound; f, isFound = findField(r.fields, f.NarrowedBy) {
		parts = append(parts, tidy.Words(r.labelIn(row, f)))
	}
	return digestOf(parts...)
}

// narrow returns the targets for a field's cell among all offered rows, or notWithin. It reports whether the row has a known label there,
// and a single row for the reference that narrows the field.
func (r reader) narrow(row csvfile.Row, f importer.Field, offered targets) (ids []string, isNarrowed bool) {
	title := r.labelIn(row, f)
	other, hasOther := findField(r.fields, f.NarrowedBy)
	if !hasOther || offered.find(labelOf(f.Name, title)) == nil {
		return nil, false
	}
	within := r.targetsIn(row, other, offered)
	if len(within) != 1 || within[0] == notWithin {
		return nil, false
	}
	if ids = offered.find(labelWithin(f.Name, within[0], title)); ids == nil {
		ids = []string{notWithin}
	}
	return ids, true
}

// targetsIn returns the stored rows that a row of the file can mean with a reference.
func (r reader) targetsIn(row csvfile.Row, f importer.Field, offered targets) []string {
	title := r.labelIn(row, f)
	if title == "" {
		return slices.DeleteFunc([]string{r.imp.presetOf(f.Name)}, func(id string) bool { return id == "" })
	}
	if ids, isNarrowed := r.narrow(row, f, offered); isNarrowed {
		return ids
	}
	return offered.find(labelOf(f.Name, title))
}

// resolveNarrowed is entry.resolve for a result of narrow.
func (r reader) resolveNarrowed(f importer.Field, ids []string) (id, refusal string) {
	other, _ := findField(r.fields, f.NarrowedBy)
	switch {
	case len(ids) > 1:
		return "", r.say(textSeveral)
	case ids[0] == notWithin:
		return "", r.say(rows.TextNotWithin, "{label}", other.Label)
	}
	return ids[0], ""
}

// storedChoices has the choices that narrowByStored has read for one piece of the file.
type storedChoices struct {
	offered targets
	isRead  map[[2]string]bool // by the field, and the id that narrows it
}

// narrowByStored lets the customer of the stored row decide about an ambiguous site, if the file names no single other customer.
func (r run) narrowByStored(ctx context.Context, tx *sql.Tx, f *finding, stored importer.ImportedRow, known storedChoices) error {
	for _, field := range r.references() {
		if field.NarrowedBy == "" || !slices.Contains(f.ambiguous, field.Name) {
			continue
		}
		within, err := r.keptID(ctx, tx, f.entry, stored, field.NarrowedBy)
		if err != nil {
			return err
		}
		if within == "" {
			continue
		}
		if key := [2]string{field.Name, within}; !known.isRead[key] {
			choices, err := r.into.ChoicesWithin(ctx, tx, field.Name, within)
			if err != nil {
				return err
			}
			for _, choice := range choices {
				known.offered.addChoice(field, choice)
			}
			known.isRead[key] = true
		}
		ids := known.offered.find(labelWithin(field.Name, within, r.labelIn(f.Row, field)))
		if ids == nil {
			ids = []string{notWithin}
		}
		delete(f.shared, field.Name)
		if id, refusal := r.resolveNarrowed(field, ids); refusal != "" {
			f.refuse(field.Name, refusal)
		} else {
			f.ImportedRow, f.Narrowed = r.into.WithID(f.ImportedRow, field.Name, id), append(f.Narrowed, narrowedID{field.Name, id})
		}
	}
	return nil
}

// keptID returns the stored id of a reference if the file has no column for it, or has its label although other rows have that too.
// Otherwise it returns "".
func (r run) keptID(ctx context.Context, tx *sql.Tx, e entry, stored importer.ImportedRow, name string) (string, error) {
	if field, _ := findField(r.fields, name); slices.Contains(r.imp.Fields, name) {
		label, err := r.into.DisplayStored(ctx, tx, stored, name)
		if err != nil || !slices.Contains(e.ambiguous, name) || caseless(label) != caseless(r.labelIn(e.Row, field)) {
			return "", err
		}
	}
	return r.into.IDIn(stored, name), nil
}

// narrowedID is a result of narrowByStored. It is stored.
type narrowedID struct {
	Field string `json:"field"`
	ID    string `json:"id"`
}

// checkNarrowed finds the misfits that no single cell shows, such as a new customer beside the stored site.
func (r run) checkNarrowed(ctx context.Context, findings []finding) error {
	if !slices.ContainsFunc(r.fields, func(f importer.Field) bool { return f.NarrowedBy != "" }) {
		return nil
	}
	var (
		checked  []*finding
		imported []importer.ImportedRow
		fields   [][]string
	)
	filled := r.filled()
	for i, f := range findings {
		if f.Action == Add {
			f.changed = filled
		}
		if f.Action != Pass && len(f.Problems) == 0 {
			checked, imported, fields = append(checked, &findings[i]), append(imported, f.ImportedRow), append(fields, f.changed)
		}
	}
	tx, err := r.db.BeginTx(ctx, &sql.TxOptions{ReadOnly: true})
	if err != nil {
		return err
	}
	defer func() { _ = tx.Rollback() }() // it has written nothing
	problems, err := r.into.NarrowingProblems(ctx, tx, imported, fields)
	for i := range problems {
		checked[i].Problems = problems[i]
	}
	return err
}
