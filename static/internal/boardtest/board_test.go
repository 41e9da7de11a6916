package boardtest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/firefoxtest"
	"github.com/lockstep-go/lockstep/static/internal/webkittest"
)

// window is the common interface of Chromium, Firefox and WebKit pages.
type window interface {
	Goto(url string)
	Eval(js string, into any)
	String(js string) string
	WaitFor(js string)
	WaitText(selector, want string)
	Click(selector string)
	Press(selector string)
	Release(selector string)
	Type(selector, text string)
	Keys(keys string)
	Viewport(width, height int)
	Quiet()
}

// arrows are the arrow keys as a browser's driver names them.
type arrows struct{ left, up, right, down string }

const (
	connected = `document.documentElement.dataset.lsStatus === "connected"`
	atRest    = `!document.querySelector("[aria-busy], .unsaved, .card[style]")`
	// cards evaluates to a text such as "One, Two | | Three".
	cards = `[...document.querySelectorAll(".column")].map(c => [...c.querySelectorAll(".title")].map(t => t.textContent).join(", ")).join(" | ").replace(/ +/g, " ").trim()`
	// choosePicture puts a picture of tiles into the open dialog. Its noise makes it about 5 MB large.
	choosePicture = `(async () => {
		const canvas = Object.assign(document.createElement("canvas"), {width: 1920, height: 1080}), pen = canvas.getContext("2d")
		for (let i = 0; i < 40; i++) pen.fillStyle = ["#2f5f7a", "#7fb2b5", "#e9dfca"][i * 7 % 3], pen.fillRect(i % 8 * 240, (i >> 3) * 240, 240, 240)
		const image = pen.getImageData(0, 0, 1920, 1080)
		image.data.forEach((value, i) => image.data[i] = i % 4 < 3 ? value + Math.random() * 24 : 255)
		pen.putImageData(image, 0, 0)
		const choice = new DataTransfer(), field = document.querySelector("dialog[open] [type=file]")
		choice.items.add(new File([await new Promise(resolve => canvas.toBlob(resolve))], "tiles.png", {type: "image/png"}))
		field.files = choice.files
		for (const type of ["input", "change"]) field.dispatchEvent(new Event(type, {bubbles: true}))
	})()`
)

// build compiles the example and returns the path of its program.
func build(t *testing.T) string {
	t.Helper()
	seedtest.Slow(t)
	return processtest.Build(t, "../../..", "./examples/board")
}

func TestTwoUsersOnASlowLinkWithKilledServers(t *testing.T) {
	program := build(t)
	webDriver := arrows{"\uE012", "\uE013", "\uE014", "\uE015"}
	t.Run("Chromium", func(t *testing.T) {
		b := chromiumtest.Open(t)
		useBoard(t, startServer(t, program), b.Visitor(t), b.Visitor(t), arrows{"\u0302", "\u0304", "\u0303", "\u0301"})
	})
	t.Run("Firefox", func(t *testing.T) {
		// The windows of one Firefox share a mouse, and both users drag at the same time.
		useBoard(t, startServer(t, program), firefoxtest.Open(t).Visitor(t), firefoxtest.Open(t).Visitor(t), webDriver)
	})
	t.Run("WebKit", func(t *testing.T) {
		useBoard(t, startServer(t, program), webkittest.Visitor(t), webkittest.Visitor(t), webDriver)
	})
}

// user is the window of one user.
type user struct {
	window
	t *testing.T
}

// scene is a board that ada has open at a desk, and ben in German at the width of a phone.
type scene struct {
	*server
	ada, ben user
	keys     arrows
}

func useBoard(t *testing.T, server *server, ada, ben window, keys arrows) {
	s := scene{server, user{ada, t}, user{ben, t}, keys}
	defer func() {
		if t.Failed() {
			s.ada.shoot("failure-ada")
			s.ben.shoot("failure-ben")
		}
	}()
	s.createBoard()
	s.addCards()
	s.moveCards()
	s.editWhileTheCardIsMoved()
	s.killDuringDrag()
	s.killDuringUpload()
	s.moveDeletedCard()
	s.visitAndSignOut()
	ada.Quiet()
	ben.Quiet()
}

func (s scene) createBoard() {
	s.ada.Viewport(1200, 860)
	s.ben.Viewport(390, 844)
	s.ben.Goto(s.URL + "/sign-in")
	s.ben.Click("a[lang=de]")
	s.ben.WaitFor(`document.documentElement.lang === "de" && window.Lockstep`)
	s.ben.shoot("phone-sign-in")
	s.ben.signIn("ben")
	s.ada.Goto(s.URL)
	s.ada.signIn("ada")
	s.ada.Type("[name=name]", "Garden\r")
	s.ada.WaitText("h1", "Garden")
	s.ada.Click(".brand")
	s.ada.WaitText("h1", "Boards")
	s.ada.Type("[name=name]", "A kitchen for the studio\r")
	s.ada.WaitText("h1", "A kitchen for the studio")
	s.ada.WaitText("[data-ls-flash]", "Board created.")
	s.ben.WaitText(".boards a + a", "A kitchen for the studio")
	s.ben.Click(".boards a + a")
	s.ben.WaitText("h1", "A kitchen for the studio")
}

