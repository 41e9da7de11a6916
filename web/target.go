package web

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"

	"github.com/go-chi/chi/v5"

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
// The id is the value of the parameter without its percent-encoding, which chi leaves in r.PathValue if the path has a character such as an
// escaped slash. So let the page and the fill functions call the target too, unless the application generates its ids.
//
// The visitor chooses the id, so the rule of the message must check it. A parameter that is missing or empty
// is a mistake in the route: the answer is 500, and the log names it.
func ByPath[S any](t *actors.Type[S], parameter string) func(*http.Request) (actors.Ref[S], error) {
	return func(r *http.Request) (actors.Ref[S], error) {
		id := r.PathValue(parameter)
		if id == "" {
			return actors.Ref[S]{}, fmt.Errorf("web.ByPath: the path has no parameter %q: "+
				"correct the name, or with a router that is neither chi nor net/http, call r.SetPathValue", parameter)
		}
		return t.Ref(unescaped(r, parameter, id)), nil
	}
}

// unescaped decodes the value of a parameter if chi has taken it from the escaped path, which it does if that is not the default encoding.
func unescaped(r *http.Request, parameter, value string) string {
	if !strings.Contains(r.URL.RawPath, value) || chi.URLParam(r, parameter) != value {
		return value
	}
	if decoded, err := url.PathUnescape(value); err == nil {
		return decoded
	}
	return value
}
