package table_test

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"log"
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"path/filepath"
	"regexp"
	"strings"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/sqldb"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

const createPlants = `
	CREATE TABLE IF NOT EXISTS plants (
		id text PRIMARY KEY, created bigint NOT NULL, gardener text NOT NULL,
		name text NOT NULL, height integer NOT NULL
	);
	CREATE INDEX IF NOT EXISTS plants_by_gardener ON plants (gardener, created, id);`

// Plant is a row of the table plants, and the input of its form.
type Plant struct {
	ID     string `json:"id" db:"id" form:"server"`
	Name   string `json:"name" db:"name" fieldtag:"title,line,search,sort,export"`
	Height int64  `json:"height" db:"height" fieldtag:"sort,export" number:"local"`
}

// Validate is called for the form, and for each row of an import.
func (in Plant) Validate(p *actors.Problems) {
	p.Check("name", in.Name != "", "missing", "Enter a name.")
}

var (
	perGardener = table.Scope[string]{Column: "gardener", Of: func(r *http.Request) string { return gardenerOf(r.Context()) }}
	plantRows   = table.New[Plant](perGardener, table.Def{Name: "plants", Alias: "p"})
	plantImport = table.NewImport("plants", "Plants", plantRows, isGardener)

	Plants    = table.NewList("plants", plantRows, plantRows.List)
	PlantList = views.Keyed1("plant_list", Plants, plantList)
	AddPlant  = views.DefineForm[Plant]("add_plant")
)

// gardenerKey is the key of the signed-in user in a context.
type gardenerKey struct{}

func gardenerOf(ctx context.Context) string {
	id, _ := ctx.Value(gardenerKey{}).(string)
	return id
}

// asGardener is for requests and for the jobs of an import. A real program reads the user from its database here.
func asGardener(ctx context.Context, id string) (context.Context, error) {
	return context.WithValue(ctx, gardenerKey{}, id), nil
}

// isGardener lets users see only their own scope.
func isGardener(ctx context.Context, scope string) error {
	return actors.AllowIf(scope != "" && scope == gardenerOf(ctx))
}

// signInAda stands for the middleware of your sessions.
func signInAda(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), gardenerKey{}, "ada")))
	})
}

// garden is the whole program.
type garden struct {
	db      *sqldb.DB
	rt      *runtime.Runtime
	live    *web.Live
	handler http.Handler
}

// openGarden takes a SQLite file or the URL of a PostgreSQL database.
func openGarden(ctx context.Context, address string, store files.Store) (*garden, error) {
	db, err := sqldb.Open(ctx, address)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(table.Prepare(ctx, db.DB, nil), table.CreateTables(ctx, db.DB)); err != nil {
		return nil, err
	}
	if _, err := db.ExecContext(ctx, createPlants); err != nil { // your migrations
		return nil, err
	}

	engine, err := table.NewEngine(ctx, table.Config{
		DB: db.DB, Files: store, Imports: []table.Import{plantImport}, UserID: gardenerOf, AsUser: asGardener, Frame: gardenFrame,
	})
	if err != nil {
		return nil, err
	}
	rt, err := runtime.Open(ctx, db.Store, runtime.Config{
		Policy: actors.Rules(append(engine.Rules(),
			Plants.Readers(isGardener),
			web.Senders(AddPlant, func(r *http.Request, _ Plant) error { return actors.AllowIf(gardenerOf(r.Context()) != "") }),
		)...),
		Jobs:            engine.Jobs(),
		InstallTriggers: true,
	})
	if err != nil {
		return nil, err
	}
	engine.Attach(rt)

	live, err := web.New(rt, web.Config{
		Keys:     [][]byte{[]byte("replace this with 32 random bytes")},
		Identify: func(r *http.Request) web.Identity { return web.Identity{Principal: gardenerOf(r.Context())} },
		Language: func(*http.Request) string { return "en" }, // that of the scope's Locale
		Files:    store,
	})
	if err != nil {
		return nil, err
	}
	mux := http.NewServeMux()
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.Handle("GET /plants", live.Page(showPlants))
	mux.Handle("POST /plants", web.WriteCommand(live, AddPlant, insertPlant, web.Answer{Stay: true, Again: showPlants}, plantRows.Clean))
	mux.Handle("GET /plants.csv", Plants.Export(live, engine, plantRows.StateOf))
	engine.MountImport(mux, live, "/plants", plantImport)
	return &garden{db, rt, live, signInAda(engine.Middleware(mux))}, nil
}

