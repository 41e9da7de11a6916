package members

import (
	"net/http"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/web"
)

const schema = `CREATE TABLE members (
	email TEXT PRIMARY KEY,
	confirmed BOOLEAN NOT NULL DEFAULT FALSE,
	joined_at TEXT NOT NULL DEFAULT CURRENT_TIMESTAMP
)`

// Application is the input of a form.
type Application struct {
	Email string `json:"email"`
}

// Join is the form with which a visitor becomes a member.
var Join = views.DefineForm[Application]("join")

func (a *app) routes(live *web.Live) http.Handler {
	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/join", live.Page(web.Show(joinPage)))
	r.Post("/join", web.WriteCommand(live, Join, a.join, web.Answer{Stay: true, Again: web.Show(joinPage)}))
	return r
}
