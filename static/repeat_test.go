package static_test

import (
	"context"
	"net/http"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
)

// This file tests which key a submit has after an outcome that is not known.

// membershipForms returns two ways to offer the buttons #join and #leave, which add their ids to desk a.
func membershipForms() map[string]templ.Component {
	object := views.Object(desks.Ref("a"))
	return map[string]templ.Component{
		"one form":  within(object, within(views.Form(addNote, "/note/a"), noteButton("join"), noteButton("leave"))),
		"two forms": within(object, buttonForm("join", "/note/a"), buttonForm("leave", "/note/a")),
	}
}

// overtakeJoin opens a page of membershipForms on which Join is not known, and Leave was accepted after it. The page lists the keys of its
// submits in window.keys.
func overtakeJoin(t *testing.T, forms templ.Component, isStored bool) (*site, window) {
	s, p := newSite(t, forms), inChromium(t)
	s.tick("a")
	s.open(p)
	p.Eval(`window.keys = []
		const realFetch = fetch
		window.fetch = (url, options) => {
			if (options?.method === "POST") keys.push(new URLSearchParams(options.body).get("_ls_key"))
			return realFetch(url, options)
		}`, nil)
	s.loseAnswers(isStored)
	p.Click("#join")
	wantOutcomes(t, p, "unknown")
	s.interceptWith(nil)
	p.Click("#leave")
	wantOutcomes(t, p, "accepted")
	return s, p
}

func TestS44_RepeatOfAnOvertakenSubmitIsReportedAndCanBeDoneAgain(t *testing.T) {
	for name, forms := range membershipForms() {
		t.Run(name, func(t *testing.T) {
			s, p := overtakeJoin(t, forms, true)
			p.Click("#join")
			p.WaitFor(`join.form.querySelector("[role=alert] button[data-ls-repeat]") && !join.form.ariaBusy`)
			s.wantNotes("a", "join", "leave")
			wantJS(t, p, `[keys.at(-1) === keys[0], new Set(keys).size, outcomes.length = 0]`, "true,2,0")

			p.Click("[data-ls-repeat]")
			wantOutcomes(t, p, "accepted")
			s.wantNotes("a", "join", "leave", "join")
			wantJS(t, p, `[new Set(keys).size, document.querySelectorAll("[role=alert]").length, `+asksBeforeLeaving+`]`, "3,0,false")
		})
	}
}

func TestS44_OvertakenSubmitThatWasNotStoredIsAcceptedWithItsKey(t *testing.T) {
	for name, forms := range membershipForms() {
		t.Run(name, func(t *testing.T) {
			s, p := overtakeJoin(t, forms, false)
			p.Click("#join")
			wantOutcomes(t, p, "accepted")
			s.wantNotes("a", "leave", "join")
			wantJS(t, p, `[keys.at(-1) === keys[0], document.querySelectorAll("[role=alert]").length]`, "true,0")

			// Its outcome is known, so the key is used up.
			p.Click("#join")
			wantOutcomes(t, p, "accepted")
			s.wantNotes("a", "leave", "join", "join")
		})
	}
}

// attachmentSite has a form with the fields #text and #file and the buttons #send and #cancel, and a form with the button #other.
func attachmentSite(t *testing.T) *site {
	s := newSite(t, within(views.Object(desks.Ref("a")), within(views.Form(attach, "/attach/a"), func(ctx context.Context) templ.Component {
		return parts(`<input id="text"`, views.Field(ctx, "text", ""), `><input id="file" type="file"`, views.Field(ctx, "file", nil), `>`,
			`<button id="send">Send</button><button id="cancel" type="button" data-ls-cancel hidden>Cancel</button>`)
	}), buttonForm("other", "/note/a")))
	s.tick("a")
	return s
}

// chooseAttachment fills in the form of attachmentSite. It is stored as the note "scan:a.txt".
func chooseAttachment(p window) {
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
			s, p := attachmentSite(t), inChromium(t)
			s.open(p)
			chooseAttachment(p)
			s.loseAnswersTo(func(r *http.Request) bool { return isSubmit(r) && !isUpload(r) }, true)
			p.Click("#send")
			wantOutcomes(t, p, "unknown")
			s.wantNotes("a", "scan:a.txt")

			arrived, release := s.holdFirst(isSubmit)
			p.Click(again)
			arrived()
			isUploading := p.Bool(`!cancel.hidden`) // the client may still have the handle of the file
			if isUploading {
				p.Click("#cancel")
				wantOutcomes(t, p, "unknown")
				p.Click("#send")
			}
			release()
			wantOutcomes(t, p, "accepted")
			s.wantNotes("a", "scan:a.txt")
		})
	}
}
