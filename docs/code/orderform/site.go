package orderform

import (
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/web"
)

func routes(live *web.Live) http.Handler {
	show := func(*http.Request) (templ.Component, error) { return orderPage(Order{Quantity: 1}, customers{}), nil }
	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/orders", live.Page(show))
	r.Post("/orders", web.WriteCommand(live, PlaceOrder, insertOrder, web.Answer{Stay: true, Again: show}))
	return r
}
