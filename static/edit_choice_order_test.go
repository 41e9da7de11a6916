package static_test

import (
	"fmt"
	"testing"
)

// heldPosts keeps each POST of the page back until answerPosts sends them one by one, in their order or in reverse.
const heldPosts = `{
	const realFetch = fetch
	let held = []
	window.heldCount = () => held.length
	window.fetch = (url, options) => held && options?.method === "POST"
		? new Promise(resolve => held.push(async () => resolve(await realFetch(url, options))))
		: realFetch(url, options)
	window.answerPosts = async isReversed => {
		const posts = isReversed ? held.reverse() : held
		held = undefined
		for (const send of posts) {
			await send()
			await new Promise(resolve => setTimeout(resolve, 50))
		}
		window.areAnswered = true
	}
}`

func TestE2_ChoiceOfAListHoldsWhicheverAnswerComesFirst(t *testing.T) {
	withEditSite(t, func(t *testing.T, s editSite, p window) {
		useSaved := func() { chooseInConflict(p, "phones", "saved") }
		keepMine := func() { chooseInConflict(p, "phones", "mine") }
		addTag := func() { p.Click("#add-tag") }
		removePhone := func() { p.Click(".remove") }
		save := func() { p.Click("#save") }
		update := func() { s.pushChange(p, func(c *contact) { c.Role = "w" }) }
		three, two, own := []contactPhone{{"5"}, {"6"}, {"7"}}, []contactPhone{{"5"}, {"6"}}, []contactPhone{{"9"}, {"2"}}

		for _, c := range []struct {
			name          string
			first, second func()
			saved, want   []contactPhone
			tags          int
		}{
			{"update, choice", update, useSaved, three, three, 2},
			{"choice, update", useSaved, update, three, three, 2},
			{"row, choice", addTag, useSaved, three, three, 3},
			{"choice, row", useSaved, addTag, three, three, 3},
			{"submit, choice", save, useSaved, three, three, 2},
			{"choice, removal of a replaced row", useSaved, removePhone, three, three, 2},
			{"removal, choice of as many rows", removePhone, useSaved, two, two, 2},
			{"choice, other choice", useSaved, keepMine, three, own, 2},
		} {
			for _, isReversed := range []bool{false, true} {
				t.Logf("%s, reversed=%t", c.name, isReversed)
				s.start(p, "/live")
				retype(p, ".phone", "9")
				// With an added row, the form keeps its rows and asks for a rendering after each update.
				addTag()
				p.WaitFor(`edit.querySelector(".tag + .tag")`)
				s.pushChange(p, func(contact *contact) { contact.Phones = c.saved })
				p.WaitFor(`edit.querySelector("[data-ls-conflict=phones]")`)

				p.Eval(heldPosts, nil)
				c.first()
				p.WaitFor(`heldCount()`)
				c.second()
				p.Eval(fmt.Sprintf(`void answerPosts(%t)`, isReversed), nil)
				p.WaitFor(`window.areAnswered && !edit.ariaBusy`)
				// This request is the last one, so its row shows that all answers were handled.
				p.Eval(`outcomes.length = 0; edit.querySelector("#add-tag").click()`, nil)
				p.WaitFor(fmt.Sprintf(`edit.querySelectorAll(".tag").length > %d`, c.tags))

				saveEdit(t, p, "accepted")
				if got := s.card().Contact.Phones; fmt.Sprint(got) != fmt.Sprint(c.want) {
					t.Errorf("stored %v, want %v", got, c.want)
				}
			}
		}
	})
}
