package rows

import (
	"cmp"
	"context"
	"database/sql"
	"math"
	"reflect"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/search"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/table/internal/visibility"
	"github.com/lockstep-go/lockstep/views"
)

var textNoChoice = texts.New("This no longer exists. Choose another.")

// Source has the rows to which a field can refer.
type Source struct {
	Table, Label, Parent, Detail, Order string
	LabelType                           reflect.Type
	KeyColumn                           string // with Key, of an existing table
	Key                                 statement.KeyType

	NarrowedBy, NarrowedColumn string            // both are "" unless another reference narrows the choices
	narrowedKey                statement.KeyType // of the table to which that one leads

	InScope     string // the condition for the rows of a scope, whose id is ?, or "" for all rows
	ScopeColumn string // that InScope compares, unless that is the application's condition
	Disabled    string // the condition for the rows that keep their labels and can be no new value, or ""
	NeedsScope  bool   // the empty id has no choices
	Locale      *locale.Locale
	Rules       *visibility.Rules // for the viewer of a Lookup
}

// sql returns all SQL of a source in which it can name a table.
func (s *Source) sql() string {
	return strings.Join([]string{s.Table, s.Label, s.Parent, s.InScope}, " ")
}

// keyColumn returns the name of the column to which references lead.
func (s *Source) keyColumn() string {
	return cmp.Or(s.KeyColumn, "id")
}

// Lookup is one question of a combobox, a picker or a filter.
type Lookup struct {
	Scope  string            `json:"scope"`
	Viewer visibility.Viewer `json:"viewer,omitzero"`
	Field  string            `json:",omitzero"` // of a filter
	IDs    []string          // nil for any row
	Text   string
	Limit  int

	NarrowedTo string `json:",omitzero"` // the id in Source.NarrowedColumn, or "" for any row
}

// lookupOf asks for the row with an id.
func lookupOf(scope, id string) Lookup { return Lookup{Scope: scope, IDs: []string{id}, Limit: 1} }

// Choice is a row of a Source.
type Choice struct {
	ID, Label string // with its parent
	OwnLabel  string // without
	Detail    string // is "" unless another choice of the same answer has the label too

	Address string // the detail, needed or not, if it is an e-mail address
	Within  string // the id in Source.NarrowedColumn, or ""

	cell string // the label as an export has it
}

// FullLabel returns the label with its detail.
func (c Choice) FullLabel() string {
	if c.Detail == "" {
		return c.Label
	}
	return c.Label + " (" + c.Detail + ")"
}

// Offer answers a combobox.
func (s *Source) Offer(ctx context.Context, tx *sql.Tx, lookup Lookup) ([]views.Choice, error) {
	found, err := s.find(ctx, tx, s.Rules.RestrictionsOf(lookup.Viewer), lookup)
	return offered(found), err
}

func offered(found []Choice) (choices []views.Choice) {
	for _, c := range found {
		choices = append(choices, views.Choice{ID: c.ID, Label: c.FullLabel()})
	}
	return choices
}

// Check refuses a field whose id is neither empty nor among the visible choices of a scope.
func (s *Source) Check(ctx context.Context, tx *sql.Tx, restrictions *visibility.Restrictions, scope, field, id string) error {
	if id == "" {
		return nil
	}
	lookup := lookupOf(scope, id)
	found, err := s.findAmong(ctx, tx, restrictions, s.enabled(s.query(lookup)), lookup)
	if err == nil && len(found) == 0 {
		return errNoChoice(s.Locale, field)
	}
	return err
}

// checkAll is Check for different ids, none of which is empty.
func (s *Source) checkAll(ctx context.Context, tx *sql.Tx, restrictions *visibility.Restrictions, scope, field string, ids []string) error {
	if len(ids) == 0 {
		return nil
	}
	q := s.enabled(s.inScope(scope))
	q.Select, q.Order, q.Restrictions = "count(*)", "", restrictions
	q.WhereKey(s.Key, ids...)
	count, err := statement.Value[int](ctx, tx, q)
	if err == nil && (count != len(ids) || s.NeedsScope && scope == "") {
		return errNoChoice(s.Locale, field)
	}
	return err
}

