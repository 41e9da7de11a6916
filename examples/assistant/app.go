package main

import (
	"crypto/rand"
	"embed"
	"net/http"
	"slices"
	"strings"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"
	"github.com/gorilla/securecookie"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web"
)

//go:embed assistant.css icon.svg
var files embed.FS

// app holds what the handlers and the executor share. The runtime needs the executor, so connect sets all fields but the model afterwards.
type app struct {
	model   Model
	rt      *runtime.Runtime
	live    *web.Live
	cookies *securecookie.SecureCookie
}

func (a *app) runtimeConfig() runtime.Config {
	return runtime.Config{
		Effects:      []actors.Executor{Generate.By(a.generate)},
		Policy:       actors.Rules(slices.Concat(chatRules, userRules)...),
		QueueWorkers: map[string]int{"model": 100}, // the default is 16
		Retention:    map[string]runtime.Retention{"chat": {Messages: 24 * time.Hour, Actors: 90 * 24 * time.Hour}},
		// If a process is killed, another one begins its answers again when their leases have expired. The default is 30 s.
		Lease: 6 * time.Second,
		Renew: 2 * time.Second,
	}
}

func (a *app) connect(rt *runtime.Runtime, secret []byte) error {
	live, err := web.New(rt, web.Config{Keys: [][]byte{secret}, Identify: identify})
	if err != nil {
		return err
	}
	a.rt = rt
	a.live = live
	a.cookies = securecookie.New(secret, nil)
	return nil
}

func (a *app) routes() http.Handler {
	r := chi.NewRouter()
	r.Use(http.NewCrossOriginProtection().Handler, contentSecurityPolicy, a.loadUser)
	a.live.Mount(r) // after loadUser, because the connections of open pages need to know the user, too
	r.Handle("/assistant.css", http.FileServerFS(files))
	r.Handle("/icon.svg", http.FileServerFS(files))
	r.Handle("/", http.RedirectHandler("/chats/general", http.StatusSeeOther))
	r.Get("/new", newChat)
	r.Post("/sign-out", a.revokePreviousUser(a.signOut))
	r.Route("/chats/{id:[a-z0-9-]{1,40}}", func(r chi.Router) {
		stay := web.Answer{Stay: true, Again: a.showChat}
		enter := web.Answer{NextFor: func(r *http.Request, _ any) string { return pathOf(chi.URLParam(r, "id")) }, Again: showSignIn}
		r.With(requireUser).Get("/", a.live.Page(a.showChat))
		r.Post("/ask", web.Action(a.live, Ask, theChat, stay, a.fillQuestion))
		r.Post("/stop", web.Action(a.live, Stop, theChat, stay, fillStop))
		r.Get("/sign-in", a.live.Page(showSignIn))
		r.Post("/sign-in", a.revokePreviousUser(web.HandleCommand(a.live, SignIn, a.signIn, enter)))
	})
	return r
}

var theChat = web.ByPath(Chats, "id")

func pathOf(chat string) string { return "/chats/" + chat }

// newChat leads to an address that has not been used. The chat is stored with its first question.
func newChat(w http.ResponseWriter, r *http.Request) {
	http.Redirect(w, r, pathOf(strings.ToLower(rand.Text()[:10])), http.StatusSeeOther)
}

func (a *app) showChat(r *http.Request) (templ.Component, error) {
	chat, err := theChat(r)
	return chatPage(chat, a.model == standIn{}), err
}

func showSignIn(r *http.Request) (templ.Component, error) {
	return signInPage(chi.URLParam(r, "id")), nil
}

func requireUser(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if userOf(r.Context()) == "" {
			http.Redirect(w, r, pathOf(chi.URLParam(r, "id"))+"/sign-in", http.StatusSeeOther)
			return
		}
		next.ServeHTTP(w, r)
	})
}

// fillQuestion sets the fields that the tag form:"server" closes for visitors.
func (a *app) fillQuestion(r *http.Request, in *Question) error {
	in.Author = userOf(r.Context())
	in.Model = a.model.Name()
	return nil
}

func fillStop(r *http.Request, in *StopRequest) error {
	in.User = userOf(r.Context())
	return nil
}

// contentSecurityPolicy is a second barrier against scripts and images in answers.
func contentSecurityPolicy(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'")
		next.ServeHTTP(w, r)
	})
}
