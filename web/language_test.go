package web_test

import (
	"context"
	"fmt"
	"html"
	"io"
	"log/slog"
	"net/http"
	"net/url"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/views"
	"github.com/lockstep-go/lockstep/views/testdata/fixture"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// A kiosk has a component of each kind. Each shows "KIND LANGUAGE NUMBER" in an element whose class is its kind.
var (
	kiosks     = actors.Define("kiosk", func() Room { return Room{} })
	kioskSell  = actors.Message[int, int](kiosks, "sell")
	kioskSold  = actors.Shared(kiosks, "sold", func(r Room) int { return r.N })
	kioskSales = actors.Observable(kiosks, "sales", func(r Room) (all []int) {
		for n := range r.N {
			all = append(all, n+1)
		}
		return all
	})

	kioskShared = views.Component1("shared", kioskSold, spoken("p", "shared"))
	kioskOwn    = views.Component1("own", kioskSold, spoken("p", "own")).PerViewer()
	kioskList   = views.List("list", kioskSales, strconv.Itoa, agendaList, spoken("li", "item"))
	kioskByRole = views.Component1("by_role", kioskSold, spoken("p", "role")).By(func(ctx context.Context) string {
		return fixture.ViewerOf(ctx).Role
	})
	kioskByLanguage = views.Component1("by_language", kioskSold, spoken("p", "key")).By(views.Language)
	kioskEssay      = views.Component1("essay", kioskSold, func(n int) templ.Component {
		return markup("<div>", strings.Repeat("<i>long</i>", 100), spoken("p", "essay")(n), "</div>")
	})
	kioskOuter = views.Component1("outer", kioskSold, func(n int) templ.Component {
		return markup("<section>", n, objectWith(views.Object(kiosks.Ref("inner")), kioskShared), "</section>")
	}).PerViewer()
	kioskPeople = views.Presence("kiosk_people", func(people []views.Person) templ.Component { return spoken("p", "people")(len(people)) }).Shared()
	kioskTitle  = views.Keyed1("title", kioskSold, func(name string, n int) templ.Component {
		return markup("<title>(", n, ") ", escaped(name), "</title>")
	})

	spokenMu sync.Mutex
	spokenAs []string // the text of each render
)

func init() {
	kioskSell.Handle(func(r *Room, _ *actors.Turn[Room], n int) (int, error) {
		if n < 0 {
			return 0, actors.Reject("negative", "Enter a positive number.")
		}
		r.N += n
		return r.N, nil
	})
}

func spoken(tag, kind string) func(int) templ.Component {
	return func(n int) templ.Component {
		return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
			text := strings.TrimSpace(fmt.Sprint(views.Translate(ctx, kind), " ", views.Language(ctx), " ", n, " ", views.Group(ctx)))
			spokenMu.Lock()
			defer spokenMu.Unlock()
			spokenAs = append(spokenAs, text)
			_, err := fmt.Fprintf(w, `<%s class="%s">%s</%[1]s>`, tag, kind, html.EscapeString(text))
			return err
		})
	}
}

// takeSpoken returns the texts that were rendered since the last call, sorted.
func takeSpoken() []string {
	spokenMu.Lock()
	defer spokenMu.Unlock()
	all := slices.Sorted(slices.Values(spokenAs))
	spokenAs = nil
	return all
}

func objectWith(object templ.Component, parts ...any) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		return object.Render(templ.WithChildren(ctx, markup(parts...)), w)
	})
}

func kiosk(parts ...any) templ.Component { return objectWith(views.Object(kiosks.Ref("1")), parts...) }

func sellAt(t *testing.T, rt actors.Client, id string) {
	t.Helper()
	if _, err := kioskSell.Ask(t.Context(), rt, kiosks.Ref(id), 1); err != nil {
		t.Fatal(err)
	}
}

// withLanguages takes the language from a cookie or else, unchecked, from Accept-Language.
func withLanguages(c *web.Config) {
	c.Language = func(r *http.Request) string {
		if cookie, err := r.Cookie("language"); err == nil {
			return cookie.Value
		}
		return r.Header.Get("Accept-Language")
	}
	c.Translate = func(language, text string) string {
		return map[string]string{
			"de shared": "geteilt", "de Reload": `Neu "laden" </script> 100%`, "de Enter a positive number.": "Bitte positiv.", "nl Reload": "Herladen",
		}[language+" "+text]
	}
}

