package imports

import (
	"net/http"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/web"
)

var contactImport = Imports.Ref("contacts")

func routes(live *web.Live) http.Handler {
	r := chi.NewRouter()
	live.Mount(r)
	stay := web.Answer{Stay: true, Again: web.Show(importPage)}
	r.Get("/import", live.Page(web.Show(importPage)))
	r.Post("/import/start", web.Action(live, Start, web.To(contactImport), stay))
	r.Post("/import/cancel", web.Action(live, Cancel, web.To(contactImport), stay))
	return r
}