func (s scene) addCards() {
	s.ben.Click("[commandfor=edit-]")
	s.ben.Type("dialog[open] [name=title]", "Ti")
	s.ben.Type("dialog[open] [name=price]", "viel\t")
	s.ben.WaitText("dialog[open] [data-ls-error=title]", "Geben Sie mindestens 3 Zeichen ein.")
	s.ben.WaitFor(`document.querySelector("dialog[open] [name=price]").ariaInvalid`)
	s.ben.shoot("phone-errors")
	s.ben.WaitFor(`(d => d.offsetWidth < innerWidth && d.scrollWidth === d.clientWidth)(document.querySelector("dialog[open]"))`)
	s.ben.Click("dialog[open] [value=Purchase]")
	s.ben.Type("dialog[open] [name=price]", "\b\b\b\b1.240,5")
	s.ben.Type("dialog[open] [name=title]", "les")
	s.ben.WaitFor(`!document.querySelector("dialog[open] [aria-invalid]")`)
	s.ben.Keys("\r")
	s.ben.WaitText("[data-ls-flash]", "Karte gespeichert.")
	s.ada.WaitText(".card b", "€1,240.50")

	s.ada.add("Plan", "Design", time.Now().AddDate(0, 0, 9))
	s.ada.add("Plumber", "Urgent", time.Now())
	s.ada.add("Lamps", "Purchase", time.Now().AddDate(0, 1, 0))
	s.ada.WaitFor(`document.title === "(2) A kitchen for the studio · Pinboard"`) // ben's card, and the reminder
	s.ben.WaitFor(`document.title.startsWith("(4) ")`)
	s.bothShow("Tiles, Plan, Plumber, Lamps | |")
}

func (s scene) moveCards() {
	s.ada.record()
	s.ada.drag("Plan", column(2))
	s.ada.wantNow("Tiles, Plumber, Lamps | | Plan")
	s.ada.Eval(`document.querySelector('`+handle("Lamps")+`').focus()`, nil)
	s.ada.Keys(s.keys.up + s.keys.right + s.keys.right + s.keys.left)
	s.ada.wantNow("Tiles, Plumber | Lamps | Plan")
	s.bothShow("Tiles, Plumber | Lamps | Plan")
	s.ada.wantRecord("Tiles, Plumber, Lamps | | Plan", "Tiles, Lamps, Plumber | | Plan", "Tiles, Plumber | Lamps | Plan",
		"Tiles, Plumber | | Lamps, Plan", "Tiles, Plumber | Lamps | Plan")
	s.ada.WaitFor(`document.activeElement.ariaLabel === "Move: Lamps"`)

	s.ada.Press(handle("Tiles"))
	s.ben.drag("Plumber", column(1)+" h2")
	s.ada.Release(column(2) + " h2")
	s.bothShow("| Plumber, Lamps | Tiles, Plan")
}

func (s scene) editWhileTheCardIsMoved() {
	s.ben.extendTitle("Tiles", " in blue")
	s.ada.drag("Tiles", column(0))
	s.ben.WaitFor(`document.querySelector("dialog:modal [name=column]:checked").value === "0"`)
	s.ben.Keys("\r")
	s.bothShow("Tiles in blue | Plumber, Lamps | Plan")
	s.ben.WaitFor(`!document.querySelector("dialog[open]") && document.activeElement.textContent === "Tiles in blue"`)

	s.ben.extendTitle("Plan", " B")
	s.ben.Click("dialog[open] [formmethod]")
	s.ben.Click(title("Plan"))
	s.ben.WaitFor(`document.querySelector("dialog[open] [name=title]").value === "Plan"`)
	s.ben.Keys("\x1b")
}

func (s scene) killDuringDrag() {
	s.ada.Press(handle("Lamps"))
	s.Kill()
	s.ada.Release(column(0) + " h2")
	s.ada.WaitFor(`document.querySelector("[data-ls-resend]")`)
	s.ada.wantNow("Tiles in blue | Plumber, Lamps | Plan")
	s.ada.shoot("killed-drag")
	s.Start()
	s.ada.Click("[data-ls-resend]")
	s.bothShow("Lamps, Tiles in blue | Plumber | Plan")
}

