// Command notes is a shared board of notes with sign-in.
package main

import (
	"log"
	"net/http"
	"slices"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web"
)

func main() {
	ctx := runtime.ShutdownContext() // ends the program properly after Ctrl+C
	db, err := sqlite.Open(ctx, "notes.db")
	check(err)
	rt, err := runtime.Open(ctx, db, runtime.Config{Policy: policy})
	check(err)
	live, err := web.New(rt, webConfig)
	check(err)
	log.Print("open http://127.0.0.1:8080 in a normal and in a private window, and sign in with two names")
	check(live.Serve(ctx, "127.0.0.1:8080", routes(live)))
}

// policy denies all that has no rule.
var policy = actors.Rules(slices.Concat(boardRules, userRules)...)

// webConfig accepts only small forms. Text replaces a message of the library, here to name the limit.
var webConfig = web.Config{Identify: identify, MaxBody: 64 << 10, Text: func(_ *http.Request, e *web.Error) string {
	if e.Code == web.CodeTooLarge {
		return "A form has at most 64 KiB."
	}
	return e.Text
}}

func routes(live *web.Live) http.Handler {
	r := chi.NewRouter()
	r.Use(http.NewCrossOriginProtection().Handler) // other websites cannot sign a visitor in or out
	r.Use(sessions.LoadAndSave)
	live.Mount(r) // after the sessions, because the connections of open pages need to know the user, too
	showBoard, showSignIn := web.Show(boardPage), web.Show(signInPage)
	r.Get("/", live.Page(showBoard))
	r.Post("/write", web.Action(live, Write, web.To(board), web.Answer{Stay: true, Again: showBoard}, setAuthor))
	r.Post("/remove", web.Action(live, Remove, web.To(board), web.Answer{Stay: true, Again: showBoard}, setAuthor))
	r.Get("/sign-in", live.Page(showSignIn))
	r.Post("/sign-in", revokePreviousUser(live, web.HandleCommand(live, SignIn, signIn, web.Answer{Next: "/", Again: showSignIn})))
	r.Post("/sign-out", revokePreviousUser(live, signOut(live)))
	return r
}

func check(err error) {
	if err != nil {
		log.Fatal(err)
	}
}
