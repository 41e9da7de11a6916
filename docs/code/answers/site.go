package answers

import (
	"net/http"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web"
)

var policy = actors.Rules(Chats.Public(), Ask.Public(), Stop.Public())

var theChat = web.ByPath(Chats, "id")

func routes(live *web.Live) http.Handler {
	r := chi.NewRouter()
	live.Mount(r)
	r.Get("/chats/{id}", live.Page(showChat))
	stay := web.Answer{Stay: true, Again: showChat}
	r.Post("/chats/{id}/ask", web.Action(live, Ask, theChat, stay))
	r.Post("/chats/{id}/stop", web.Action(live, Stop, theChat, stay))
	return r
}

func showChat(r *http.Request) (templ.Component, error) {
	chat, err := theChat(r)
	return chatPage(chat), err
}
