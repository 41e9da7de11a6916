// Command desk is a support desk whose pages follow plain SQL tables.
package main

import (
	"context"
	"database/sql"
	"embed"
	"flag"
	"log"
	"net/http"
	"slices"

	"github.com/alexedwards/scs/v2"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store"
	"github.com/lockstep-go/lockstep/web"
)

//go:embed desk.css
var files embed.FS

func main() {
	addr := flag.String("addr", "127.0.0.1:8080", "address to listen on")
	database := flag.String("db", "desk.db", "a SQLite file, or postgres://user@host/database")
	flag.Parse()
	ctx := runtime.ShutdownContext()
	st, err := openStore(ctx, *database)
	check(err)
	defer st.Close()
	db, err := openDatabase(ctx, *database)
	check(err)
	defer db.Close()
	check(seed(ctx, db, 10_000))
	d, err := newDesk(ctx, db, st)
	check(err)
	log.Print("open http://" + *addr)
	check(d.live.Serve(ctx, *addr, d.routes()))
}

// desk holds what the handlers share.
type desk struct {
	db       *sql.DB
	sessions *scs.SessionManager
	live     *web.Live
}

func newDesk(ctx context.Context, db *sql.DB, st store.Store) (*desk, error) {
	d := &desk{db: db, sessions: scs.New()}
	rt, err := runtime.Open(ctx, st, runtime.Config{
		Policy:          actors.Rules(slices.Concat(agentRules, d.listRules(), d.ticketRules())...),
		InstallTriggers: true, // they count the changes of the tables, whichever program makes them
	})
	if err != nil {
		return nil, err
	}
	d.live, err = web.New(rt, web.Config{Identify: d.identify, Person: d.person, RenderError: d.renderError, MaxBody: maxForm, Text: nameLimit})
	return d, err
}

func (d *desk) routes() http.Handler {
	r := chi.NewRouter()
	r.Use(http.NewCrossOriginProtection().Handler, acceptScripts, contentSecurityPolicy, d.sessions.LoadAndSave)
	d.live.Mount(r) // after the sessions, because the connections of open pages need to know the agent, too
	r.Handle("/desk.css", http.FileServerFS(files))
	r.Get("/sign-in", d.live.Page(web.Show(signInPage)))
	toResult := web.Answer{
		NextFrom: web.Result(func(_ *http.Request, next string) string { return next }),
		Editable: []string{"name"}, // scripts such as curl sign in without the form
	}
	r.With(d.revokePreviousAgent).Post("/session", web.Handle(d.live, ChangeAgent, d.changeAgent, toResult))
	r.Group(func(r chi.Router) {
		r.Use(d.requireAgent)
		r.Get("/", d.live.Page(d.showList))
		r.Get("/tickets/{id}", d.live.Page(d.showTicket))
		r.Post("/tickets/{id}/reply", web.Write(d.live, AddReply, d.insertReply, d.stayOnTicket("Reply sent.")))
		r.Post("/tickets/{id}/edit", web.WriteCommand(d.live, EditTicket, saveTicket, d.stayOnTicket("Ticket saved.")))
		r.Post("/tickets/{id}/take", web.Write(d.live, ChangeTicket, d.take, d.stayOnTicket("The ticket is yours.")))
		r.Post("/tickets/{id}/close", web.WriteCommand(d.live, ChangeTicket, setStatus("closed"), d.stayOnTicket("Ticket closed.")))
		r.Post("/tickets/{id}/reopen", web.WriteCommand(d.live, ChangeTicket, setStatus("open"), d.stayOnTicket("Ticket reopened.")))
	})
	return r
}

func contentSecurityPolicy(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self'; frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types lockstep")
		next.ServeHTTP(w, r)
	})
}

func (d *desk) renderError(w http.ResponseWriter, r *http.Request, e *web.Error) {
	d.live.Render(w, r, e.Status, errorPage(d.agent(r.Context()), e.Text))
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
