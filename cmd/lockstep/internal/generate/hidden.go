package generate

// A role can be unable to see some rows of its team. The label of such a row is NULL, which is blank in Go. This file writes the code
// that shows a reference to it.

import (
	"fmt"
	"slices"
)

// hasSeenField reports whether the label of a visible row can be blank too, or needs to be cut. The struct then has a further field,
// which has the id only if the viewer sees that row.
func (f *field) hasSeenField() bool {
	return f.mayBeHidden() && slices.ContainsFunc(f.Target.label, func(c column) bool {
		return !c.isRequired || c.refersTo != "" || c.isText() && !c.isString && !c.isEnum
	})
}

func (f *field) mayBeHidden() bool { return f.IsReference() && f.StaysInTeam() }

func (f *field) seenName() name { return f.Name + "_seen_id" }

// checkSeenFields returns an error if another field has the name of such a field.
func (r *resource) checkSeenFields() error {
	for _, f := range r.allReferences() {
		if member := f.seenName().Exported(); f.hasSeenField() && slices.Contains(f.of.members(), member) {
			return fmt.Errorf("the struct %s would have %s twice: choose another name for one of these fields", f.of.RowType(), member)
		}
	}
	return nil
}

// SeenLabel returns the code for the label of a reference in the variable row. That is "" if the viewer cannot see its row.
func (f *field) SeenLabel() string {
	if f.hasSeenField() {
		return f.expand("value.Reference(row." + f.seenName().Exported() + ", row.$Name)")
	}
	return f.expand("value.Format(row.$Name)")
}

// HiddenTitle returns the title if it is a reference that may be hidden, and otherwise nil.
func (r *resource) HiddenTitle() *field {
	if title := r.Title(); title.mayBeHidden() {
		return title
	}
	return nil
}
