package generate

import (
	"fmt"
	"slices"
	"strings"
)

// sample is a value for the generated test.
type sample struct {
	Typed string // into a form
	SQL   string
	CSV   string
}

// Sample returns a value of the field. n has two digits and is at most 31, or it is NN, which the test replaces with such a number. If
// users type the field's values, a higher n gives a higher value. An enum and a bool have one value for NN, and another for all numbers.
func (f *field) Sample(n string) sample {
	isFixture := n == "NN"
	switch f.Kind.Name {
	case "int":
		return sample{n, n, n}
	case "float":
		return sample{n + ".5", n + ".5", n + ".5"}
	case "money":
		return sample{n + ".50", n + "50", n + ".50"}
	case "date":
		return textSample("2026-01-" + n)
	case "datetime":
		clock := fmt.Sprintf("%02d:30", min(9+slices.Index(f.of.Fields, f), 23)) // an end comes after its start
		s := textSample("2026-01-" + n + " " + clock + ":00")
		s.Typed = "2026-01-" + n + "T" + clock
		return s
	case "bool":
		if isFixture {
			return sample{"false", "false", "No"}
		}
		if f.IsOptional {
			return sample{"true", "true", "Yes"}
		}
		return sample{"on", "true", "Yes"}
	case "enum":
		if isFixture {
			return textSample(f.Values[0])
		}
		return textSample(f.Values[1])
	}
	return textSample("Sample " + n)
}

func textSample(text string) sample { return sample{text, "'" + text + "'", text} }

// Typed returns the fields whose values users type.
func (r *resource) Typed() []*field {
	return r.fieldsWhere(func(f *field) bool { return !f.Is("bool", "enum", "references") })
}

// Foreign returns the fields that refer to another table.
func (r *resource) Foreign() []*field {
	return r.fieldsWhere(func(f *field) bool { return f.Is("references") && f.Target.Table != r.Many })
}

// Private returns the fields that refer to another table whose rows have owners.
func (r *resource) Private() []*field {
	return r.fieldsWhere(func(f *field) bool { return f.Target.IsOwned && f.Target.Table != r.Many })
}

// Parents returns the statements that give each user one row in each table to which the resource refers, directly or not. That row has
// the id of its user, and so has each of its references.
func (r *resource) Parents() []string {
	var statements []string
	seen := []string{"users"}
	var add func(table string)
	add = func(table string) {
		if slices.Contains(seen, table) {
			return
		}
		seen = append(seen, table)
		var names, values []string
		for _, c := range r.tables[table] {
			if !c.isRequired && c.name != "id" && c != r.tables[table].label() {
				continue
			}
			if c.refersTo != "" {
				add(c.refersTo)
			}
			names, values = append(names, c.name), append(values, c.sample().SQL)
		}
		statements = append(statements, fmt.Sprintf("INSERT INTO %s (%s) SELECT %s FROM users", table, strings.Join(names, ", "), strings.Join(values, ", ")))
	}
	for _, f := range r.Foreign() {
		add(string(f.Target.Table))
	}
	return statements
}

// Choice returns the label of ada's row among the Parents.
func (t target) Choice() string { return t.label.sample().Typed }

// sample returns the value of a column in a row of the Parents. Its SQL reads from the table users.
func (c column) sample() sample {
	switch {
	case c.name == "id" || c.name == "owner" || c.refersTo != "":
		return sample{SQL: "id"}
	case c.isText():
		return sample{Typed: "ada", SQL: "name"}
	case c.sqlType == "date":
		return textSample("2026-01-01")
	case strings.Contains(c.sqlType, "time"):
		return textSample("2026-01-01 09:30:00")
	case strings.HasPrefix(c.sqlType, "bool"):
		return sample{SQL: "false"}
	case c.sqlType == "double" || c.sqlType == "real":
		return textSample("1.5")
	}
	return textSample("1")
}
