// Command myapp is a web application with live pages. With the argument "admin" it runs a command for operators.
package main

import (
	"cmp"
	"context"
	"embed"
	"errors"
	"log"
	"net/http"
	"os"
	"os/signal"
	"syscall"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"
	"github.com/go-chi/chi/v5/middleware"

	"github.com/lockstep-go/lockstep/runtime/admin"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/dashboard"
)

const appName = "myapp"

//go:embed assets
var assets embed.FS

func main() {
	ctx, _ := signal.NotifyContext(context.Background(), os.Interrupt, syscall.SIGTERM)
	_ = os.Mkdir("data", 0o700) // it may exist, and is not needed with DATABASE_URL and SECRET_KEYS
	a := openApp(ctx, cmp.Or(os.Getenv("DATABASE_URL"), "data/app.db"), loadKeys())
	args, code, err := os.Args[1:], 0, error(nil)
	switch {
	case len(args) == 0:
		addr := cmp.Or(os.Getenv("ADDR"), "127.0.0.1:8080")
		log.Print("starting on http://" + addr)
		err = a.live.Serve(ctx, addr, a.routes()) // when ctx ends, it finishes the requests that have begun
	case len(args) == 3 && args[0] == "admin" && (args[1] == "grant" || args[1] == "revoke"):
		err = a.setAdmin(ctx, args[2], args[1] == "grant")
	case len(args) > 1 && args[0] == "admin" && args[1] != "grant" && args[1] != "revoke":
		code = admin.Command(withUser(ctx, User{Admin: true}), a.rt, args[1:], os.Stdout, os.Stderr)
	default:
		err = errors.New("use no argument to serve, or: admin grant NAME | admin revoke NAME | admin help")
	}
	check(appName, errors.Join(err, a.close()))
	os.Exit(code)
}

func (a *app) routes() http.Handler {
	live, r := a.live, chi.NewRouter()
	r.Use(middleware.SetHeader("Content-Security-Policy", "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"))
	r.Use(middleware.SetHeader("X-Content-Type-Options", "nosniff"), a.loadUser)
	live.Mount(r) // after loadUser, because the connections of open pages have a user too
	r.Handle("/assets/*", http.FileServerFS(assets))
	r.Get("/healthz", func(w http.ResponseWriter, r *http.Request) {
		if !a.rt.Ready() || a.db.PingContext(r.Context()) != nil {
			w.WriteHeader(http.StatusServiceUnavailable)
		}
	})
	r.Get("/register", live.Page(show(registerPage)))
	r.Post("/register", web.Handle(live, Register, a.register, web.Answer{Next: "/", Again: show(registerPage)}))
	r.Get("/sign-in", live.Page(show(signInPage)))
	r.Post("/sign-in", web.Handle(live, SignIn, a.signIn, web.Answer{Next: "/", Again: show(signInPage)}))
	r.Post("/sign-out", web.Handle(live, SignOut, a.signOut, web.Answer{Next: "/sign-in", Flash: "You have signed out."}))

	users := r.With(requireUser)
	users.Get("/", live.Page(show(chatPage)))
	users.Post("/chat", web.Action(live, Say, theLobby, web.Answer{Stay: true, Again: show(chatPage)}, setAuthor))
	users.Get("/notes", live.Page(show(notesPage)))
	users.Post("/notes", web.Write(live, AddNote, insertNote, web.Answer{Stay: true, Again: show(notesPage)}))
	dashboard.Mount(users, "/ops", a.rt, live, dashboard.Name(appName))
	return r
}

// show returns the function of a page that needs nothing from the address.
func show(page func() templ.Component) web.PageFunc {
	return func(*http.Request) (templ.Component, error) { return page(), nil }
}
