// Package garden is a program on package table, with a history, files and imports. It compiles against release 0.7 and the current code.
package garden

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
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

const schema = `
	CREATE TABLE IF NOT EXISTS gardeners (id text PRIMARY KEY, name text NOT NULL);
	INSERT INTO gardeners VALUES ('ada', 'Ada') ON CONFLICT DO NOTHING;
	CREATE TABLE IF NOT EXISTS plants (
		id text PRIMARY KEY, created bigint NOT NULL, name text NOT NULL, height integer NOT NULL, photo text REFERENCES stored_files
	);
	CREATE INDEX IF NOT EXISTS plants_by_photo ON plants (photo);
	CREATE TABLE IF NOT EXISTS tasks (
		id text PRIMARY KEY, created bigint NOT NULL, plant_id text NOT NULL REFERENCES plants ON DELETE CASCADE,
		position integer NOT NULL, name text NOT NULL
	)`

// Plant is a row of the table plants.
type Plant struct {
	ID        string         `json:"id" db:"id" form:"server"`
	Name      string         `json:"name" db:"name" fieldtag:"title,line,sort,export"`
	Height    int64          `json:"height" db:"height" fieldtag:"export"`
	Photo     actors.File    `json:"photo" db:"photo"`
	PhotoEdit table.FileEdit `json:"photo_edit" db:"-"`
	Tasks     []Task         `json:"tasks" db:"-"`
}

// Task is a line of a plant.
type Task struct {
	ID   string `json:"id" db:"id"`
	Name string `json:"name" db:"name" fieldtag:"title,line"`
}

// The table plants, and the live queries of its history.
var (
	Plants = table.New[Plant](
		table.Scope[string]{Users: &table.Users{Of: ada, Table: "gardeners", Name: "name"}},
		table.Def{Name: "plants", Alias: "p", History: true, Lines: table.Lines{"tasks": table.NewLines[Task]("plant_id", table.Def{Name: "tasks", Alias: "t"})}})
	History = table.NewHistory("history", Plants)
	Deleted = table.NewDeleted("deleted", Plants)

	onePlant    = table.NewOne("plant", Plants)
	plantImport = table.NewImport("plants", "Plants", Plants, allow, table.MayUndo(allow))
	addPlant    = views.DefineForm[Plant]("add_plant")
)

func ada(context.Context) string          { return "ada" }
func allow(context.Context, string) error { return nil }

// Program has a form at /plants, the photo of a plant at /photos/ID, and an import at /plants/import. Each request is one of Ada.
type Program struct {
	DB      *sqldb.DB
	Runtime *runtime.Runtime
	Live    *web.Live
	Handler http.Handler
}

// Open takes the address of a database, and the folder of the files. The caller runs and closes the runtime, and closes the database.
func Open(ctx context.Context, address, folder string) (*Program, error) {
	db, err := sqldb.Open(ctx, address)
	if err != nil {
		return nil, err
	}
	if err := errors.Join(table.Prepare(ctx, db.DB, nil), table.CreateTables(ctx, db.DB)); err != nil {
		return nil, err
	}
	if _, err := db.ExecContext(ctx, schema); err != nil {
		return nil, err
	}
	engine, err := table.NewEngine(ctx, table.Config{
		DB: db.DB, Files: files.Dir(folder), Imports: []table.Import{plantImport}, UserID: ada,
		AsUser: func(ctx context.Context, _ string) (context.Context, error) { return ctx, nil },
		Frame:  func(string) templ.Component { return templ.ComponentFunc(frame) },
	})
	if err != nil {
		return nil, err
	}
	rt, err := runtime.Open(ctx, db.Store, runtime.Config{
		Types: append(engine.Types(), History, Deleted, onePlant), Jobs: engine.Jobs(), Policy: actors.InsecureAllowAll(), InstallTriggers: true,
	})
	if err != nil {
		return nil, err
	}
	engine.Attach(rt)
	live, err := web.New(rt, web.Config{
		Keys: [][]byte{[]byte("0123456789abcdef0123456789abcdef")}, Files: files.Dir(folder), Build: "test",
		Identify: func(r *http.Request) web.Identity { return web.Identity{Principal: ada(r.Context())} },
	})
	if err != nil {
		return nil, err
	}

	mux := http.NewServeMux()
	mux.Handle("/lockstep/", http.StripPrefix("/lockstep", live.Handler()))
	mux.Handle("GET /plants", live.Page(func(*http.Request) (templ.Component, error) { return templ.ComponentFunc(form), nil }))
	mux.Handle("POST /plants", web.WriteCommand(live, addPlant, insertPlant, web.Answer{Next: "/plants"}))
	mux.Handle("GET /photos/{id}", live.File(func(r *http.Request) (actors.File, error) {
		return onePlant.File(r.Context(), rt, Plants.RefOf(r, r.PathValue("id")), "photo")
	}))
	engine.MountImport(mux, live, "/plants", plantImport)
	return &Program{db, rt, live, engine.Middleware(mux)}, nil
}

func frame(ctx context.Context, w io.Writer) error {
	page := templ.Join(templ.Raw("<!DOCTYPE html><html><head>"), views.Script(), templ.Raw("</head><body>"), templ.GetChildren(ctx), templ.Raw("</body></html>"))
	return page.Render(templ.ClearChildren(ctx), w)
}

func form(ctx context.Context, w io.Writer) error {
	return addPlant.Form("/plants").Render(templ.WithChildren(ctx, templ.Raw(`<input name="name"><input type="file" name="photo">`)), w)
}

// insertPlant stores a plant and changes it, which makes a history. It also deletes the plant if that is a weed.
func insertPlant(r *http.Request, tx *sql.Tx, in Plant) error {
	ctx, rows := r.Context(), Plants.For(r)
	in.Tasks = []Task{{Name: "Water"}}
	id, err := rows.Insert(ctx, tx, in)
	if err != nil {
		return err
	}
	err = rows.Update(ctx, tx, id, func(row *Plant) error {
		row.Height, row.Tasks = 40, append(row.Tasks, Task{Name: "Cut"})
		return nil
	})
	if err == nil && strings.HasSuffix(in.Name, "weed") {
		_, err = rows.DeleteWithUndo(ctx, tx, []string{id})
	}
	return err
}

// Main is the program. Its arguments are the folder of the files, a dialect and a DSN. It prints its address, and ends with its input.
// After a line of input it prints "idle", and runs no more jobs.
func Main() {
	p, err := Open(context.Background(), os.Args[3], os.Args[1])
	check(err)
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	check(err)
	go func() { check(http.Serve(listener, p.Handler)) }()
	fmt.Println("http://" + listener.Addr().String())

	ctx, stop := context.WithCancel(context.Background())
	go func() {
		_, _ = fmt.Scanln() // the end of the input stops the jobs too
		stop()
	}()
	check(p.Runtime.Run(ctx))
	fmt.Println("idle")
	_, err = io.Copy(io.Discard, os.Stdin)
	check(err)
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
