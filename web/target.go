package web

import (
	"fmt"
	"net/http"

	"github.com/lockstep-go/lockstep/actors"
)

// To returns the target of an [Action] that always sends to the same actor.
func To[S any](ref actors.Ref[S]) func(*http.Request) (actors.Ref[S], error) {
	return func(*http.Request) (actors.Ref[S], error) { return ref, nil }
}

// ByPath returns the target of an [Action] whose route has the id of the actor in a parameter:
//
//	r.Post("/boards/{board}/cards", web.Action(live, AddCard, web.ByPath(Boards, "board"), answer))
//
// The id is what r.PathValue returns. The visitor chooses it, so the rule of the message must check it. A parameter that is missing or empty
// is a mistake in the route: the answer is 500, and the log names it.
func ByPath[S any](t *actors.Type[S], parameter string) func(*http.Request) (actors.Ref[S], error) {
	return func(r *http.Request) (actors.Ref[S], error) {
		id := r.PathValue(parameter)
		if id == "" {
			return actors.Ref[S]{}, fmt.Errorf("web.ByPath: the path has no parameter %q: "+
				"correct the name, or with a router that is neither chi nor net/http, call r.SetPathValue", parameter)
		}
		return t.Ref(id), nil
	}
}
