package submits_test

import (
	"context"
	"net/http"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

// This file tests which key a submit has after an outcome that is not known.

// membershipForms returns two ways to offer the buttons #join and #leave, which add their ids to desk a.
func membershipForms() map[string]templ.Component {
	object := views.Object(fixture.Desks.Ref("a"))
	return map[string]templ.Component{
		"one form":  fixture.Within(object, fixture.Within(views.Form(fixture.AddNote, "/note/a"), noteButton("join"), noteButton("leave"))),
		"two forms": fixture.Within(object, buttonForm("join", "/note/a"), buttonForm("leave", "/note/a")),
	}
}

// overtakeJoin opens a page of membershipForms on which Join is not known, and Leave was accepted after it. The page lists the keys of its
// submits in window.keys.
func overtakeJoin(t *testing.T, forms templ.Component, isStored bool) (*fixture.Site, fixture.Window) {
	s, p := fixture.NewSite(t, forms), fixture.InChromium(t)
	s.Tick("a")
	s.Open(p)
	p.Eval(`window.keys = []
		const realFetch = fetch
		window.fetch = (url, options) => {
			if (options?.method === "POST") keys.push(new URLSearchParams(options.body).get("_ls_key"))
			return realFetch(url, options)
		}`, nil)
	s.LoseAnswers(isStored)
	p.Click("#join")
	fixture.WantOutcomes(t, p, "unknown")
	s.InterceptWith(nil)
	p.Click("#leave")
	fixture.WantOutcomes(t, p, "accepted")
	return s, p
}

func TestS44_RepeatOfAnOvertakenSubmitIsReportedAndCanBeDoneAgain(t *testing.T) {
	for name, forms := range membershipForms() {
		t.Run(name, func(t *testing.T) {
			s, p := overtakeJoin(t, forms, true)
			p.Click("#join")
			p.WaitFor(`join.form.querySelector("[role=alert] button[data-ls-repeat]") && !join.form.ariaBusy`)
			s.WantNotes("a", "join", "leave")
			fixture.WantJS(t, p, `[keys.at(-1) === keys[0], new Set(keys).size, outcomes.length = 0]`, "true,2,0")

			p.Click("[data-ls-repeat]")
			fixture.WantOutcomes(t, p, "accepted")
			s.WantNotes("a", "join", "leave", "join")
			fixture.WantJS(t, p, `[new Set(keys).size, document.querySelectorAll("[role=alert]").length, `+fixture.AsksBeforeLeaving+`]`, "3,0,false")
		})
	}
}

func TestS44_OvertakenSubmitThatWasNotStoredIsAcceptedWithItsKey(t *testing.T) {
	for name, forms := range membershipForms() {
		t.Run(name, func(t *testing.T) {
			s, p := overtakeJoin(t, forms, false)
			p.Click("#join")
			fixture.WantOutcomes(t, p, "accepted")
			s.WantNotes("a", "leave", "join")
			fixture.WantJS(t, p, `[keys.at(-1) === keys[0], document.querySelectorAll("[role=alert]").length]`, "true,0")

			// Its outcome is known, so the key is used up.
			p.Click("#join")
			fixture.WantOutcomes(t, p, "accepted")
			s.WantNotes("a", "leave", "join", "join")
		})
	}
}

// attachmentSite has a form with the fields #text and #file and the buttons #send and #cancel, and a form with the button #other.
func attachmentSite(t *testing.T) *fixture.Site {
	s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.Within(views.Form(fixture.Attach, "/attach/a"), func(ctx context.Context) templ.Component {
		return fixture.Parts(`<input id="text"`, views.Field(ctx, "text", ""), `><input id="file" type="file"`, views.Field(ctx, "file", nil), `>`,
			`<button id="send">Send</button><button id="cancel" type="button" data-ls-cancel hidden>Cancel</button>`)
	}), buttonForm("other", "/note/a")))
	s.Tick("a")
	return s
}

// chooseAttachment fills in the form of attachmentSite. It is stored as the note "scan:a.txt".
func chooseAttachment(p fixture.Window) {
	p.Type("#text", "scan")
	p.Eval(`const chosen = new DataTransfer()
		chosen.items.add(new File(["some text"], "a.txt", {type: "text/plain"}))
		file.files = chosen.files
		file.dispatchEvent(new Event("input", {bubbles: true}))`, nil)
}

func isUpload(r *http.Request) bool { return r.Header.Get("Lockstep-Upload") != "" }

func TestS44_KeyOutlastsACancelledUpload(t *testing.T) {
	for name, again := range map[string]string{"submit button": "#send", "Send again": "[data-ls-resend]"} {
		t.Run(name, func(t *testing.T) {
			s, p := attachmentSite(t), fixture.InChromium(t)
			s.Open(p)
			chooseAttachment(p)
			s.LoseAnswersTo(func(r *http.Request) bool { return fixture.IsSubmit(r) && !isUpload(r) }, true)
			p.Click("#send")
			fixture.WantOutcomes(t, p, "unknown")
			s.WantNotes("a", "scan:a.txt")

			arrived, release := s.HoldFirst(fixture.IsSubmit)
			p.Click(again)
			arrived()
			isUploading := p.Bool(`!cancel.hidden`) // the client may still have the handle of the file
			if isUploading {
				p.Click("#cancel")
				fixture.WantOutcomes(t, p, "unknown")
				p.Click("#send")
			}
			release()
			fixture.WantOutcomes(t, p, "accepted")
			s.WantNotes("a", "scan:a.txt")
		})
	}
}
