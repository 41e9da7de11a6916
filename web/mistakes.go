package web

import (
	"bytes"
	"net/http"

	"github.com/go-chi/chi/v5/middleware"

	"github.com/lockstep-go/lockstep/internal/mistake"
)

// reportMistake reports a mistake in the handler of a form, with the line that has made the handler.
func (p *post) reportMistake(text string, attrs ...any) {
	mistake.Report(p.r.Context(), p.live.log, p.newMistake(text, attrs...))
}

// logSuspicion logs what is either a mistake in the handler, or the result of a deleted record, a rightful denial or a partial form.
func (p *post) logSuspicion(text string, attrs ...any) {
	mistake.Log(p.r.Context(), p.live.log, p.newMistake(text, attrs...))
}

func (p *post) newMistake(text string, attrs ...any) mistake.Mistake {
	route := routeOf(p.r)
	return mistake.Mistake{Text: text, Subject: p.what + route, Attrs: append([]any{"handler", p.what, "route", route}, attrs...), Stack: p.madeAt}
}

// checkScript reports a whole page that has an Object and does not load the client.
func (l *Live) checkScript(r *http.Request, html []byte) {
	has := func(text string) bool { return bytes.Contains(html, []byte(text)) }
	if !has(l.static) && (has("<head>") || has("<head ")) && has(" data-ls-scope=") {
		mistake.Report(r.Context(), l.log, mistake.Mistake{
			Text: "a page shows an object, but gets no updates: add @views.Script() to its <head>", Attrs: []any{"route", routeOf(r)},
		})
	}
}

// checkMount returns a handler that reports if next lacks the route of the client's script. A missing call of Mount alone is no mistake,
// because a proxy may send those routes to another process.
func (l *Live) checkMount(next http.Handler) http.Handler {
	script := l.static + "/lockstep.js"
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path != script || r.Method != http.MethodGet {
			next.ServeHTTP(w, r)
			return
		}
		answer := middleware.NewWrapResponseWriter(w, r.ProtoMajor)
		next.ServeHTTP(answer, r)
		if mistake.IsNotMounted(answer.Status(), w.Header().Get("Content-Type")) {
			mistake.Report(r.Context(), l.log, mistake.Mistake{Text: mistake.NotMounted, Stack: l.madeAt, IsCertain: true})
		}
	})
}
