package interactions_test

import (
	"fmt"
	"net/http"
	"testing"

	"github.com/chromedp/chromedp/kb"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/internal/fixture"
	"github.com/lockstep-go/lockstep/views"
)

const (
	buyerField  = "[role=combobox]"
	buyerStatus = "lockstep-combobox [role=status]"
	// buyerState is an expression for the text of the combobox, the id that it submits, whether it is expanded, and its active option.
	// It makes no FormData: WebKit can run the client in the middle of that, and the client then cannot make its own.
	buyerState = `(box => [box.value, box.form.elements.buyer.value, box.ariaExpanded,
		document.getElementById(box.getAttribute("aria-activedescendant"))?.textContent].join("|"))(document.querySelector("[role=combobox]"))`
)

func waitBuyer(p fixture.Window, want string) { p.WaitFor(fmt.Sprintf("%s === %q", buyerState, want)) }

// pressArrows presses the key for down for each v, and that for up for each ^.
func pressArrows(p fixture.Window, arrows string) {
	keys := map[rune]string{'v': "\uE015", '^': "\uE013"} // of WebDriver
	if _, ok := p.(*chromiumtest.Page); ok {
		keys = map[rune]string{'v': kb.ArrowDown, '^': kb.ArrowUp}
	}
	for _, arrow := range arrows {
		p.Keys(keys[arrow])
	}
}

func (s quoteSite) wantBuyer(want string) {
	s.T.Helper()
	if got := s.book().Quote.Buyer; got != want {
		s.T.Errorf("the stored buyer is %q, want %q", got, want)
	}
}

func TestComboboxIsUsedWithTheKeyboard(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		for _, path := range []string{"/live", "/search"} {
			s.start(p, path)
			waitBuyer(p, "Buyer 7|7|false|")
			fixture.Retype(p, buyerField, "r 4")
			p.WaitText(buyerStatus, "More than 20 results. Type more to narrow them down.")
			p.Keys("71")
			p.WaitText(buyerStatus, "Results: 11")
			fixture.WantJS(t, p, buyerState, "r 471||true|")
			fixture.WantJS(t, p, `(list => [list.role, list.ariaLabel, list.children.length])(document.getElementById(document.activeElement.getAttribute("aria-controls")))`,
				"listbox,Buyer,11")
			pressArrows(p, "^")
			fixture.WantJS(t, p, buyerState, "r 471||true|Buyer 4719")
			p.Keys("\x1b")
			fixture.WantJS(t, p, buyerState, "r 471||false|")
			pressArrows(p, "vvvv^")
			p.Keys("\r")
			fixture.WantJS(t, p, buyerState+` + (quote.ariaBusy ?? "") + outcomes`, "Buyer 4711|4711|false|")
			p.Keys("\r")
			fixture.WantOutcomes(t, p, "accepted")
			s.wantBuyer("4711")
			waitBuyer(p, "Buyer 4711|4711|false|")
			fixture.WantJS(t, p, `document.activeElement.role + (document.activeElement.value === document.activeElement.defaultValue)`, "comboboxtrue")
			p.Keys("\t")
			fixture.WantJS(t, p, `document.activeElement.id`, "quantity")
		}
	})
}

func TestComboboxOffersItsFirstChoicesInAModalDialog(t *testing.T) {
	const showsFirst = `[...document.querySelectorAll("[role=listbox]:not([hidden]) > *")].map(o => o.textContent).join().startsWith("Buyer 1,Buyer 2,")`
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/first")
		p.Eval(`window.box = document.createElement("dialog"); quote.before(box); box.append(quote); box.showModal()`, nil)
		p.Click(buyerField)
		p.WaitFor(showsFirst)
		p.Keys("\x1b")
		fixture.WantJS(t, p, buyerState+` + box.open`, "Buyer 7|7|false|true")

		pasteOver(p, buyerField, "4711")
		p.WaitText(buyerStatus, "Results: 1")
		p.Click("[role=option]")
		pressArrows(p, "v")
		p.WaitFor(showsFirst)
		waitBuyer(p, "Buyer 4711|4711|true|Buyer 4711")

		pasteOver(p, buyerField, "Nobody")
		p.WaitText(buyerStatus, "No results.")
		p.Keys("\b\b\b\b\b\b")
		p.WaitFor(showsFirst)
		pressArrows(p, "vv")
		p.Keys("\r")
		p.Keys("\r")
		fixture.WantOutcomes(t, p, "accepted")
		s.wantBuyer("2")
		p.Keys("\x1b")
		p.WaitFor(`!box.open`)
	})
}

