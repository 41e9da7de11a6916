package forms_test

import (
	"fmt"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// This file has late answers that bring rows to an edit form. One of them follows the choice of a saved list.

// heldPosts keeps each POST of the page back. answerPost() sends the oldest and failPost() fails it. answerPosts sends
// all, one by one, and ends the holding. Each resolves when the client has had its turn.
const heldPosts = `{
	const realFetch = fetch
	const turn = () => new Promise(resolve => setTimeout(resolve))
	let held = []
	window.heldCount = () => held.length
	window.fetch = (url, options) => held && options?.method === "POST"
		? new Promise((resolve, reject) => held.push({url, options, resolve, reject}))
		: realFetch(url, options)
	const send = async ({url, options, resolve}) => {
		const response = await realFetch(url, options)
		const body = await response.clone().json()
		resolve(Object.assign(response, {json: async () => body}))
		await turn()
	}
	window.answerPost = () => send(held.shift())
	window.failPost = () => { held.shift().reject(new TypeError("offline")); return turn() }
	window.answerPosts = async isReversed => {
		const posts = isReversed ? held.reverse() : held
		held = undefined
		for (const post of posts) await send(post)
	}
}`

// listChoice is a live edit form whose POSTs are held.
type listChoice struct {
	fixture.EditSite
	p fixture.Window
}

func phonesAre(numbers ...string) func(*fixture.Contact) {
	return func(c *fixture.Contact) {
		c.Phones = nil
		for _, number := range numbers {
			c.Phones = append(c.Phones, fixture.ContactPhone{Number: number})
		}
	}
}

// begin puts the user's phones 9 and 2 in conflict with saved ones.
func (l listChoice) begin(saved ...string) {
	l.Start(l.p, "/live")
	fixture.Retype(l.p, ".phone", "9")
	// With an added row, the form keeps its rows and asks for a rendering after each update.
	l.addTag()
	l.p.WaitFor(`edit.querySelector(".tag + .tag")`)
	l.PushChange(l.p, phonesAre(saved...))
	l.p.WaitFor(`edit.querySelector("[data-ls-conflict=phones]")`)
	l.drain()
	l.p.Eval(heldPosts, nil)
}

func (l listChoice) useSaved()    { fixture.ChooseInConflict(l.p, "phones", "saved") }
func (l listChoice) keepMine()    { fixture.ChooseInConflict(l.p, "phones", "mine") }
func (l listChoice) addTag()      { l.p.Click("#add-tag") }
func (l listChoice) removePhone() { l.p.Click(".remove") }
func (l listChoice) save()        { l.p.Click("#save") }
func (l listChoice) update()      { l.PushChange(l.p, func(c *fixture.Contact) { c.Role = "w" }) }

// awaitPost waits for a held POST, and then for a function of heldPosts.
func (l listChoice) awaitPost(call string) {
	l.p.WaitFor(`heldCount()`)
	l.p.Eval(`window.isHandled = false; void `+call+`.then(() => window.isHandled = true)`, nil)
	l.p.WaitFor(`window.isHandled`)
}

// drain has the form rendered once more. That request is the last one, so all earlier answers have been handled.
func (l listChoice) drain() {
	l.p.Eval(`edit.elements.more.checked = window.hadDesk = !!edit.elements.desk; edit.elements.more.click()`, nil)
	l.p.WaitFor(`!!edit.elements.desk !== hadDesk`)
}

// wantSaved answers the POSTs, submits the form, and checks the stored phones.
func (l listChoice) wantSaved(isReversed bool, want string) {
	l.T.Helper()
	l.awaitPost(fmt.Sprintf(`answerPosts(%t)`, isReversed))
	l.p.WaitFor(`!edit.ariaBusy`)
	l.drain()
	l.p.Eval(`outcomes.length = 0`, nil)
	fixture.SaveEdit(l.T, l.p, "accepted")
	if got := fmt.Sprint(l.Card().Contact.Phones); got != want {
		l.T.Errorf("stored %s, want %s", got, want)
	}
}

func withListChoice(t *testing.T, test func(t *testing.T, l listChoice)) {
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) { test(t, listChoice{s, p}) })
}

