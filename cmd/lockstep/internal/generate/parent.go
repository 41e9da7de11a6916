package generate

// Two customers can each have a site "Head office". So a reference to a row of --under shows it with its parent, and a row that
// refers to a customer too gets only the sites of that customer.

import "slices"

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
	if rest == nil || parent.text() == "" {
		return nil
	}
	return parent
}

// text is Label as a text in SQL. It is "" if people read the value in another way than the database writes it.
func (t target) text() string {
	switch t.LabelType() {
	case "string":
		return t.Label()
	case "int64", "value.Date":
		return "CAST(" + t.Label() + " AS text)"
	}
	return ""
}

// narrowing returns the reference of the same struct that narrows this one, and the column of --under in the other table. It returns nil
// if there is no such reference, or if there are several and none stands out by its name or by --under.
func (f *field) narrowing() (other *field, column string) {
	if !f.IsReference() || f.stored != nil || f.Target.Table == f.of.Root().Many {
		return nil, ""
	}
	for _, c := range f.of.tables[string(f.Target.Table)] {
		if !c.isParent || name(c.refersTo) == f.Target.Table {
			continue
		}
		toParent := slices.DeleteFunc(f.of.References(), func(g *field) bool { return string(g.Target.Table) != c.refersTo })
		for _, standsOut := range []func(*field) bool{
			func(*field) bool { return len(toParent) == 1 },
			func(g *field) bool { return string(g.Column()) == c.name },
			func(g *field) bool { return g.Page != nil },
		} {
			if i := slices.IndexFunc(toParent, standsOut); i >= 0 {
				return toParent[i], c.name
			}
		}
	}
	return nil, ""
}
