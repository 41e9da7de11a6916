package costs

import (
	"context"
	"database/sql"
	"fmt"
	"io"
	"log/slog"
	"net/http"
	"reflect"
	"strconv"
	"testing"

	"github.com/a-h/templ"
	templruntime "github.com/a-h/templ/runtime"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

// model is a random type of record.
type model struct {
	typ   reflect.Type
	serve func(t *testing.T) http.Handler
}

// models has employee, and random ones if the file of writeModels is compiled too.
var models []model

// employee has the fields that all models begin with, and more than a million nested ones.
type employee struct {
	ID                              int
	Text                            string
	Tags                            []string
	Rows                            []employee
	Manager, Mentor, Deputy, Friend *employee
	Photo                           actors.File
}

func init() { register(func(e *employee) *[]employee { return &e.Rows }) }

// routes are those of each model. The parameter rows is the number of rows of the stored record.
var routes = []string{"/plain/Action", "/plain/Write", "/plain/Handle", "/edit/Action", "/edit/Write", "/edit/Handle"}

// headerStranger marks the requests that a fill function denies.
const headerStranger = "Stranger"

// register adds the model T, whose field Rows is returned by a function.
func register[T, Row any](rowsOf func(*T) *[]Row) {
	stored := func(r *http.Request) (record T) {
		count, _ := strconv.Atoi(r.URL.Query().Get("rows"))
		*rowsOf(&record) = make([]Row, count)
		for i := range count {
			reflect.ValueOf(&(*rowsOf(&record))[i]).Elem().FieldByName("ID").SetInt(int64(i + 1))
		}
		return record
	}
	fields := func(r *http.Request) templ.Component {
		record := stored(r)
		return fieldsOf(*rowsOf(&record))
	}
	name := fmt.Sprint("model", len(models))
	typ := actors.Define(name, func() struct{} { return struct{}{} })
	plain := defineRoutes(typ, "plain", fields, func(*http.Request, T) error { return nil })
	edit := defineRoutes(typ, "edit", fields, func(r *http.Request, e actors.Edit[T]) error { return e.Apply(new(stored(r))) })
	models = append(models, model{reflect.TypeFor[T](), func(t *testing.T) http.Handler {
		live, err := web.New(runtimetest.Open(t, typ).Runtime, web.Config{
			Logger: slog.New(slog.DiscardHandler), Files: files.Dir(t.TempDir()), MaxChecks: 1 << 30, MaxBody: 4 << 20,
		})
		if err != nil {
			t.Fatal(err)
		}
		mux := http.NewServeMux()
		plain(mux, live, nil)
		edit(mux, live, []string{"Text", "Tags", "Rows"})
		return mux
	}})
}

// defineRoutes defines the forms for an input, and returns a function that mounts their pages and handlers.
func defineRoutes[In any](typ *actors.Type[struct{}], name string, fields func(*http.Request) templ.Component, save func(*http.Request, In) error,
) func(*http.ServeMux, *web.Live, []string) {
	message := actors.Command(typ, name, func(*struct{}, *actors.Turn[struct{}], In) error { return nil })
	form := views.DefineForm[In](typ.Name() + "_" + name)
	page := func(r *http.Request) (templ.Component, error) {
		if r.URL.Path == "/"+name+"/Action" {
			return within(views.Object(typ.Ref("1")), within(views.Form(message, r.URL.RequestURI()), fields(r))), nil
		}
		return within(form.Form(r.URL.RequestURI()), fields(r)), nil
	}
	deny := func(r *http.Request, _ *In) error {
		if r.Header.Get(headerStranger) != "" {
			return actors.ErrUnauthorized
		}
		return nil
	}
	return func(mux *http.ServeMux, live *web.Live, editable []string) {
		answer := web.Answer{Stay: true, Again: page, Editable: editable}
		mux.Handle("GET /"+name+"/", live.Page(page))
		mux.Handle("POST /"+name+"/Action", web.Action(live, message, web.To(typ.Ref("1")), answer, deny))
		mux.Handle("POST /"+name+"/Write",
			web.WriteCommand(live, form, func(r *http.Request, _ *sql.Tx, in In) error { return save(r, in) }, answer, deny))
		mux.Handle("POST /"+name+"/Handle",
			web.HandleCommand(live, form, func(_ http.ResponseWriter, r *http.Request, in In) error { return save(r, in) }, answer, deny))
	}
}

// fieldsOf returns the content of a form, with the fields that all models have.
func fieldsOf[Row any](rows []Row) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) (err error) {
		write := func(start string, attributes templ.Attributes) {
			_, _ = io.WriteString(w, start) // it is a buffer
			_ = templruntime.RenderAttributes(ctx, w, io.Discard, "input", attributes)
			_, _ = io.WriteString(w, ">")
		}
		group := func(name string) {
			write(`<input type="checkbox" value="a"`, views.Field(ctx, name, []string{"a"}))
			write(`<input type="checkbox" value="b" disabled`, views.Field(ctx, name, []string{"a"}))
		}
		write("<input", views.Field(ctx, "Text", ""))
		group("Tags")
		for row, item := range views.Rows(ctx, "Rows", rows) {
			write(`<input type="hidden"`, views.Field(ctx, row.Name("ID"), reflect.ValueOf(item).FieldByName("ID").Interface()))
			write("<input", views.Field(ctx, row.Name("Text"), ""))
			group(row.Name("Tags"))
		}
		write(`<input type="submit"`, views.AddRow("Rows"))
		return nil
	})
}

func within(parent, child templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error { return parent.Render(templ.WithChildren(ctx, child), w) })
}
