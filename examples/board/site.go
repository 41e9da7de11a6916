package main

import (
	"cmp"
	"context"
	"crypto/rand"
	"embed"
	"net/http"
	"slices"
	"time"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"
	"github.com/go-chi/chi/v5/middleware"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/files"
)

//go:embed assets
var assets embed.FS

// site serves the pages and forms.
type site struct {
	rt   web.Runtime
	live *web.Live
}

// policy denies all that has no rule.
var policy = actors.Rules(slices.Concat(boardRules, listRules, userRules)...)

func runtimeConfig(pictures files.Store) runtime.Config {
	deleteFile := DeletePicture.By(func(ctx context.Context, call actors.EffectCall[actors.File]) (actors.None, error) {
		return actors.None{}, files.Delete(ctx, pictures, call.In)
	})
	return runtime.Config{Effects: []actors.Executor{deleteFile}, Policy: policy}
}

func newSite(rt web.Runtime, pictures files.Store, key []byte) (s *site, err error) {
	s = &site{rt: rt}
	s.live, err = web.New(rt, web.Config{
		Keys:      [][]byte{key},
		Identify:  identify,
		Language:  languageOf,
		Translate: translate,
		Location:  func(*http.Request) *time.Location { return time.Local }, // of due dates
		Files:     pictures,
		RenderError: func(w http.ResponseWriter, r *http.Request, e *web.Error) {
			s.live.Render(w, r, e.Status, errorPage(e.Text))
		},
	})
	return s, err
}

func (s *site) routes() http.Handler {
	live, r := s.live, chi.NewRouter()
	r.Use(middleware.SetHeader("Content-Security-Policy", "default-src 'self'; base-uri 'none'; form-action 'self'; frame-ancestors 'none'"))
	r.Use(sessions.LoadAndSave, chooseLanguage)
	live.Mount(r) // after the sessions, because the connections of open pages need to know the user, too
	r.NotFound(live.Page(func(*http.Request) (templ.Component, error) { return nil, actors.ErrNotFound }))
	r.Handle("/assets/*", http.FileServerFS(assets))
	r.Get("/sign-in", live.Page(web.Show(signInPage)))
	r.Post("/sign-in", web.HandleCommand(live, SignIn, s.signIn, web.Answer{Next: "/", Again: web.Show(signInPage)}))
	r.Post("/sign-out", web.HandleCommand(live, SignOut, s.signOut, web.Answer{Next: "/sign-in", Flash: "You have signed out."}))

	theBoard := web.ByPath(Boards, "board")
	theInbox := func(r *http.Request) (actors.Ref[Inbox], error) { return Inboxes.Ref(userOf(r.Context())), nil }
	ownPath := func(r *http.Request, _ any) string { return r.URL.EscapedPath() }
	stay := func(flash string) web.Answer { return web.Answer{Stay: true, Again: s.showBoard, Flash: flash} }
	users := r.With(requireUser)
	users.Get("/", live.Page(showHome))
	users.Post("/read", web.Action(live, MarkRead, theInbox, web.Answer{Stay: true}))
	users.Get("/boards/{board}", live.Page(s.showBoard))
	users.Post("/boards/{board}", web.Action(live, Create, theBoard, web.Answer{NextFor: ownPath, Again: showHome, Flash: "Board created."}))
	saved := stay("Card saved.")
	saved.Editable = []string{"id"} // a program replaces a whole card with it
	users.Post("/boards/{board}/save", web.Action(live, Save, theBoard, saved, setEditor))
	users.Post("/boards/{board}/cards/{card}/save", web.Action(live, Edit, theBoard, stay("Card saved."), setCardAndEditor))
	moved := stay("Card moved.")
	moved.Editable = []string{"id", "column", "position"} // assets/board.js sends them with an empty form
	users.Post("/boards/{board}/move", web.Action(live, Move, theBoard, moved))
	users.Post("/boards/{board}/delete", web.Action(live, Delete, theBoard, stay("Card deleted.")))
	users.Get("/boards/{board}/pictures/{digest}", live.File(s.findPicture))
	return r
}

func setEditor(r *http.Request, in *CardInput) error {
	in.Editor = userOf(r.Context())
	return nil
}

func setCardAndEditor(r *http.Request, edit *actors.Edit[CardInput]) error {
	if err := edit.Set("id", r.PathValue("card")); err != nil {
		return err
	}
	return edit.Set("editor", userOf(r.Context()))
}

// showHome chooses the id of the next board. It is part of the form's address, so a form that is sent twice creates one board.
func showHome(r *http.Request) (templ.Component, error) {
	return homePage(Boards.Ref(cmp.Or(r.PathValue("board"), rand.Text()))), nil
}

func (s *site) showBoard(r *http.Request) (templ.Component, error) {
	board, err := Boards.Ref(r.PathValue("board")).Snapshot(r.Context(), s.rt)
	return boardPage(Entry{r.PathValue("board"), board.Name}), err
}

// findPicture finds a picture among those of a board. Snapshot asks the policy.
func (s *site) findPicture(r *http.Request) (actors.File, error) {
	board, err := Boards.Ref(r.PathValue("board")).Snapshot(r.Context(), s.rt)
	for _, card := range board.Cards() {
		if card.Picture.Digest == r.PathValue("digest") {
			return card.Picture, nil
		}
	}
	return actors.File{}, err
}
