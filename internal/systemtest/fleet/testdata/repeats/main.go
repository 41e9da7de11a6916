// Command repeats takes notes with a file, by an Action and by a Write. It compiles with the last release and with this build, so that they
// can serve one database. Its argument is a folder for the database and the files. It prints its address, and ends with its input.
package main

import (
	"context"
	"database/sql"
	"fmt"
	"io"
	"log"
	"net"
	"net/http"
	"os"
	"path/filepath"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

type note struct {
	Text string      `json:"text"`
	File actors.File `json:"file"`
}

type desk struct{ Notes int }

var (
	desks    = actors.Define("desk", func() desk { return desk{} })
	addNote  = actors.Message[note, int](desks, "add")
	noteForm = views.DefineForm[note]("note")
)

func init() {
	addNote.Handle(func(d *desk, _ *actors.Turn[desk], _ note) (int, error) {
		d.Notes++
		return d.Notes, nil
	})
}

func insertNote(r *http.Request, tx *sql.Tx, in note) (count int, err error) {
	if _, err := tx.ExecContext(r.Context(), "CREATE TABLE IF NOT EXISTS notes (text TEXT)"); err != nil {
		return 0, err
	}
	err = tx.QueryRowContext(r.Context(), "INSERT INTO notes VALUES (?) RETURNING rowid", in.Text).Scan(&count)
	return count, err
}

func main() {
	if err := run(context.Background(), os.Args[1]); err != nil {
		log.Fatal(err)
	}
}

func run(ctx context.Context, folder string) error {
	db, err := sqlite.Open(ctx, filepath.Join(folder, "desk.db"))
	if err != nil {
		return err
	}
	rt, err := runtime.Open(ctx, db, runtime.Config{Types: []actors.AnyType{desks}, Policy: actors.InsecureAllowAll()})
	if err != nil {
		return err
	}
	live, err := web.New(rt, web.Config{
		Keys: [][]byte{[]byte("0123456789abcdef0123456789abcdef")}, Files: files.Dir(filepath.Join(folder, "files")), Build: "test",
		Identify: func(r *http.Request) web.Identity {
			return web.Identity{Principal: r.Header.Get("X-User"), Session: r.Header.Get("X-Session")}
		},
	})
	if err != nil {
		return err
	}
	theDesk := func(*http.Request) (actors.Ref[desk], error) { return desks.Ref("1"), nil }
	mux := http.NewServeMux()
	page := func(*http.Request) (templ.Component, error) {
		const fields = `<input name="text"><input type="file" name="file"><button formaction="/action">Send</button>`
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			return noteForm.Form("/write").Render(templ.WithChildren(ctx, templ.Raw(fields)), w)
		}), nil
	}
	mux.Handle("GET /", live.Page(page))
	mux.Handle("POST /action", web.Action(live, addNote, theDesk, web.Answer{Stay: true, Again: page}))
	mux.Handle("POST /write", web.Write(live, noteForm, insertNote, web.Answer{Stay: true, Again: page}))
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		return err
	}
	go func() { log.Fatal(http.Serve(listener, mux)) }()
	fmt.Println("http://" + listener.Addr().String())
	_, err = io.Copy(io.Discard, os.Stdin)
	return err
}
