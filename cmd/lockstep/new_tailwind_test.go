//go:build unix

package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"syscall"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

func TestStarterSwitchesToTailwindAsTheGuideSays(t *testing.T) {
	seedtest.Slow(t)
	t.Parallel()
	packages := filepath.Dir(nodePackage(t, "tailwindcss"))
	b := openStarterBrowser(t)
	s := newApplication.copy(t)
	guide := readFile(t, "../../docs/guide/tailwind.md")
	for _, block := range manualtest.Blocks(guide) {
		if strings.HasPrefix(block.Code, "npm install") { // the test has no network, and takes the checkout's packages
			s.run("touch package-lock.json && mkdir node_modules && ln -s " + quoteForShell(packages) + "/.bin " + quoteForShell(packages) + "/tailwindcss node_modules")
		} else if block.Language == "sh" {
			s.run(block.Code)
		}
	}
	setup, use, _ := strings.Cut(guide, "\n## Use a class\n")
	must(t, manualtest.Follow(s.dir, setup))

	s.env["ADDR"] = "127.0.0.1:0"
	dev := s.start("exec make dev")
	var found []string
	dev.waitUntil(func() bool {
		found = regexp.MustCompile(`running at (http://\S+)`).FindStringSubmatch(dev.output())
		return found != nil
	})
	b.site = webtest.At(t, found[1])
	b.register(dev)
	b.wantReadableToast()

	printed := len(dev.output())
	must(t, manualtest.Follow(s.dir, use))
	rebuilt := regexp.MustCompile(`(?s)built in.*running at`)
	dev.waitUntil(func() bool { return rebuilt.MatchString(dev.output()[printed:]) })
	b.WaitFor(`getComputedStyle(document.querySelector(".narrow > p")).paddingTop === "16px"`)
	b.Click(".user")
	b.Click("#user-menu button")
	b.WaitText("[data-ls-flash] p", "You have signed out.")
	b.WaitFor(`getComputedStyle(document.querySelector("[data-ls-flash] p")).color === "rgb(255, 255, 255)"`)
	b.wantReadableToast()
	b.inspect("own-toast")
	_ = dev.end(syscall.SIGINT) // waits for Tailwind too; make reports the interrupt as a failure

	must(t, os.Remove(filepath.Join(s.dir, "assets/app.css"))) // as in a fresh clone
	s.run("make build")
	sheet := readFile(t, s.dir, "assets/app.css")
	if !strings.Contains(sheet, ".p-4{") || !strings.Contains(readFile(t, s.dir, "bin/myapp"), sheet) {
		t.Error("the program lacks the style sheet with the guide's class")
	}
	// No other class of the starter may be one of Tailwind's, which would win.
	_, utilities, _ := strings.Cut(sheet, "@layer utilities{")
	utilities, _, _ = strings.Cut(utilities, "}}")
	for _, class := range regexp.MustCompile(`\.[a-z][a-z-]+`).FindAllString(readFile(t, s.dir, "styles/starter.css"), -1) {
		if strings.Contains(utilities, class+"{") {
			t.Fatalf("Tailwind overrides the starter's class %s", class)
		}
	}

	s.run("rm assets/app.css && " + regexp.MustCompile(`RUN (.*tailwindcss.*)`).FindStringSubmatch(readFile(t, s.dir, "Dockerfile"))[1])
	if readFile(t, s.dir, "assets/app.css") != sheet {
		t.Error("the Dockerfile builds another style sheet than make")
	}
}

// wantReadableToast requires a pass from axe-core, which reports no violation for a text in the very color of its background.
func (b *starterBrowser) wantReadableToast() {
	b.t.Helper()
	b.Eval(b.axe, nil)
	var passes int
	b.Eval(`axe.run("[data-ls-flash]", { preload: false, runOnly: "color-contrast" }).then(({ passes }) => passes.length)`, &passes)
	if passes == 0 {
		b.t.Error("the toast has too little contrast")
	}
}
