package rows

// Each field with the fieldtag filter has one or two parameters in the address of its list.

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"net/url"
	"reflect"
	"slices"
	"strings"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/texts"
	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/statement"
	"github.com/lockstep-go/lockstep/views"
)

// The filter of a reference has an id, or one of these.
const (
	filterMine = "me"
	filterNone = "none"
)

const (
	maxFilterID = 200 // bytes
	lastYear    = 9999
)

var (
	textMine = texts.New("Mine")
	textNone = texts.New("None")
)

// stateParameters are those that the address of each list has.
var stateParameters = []string{"q", "sort", "page"}

// filter is one parameter of an address.
type filter struct {
	parameter string
	accepts   func(value string) bool
	// narrow adds the condition for an accepted value. user is the id for filterMine.
	narrow func(q *statement.Query, value, user string)
}

// findFilters must follow the steps that add columns.
func (t *Table) findFilters() error {
	for _, c := range t.ColumnsWith("filter") {
		filters := t.filtersOf(c)
		if filters == nil {
			return fmt.Errorf("the field %s has the fieldtag filter, which is for an enum, a bool, a date, or the ids of a reference or of tags", c.Field.Name)
		}
		if slices.Contains(stateParameters, filters[0].parameter) {
			return fmt.Errorf("the field %s has the fieldtag filter, and the address of each list has the parameter %q already", c.Field.Name, c.Name)
		}
		t.filters = append(t.filters, filters...)
	}
	return nil
}

func (t *Table) filtersOf(c Column) []filter {
	cell := c.SQL(t.def.Alias)
	switch {
	case t.def.References[c.Name] != nil:
		return []filter{t.referenceFilter(c)}
	case t.def.Enums[c.Name] != nil:
		return []filter{{c.Name, func(value string) bool { return slices.Contains(t.def.Enums[c.Name], value) },
			func(q *statement.Query, value, _ string) { q.Where(cell+" = ?", value) }}}
	case c.ValueType().Kind() == reflect.Bool:
		return []filter{{c.Name, func(value string) bool { return value == "yes" || value == "no" },
			func(q *statement.Query, value, _ string) { q.Where(cell+" = ?", value == "yes") }}}
	case locale.KindOf(c.ValueType()) == locale.Date:
		return []filter{
			{c.Name + "-from", isDay, func(q *statement.Query, day, _ string) { q.Where(cell+" >= ?", c.startOf(day)) }},
			{c.Name + "-to", isDay, func(q *statement.Query, day, _ string) { whereUntil(q, c, cell, day) }},
		}
	}
	return nil
}

func isDay(text string) bool {
	day, err := time.Parse(time.DateOnly, text)
	return err == nil && day.Year() > 0
}

// startOf returns what the database compares the column with. On SQLite, a day sorts before all its times.
func (c Column) startOf(day string) string {
	if c.Is("utc") {
		return day + " 00:00:00" + utcOffset
	}
	return day
}

// whereUntil includes all times of a day.
func whereUntil(q *statement.Query, c Column, cell, day string) {
	last, _ := time.Parse(time.DateOnly, day) // isDay has accepted it
	if next := last.AddDate(0, 0, 1); next.Year() <= lastYear {
		q.Where(cell+" < ?", c.startOf(next.Format(time.DateOnly)))
	} else {
		q.Where(cell + " IS NOT NULL")
	}
}

func (t *Table) referenceFilter(c Column) filter {
	source := t.def.References[c.Name]
	accepts := func(id string) bool { return id != "" && len(id) <= maxFilterID && statement.IsStorable(id) }
	return filter{c.Name, accepts, func(q *statement.Query, id, user string) {
		if id == filterMine && t.refersToUsers(c) {
			id = user
		} else if id == filterNone && source.Key != statement.TextKey {
			q.Where(t.isEmptySQL(c))
			return
		}
		ids := q.BindIDs(source.Key, id)
		if f := c.tags; f != nil {
			q.Where(t.id.SQL(t.def.Alias) + " IN (SELECT " + f.rowColumn() + " " + f.from() + " WHERE " + f.tagColumn() + " IN " + ids + ")")
		} else {
			q.Where(c.SQL(t.def.Alias) + " IN " + ids)
		}
	}}
}

func (t *Table) isEmptySQL(c Column) string {
	switch cell := c.SQL(t.def.Alias); {
	case c.tags != nil:
		return "NOT EXISTS (SELECT 1 " + c.tags.linksOf(t) + ")"
	case c.Is("null") || c.KeyType != 0:
		return cell + " IS NULL"
	default:
		return cell + " IS NULL OR " + cell + " = ''"
	}
}

func (t *Table) refersToUsers(c Column) bool {
	source := t.def.References[c.Name]
	return source != nil && t.def.Users.Of != nil && strings.EqualFold(source.Table, t.def.Users.Table)
}

