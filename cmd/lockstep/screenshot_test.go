//go:build unix

package main

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// pictureScale is the number of the picture's pixels for one of CSS.
const pictureScale = 1.5

// TestScreenshotOfAGeneratedList runs the README's command, and takes its picture. `make screenshot` sets LOCKSTEP_SCREENSHOT to the folder.
func TestScreenshotOfAGeneratedList(t *testing.T) {
	folder := os.Getenv("LOCKSTEP_SCREENSHOT")
	if folder == "" {
		t.Skip("run make screenshot")
	}
	t.Parallel()
	s := newStarterShell(t)
	s.run(generateCommand.FindString(readFile(t, "../../README.md")) + " && make build")
	server := s.serve()
	changeFromOutside(t, "sqlite", s.sqliteAddress(), `INSERT INTO products (id, created, name, price, stock, status) VALUES
		('a', 7, 'Cast-iron teapot', 6400, 12, 'active'), ('sencha', 6, 'Sencha', 950, 140, 'active'), ('c', 5, 'Matcha whisk', 1800, 0, 'draft'),
		('d', 4, 'Earl Grey', 725, 1260, 'active'), ('e', 3, 'Stoneware cup', 1450, 48, 'active'), ('f', 2, 'Winter blend', 890, 0, 'draft'),
		('g', 1, 'Gooseneck kettle', 8900, 7, 'active')`)

	browser := chromiumtest.Open(t)
	ada, ben := browser.Visitor(t), browser.Visitor(t)
	ada.Do(chromedp.EmulateViewport(960, 660, chromedp.EmulateScale(pictureScale)))
	ada.SetScheme("light")
	openProducts(ada, server, "Ada", "ada@example.com")
	ben.Do(chromedp.EmulateViewport(380, 660, chromedp.EmulateScale(pictureScale), chromedp.EmulateMobile))
	ben.SetScheme("dark")
	openProducts(ben, server, "Ben", "ben@example.com")

	ada.Click("#product-sencha th a")
	ada.WaitFor(`!!document.querySelector("dialog:modal")`)
	ada.Eval(`document.querySelector("dialog [name=price]").select()`, nil)
	ada.Keys("11.50")
	ada.Click("dialog .primary")
	ada.WaitText("[data-ls-flash] p", "The product is saved.")
	ada.Eval(`document.querySelector("[data-ls-flash] p").style.animation = "none"`, nil)
	ada.Press("#product-sencha th a") // highlights the row

	desktop := browser.Visitor(t)
	desktop.Do(chromedp.EmulateViewport(1400, 740, chromedp.EmulateScale(pictureScale)))
	desktop.Goto(dataURL(t, "text/html", "testdata/desktop.html"))
	for i, window := range []*chromiumtest.Page{ada, ben} {
		window.WaitText("#product-sencha [data-label=Price]", "$11.50")
		window.WaitFor(`document.getAnimations().every(a => a.playState !== "running")`)
		file := filepath.Join(t.TempDir(), "window.png")
		window.Screenshot(file)
		desktop.Eval(fmt.Sprintf(`void (document.images[%d].src = %q)`, i, dataURL(t, "image/png", file)), nil)
	}
	desktop.WaitFor(`Promise.all([...document.images].map(i => i.decode())).then(() => true)`)
	desktop.Screenshot(filepath.Join(folder, "products.png"))
}

// openProducts registers a user, and opens the list.
func openProducts(p *chromiumtest.Page, server server, name, email string) {
	p.Goto(server.URL("/register"))
	p.Type("[name=email]", email)
	p.Click("main button")
	p.WaitText("h1", "Check your e-mail")
	var link []string
	server.process.waitUntil(func() bool {
		link = regexp.MustCompile(`(?s)To: ` + email + `.*?(http://\S+)\n`).FindStringSubmatch(server.process.output())
		return link != nil
	})
	p.Goto(link[1])
	p.Type("[name=name]", name)
	p.Type("[name=password]", password)
	p.Click("main button")
	p.WaitText("[data-ls-flash] p", "Your password is saved.")
	p.Goto(server.URL("/products"))
	p.WaitFor(`document.documentElement.dataset.lsStatus === "connected"`)
}

func dataURL(t *testing.T, mediaType, file string) string {
	return "data:" + mediaType + ";base64," + base64.StdEncoding.EncodeToString([]byte(readFile(t, file)))
}