func TestComboboxKeepsItsChoiceIfTabFollowsTheArrowThatOpensItsList(t *testing.T) {
	s, p := newQuoteSite(t, ""), fixture.InChromium(t)
	s.start(p, "/first")
	p.Type(buyerField, "")
	pressArrows(p, "v")
	p.Keys("\t")
	fixture.WantJS(t, p, buyerState, "Buyer 7|7|false|")
}

func TestComboboxDoesNotTakeFirstChoicesForResults(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/first")
		_, release := s.holdRendering()
		defer release()
		pasteOver(p, buyerField, "4711")
		pressArrows(p, "v")
		fixture.WantJS(t, p, buyerState, "4711||false|")
	})
}

func TestComboboxKeepsAFirstChoiceThatAnUpdateNoLongerOffers(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/newest")
		fixture.Retype(p, "#quantity", "5")
		p.Click(buyerField)
		p.Click("[role=option]")
		p.WaitFor(`totals.includes("10")`) // the choice has rendered the form again
		s.change(func(b *quoteBook) { b.Quote.Price = 3 })
		p.WaitText("#price", "3")
		p.Click("#save")
		fixture.WantOutcomes(t, p, "accepted")
		s.wantBuyer("2")
	})
}

// A widget or the answer to a conflict changes the select. The options of another field can depend on it.
func TestComboboxRendersItsFormAgainAfterEachChangeOfItsChoice(t *testing.T) {
	s, p := newQuoteSite(t, ""), fixture.InChromium(t)
	s.start(p, "/first")
	rendered, release := s.holdRendering()
	defer release()
	p.Eval(`quote.elements.buyer.value = "2"; void quote.elements.buyer.dispatchEvent(new Event("change", { bubbles: true }))`, nil)
	rendered()
}

func TestComboboxSubmitsNoRecordThatItDoesNotShow(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/live")
		rendered, release := s.holdRendering()
		pasteOver(p, buyerField, "Nobody")
		p.Keys("\r")
		fixture.WantJS(t, p, `[document.activeElement.validationMessage, new FormData(quote).get("buyer"), quote.ariaBusy, outcomes]`,
			"Choose an entry from the list, or clear the field.,,,")
		rendered()
		release()
		p.WaitText(buyerStatus, "No results.")

		fixture.Retype(p, buyerField, "\b")
		p.Click("#save")
		fixture.WantOutcomes(t, p, "refused")
		p.WaitFor(`document.activeElement.role === "combobox" && document.activeElement.ariaInvalid`)
		fixture.WantJS(t, p, `document.getElementById(document.activeElement.getAttribute("aria-describedby")).textContent`, "Choose a buyer.")
		s.wantBuyer("7")

		p.Click("#undo")
		waitBuyer(p, "Buyer 7|7|false|")
	})
}

func TestComboboxShowsWhatItWouldSendIfTheUserTypesOnDuringASubmit(t *testing.T) {
	for _, c := range []struct{ name, keys, want string }{
		{"in another field", "\tDesk", "Desk,Buyer 4711,4711"},
		{"in the combobox", "4712", ",4712,"},
	} {
		t.Run(c.name, func(t *testing.T) {
			s := fixture.NewSite(t, fixture.Within(views.Object(fixture.Desks.Ref("a")), fixture.Within(views.Form(fixture.SaveOrder, "/order"),
				views.Combobox("city", "Buyer", "", buyers{}), `<input id="title" name="title"><button>Order</button>`)))
			p := fixture.InChromium(t)
			s.Open(p)
			p.Type("#title", "Lamp")
			pasteOver(p, buyerField, "4711")
			p.WaitText(buyerStatus, "Results: 1")
			p.Click("[role=option]")
			arrived, release := s.HoldFirst(fixture.IsSubmit)
			p.Keys("\r")
			arrived()
			p.Keys(c.keys)
			release()
			fixture.WantOutcomes(t, p, "accepted")
			fixture.WantJS(t, p, `["#title", "[role=combobox]", "select"].map((field) => document.querySelector(field).value)`, c.want)
		})
	}
}

