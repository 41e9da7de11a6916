package assistanttest

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/static/chromiumtest"
	"github.com/lockstep-go/lockstep/static/firefoxtest"
	"github.com/lockstep-go/lockstep/static/internal/webkittest"
)

// window is the common interface of Chromium, Firefox and WebKit pages.
type window interface {
	Goto(url string)
	Eval(js string, into any)
	String(js string) string
	WaitFor(js string)
	WaitText(selector, want string)
	Click(selector string)
	Type(selector, text string)
	Viewport(width, height int)
}

const (
	connected = `document.documentElement.dataset.lsStatus === "connected"`
	// transcript evaluates to a line for each message, such as "stopped: One two".
	transcript = `[...document.querySelectorAll(".messages > ol > li")]
		.map(m => (m.dataset.status || "asked") + ": " + m.querySelector(".text").textContent.trim().replace(/\s+/g, " ")).join("\n")`
	scrolledToEnd = `(box => box.scrollTop > 0 && box.scrollHeight - box.clientHeight - box.scrollTop < 2)(document.querySelector(".messages"))`
	// shown evaluates to the HTML of all texts and notes, and the status.
	shown = `[...document.querySelectorAll(".text, .note, .progress [role=status]")].map(e => e.innerHTML).join("\n")`
)

func TestAnswersSurviveReloadStopAndKill(t *testing.T) {
	program := build(t)
	t.Run("Chromium", func(t *testing.T) {
		b := chromiumtest.Open(t)
		ada, ben := b.Visitor(t), b.Visitor(t)
		ben.SetScheme("dark")
		s := useChat(t, program, ada, ben)
		s.checkAccessibility()
	})
	if os.Getenv("LOCKSTEP_TEST_FULL") != "1" {
		return
	}
	t.Run("Firefox", func(t *testing.T) {
		b := firefoxtest.Open(t)
		useChat(t, program, b.Visitor(t), b.Visitor(t))
	})
	t.Run("WebKit", func(t *testing.T) { useChat(t, program, webkittest.Visitor(t), webkittest.Visitor(t)) })
}

// scene is a chat that ada has open at a desk, and ben at the width of a phone. Each is connected to another process.
type scene struct {
	t         *testing.T
	model     *model
	processes map[string]*process
	ada, ben  window
	finished  []string // the lines of the transcript that no longer change
}

func useChat(t *testing.T, program string, ada, ben window) *scene {
	s := &scene{t: t, model: startModel(t), ada: ada, ben: ben}
	args := []string{"-db", emptyDatabase(t), "-api", s.model.url, "-model", "mock"}
	a, b := startProcess(t, "a", program, args...), startProcess(t, "b", program, args...)
	s.processes = map[string]*process{"a": a, "b": b}
	ada.Viewport(1100, 760)
	ben.Viewport(375, 667)
	signIn(ada, startProxy(t, a, b), "ada")
	signIn(ben, startProxy(t, b, a), "ben")

	s.reloadDuringAnswer()
	s.stopFromTheOtherPage()
	s.killTheExecutor()
	s.compareWithFreshLoads()
	return s
}

func signIn(w window, site, name string) {
	w.Goto(site + "/chats/general/sign-in")
	w.Type("#name", name)
	w.Click(".primary")
	w.WaitFor(connected)
}

func reload(w window) {
	w.Eval(`window.isLeft = true; setTimeout(() => location.reload()); null`, nil)
	w.WaitFor(`!window.isLeft && ` + connected)
}

func (s *scene) reloadDuringAnswer() {
	answer := s.ask(s.ada, "Reload?")
	answer.write("One **two** ")
	s.waitFor("writing: One two")
	s.ada.Eval(`window.isLeft = true; setTimeout(() => location.reload()); null`, nil)
	answer.write("three ") // while the page loads
	s.ada.WaitFor(`!window.isLeft && ` + connected)
	s.waitFor("writing: One two three")
	answer.write("four\n\n- five\n- `six`\n\n```\n<b>seven</b>\n```")
	close(answer.tokens)
	s.waitForEnd("complete: One two three four five six <b>seven</b>")
}

