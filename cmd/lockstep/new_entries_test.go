//go:build unix

package main

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"time"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"
)

// This file has the steps of TestStarterIsAccessibleInLightDarkAndOnAPhone in which ada leaves a page, or her session or her row ends.

// The resources that typeUnderDeletedRow needs.
const (
	customersResource = "--shared --history customers name:string"
	invoicesResource  = "--shared --under customer invoices subject:string customer:references"
)

const (
	goBack    = `void setTimeout(() => history.back())`
	goForward = `void setTimeout(() => history.forward())`
	// visibleFields is an expression for the fields of the dialog, or else of the page, that the user can change.
	visibleFields = `[...(document.querySelector("dialog") ?? document.querySelector("main")).querySelectorAll("input,textarea,select")]
		.filter((field) => field.checkVisibility() && !field.readOnly)`
	// shownEntries is an expression for what those fields show, without passwords.
	shownEntries = visibleFields + `.filter(({ type }) => type !== "password")
		.map((field) => field.name + "=" + (field.type === "checkbox" ? field.checked : field.value)).join(" & ")`
)

// leaveEachForm fills each form of the starter and the generator, leaves it, and expects its entries to return.
func (b *starterBrowser) leaveEachForm() {
	b.Goto(b.site.URL("/notes"))
	b.waitForLivePage("Notes")
	for _, link := range []string{`#menu a[href="/"]`, `#menu a[href="/auction"]`, `#menu a[href="/notes"]`, "li a"} {
		b.clickToOtherPage(link)
		entries := b.fillAll()
		b.wantEntriesAfterBack(entries, `#menu a[href="/assets"]`)
		b.wantEntriesAfterReload(entries)
	}

	b.follow("/assets", "Assets")
	for _, link := range []string{".page-header .primary", "tbody tr:nth-child(5) th a"} {
		b.clickToOtherPage(link)
		entries := b.fillAll()
		b.wantEntriesAfterBack(entries, "dialog footer a")

		b.Eval(goBack, nil)
		b.WaitFor(`!document.querySelector("dialog")`)
		b.Eval(goForward, nil)
		b.wantEntries(entries)

		b.wantEntriesAfterReload(entries)

		b.endSession()
		b.Click("dialog .primary")
		b.signIn("Assets")
		b.wantEntries(entries)
		b.Click("dialog .primary")
		b.WaitFor(`!document.querySelector("dialog")`)
	}
}

// typeUnderDeletedRow has a new invoice in the dialog on a customer's page, while another window deletes that customer.
func (b *starterBrowser) typeUnderDeletedRow() {
	other := b.site.Visitor().Get("/customers?new=1")
	other.Form("main form").Fill("email", "ada@example.com").Fill("password", password).Submit()
	other.Form("dialog form").Fill("name", "Babbage").Submit()
	b.follow("/customers", "Customers")
	b.clickToOtherPage("tbody th a")
	b.clickToOtherPage(".tab-buttons .primary")
	b.Type("dialog [name=subject]", "Gears")

	other.Form("#selection").Fill("ids", b.String(`location.pathname.split("/")[2]`)).Press("Delete")
	b.WaitText("main .empty h2", "This customer does not exist")
	b.WaitFor(`document.querySelector("dialog:modal [name=subject]")?.checkVisibility() && !document.querySelector(".tab-buttons").checkVisibility()`)
	b.WaitFor(`!document.querySelector("#row-history").checkVisibility()`)
	b.Click("dialog .primary")
	b.WaitFor(`document.querySelector("dialog").innerText.includes("This no longer exists.")`)
	b.WaitFor(shownEntries + `.startsWith("subject=Gears")`)
	b.inspect("row-deleted")

	b.AnswerDialogs(true)
	b.Click("dialog footer a")
	b.WaitFor(`!document.querySelector("dialog") && document.body.innerText.includes("This customer does not exist")`)
}

// fillAll changes each field, and returns what the fields show then.
func (b *starterBrowser) fillAll() string {
	b.t.Helper()
	b.WaitFor(visibleFields + `.length > 0`)
	var fields [][2]string
	b.Eval(visibleFields+`.map((field) => [field.name, field.role ?? field.type])`, &fields)
	before := strings.Split(b.String(shownEntries), " & ")
	for _, f := range fields {
		name, kind := f[0], f[1]
		field := fmt.Sprintf(`main [name=%q]`, name)
		switch kind {
		case "checkbox":
			b.Click(field + "[type=checkbox]")
		case "select-one":
			b.Type(field, map[string]string{"status": "On", "size": "Small"}[name])
		case "combobox":
			b.Type(field, "wooden")
			b.WaitFor(`document.querySelector("[role=option]")?.textContent.includes("Wooden")`)
			b.Click("[role=option]")
		case "date", "datetime-local": // their keys depend on the browser's language
			b.Eval(fmt.Sprintf(`(field => { field.value = "2027-05-06T07:08".slice(0, field.type === "date" ? 10 : 16)
				field.dispatchEvent(new Event("input", { bubbles: true })) })(document.querySelector(%q))`, field), nil)
		case "password":
			b.Type(field, password)
		default:
			b.Eval(fmt.Sprintf(`(field => { field.focus(); field.select() })(document.querySelector(%q))`, field), nil)
			b.Keys("4711")
		}
	}
	entries := b.String(shownEntries)
	for entry := range strings.SplitSeq(entries, " & ") {
		if slices.Contains(before, entry) {
			b.t.Errorf("the test has not changed %s", entry)
		}
	}
	return entries
}

