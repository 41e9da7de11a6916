package table

import (
	"context"
	"database/sql"
	"reflect"

	"github.com/lockstep-go/lockstep/views"

	"example.com/myapp/internal/value"
)

// Reference returns the text of a cell that refers to a row: that row's title, or "" if the cell has no id.
func Reference(id string, label any) string {
	if id == "" {
		return ""
	}
	return value.Title(label)
}

// ChoicesOf defines a live query with a name, for labels of the type L. It shows and orders them as the rows' own list does.
func ChoicesOf[L any](name string, source Source) Choices {
	return Choices{source: source, find: labels[L](source).find}.named(name)
}

// labels is a Source whose Label has the type L.
type labels[L any] Source

func (s labels[L]) find(ctx context.Context, tx *sql.Tx, lookup Lookup) ([]views.Choice, error) {
	order := s.Label
	if isText(reflect.TypeFor[L]()) {
		order = textOrder(s.Label)
	}
	q := Source(s).query(lookup, order)
	if lookup.ID == "" {
		q.Where(order + " IS NOT NULL")
	}
	switch {
	case lookup.Text == "":
		return readSome(ctx, tx, q, 0, lookup.Limit, s.scan)
	case reflect.TypeFor[L]() == reflect.TypeFor[string]():
		return s.searchStored(ctx, tx, q, lookup)
	}
	return s.searchShown(ctx, tx, q, lookup)
}

// searchStored lets the database search. It asks for exact matches apart, so that many "Black tea" do not hide "Tea".
func (s labels[L]) searchStored(ctx context.Context, tx *sql.Tx, q Query, lookup Lookup) ([]views.Choice, error) {
	q.Search(lookup.Text, s.Label)
	found, err := readSome(ctx, tx, q, 0, lookup.Limit, s.scan)
	if err != nil || len(found) <= 1 {
		return found, err
	}
	// Without the CASE, PostgreSQL would simplify the labels of all rows, and not only of those that the search has found.
	q.Where("CASE WHEN "+q.where()+" THEN "+simplifySQL+"("+s.Label+") = ? END", simplify(lookup.Text))
	exact, err := readSome(ctx, tx, q, 0, lookup.Limit, s.scan)
	return exactFirst(exact, found, lookup.Limit), err
}

// searchShown reads all labels, because users search for what they see, such as "Mar 4", and only Go knows that text.
func (s labels[L]) searchShown(ctx context.Context, tx *sql.Tx, q Query, lookup Lookup) ([]views.Choice, error) {
	var exact, found []views.Choice
	matches, whole := matcher(lookup.Text), simplify(lookup.Text)
	err := forEach(ctx, tx, q, "", s.scanLabeled, func(row labeled) {
		choice, ungrouped := row.choice(), value.Plain(row.label) // 12345 finds 12,345
		switch {
		case !matches(choice.Label + " " + ungrouped):
		case simplify(choice.Label) == whole || simplify(ungrouped) == whole:
			exact = append(exact, choice)
		case len(found) < lookup.Limit:
			found = append(found, choice)
		}
	})
	return exactFirst(exact, found, lookup.Limit), err
}

func (s labels[L]) scan(rows *sql.Rows) (views.Choice, error) {
	row, err := s.scanLabeled(rows)
	return row.choice(), err
}

// labeled is a row of a Source.
type labeled struct {
	id    string
	label any
}

func (s labels[L]) scanLabeled(rows *sql.Rows) (labeled, error) {
	var id string
	var label *L
	err := rows.Scan(&id, &label)
	return labeled{s.Key.idOf(id), label}, err
}

func (row labeled) choice() views.Choice {
	return views.Choice{ID: row.id, Label: value.Title(row.label)}
}
