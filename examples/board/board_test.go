package main

import (
	"bytes"
	"image"
	"image/png"
	"io"
	"io/fs"
	"maps"
	"net/http"
	"net/url"
	"path/filepath"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/alexedwards/scs/v2/memstore"

	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web/files"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const (
	addForm  = "#edit- form"
	editForm = `[data-ls-item] [action$="/save"]` // of the first card
)

// app is the board with an empty database.
type app struct {
	*webtest.Site
	t        *testing.T
	pictures string
}

func openSite(t *testing.T, pictures string) *site {
	t.Helper()
	sessions.Store = memstore.NewWithCleanupInterval(0) // starts no goroutine, which would outlive a synctest bubble
	store := files.Dir(pictures)
	s, err := newSite(runtimetest.OpenConfig(t, runtimeConfig(store)), store, bytes.Repeat([]byte("k"), 32))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

// withApp runs a test in a synctest bubble, where waiting takes no time.
func withApp(t *testing.T, test func(a app)) {
	synctest.Test(t, func(t *testing.T) {
		pictures := t.TempDir()
		s := openSite(t, pictures)
		test(app{webtest.Serve(t, s.live, s.routes()), t, pictures})
	})
}

// user is a signed-in visitor with one page.
type user struct {
	*webtest.Page
	browser *webtest.Visitor
}

func (a app) signIn(name string) user {
	browser := a.Visitor()
	page := browser.Get("/sign-in")
	page.Form("main form").Fill("user", name).Fill("password", password).Submit()
	return user{page, browser}
}

// openBoard creates a board, and returns the pages on which both users have it open.
func (a app) openBoard() (ada, ben user) {
	ada, ben = a.signIn("ada"), a.signIn("ben")
	ada.Form("main form").Fill("name", "Kitchen").Submit()
	ben.WaitText(".boards a", "Kitchen")
	ben.Goto(ben.Find(".boards a")[0].Attr("href"))
	return ada, ben
}

// add adds a card and returns its id.
func (u user) add(title string) string {
	u.Form(addForm).Fill("title", title).Press("Save")
	handle := `[aria-label="Move: ` + title + `"]`
	u.Wait(handle)
	return u.Find(".card:has(" + handle + ")")[0].Attr("id")
}

// request sends a GET, or a POST if there is JSON, as any program can. It follows no redirect.
func (a app) request(v *webtest.Visitor, path, json string) (status int, body string) {
	a.t.Helper()
	client := *v.Client()
	client.CheckRedirect = func(*http.Request, []*http.Request) error { return http.ErrUseLastResponse }
	send := client.Get
	if json != "" {
		send = func(url string) (*http.Response, error) {
			return client.Post(url, "application/json", strings.NewReader(json))
		}
	}
	answer, err := send(a.URL(path))
	if err != nil {
		a.t.Fatal(err)
	}
	defer func() { _ = answer.Body.Close() }()
	content, err := io.ReadAll(answer.Body)
	if err != nil {
		a.t.Fatal(err)
	}
	return answer.StatusCode, string(content)
}

func (a app) wantStatus(v *webtest.Visitor, path, json string, want int) {
	a.t.Helper()
	if status, _ := a.request(v, path, json); status != want {
		a.t.Errorf("%s %s: status %d, want %d", path, json, status, want)
	}
}

func (a app) wantErrors(form *webtest.Form, want map[string]string) {
	a.t.Helper()
	if got := form.Errors(); !maps.Equal(got, want) {
		a.t.Errorf("errors %q, want %q", got, want)
	}
}

func picture(t *testing.T, width int) webtest.File {
	var content bytes.Buffer
	if err := png.Encode(&content, image.NewGray(image.Rect(0, 0, width, 1))); err != nil {
		t.Fatal(err)
	}
	return webtest.File{Name: "tiles.png", Content: content.Bytes()}
}

func TestCardIsCheckedWhileTypingAndShownToBothUsers(t *testing.T) {
	withApp(t, func(a app) {
		ada, ben := a.openBoard()
		ada.WaitText("[data-ls-flash]", "Board created.")
		form := ada.Form(addForm).Fill("title", "Ti").Fill("price", "-1")
		a.wantErrors(form, map[string]string{"title": "Enter at least 3 characters.", "price": "Enter a price from 0 to 1,000,000."})
		form.Fill("title", "Tiles <b>").Fill("price", "1,234.5").Fill("due", "2030-03-04T09:05").Fill("labels", "Design", "Urgent").Fill("column", "1")
		a.wantErrors(form, nil)
		form.Press("Save")
		ada.WaitText("[data-ls-flash]", "Card saved.")
		ben.WaitText(`[data-column="1"] .title`, "Tiles <b>")
		ben.WaitText(".card p", "Design Urgent Mar 4, 2030, 09:05 €1,234.50")

		ben.Wait(editForm)
		ben.Form(editForm).Fill("price", "").Fill("labels").Press("Save")
		ada.WaitText(`[data-column="1"] .card p`, "Mar 4, 2030, 09:05")
		ada.Equal()
	})
}

func TestMovePutsACardAtItsPosition(t *testing.T) {
	withApp(t, func(a app) {
		ada, ben := a.openBoard()
		one, _, three := ada.add("One"), ada.add("Two"), ada.add("Three")
		move := func(id, column, position string) {
			ada.Submit("#move", url.Values{"id": {id}, "column": {column}, "position": {position}})
		}
		move(three, "0", "1")
		ben.WaitText(".card:nth-child(2) .title", "Three")
		move(one, "2", "99")
		ben.WaitText(`[data-column="2"] .title`, "One")
		move(three, "3", "0")
		ada.WaitText("#move [role=alert]", "Choose one of the three columns.")
		move("none", "0", "0")
		ada.WaitText("#move [role=alert]", "This card has been deleted.")
		ben.Reload()
		ben.WaitText(".card:first-child .title", "Three")
	})
}

func TestOnlyAManagerCreatesBoardsAndDeletesCards(t *testing.T) {
	withApp(t, func(a app) {
		ada, ben := a.openBoard()
		id := ben.add("Tiles")
		ada.Wait(".delete")
		ben.Wait(editForm)
		ben.WaitNone(".delete")
		a.wantStatus(ben.browser, ben.URL()+"/delete", `{"id": "`+id+`"}`, http.StatusForbidden)
		a.wantStatus(ben.browser, "/boards/other", `{"name": "Other"}`, http.StatusForbidden)
		a.wantStatus(ada.browser, ada.URL(), `{"name": "Again"}`, http.StatusUnprocessableEntity)
		ada.Form(".delete").Press("Delete")
		ben.WaitNone(".card")
	})
}

func TestBoardThatDoesNotExistIs404AndGetsNoCards(t *testing.T) {
	withApp(t, func(a app) {
		ada := a.signIn("ada")
		a.wantStatus(ada.browser, "/boards/none/save", `{"title": "Tiles"}`, http.StatusNotFound)
		for _, path := range []string{"/boards/none", "/nothing"} {
			if status, page := a.request(ada.browser, path, ""); status != http.StatusNotFound || !strings.Contains(page, "Go to the boards") {
				a.t.Errorf("%s: status %d, want 404 in the layout:\n%s", path, status, page)
			}
		}
	})
}

func TestSigningOutEndsTheAccessOfOtherTabs(t *testing.T) {
	withApp(t, func(a app) {
		ada, ben := a.openBoard()
		board := ben.URL()
		tab := ben.browser.Get(board)
		ben.Form(".top form").Press("Sign out")
		ben.WaitText("[data-ls-flash]", "You have signed out.")
		tab.WaitNone("[data-ls-status=connected]")
		ada.add("Secret")
		time.Sleep(time.Minute)
		if strings.Contains(ben.browser.Received(), "Secret") {
			a.t.Error("a tab has received a card after signing out")
		}
		a.wantStatus(ben.browser, board, "", http.StatusSeeOther)
	})
}

func TestTitleCountsCardsOfOthersAndReminders(t *testing.T) {
	withApp(t, func(a app) {
		ada, ben := a.openBoard()
		in := func(d time.Duration) string { return time.Now().Add(d).Format("2006-01-02T15:04") }
		ada.Form(addForm).Fill("title", "Tiles").Fill("due", in(2*time.Minute)).Press("Save")
		ben.WaitText("title", "(1) Kitchen · Pinboard")
		ada.Wait(editForm)
		ada.Form(editForm).Fill("due", in(4*time.Minute)).Press("Save")
		time.Sleep(3 * time.Minute)
		if title := ada.Text("title"); title != "Kitchen · Pinboard" {
			a.t.Errorf("title %q before the due date", title)
		}
		time.Sleep(time.Minute)
		ada.WaitText("title", "(1) Kitchen · Pinboard")
		ben.Wait(".is-due")

		ben.Form(editForm).Fill("title", "Blue tiles").Press("Save") // does not remind again
		ada.WaitText(".card:has(.is-due) .title", "Blue tiles")
		ben.Goto("/")
		ben.WaitText("title", "(2) Boards · Pinboard")
		ben.WaitText("#inbox a", "Due now: Tiles Kitchen")
		ben.Form("#inbox form").Submit()
		ben.WaitText("title", "Boards · Pinboard")
	})
}

func TestEachUserReadsTheBoardAndItsErrorsInTheirLanguage(t *testing.T) {
	withApp(t, func(a app) {
		ada, ben := a.openBoard()
		ben.Goto(ben.Find("a[lang=de]")[0].Attr("href"))
		form := ben.Form(addForm).Fill("title", "Fl").Fill("price", "viel")
		a.wantErrors(form, map[string]string{"title": "Geben Sie mindestens 3 Zeichen ein.", "price": "„Preis“ muss eine Zahl sein, etwa 1234,56."})
		form.Fill("title", "Fliesen 100%").Fill("price", "1.234").Fill("labels", "Urgent").Press("Speichern")
		ben.WaitText("[data-ls-flash]", "Karte gespeichert.")
		ben.WaitText(".card p", "Dringend 1.234,00 €")
		ada.WaitText(".card p", "Urgent €1,234.00")
		ada.Goto("/?language=de-AT")
		ada.WaitText("#inbox a", "Neue Karte: Fliesen 100% Kitchen")

		guest := a.Visitor()
		guest.Header = http.Header{"Accept-Language": {"fr, de;q=0.8"}}
		guest.Get("/sign-in").WaitText("html[lang=de] h1", "Anmelden")
	})
}

func TestSignInCardsAndPicturesWorkWithoutJavaScript(t *testing.T) {
	withApp(t, func(a app) {
		browser := a.Visitor()
		page := browser.Load("/sign-in")
		signIn := page.Form("main form").Fill("user", "eve").Fill("password", "guess")
		signIn.Submit()
		a.wantErrors(signIn, map[string]string{"user": "Enter ada or ben.", "password": "This password is wrong."})
		signIn.Fill("user", " Ada").Fill("password", password).Submit()
		page.Form("main form").Fill("name", "K").Submit()
		a.wantErrors(page.Form("main form"), map[string]string{"name": "Enter at least 3 characters."})
		page.Form("main form").Fill("name", "Kitchen").Submit()

		tiles := picture(a.t, 1)
		page.Form(addForm).Fill("title", "Ti").Attach("picture", tiles).Press("Save")
		page.Form("dialog[open] form").Fill("title", "Tiles").Press("Save") // the picture is kept
		page.WaitText("[data-ls-flash]", "Card saved.")
		page.Form(editForm).Fill("column", "2").Press("Save")
		source := page.Find(`[data-column="2"] img`)[0].Attr("src")
		if _, content := a.request(browser, source, ""); content != string(tiles.Content) {
			a.t.Errorf("the picture is %q", content)
		}
		a.wantStatus(a.Visitor(), source, "", http.StatusSeeOther)
	})
}

func TestPicturesAreCheckedAndDeletedWithTheirCard(t *testing.T) {
	withApp(t, func(a app) {
		ada, _ := a.openBoard()
		wantFiles := func(want int) {
			a.t.Helper()
			time.Sleep(time.Minute)
			count := 0
			err := filepath.WalkDir(a.pictures, func(path string, entry fs.DirEntry, err error) error {
				if err == nil && !entry.IsDir() && !strings.Contains(path, "lockstep-unused") {
					count++
				}
				return err
			})
			if err != nil || count != want {
				a.t.Errorf("%d stored pictures, want %d (%v)", count, want, err)
			}
		}
		form := ada.Form(addForm).Fill("title", "Tiles").Attach("picture", webtest.File{Name: "tiles.png", Content: []byte("a text")})
		form.Press("Save")
		a.wantErrors(form, map[string]string{"picture": "This file seems to be of the type TXT. This type of file is not accepted. Accepted types: JPG, PNG, GIF, WEBP."})
		form.Attach("picture", picture(a.t, 1)).Press("Save")
		ada.Wait(editForm)
		ada.Form(editForm).Attach("picture", picture(a.t, 2)).Press("Save")
		wantFiles(1)
		ada.Form(".delete").Press("Delete")
		wantFiles(0)
	})
}
