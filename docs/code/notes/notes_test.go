package notes

import (
	"context"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// trustHeader takes the visitor's name from a header.
func trustHeader(next http.Handler) http.Handler {
	return http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		next.ServeHTTP(w, r.WithContext(context.WithValue(r.Context(), userKey{}, r.Header.Get("User"))))
	})
}

// withNotebook runs a test in a synctest bubble, with an empty database.
func withNotebook(t *testing.T, test func(t *testing.T, rt *runtimetest.Runtime, visitor func(name string) *webtest.Visitor)) {
	synctest.Test(t, func(t *testing.T) {
		rt := runtimetest.OpenConfig(t, runtime.Config{Policy: policy})
		live, err := web.New(rt, web.Config{Identify: func(r *http.Request) web.Identity { return web.Identity{Principal: userOf(r.Context())} }})
		if err != nil {
			t.Fatal(err)
		}
		site := webtest.Serve(t, live, routes(live, trustHeader))
		test(t, rt, func(name string) *webtest.Visitor {
			v := site.Visitor()
			v.Header.Set("User", name)
			return v
		})
	})
}

func TestDescriptionIsSavedWhileTheUserTypes(t *testing.T) {
	withNotebook(t, func(t *testing.T, rt *runtimetest.Runtime, visitor func(string) *webtest.Visitor) {
		form := visitor("ada").Get("/").Form("[action='/about']")
		form.Fill("title", "Plans").Fill("title", "Our plans")
		if got := runtimetest.Snapshot(t, rt, teamNotebook).About.Title; got != "Our plans" {
			t.Errorf("stored title: %q", got)
		}
		if got := form.Fill("title", " ").Errors()["title"]; got != "Enter a title." {
			t.Errorf("error at the field: %q", got)
		}

		withoutScript := visitor("bob").Load("/").Form("[action='/about']").Fill("purpose", "Lunch")
		if got := runtimetest.Snapshot(t, rt, teamNotebook).About.Purpose; got != "" {
			t.Errorf("a page without JavaScript has saved %q before its submit", got)
		}
		withoutScript.Press("Save")
		if got := runtimetest.Snapshot(t, rt, teamNotebook).About; got != (About{"Our plans", "Lunch"}) {
			t.Errorf("stored: %+v", got)
		}
	})
}

func TestDeletedNoteCanBeRestoredForAMinute(t *testing.T) {
	withNotebook(t, func(t *testing.T, rt *runtimetest.Runtime, visitor func(string) *webtest.Visitor) {
		page := visitor("ada").Get("/")
		page.Form("[action='/notes']").Fill("text", "Milk").Press("Add")
		page.Form("#notes form").Press("Delete")
		rt.Advance(t, 59*time.Second)
		page.Reload()
		page.Form("#notes form").Press("Undo")
		rt.Advance(t, time.Hour)
		page.WaitText("#notes p", "Milk")

		page.Form("#notes form").Press("Delete")
		late := visitor("bob").Load("/").Form("#notes form")
		rt.Advance(t, time.Minute)
		page.WaitNone("#notes li")
		if answer := late.Press("Undo"); !strings.Contains(answer.Text, "This note cannot be restored any more.") {
			t.Errorf("a late undo is answered with %d: %s", answer.Status, answer.Text)
		}
	})
}

func TestNotebookIsClearedAfterAQuestion(t *testing.T) {
	withNotebook(t, func(t *testing.T, _ *runtimetest.Runtime, visitor func(string) *webtest.Visitor) {
		page := visitor("ada").Get("/")
		page.Form("[data-ls-warns]").Fill("text", "Milk").Press("Add")
		page.Wait("#notes li")
		page.Form("[data-ls-confirm^='Delete all notes?']").Press("Delete all")
		page.WaitNone("#notes li")
	})
}

func TestNotificationReachesAllPagesOfOneUser(t *testing.T) {
	withNotebook(t, func(t *testing.T, rt *runtimetest.Runtime, visitor func(string) *webtest.Visitor) {
		ada, laptop, phone := visitor("ada").Get("/"), visitor("bob").Get("/"), visitor("bob").Get("/")
		leaveNote := func() {
			ada.Form("[action='/notes']").Fill("text", "Milk").Fill("for", "bob").Press("Add")
			rt.Drain(t)
		}
		leaveNote()
		laptop.WaitText("[role=log]", "ada has left you a note.")
		phone.WaitText("[role=log]", "ada has left you a note.")
		if got := ada.Text("[role=log]"); got != "" {
			t.Errorf("another user sees %q", got)
		}
		if _, err := Inboxes.Ref("bob").Snapshot(context.WithValue(t.Context(), userKey{}, "ada"), rt); err == nil {
			t.Error("another user can read the inbox")
		}

		outdated := visitor("bob").Load("/")
		leaveNote()
		outdated.Form("aside form").Press("Dismiss")
		phone.WaitNone("#notification-1")
		phone.Wait("#notification-2")
	})
}
