package notes

import (
	"context"
	"net/http"
	"slices"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
)

// userKey is the key under which the application's middleware puts the visitor's name into the request's context.
type userKey struct{}

func userOf(ctx context.Context) string {
	name, _ := ctx.Value(userKey{}).(string)
	return name
}

var notebookRules = []actors.Rule{
	Notebooks.Readers(isSignedIn),
	Describe.Senders(bySignedIn[actors.Edit[About]]),
	Add.Senders(bySignedIn[NewNote]),
	Delete.Senders(bySignedIn[NoteID]),
	Restore.Senders(bySignedIn[NoteID]),
	Clear.Senders(isSignedIn),
}

func isSignedIn(ctx context.Context, _ string) error { return actors.AllowIf(userOf(ctx) != "") }

func bySignedIn[In any](ctx context.Context, id string, _ In) error { return isSignedIn(ctx, id) }

var policy = actors.Rules(slices.Concat(notebookRules, inboxRules)...)

var teamNotebook = Notebooks.Ref("team")

func routes(live *web.Live, sessions func(http.Handler) http.Handler) chi.Router {
	notebook, stay := web.To(teamNotebook), web.Answer{Stay: true, Again: showNotebook}
	r := chi.NewRouter()
	r.Use(sessions)
	live.Mount(r)
	r.Get("/", live.Page(showNotebook))
	r.Post("/about", web.Action(live, Describe, notebook, stay))
	r.Post("/notes", web.Action(live, Add, notebook, stay, setAuthor))
	r.Post("/notes/delete", web.Action(live, Delete, notebook, stay))
	r.Post("/notes/restore", web.Action(live, Restore, notebook, stay))
	r.Post("/notes/clear", web.Action(live, Clear, notebook, stay))
	r.Post("/inbox/dismiss", web.Action(live, Dismiss, ownInbox, stay))
	return r
}

func showNotebook(*http.Request) (templ.Component, error) { return notebookPage(teamNotebook), nil }

func ownInbox(r *http.Request) (actors.Ref[Inbox], error) {
	return Inboxes.Ref(userOf(r.Context())), nil
}

func setAuthor(r *http.Request, in *NewNote) error {
	in.Author = userOf(r.Context())
	return nil
}
