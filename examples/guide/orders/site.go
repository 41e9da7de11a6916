package orders

import (
	"database/sql"
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/web"
)

func routes(live *web.Live, db *sql.DB) http.Handler {
	show := func(*http.Request) (templ.Component, error) { return orderPage(Order{Quantity: 1}, customers{db}), nil }
	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/orders", live.Page(show))
	r.Post("/orders", web.WriteCommand(live, PlaceOrder, insertOrder, web.Answer{Stay: true, Again: show}))
	return r
}