func TestComboboxRepeatsAFailedSearchWhenItsListIsOpened(t *testing.T) {
	s, p := newQuoteSite(t, ""), fixture.InChromium(t)
	s.start(p, "/search")
	s.InterceptWith(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) { w.WriteHeader(http.StatusBadGateway) })
	pasteOver(p, buyerField, "4711")
	p.WaitFor(`!!document.querySelector("[data-ls-outcome]")`)
	s.InterceptWith(nil)
	pressArrows(p, "v")
	p.WaitText(buyerStatus, "Results: 1")
}

func TestComboboxReplacesTheLabelByWhatIsTypedAfterAClick(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/live")
		p.Click(buyerField)
		s.change(func(b *quoteBook) { b.Quote.Buyer = "8" })
		waitBuyer(p, "Buyer 8|8|false|")
		p.Keys("4711")
		p.WaitText(buyerStatus, "Results: 1")
		p.Click("[role=option]")
		p.Click(buyerField) // it has the focus already
		p.Keys("12")
		p.Click("#price")   // the next click must not make a double click
		p.Click(buyerField) // a click selects no search text
		p.Keys("34")
		waitBuyer(p, "1234||true|")

		s.start(p, "/live")
		p.Eval(`document.querySelector("[role=combobox]").focus()`, nil) // as a dialog does
		p.Keys("4711")
		waitBuyer(p, "4711||true|")
		p.Keys("\x1b\x1b\t")
		p.Eval(`document.querySelector("[role=combobox]").focus(); document.activeElement.style.cssText = "text-align: center"`, nil)
		p.Click(buyerField) // on the selected label
		p.Keys("1234")
		waitBuyer(p, "1234||true|")
	})
}

func TestComboboxChoosesTheRecordWhoseWholeLabelIsTyped(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/search")
		search := func(text string) {
			pasteOver(p, buyerField, text)
			p.WaitFor(fmt.Sprintf(`quote.querySelector("[data-ls-results]").dataset.lsResults === %q`, text))
		}
		search(" buyer 471 ")
		fixture.WantJS(t, p, buyerState, " buyer 471 ||true|")
		p.Keys("\t")
		fixture.WantJS(t, p, buyerState+` + document.activeElement.id`, "Buyer 471|471|false|quantity")

		search("Buyer 472")
		pressArrows(p, "vv")
		p.Keys("\t")
		fixture.WantJS(t, p, buyerState, "Buyer 4720|4720|false|")

		search("4711") // the only result has another label
		p.Keys("\t")
		fixture.WantJS(t, p, buyerState, "4711||false|")

		search("Buyer 473")
		p.Keys("\r")
		fixture.WantJS(t, p, buyerState+` + (quote.ariaBusy ?? "") + outcomes`, "Buyer 473|473|false|")

		search("Buyer 4741")
		p.Click("#save")
		fixture.WantOutcomes(t, p, "accepted")
		s.wantBuyer("4741")
	})
}

