package neighbors

import (
	"context"
	"io"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/alexedwards/scs/v2"
	gingzip "github.com/gin-contrib/gzip"
	"github.com/gin-gonic/gin"
	chimiddleware "github.com/go-chi/chi/v5/middleware"
	"github.com/gorilla/csrf"
	gorilla "github.com/gorilla/handlers"
	"github.com/klauspost/compress/gzhttp"
	"github.com/labstack/echo/v4"
	echomiddleware "github.com/labstack/echo/v4/middleware"

	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func init() { gin.SetMode(gin.ReleaseMode) }

// wrapGin is the function wrap of the application in ../tasks.
func wrapGin(h http.Handler) gin.HandlerFunc {
	return func(c *gin.Context) {
		ctx := c.Request.Context()
		for key, value := range c.Keys {
			ctx = context.WithValue(ctx, key, value)
		}
		r := c.Request.WithContext(context.WithValue(ctx, userKey{}, ctx.Value("user")))
		r.Pattern = c.FullPath()
		for _, p := range c.Params {
			r.SetPathValue(p.Key, p.Value)
		}
		h.ServeHTTP(c.Writer, r)
	}
}

func onGin(middleware ...gin.HandlerFunc) stack {
	return func(h handlers) http.Handler {
		router := gin.New()
		router.Use(middleware...)
		router.Use(func(c *gin.Context) { c.Set("user", nameIn(c.Request)) })
		router.Any("/lockstep/*path", wrapGin(h.live))
		router.GET("/rooms/:room", wrapGin(h.page))
		router.GET("/streams/:room", wrapGin(h.stream))
		router.POST("/rooms/:room", wrapGin(h.action))
		return router
	}
}

func onEcho(middleware ...echo.MiddlewareFunc) stack {
	return func(h handlers) http.Handler {
		e := echo.New()
		e.Use(middleware...)
		e.Use(func(next echo.HandlerFunc) echo.HandlerFunc {
			return func(c echo.Context) error {
				c.Set("user", nameIn(c.Request()))
				return next(c)
			}
		})
		e.Any("/lockstep/*", wrapEcho(h.live))
		e.GET("/rooms/:room", wrapEcho(h.page))
		e.GET("/streams/:room", wrapEcho(h.stream))
		e.POST("/rooms/:room", wrapEcho(h.action))
		return e
	}
}

func onServeMux(h handlers) http.Handler {
	mux := http.NewServeMux()
	mux.Handle("/lockstep/", h.live)
	mux.Handle("GET /rooms/{room}", h.page)
	mux.Handle("GET /streams/{room}", h.stream)
	mux.Handle("POST /rooms/{room}", h.action)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		mux.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), userKey{}, nameIn(r))))
	})
}

// behind puts middleware around a stack. The first one is the outermost.
func behind(inner stack, middleware ...func(http.Handler) http.Handler) stack {
	return func(h handlers) http.Handler {
		handler := inner(h)
		for i := range middleware {
			handler = middleware[len(middleware)-1-i](handler)
		}
		return handler
	}
}

func sessions(next http.Handler) http.Handler {
	manager := scs.New()
	manager.IdleTimeout = time.Hour
	return manager.LoadAndSave(next)
}

func requestLog(next http.Handler) http.Handler { return gorilla.LoggingHandler(io.Discard, next) }
func klauspost(next http.Handler) http.Handler  { return gzhttp.GzipHandler(next) }

func nosurfOverHTTP(next http.Handler) http.Handler {
	handler := withNosurf(next)
	handler.SetIsTLSFunc(func(*http.Request) bool { return false })
	return handler
}

func gorillaOverHTTP(next http.Handler) http.Handler {
	protected := csrf.Protect([]byte(strings.Repeat("k", 32)), csrf.Secure(false), csrf.Path("/"))(next)
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { protected.ServeHTTP(w, csrf.PlaintextHTTPRequest(r)) })
}

