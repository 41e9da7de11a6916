//go:build unix

package main

import "github.com/chromedp/chromedp/kb"

// useHistory is a step of TestStarterIsAccessibleInLightDarkAndOnAPhone. It needs the customersResource.
func (b *starterBrowser) useHistory() {
	other := b.site.Visitor().Get("/customers?new=1")
	other.Form("main form").Fill("email", "ada@example.com").Fill("password", password).Submit()
	other.Form("dialog form").Fill("name", "Mill").Submit()
	b.follow("/customers", "Customers")
	b.clickToOtherPage("tbody th a")
	b.WaitText("#row-history header p", "Ada Lovelace added this")
	other.Goto(b.String(`location.pathname`) + "?edit-row=1")
	other.Form("dialog form").Fill("name", "Mill & Sons").Press("Save")
	b.WaitText("#row-history ins", "Mill & Sons")
	b.inspect("history")

	b.AnswerDialogs(true)
	b.clickToOtherPage(".page-header a")
	b.Click("dialog .danger")
	b.WaitText("#undo-text", "“Mill & Sons” is deleted.")
	b.WaitFor(`document.activeElement.textContent === "Undo"`)
	b.inspect("undo")
	b.Keys(kb.Enter)
	b.WaitText("[data-ls-flash] p", "1 customer is restored.")
	b.WaitText("tbody th", "Mill & Sons")

	b.Click("tbody .select input")
	b.Click(".bulk .danger")
	b.WaitFor(`document.activeElement.textContent === "Undo"`)
	b.clickToOtherPage(`.page-header a[href$="/deleted"]`)
	b.WaitText("tbody th", "Mill & Sons")
	b.inspect("deleted")
	b.Type("[role=search] [name=q]", "sons")
	b.WaitText("#total", "1–1 of 1")
	b.Click("tbody button")
	b.WaitText("[data-ls-flash] p", "The customer is restored.")
	b.Click(".deleted-rows a.button")
	b.WaitText("tbody th", "Babbage") // of typeUnderDeletedRow
}
