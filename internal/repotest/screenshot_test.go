package repotest

import (
	"cmp"
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/static/chromiumtest"
)

// scenes lead to the pictures in examples/README.md. The shop's own tests record its animation.
var scenes = []struct {
	example, path string
	height        int
	play          func(visitor)
}{
	{"hello", "/", 140, func(v visitor) {
		for n := range 3 {
			v.press("form button", fmt.Sprint(n+1, " clicks"))
		}
	}},
	{"contacts", "/", 340, func(v visitor) {
		for _, name := range []string{"Ada", "Ben"} {
			v.Type("[name=name]", name)
			v.Type("[name=email]", strings.ToLower(name)+"@example.com")
			v.press("form button", name)
		}
	}},
	{"desk", "/", 480, func(v visitor) { v.press("[value=Ada]", "Sign out Ada") }},
	{"notes", "/sign-in", 420, func(v visitor) {
		v.Type("#name", "Ada")
		v.press("form button", "Sign out")
		v.Type("#text", "The team lunch is on Friday.")
		v.press("form:has(#text) button", "Remove")
	}},
	{"board", "/", 400, func(v visitor) {
		v.Type("[autocomplete=username]", "ada")
		v.Type("[type=password]", "kanban")
		v.press("form button", "Create board")
		v.Type("[action^='/boards/'] label input", "New website")
		v.press("[action^='/boards/'] button", "Add a card")
		for column, title := range []string{"Write the start page", "Choose the pictures", "Register the domain"} {
			v.press("[commandfor=edit-]", "Cancel")
			v.Type("#edit- [name=title]", title)
			v.Click(fmt.Sprintf("#edit- [name=column][value='%d']", column))
			v.press("#edit- button:not(.secondary)", title)
		}
	}},
	{"assistant", "/", 560, func(v visitor) {
		v.Type("#name", "Ada")
		v.press(".primary", "Sign out")
		v.Type("#text", "What can you do?")
		v.press(".primary", "images are not loaded.")
	}},
	{"purchases", "/", 560, func(v visitor) {
		v.Eval(`[...document.querySelectorAll("option")].find(o => /workstation/i.test(o.text)).selected = true`, nil)
		v.press("form button", "Decline")
	}},
}

type visitor struct{ *chromiumtest.Page }

// press clicks an element, and waits until the page has a text and its forms are ready.
func (v visitor) press(selector, text string) {
	v.Click(selector)
	v.WaitFor(fmt.Sprintf(`document.readyState === "complete" && document.body.innerText.includes(%q) &&
		!document.querySelector("form[aria-busy=true]")`, text))
}

// `make screenshot` sets LOCKSTEP_SCREENSHOT to the folder of the pictures.
func TestScreenshotsOfTheExamples(t *testing.T) {
	seedtest.Slow(t)
	t.Chdir(mainFolder)
	browser, folder := chromiumtest.Open(t), cmp.Or(os.Getenv("LOCKSTEP_SCREENSHOT"), t.TempDir())
	for _, scene := range scenes {
		t.Run(scene.example, func(t *testing.T) {
			site := startExample(t, scene.example)
			v := visitor{browser.Visitor(t)}
			v.Viewport(840, 900)
			v.SetScheme("light")
			v.Goto(site + scene.path)
			scene.play(v)
			v.Viewport(840, scene.height)
			v.Screenshot(filepath.Join(folder, "examples", scene.example+".png"))
		})
	}
}

// startExample runs an example with an empty database on a free port, and returns its URL.
func startExample(t *testing.T, name string) string {
	t.Helper()
	address := processtest.FreeAddress(t).String()

	dir, source := t.TempDir(), filepath.Join("examples", name)
	overlay, err := json.Marshal(map[string]map[string]string{"Replace": {"main.go": filepath.Join(dir, "main.go")}})
	must(t, err)
	must(t, manualtest.Files{
		"main.go":      strings.ReplaceAll(sourcesIn(t, source)["main.go"], "127.0.0.1:8080", address),
		"overlay.json": string(overlay),
	}.Write(dir))
	run(t, source, "go", "build", "-overlay", filepath.Join(dir, "overlay.json"), "-o", filepath.Join(dir, "program"), ".")
	start(t, dir, address)
	return "http://" + address
}
