package office

import (
	"cmp"
	"embed"
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
)

// Done is the address of the page that follows a form outside of a dialog.
const Done = "/done"

//go:embed office.js office.css
var files embed.FS

// Routes returns the application's handler. A form's request is refused if it has the header Refuse.
func Routes(live *web.Live, rt actors.Client, layout Layout, sessions *Sessions) http.Handler {
	show := func(r *http.Request) (templ.Component, error) {
		address := r.URL
		if r.Method == http.MethodPost {
			address = web.PageURL(r)
		}
		o, err := Main.Snapshot(r.Context(), rt)
		return page(address, sessions.Identify(r).Principal, o), err
	}
	fill := func(r *http.Request, in *Entries) error {
		if r.Header.Get("Refuse") != "" {
			return actors.Reject("closed", "The office is closed.")
		}
		in.Record = cmp.Or(chi.URLParam(r, "record"), in.ID, in.Client)
		in.User = sessions.Identify(r).Principal
		return nil
	}
	fillEdit := func(r *http.Request, edit *actors.Edit[Entries]) error {
		in := edit.Value()
		return cmp.Or(fill(r, &in), edit.Set("record", in.Record), edit.Set("user", in.User))
	}

	r := chi.NewRouter()
	r.Use(sessions.require, live.Middleware)
	live.Mount(r)
	r.Handle("/files/*", http.StripPrefix("/files/", http.FileServerFS(files)))
	r.Get("/{page}", live.Page(show))
	r.Post(signInPath, sessions.signIn)
	for _, k := range Kinds {
		answer := web.Answer{Stay: true, Again: show}
		if k == Publish || k == Order && layout.OrderLeaves {
			answer = web.Answer{Next: Done, Again: show}
		}
		if k == Order && layout.OrderLeaves && layout.HasModal {
			answer.NextFor = func(r *http.Request, _ any) string {
				return recordAddress(cmp.Or(chi.URLParam(r, "record"), r.FormValue(string(ByID)), r.FormValue(string(ByClient))))
			}
		}
		var handler http.HandlerFunc
		if layout.IsEdit(k) {
			handler = web.Action(live, editMessages[k], web.To(Main), answer, fillEdit)
		} else {
			handler = web.Action(live, plainMessages[k], web.To(Main), answer, fill)
		}
		r.Post("/forms/"+string(k), handler)
		r.Post("/forms/"+string(k)+"/{record}", handler)
	}
	return r
}
