package web

import (
	"bufio"
	"bytes"
	"errors"
	"net"
	"net/http"
	"strconv"
	"strings"

	"github.com/a-h/templ"
	"github.com/go-chi/chi/v5"
	"github.com/go-chi/chi/v5/middleware"

	"github.com/lockstep-go/lockstep/internal/form"
	"github.com/lockstep-go/lockstep/internal/mistake"
	"github.com/lockstep-go/lockstep/internal/tempfiles"
	"github.com/lockstep-go/lockstep/internal/usererror"
	"github.com/lockstep-go/lockstep/internal/viewserver"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// PageFunc returns the component of a page. An error is answered with an error page.
type PageFunc func(*http.Request) (templ.Component, error)

// Show returns the PageFunc of a template that needs no arguments: live.Page(web.Show(home)). The template finds the user in its ctx.
func Show(template func() templ.Component) PageFunc {
	if template == nil {
		panic("web: Show needs a template")
	}
	return func(*http.Request) (templ.Component, error) { return template(), nil }
}

// Page returns a handler that serves a page, to GET and HEAD. It renders the page into memory first, so that an error is
// answered with an error page and its status: that of an *Error, 403 if a policy denies a read, 404 for an id that no actor
// can have or a row that a live query does not find, and 500 for other errors and panics, which are logged.
// Pages with live objects, forms or a views.Flash are never cached.
func (l *Live) Page(show PageFunc) http.HandlerFunc {
	if show == nil {
		panic("web: Page needs a function")
	}
	return l.handler(func(w http.ResponseWriter, r *http.Request) { l.show(w, r, show, http.StatusOK) })
}

// Render answers a request of an ordinary handler with a page, as Page does. The status can be another one than 200, for example that
// of a sign-in page after a wrong password.
func (l *Live) Render(w http.ResponseWriter, r *http.Request, status int, page templ.Component) {
	l.recoverPanics(func(w http.ResponseWriter, r *http.Request) {
		l.show(w, r, func(*http.Request) (templ.Component, error) { return page, nil }, status)
	})(w, r)
}

// handler adds to h what pages and actions have in common: a span, and a response if h panics.
func (l *Live) handler(h http.HandlerFunc) http.HandlerFunc {
	return l.traced(tempfiles.RemoveAfter(l.recoverPanics(h)).ServeHTTP)
}

// headerForm names a form in a lazy Object for which the client loads the page.
const headerForm = "Lockstep-Form"

// pageFor returns what components need to render the page of a request.
func (l *Live) pageFor(r *http.Request) viewserver.Page {
	mistake.ReportUnused(r.Context(), l.log)
	who := l.cfg.Identify(r)
	page := l.page(who)
	page.ID, page.Route = wire.NewPageID(), func() string { return routeOf(r) }
	page.Language, page.User, page.Address = l.language(r), form.UserTag(who.Principal), addressOf(r)
	page.Visitor = l.identities.seal(who)
	page.ManyReads, page.NeededForm = l.suggestPreload, r.Header.Get(headerForm)
	return page
}

// suggestPreload logs once for each route that its page reads many actors singly.
func (l *Live) suggestPreload(route, typ string) {
	if _, logged := l.slowRoutes.LoadOrStore(route, nil); !logged {
		l.log.Warn("a page waits for the database once for each of its many objects: put @views.Preload around their loop", "route", route, "type", typ)
	}
}

// show answers a request with a page.
func (l *Live) show(w http.ResponseWriter, r *http.Request, show PageFunc, status int) {
	page := l.pageFor(r)
	flash := &flashReader{live: l, w: w, r: r}
	page.Flash, page.TabFlashes = flash.take, flash.leaveToTabs
	body := templ.GetBuffer()
	defer templ.ReleaseBuffer(body)
	private, err := l.render(r, show, page, body)
	if err != nil {
		l.fail(w, r, err)
		return
	}
	l.writePage(w, r, status, flash.withNotice(body.Bytes()), private)
}

// render renders a page into body, and reports whether it is for one visitor only. If the form of an outcome is missing, it can be in a
// lazy Object. Only then does the page wait for those.
func (l *Live) render(r *http.Request, show PageFunc, page viewserver.Page, body *bytes.Buffer) (private bool, err error) {
	private, err = l.renderOnce(r, show, page, body)
	if o := page.Outcome; err == nil && o != nil && o.Form != "" &&
		bytes.Contains(body.Bytes(), []byte(" data-ls-lazy=")) && !bytes.Contains(body.Bytes(), []byte(` data-ls-form="`+o.Form+`"`)) {
		body.Reset()
		page.NeededForm = o.Form
		return l.renderOnce(r, show, page, body)
	}
	return private, err
}

func (l *Live) renderOnce(r *http.Request, show PageFunc, page viewserver.Page, body *bytes.Buffer) (private bool, err error) {
	page.Sealed = func() error { private = true; return nil }
	original := r
	r = r.WithContext(viewserver.Views.WithPage(r.Context(), page))
	defer tempfiles.RemoveFromCopy(r, original)
	component, err := show(r)
	if err == nil && component == nil {
		err = errors.New("the function of the page returned neither a component nor an error")
	}
	if err == nil {
		err = component.Render(r.Context(), body)
	}
	if err == nil && private {
		l.checkScript(r, body.Bytes())
	}
	return private, usererror.Checked(err)
}

func (l *Live) writePage(w http.ResponseWriter, r *http.Request, status int, html []byte, private bool) {
	h := w.Header()
	if private {
		l.forbidCaching(h, r)
	}
	h.Set("Content-Type", "text/html; charset=utf-8")
	h.Set("Content-Length", strconv.Itoa(len(html)))
	w.WriteHeader(status)
	if r.Method != http.MethodHead {
		w.Write(html)
	}
}

// forbidCaching keeps a response with a token, a form's key or a flash out of all caches. This includes the browser's own cache for back and forward:
// the form on such a page would have a key that was already used.
func (l *Live) forbidCaching(h http.Header, r *http.Request) {
	set := strings.Join(h.Values("Cache-Control"), ",")
	lower := strings.ToLower(set)
	if strings.Contains(lower, "no-store") {
		return
	}
	if strings.Contains(lower, "public") || strings.Contains(lower, "max-age") {
		l.log.Error("a page with live objects must not be cached: its Cache-Control was replaced", "route", routeOf(r), "was", set)
	}
	h.Set("Cache-Control", "private, no-store")
}

// Middleware prepares requests for templ components with live objects, for handlers that render pages without Page. Add it
// after the middleware that finds out who the visitor is. It keeps responses with live objects out of caches. This is
// impossible once a part of the response was written, and rendering a live object is an error then: render into a buffer,
// as Page does, or set Cache-Control: no-store first.
//
// On a chi router it also routes HEAD requests to the handlers for GET.
func (l *Live) Middleware(next http.Handler) http.Handler {
	h := http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Header.Get("Upgrade") != "" && strings.HasSuffix(r.URL.Path, "/socket") { // it keeps its context, and renders with another one
			next.ServeHTTP(w, r)
			return
		}
		out := &noStoreWriter{ResponseWriter: w, live: l, request: r, flash: flashReader{live: l, w: w, r: r}, body: noticeWriter{w: w}}
		page := l.pageFor(r)
		page.Sealed, page.Flash, page.TabFlashes = out.beforeToken, out.takeFlash, out.flash.leaveToTabs
		page.Route = func() string { return routeOf(r) }                // of the request below
		r = r.WithContext(viewserver.Views.WithPage(r.Context(), page)) // an http.ServeMux sets the pattern in this request
		defer tempfiles.Remove(r)
		next.ServeHTTP(out, r)
		out.body.end()
	})
	withHead := middleware.GetHead(h)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if chi.RouteContext(r.Context()) == nil {
			h(w, r)
			return
		}
		withHead.ServeHTTP(w, r)
	})
}

