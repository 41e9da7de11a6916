package main

import (
	"bytes"
	"encoding/json"
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/alexedwards/scs/v2/memstore"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const (
	writeForm   = `form[action="/write"]`
	removeForm  = `form[action="/remove"]`
	signOutForm = `form[action="/sign-out"]`
)

// openSite serves the application with an empty database. Call it in a synctest bubble, where waiting takes no time.
func openSite(t *testing.T) *webtest.Site {
	t.Helper()
	sessions.Store = memstore.NewWithCleanupInterval(0) // starts no goroutine, which would outlive the bubble
	rt := runtimetest.OpenConfig(t, runtime.Config{Policy: policy})
	live, err := web.New(rt, webConfig)
	if err != nil {
		t.Fatal(err)
	}
	return webtest.Serve(t, live, routes(live))
}

// openBoard signs a new visitor in and returns their browser and the open board.
func openBoard(site *webtest.Site, name string) (*webtest.Visitor, *webtest.Page) {
	browser := site.Visitor()
	page := browser.Get("/sign-in")
	page.Submit("form", url.Values{"name": {name}})
	return browser, page
}

// send sends a message without a form, as any visitor can, and returns the status of the answer.
func send(t *testing.T, browser *webtest.Visitor, address string, message Note) int {
	t.Helper()
	body, err := json.Marshal(message)
	if err != nil {
		t.Fatal(err)
	}
	answer, err := browser.Client().Post(address, "application/json", bytes.NewReader(body))
	if err != nil {
		t.Fatal(err)
	}
	answer.Body.Close()
	return answer.StatusCode
}

func TestOnlyTheAuthorCanRemoveANote(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		site := openSite(t)
		_, ada := openBoard(site, "ada")
		bobsBrowser, bob := openBoard(site, "bob")

		ada.Submit(writeForm, url.Values{"text": {"Lunch at noon?"}})
		bob.WaitText("li p", "Lunch at noon?") // without a reload
		ada.Wait(removeForm)
		if len(bob.Find(removeForm)) != 0 {
			t.Error("bob sees a button that removes ada's note")
		}

		id := ada.Find(removeForm + " [name=id]")[0].Attr("value")
		if status := send(t, bobsBrowser, site.URL("/remove"), Note{ID: id}); status != http.StatusUnprocessableEntity {
			t.Errorf("bob's request to remove ada's note has status %d, want 422", status)
		}
		bob.Reload()
		bob.WaitText("li p", "Lunch at noon?")

		ada.Submit(removeForm, nil)
		bob.WaitNone("li")
	})
}

func TestVisitorsCannotChooseTheAuthor(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		site := openSite(t)
		browser, bob := openBoard(site, "bob")
		if status := send(t, browser, site.URL("/write"), Note{Author: "ada", Text: "I owe bob a coffee."}); status != http.StatusUnprocessableEntity {
			t.Errorf("a note that names its author has status %d, want 422", status)
		}
		send(t, browser, site.URL("/write"), Note{Text: "Coffee?"})
		bob.WaitText("li footer span", "bob")
	})
}

func TestOpenPagesLoseTheirRightsAtSignOut(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		site := openSite(t)
		browser, first := openBoard(site, "ada")
		first.Submit(writeForm, url.Values{"text": {"Lunch at noon?"}})
		second := browser.Get("/")
		second.Wait(removeForm)

		first.Submit(signOutForm, nil)
		second.WaitNone("form")
		second.WaitText("li p", "Lunch at noon?")
		if status := send(t, browser, site.URL("/write"), Note{Text: "Still here"}); status != http.StatusForbidden {
			t.Errorf("writing after signing out has status %d, want 403", status)
		}
	})
}

func TestOpenPagesFollowAChangeOfTheUser(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		site := openSite(t)
		browser, first := openBoard(site, "ada")
		second := browser.Get("/sign-in")
		for i := range 20 {
			name := fmt.Sprint("user ", i)
			second.Submit("form", url.Values{"name": {name}})
			first.WaitText("header span", name)
			second.Goto("/sign-in")
			time.Sleep(time.Minute) // pages that lose many connections within seconds wait longer
		}
	})
}

func TestFormsShowWhyTheyWereRejected(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		site := openSite(t)
		page := site.Visitor().Get("/sign-in")
		if answer := page.Submit("form", url.Values{"name": {" "}}); answer.Status != http.StatusUnprocessableEntity {
			t.Errorf("signing in without a name has status %d, want 422", answer.Status)
		}
		page.WaitText("[data-ls-error=name]", "A name has 1 to 100 characters. Yours has 0.")

		page.Submit("form", url.Values{"name": {"ada"}})
		long := strings.Repeat("a", maxLetters+1)
		page.Submit(writeForm, url.Values{"text": {long}})
		page.WaitText("[role=alert]", "A note has 1 to 200 characters. Yours has 201.")
		if page.Text("textarea") != long {
			t.Error("the form lost the visitor's text")
		}
	})
}
