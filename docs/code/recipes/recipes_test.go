package recipes

import (
	"context"
	"database/sql"
	"errors"
	"io"
	"log/slog"
	"maps"
	"net/http"
	"path/filepath"
	"testing"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// cookieAccounts trusts a cookie with the user's name.
type cookieAccounts struct{}

func (cookieAccounts) Sessions(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if c, err := r.Cookie("user"); err == nil {
			r = r.WithContext(context.WithValue(r.Context(), userKey{}, c.Value))
		}
		next.ServeHTTP(w, r)
	})
}

func (cookieAccounts) SignIn(w http.ResponseWriter, name, password string) bool {
	if password == "right" {
		http.SetCookie(w, &http.Cookie{Name: "user", Value: name, Path: "/"})
	}
	return password == "right"
}

func must[T any](value T, err error) T {
	if err != nil {
		panic(err)
	}
	return value
}

func serve(t *testing.T) *webtest.Site {
	ctx, dir := t.Context(), t.TempDir()
	pool := must(sql.Open("sqlite", filepath.Join(dir, "recipes.db")+"?_pragma=busy_timeout(30000)"))
	t.Cleanup(func() { _ = pool.Close() })
	must(pool.ExecContext(ctx, schema))
	db := must(sqlite.New(ctx, pool, sqlite.Config{}))
	t.Cleanup(func() { _ = db.Close() })
	rt := must(runtime.Open(ctx, db, runtime.Config{
		InstallTriggers: true, Policy: policy, Logger: slog.New(slog.DiscardHandler),
	}))
	stopped := make(chan error)
	go func() { stopped <- rt.Run(ctx) }()
	t.Cleanup(func() {
		if err := errors.Join(<-stopped, rt.Close()); err != nil && !errors.Is(err, context.Canceled) {
			t.Error(err)
		}
	})
	live := must(newLive(rt, filepath.Join(dir, "uploads")))
	return webtest.Serve(t, live, (&site{db: pool, users: cookieAccounts{}}).routes(live))
}

const gif = "GIF89a\x01\x00\x01\x00\x00\x00\x00;"

func TestRecipeIsPublishedWithAndWithoutJavaScript(t *testing.T) {
	for _, open := range []func(*webtest.Visitor, string, ...webtest.Option) *webtest.Page{(*webtest.Visitor).Get, (*webtest.Visitor).Load} {
		site := serve(t)
		ada := site.Visitor()
		page := open(ada, "/sign-in")
		page.Form("form").Fill("name", "ada").Fill("password", "right").Submit()

		form := page.Form("form").Fill("title", "Pancakes").Fill("time", "1h 30min")
		form.Attach("photo", webtest.File{Name: "stack.gif", Content: []byte(gif)})
		form.Press("Publish")
		if got := form.Errors()["ingredients.0.grams"]; got != "Enter an amount." {
			t.Fatalf("error at the field: %q", got)
		}
		form.Press("Add an ingredient")
		form.Fill("ingredients.0.grams", "250").Fill("ingredients.1.grams", "5").Press("Publish")
		page.WaitText("h1", "Pancakes")
		if got := page.Flash(); got != "Your recipe is online." {
			t.Errorf("flash: %q", got)
		}

		for visitor, want := range map[*webtest.Visitor]bool{ada: true, site.Visitor(): false} {
			photo := must(visitor.Client().Get(site.URL("/recipes/1/photo")))
			if got := string(must(io.ReadAll(photo.Body))); (got == gif) != want {
				t.Errorf("photo: %d %q", photo.StatusCode, got)
			}
			_ = photo.Body.Close()
		}
		comment := page.Form("form")
		if comment.Press("Send"); comment.Errors()["text"] != "Enter a text." {
			t.Errorf("an empty comment: %v", comment.Errors())
		}
		comment.Fill("text", "Tasty").Press("Send")
		page.WaitText("#comments", "Tasty")

		page.Goto("/new")
		form = page.Form("form").Fill("title", "Pancakes").Fill("ingredients.0.grams", "1")
		if form.Press("Publish"); form.Errors()["title"] != "There is a recipe with this title." {
			t.Errorf("a second recipe with the title: %v", form.Errors())
		}
	}
}

func TestS32_RecipeIsEnteredInSteps(t *testing.T) {
	for _, open := range []func(*webtest.Visitor, string, ...webtest.Option) *webtest.Page{(*webtest.Visitor).Get, (*webtest.Visitor).Load} {
		site := serve(t)
		ada := site.Visitor()
		ada.Load("/sign-in").Form("form").Fill("name", "ada").Fill("password", "right").Submit()
		page := open(ada, "/guided")
		form := page.Form("form")
		press := func(button, step string, errors map[string]string) {
			t.Helper()
			form.Press(button)
			if got := form.Values(); !maps.Equal(form.Errors(), errors) || form.Alert() != "" {
				t.Fatalf("%s with %v shows %v %q, want %v", button, got, form.Errors(), form.Alert(), errors)
			}
			page.WaitText("[data-ls-step]:not([hidden]) > button:last-child", step)
		}
		press("Next", "Next", map[string]string{"title": "Enter a title."})
		form.Fill("title", "Soup").Attach("photo", webtest.File{Name: "pot.gif", Content: []byte(gif)})
		press("Next", "Publish", nil)
		form.Fill("ingredients.0.grams", "")
		press("Back", "Next", nil)
		press("Next", "Publish", nil)
		form.Fill("ingredients.0.grams", "5").Press("Publish")
		photo := must(ada.Client().Get(site.URL("/recipes/1/photo")))
		if got := string(must(io.ReadAll(photo.Body))); got != gif {
			t.Errorf("the photo of the first step: %d %q", photo.StatusCode, got)
		}
		_ = photo.Body.Close()

		page.Goto("/guided")
		form.Fill("title", "Soup")
		press("Next", "Next", map[string]string{"title": "There is a recipe with this title."})
	}
}

func TestFormAnswersWhileTheUserTypes(t *testing.T) {
	ada := serve(t).Visitor()
	ada.Header.Set("Accept-Language", "de-AT")
	page := ada.Get("/sign-in")
	page.Form("form").Fill("name", "ada").Fill("password", "right").Submit()
	form := page.Form("form").Fill("time", "").Fill("course", "dessert").Fill("wine", "Port")
	if want := map[string]string{"time": "Bitte füllen Sie „Kochzeit“ aus."}; !maps.Equal(form.Errors(), want) {
		t.Errorf("errors: %v, want %v", form.Errors(), want)
	}
}
