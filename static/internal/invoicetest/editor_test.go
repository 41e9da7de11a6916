package invoicetest_test

import (
	"fmt"
	"strings"
	"time"

	"github.com/chromedp/chromedp/kb"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// editor is a user's page with the form. Each method returns when the page has nothing left to do.
type editor interface {
	view() view
	fill(name, text string)
	attach(fileName string)
	press(value string) // of a button that adds or removes a line
	choose(field, choice string)
	save() (isAccepted bool)
	holdUpdates(holds bool)
	catchUp() // waits for the update of the last commit, unless the page gets none
}

// view is what an editor shows.
type view struct {
	Rows       []shownRow
	Note       string
	File       string            // the name of the chosen one
	StoredFile string            // the name that the page has for it
	Conflicts  map[string]string // their messages by field
	Text       string            // of the page
}

type shownRow struct{ Name, ID, Item, Qty string }

// String returns the rows and the chosen file, like [invoice.String].
func (v view) String() string {
	var shown invoice
	for _, row := range v.Rows {
		shown.Lines = append(shown.Lines, line{Item: row.Item, Qty: row.Qty})
	}
	shown.Scan.Name = v.File
	return shown.String()
}

// countRequests keeps the number of open requests in window.requests.
const countRequests = `
	window.requests = 0
	const realFetch = fetch
	window.fetch = async (...parameters) => {
		requests++
		try {
			const response = await realFetch(...parameters)
			await response.clone().text()
			return response
		} finally {
			setRealTimeout(() => requests--, 20)
		}
	}`

type browserEditor struct {
	site       *site
	user, path string
	p          fixture.Window
	holds      bool // updates wait
	isWaiting  bool // for the answer to a submit
}

// prepare gives the pages of a window the probes, and lets a test leave them while they have entries.
func prepare(p fixture.Window) fixture.Window {
	p.BeforeEveryPage("{" + fixture.EditProbes + countRequests + `
		addEventListener("beforeunload", event => event.stopImmediatePropagation(), true)
	}`)
	return p
}

// openInBrowser loads the form in a window that is prepared.
func (s *site) openInBrowser(p fixture.Window, user, path string) *browserEditor {
	for _, address := range []string{"/be/" + user, path} {
		p.Eval(`window.isLeft = true; try { sessionStorage.clear() } catch {}`, nil)
		p.Goto(s.url + address)
		p.WaitFor(`!window.isLeft && window.Lockstep`)
	}
	fixture.Connected(p)
	return &browserEditor{site: s, user: user, path: path, p: p}
}

func (e *browserEditor) settle() {
	e.p.Eval(`new Promise(done => setTimeout(done))`, nil)
	if !e.isWaiting {
		e.p.WaitFor(`!requests && !document.querySelector("#edit")?.ariaBusy`)
	}
}

func (e *browserEditor) view() (v view) {
	e.p.Eval(`({
		Rows: [...edit.querySelectorAll(".line")].map(row => {
			const [id, item, qty] = row.querySelectorAll("input")
			return {Name: id.name.replace(".id", ""), ID: id.value, Item: item.value, Qty: qty.value}
		}),
		Note: edit.note.value,
		File: edit.scan?.files[0]?.name ?? "",
		StoredFile: document.querySelector("#stored").textContent,
		Conflicts: Object.fromEntries([...edit.querySelectorAll("[data-ls-conflict]")].map(
			view => [view.dataset.lsConflict, view.firstChild.textContent.replace(view.ariaLabel + ": ", "")])),
		Text: document.body.textContent,
	})`, &v)
	return v
}

func (e *browserEditor) fill(name, text string) {
	e.p.Eval(fmt.Sprintf(`(field => { field.focus(); field.select() })(edit[%q])`, name), nil)
	e.p.Keys(text)
	e.settle()
}

func (e *browserEditor) attach(fileName string) {
	e.p.Eval(fmt.Sprintf(`{
		const choice = new DataTransfer()
		choice.items.add(new File([%[1]q], %[1]q))
		edit.scan.focus()
		edit.scan.files = choice.files
		for (const type of ["input", "change"]) edit.scan.dispatchEvent(new Event(type, {bubbles: true}))
	}`, fileName), nil)
	e.settle()
}

// click presses a button with the keyboard. Another key comes first, because the client ignores a press that is repeated at once.
func (e *browserEditor) click(selector string) {
	e.p.Eval(fmt.Sprintf(`document.querySelector(%q).focus()`, selector), nil)
	e.p.Keys(kb.ArrowRight + kb.Enter)
	e.settle()
}

func (e *browserEditor) press(value string) { e.click(fmt.Sprintf(`button[value=%q]`, value)) }

func (e *browserEditor) choose(field, choice string) {
	e.click(fmt.Sprintf(`[data-ls-conflict=%q] [data-ls-choice=%q]`, field, choice))
}

func (e *browserEditor) save() bool {
	e.holdUpdates(false) // an accepted submit waits for its update
	e.p.Eval(`outcomes.length = 0`, nil)
	e.click("#save")
	return strings.HasSuffix(e.p.String(`outcomes.join()`), "accepted")
}

// saveSlowly returns when the server has handled a submit. Its answer, and those of further ones, come when finish is called.
func (e *browserEditor) saveSlowly() (finish func()) {
	release := e.site.holdAnswers(e.user)
	e.isWaiting = true
	e.click("#save")
	for hasArrived := false; !hasArrived && e.p.Bool(`!!edit.ariaBusy`); time.Sleep(time.Millisecond) {
		e.site.locked(func() { hasArrived = e.site.waiting[e.user] > 0 })
	}
	return func() {
		release()
		e.isWaiting = false
		e.holdUpdates(false)
	}
}

func (e *browserEditor) holdUpdates(holds bool) {
	e.holds = holds
	e.p.Eval(map[bool]string{true: `holdPushes()`, false: `releasePushes()`}[holds], nil)
	e.catchUp()
}

func (e *browserEditor) catchUp() {
	if !e.holds && e.path != "/plain" {
		e.p.WaitFor(fmt.Sprintf(`(document.querySelector("#commits")?.textContent ?? Infinity) >= %d`, e.site.folder().Commits))
	}
	e.settle()
}

// leave visits another page, so that the entries become a draft.
func (e *browserEditor) leave() (comeBack func()) {
	e.holdUpdates(false)
	e.click("#away")
	e.p.WaitFor(`document.querySelector("#other")`)
	return func() {
		e.p.Eval(fixture.GoBack, nil)
		e.p.WaitFor(`document.querySelector("#edit")`)
		fixture.Connected(e.p)
		e.catchUp()
	}
}