func TestS27_EachKindOfComponentKeepsTheLanguageOfItsPage(t *testing.T) {
	for name, options := range map[string][]webtest.Option{"socket": nil, "differences": {webtest.Differences()}, "polls": {webtest.LongPolling()}} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				rt := runtimetest.Open(t, kiosks, Rooms)
				live := newLive(t, rt.Runtime, withLanguages, func(c *web.Config) {
					c.TokenAge = time.Minute
					c.Person = func(context.Context) views.Person { return views.Person{ID: "ada"} }
				})
				page := kiosk(kioskShared, kioskOwn, kioskList, kioskByRole, kioskByLanguage, kioskEssay, kioskOuter)
				app := webtest.Serve(t, live, site(live, page, kioskPeople.At("kiosk")))
				sellAt(t, rt, "1")
				ada := visitor(app, header{"X-Role": "staff"})
				address, _ := url.Parse(app.URL("/"))
				choose := func(language string) {
					ada.Client().Jar.SetCookies(address, []*http.Cookie{{Name: "language", Value: language}})
				}
				tabs := map[string]*webtest.Page{}
				for _, language := range []string{"de", "pt-BR"} {
					choose(language)
					tabs[language] = ada.Get("/", options...)
				}
				choose("fr")
				for n := 2; n <= 5; n++ {
					sellAt(t, rt, "1")
					sellAt(t, rt, "inner")
					for language, p := range tabs {
						shared := map[string]string{"de": "geteilt", "pt-BR": "shared"}[language]
						for css, want := range map[string]string{
							".shared":          fmt.Sprint(shared, " ", language, " ", n),
							"section .shared":  fmt.Sprint(shared, " ", language, " ", n-1),
							".own":             fmt.Sprint("own ", language, " ", n),
							".role":            fmt.Sprint("role ", language, " ", n, " staff"),
							".key":             fmt.Sprint("key ", language, " ", n, " ", language),
							".essay":           fmt.Sprint("essay ", language, " ", n),
							".item:last-child": fmt.Sprint("item ", language, " ", n),
							".item":            fmt.Sprint("item ", language, " 1"),
							".people":          fmt.Sprint("people ", language, " 1"),
						} {
							p.WaitText(css, want)
						}
					}
					if n == 3 || n == 4 { // the pages reconnect with the other cookie, and get tokens in place of those that age
						time.Sleep(35 * time.Second)
						for _, p := range tabs {
							p.Cut()
						}
					}
				}
			})
		})
	}
}

func TestS27_SharedComponentsAreRenderedOnceForEachLanguage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt := runtimetest.Open(t, kiosks, Rooms)
		live := newLive(t, rt.Runtime, withLanguages)
		app := webtest.Serve(t, live, site(live, kiosk(kioskShared, kioskList, kioskByRole)))
		sellAt(t, rt, "1")
		var pages []*webtest.Page
		for i := range 12 {
			pages = append(pages, visitor(app, header{"Accept-Language": []string{"de", "en"}[i%2], "X-Role": []string{"guest", "staff"}[i/6]}).Get("/"))
		}
		for range 3 { // the first updates also render what the pages showed before
			takeSpoken()
			sellAt(t, rt, "1")
			time.Sleep(time.Second)
		}
		want := []string{"geteilt de 4", "item de 4", "item en 4", "role de 4 guest", "role de 4 staff", "role en 4 guest", "role en 4 staff", "shared en 4"}
		if got := takeSpoken(); !slices.Equal(got, want) {
			t.Errorf("a commit rendered %q, want %q", got, want)
		}
		for _, p := range pages {
			p.Equal()
		}
	})
}

// Frames name a target and not its language, so one connection cannot show an actor in two.
func TestS27_InsertedScopeDoesNotChangeTheLanguageOfThePage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt := runtimetest.Open(t, kiosks, Rooms)
		live := newLive(t, rt.Runtime, withLanguages)
		inserted := templ.ComponentFunc(func(_ context.Context, w io.Writer) error { // as htmx might do after a change of the cookie
			_, err := get(t, live.Page(func(*http.Request) (templ.Component, error) {
				return kiosk("<aside>", kioskShared, "</aside>"), nil
			}), "/", header{"Accept-Language": "fr"}).Body.WriteTo(w)
			return err
		})
		app := webtest.Serve(t, live, site(live, kiosk("<main>", kioskShared, "</main>"), inserted))
		sellAt(t, rt, "1")
		p := visitor(app, header{"Accept-Language": "de"}).Get("/")
		sellAt(t, rt, "1")
		time.Sleep(time.Second)
		if got := p.Text("body"); got != "geteilt de 2geteilt de 2" { // the second scope is taken from a fresh copy
			t.Errorf("the scopes show %q", got)
		}
	})
}

// languageRoutes answers with the language of a request, after the HTML of views.Script.
func languageRoutes(live *web.Live) http.Handler {
	return live.Middleware(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		_ = markup(views.Script(), "|", views.Language(r.Context())).Render(r.Context(), w) // the tests check the body
	}))
}

func languageIn(body string) string { return body[strings.LastIndex(body, "|")+1:] }