// noStoreWriter sets Cache-Control on a response that contains a token, and adds a notice that waits for a page.
type noStoreWriter struct {
	http.ResponseWriter
	live     *Live
	request  *http.Request
	flash    flashReader
	body     noticeWriter
	hasToken bool
	begun    bool // the header was written
}

// beforeToken is called before a token is rendered. Its error prevents that.
func (w *noStoreWriter) beforeToken() error {
	if w.begun && !strings.Contains(strings.ToLower(strings.Join(w.Header().Values("Cache-Control"), ",")), "no-store") {
		return errors.New("the response has begun, and caches may keep it: render the page into a buffer, or set Cache-Control: no-store first")
	}
	w.hasToken = true
	return nil
}

// takeFlash returns the flash message, unless it is too late to delete its cookie.
func (w *noStoreWriter) takeFlash() string {
	if w.begun {
		return ""
	}
	return w.flash.take()
}

func (w *noStoreWriter) WriteHeader(status int) { w.begin(status, nil) }

// begin writes the header. start is the beginning of the content, or nil.
func (w *noStoreWriter) begin(status int, start []byte) {
	if !w.begun && status >= 200 {
		w.begun = true
		w.body.begin(&w.flash, status, start)
		if w.hasToken {
			w.live.forbidCaching(w.Header(), w.request)
		}
	}
	w.ResponseWriter.WriteHeader(status)
}

func (w *noStoreWriter) Write(b []byte) (int, error) {
	if !w.begun {
		w.begin(http.StatusOK, b)
	}
	return w.body.Write(b)
}

// FlushError is called by http.ResponseController.
func (w *noStoreWriter) FlushError() error {
	if !w.begun {
		w.WriteHeader(http.StatusOK)
	}
	return http.NewResponseController(w.ResponseWriter).Flush()
}

// Flush implements http.Flusher.
func (w *noStoreWriter) Flush() { w.FlushError() }

// Hijack implements http.Hijacker, for handlers that upgrade the connection.
func (w *noStoreWriter) Hijack() (net.Conn, *bufio.ReadWriter, error) {
	return http.NewResponseController(w.ResponseWriter).Hijack()
}

// Unwrap is called by http.ResponseController.
func (w *noStoreWriter) Unwrap() http.ResponseWriter { return w.ResponseWriter }