func insertPlant(r *http.Request, tx *sql.Tx, row Plant) error {
	_, err := plantRows.For(r).Insert(r.Context(), tx, row)
	return err
}

func byName(state table.ListState[string]) string {
	state.Sort, state.Page = "name", 1
	return state.URL("/plants")
}

func afterPage(state table.ListState[string], number int) string {
	state.Page = number + 1
	return state.URL("/plants")
}

// The next four functions stand for these templates:
//
//	templ gardenFrame(title string) {
//		<!DOCTYPE html>
//		<html><head><title>{ title }</title>@views.Script()</head><body>{ children... }</body></html>
//	}
//
//	templ plantsPage(state table.ListState[string]) {
//		@gardenFrame("Plants") {
//			@views.Object(Plants.With(state)) {
//				@PlantList.Each("list", state)
//			}
//			@AddPlant.Form("/plants") {
//				<input { views.Field(ctx, "name", "")... }/>
//				<input { views.Field(ctx, "height", 0)... }/>
//				<button>Add</button>
//			}
//		}
//	}
//
//	templ plantList(state table.ListState[string], page table.Page[Plant]) {
//		<div>
//			<a href={ byName(state) }>Sort by name</a>
//			for _, row := range page.Rows {
//				<p>{ plantRows.Title(row) }</p>
//			}
//			if page.HasMore || page.Number*page.PerPage < page.Total {
//				<a href={ afterPage(state, page.Number) }>Next</a>
//			}
//		</div>
//	}

func gardenFrame(title string) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		head := templ.Raw("<!DOCTYPE html><html><head><title>" + templ.EscapeString(title) + "</title>")
		page := templ.Join(head, views.Script(), templ.Raw("</head><body>"), templ.GetChildren(ctx), templ.Raw("</body></html>"))
		return page.Render(templ.ClearChildren(ctx), w)
	})
}

func showPlants(r *http.Request) (templ.Component, error) {
	state := plantRows.StateOf(r)
	return withChildren(gardenFrame("Plants"),
		withChildren(views.Object(Plants.With(state)), PlantList.Each("list", state)),
		withChildren(AddPlant.Form("/plants"), templ.Raw(`<input name="name"><input name="height"><button>Add</button>`)),
	), nil
}

func plantList(state table.ListState[string], page table.Page[Plant]) templ.Component {
	var html strings.Builder
	html.WriteString(`<div><a href="` + templ.EscapeString(byName(state)) + `">Sort by name</a>`)
	for _, row := range page.Rows {
		html.WriteString("<p>" + templ.EscapeString(plantRows.Title(row)) + "</p>")
	}
	if page.HasMore || page.Number*page.PerPage < page.Total {
		html.WriteString(`<a href="` + templ.EscapeString(afterPage(state, page.Number)) + `">Next</a>`)
	}
	return templ.Raw(html.String() + "</div>")
}

func withChildren(parent templ.Component, children ...templ.Component) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return parent.Render(templ.WithChildren(ctx, templ.Join(children...)), w)
	})
}

// This program has a live list at /plants with a search and a form, an export at /plants.csv, and an import at /plants/import. A real one
// ends with g.live.Serve(ctx, ":8080", g.handler), which also runs the jobs. The example sends a few requests instead.
func ExampleNewEngine() {
	folder, err := os.MkdirTemp("", "garden")
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = os.RemoveAll(folder) }()
	g, err := openGarden(context.Background(), filepath.Join(folder, "garden.db"), files.Dir(filepath.Join(folder, "files")))
	if err != nil {
		log.Fatal(err)
	}
	defer func() { _ = errors.Join(g.rt.Close(), g.db.Close()) }()

	for _, name := range []string{"  Rose ", "Rosé wine grape", "Fern"} {
		add := httptest.NewRequest("POST", "/plants", strings.NewReader(url.Values{"name": {name}, "height": {"1,200"}}.Encode()))
		add.Header.Set("Content-Type", "application/x-www-form-urlencoded")
		add.Header.Set("Origin", "http://example.com")
		g.handler.ServeHTTP(httptest.NewRecorder(), add)
	}
	export := httptest.NewRecorder()
	g.handler.ServeHTTP(export, httptest.NewRequest("GET", "/plants.csv?q=rose&sort=name", nil))
	file := strings.NewReplacer("\uFEFF", "", "\r", "").Replace(export.Body.String())
	fmt.Print(regexp.MustCompile(`row_\w+`).ReplaceAllString(file, "row_…")) // with these marks, an import updates the rows
	// Output:
	// Name,Height,Row mark
	// Rose,1200,row_…
	// Rosé wine grape,1200,row_…
}
