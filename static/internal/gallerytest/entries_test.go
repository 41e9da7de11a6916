package gallerytest

import (
	"fmt"
	"time"

	"github.com/lockstep-go/lockstep/static/internal/gallerytest/testdata/gallery"
)

var (
	rowA = gallery.Row{Visitors: 1, Stock: 10, Sales: []int{1, 2, 3}, Product: gallery.Product{
		ID: "a", Title: "Mug", Size: "S", Color: "red", Tags: []string{"gift"}, Notes: "<div>Blue glaze</div>",
		Ordered: "2030-05-02", Due: "2030-05-03", Remark: "Fragile", Memo: "Call", Nickname: "Muggy", Grade: "A",
	}}
	rowB = gallery.Row{Visitors: 2, Stock: 20, Sales: []int{6, 5, 4}, Product: gallery.Product{
		ID: "b", Title: "Bowl", Size: "L", Color: "blue", Tags: []string{"new"}, Notes: "<div>Deep</div>",
		Ordered: "2030-05-06", Due: "2030-05-07", Remark: "Heavy", Memo: "Write", Nickname: "Bowly", Grade: "C", Urgent: true,
	}}
	// changedA is rowA after the server has changed each of its values.
	changedA = gallery.Row{Visitors: 3, Stock: 30, Sales: []int{9, 8}, Product: gallery.Product{
		ID: "a", Title: "Cup", Size: "L", Color: "blue", Tags: []string{"gift", "new"}, Notes: "<div>White glaze</div>",
		Ordered: "2030-05-12", Due: "2030-05-13", Remark: "Sturdy", Memo: "Visit", Nickname: "Cuppy", Grade: "C", Urgent: true,
	}}
)

// enter changes each field of a row with the mouse and the keyboard, and returns the row as the user then sees it.
func (s scene) enter(row gallery.Row) gallery.Row {
	s.t.Helper()
	in := "#" + row.ID
	s.Click(in + ` .sizes [value=M]`)
	row.Size = "M"
	s.choose(in+" .color", "green")
	row.Color = "green"
	s.choose(in+" .tags", "sale")
	row.Tags = append([]string{"sale"}, row.Tags...)
	row.Notes = s.write(in, row.Notes, "!")
	row.Ordered = s.pickDay(in+" .ordered", 21)
	row.Due = s.pickDay(in+" .due", 22)
	s.typeInModal(in+"-remark", "1")
	row.Remark += "1"
	s.typeInModal(in+"-memo", "2")
	row.Memo += "2"
	s.typeNickname(in, "3")
	row.Nickname += "3"
	s.chooseGrade(in, "B")
	row.Grade = "B"
	s.Click(in + " sl-switch")
	row.Urgent = !row.Urgent
	s.Type(in+" [name=title]", "4")
	row.Title += "4"
	return row
}

// Click waits for the timers that the click has started. Tom Select takes the focus in one, and would take it from the next widget.
func (s scene) Click(selector string) {
	s.t.Helper()
	s.window.Click(selector)
	s.Eval(`new Promise(resolve => setTimeout(resolve))`, nil)
}

// choose clicks on an option of Tom Select, and then outside of its list.
func (s scene) choose(wrapper, option string) {
	s.t.Helper()
	s.openList(wrapper)
	s.Click(s.listOf(wrapper) + " [data-value=" + option + "]")
	s.Click("h1")
}

// search types into Tom Select, and waits until its list offers one option.
func (s scene) search(wrapper, text string) {
	s.t.Helper()
	s.openList(wrapper)
	s.Keys(text)
	s.WaitFor(`document.querySelectorAll("` + s.listOf(wrapper) + ` .option").length === 1`)
}

func (s scene) openList(wrapper string) {
	s.t.Helper()
	s.Click(wrapper + " .ts-control")
	s.WaitFor(`document.activeElement.matches("` + wrapper + ` .dropdown-active input")`)
}

// listOf returns the selector of the list of a Tom Select, which can be in the body.
func (s scene) listOf(wrapper string) string {
	return "#" + s.String(`document.querySelector("`+wrapper+` [aria-controls]").getAttribute("aria-controls")`)
}

// write adds a text to the end of the paragraph in Trix, and returns the HTML of that paragraph.
func (s scene) write(row, html, text string) string {
	s.t.Helper()
	s.Click(row + " trix-editor")
	// Browsers differ in where a click below the text puts the caret.
	s.Eval(`(({editor}) => editor.setSelectedRange(editor.getDocument().getLength() - 1))(document.activeElement)`, nil)
	s.Keys(text)
	if html == "" {
		html = "<div></div>"
	}
	return html[:len(html)-len("</div>")] + text + "</div>"
}

// pickDay clicks on a day of May 2030 in the calendar of flatpickr, and returns that date.
func (s scene) pickDay(wrapper string, day int) string {
	s.t.Helper()
	s.openCalendar(wrapper)
	s.Click(fmt.Sprintf(`.flatpickr-calendar.open [aria-label="May %d, 2030"]`, day))
	return time.Date(2030, time.May, day, 0, 0, 0, 0, time.UTC).Format(time.DateOnly)
}

func (s scene) openCalendar(wrapper string) {
	s.t.Helper()
	s.Click(wrapper + " input:not([type=hidden])")
	s.waitUntilStill(".flatpickr-calendar.open")
}

func (s scene) typeInModal(modal, text string) {
	s.t.Helper()
	s.openModal(modal)
	s.Type(modal+" input", text)
	s.closeModal(modal)
}

func (s scene) openModal(modal string) {
	s.t.Helper()
	s.Click(`[data-bs-target="` + modal + `"]`)
	s.waitUntilStill(modal + ".show")
}

func (s scene) closeModal(modal string) {
	s.t.Helper()
	s.Click(modal + " [data-bs-dismiss]")
	s.WaitFor(`!document.querySelector(".modal.show, .modal-backdrop")`)
}

func (s scene) typeNickname(row, text string) {
	s.t.Helper()
	s.Click(row + " sl-input") // behind the text, so the caret is at its end
	s.Keys(text)
}

func (s scene) chooseGrade(row, grade string) {
	s.t.Helper()
	s.Click(row + " sl-select")
	s.waitUntilStill(row + " sl-select[open]")
	s.Click(row + " sl-option[value=" + grade + "]")
	s.WaitFor(`!document.querySelector("` + row + ` sl-option").getClientRects().length`)
}

// waitUntilStill waits until an element exists and no animation runs, so that a click hits it.
func (s scene) waitUntilStill(selector string) {
	s.t.Helper()
	s.WaitFor(`document.querySelector("` + selector + `") && !document.getAnimations().length`)
}
