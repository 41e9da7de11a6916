package recipes

import (
	"context"
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"
	"golang.org/x/text/language"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

// accounts is the application's own store of users and sessions.
type accounts interface {
	// Sessions is middleware that adds the visitor's name to the request's context under userKey.
	Sessions(next http.Handler) http.Handler
	// SignIn sets the cookie of a session, and reports whether the password is right.
	SignIn(w http.ResponseWriter, name, password string) bool
}

type userKey struct{}

func userOf(ctx context.Context) string {
	name, _ := ctx.Value(userKey{}).(string)
	return name
}

type site struct {
	db    *sql.DB
	users accounts
}

// Credentials are the input of the form SignIn.
type Credentials struct {
	Name     string `json:"name"`
	Password string `json:"password"`
}

// SignIn is a form that is neither a message nor a transaction.
var SignIn = views.DefineForm[Credentials]("sign_in")

func (s *site) signIn(w http.ResponseWriter, _ *http.Request, in Credentials) error {
	if !s.users.SignIn(w, in.Name, in.Password) {
		return actors.RejectField("password", "wrong", "The name or the password is wrong.")
	}
	return nil
}

var policy = actors.Rules(
	SignIn.Public(),
	web.Senders(AddRecipe, func(r *http.Request, _ Recipe) error { return isSignedIn(r.Context()) }),
	AddComment.Senders(func(ctx context.Context, _ string, _ Comment) error { return isSignedIn(ctx) }),
	Stored.Public(),
	Threads.Public(),
)

func isSignedIn(ctx context.Context) error { return actors.AllowIf(userOf(ctx) != "") }

var (
	supported = []language.Tag{language.English, language.German} // the first one is the default
	matcher   = language.NewMatcher(supported)
	catalog   = map[string]map[string]string{"de": {"Cooking time": "Kochzeit"}}
)

func languageOf(r *http.Request) string {
	_, i := language.MatchStrings(matcher, r.Header.Get("Accept-Language"))
	return supported[i].String()
}

func newLive(rt web.Runtime, uploads string) (*web.Live, error) {
	return web.New(rt, web.Config{
		Identify:  func(r *http.Request) web.Identity { return web.Identity{Principal: userOf(r.Context())} },
		Files:     files.Dir(uploads),
		Language:  languageOf,
		Translate: func(language, text string) string { return catalog[language][text] },
	})
}

func (s *site) routes(live *web.Live) chi.Router {
	r := chi.NewRouter()
	r.Use(s.users.Sessions)
	live.Mount(r)
	r.Get("/sign-in", live.Page(web.Show(signInPage)))
	r.Get("/new", live.Page(showNew))
	r.Get("/guided", live.Page(showGuided))
	r.Get("/recipes/{id}", live.Page(showRecipe))
	r.Get("/recipes/{id}/photo", live.File(s.findPhoto))
	r.Post("/recipes", web.Write(live, AddRecipe, insertRecipe, web.Answer{
		NextFrom: web.Result(recipeURL),
		Again:    showNew,
		Flash:    "Your recipe is online.",
		Check:    web.CheckWith(s.titleIsFree),
	}, setAuthor))
	r.Post("/recipes/{id}/comments", web.Action(live, AddComment, web.ByPath(Threads, "id"), web.Answer{Stay: true, Again: showRecipe}))
	r.Post("/sign-in", web.HandleCommand(live, SignIn, s.signIn, web.Answer{Next: "/new", Again: web.Show(signInPage)}))
	r.Post("/guided", web.Write(live, AddRecipe, insertRecipe, web.Answer{
		Next: "/new", Again: showGuided, Flash: "Your recipe is online.", Check: web.CheckWith(s.titleIsFree),
	}, setAuthor))
	return r
}

func recipeURL(_ *http.Request, id int64) string { return fmt.Sprint("/recipes/", id) }

func showNew(*http.Request) (templ.Component, error) {
	return newPage(Recipe{Time: 30 * time.Minute, Course: "main", Ingredients: make([]Ingredient, 1)}), nil
}

func showGuided(*http.Request) (templ.Component, error) {
	return guidedPage(Recipe{Ingredients: make([]Ingredient, 1)}), nil
}

func showRecipe(r *http.Request) (templ.Component, error) {
	return recipePage(chi.URLParam(r, "id")), nil
}

func (s *site) findPhoto(r *http.Request) (actors.File, error) {
	if userOf(r.Context()) == "" {
		return actors.File{}, actors.ErrUnauthorized
	}
	recipe, err := readRecipe(r.Context(), s.db, chi.URLParam(r, "id"))
	if errors.Is(err, sql.ErrNoRows) {
		return actors.File{}, actors.ErrNotFound
	}
	return recipe.Photo, err
}