// filtersIn returns the filters of an address that the table understands, and reports whether one of them needs the user.
func (t *Table) filtersIn(query url.Values) (encoded string, needsUser bool) {
	known := url.Values{}
	for _, f := range t.filters {
		if value := query.Get(f.parameter); f.accepts(value) {
			known.Set(f.parameter, value)
			c, _ := t.Column(f.parameter)
			needsUser = needsUser || value == filterMine && t.refersToUsers(c)
		}
	}
	return known.Encode(), needsUser
}

// addFilters adds the conditions for the filters of a state.
func (t *Table) addFilters(q *statement.Query, state State) {
	query, _ := url.ParseQuery(state.Filters) // leaves out a malformed parameter
	for _, f := range t.filters {
		if value := query.Get(f.parameter); f.accepts(value) {
			f.narrow(q, value, state.Me)
		}
	}
}

// OfferToFilter answers the filter of the reference or the tags in Lookup.Field. It finds only what one of these rows has, so it shows no
// label that the list would not show.
func (r *Rows) OfferToFilter(ctx context.Context, tx *sql.Tx, lookup Lookup) ([]views.Choice, error) {
	c, _ := r.Column(lookup.Field)
	source := r.def.References[c.Name]
	if source == nil || !c.Is("filter") {
		return nil, fmt.Errorf("table %s: no reference with the fieldtag filter has the name %q in JSON", r.def.Name, lookup.Field)
	}
	q := source.query(lookup)
	if r.refersToUsers(c) && source.InScope != "" && source.ScopeColumn == "" {
		source, q = source.withFormerMembers(lookup)
	}
	r.whereUsed(&q, c, source)
	found, err := source.findAmong(ctx, tx, r.restrictions, q, lookup)
	if lookup.Text != "" {
		return offered(found), err
	}
	return append(r.wordsOfFilter(c), offered(found)...), err
}

// withFormerMembers returns a source of users without its condition for a scope, and its query. The rows of a scope still show the label
// of a user who has left it. They do not show the detail, so the query has that only for those who meet the condition.
func (s *Source) withFormerMembers(lookup Lookup) (*Source, statement.Query) {
	all := *s
	all.InScope, all.Detail = "", "CASE WHEN ("+s.InScope+"\n) THEN "+cmp.Or(s.Detail, "NULL")+" END"
	q := all.query(lookup)
	q.Select = q.Bind(q.Select, lookup.Scope)
	return &all, q
}

// whereUsed keeps the rows of a source to which a column of these rows refers.
func (r *Rows) whereUsed(q *statement.Query, c Column, source *Source) {
	const alias = "listed"
	from, cell, inScope := "FROM "+statement.Quote(r.def.Name)+" AS "+alias, c.SQL(alias), "TRUE"
	isNarrowed := r.restrictions.Narrows(r.def.Name)
	if f := c.tags; f != nil && isNarrowed { // with CROSS, SQLite begins at the viewer's rows
		from += " CROSS JOIN " + statement.Quote(f.Name) + " AS link"
		cell, inScope = f.tagColumn(), f.rowColumn()+" = "+r.id.SQL(alias)
	} else if f != nil {
		from, cell = "FROM "+statement.Quote(f.Name)+" AS "+alias, alias+"."+statement.Quote(f.TagColumn)
	}
	key := statement.Quote(source.Table) + "." + statement.Quote(source.keyColumn())
	if r.scopeColumn != "" {
		inScope += q.Bind(" AND "+alias+"."+statement.Quote(r.scopeColumn)+" = ?", r.scope)
	}
	// The choices can be far more than a viewer's own rows, or than those of one scope. The column of an existing table may have no index.
	if isNarrowed || r.scopeColumn != "" && source.InScope == "" || r.IsExisting() {
		q.Where(key + " IN (SELECT " + cell + " " + from + " WHERE " + inScope + ")")
	} else {
		q.Where("EXISTS (SELECT 1 " + from + " WHERE " + cell + " = " + key + " AND " + inScope + ")")
	}
}

// wordsOfFilter returns the choices of a filter that are no ids. A reference can be empty if it has the fieldtag null, or if Validate allows it.
func (t *Table) wordsOfFilter(c Column) (words []views.Choice) {
	if t.refersToUsers(c) {
		words = append(words, views.Choice{ID: filterMine, Label: t.locale.Say(textMine)})
	}
	isRequired := !c.Is("null") && slices.ContainsFunc(ProblemsOf(t.NewRow()), func(p actors.Problem) bool { return p.Field == c.Name })
	if !isRequired && c.KeyType != statement.TextKey {
		words = append(words, views.Choice{ID: filterNone, Label: t.locale.Say(textNone)})
	}
	return words
}