func TestComboboxChoosesAfterAnEnterThatPrecedesItsResults(t *testing.T) {
	cases := []struct{ name, keys, arrows, want string }{
		{"Enter", "71\r", "", "Buyer 471|471|false|"},
		{"typing on", "7\r1", "", "Buyer 471||true|"},
		{"an arrow", "71\r", "v", "Buyer 471||true|"},
		{"a second Enter, which the browser refuses", "71\r\r", "", "Buyer 471||true| invalid"},
	}
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		for _, c := range cases {
			t.Log(c.name)
			s.start(p, "/search")
			p.Eval(`window.told = ""; addEventListener("invalid", () => { told = " invalid" }, true)`, nil)
			pasteOver(p, buyerField, "Buyer 4")
			p.WaitFor(`quote.querySelector("[data-ls-results]").dataset.lsResults === "Buyer 4"`)
			rendered, release := s.holdRendering()
			p.Keys(c.keys)
			pressArrows(p, c.arrows)
			rendered()
			release()
			p.WaitFor(`quote.querySelector("[data-ls-results]").dataset.lsResults === "Buyer 471"`)
			fixture.WaitJS(p, buyerState+` + told`, c.want)
		}
	})
}

func TestComboboxThatIsLeftBeforeItsResultsChoosesOrTells(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/search")
		pasteOver(p, buyerField, "Buyer 471")
		p.WaitText(buyerStatus, "Results: 11")
		rendered, release := s.holdRendering()
		p.Keys("1\t")
		rendered()
		fixture.WantJS(t, p, buyerState, "Buyer 4711||false|")
		release()
		waitBuyer(p, "Buyer 4711|4711|false|")
		fixture.WantJS(t, p, `document.activeElement.id`, "quantity")

		for _, noValidate := range []string{"false", "true"} {
			s.start(p, "/search")
			p.Eval(`quote.noValidate = `+noValidate, nil)
			rendered, release = s.holdRendering()
			pasteOver(p, buyerField, "Buyer 1234")
			rendered()
			p.Click("#save")
			release()
			p.WaitFor(`quote.querySelector("[data-ls-found]")`)
			fixture.WantJS(t, p, `document.activeElement.validationMessage + outcomes`, "Choose an entry from the list, or clear the field.")
			p.Click("#save")
			fixture.WantOutcomes(t, p, "accepted")
			s.wantBuyer("1234")
		}
	})
}

func TestComboboxKeepsAChoiceThatALateAnswerLacks(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		for _, path := range []string{"/live", "/search"} {
			s.start(p, path)
			pasteOver(p, buyerField, "4711")
			p.WaitText(buyerStatus, "Results: 1")
			rendered, release := s.holdRendering()
			pasteOver(p, buyerField, "1234")
			rendered()
			p.Click("[role=option]")
			release()
			p.WaitFor(`quote.querySelector("[data-ls-results]").dataset.lsResults !== "4711"`)
			fixture.WantJS(t, p, buyerState, "Buyer 4711|4711|false|")
			p.Click("#save")
			fixture.WantOutcomes(t, p, "accepted")
			s.wantBuyer("4711")
		}
	})
}

func TestComboboxFollowsUpdatesAndShowsConflicts(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/live")
		p.Click(buyerField)
		s.change(func(b *quoteBook) { b.Quote.Buyer = "8" })
		waitBuyer(p, "Buyer 8|8|false|")
		pasteOver(p, "#quantity", "10")
		p.WaitText("#total", "20")
		s.change(func(b *quoteBook) { b.Quote.Buyer = "9" })
		waitBuyer(p, "Buyer 9|9|false|")

		pasteOver(p, buyerField, "4711")
		p.WaitText(buyerStatus, "Results: 1")
		pressArrows(p, "v")
		s.change(func(b *quoteBook) { b.Quote.Price = 3 })
		p.WaitText("#total", "30")
		fixture.WantJS(t, p, buyerState, "4711||true|Buyer 4711")
		p.Keys("\r")
		s.change(func(b *quoteBook) { b.Quote.Buyer = "10" })
		fixture.WaitConflicts(p, "buyer=Buyer 10")
		fixture.WantJS(t, p, buyerState, "Buyer 4711|4711|false|")
		fixture.ChooseInConflict(p, "buyer", "saved")
		waitBuyer(p, "Buyer 10|10|false|")
	})
}

