package interactions_test

import (
	"fmt"
	"slices"
	"testing"
	"time"

	"github.com/chromedp/cdproto/emulation"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

var quoteNoon = time.Date(2026, 3, 4, 12, 0, 0, 0, time.UTC)

// timeProbes stops the page's clock at window.now and shortens its intervals. shownTimes(css) returns what the user sees, and
// unformatted counts the times that a change has left without their text, before the browser could paint.
var timeProbes = fmt.Sprintf(`{
	window.now = %d
	Date.now = () => now
	const setRealInterval = setInterval
	window.setInterval = (f, ms) => setRealInterval(f, ms === 5000 ? 10 : ms)
	const textOf = e => e.shadowRoot?.firstChild?.textContent.replace(/\s/g, " ")
	window.shownTimes = css => [...document.querySelectorAll(css + " lockstep-time")].map(textOf).join("|")
	window.unformatted = 0
	new MutationObserver(() => {
		if (window.Lockstep) unformatted += [...document.querySelectorAll("lockstep-time")].filter(e => !textOf(e)).length
	}).observe(document, {subtree: true, childList: true, attributes: true, characterData: true})
}`, quoteNoon.UnixMilli())

func waitTimes(p fixture.Window, selector, want string) {
	p.WaitFor(fmt.Sprintf("shownTimes(%q) === %q", selector, want))
}

func TestRelativeTimesCountThroughAnswersVisitsAndUpdates(t *testing.T) {
	withQuoteSite(t, func(t *testing.T, s quoteSite, p fixture.Window) {
		p.BeforeEveryPage(timeProbes)
		s.change(func(b *quoteBook) { b.Times = []time.Time{quoteNoon.Add(-3 * time.Minute)} })
		s.start(p, "/live")
		pasteOver(p, "#remark", "soon")
		waitTimes(p, "#due", "now")
		p.Click("#away")
		waitTimes(p, "#log", "3 minutes ago")

		s.change(func(b *quoteBook) {
			later := []time.Time{quoteNoon.Add(20 * time.Second), quoteNoon.Add(47 * time.Hour), quoteNoon.AddDate(0, -2, -5), quoteNoon.AddDate(-3, 0, -5)}
			b.Times = slices.Concat(later, b.Times)
		})
		waitTimes(p, "#log", "now|in 1 day|2 months ago|3 years ago|3 minutes ago")
		p.WaitFor(`shownTimes("#first").endsWith("|now")`)

		const spoken = `[...log.querySelectorAll("lockstep-time")].flatMap(e => [...e.shadowRoot.children].filter(c => !c.ariaHidden).map(c => c.textContent)).join()`
		before := p.String(spoken)
		p.Eval(`void (now += 2 * 3600e3)`, nil)
		waitTimes(p, "#log", "1 hour ago|in 1 day|2 months ago|3 years ago|2 hours ago")
		fixture.WantJS(t, p, spoken, before)
		fixture.WantJS(t, p, `[(`+spoken+`).includes("2026"), unformatted]`, "true,0")
	})
}

func TestTimeHasTheVisitorsZoneAndThePagesLanguage(t *testing.T) {
	s, p := newQuoteSite(t, " data-ls-merge"), fixture.InChromium(t)
	p.BeforeEveryPage(timeProbes)
	p.Do(fixture.Step(emulation.SetTimezoneOverride, emulation.SetTimezoneOverrideParams{TimezoneID: "Asia/Tokyo"}))
	s.change(func(b *quoteBook) { b.Times = []time.Time{quoteNoon.Add(4 * time.Hour)} })
	s.start(p, "/times")
	waitTimes(p, "#first", "Mar 5, 2026, 1:00 AM|Mar 5, 2026|1:00 AM|in 4 hours")
	s.start(p, "/times?language=de_DE")
	waitTimes(p, "#first", "05.03.2026, 01:00|05.03.2026|01:00|in 4 Stunden")
	s.change(func(b *quoteBook) { b.Times[0] = quoteNoon.Add(-time.Hour) })
	waitTimes(p, "#first", "04.03.2026, 20:00|04.03.2026|20:00|vor 1 Stunde")
	s.start(p, "/times?language=-")
	waitTimes(p, "#log", "1 hour ago")

	p.SetJavaScript(false)
	p.Goto(s.URL + "/times")
	fixture.WantJS(t, p, `log.innerText.trim()`, "2026-03-04 11:00 UTC")
}
