// Package importpage has the routes and the pages of an import. The pages stand in the program's frame. They work without a style sheet,
// and the classes of their elements are permanent, because the style sheets of applications use them: see docs/reference/table.md.
package importpage

import (
	"context"
	"net/http"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/table/internal/csvimport"
	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/views"
)

// List is the import of one list.
type List struct {
	Name, Label string
	Rows        func(scope string) *importer.Importer                      // is for the fields and the language, and reads no row
	RowsOfUser  func(ctx context.Context, scope string) *importer.Importer // has what the context's user sees
	ScopeOf     func(*http.Request) string
	May         func(ctx context.Context, scope string) error
	Rights      map[csvimport.Right]func(ctx context.Context, scope string) error // denies those that it lacks
	Parents     []Parent
	Query       *livequery.Query[csvimport.Address, csvimport.View]

	component *views.Keyed[csvimport.Address]
}

// Parent is a parameter of a list's path that has the id for a reference.
type Parent struct {
	Parameter, Field string
}

// NewList adds the component. Call it while the program initializes, because any process can get the connection of an open page.
func NewList(l List) *List {
	list := &l
	list.component = views.Keyed1("csv_import", list.Query, list.liveContent)
	return list
}

// Rule returns the rule of the live query. The function returns the id of the signed-in user.
func (l *List) Rule(userID func(context.Context) string) actors.Rule {
	return l.Query.Readers(func(ctx context.Context, at csvimport.Address) error { return l.allow(ctx, userID(ctx), at.Ref()) })
}

// Allow asks the rule of a further right.
func (l *List) Allow(ctx context.Context, scope string, right csvimport.Right) error {
	if l.Rights[right] == nil {
		return actors.ErrUnauthorized
	}
	return l.Rights[right](ctx, scope)
}

// allow lets only the user who has uploaded a file see its import.
func (l *List) allow(ctx context.Context, userID string, ref csvimport.Ref) error {
	if ref.Resource != l.Name || userID == "" || ref.UserID != userID {
		return actors.ErrUnauthorized
	}
	return l.May(ctx, ref.Scope)
}