// WebKit empties fields with autocomplete="off" in a page that it has kept, and a combobox has two.
func TestComboboxHasItsChoiceAfterALoadAndBack(t *testing.T) {
	fixture.AlwaysInEachBrowser(t, func(t *testing.T, p fixture.Window) {
		s := newQuoteSite(t, "")
		s.start(p, "/first")
		pasteOver(p, buyerField, "4711")
		p.WaitFor(`document.querySelector("[role=option]")?.textContent === "Buyer 4711"`)
		p.Click("[role=option]")
		p.Eval(`void setTimeout(() => location.assign("/newest"))`, nil)
		p.WaitFor(`location.pathname === "/newest" && document.readyState === "complete"`)
		p.Eval(fixture.GoBack, nil)
		p.WaitFor(`location.pathname === "/first" && document.readyState === "complete"`)
		p.Eval(`new Promise((resolve) => setTimeout(resolve))`, nil)
		p.WaitFor(buyerState + `.startsWith("Buyer 4711|4711|")`)
	})
}

func TestComboboxWorksWithoutJavaScript(t *testing.T) {
	s, p := newQuoteSite(t, ""), fixture.InChromium(t)
	p.SetJavaScript(false)
	p.Goto(s.URL + "/plain")
	fixture.WantJS(t, p, `["[role=combobox]", "[type=search]", "select"].map(css => document.querySelector(css).checkVisibility())`, "false,true,true")
	p.Type("[type=search]", "4711\r")
	p.WaitText("[data-ls-results]", "Results: 1")
	fixture.WantJS(t, p, `[...quote.buyer.options].map(o => o.text + (o.selected ? "!" : ""))`, "Nothing chosen,Buyer 4711,Buyer 7!")
	p.Eval(`quote.buyer.value = "4711"`, nil)
	p.Click("#save")
	p.WaitFor(`document.querySelector("[role=combobox]")?.value === "Buyer 4711"`)
	s.wantBuyer("4711")
}

func TestComboboxShowsItsWholeListWhereverItIs(t *testing.T) {
	// isWhole reports whether the list adjoins its field, and a click would reach its corners and the active option.
	const isWhole = `(() => {
		const field = document.querySelector("[role=combobox]"), popup = document.querySelector("[role=listbox]").parentNode
		const [at, box] = [field, popup].map(e => e.getBoundingClientRect())
		const isSeen = e => (({left, right, top, bottom}) => [left + 24, right - 24].every(x => [top + 4, bottom - 4].every(y =>
			e.contains(document.elementFromPoint(x, y)))))(e.getBoundingClientRect())
		return [box.top - at.bottom, at.top - box.bottom].some(gap => gap >= 0 && gap < 8) && box.height > 100 &&
			isSeen(popup) && isSeen(popup.querySelector("[aria-selected=true]"))
	})()`
	const short = `box.style.cssText = "height: 80px; overflow: auto; transform: scale(1);`
	places := []struct{ name, tag, show string }{
		{"dialog", "dialog", short + `"; box.showModal()`},
		{"popover", "div", short + `"; box.popover = "auto"; box.showPopover()`},
		{"box", "div", short + `"`},
		{"bottom", "div", short + `margin-top: calc(100vh - 100px)"; box.dir = "rtl"`},
	}
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		p.(interface{ Viewport(width, height int) }).Viewport(360, 640)
		for _, place := range places {
			s.start(p, "/search")
			p.Eval(fmt.Sprintf(`window.box = document.createElement(%q); quote.before(box); box.append(quote); %s`, place.tag, place.show), nil)
			pasteOver(p, buyerField, "r 471")
			p.WaitText(buyerStatus, "Results: 11")
			pressArrows(p, "^")
			p.WaitFor(isWhole)
			p.Eval(`box.scrollTop = 8`, nil)
			p.WaitFor(isWhole)
			p.Eval(`box.scrollTop = 999`, nil)
			p.WaitFor(`getComputedStyle(document.querySelector("[role=listbox]")).visibility === "hidden"`)
			pressArrows(p, "^")
			p.WaitFor(isWhole)
			p.Click("[aria-selected=true]")
			waitBuyer(p, "Buyer 4718|4718|false|")
			fixture.WantJS(t, p, `box.offsetHeight > 0`, "true")
		}
	})
}