func (b *starterBrowser) wantEntriesAfterBack(entries, link string) {
	b.t.Helper()
	b.clickToOtherPage(link)
	if b.Bool(fmt.Sprintf(`JSON.stringify({ ...sessionStorage }).includes(%q)`, password)) {
		b.t.Error("the tab's storage has a password")
	}
	b.Eval(goBack, nil)
	b.wantEntries(entries)
}

// wantEntriesAfterReload ends the session outside of the browser, whose own sign-out would delete the drafts. The page
// then asks for a reload, which leads through the sign-in.
func (b *starterBrowser) wantEntriesAfterReload(entries string) {
	b.t.Helper()
	title := b.Text("h1")
	elsewhere := b.site.Visitor()
	b.Do(chromedp.Func(func(ctx context.Context, tab *chromedp.Target) error {
		found, err := cdp.Call(ctx, tab, network.GetCookies, network.GetCookiesParams{})
		if err != nil {
			return err
		}
		request, err := http.NewRequestWithContext(ctx, http.MethodPost, b.site.URL("/sign-out"), strings.NewReader("{}"))
		if err != nil {
			return err
		}
		request.Header.Set("Content-Type", "application/json")
		for _, cookie := range found.Cookies {
			request.AddCookie(&http.Cookie{Name: cookie.Name, Value: cookie.Value})
		}
		response, err := elsewhere.Client().Do(request)
		if err != nil {
			return err
		}
		return response.Body.Close()
	}))
	// The notice is empty for a moment whenever its text changes, so one script finds the button and presses it.
	b.WaitFor(`(button => {
		if (!button || !document.querySelector("[data-ls-status=denied]")) return false
		const { x, y, width, height } = button.getBoundingClientRect()
		return document.elementFromPoint(x + width / 2, y + height / 2) === button && setTimeout(() => button.click())
	})(document.querySelector(".ls-notice button"))`)
	b.signIn(title)
	b.wantEntries(entries)
}

func (b *starterBrowser) wantEntries(entries string) {
	b.t.Helper()
	b.WaitFor(fmt.Sprintf(`%s === %q`, shownEntries, entries))
	if b.Bool(`document.body.textContent.includes("You had entered")`) {
		b.t.Errorf("the page quotes an entry of %s", entries)
	}
}

// clickToOtherPage follows a link, and waits for the end of its visit.
func (b *starterBrowser) clickToOtherPage(link string) {
	b.t.Helper()
	b.Eval(`window.hasArrived = false; addEventListener("lockstep:visit", () => { window.hasArrived = true }, { capture: true, once: true })`, nil)
	b.Click(link)
	b.WaitFor(`window.hasArrived`)
}

// export gets a file, although the user goes on in the list at once. After the session has ended, its tab leads through the sign-in to the list.
func (b *starterBrowser) export() {
	const button, list = `.page-header a[href*=".csv"]`, "/assets?q=wooden"
	folder := b.t.TempDir()
	b.Do(chromedp.Func(func(ctx context.Context, _ *chromedp.Target) error {
		c := chromedp.FromContext(ctx)
		_, err := cdp.Call(ctx, c.Browser, browser.SetDownloadBehavior, browser.SetDownloadBehaviorParams{
			Behavior: browser.SetDownloadBehaviorBehaviorAllow, BrowserContextID: c.BrowserContextID, DownloadPath: folder,
		})
		return err
	}))
	b.Goto(b.site.URL(list))
	b.waitForLivePage("Assets")
	b.Eval(`addEventListener("click", () => document.querySelector("#sort-name").click(), { once: true })`, nil)
	b.Click(button)
	b.waitUntil("the browser has saved the file", func() bool {
		file, _ := os.ReadFile(filepath.Join(folder, "assets.csv")) // it is missing at first
		return strings.Contains(string(file), "Wooden")
	})
	b.WaitFor(`location.search.includes("sort=name")`)

	b.Goto(b.site.URL(list))
	b.waitForLivePage("Assets")
	b.endSession()
	b.Eval(fmt.Sprintf(`document.querySelector(%q).target = "_self"`, button), nil) // the test cannot follow into another tab
	b.Click(button)
	b.signIn("Assets")
	b.WaitFor(fmt.Sprintf(`location.pathname + location.search === %q`, list))
}

func (b *starterBrowser) waitUntil(what string, done func() bool) {
	b.t.Helper()
	for end := time.Now().Add(time.Minute); !done(); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			b.t.Fatalf("never true: %s", what)
		}
	}
}

func (b *starterBrowser) endSession() {
	b.Do(chromedp.Func(func(ctx context.Context, tab *chromedp.Target) error {
		_, err := cdp.Call(ctx, tab, network.ClearBrowserCookies, cdp.Empty{})
		return err
	}))
}

// signIn fills the sign-in page, and waits for the page with this title.
func (b *starterBrowser) signIn(title string) {
	b.t.Helper()
	b.WaitFor(`document.querySelector("h1")?.textContent === "Sign in" && document.readyState === "complete"`)
	b.Type("[name=email]", "ada@example.com")
	b.Type("[name=password]", password)
	b.Click("main button")
	b.waitForLivePage(title)
}
