package csvimport

// Two customers can each have a site "Head office". If the site is narrowed by the customer, the customer of a row decides which is meant.

import (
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