func errNoChoice(l *locale.Locale, field string) error {
	return actors.RejectField(field, "unknown", l.Say(textNoChoice))
}

// find has a disabled row only if the lookup asks for its id.
func (s *Source) find(ctx context.Context, tx *sql.Tx, restrictions *visibility.Restrictions, lookup Lookup) ([]Choice, error) {
	q := s.query(lookup)
	if lookup.IDs == nil {
		q = s.enabled(q)
	}
	return s.findAmong(ctx, tx, restrictions, q, lookup)
}

// enabled keeps the rows that can be a new value.
func (s *Source) enabled(q statement.Query) statement.Query {
	if s.Disabled != "" {
		q.Where("(" + s.Disabled + "\n) IS NOT TRUE")
	}
	return q
}

// findAmong is find for a result of query, which can have further conditions.
func (s *Source) findAmong(ctx context.Context, tx *sql.Tx, restrictions *visibility.Restrictions, q statement.Query, lookup Lookup) (found []Choice, err error) {
	q.Restrictions = restrictions
	switch {
	case s.NeedsScope && lookup.Scope == "":
	case lookup.Text == "":
		found, err = s.read(ctx, tx, q, lookup.Limit)
	case s.LabelType == reflect.TypeFor[string]():
		found, err = s.searchStored(ctx, tx, q, lookup)
	default:
		found, err = s.searchShown(ctx, tx, q, lookup)
	}
	dropNeedlessDetails(found)
	return found, err
}

// query selects the id, the label, the parent, the detail and the narrowing id of the rows that a lookup may find.
func (s *Source) query(lookup Lookup) statement.Query {
	q := s.inScope(lookup.Scope)
	if lookup.IDs != nil {
		q.WhereKey(s.Key, lookup.IDs...)
	} else {
		q.Where(s.filled() + " IS NOT NULL")
	}
	if lookup.NarrowedTo != "" && s.NarrowedBy != "" {
		q.WhereIn(s.narrowedSQL(), q.BindIDs(s.narrowedKey, lookup.NarrowedTo))
	}
	return q
}

// filled returns SQL that is NULL for a row without a label.
func (s *Source) filled() string {
	if isText(s.LabelType) {
		return textOrder(s.Label)
	}
	return s.Label
}

func (s *Source) order() string {
	if s.Parent == "" {
		return cmp.Or(s.Order, s.filled())
	}
	return cmp.Or(s.Order, s.filled()+", "+textOrder(s.Parent))
}

// labelWithParent returns the SQL for Choice.Label, if the label is a text.
func (s *Source) labelWithParent() string {
	if s.Parent == "" {
		return "(" + s.Label + ")"
	}
	return "(" + s.Label + ") || coalesce(' (' || nullif(" + s.Parent + ", '') || ')', '')"
}

// inScope is query for all rows of a scope.
func (s *Source) inScope(scope string) statement.Query {
	order := s.order()
	table := statement.Quote(s.Table)
	q := statement.Query{Select: "id", From: table, ID: "id", Order: " ORDER BY " + order + ", id"}
	if s.Key != 0 {
		q.ID = statement.Quote(s.KeyColumn)
		q.Select, q.Order = "CAST("+q.ID+" AS text)", " ORDER BY "+order+", "+table+"."+q.ID
		q.Where(q.ID + " IS NOT NULL")
	}
	q.Select += ", " + s.Label + ", " + cmp.Or(s.Parent, "NULL") + ", " + cmp.Or(s.Detail, "NULL") + ", CAST(" + s.narrowedSQL() + " AS text)"
	if s.InScope != "" {
		q.Where(s.InScope, scope)
	}
	return q
}

// searched returns the SQL of the texts in which a search looks.
func (s *Source) searched() []string {
	if s.Parent == "" {
		return []string{s.Label}
	}
	return []string{s.Label, s.Parent}
}