var stacks = map[string]stack{
	"Gin":                    onGin(gin.LoggerWithWriter(io.Discard), gin.Recovery()),
	"Gin with gzip":          onGin(gingzip.Gzip(gingzip.DefaultCompression)),
	"Gin inside scs":         behind(onGin(), sessions),
	"Gin inside gzhttp":      behind(onGin(), klauspost),
	"Gin inside nosurf":      behind(onGin(), nosurfOverHTTP),
	"Echo":                   onEcho(echomiddleware.Recover()),
	"Echo with Gzip":         onEcho(echomiddleware.Gzip()),
	"Echo with late Gzip":    onEcho(echomiddleware.GzipWithConfig(echomiddleware.GzipConfig{MinLength: 2048})),
	"Echo with Gzip and scs": onEcho(echomiddleware.Gzip(), echo.WrapMiddleware(sessions)),
	"chi's Compress":         behind(onServeMux, chimiddleware.Compress(5), sessions),
	"gorilla's handlers":     behind(onServeMux, requestLog, gorilla.CompressHandler),
	"gzhttp":                 behind(onServeMux, klauspost),
	"scs":                    behind(onServeMux, sessions),
	"nosurf":                 behind(onServeMux, nosurfOverHTTP),
	"gorilla's csrf":         behind(onServeMux, exemptPolls, gorillaOverHTTP),
}

func TestSiteWorksBehindEachStack(t *testing.T) {
	for name, route := range stacks {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			s := openSite(t, route, showRoom)
			ada := s.user("ada").Get("/rooms/a%2C%20b")
			bob := s.user("bob").Get("/streams/a%2C%20b")
			if log := s.log.String(); strings.Contains(log, "polling") {
				t.Errorf("the sockets did not connect: %s", log)
			}
			eve := s.user("eve").Get("/rooms/a%2C%20b", webtest.LongPolling())

			form := ada.Form("form").Fill("topic", "x")
			if got, want := form.Errors()["topic"], "Enter at least three letters."; got != want {
				t.Errorf("while the user types, the error is %q, want %q", got, want)
			}
			form.Fill("topic", "tea").Attach("notes", webtest.File{Name: "menu.txt", Content: []byte("green")}).Press("Save")
			ada.WaitText("h1", "ada in a, b: tea with menu.txt")
			bob.WaitText("h1", "bob in a, b: tea with menu.txt")
			eve.WaitText("h1", "eve in a, b: tea with menu.txt")

			if status, _ := get(t, s.Visitor(), s.URL("/rooms/a")); status != http.StatusForbidden {
				t.Errorf("a stranger got the status %d, want 403", status)
			}
			status, script := get(t, s.user("ada"), s.URL(ada.Find("script")[0].Attr("src")))
			if status != http.StatusOK || !strings.Contains(script, "lockstep.v1") {
				t.Errorf("the client's script has the status %d and begins with %.20q", status, script)
			}
		})
	}
}

func get(t *testing.T, v *webtest.Visitor, address string) (status int, body string) {
	t.Helper()
	response, err := v.Client().Get(address)
	if err != nil {
		t.Fatal(err)
	}
	defer func() { _ = response.Body.Close() }()
	text, err := io.ReadAll(response.Body)
	if err != nil {
		t.Fatal(err)
	}
	return response.StatusCode, string(text)
}

func TestPagesWithoutTemplAreLive(t *testing.T) {
	for name, show := range map[string]web.PageFunc{"html/template": showTemplate, "gomponents": showNodes} {
		t.Run(name, func(t *testing.T) {
			s := openSite(t, onServeMux, show)
			watching := s.user("ada").Get("/rooms/lobby")
			page := s.user("bob").Load("/rooms/lobby")
			form := page.Form("form")
			form.Fill("topic", `"x`).Press("Save")
			if form.Errors()["topic"] == "" || form.Values().Get("topic") != `"x` {
				t.Errorf("the refused form has the errors %v and the values %v", form.Errors(), form.Values())
			}
			form.Fill("topic", "<b>tea</b>").Press("Save")
			page.WaitText("[data-ls-flash]", "Saved.")
			watching.WaitText("h1", "<b>tea</b>")
			watching.Equal()
		})
	}
}
