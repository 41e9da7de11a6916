package mistake_test

import (
	"fmt"
	"net/http"
	"strings"
	"testing"

	"github.com/go-chi/chi/v5"

	"github.com/lockstep-go/lockstep/internal/mistake"
)

// routers returns routers with the page /rooms/{id}, and with routes for POST that answer with 404 themselves.
func routers() map[string]http.Handler {
	page := func(http.ResponseWriter, *http.Request) {}
	r := chi.NewRouter()
	r.Get("/rooms/{id}", page)
	r.Post("/deleted", http.NotFound)
	r.Route("/teams/{team}", func(r chi.Router) {
		r.Use(func(http.Handler) http.Handler { return http.NotFoundHandler() })
		r.Post("/rename", page)
	})
	mux := http.NewServeMux()
	mux.HandleFunc("GET /rooms/{id}", page)
	mux.HandleFunc("GET /reset/{token}/", page)
	mux.HandleFunc("/deleted", http.NotFound)
	mux.HandleFunc("POST /teams/{team}/rename", http.NotFound)
	return map[string]http.Handler{"chi": r, "ServeMux": mux, "wrapped": http.MaxBytesHandler(r, 1<<20)}
}

func post(url string, header http.Header) {
	r := must(http.NewRequest(http.MethodPost, url, nil))
	r.Header = header
	_ = must(http.DefaultClient.Do(r)).Body.Close()
}

func fromClient(page string) http.Header {
	return http.Header{"Lockstep-Action": {"1"}, "Lockstep-Page": {page}}
}

func TestFormWithoutARouteIsLoggedOnceWithItsPage(t *testing.T) {
	withoutScript := http.Header{"Sec-Fetch-Mode": {"navigate"}, "Sec-Fetch-Site": {"same-origin"}, "Referer": {"http://localhost/rooms/secret"}}
	for _, c := range []struct {
		router, action string
		header         http.Header
		want           string
	}{
		{"chi", "/topic/secret?secret", fromClient("/rooms/secret?secret"), `" page=/rooms/{id}`},
		{"chi", "/rooms/secret", withoutScript, `" page=/rooms/{id}`},
		{"ServeMux", "/topic/secret", withoutScript, `" page="GET /rooms/{id}"`},
		{"ServeMux", "/rooms/secret", fromClient("/reset/secret"), `" page="GET /reset/{token}/"`},
		{"wrapped", "/rooms/secret", fromClient("/rooms/secret"), `"`},
	} {
		p := open(t)
		url := p.serve(t, routers()[c.router])
		post(url+c.action, c.header)
		post(url+c.action, c.header)
		if log := p.log(); !strings.HasSuffix(log, mistake.NoRoute+c.want+"\n") || strings.Count(log, "\n") != 1 || strings.Contains(log, "secret") {
			t.Errorf("%s, %s: want one line that ends with %s, got:\n%s", c.router, c.action, c.want, log)
		}
	}
}

func TestOtherAnswersWith404AreNoMistake(t *testing.T) {
	for name, router := range routers() {
		p := open(t)
		url := p.serve(t, router)
		post(url+"/deleted", fromClient("/rooms/a"))
		post(url+"/teams/a/rename", fromClient("/rooms/a"))
		post(url+"/unknown", http.Header{})
		post(url+"/rooms/a", http.Header{"Sec-Fetch-Mode": {"navigate"}, "Sec-Fetch-Site": {"cross-site"}})
		if log := p.log(); log != "" {
			t.Errorf("%s: the log has:\n%s", name, log)
		}
	}
}

func TestMadeUpAddressesDoNotFillTheLog(t *testing.T) {
	p := open(t)
	url := p.serve(t, routers()["chi"])
	for i := range 10 {
		post(fmt.Sprint(url, "/unknown/", i), fromClient(fmt.Sprint("/rooms/", i)))
		post(fmt.Sprint(url, "/unknown/", i), fromClient(fmt.Sprint("/unknown/", i)))
	}
	if log := p.log(); strings.Count(log, "\n") != 2 {
		t.Errorf("want a line for the route of the page, and one for all other pages, got:\n%s", log)
	}
}