func (s scene) killDuringUpload() {
	s.ada.Click(title("Tiles in blue"))
	s.ada.Eval(choosePicture, nil)
	s.StallsUploads.Store(true)
	s.ada.Click("dialog[open] .actions button")
	s.ada.WaitFor(`document.querySelector("dialog[open] progress").value > 0`)
	<-s.Stalled
	s.ada.shoot("upload")
	s.Kill()
	s.ada.WaitFor(`document.querySelector("dialog[open] [data-ls-resend]")`)
	s.ada.shoot("killed-upload")
	s.Start()
	s.ada.Click("dialog[open] [data-ls-resend]")
	for _, u := range []user{s.ada, s.ben} {
		u.WaitFor(`document.querySelector(".card img").naturalWidth === 1920 && !document.querySelector("dialog[open]") && ` + connected)
	}
	s.bothShow("Lamps, Tiles in blue | Plumber | Plan")
	s.ada.shoot("board")
	s.ben.Eval(`scrollTo(0, 0)`, nil)
	s.ben.shoot("phone-board")
	s.ben.WaitFor(`document.documentElement.scrollWidth <= innerWidth`)
}

func (s scene) moveDeletedCard() {
	s.ben.Eval(`document.querySelector('`+column(1)+`').scrollIntoView({block: "center"})`, nil)
	s.ben.Press(handle("Plumber"))
	s.ada.Click(title("Plumber"))
	s.ada.Click("dialog[open] .delete button")
	s.ada.WaitText("[data-ls-flash]", "Card deleted.")
	s.ben.Release(column(2) + " h2")
	s.ben.WaitText("[role=alert]", "Diese Karte wurde gelöscht.")
	s.bothShow("Lamps, Tiles in blue | | Plan")
	s.ben.shoot("phone-refused")
}

func (s scene) visitAndSignOut() {
	s.ada.Click(".boards a")
	s.ada.WaitFor(`document.title === "(2) Garden · Pinboard"`)
	s.ada.Eval(`history.back()`, nil)
	s.bothShow("Lamps, Tiles in blue | | Plan")
	s.ada.Click(`[href="/#inbox"]`)
	s.ada.WaitFor(`document.querySelector("#inbox form")`)
	s.ada.shoot("home")
	s.ada.Click("#inbox button")
	s.ada.WaitFor(`document.title === "Boards · Pinboard" && window.isSameDocument`)
	s.ada.Click(".top button")
	s.ada.WaitText("[data-ls-flash]", "You have signed out.")
}

// bothShow waits until both users see these cards and no submit is running.
func (s scene) bothShow(want string) {
	s.t.Helper()
	for _, u := range []user{s.ada, s.ben} {
		u.WaitFor(fmt.Sprintf("%s === %q && %s", cards, want, atRest))
	}
}

func column(i int) string       { return fmt.Sprintf(`[data-column="%d"]`, i) }
func handle(card string) string { return `.handle[aria-label$=": ` + card + `"]` }
func title(card string) string  { return ".card:has(" + handle(card) + ") .title" }

func (u user) signIn(name string) {
	u.Type("[name=user]", name+"\tkanban\r")
	u.WaitFor(`location.pathname === "/" && ` + connected)
	u.Eval(`window.isSameDocument = true`, nil)
}

func (u user) add(title, label string, due time.Time) {
	u.Click("[commandfor=edit-]")
	u.Eval(`document.querySelector("dialog[open] [name=due]").value = "`+due.Format("2006-01-02T15:04")+`"`, nil)
	u.Click("dialog[open] [value=" + label + "]")
	u.Type("dialog[open] [name=title]", title+"\r")
	u.WaitFor(`!document.querySelector("dialog[open]")`)
}

func (u user) extendTitle(card, text string) {
	u.Click(title(card))
	u.Eval(`document.activeElement.setSelectionRange(99, 99)`, nil)
	u.Keys(text)
}

func (u user) drag(card, to string) {
	u.Press(handle(card))
	u.Release(to)
}

func (u user) wantNow(want string) {
	u.t.Helper()
	if got := u.String(cards); got != want {
		u.t.Errorf("the board shows %q, want %q", got, want)
	}
}

// record begins to note each order of the cards that the page shows.
func (u user) record() {
	u.Eval(`window.shown = [`+cards+`]
		new MutationObserver(() => shown.at(-1) === `+cards+` || shown.push(`+cards+`)).observe(document.body, {subtree: true, childList: true})`, nil)
}

func (u user) wantRecord(want ...string) {
	u.t.Helper()
	if got := u.String(`shown.slice(1).join("\n")`); got != strings.Join(want, "\n") {
		u.t.Errorf("the board has shown\n%s\nwant\n%s", got, strings.Join(want, "\n"))
	}
}

// shoot takes a screenshot, except in WebKit, whose driver does not answer that command.
func (u user) shoot(name string) {
	camera, ok := u.window.(interface{ Screenshot(path string) })
	if folder := os.Getenv("LOCKSTEP_SCREENSHOT"); ok && folder != "" {
		camera.Screenshot(filepath.Join(folder, filepath.Base(u.t.Name())+"-"+name+".png"))
	}
}
