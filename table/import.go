package table

import (
	"context"
	"errors"
	"fmt"
	"net/http"
	"net/url"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/livequery"
	"github.com/lockstep-go/lockstep/table/internal/csvimport"
	"github.com/lockstep-go/lockstep/table/internal/importer"
	"github.com/lockstep-go/lockstep/table/internal/importpage"
	"github.com/lockstep-go/lockstep/table/internal/rows"
	"github.com/lockstep-go/lockstep/web"
)

// Import stores the rows of a CSV file in a table. It decodes and validates each as a form does, and shows the user the result. A job, which
// sees the rows that the user sees, then stores them as [Rows.Insert] and [Rows.Update] do. [NewImport] makes one. Put it into
// Config.Imports, and serve it with [Engine.MountImport].
type Import interface {
	// Under says that a parameter of the list's path, if it has one, is the id for the reference with a name in JSON. Rows with nothing
	// in that column then get this id. It returns the import. Call it where the import is defined.
	Under(parameter, field string) Import

	list() *importpage.List
	isInto(t *untypedTable) bool
}

// NewImport defines an import. Its name is like that of a live query, and is stored with each uploaded file. Its pages show the label as
// the name of the list. The function may decides who can add rows to a scope, and is asked again before each batch of rows. Without
// [MayUpdate] and [MayUndo], an import only adds rows.
//
//go:noinline
func NewImport[T any, S ~string](name, label string, t *Table[T, S], may func(ctx context.Context, scope S) error, more ...ImportRight[S]) Import {
	imp := newImport(name, label, t.table, ruleWithoutType(may), func(texts url.Values, o web.DecodeOptions) (any, []actors.Problem, error) {
		row, problems, err := web.Decode[T](texts, o)
		return &row, problems, err
	})
	for _, r := range more {
		imp.list().Rights[r.right] = r.may
	}
	return imp
}

// ImportRight lets some of the users who may import do more than add rows.
type ImportRight[S ~string] struct {
	right csvimport.Right
	may   scopeRule
}

// MayUpdate decides who can let an import change stored rows, which it finds by the marks of an export or by a unique field. Give it the
// rule of the table's edit form.
func MayUpdate[S ~string](may func(ctx context.Context, scope S) error) ImportRight[S] {
	return ImportRight[S]{csvimport.MayUpdate, ruleWithoutType(may)}
}

// MayUndo decides who can take their own import back, which deletes the rows that it has added. Give it the rule for deleting rows.
func MayUndo[S ~string](may func(ctx context.Context, scope S) error) ImportRight[S] {
	return ImportRight[S]{csvimport.MayUndo, ruleWithoutType(may)}
}

func newImport(name, label string, t *untypedTable, may scopeRule, decode importer.Decode) Import {
	if may == nil {
		panic(fmt.Sprintf("table: the import %s needs a function that decides who may import", name))
	}
	query := livequery.New("csv_import_of_"+name, csvimport.ReadView)
	follow(query, reads{"csv_imports": "", "csv_import_parts": "", "csv_import_pieces": "", "csv_import_problems": ""}, t.scope)
	query.Key("csv_imports", "user_id").Key("csv_import_parts", "import_id").Key("csv_import_pieces", "import_id").Key("csv_import_problems", "import_id")
	return listImport{t, importpage.NewList(importpage.List{
		Name: name, Label: label, Query: query, May: may, ScopeOf: t.scopeOf,
		Rights: map[csvimport.Right]func(context.Context, string) error{},
		Rows:   func(scope string) *importer.Importer { return importer.New(t.In(scope), decode) },
		RowsOfUser: func(ctx context.Context, scope string) *importer.Importer {
			return importer.New(t.ofUser(ctx, scope), decode)
		},
	})}
}

// listImport implements Import.
type listImport struct {
	table *untypedTable
	pages *importpage.List
}

func (i listImport) list() *importpage.List { return i.pages }

func (i listImport) isInto(t *untypedTable) bool { return i.table == t }

func (i listImport) Under(parameter, field string) Import {
	if !i.pages.Rows("").IsReference(field) {
		panic(fmt.Sprintf("table: the import %s is Under %q, which is not among the References of its table", i.pages.Name, field))
	}
	i.pages.Parents = append(i.pages.Parents, importpage.Parent{Parameter: parameter, Field: field})
	return i
}

// Router is a chi.Router or an *http.ServeMux.
type Router interface {
	Handle(pattern string, handler http.Handler)
}

// MountImport serves the pages of an import at PATH/import and PATH/import/{csvImport}, and its downloads below the second. The path is
// that of a list, and can have parameters. Call it for each route that shows the list, behind the same middleware. It panics if
// Config.Imports lacks the import, or if Config.Files is nil.
//
// An http.ServeMux refuses these patterns beside one like PATH/{id}/scan, because both match some address. Give your route another
// beginning there, such as PATH/rows/{id}/scan.
func (e *Engine) MountImport(router Router, live *web.Live, path string, imp Import) {
	list := imp.list()
	if e.cfg.importNamed(list.Name) != list {
		panic(fmt.Sprintf("table: the import %s is mounted, but is not in Config.Imports", list.Name))
	}
	if e.cfg.Files == nil {
		panic(fmt.Sprintf("table: the import %s is mounted, but Config.Files is nil", list.Name))
	}
	pages := &importpage.Pages{List: list, Live: live, DB: e.cfg.DB, Files: e.cfg.Files, Engine: e.imports, UserID: e.cfg.UserID, Frame: e.cfg.Frame}
	for pattern, handler := range pages.Routes(path) {
		router.Handle(pattern, handler)
	}
}

// marksOf returns the last column for an export of a table's rows in a scope. It returns nil if no import could read such a file.
func (e *Engine) marksOf(t *untypedTable, scope string) rows.ExtraColumn {
	for _, imp := range e.cfg.Imports {
		if imp.isInto(t) {
			into := imp.list().Rows(scope)
			into.Installation = e.host.Runtime().Installation()
			return into.Marks()
		}
	}
	return nil
}

// Rows implements csvimport.Host. It asks the list's rule about the import's user, as that user is now.
func (h *host) Rows(ctx context.Context, ref csvimport.Ref) (context.Context, *importer.Importer, error) {
	list := h.cfg.importNamed(ref.Resource)
	if list == nil {
		return nil, nil, csvimport.ErrUnknownResource
	}
	ctx, err := h.cfg.AsUser(ctx, ref.UserID)
	if err == nil {
		err = list.May(ctx, ref.Scope)
	}
	if isRefusal(err) {
		err = actors.ErrUnauthorized
	}
	if err != nil {
		return nil, nil, err
	}
	into := list.RowsOfUser(ctx, ref.Scope)
	into.Installation = h.Runtime().Installation()
	return ctx, into, nil
}

// Allows implements csvimport.Host.
func (h *host) Allows(ctx context.Context, ref csvimport.Ref, right csvimport.Right) (bool, error) {
	err := h.cfg.importNamed(ref.Resource).Allow(ctx, ref.Scope, right)
	if isRefusal(err) || errors.Is(err, actors.ErrUnauthorized) {
		return false, nil
	}
	return err == nil, err
}

// isRefusal reports whether the error of a rule is its decision, and no failure.
func isRefusal(err error) bool {
	if refusal, ok := errors.AsType[*web.Error](err); ok {
		return refusal.Status < http.StatusInternalServerError
	}
	_, isRejected := errors.AsType[*actors.Rejected](err)
	return isRejected || errors.Is(err, actors.ErrNotFound)
}
