//go:build unix

package main

import (
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// assetsResource has the path of the style sheet.
const assetsResource = "assets name:string price:money stock:int status:enum:draft,active,on_hold 'size:enum:small,large?' " +
	"insured:bool 'weight:float?' 'bought:date?' 'checked:datetime?' 'part_of:references:assets?' 'notes:text?'"

// If LOCKSTEP_SCREENSHOT names a folder, this test puts pictures of all pages there.
func TestStarterIsAccessibleInLightDarkAndOnAPhone(t *testing.T) {
	t.Parallel()
	b := openStarterBrowser(t)
	s := builtApplication.copy(t)
	server := s.serve()
	b.site = server.Site

	for _, path := range []string{"sign-in", "register", "forgot-password", "password", "missing"} {
		b.Goto(b.site.URL("/" + path))
		b.inspect(path)
	}
	for _, path := range []string{"/sign-in", "/register", "/forgot-password"} {
		b.Goto(b.site.URL(path))
		b.wantEntriesAfterBack(b.fillAll(), "main p a")
	}
	b.register(server.process)
	b.useExamples()
	b.useResource()
	b.deleteRowInUse()
	b.leaveEachForm()
	b.typeUnderDeletedRow()
	b.useHistory()
	b.export()
	b.useList(s.sqliteAddress())
	b.useImport()
	b.useTeam()

	s.run("bin/myapp admin grant ada@example.com")
	b.Goto(b.site.URL("/change-password"))
	b.Click(".user")
	b.inspect("account")
	b.Click(`a[href="/ops/"]`)
	b.WaitFor(`location.pathname === "/ops/" && !document.querySelector("link[href^='/assets/']")`)

	b.Goto(b.site.URL("/notes"))
	b.Click(".user")
	b.Click("#user-menu button")
	b.WaitText("[data-ls-flash] p", "You have signed out.")
	b.Goto(b.site.URL("/notes"))
	b.signIn("Notes")

	b.SetJavaScript(false)
	b.Goto(b.site.URL("/assets"))
	b.Click("tbody th a")
	b.WaitFor(`document.querySelector("dialog") && document.readyState === "complete"`)
	b.inEachLook("no-script", func(string) {}) // axe-core needs timers
	b.Click("dialog .primary")
	b.WaitText("[data-ls-flash] p", "The asset is saved.")
}

// nodePackage returns the folder of an npm package. If it is missing, the test is skipped, or fails if LOCKSTEP_TEST_REQUIRE_NODE=1.
func nodePackage(t *testing.T, name string) string {
	folder, err := filepath.Abs("../../static/node_modules/" + name)
	must(t, err)
	if _, err := os.Stat(folder); err != nil && os.Getenv("LOCKSTEP_TEST_REQUIRE_NODE") == "1" {
		t.Fatalf("%v: run npm --prefix static ci", err)
	} else if err != nil {
		t.Skipf("%v: run npm --prefix static ci", err)
	}
	return folder
}

// starterBrowser is ada's window.
type starterBrowser struct {
	*chromiumtest.Page
	t    *testing.T
	site *webtest.Site
	axe  string // the source of axe-core
}

func openStarterBrowser(t *testing.T) *starterBrowser {
	axe := readFile(t, nodePackage(t, "axe-core"), "axe.min.js")
	b := &starterBrowser{Page: chromiumtest.Open(t).Visitor(t), t: t, axe: axe}
	b.Viewport(1280, 800)
	// A toast must not fade while a slow machine inspects it.
	b.BeforeEveryPage(`const still = new CSSStyleSheet();
		still.replaceSync("[data-ls-flash] > p { animation: none !important }");
		document.adoptedStyleSheets = [still]`)
	return b
}

// register ends on the chat, with a toast.
func (b *starterBrowser) register(program *process) {
	b.Goto(b.site.URL("/register"))
	b.Type("[name=email]", "ada@example.com")
	b.Click("main button")
	b.WaitText("h1", "Check your e-mail")
	b.inspect("link-sent")
	var link []string
	program.waitUntil(func() bool {
		link = regexp.MustCompile(`(http://\S+/link\S+)\n`).FindStringSubmatch(program.output())
		return link != nil
	})
	b.Goto(link[1])
	b.Type("[name=name]", "Ada Lovelace")
	b.Type("[name=password]", password)
	b.inspect("new-password")
	b.wantEntriesAfterBack("name=Ada Lovelace", ".brand")
	b.Type("[name=password]", password)
	b.Click("main button")
	b.waitForLivePage("Public chat")
	b.WaitText("[data-ls-flash] p", "Your password is saved.")
	b.inspect("toast")
}

func (b *starterBrowser) useExamples() {
	b.Type("[name=text]", "Hello")
	b.Click("main button")
	b.WaitText("li p", "Ada Lovelace Hello")
	// The update can arrive before the answer. Until then, another click counts as the same submit.
	b.WaitFor(`!document.querySelector("form[aria-busy=true]") && document.querySelector("[name=text]").value === ""`)
	b.Click("main button")
	b.WaitText("[data-ls-error]", "Enter 1 to 500 characters.")
	b.inspect("chat")

	b.follow("/notes", "Notes")
	b.Type("[name=text]", "Buy milk")
	b.Click("main button")
	b.WaitText("li span", "Buy milk")
	b.inspect("notes")
	b.Click("li a")
	b.waitForLivePage("Edit a note")
	b.WaitText("#menu [aria-current]", "Notes")
	b.inspect("note")

	b.follow("/auction", "Auction")
	b.inspect("actor")
}

func (b *starterBrowser) useResource() {
	b.follow("/assets", "Assets")
	b.inspect("empty")

	other := b.site.Visitor().Get("/sign-in")
	other.Form("main form").Fill("email", "ada@example.com").Fill("password", password).Submit()
	for i := range 26 {
		other.Goto("/assets?new=1")
		form := other.Form("dialog form").Fill("name", fmt.Sprint("Ladder ", i)).Fill("price", fmt.Sprint(i*99)).Fill("stock", "3")
		if i%2 == 0 {
			form.Fill("name", strings.Repeat("Long", i+1)).Fill("notes", strings.Repeat("Many words. ", 30))
			form.Fill("status", "active").Fill("insured", "on").Fill("weight", "1.5").Fill("bought", "2026-03-04").Fill("checked", "2026-03-04T09:30")
		}
		form.Submit()
	}
	b.WaitText("#total", "1–25 of 26")
	b.Click("[data-select-all]")
	b.Click("tbody .select input")
	b.WaitFor(`document.querySelectorAll("[name=ids]:checked").length === 24 && document.querySelector("[data-select-all]").indeterminate`)
	b.inspect("list")
	b.Click(".bulk [type=reset]")
	b.WaitFor(`!document.querySelector(".bulk").checkVisibility() && !document.querySelector("[data-select-all]").indeterminate`)

	b.Click("tbody th a")
	b.WaitFor(`document.querySelector("dialog:modal")`)
	b.Type("dialog [name=name]", "Wooden ")
	other.Goto(b.String(`location.pathname + location.search`))
	other.Form("dialog form").Fill("name", "Ladder of steel").Submit()
	b.WaitFor(`document.querySelector("[data-ls-conflict]")`)
	b.inspect("conflict")
	b.Click("[data-ls-conflict] button")
	b.Click("dialog .primary")
	b.WaitText("[data-ls-flash] p", "The asset is saved.")
}

// deleteRowInUse checks that a refusal is in view, although the list and the dialog are longer than the window.
func (b *starterBrowser) deleteRowInUse() {
	const isInView = `[...document.querySelectorAll("%s [data-ls-outcome]")].some((alert) => {
		const { x, y, width, height } = alert.getBoundingClientRect();
		return alert.textContent.includes("Nothing was deleted") && alert.contains(document.elementFromPoint(x + width / 2, y + height / 2));
	})`
	b.AnswerDialogs(true)
	b.Click("tbody tr:nth-child(2) th a")
	b.WaitFor(`document.querySelector("dialog:modal")`)
	b.Type("dialog [role=combobox]", "wooden")
	b.WaitFor(`document.querySelector("dialog [role=option]")?.textContent.includes("Wooden")`)
	b.Click("dialog [role=option]")
	b.Click("dialog .primary")
	b.WaitFor(`!document.querySelector("dialog")`)

	b.Viewport(1280, 600)
	b.Click("tbody .select input")
	b.Click(".bulk .danger")
	b.WaitFor(fmt.Sprintf(isInView, "#selection"))
	b.Click("tbody th a")
	b.WaitFor(`document.querySelector("dialog:modal")`)
	b.Click("dialog .danger")
	b.WaitFor(fmt.Sprintf(isInView, "#delete"))
	b.inspect("in-use")
}

// useTeam ends with a dialog that has an entry while another window deletes its team.
func (b *starterBrowser) useTeam() {
	name := strings.Repeat("Acme", 25)
	b.Goto(b.site.URL("/teams"))
	b.waitForLivePage("Teams")
	b.Type("[name=name]", name)
	b.Click("main button")
	b.waitForLivePage("Clients")
	team := strings.TrimSuffix(b.String(`location.pathname`), "/clients")
	b.follow(team+"/memberships", "Members")
	b.Type("[name=email]", "ben@example.com")
	b.Click("#invitations button")
	b.WaitText("#invitations li b", "ben@example.com")
	b.Click(".team-switcher button")
	b.inspect("members")
	b.Click(`#team-menu a[href="/teams"]`)
	b.waitForLivePage("Teams")
	b.inspect("teams")

	b.Goto(b.site.URL(team + "/clients?new=1"))
	b.waitForLivePage("Clients")
	b.Type("dialog [name=name]", "Babbage")
	other := b.site.Visitor().Get(team + "/memberships")
	other.Form("main form").Fill("email", "ada@example.com").Fill("password", password).Submit()
	other.Form("#delete-team form").Fill("confirmation", name).Submit()
	b.WaitFor(`document.body.innerText.includes("Your access to this team has ended") && !/client|Acme/i.test(document.body.innerText)`)
	b.WaitFor(`!document.querySelector(":modal") && document.querySelector(".ls-notice button")?.checkVisibility()`)
	b.AnswerDialogs(true)
	b.Click(".team-ended .button")
	b.waitForLivePage("Teams")
}

// follow clicks on an item of the menu.
func (b *starterBrowser) follow(path, title string) {
	b.t.Helper()
	b.Click(`#menu a[href^="` + path + `"]`)
	b.waitForLivePage(title)
}

func (b *starterBrowser) waitForLivePage(title string) {
	b.t.Helper()
	b.WaitText("h1", title)
	b.WaitFor(`document.documentElement.dataset.lsStatus === "connected"`)
}

// inspect reports what axe-core finds on the page.
func (b *starterBrowser) inspect(name string) {
	b.t.Helper()
	const findBarriers = `axe.run(document, { preload: false, resultTypes: ["violations"] }).then(({ violations }) =>
		violations.map(({ id, nodes }) => id + ": " + nodes[0].html + " " + nodes[0].failureSummary))`
	b.WaitFor(`document.readyState === "complete" && !document.querySelector("form[aria-busy=true]")`)
	if !b.Bool(`"axe" in window`) {
		b.Eval(b.axe, nil)
	}
	b.inEachLook(name, func(look string) {
		var barriers []string
		b.Eval(findBarriers, &barriers)
		for _, barrier := range barriers {
			b.t.Errorf("%s: %s", look, barrier)
		}
	})
}

// inEachLook shows the page on a phone and then on a desktop, and checks that it fits. The short run has one color scheme for each.
func (b *starterBrowser) inEachLook(name string, check func(look string)) {
	pictures := os.Getenv("LOCKSTEP_SCREENSHOT")
	looks := []struct {
		scheme string
		width  int
	}{{"light", 390}, {"dark", 1280}, {"dark", 390}, {"light", 1280}}
	if !full && pictures == "" {
		looks = looks[2:]
	}
	for _, l := range looks {
		look := fmt.Sprintf("%s-%s-%d", name, l.scheme, l.width)
		b.SetScheme(l.scheme)
		b.Viewport(l.width, 800)
		if b.Bool(`document.documentElement.scrollWidth > innerWidth`) {
			b.t.Errorf("%s: the page is wider than the window", look)
		}
		if pictures != "" {
			b.Screenshot(filepath.Join(pictures, look+".png"))
		}
		check(look)
	}
}
