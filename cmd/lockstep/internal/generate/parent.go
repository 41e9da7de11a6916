package generate

// Two customers can each have a site "Head office". So a reference to a row of --under shows it with its parent.

import (
	"fmt"
	"slices"
)

// markParents marks the columns of the references that some flags --under name.
func (r *resource) markParents(under []name) {
	for _, typed := range under {
		if i := r.indexOfReference(typed); i >= 0 {
			r.tables[string(r.Many)].change(string(r.Fields[i].Column()), func(c *column) { c.isParent = true })
		}
	}
}

// parentOf returns the label of the row under which the target's rows stand, as a label of the target's table. That is nil if there is
// no such row, if SQL cannot write its label as people read it, or if the target's own label is that one already.
func (s schema) parentOf(t target) *target {
	table := string(t.Table)
	i := slices.IndexFunc(s[table], func(c column) bool { return c.isParent && c.name != t.label[0].name && s.mayShow(table, c) })
	if i < 0 {
		return nil
	}
	c := s[table][i]
	c.refersToOwned = s[c.refersTo].scope() == ownerScope
	rest := s.label(c.refersTo, table)
	if c.refersTo == table && len(t.label) == 1 {
		rest = t.label
	}
	parent := &target{Table: t.Table, label: append(columns{c}, rest...)}
	if rest == nil || parent.text("") == "" {
		return nil
	}
	return parent
}

// text is Label as a text in SQL. It is "" if people read the value in another way than the database writes it.
func (t target) text(prefix string) string {
	switch t.LabelType() {
	case "string":
		return t.Label(prefix)
	case "int64", "value.Date":
		return "CAST(" + t.Label(prefix) + " AS text)"
	}
	return ""
}

// shownLabel returns the SQL for the label of a reference in its list. It has the parent, so that an import finds each row of an export.
// The parent of a tree stays plain, because it can be a row of the same file.
func (f *field) shownLabel() string {
	t, prefix := f.Target, f.Target.Alias+"."
	if t.parent == nil || t.LabelType() != "string" || t.Table == f.of.Many {
		return t.Label(prefix)
	}
	return fmt.Sprintf("nullif(%s, '') || coalesce(' (' || nullif(%s, '') || ')', '')", t.Label(prefix), t.parent.text(prefix))
}
