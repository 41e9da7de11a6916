package interactions_test

import (
	"net/http"
	"testing"

	"github.com/chromedp/cdproto/input"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

func TestFormRendersWhileTypingAndKeepsFocusCaretAndUndo(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		for _, path := range []string{"/live", "/plain"} {
			s.start(p, path)
			fixture.Retype(p, "#quantity", "1 000")
			p.WaitText("#total", "2000")
			p.Eval(`quantity.setSelectionRange(1, 1)`, nil)
			p.Keys("x")
			p.WaitText("#total", "?")
			fixture.WantJS(t, p, `[document.activeElement.id, quantity.value, quantity.selectionStart]`, "quantity,1x 000,2")
			p.Eval(`document.execCommand("undo")`, nil)
			p.WaitFor(`!quantity.value.includes("x") && total.textContent !== "?"`)

			p.Type("#remark", "soon")
			p.WaitText("#preview", "soon") // it appears before the field
			fixture.WantJS(t, p, `[document.activeElement.id, remark.selectionStart]`, "remark,4")
			p.Eval(`document.execCommand("undo")`, nil)
			p.WaitFor(`remark.value !== "soon"`)
		}
	})
}

func TestTypingDuringASlowRenderingStays(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/live")
		rendered, release := s.holdRendering()
		pasteOver(p, "#quantity", "2")
		rendered()
		p.Keys("5")
		release()
		p.WaitText("#total", "50")
		fixture.WantJS(t, p, `[quantity.value, quantity.selectionStart, ...totals]`, "25,2,2,4,50")
	})
}

func TestSubmitPassesASlowRenderingWhichIsThenNotShown(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		for _, c := range []struct{ quantity, outcome, total string }{{"30", "accepted", "60"}, {"13", "refused", "26"}} {
			for _, path := range []string{"/live", "/plain"} {
				s.start(p, path)
				rendered, release := s.holdRendering()
				pasteOver(p, "#quantity", "4")
				rendered()
				pasteOver(p, "#quantity", c.quantity)
				p.Keys("\r")
				fixture.WantOutcomes(t, p, c.outcome)
				p.WaitText("#total", c.total)
				release()
				pasteOver(p, "#quantity", "50")
				p.WaitText("#total", "100")
				fixture.WantJS(t, p, `totals`, "2,"+c.total+",100")
			}
		}
	})
}

func TestUpdateDuringASlowRenderingReachesTheTotal(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/live")
		rendered, release := s.holdRendering()
		pasteOver(p, "#quantity", "10")
		rendered()
		s.change(func(b *quoteBook) { b.Quote.Price = 3 })
		p.WaitText("#price", "3")
		release()
		p.WaitText("#total", "30")
	})
}

func TestTotalFollowsRowsResetsAndBack(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/live")
		p.Click("#add")
		p.WaitText("#total", "7") // the template gives the new row its cost
		p.Click("#remove")
		p.WaitText("#total", "2")
		pasteOver(p, "#quantity", "10")
		p.WaitText("#total", "20")
		p.Click("#undo")
		p.WaitText("#total", "2")

		pasteOver(p, "#quantity", "11")
		p.WaitText("#total", "22")
		p.Click("#away")
		p.WaitFor(`document.querySelector("#log")`)
		p.Eval(`history.back()`, nil)
		p.WaitText("#total", "22")
	})
}

func TestFormSaysThatItsTotalIsNotCurrent(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/plain")
		s.InterceptWith(func(w http.ResponseWriter, _ *http.Request, _ http.Handler) { w.WriteHeader(http.StatusBadGateway) })
		pasteOver(p, "#quantity", "10")
		p.WaitText("[data-ls-outcome]", "The form could not be updated. Your entries are still here: try again.")
		s.InterceptWith(nil)
		p.Keys("0")
		p.WaitText("#total", "200")
		fixture.WantJS(t, p, `document.querySelectorAll("[data-ls-outcome]").length`, "0")
	})
}

func TestFormRendersWhileItSaves(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		s.start(p, "/saving")
		pasteOver(p, "#quantity", "1 000")
		fixture.WantOutcomes(t, p, "accepted")
		p.WaitText("#total", "2000")
		fixture.WantJS(t, p, `quantity.value`, "1 000")

		pasteOver(p, buyerField, "4711")
		p.WaitText(buyerStatus, "Results: 1")
		p.WaitFor(`document.querySelector("[data-ls-saving=failed]")`)
		s.wantBuyer("7")
		p.Click("[role=option]")
		fixture.WantOutcomes(t, p, "accepted")
		s.wantBuyer("4711")
		waitBuyer(p, "Buyer 4711|4711|false|")
	})
}

func TestFormRendersWhileAWordIsComposed(t *testing.T) {
	s, p := newQuoteSite(t, ""), fixture.InChromium(t)
	s.start(p, "/live")
	p.Click("#remark")
	for _, text := range []string{"so", "soon"} {
		end := int64(len(text))
		p.Do(fixture.Step(input.ImeSetComposition, input.ImeSetCompositionParams{Text: text, SelectionStart: end, SelectionEnd: end}))
		p.WaitText("#preview", text)
	}
}
