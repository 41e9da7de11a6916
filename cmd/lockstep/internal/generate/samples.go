package generate

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// sample is a value for the generated test.
type sample struct {
	Typed string // into a form
	SQL   string
	Go    string
}

func textSample(text string) sample { return sample{text, "'" + text + "'", strconv.Quote(text)} }

func (s sample) changed(change func(string) string) sample {
	return sample{change(s.Typed), change(s.SQL), change(s.Go)}
}

// Sample returns a value of the field. n has two digits and is at most 31. If users type the field's values, a higher n gives a higher value.
func (f *field) Sample(n string) sample {
	return f.kind.sample.changed(strings.NewReplacer("NN", n).Replace).changed(f.expand)
}

// Fixture returns the field's SQL in the statement that stores the test's rows. That statement reads ada from the table users, and the
// test replaces NN with the number of a row.
func (f *field) Fixture() string {
	switch {
	case f.IsLeftEmpty():
		return "NULL"
	case f.IsReference() && f.IsUnique:
		return "'rNN'"
	case f.IsReference():
		return "id"
	}
	return f.expand(cmp.Or(f.kind.fixture, f.kind.sample).SQL)
}

// IsLeftEmpty reports whether the tests give a reference no value, because it would need a further row in the table that they count.
func (f *field) IsLeftEmpty() bool { return f.Target.Table == f.of.Many || f.closesCircle() }

// Typed returns the fields whose values users type.
func (r *resource) Typed() []*field {
	return r.fieldsWhere(func(f *field) bool {
		return f.kind.filter != tabsFilter && !f.HasChoices() && !f.IsFile() && !f.IsSum()
	})
}

// Filled returns the fields to which the test's form gives values.
func (r *resource) Filled() []*field {
	return r.fieldsWhere(func(f *field) bool { return !f.IsSum() })
}

// Searched returns the fields that hold texts to search for.
func (r *resource) Searched() []*field { return r.fieldsWhere((*field).isSearched) }

// Unique returns the unique fields to which the test's form gives a value.
func (r *resource) Unique() []*field {
	return r.fieldsWhere(func(f *field) bool { return f.IsUnique && !f.IsLeftEmpty() })
}

// Foreign returns the fields that refer to another table.
func (r *resource) Foreign() []*field {
	return r.fieldsWhere(func(f *field) bool { return f.HasChoices() && f.Target.Table != r.Root().Many && !f.IsLeftEmpty() })
}

// Stored returns the SQL that is true for a column after the test has filled in its field with the sample 31.
func (f *field) Stored() string {
	switch {
	case f.IsTags():
		return fmt.Sprintf("id %sIN (SELECT %s FROM %s)", textIf(f.IsLeftEmpty(), "NOT "), f.RowColumn(), f.LinkTable())
	case f.IsLeftEmpty():
		return string(f.Column()) + " IS NULL"
	case f.IsReference(), f.IsFile():
		return string(f.Column()) + " IS NOT NULL"
	}
	return string(f.Column()) + " = " + f.Sample("31").SQL
}

// Private returns the fields that refer to another table whose rows are not all offered.
func (r *resource) Private() []*field {
	return r.fieldsWhere(func(f *field) bool {
		return f.IsReference() && (f.Target.Scope != nil || f.IsMember()) && !f.IsLeftEmpty()
	})
}

// Recursive returns the fields that refer to the resource's own table.
func (r *resource) Recursive() []*field {
	return r.fieldsWhere(func(f *field) bool { return f.Target.Table == r.Many })
}

// parent describes one row in each table to which a resource refers, directly or not. No two parents have an equal value, because any
// column can be unique. ada's values are the lowest.
type parent struct {
	user, team string
	id, text   string // SQL, which reads the user from the table users
	number     string
	day        string
}

