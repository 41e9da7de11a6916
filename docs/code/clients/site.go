package clients

import (
	"context"
	"embed"
	"io/fs"
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/web"
)

//go:embed assets
var assets embed.FS

type (
	userKey struct{}
	roleKey struct{}
)

// userOf returns the name that the application's middleware has added to the context.
func userOf(ctx context.Context) string {
	name, _ := ctx.Value(userKey{}).(string)
	return name
}

// isManager reports whether that middleware has found the role "manager".
func isManager(ctx context.Context) bool { return ctx.Value(roleKey{}) == "manager" }

// routes serves the page of a client. The folder libraries has the npm package tom-select.
func routes(live *web.Live, libraries fs.FS) http.Handler {
	r := chi.NewRouter()
	live.Mount(r)
	r.Handle("/assets/*", http.FileServerFS(assets))
	r.Handle("/tom-select/*", http.FileServerFS(libraries))
	r.Get("/clients/{id}", live.Page(showClient))
	r.Post("/clients/{id}", web.WriteCommand(live, EditClient, saveClient, web.Answer{Stay: true, Again: showClient}, checkRights, setEditor))
	return r
}

func showClient(r *http.Request) (templ.Component, error) { return clientPage(r.PathValue("id")), nil }