func TestS27_UncheckedHeadersGiveALimitedNumberOfLanguages(t *testing.T) {
	var log lockedBuffer
	h := languageRoutes(newLive(t, newFake(), withLanguages, func(c *web.Config) { c.Logger = slog.New(slog.NewTextHandler(&log, nil)) }))
	languageFor := func(accept string) string {
		return languageIn(get(t, h, "/", header{"Accept-Language": accept}).Body.String())
	}
	check := func(cases map[string]string) {
		t.Helper()
		for accept, want := range cases {
			if got := languageFor(accept); got != want {
				t.Errorf("the language for %.40q is %q, want %q", accept, got, want)
			}
		}
	}
	check(map[string]string{
		"pt-BR,pt;q=0.9": "pt-BR", "fil": "fil", "": "und", "*": "und", `"><script>`: "und", "de\x00!": "de", "de.x": "de",
		"de-" + strings.Repeat("x", 10000): "de",
	})
	seen := map[string]bool{}
	for i := range 500 {
		seen[languageFor(fmt.Sprint("de-x-", i))], seen[languageFor(fmt.Sprint("x", i))] = true, true
	}
	if len(seen) > 64+2 {
		t.Errorf("pages have %d languages", len(seen))
	}
	check(map[string]string{"pt-BR": "pt-BR", "fr": "fr", "FR-ca": "fr", "haw": "und"})
	if n := strings.Count(log.String(), "too many different tags"); n != 1 {
		t.Errorf("the log has %d warnings, want 1", n)
	}
}

func TestS27_FormIsAnsweredInTheLanguageOfItsPage(t *testing.T) {
	h := languageRoutes(newLive(t, newFake(), withLanguages))
	page := get(t, h, "/", header{"Accept-Language": "de"}).Body.String()
	signed := regexp.MustCompile(`data-ls-signed="([^"]+)"`).FindStringSubmatch(page)[1]
	for sent, want := range map[string]string{signed: "de", "": "fr", "de": "fr", "es" + signed[2:]: "fr"} {
		if got := languageIn(post(t, h, "/", "", header{"Accept-Language": "fr", "Lockstep-Language": sent}).Body.String()); got != want {
			t.Errorf("a POST with Lockstep-Language %q is answered in %q, want %q", sent, got, want)
		}
	}
	if got := languageIn(get(t, h, "/", header{"Accept-Language": "fr", "Lockstep-Language": signed}).Body.String()); got != "fr" {
		t.Errorf("a GET, whose answer a cache may keep, is answered in %q", got)
	}
}

func TestS28_ScriptPassesOnlyTranslationsThatExist(t *testing.T) {
	plain := get(t, languageRoutes(newLive(t, newFake())), "/", header{"Accept-Language": "de"}).Body.String()
	if !strings.Contains(plain, "/lockstep.js") || strings.Contains(plain, "lockstep-language") {
		t.Errorf("without languages, Script writes %s", plain)
	}
	h := languageRoutes(newLive(t, newFake(), withLanguages))
	if page := get(t, h, "/", header{"Accept-Language": "en"}).Body.String(); strings.Contains(page, "data-ls-texts") {
		t.Errorf("without translations, Script writes %s", page)
	}
	if page := get(t, h, "/", header{"Accept-Language": "de-AT"}).Body.String(); !strings.Contains(page, "Sie sind offline") {
		t.Errorf("with the library's German, Script writes %s", page)
	}
	if page := get(t, h, "/", header{"Accept-Language": "de"}).Body.String(); !strings.Contains(page, "100%") || strings.Contains(page, "Neu laden") {
		t.Errorf("with a German text of the application, Script writes %s", page)
	}
	if page := get(t, h, "/", header{"Accept-Language": "nl"}).Body.String(); !strings.Contains(page, "Herladen") || strings.Contains(page, "offline") {
		t.Errorf("with one translation, Script writes %s", page)
	}
}

func TestS28_TextsListsThoseOfServerAndClient(t *testing.T) {
	all := web.Texts()
	for _, text := range []string{"Connection lost. Reconnecting …", "Reload", "This page does not exist."} {
		if !slices.Contains(all, text) {
			t.Errorf("%q is not listed", text)
		}
	}
	if !slices.IsSorted(all) || len(slices.Compact(slices.Clone(all))) != len(all) {
		t.Errorf("the texts are not sorted, or are repeated: %q", all)
	}
}

func TestS28_ErrorPageNamesTheLanguageOfItsText(t *testing.T) {
	live := newLive(t, newFake(), withLanguages, func(c *web.Config) {
		c.Translate = func(language, _ string) string { return map[string]string{"de": "Zu 100% weg."}[language] }
	})
	h := live.Page(func(*http.Request) (templ.Component, error) { return nil, actors.ErrNotFound })
	for accept, want := range map[string][2]string{"de": {`lang="de"`, "Zu 100% weg."}, "fr": {`lang="en"`, "This page does not exist."}} {
		if page := get(t, h, "/", header{"Accept-Language": accept}).Body.String(); !strings.Contains(page, want[0]) || !strings.Contains(page, want[1]) {
			t.Errorf("the error page for %s lacks one of %q: %s", accept, want, page)
		}
	}
}