var (
	adasParent     = parent{"ada", "acme", "id", "name", "1", "2025-01-01"}
	bensParent     = parent{"ben", "beta", "id", "name", "2", "2025-01-02"}
	numberedParent = parent{"ada", "acme", "'rNN'", "'Sample NN'", "1NN", "2026-01-NN"}
)

// Parents returns the statements that give each user one row to refer to. That row has the id of its user.
func (r *resource) Parents() []string {
	var foreign []*field
	for _, table := range r.withLines() {
		foreign = append(foreign, table.Foreign()...)
	}
	return slices.Concat(r.insertParents(adasParent, foreign, "users"), r.insertParents(bensParent, foreign, "users"))
}

// AdasParents is Parents for a test that has only ada, and adds no lines.
func (r *resource) AdasParents() []string { return r.insertParents(adasParent, r.Foreign(), "users") }

// OwnParents returns the statements that give the row NN rows of its own, for its unique references.
func (r *resource) OwnParents() []string {
	return r.insertParents(numberedParent, r.Unique())
}

// insertParents returns the statements for the tables to which fields lead, except those that are filled already.
func (r *resource) insertParents(p parent, fields []*field, filled ...string) []string {
	var statements []string
	var add func(table string)
	add = func(table string) {
		if table == "" || slices.Contains(filled, table) {
			return
		}
		filled = append(filled, table)
		var names, values []string
		for _, c := range r.tables[table] {
			if !r.isInParents(table, c) && !c.isTeam && c.name != "id" {
				continue
			}
			if c.name != "owner" && !c.isTeam {
				add(c.refersTo)
			}
			names, values = append(names, c.name), append(values, p.sample(c).SQL)
		}
		statements = append(statements, fmt.Sprintf("INSERT INTO %s (%s) SELECT %s FROM users WHERE name = '%s'",
			table, strings.Join(names, ", "), strings.Join(values, ", "), p.user))
	}
	for _, f := range fields {
		add(string(f.Target.Table))
	}
	return statements
}

// isInParents reports whether the Parents have a value in a column of a table. They need one in a column that narrows a reference too.
func (r *resource) isInParents(table string, c column) bool {
	return r.tables.isNeeded(table, c) || slices.ContainsFunc(r.Root().allReferences(), func(f *field) bool {
		other, column := f.narrowing()
		return other != nil && !other.IsLeftEmpty() && string(f.Target.Table) == table && column == c.name
	})
}

// sample returns the value of a column. Its Go is a constant without a type.
func (p parent) sample(c column) sample {
	switch {
	case c.name == "owner":
		return sample{SQL: "id"}
	case c.isTeam:
		return textSample(p.team)
	case c.name == "id" || c.refersTo != "":
		return sample{SQL: p.id}
	case c.isText():
		return sample{p.user, p.text, strconv.Quote(p.user)}
	case c.sqlType == "date":
		return textSample(p.day)
	case strings.Contains(c.sqlType, "time"):
		return textSample(p.day + " 09:30:00")
	case c.isBool():
		return sample{"false", "false", "false"}
	}
	return sample{p.number, "'" + p.number + "'", p.number}
}

// Choice returns Go code for the label of ada's row among the Parents, as the field offers it.
func (f *field) Choice() string {
	t := f.Target
	s, parent := adasParent.sample(t.shown()), ""
	if t.parent != nil && f.of.isInParents(string(t.Table), t.parent.label[0]) {
		parent = " (" + adasParent.sample(t.parent.shown()).Typed + ")"
	}
	if f.choiceType() == "string" {
		return strconv.Quote(s.Typed + parent)
	}
	return fmt.Sprintf("value.Title(%s(%s))", t.LabelType(), s.Go) + textIf(parent != "", "+"+strconv.Quote(parent))
}

// EditQuery returns what follows the address of the list to open the dialog of the row r01.
func (r *resource) EditQuery() string {
	if r.HasPage {
		return "/r01?edit-row=1"
	}
	return "?edit=r01"
}