func TestE2_ChoiceOfAListHoldsWhicheverAnswerComesFirst(t *testing.T) {
	withListChoice(t, func(t *testing.T, l listChoice) {
		for _, c := range []struct {
			name          string
			first, second func()
			isReversed    bool
			want          string
			tags          int
		}{
			{"update, choice", l.update, l.useSaved, true, "[{5} {6} {7}]", 2},
			{"row, choice", l.addTag, l.useSaved, false, "[{5} {6} {7}]", 3},
			{"choice, row", l.useSaved, l.addTag, false, "[{5} {6} {7}]", 3},
			{"submit, choice", l.save, l.useSaved, true, "[{5} {6} {7}]", 2},
			{"choice, removal of a replaced row", l.useSaved, l.removePhone, false, "[{5} {6} {7}]", 2},
			{"choice, other choice", l.useSaved, l.keepMine, false, "[{9} {2}]", 2},
		} {
			t.Log(c.name)
			l.begin("5", "6", "7")
			c.first()
			l.p.WaitFor(`heldCount()`)
			c.second()
			l.wantSaved(c.isReversed, c.want)
			if tags := l.Card().Contact.Tags; len(tags) != c.tags {
				t.Errorf("stored the tags %q, want %d", tags, c.tags)
			}
		}
	})
}

func TestE2_ChoiceOfAsManyRowsWaitsForARemoval(t *testing.T) {
	withListChoice(t, func(_ *testing.T, l listChoice) {
		l.begin("5", "6")
		l.p.Click("p:nth-of-type(2) > .remove")
		l.useSaved()
		l.wantSaved(false, "[{5} {6}]")
	})
}

func TestE2_OpenChoiceEndsWithItsConflict(t *testing.T) {
	withListChoice(t, func(_ *testing.T, l listChoice) {
		l.begin("5", "6", "7")
		l.useSaved()
		l.PushChange(l.p, phonesAre("3", "4"))
		fixture.WaitConflicts(l.p, "phones=3; 4")
		l.useSaved()
		l.wantSaved(false, "[{3} {4}]")

		l.begin("5", "6", "7")
		l.useSaved()
		l.PushChange(l.p, phonesAre("9", "2"))
		l.wantSaved(false, "[{9} {2}]")

		// The second of two clicks neither erases an entry nor blocks a button.
		l.begin("5", "6", "7")
		l.useSaved()
		l.useSaved()
		l.awaitPost(`answerPost()`)
		fixture.WaitConflicts(l.p, "")
		fixture.Retype(l.p, `[name="phones.2.number"]`, "8")
		l.removePhone()
		l.wantSaved(false, "[{6} {8}]")
	})
}

func TestE2_RowsThatReturnAfterBackConflictWithNewerOnes(t *testing.T) {
	withListChoice(t, func(t *testing.T, l listChoice) {
		for _, ask := range []func(){l.useSaved, l.addTag, l.removePhone} {
			l.begin("5", "6", "7")
			ask()
			l.p.Click("#away")
			l.p.WaitFor(`document.querySelector("h1")`)
			l.Change(phonesAre("3", "4"))
			l.p.Eval(`history.back()`, nil)
			l.p.WaitFor(`document.querySelector(".phone")?.value === "3"`)
			l.awaitPost(`answerPosts()`)
			fixture.WaitConflicts(l.p, "phones=3; 4")
			fixture.WantJS(t, l.p, `document.querySelector(".phone").value`, "9")
		}
	})
}

func TestE2_MessageOfAFailedChoiceOutlastsAnUpdate(t *testing.T) {
	withListChoice(t, func(t *testing.T, l listChoice) {
		l.begin("5", "6", "7")
		l.useSaved()
		l.update()
		l.awaitPost(`failPost()`)
		l.awaitPost(`answerPost()`)
		fixture.WantJS(t, l.p, `[`+fixture.ShownConflicts+`, edit.querySelector("[data-ls-outcome]")?.textContent]`,
			"phones=5; 6; 7,The form could not be updated. Your entries are still here: try again.")
	})
}

func TestE2_LateRefusalKeepsWhatWasSavedBeforeBack(t *testing.T) {
	seedtest.Slow(t)
	withEditSite(t, func(t *testing.T, s fixture.EditSite, p fixture.Window) {
		for _, path := range []string{"/live", "/plain"} {
			theirs := func(c *fixture.Contact) { c.Name, c.Phones = "Bo", []fixture.ContactPhone{{Number: "3"}} }
			s.Start(p, path)
			fixture.Retype(p, "#f-email", "bad")
			handled, answer := s.HoldAnswers()
			p.Click("#save")
			handled()
			p.Click("#away")
			p.WaitFor(`document.querySelector("h1")`)
			s.Change(theirs)
			p.Eval(`history.back()`, nil)
			p.WaitFor(`document.querySelector("#f-name")?.value === "Bo"`)
			answer()
			fixture.WantOutcomes(t, p, "refused")
			fixture.WantJS(t, p, `[`+wrongFields+`, edit.elements.email.value]`, "email,bad")

			s.InterceptWith(nil)
			fixture.Retype(p, "#f-email", "ann@new")
			fixture.SaveEdit(t, p, "accepted")
			s.WantStored(func(c *fixture.Contact) { theirs(c); c.Email = "ann@new" })
		}
	})
}
