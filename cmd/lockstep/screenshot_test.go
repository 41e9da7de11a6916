//go:build unix

package main

import (
	"encoding/base64"
	"fmt"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/chromedp/chromedp"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// pictureScale is the number of the picture's pixels for one of CSS.
const pictureScale = 1.5

// pictureRows are what the picture shows. The file has only a description, which is enough for its link.
const pictureRows = `
	INSERT INTO teams (id, created, name) VALUES ('acme', 1, 'Acme');
	INSERT INTO memberships (team_id, user_id, created, role) SELECT 'acme', id, 1, 'owner' FROM users;
	INSERT INTO customers (id, team_id, created, name, email, notes) VALUES ('mill', 'acme', 1, 'Mill & Sons', 'office@mill.example', 'Pays within 14 days.');
	INSERT INTO stored_files VALUES ('{"key": "k", "name": "offer.pdf", "size": 84000}', 'k');
	INSERT INTO invoices (id, team_id, created, subject, customer_id, status, due, pdf) VALUES
		('july', 'acme', 4, 'Workshop in July', 'mill', 'draft', '2027-07-30', (SELECT description FROM stored_files)),
		('b', 'acme', 3, 'Spare parts', 'mill', 'sent', '2027-07-16', NULL), ('c', 'acme', 2, 'Maintenance', 'mill', 'paid', '2027-06-25', NULL),
		('d', 'acme', 1, 'Training', 'mill', 'paid', '2027-06-04', NULL);
	INSERT INTO invoice_lines (id, team_id, created, invoice_id, position, item, quantity, price) VALUES
		('1', 'acme', 1, 'july', 0, 'Workshop day', 2, 48000), ('2', 'acme', 1, 'july', 1, 'Manual', 12, 950),
		('3', 'acme', 1, 'b', 0, 'Bearing', 4, 3150), ('4', 'acme', 1, 'c', 0, 'Hour', 6, 8500), ('5', 'acme', 1, 'd', 0, 'Day', 1, 64000)`

// TestScreenshotOfGeneratedPages runs the README's first commands, and takes its picture. `make screenshot` sets LOCKSTEP_SCREENSHOT to the folder.
func TestScreenshotOfGeneratedPages(t *testing.T) {
	folder := os.Getenv("LOCKSTEP_SCREENSHOT")
	if folder == "" {
		t.Skip("run make screenshot")
	}
	t.Parallel()
	s := newApplication.copy(t)
	s.run(strings.Join(generateCommand.FindAllString(readFile(t, "../../README.md"), 2), " && ") + " && make build")
	server := s.serve()

	browser := chromiumtest.Open(t)
	ada, ben := browser.Visitor(t), browser.Visitor(t)
	ada.Do(chromedp.EmulateViewport(1040, 660, chromedp.EmulateScale(pictureScale)))
	ada.SetScheme("light")
	registerInBrowser(ada, server, "Ada", "ada@example.com")
	ben.Do(chromedp.EmulateViewport(380, 660, chromedp.EmulateScale(pictureScale), chromedp.EmulateMobile))
	ben.SetScheme("dark")
	registerInBrowser(ben, server, "Ben", "ben@example.com")
	changeFromOutside(t, "sqlite", s.sqliteAddress(), pictureRows)
	for window, path := range map[*chromiumtest.Page]string{ada: "/customers/mill", ben: "/invoices/july?edit-row=1"} {
		window.Goto(server.URL("/teams/acme" + path))
		window.WaitFor(`document.documentElement.dataset.lsStatus === "connected"`)
	}

	ben.Eval(`void (document.querySelector("dialog [name=status]").value = "sent")`, nil)
	ben.Click("dialog .primary")
	ben.WaitText("[data-ls-flash] p", "The invoice is saved.")
	ben.Eval(`document.querySelector("[data-ls-flash] p").style.animation = "none"`, nil)
	ben.WaitText(".facts .badge", "Sent")
	ada.WaitText("#invoice-july .badge", "Sent")
	ada.Press("#invoice-july th a") // highlights the row

	desktop := browser.Visitor(t)
	desktop.Do(chromedp.EmulateViewport(1480, 740, chromedp.EmulateScale(pictureScale)))
	desktop.Goto(dataURL(t, "text/html", "testdata/desktop.html"))
	for i, window := range []*chromiumtest.Page{ada, ben} {
		window.WaitFor(`document.getAnimations().every(a => a.playState !== "running")`)
		file := filepath.Join(t.TempDir(), "window.png")
		window.Screenshot(file)
		desktop.Eval(fmt.Sprintf(`void (document.images[%d].src = %q)`, i, dataURL(t, "image/png", file)), nil)
	}
	desktop.WaitFor(`Promise.all([...document.images].map(i => i.decode())).then(() => true)`)
	desktop.Screenshot(filepath.Join(folder, "invoices.png"))
}

func registerInBrowser(p *chromiumtest.Page, server server, name, email string) {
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
}

func dataURL(t *testing.T, mediaType, file string) string {
	return "data:" + mediaType + ";base64," + base64.StdEncoding.EncodeToString([]byte(readFile(t, file)))
}
