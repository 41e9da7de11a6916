package submits_test

import (
	"context"
	"fmt"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests an Answer.Next that is the open page (S19).

// openKeySite opens a page whose form #name leads to an address. The first rendering after a submit has the key #key, far down in that form.
// #count has the number of submits. The function returns how often the page was rendered since its last call.
func openKeySite(t *testing.T, p fixture.Window, root, to string) (*fixture.Site, func() int) {
	var s *fixture.Site
	shown, renderings := 0, 0
	key := func(context.Context) templ.Component {
		notes, html := len(s.Desk("a").Notes), `<div>`+strings.Repeat("<br>", 100)
		s.Set(func() {
			if renderings++; notes > shown {
				shown, html = notes, html+fmt.Sprintf(`<b id="key">key %d</b>`, notes)
			}
		})
		return templ.Raw(html + `</div>`)
	}
	count := func(context.Context) templ.Component {
		return fixture.Parts(`<p id="count">`, len(s.Desk("a").Notes), `</p>`)
	}
	form := views.Form(fixture.AddNote, "/echo?to="+strings.ReplaceAll(to, "#", "%23"))
	s = fixture.NewSite(t, `<div `, root, `>`, count, fixture.Within(views.Object(fixture.Desks.Ref("a")),
		pressForm("comment", fixture.NoteFields("comment")), fixture.Within(form, fixture.NoteFields("name"), key)), `</div>`)
	p.Goto(s.URL + "/plain")
	s.Open(p)
	take := func() (count int) {
		s.Set(func() { count, renderings = renderings, 0 })
		return count
	}
	take()
	return s, take
}

var roots = map[string]string{"load": "", "visit of the own path": "data-ls-visit", "visit": `data-ls-visit="/"`}

func TestS19_NextThatIsTheOpenPageIsFetchedOnceAndShown(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		for name, root := range roots {
			for _, to := range []string{"/", "/#key"} {
				t.Run(name+" "+to, func(t *testing.T) {
					_, renderings := openKeySite(t, p, root, to)
					p.Eval(`window.isSameDocument = true`, nil)
					p.Type("#comment", "unsent")
					p.Type("#name", "CI\r")
					p.WaitFor(`document.querySelector("[data-ls-flash]")?.textContent === "Added CI" && ` + noFormIsBusy)
					fixture.WantJS(t, p, `[count.textContent, window.key?.textContent, comment.value, document.querySelector("#name").value, !!window.isSameDocument]`,
						fmt.Sprint("1,key 1,unsent,,", root != ""))
					if got := renderings(); got != 1 {
						t.Errorf("the page was fetched %d times, want once", got)
					}
					if t.Failed() {
						return
					}
					if to != "/" {
						p.WaitFor(`key.matches(":target") && key.getBoundingClientRect().top < innerHeight`)
						return
					}
					p.Eval(`void setTimeout(() => history.back())`, nil)
					p.WaitFor(`location.pathname === "/plain"`)
				})
			}
		}
	})
}

func TestS19_NextThatIsTheOpenPageKeepsQueuedSubmitsAndLaterTyping(t *testing.T) {
	p := fixture.InChromium(t)
	for name, root := range roots {
		t.Run(name, func(t *testing.T) {
			s, _ := openKeySite(t, p, root, "/")
			arrived, release := s.HoldFirst(fixture.IsSubmit)
			p.Type("#name", "One\r")
			arrived()
			p.Keys("Two")
			p.Type("#comment", "queued\r")
			release()
			p.WaitFor(`window.key && ` + noFormIsBusy)
			fixture.WaitJS(p, `[document.querySelector("#name").value, comment.value]`, "Two,")
			s.WantNotes("a", "One", "queued")
		})
	}
}

// A server of release 0.7 expects the page to stay, so its answer has the message.
func TestS19_MessageInTheAnswerAppearsOnTheNextPage(t *testing.T) {
	p := fixture.InChromium(t)
	for name, root := range roots {
		t.Run(name, func(t *testing.T) {
			s, _ := openKeySite(t, p, root, "/")
			s.InterceptWith(func(w http.ResponseWriter, r *http.Request, next http.Handler) {
				if !fixture.IsSubmit(r) {
					next.ServeHTTP(w, r)
					return
				}
				next.ServeHTTP(httptest.NewRecorder(), r)
				w.Header().Set("Content-Type", "application/json")
				_, _ = fmt.Fprint(w, `{"next":"/","flash":"Saved."}`)
			})
			p.Type("#name", "CI\r")
			p.WaitFor(`window.key && document.querySelector("[data-ls-flash]").textContent === "Saved."`)
		})
	}
}
