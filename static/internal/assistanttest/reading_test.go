package assistanttest

import (
	"context"
	"fmt"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

const hebrewAnswer = "## גיבוי ב-Git\n\nGit הוא כלי לניהול גרסאות. הריצו `git log --all;` ואז המשיכו.\n\n" +
	"1. שמרו את הקבצים.\n2. Push it!\n   - בדקו את התוצאה.\n\n> גיבוי שלא נבדק אינו גיבוי.\n\n" +
	"| פקודה | משמעות |\n|:--|:--|\n| push | שליחה לשרת |\n| -1 | שגיאה |\n\n```sh\ngit push; # שליחה\n```\n\nThat is all."

func TestChatReadsWellOnScreenAndPaper(t *testing.T) {
	p := chromiumtest.Open(t).Visitor(t)
	s := &scene{t: t, model: startModel(t)}
	program := startProcess(t, "a", build(t), "-db", filepath.Join(t.TempDir(), "assistant.db"), "-api", s.model.url, "-model", "mock")
	p.Viewport(375, 667)
	signIn(p, "http://"+program.address, "דנה")

	p.Type("#text", "איך")
	checkStyle(t, p, "direction", "rtl", "#text")
	answer := s.ask(p, " מגבים?")
	answer.tokens <- hebrewAnswer
	p.WaitText("[data-status=writing] .text > p:last-child", "That is all.")
	checkStyle(t, p, "direction", "rtl", ".plain", ".text h3", ".text h3 + p", ".text ol", ".text ul", "blockquote", "table")
	checkStyle(t, p, "direction", "ltr", "p > code", "pre", ".text li + li > p", "td", "tr + tr td", "pre + p")
	checkStyle(t, p, "text-align", "right", ".text li + li > p", "th", "td")
	checkStyle(t, p, "border-right-width", "3px", "blockquote")
	checkStyle(t, p, "padding-left", "0px", ".text ol")
	close(answer.tokens)
	p.WaitText(".progress [role=status]", "The answer is complete.")

	word := strings.Repeat("w", 200)
	answer = s.ask(p, "More?")
	answer.tokens <- fmt.Sprintf("%s\n\n|%[1]s|a|\n|-|-|\n\n```\n%[1]s\n```\n\n%s", word, strings.Repeat("A paragraph.\n\n", 150))
	close(answer.tokens)
	p.WaitFor(`document.querySelectorAll("[data-status=complete]").length === 2`)
	if p.Bool(`[document.documentElement, ...document.querySelectorAll(".messages, .text")].some(e => e.scrollWidth > e.clientWidth)`) {
		t.Error("a long word is wider than its message")
	}

	p.SetScheme("dark")
	if pages := len(regexp.MustCompile(`/Type /Page\b`).FindAll(printToPDF(p), -1)); pages < 5 {
		t.Errorf("150 paragraphs are printed on %d pages", pages)
	}
	p.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		_, err := cdp.Call(ctx, target, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{
			Media: "print", Features: []*emulation.MediaFeature{{Name: "prefers-color-scheme", Value: "dark"}},
		})
		return err
	}))
	checkStyle(t, p, "color", "rgb(0, 0, 0)", ".text")
	if p.Bool(`[...document.querySelectorAll("button, textarea, label, a[href='/new'], [data-ls-as=relative]")].some(e => e.checkVisibility())`) {
		t.Error("a control or a relative time is printed")
	}
}

// checkStyle checks a computed property of the first match of each selector.
func checkStyle(t *testing.T, p *chromiumtest.Page, property, want string, selectors ...string) {
	t.Helper()
	for _, selector := range selectors {
		if got := p.String(fmt.Sprintf(`getComputedStyle(document.querySelector(%q))[%q]`, selector, property)); got != want {
			t.Errorf("%s has %s: %s, want %s", selector, property, got, want)
		}
	}
}

func printToPDF(p *chromiumtest.Page) []byte {
	var pdf []byte
	p.Do(chromedp.Func(func(ctx context.Context, target *chromedp.Target) error {
		result, err := cdp.Call(ctx, target, page.PrintToPDF, page.PrintToPDFParams{})
		pdf = result.Data
		return err
	}))
	return pdf
}
