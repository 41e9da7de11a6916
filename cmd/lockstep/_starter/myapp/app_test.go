package main

import (
	"context"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"testing"

	"golang.org/x/crypto/bcrypt"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const password = "correct horse"

// site is the application on an empty database. Its visitors need no browser.
type site struct {
	*webtest.Site
	*app
}

func openSite(t *testing.T) site {
	hashCost = bcrypt.MinCost
	a := openApp(t.Context(), filepath.Join(t.TempDir(), "app.db"), [][]byte{[]byte(strings.Repeat("k", 32))})
	ctx, stop := context.WithCancel(context.Background())
	stopped := make(chan error)
	go func() { stopped <- a.rt.Run(ctx) }()
	t.Cleanup(func() {
		stop()
		want(t, "stop", <-stopped, nil)
		want(t, "close", a.close(), nil)
	})
	return site{webtest.Serve(t, a.live, a.routes()), a}
}

// user registers, and returns the user's browser.
func (s site) user(name string) *webtest.Visitor {
	browser := s.Visitor()
	page := browser.Get("/register")
	page.Form("main form").Fill("name", name).Fill("password", password).Submit()
	page.WaitText("h1", "Chat")
	return browser
}

// trySignIn returns the errors that another browser shows after signing in, or "".
func (s site) trySignIn(name, password string) string {
	form := s.Visitor().Get("/sign-in").Form("main form").Fill("name", name).Fill("password", password)
	if form.Submit().Next == "/" {
		return ""
	}
	return form.Errors()["password"] + form.Alert()
}

// get returns the response to a request, after redirects and without its body.
func (s site) get(t *testing.T, browser *webtest.Visitor, path string) *http.Response {
	t.Helper()
	response, err := browser.Client().Get(s.URL(path))
	if err != nil {
		t.Fatal(err)
	}
	_ = response.Body.Close()
	return response
}

func want[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}

func TestPostAppearsForOthersUnderItsAuthor(t *testing.T) {
	s := openSite(t)
	ada, ben := s.user("ada").Get("/"), s.user("ben").Get("/")
	forged := ada.Submit("main form", url.Values{"text": {"I am Ben"}, "author": {"ben"}})
	want(t, "the status of a post that names its author", forged.Status, http.StatusUnprocessableEntity)
	ada.Submit("main form", url.Values{"text": {"<Hello>"}})
	ben.WaitText("li", "ada <Hello>")
}

func TestNoteAppearsOnlyForItsOwner(t *testing.T) {
	s := openSite(t)
	ada, ben := s.user("ada"), s.user("ben")
	otherWindow := ada.Get("/notes")
	ada.Get("/notes").Form("main form").Fill("text", "Buy milk").Submit()
	otherWindow.WaitText("li", "Buy milk")
	want(t, "ben's notes", len(ben.Get("/notes").Find("li")), 0)
}

func TestBlankNoteIsRefused(t *testing.T) {
	form := openSite(t).user("ada").Get("/notes").Form("main form").Fill("text", " ")
	form.Submit()
	want(t, "error", form.Errors()["text"], "Enter 1 to 500 characters.")
}

func TestVisitorCannotReadOrWrite(t *testing.T) {
	s := openSite(t)
	want(t, "page", s.Visitor().Get("/notes").URL(), "/sign-in")
	for _, path := range []string{"/chat", "/notes"} {
		response, err := s.Visitor().Client().Post(s.URL(path), "application/json", strings.NewReader(`{"text": "Hello"}`))
		if err != nil {
			t.Fatal(err)
		}
		_ = response.Body.Close()
		want(t, path, response.StatusCode, http.StatusForbidden)
	}
}

func TestNameIsTakenInAnyCase(t *testing.T) {
	s := openSite(t)
	s.user("ada")
	form := s.Visitor().Get("/register").Form("main form").Fill("name", "Ada ").Fill("password", "another password")
	form.Submit()
	want(t, "error", form.Errors()["name"], "This name is taken.")
	want(t, "sign-in", s.trySignIn("ADA", password), "")
}

func TestGuessingIsLimited(t *testing.T) {
	s := openSite(t)
	s.user("ada")
	for range 10 {
		want(t, "guess", s.trySignIn("ada", "another password"), "The name or the password is wrong.")
	}
	want(t, "after ten guesses", s.trySignIn("ada", password), "Too many attempts. Try again in ten minutes.")
	_, err := s.db.Exec(`UPDATE attempts SET expires = expires - 601`)
	want(t, "update", err, nil)
	want(t, "ten minutes later", s.trySignIn("ada", password), "")
}

func TestSignOutEndsOpenPages(t *testing.T) {
	ada := openSite(t).user("ada")
	otherWindow := ada.Get("/notes")
	ada.Get("/").Form("header form").Submit()
	otherWindow.Wait("[data-ls-status=denied], [data-ls-status=gone]")
	want(t, "page", ada.Get("/notes").URL(), "/sign-in")
}

func TestSessionExpires(t *testing.T) {
	s := openSite(t)
	ada := s.user("ada")
	_, err := s.db.Exec(`UPDATE sessions SET expires = expires - 31*24*3600`)
	want(t, "update", err, nil)
	want(t, "page", ada.Get("/notes").URL(), "/sign-in")
}

func TestPolicyKeepsNotesFromOtherUsers(t *testing.T) {
	request := actors.Request{Type: Notes.Name(), Input: "ada"}
	want(t, "ada may", maySee(withUser(t.Context(), User{Name: "ada"}), request) == nil, true)
	want(t, "ben may", maySee(withUser(t.Context(), User{Name: "ben"}), request) == nil, false)
}

func TestOnlyAdminsGetTheDashboard(t *testing.T) {
	s := openSite(t)
	ada := s.user("ada")
	want(t, "at first", s.get(t, ada, "/ops/").StatusCode, http.StatusForbidden)
	want(t, "grant", s.setAdmin(t.Context(), "ada", true), nil)
	want(t, "after grant", s.get(t, ada, "/ops/").StatusCode, http.StatusOK)
	want(t, "revoke", s.setAdmin(t.Context(), "ada", false), nil)
	want(t, "after revoke", s.get(t, ada, "/ops/").StatusCode, http.StatusForbidden)
}