func (s *scene) stopFromTheOtherPage() {
	answer := s.ask(s.ada, "Stop?")
	answer.write("Eight nine ")
	s.waitFor("writing: Eight nine")
	s.shoot("writing")
	s.ben.Click(".progress button")
	s.ada.WaitText(".note", "Stopped by ben.")
	answer.write("too late")
	receive(s.t, answer.canceled, "the end of the stopped request")
	s.waitForEnd("stopped: Eight nine")
}

func (s *scene) killTheExecutor() {
	first := s.ask(s.ben, "Kill?")
	first.write("Ten eleven ")
	s.waitFor("writing: Ten eleven")
	first.write("perhaps stored")
	s.processes[first.process].kill()
	killed := time.Now()
	second := s.model.next()
	s.t.Logf("process %s took over from %s after %.1f s", second.process, first.process, time.Since(killed).Seconds())
	second.write("Ten again ")
	s.waitFor("writing: Ten again")
	second.write("and twelve")
	close(second.tokens)
	s.waitForEnd("complete: Ten again and twelve")
}

func (s *scene) compareWithFreshLoads() {
	for _, w := range []window{s.ada, s.ben} {
		w.WaitText(".progress [role=status]", "The answer is complete.")
	}
	s.ben.WaitFor(scrolledToEnd)
	s.shoot("end")
	ada, ben := s.ada.String(shown), s.ben.String(shown)
	reload(s.ada)
	if fresh := s.ada.String(shown); ada != fresh || ben != fresh {
		s.t.Errorf("a fresh load shows\n%s\nada saw\n%s\nben saw\n%s", fresh, ada, ben)
	}
	if n := len(s.model.calls); n > 0 {
		s.t.Errorf("the model got %d requests too many", n)
	}
}

// ask sends a question and returns the request that the model gets.
func (s *scene) ask(w window, question string) *call {
	w.Type("#text", question)
	w.Click(".ask button")
	s.finished = append(s.finished, "asked: "+question)
	w.WaitFor(`document.querySelector("#text").value === ""`)
	return s.model.next()
}

// waitFor waits until both pages show exactly the finished messages and this answer.
func (s *scene) waitFor(answer string) {
	s.t.Helper()
	want := strings.Join(s.finished, "\n") + "\n" + answer
	for _, w := range []window{s.ada, s.ben} {
		w.WaitFor(fmt.Sprintf(`%s === %q`, transcript, want))
	}
}

func (s *scene) waitForEnd(answer string) {
	s.t.Helper()
	s.waitFor(answer)
	s.finished = append(s.finished, answer)
}

func (s *scene) checkAccessibility() {
	axe, err := os.ReadFile("../../node_modules/axe-core/axe.min.js")
	if err != nil && os.Getenv("LOCKSTEP_TEST_REQUIRE_NODE") != "1" {
		s.t.Logf("accessibility is not checked: %v: run make client", err)
		return
	}
	must(s.t, err)
	for _, w := range []window{s.ada, s.ben} {
		w.Eval(string(axe)+";null", nil)
		var barriers []string
		w.Eval(`axe.run({preload: false}).then(({violations}) => violations.flatMap(v => v.nodes.map(n => v.id + ": " + n.html)))`, &barriers)
		if len(barriers) > 0 {
			s.t.Errorf("axe-core finds %q", barriers)
		}
	}
}

func (s *scene) shoot(name string) {
	for user, w := range map[string]window{"ada": s.ada, "ben": s.ben} {
		camera, ok := w.(interface{ Screenshot(path string) })
		if folder := os.Getenv("LOCKSTEP_SCREENSHOT"); ok && folder != "" {
			camera.Screenshot(filepath.Join(folder, filepath.Base(s.t.Name())+"-"+name+"-"+user+".png"))
		}
	}
}