// searchStored lets the database search. It asks for exact matches apart, so that many "Black tea" do not hide "Tea".
func (s *Source) searchStored(ctx context.Context, tx *sql.Tx, q statement.Query, lookup Lookup) ([]Choice, error) {
	search.Where(&q, lookup.Text, s.searched()...)
	found, err := s.read(ctx, tx, q, lookup.Limit)
	if err != nil || len(found) <= 1 {
		return found, err
	}
	// Without the CASE, PostgreSQL would simplify the labels of all rows, and not only of those that the search has found.
	labels := search.SimplifySQL + "(" + s.Label + ")"
	if s.Parent != "" {
		labels += ", " + search.SimplifySQL + "(" + s.labelWithParent() + ")"
	}
	q.Where("CASE WHEN "+q.Condition()+" THEN ? IN ("+labels+") END", search.Simplify(lookup.Text))
	exact, err := s.read(ctx, tx, q, lookup.Limit)
	return exactFirst(exact, found, lookup.Limit), err
}

// searchShown reads all labels, because users search for what they see, such as "Mar 4", and only Go knows that text.
func (s *Source) searchShown(ctx context.Context, tx *sql.Tx, q statement.Query, lookup Lookup) ([]Choice, error) {
	var exact, found []Choice
	matches, whole := search.Matcher(lookup.Text), search.Simplify(lookup.Text)
	err := q.Each(ctx, tx, "", func(result *sql.Rows) error {
		c, err := s.scan(result)
		switch {
		case !matches(c.Label + " " + c.cell): // 12345 finds 12,345
		case search.Simplify(c.Label) == whole || search.Simplify(c.cell) == whole:
			exact = append(exact, c)
		case len(found) < lookup.Limit:
			found = append(found, c)
		}
		return err
	})
	return exactFirst(exact, found, lookup.Limit), err
}

func (s *Source) read(ctx context.Context, tx *sql.Tx, q statement.Query, limit int) (found []Choice, err error) {
	err = q.Each(ctx, tx, statement.Limit(limit, 0), func(result *sql.Rows) error {
		c, err := s.scan(result)
		found = append(found, c)
		return err
	})
	return found, err
}

func (s *Source) scan(result *sql.Rows) (Choice, error) {
	var key string
	var parent, detail, within sql.NullString
	target := reflect.New(reflect.PointerTo(s.LabelType)) // NULL leaves it nil
	if err := result.Scan(&key, target.Interface(), &parent, &detail, &within); err != nil {
		return Choice{}, err
	}
	label := target.Elem().Interface()
	cell, _ := s.Locale.Cell(label)
	c := Choice{ID: s.Key.IDOf(key), OwnLabel: s.Locale.Title(label), Detail: detail.String, cell: cell}
	if within.Valid {
		c.Within = s.narrowedKey.IDOf(within.String)
	}
	if strings.Contains(c.Detail, "@") {
		c.Address = c.Detail
	}
	if c.Label = c.OwnLabel; parent.String != "" {
		c.Label = s.Locale.Title(c.OwnLabel + " (" + parent.String + ")")
	}
	return c, nil
}

func exactFirst(exact, found []Choice, limit int) []Choice {
	found = slices.Concat(exact, slices.DeleteFunc(found, func(c Choice) bool { return slices.Contains(exact, c) }))
	return found[:min(len(found), limit)]
}

func dropNeedlessDetails(choices []Choice) {
	uses := map[string]int{}
	for _, c := range choices {
		uses[c.Label]++
	}
	for i, c := range choices {
		if uses[c.Label] == 1 {
			choices[i].Detail = ""
		}
	}
}

// ChoicesOf returns the visible rows to which a reference can lead: all that can be a new value, or the one with an id.
func (r *Rows) ChoicesOf(ctx context.Context, tx *sql.Tx, field, id string) ([]Choice, error) {
	if r.fault != nil {
		return nil, r.fault
	}
	lookup := Lookup{Scope: r.scope, Limit: math.MaxInt32}
	if id != "" {
		lookup = lookupOf(r.scope, id)
	}
	return r.def.References[field].find(ctx, tx, r.restrictions, lookup)
}
