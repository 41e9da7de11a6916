package table

import (
	"context"
	"database/sql"
	"net/http"
	"reflect"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/querydef"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/web"
)

// ListState is what a page shows of a list. Make it with [Table.StateOf], because it can get more fields. Pages with equal states share
// one read.
//
// A field with the fieldtag filter has a parameter with its name in JSON:
//
//	status=paid                              an enum
//	active=yes                               a bool, also with no
//	customer_id=ID                           a reference or tags, also with none, and with me if they refer to the Users of the scope
//	due-from=2027-03-01&due-to=2027-03-31    a date or a time, including both days; either can be missing
type ListState[S ~string] struct {
	Scope  S      `json:"scope"`
	Viewer Viewer `json:"viewer,omitzero"`
	Search string // the parameter q of the address
	Sort   string // "price", "-price" for descending, or "" for the newest first
	Page   int    // from 1

	Filters string `json:"list.filters,omitzero"` // the parameters of the filters, encoded as in an address
	Me      string `json:"list.me,omitzero"`      // the id of the user, if a filter has the value me

	// From is the parameter from-list. If the list stands on the page of a row, that is the list from which the user came to the page. URL
	// keeps it, and the live query ignores it. It is a visitor's text, so check it before you lead there.
	From string `json:"list.from,omitzero"`
}

// StateOf returns the scope and the viewer of a request, with the parameters of its page's address. A parameter that it does not
// understand gets its default.
func (t *Table[T, S]) StateOf(r *http.Request) ListState[S] {
	state := t.table.StateOf(r.Context(), web.PageURL(r))
	scope, viewer := t.table.viewOf(r)
	return ListState[S]{S(scope), viewer, state.Search, state.Sort, state.Page, state.Filters, state.Me, state.From}
}

// List returns the query for all pages of a list, with its search, its filters and its order. It has the rows that the state's Viewer sees.
func (t *Table[T, S]) List(state ListState[S]) Query[T] {
	return Query[T]{t.table.seenBy(string(state.Scope), state.Viewer).List(state.forRows())}
}

// URL returns the address of the list at a path in this state.
func (s ListState[S]) URL(path string) string {
	return s.forRows().URL(path)
}

func (s ListState[S]) forRows() rows.State {
	return rows.State{Search: s.Search, Sort: s.Sort, Page: s.Page, Filters: s.Filters, Me: s.Me, From: s.From}
}

// Ref names the row of this list with an id.
func (s ListState[S]) Ref(id string) RowRef[S] {
	return RowRef[S]{Scope: s.Scope, Viewer: s.Viewer, ID: id}
}

func (s ListState[S]) scopeID() string { return string(s.Scope) }

func (s ListState[S]) viewer() Viewer { return s.Viewer }

func (s ListState[S]) listState() ListState[S] { return s } //nolint:unused // NewList calls it through Filter

func (s *ListState[S]) forgetOrigin() { s.From = "" }

// Filter is a [ListState], or a struct that embeds one beside your own filters. It is the parameter of a live query, so JSON must
// preserve it.
type Filter[S ~string] interface {
	listState() ListState[S]
}

// List is the live query for one page of a list. Like a livequery.Query, it is an actors.Observed for components, and its rule registers it.
type List[F Filter[S], T any, S ~string] struct {
	actors.Observed[Page[T], Page[T]]
	query func(F) Query[T]
	table *untypedTable
}

// NewList defines a live query with a name, as livequery.New does. It follows the tables that the Def names, and those of the scope's
// rules. The function query begins with [Table.List], and adds the conditions of the filter.
//
//go:noinline
func NewList[F Filter[S], T any, S ~string](name string, t *Table[T, S], query func(F) Query[T]) *List[F, T, S] {
	l := &List[F, T, S]{query: query, table: t.table}
	l.Observed = define[Page[T]](name, reflect.TypeFor[F](), func(ctx context.Context, tx, filter any) (any, error) {
		f := filter.(F)
		page, err := query(f).Page(ctx, tx.(*sql.Tx), f.listState().Page)
		return &page, err
	})
	follow(l, t.table.listReads, t.table.scope)
	return l
}

// With addresses the page for a filter, for views.Object.
func (l *List[F, T, S]) With(filter F) actors.Ref[Page[T]] {
	if state, ok := any(&filter).(interface{ forgetOrigin() }); ok {
		state.forgetOrigin()
	}
	return actors.LiveQueryRef(l.Actor(), filter)
}

// Definition implements actors.AnyType.
func (l *List[F, T, S]) Definition() *actors.Definition { return l.Actor().Definition() }

// Every sets after how long a page is read again although no table has changed. The default is 15 minutes. Shorten it if the query
// reads the clock, as a filter "overdue" does. Call it where the list is defined.
func (l *List[F, T, S]) Every(d time.Duration) *List[F, T, S] {
	querydef.SetEvery(l.Definition().LiveQuery, d)
	return l
}

// Readers returns the rule for who may see the list of a scope, and export it. For rows that belong to a user, the function must
// compare the scope with the user of the context. The rule also denies a state whose Viewer is not that user as they are now.
func (l *List[F, T, S]) Readers(may func(ctx context.Context, scope S) error) actors.Rule {
	return readers(l, &l.table.viewers, ruleWithoutType(may))
}

// Export returns a handler that sends all pages of the list as a CSV file, with the name of the list. It asks the rule of [List.Readers]
// about the filter of the request. The download begins when the file is complete. One of more than 1 MiB waits in [os.TempDir].
//
// The exports of one user run one after another. Those of all users get half of the processors, or two, and at most half of the
// connections of Config.DB. A further export waits for its turn, so that pages need not.
//
// If Config.Imports has an import into the table, the file's last column marks the row of each line, so that the edited file updates them.
//
//go:noinline
func (l *List[F, T, S]) Export(live *web.Live, e *Engine, filterOf func(*http.Request) F) http.HandlerFunc {
	return e.export(live, l, func(r *http.Request) (exported, error) {
		f := filterOf(r)
		ref := l.With(f)
		return exported{ref.ID(), l.query(f).query, e.marksOf(l.table, f.listState().scopeID())}, ref.Check()
	})
}
