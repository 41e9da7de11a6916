//go:build unix

package main

import (
	"context"
	"fmt"
	"strings"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// partsResource is what useList needs.
const partsResource = "--shared parts name:string 'color:string?' stock:int status:enum:draft,active 'kit:references:parts?'"

// partList is ada's window on the parts 01 to 30, which have these numbers as their ids. Part 01 is the first row, and the kit of part 30.
type partList struct {
	*starterBrowser
	database string
}

// useList checks the behavior of a generated list while a colleague changes its rows.
func (b *starterBrowser) useList(database string) {
	l := partList{b, database}
	b.BeforeEveryPage(`window.marked = new Set();
		new MutationObserver((changes) => changes.forEach(({ target }) => target.matches("tr.changed") && marked.add(target.id)))
			.observe(document, { subtree: true, attributeFilter: ["class"] });
		window.sockets = [];
		window.WebSocket = class extends WebSocket { constructor(...all) { super(...all); sockets.push(this) } }`)
	for _, check := range []func(){
		l.countAndQuestionFollowTheRows,
		l.checksStayWhileTheirRowsAreShown,
		l.onlyLiveChangesAreMarked,
		l.keyboardReachesTheBarAndReturns,
		l.refusalKeepsTheChecks,
		l.rowOpensUnlessTextIsSelected,
		l.headStaysAndCardsAlign,
		l.wideTableKeepsItsPlace,
		l.typingInACellChecksNoRow,
		l.sendAgainNamesItsRows,
		l.backWithoutJavaScriptChecksNoNeighbor,
		l.deletesWithoutJavaScript,
	} {
		l.reset()
		check()
	}
}

func (l partList) countAndQuestionFollowTheRows() {
	l.Click("[data-select-all]")
	l.WaitText(".count", "25 selected")
	l.change(`DELETE FROM parts WHERE id = '02'`)
	l.WaitText(".count", "24 selected")
	l.change(`UPDATE parts SET created = 100 WHERE id IN ('29', '30'); UPDATE parts SET name = 'Bolt' WHERE id = '03'`) // 25 moves to page 2
	l.WaitText("#part-03 th", "Bolt")
	l.WaitText(".count", "23 selected")
	l.WaitFor(`document.querySelector("[data-select-all]").indeterminate`)
	l.want("alert", l.String(`document.querySelector("[data-ls-outcome]")?.textContent ?? ""`), "")

	l.check("01")
	l.Click(".bulk .danger")
	l.WaitText("[data-ls-flash] p", "22 parts are deleted.")
	l.wantQuestion("Delete the selected parts?\n\n22 selected:\n• Bolt\n• Part 04\n• Part 05\n• Part 06\n• Part 07\nand 17 more")
	l.wantChecked()
}

func (l partList) checksStayWhileTheirRowsAreShown() {
	l.check("02", "11", "12", "13")
	l.visit("?q=1", func() { l.Type("[name=q]", "1") })
	l.wantChecked("11", "12", "13")
	l.visit("?q=1&sort=stock", func() { l.Click("#sort-stock") })
	l.wantChecked("11", "12", "13")
	l.visit("?q=1&sort=stock&status=active", func() { l.Click(".tabs a:last-child") })
	l.wantChecked("11", "13")
	l.check("13", "15")
	l.visit("?q=1&sort=stock", func() { l.Eval(`history.back()`, nil) })
	l.wantChecked("11", "12", "15") // Back restores the row that the filter had hidden

	for _, button := range []string{"dialog header a", "dialog .primary"} {
		l.visit("?edit=14&q=1&sort=stock", func() { l.Click("#part-14 th a") })
		l.visit("?q=1&sort=stock", func() { l.Click(button) })
		l.wantChecked("11", "12", "15")
	}
	l.Eval(`sockets.at(-1).close()`, nil)
	l.change(`DELETE FROM parts WHERE id = '12'`)
	l.wantChecked("11", "15")

	l.Type("[name=q]", "x")
	l.WaitText("#list-status[role=status]", "No parts match")
	l.visit("", func() { l.Click(".empty a") })
	l.WaitText("#list-status", "1–25 of 29")
	l.wantChecked()
	l.check("03")
	l.visit("?page=2", func() { l.Click("#page-right") })
	l.wantChecked()
}

func (l partList) onlyLiveChangesAreMarked() {
	l.Goto(l.site.URL("/parts")) // the last page can have got the rows of reset as an update
	l.waitForLivePage("Parts")
	l.visit("?page=2", func() { l.Click("#page-right") })
	l.visit("?sort=stock", func() { l.Click("#sort-stock") })
	l.check("05")
	l.change(`UPDATE parts SET stock = 0 WHERE id = '30'; UPDATE parts SET color = 'Blue' WHERE id = '03'`)
	l.WaitText("#part-03 [data-label=Color]", "Blue")
	l.want("marked rows", l.String(`[...marked].sort().join(" ")`), "part-03 part-30")
	l.inEachLook("list-marked", func(string) {})
	l.Eval(`document.getAnimations().forEach((one) => one.animationName === "changed" && one.finish())`, nil)
	l.WaitFor(`!document.querySelector(".changed")`)
}

func (l partList) keyboardReachesTheBarAndReturns() {
	const toBar = kb.Tab + kb.Enter
	asked := len(l.Dialogs())
	l.Eval(`document.querySelector("#part-02 input").focus()`, nil)
	l.Keys(" " + kb.Enter + kb.Tab)
	l.want("questions after Enter", fmt.Sprint(l.Dialogs()[asked:]), "[]")
	l.inspect("list-keyboard")
	l.Keys(kb.Enter)
	l.wantFocus("#bulk")
	l.Keys(kb.Escape)
	l.wantFocus("#part-02 input")
	l.Keys(toBar + kb.Tab + kb.Enter) // Clear
	l.wantChecked()
	l.wantFocus("#part-02 input")

	l.Keys(" ")
	l.Click("[name=q]")
	l.Click(".bulk [type=reset]")
	l.wantFocus("#part-02 input")

	l.Keys(" " + toBar + kb.Tab + kb.Tab + kb.Enter)
	l.WaitText("[data-ls-flash] p", "1 part is deleted.")
	l.wantFocus("#part-03 input")
	l.change(`DELETE FROM parts WHERE id = '03'`)
	l.wantFocus("#part-04 input")
	l.visit("?edit=04", func() { l.Keys(kb.Tab + kb.Enter) })
	l.visit("", func() { l.Click("dialog .danger") })
	l.wantFocus("#part-05 input")

	l.change(`DELETE FROM parts WHERE id <> '05'`)
	l.WaitText("#total", "1–1 of 1")
	l.Keys(" " + toBar + kb.Tab + kb.Tab + kb.Enter)
	l.wantFocus(".empty a")
}

func (l partList) refusalKeepsTheChecks() {
	refuse := func() {
		l.Click(".bulk .danger")
		l.WaitFor(`document.querySelector("#selection:not([aria-busy=true]) > [data-ls-outcome]")`)
	}
	l.check("01")
	refuse()
	l.wantChecked("01")
	l.check("01")
	l.wantChecked()
	l.check("01", "02", "03")
	refuse()
	l.inspect("list-refused")
	l.change(`DELETE FROM parts WHERE id = '03'`)
	l.wantChecked("01", "02")
	l.check("01")
	l.Click(".bulk .danger")
	l.WaitText("[data-ls-flash] p", "1 part is deleted.")
	l.wantQuestion("Delete the selected parts?\n\n1 selected:\n• Part 02")
}

func (l partList) rowOpensUnlessTextIsSelected() {
	// The wait for a second click never ends, and so the test can see whether it has begun.
	l.Eval(`window.timers = { setTimeout, clearTimeout }; window.opens = false;
		addEventListener("click", ({ target }) => opens ||= target.matches("a") && !!document.querySelector("[data-ls-loading]"));
		window.setTimeout = (f, ...rest) => f.name === "follow" ? (opens = true, -1) : timers.setTimeout.call(window, f, ...rest);
		window.clearTimeout = (id) => id === -1 ? opens = false : timers.clearTimeout.call(window, id); 0`, nil)
	wantSelected := func(text string) {
		l.want("selected text", l.String(`getSelection().toString().trim()`), text)
		l.want("the row opens", l.String(`opens || location.search !== ""`), "false")
	}
	const color = "#part-01 [data-label=Color]"
	l.drag(color, 0, 1, 1)
	wantSelected("Dark green")
	l.drag("#part-02 th a", 0, 1, 1)
	wantSelected("Part 02")
	l.drag(color, 0.2, 0.2, 1)
	l.drag(color, 0.2, 0.2, 2)
	wantSelected("Dark")
	l.Eval(`void Object.assign(window, timers)`, nil)

	l.visit("?edit=01", func() { l.drag(color, 0.8, 0.8, 1) })
	l.WaitText("#dialog-title", "Edit “Part 01”")
	name := strings.Repeat("A bolt with a long name. ", 5) + "M8"
	l.change(`UPDATE parts SET name = '` + name + `' WHERE id = '01'`)
	l.WaitText("#dialog-title", "Edit “"+name+"”")
	l.Click("dialog .danger")
	l.WaitFor(`document.querySelector("#delete [data-ls-outcome]")`)
	l.wantQuestion("Delete “" + name + "”?")
	l.inspect("list-dialog")
}

func (l partList) headStaysAndCardsAlign() {
	l.change(`UPDATE parts SET name = '` + strings.Repeat("Long name ", 15) + `', color = '` + strings.Repeat("Long color ", 15) + `', kit_id = id
		WHERE id = '24'`)
	l.WaitFor(`document.querySelector("#part-24 th").textContent.includes("Long")`)
	for _, width := range []int{1280, 700, 390} {
		l.Viewport(width, 600)
		l.WaitFor(fmt.Sprintf(`!!document.querySelector(".table.scrolls") === %t`, width == 700))
		l.Eval(`document.querySelector("#part-25").scrollIntoView()`, nil)
		l.WaitFor(`["#sort-name", "#part-25 th"].map((one) => document.querySelector(one)).every((one) => {
			const { x, y, height } = one.getBoundingClientRect();
			return one.contains(document.elementFromPoint(x + 5, y + height / 2));
		})`)
	}
	l.want("places of a field in the cards", l.String(`new Set([...document.querySelectorAll("[data-label=Stock]")].map((one) => one.offsetLeft)).size`), "1")
	l.inEachLook("list-scrolled", func(string) {})

	// This leaves the markup of columns without a Title and without sorts.
	l.Eval(`document.querySelectorAll(".select, #selection, .pager, tbody tr:nth-child(n+6)").forEach((one) => one.remove());
		document.querySelectorAll("th").forEach((one) => one.replaceChildren(one.textContent))`, nil)
	l.inspect("list-plain")
}

func (l partList) wideTableKeepsItsPlace() {
	const box = `document.querySelector(".table")`
	const place = box + `.scrollLeft + " " + ` + box + `.scrollTop`
	l.change(`UPDATE parts SET color = '` + strings.Repeat("Long color ", 15) + `', name = name || ' with a long name', kit_id = id`)
	l.Viewport(700, 600)
	l.WaitFor(box + `.matches(".scrolls")`)
	l.Eval(`new Promise((done) => { `+box+`.onscroll = () => done(0); `+box+`.scrollTo(50, 300) })`, nil)
	l.visit("?sort=stock", func() { l.Eval(`document.querySelector("#sort-stock").click()`, nil) })
	l.want("place after sorting", l.String(place), "50 0")
	l.visit("", func() { l.Eval(`history.back()`, nil) })
	l.want("place after Back", l.String(place), "50 300")

	l.Eval(`document.querySelector("table").setAttribute("data-ls-more", "")`, nil)
	l.want("height of a list that loads more rows", l.String(`getComputedStyle(`+box+`).maxHeight`), "none")
}

func (l partList) typingInACellChecksNoRow() {
	l.Eval(`document.querySelector("#part-03 [data-label=Color]").innerHTML = "<form><input name=color></form>"`, nil)
	l.Type("[name=color]", "Light")
	l.change(`DELETE FROM parts WHERE id = '03'`)
	l.WaitFor(`document.activeElement.closest("#part-04")`)
	l.Keys(" blue")
	l.want("count after typing", l.Text(".count"), "0 selected")
}

func (l partList) sendAgainNamesItsRows() {
	l.Eval(`window.online = fetch; window.fetch = () => Promise.reject(new TypeError("offline")); 0`, nil)
	l.check("03")
	l.Click(".bulk .danger")
	l.WaitFor(`document.querySelector("[data-ls-resend]")`)
	l.Eval(`void (window.fetch = online)`, nil)
	l.check("04", "03")
	asked := len(l.Dialogs())
	for _, agrees := range []bool{false, true} {
		l.AnswerDialogs(agrees)
		l.Eval(`document.querySelector("[data-ls-resend]")?.click()`, nil)
	}
	l.WaitText("[data-ls-flash] p", "1 part is deleted.")
	l.want("questions of Send again", fmt.Sprint(len(l.Dialogs())-asked), "2")
	l.wantQuestion("Delete the selected parts?\n\n1 selected:\n• Part 03")
	l.wantChecked("04")
}

func (l partList) backWithoutJavaScriptChecksNoNeighbor() {
	l.SetJavaScript(false)
	defer l.SetJavaScript(true)
	l.Goto(l.site.URL("/parts"))
	l.check("03")
	l.Eval(`addEventListener("unload", () => {})`, nil) // Back then loads the page again
	l.Goto(l.site.URL("/parts?edit=05"))
	l.change(`UPDATE parts SET created = 100 WHERE id = '30'`)
	l.Eval(`history.back()`, nil)
	l.WaitFor(`location.search === "" && document.readyState === "complete"`)
	l.check("09")
	l.want("checked after Back", l.String(`new FormData(document.forms.selection).getAll("ids").filter((id) => id !== "03").join()`), "09")
}

func (l partList) deletesWithoutJavaScript() {
	l.SetJavaScript(false)
	defer l.SetJavaScript(true)
	l.Goto(l.site.URL("/parts"))
	l.check("02")
	l.Keys(kb.Enter)
	l.inEachLook("list-no-script", func(string) {})
	l.check("03")
	l.Keys(kb.Tab + kb.Enter)
	l.wantFocus("#bulk")
	l.Keys(kb.Tab + kb.Tab + kb.Enter)
	l.WaitText("[data-ls-flash] p", "2 parts are deleted.")

	l.Goto(l.site.URL("/parts?edit=01"))
	l.Click("dialog .danger")
	l.WaitFor(`document.readyState === "complete" && document.body.innerText.includes("Nothing was")`)
	l.inEachLook("list-no-script-refused", func(string) {})
}

// reset stores the 30 parts, and opens their list.
func (l partList) reset() {
	l.Goto("about:blank")
	l.change(`DELETE FROM parts;
		WITH RECURSIVE numbers (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM numbers WHERE n < 30)
		INSERT INTO parts (id, created, name, color, stock, status, kit_id)
		SELECT format('%02d', n), 31 - n, format('Part %02d', n), iif(n % 3 = 1, 'Dark green', ''), n, iif(n % 2, 'active', 'draft'),
			iif(n = 30, '01', NULL) FROM numbers`)
	l.AnswerDialogs(true)
	l.Viewport(1280, 800)
	l.Goto(l.site.URL("/parts"))
	l.waitForLivePage("Parts")
	l.WaitText("#total", "1–25 of 30")
}

// change commits statements as a colleague.
func (l partList) change(statements string) {
	changeFromOutside(l.t, "sqlite", l.database, "BEGIN IMMEDIATE; "+statements+"; COMMIT")
}

// check clicks on the checkboxes of rows.
func (l partList) check(ids ...string) {
	for _, id := range ids {
		l.Eval(`document.querySelector("#part-`+id+`").scrollIntoView({ block: "nearest" })`, nil)
		l.Click("#part-" + id + " .select input")
	}
}

// visit waits until an action has shown the list with this query.
func (l partList) visit(query string, action func()) {
	l.t.Helper()
	l.Eval(`window.visited = null; addEventListener("lockstep:visit", ({ detail }) => visited = new URL(detail.url).search)`, nil)
	action()
	l.WaitFor(fmt.Sprintf(`visited === %q && location.search === visited`, query))
}

// drag presses the mouse at one fraction of the width of an element's text, and releases it at another.
func (l partList) drag(selector string, from, to float64, clicks int64) {
	var text struct{ X, Y, Width, Height float64 }
	l.Eval(fmt.Sprintf(`{ const text = new Range(); text.selectNodeContents(document.querySelector(%q)); text.getBoundingClientRect().toJSON() }`,
		selector), &text)
	send := func(event input.DispatchMouseEventType, at float64) {
		l.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
			_, err := cdp.Call(ctx, target, input.DispatchMouseEvent, input.DispatchMouseEventParams{
				Type: event, X: text.X + 1 + at*(text.Width-2), Y: text.Y + text.Height/2, Button: "left", ClickCount: clicks,
			})
			return err
		}))
	}
	send("mousePressed", from)
	if from != to {
		send("mouseMoved", (from+to)/2)
		send("mouseMoved", to)
	}
	send("mouseReleased", to)
}

// wantChecked waits until the form would send these ids, and the bar counts them.
func (l partList) wantChecked(ids ...string) {
	l.t.Helper()
	l.WaitFor(fmt.Sprintf(`new FormData(document.forms.selection).getAll("ids").join() === %q`, strings.Join(ids, ",")))
	l.WaitText(".count", fmt.Sprint(len(ids), " selected"))
	l.WaitFor(fmt.Sprintf(`document.querySelector(".bulk").checkVisibility() === %t`, len(ids) > 0))
}

func (l partList) wantFocus(selector string) {
	l.t.Helper()
	l.WaitFor(fmt.Sprintf(`document.activeElement.matches(%q)`, selector))
}

func (l partList) wantQuestion(text string) {
	l.t.Helper()
	asked := l.Dialogs()
	l.want("question", asked[len(asked)-1], text)
}

func (l partList) want(what, got, want string) {
	l.t.Helper()
	if got != want {
		l.t.Errorf("%s: got %q, want %q", what, got, want)
	}
}
