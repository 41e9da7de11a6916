package rows

import (
	"cmp"
	"context"
	"database/sql"
	"fmt"
	"net/url"
	"reflect"
	"slices"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/table/internal/locale"
	"github.com/lockstep-go/lockstep/table/internal/search"
	"github.com/lockstep-go/lockstep/table/internal/statement"
)

const (
	maxSearch   = 100 // characters
	rowsPerPage = 25
	maxPage     = 10_000_000
	maxFrom     = 2000 // bytes

	// countedPages is where the count stops, from the current page on. Each change of a table reads each open list again, so a read must
	// not visit all rows.
	countedPages = 10
	// searchedPages takes its place in a search, which reads many rows for each one that it counts.
	searchedPages = 4
)

// FromParameter is that of State.From.
const FromParameter = "from-list"

// State is what the addresses of all lists have.
type State struct {
	Search, Sort string
	Page         int
	Filters, Me  string
	From         string
}

// URL returns the address of the list at a path.
func (s State) URL(path string) string {
	query, _ := url.ParseQuery(s.Filters) // leaves out a malformed parameter
	for name, value := range map[string]string{"q": s.Search, "sort": s.Sort, FromParameter: s.From} {
		if value != "" {
			query.Set(name, value)
		}
	}
	if s.Page > 1 {
		query.Set("page", strconv.Itoa(s.Page))
	}
	return strings.TrimSuffix(path+"?"+query.Encode(), "?")
}

// StateOf reads the query of an address. What it does not understand gets its default.
func (t *Table) StateOf(ctx context.Context, address *url.URL) State {
	query := address.Query()
	text := []rune(strings.TrimSpace(strings.ReplaceAll(query.Get("q"), "\x00", "")))
	page, _ := strconv.Atoi(query.Get("page"))
	state := State{Search: string(text[:min(len(text), maxSearch)]), Page: min(max(page, 1), maxPage)}
	if sort := query.Get("sort"); t.sorts[strings.TrimPrefix(sort, "-")] != "" {
		state.Sort = sort
	}
	if from := query.Get(FromParameter); len(from) <= maxFrom && statement.IsStorable(from) {
		state.From = from
	}
	var needsUser bool
	if state.Filters, needsUser = t.filtersIn(query); needsUser {
		state.Me = t.def.Users.Of(ctx)
	}
	return state
}

// List is Select with the search, the filters and the order of a list.
func (r *Rows) List(state State) *Query {
	q := r.Select()
	q.sql.Order = r.orderBy(state.Sort)
	r.addFilters(&q.sql, state)
	if searched := r.ColumnsWith("search"); len(searched) > 0 && !search.IsEmpty(state.Search) {
		q.isSearch = true
		q.sql.WhereAny(func(either *statement.Query) { r.addSearch(either, state.Search, searched) })
	}
	return q
}

// addSearch adds the conditions of which a found row meets one. An amount or a date is not stored as the list shows it, so a row also
// matches if the whole search is such a value of it.
func (r *Rows) addSearch(either *statement.Query, text string, searched []Column) {
	var readable []string
	var tags []*tagsField
	for _, c := range searched {
		if c.tags != nil {
			tags = append(tags, c.tags)
			continue
		}
		cell := c.SQL(r.def.Alias)
		if stored := r.locale.Stored(text, c.ValueType()); stored != "" {
			// SQLite writes the float 12 as 12.0, and a time has more parts than the search.
			either.Where(fmt.Sprintf("CAST(%s AS text) IN (?, ?) OR CAST(%[1]s AS text) LIKE ?", cell), stored, stored+".0", stored+"%:%")
		}
		// Users do not see the digits of a Value that is stored as a number. In cents, 500 would find $25.00.
		if !locale.IsValue(c.ValueType()) || c.ValueType().Kind() == reflect.String {
			readable = append(readable, cell)
		}
	}
	if len(tags) == 0 {
		search.Where(either, text, readable...)
		return
	}
	// Each word can be in another tag. Joining the labels of each row would take far longer than asking for each word.
	var all []string
	for term := range slices.Chunk(search.TermsOf(text), 1) {
		var places []string
		if len(readable) > 0 {
			places = append(places, term.FoundIn(either, readable...))
		}
		for _, f := range tags {
			places = append(places, r.hasTagWith(either, f, term))
		}
		all = append(all, "("+strings.Join(places, " OR ")+")")
	}
	either.Where(strings.Join(all, " AND "))
}

// Position is table.Position.
type Position struct {
	Number  int
	PerPage int
	Total   int
	HasMore bool
}

// Page appends the rows of the page with a number, or of the last one if there is no such page.
//
// It first reads only ids, which an index has without the table and its joins. That one pass finds the page and counts the rows after it.
func (q *Query) Page(ctx context.Context, tx *sql.Tx, number int, into any) (Position, error) {
	counted := countedPages * rowsPerPage
	if q.isSearch {
		counted = searchedPages * rowsPerPage
	}
	number = min(max(number, 1), maxPage)
	skipped := (number - 1) * rowsPerPage
	shown := *q
	shown.sql.Order = cmp.Or(q.sql.Order, q.table.orderBy(""))
	onlyIDs := shown.sql
	onlyIDs.Select = onlyIDs.ID
	ids, found := make([]any, 0, rowsPerPage), 0
	err := onlyIDs.Each(ctx, tx, statement.Limit(counted+1, skipped), func(result *sql.Rows) error {
		if found++; found > rowsPerPage {
			return nil
		}
		ids = append(ids, nil)
		return result.Scan(&ids[found-1])
	})
	if err != nil {
		return Position{}, err
	}
	if len(ids) == 0 && number > 1 {
		last, err := q.countPages(ctx, tx)
		if err != nil {
			return Position{}, err
		}
		return q.Page(ctx, tx, min(last, number-1), into)
	}
	at := Position{Number: number, PerPage: rowsPerPage, Total: skipped + min(found, counted), HasMore: found > counted}
	if len(ids) == 0 {
		return at, nil
	}
	reflect.ValueOf(into).Elem().Grow(len(ids)) // an open page keeps the slice
	shown.sql.WhereID(ids)
	err = shown.sql.Each(ctx, tx, statement.Limit(len(ids), 0), func(result *sql.Rows) error { return scanAppend(result, q.table.columns, into) })
	joinTexts(reflect.ValueOf(into).Elem(), q.table.columns)
	return at, err
}

// joinTexts moves the texts of rows into one allocation. With thousands of open lists, they would be half of all objects that the
// garbage collector visits.
func joinTexts(rows reflect.Value, columns []Column) {
	eachText := func(f func(reflect.Value)) {
		for i := range rows.Len() {
			row := rows.Index(i).Addr().Interface()
			for _, c := range columns {
				if c.isText {
					f(c.In(row))
				}
			}
		}
	}
	size := 0
	eachText(func(text reflect.Value) { size += text.Len() })
	var all strings.Builder
	all.Grow(size)
	eachText(func(text reflect.Value) {
		start := all.Len()
		all.WriteString(text.String())
		text.SetString(all.String()[start:])
	})
}

// countPages visits all rows of a query.
func (q *Query) countPages(ctx context.Context, tx *sql.Tx) (int, error) {
	all := q.sql
	all.Select, all.Order = "count(*)", ""
	count, err := statement.Value[int](ctx, tx, all)
	return (count + rowsPerPage - 1) / rowsPerPage, err
}
