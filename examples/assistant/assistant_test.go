package main

import (
	"context"
	"fmt"
	"log/slog"
	"net"
	"net/http"
	"net/url"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/runtime"
	"github.com/lockstep-go/lockstep/web/webtest"
)

const (
	askForm    = `form[action$="/ask"]`
	stopForm   = `form[action$="/stop"]`
	lastAnswer = ".assistant:last-child"
)

var testSecret = []byte(strings.Repeat("s", 32))

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// serve runs the application with the mock as its model. When the test ends, it checks that neither the log nor the database has the key.
func serve(t *testing.T) (*webtest.Site, *mockAPI) {
	t.Parallel()
	folder, api := t.TempDir(), newMockAPI(t)
	logFile, err := os.Create(filepath.Join(folder, "log"))
	must(t, err)
	db, err := openStore(t.Context(), filepath.Join(folder, "assistant.db"))
	must(t, err)
	a := &app{model: api.model()}
	cfg := a.runtimeConfig()
	cfg.Lease, cfg.Renew = 0, 0 // the defaults, which also hold on a busy machine
	cfg.Logger = slog.New(slog.NewTextHandler(logFile, &slog.HandlerOptions{Level: slog.LevelDebug}))
	rt, err := runtime.Open(t.Context(), db, cfg)
	must(t, err)
	must(t, a.connect(rt, testSecret))
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	must(t, err)
	ctx, stop := context.WithCancel(context.Background())
	stopped := make(chan error)
	go func() { stopped <- a.live.ServeListener(ctx, listener, a.routes()) }()
	t.Cleanup(func() {
		stop()
		must(t, <-stopped)
		must(t, db.Close())
		must(t, logFile.Close())
		for _, name := range []string{"log", "assistant.db"} {
			content, err := os.ReadFile(filepath.Join(folder, name))
			must(t, err)
			if strings.Contains(string(content), testKey) {
				t.Errorf("%s contains the key", name)
			}
		}
	})
	return webtest.At(t, "http://"+listener.Addr().String()), api
}

// enter signs a new visitor in, and returns the open chat.
func enter(site *webtest.Site, name string) *webtest.Page {
	page := site.Visitor().Get("/")
	page.Submit("form", url.Values{"name": {name}})
	return page
}

func ask(page *webtest.Page, text string) { page.Submit(askForm, url.Values{"text": {text}}) }

func waitForAnswer(page *webtest.Page, status Status, text string) {
	page.WaitText(fmt.Sprintf("%s[data-status=%s] .text", lastAnswer, status), text)
}

func TestTeamSeesAnAnswerWhileItIsWritten(t *testing.T) {
	site, api := serve(t)
	ada, bob := enter(site, "ada"), enter(site, "bob")
	ask(ada, "Is <b>this</b> **bold**?")
	bob.WaitText(".user .text", "Is <b>this</b> **bold**?")
	call := api.next().raw(": a comment\r\n\r\n" + `data:{"choices":[]}` + "\r\n\r\n")
	call.write("It ", "is\x00 **not")
	waitForAnswer(bob, Writing, "It is **not")
	ask(bob, "And this?")
	bob.WaitText("[role=alert]", "An answer is being written. Wait for it, or stop it.")
	call.write("**.").complete()
	ada.WaitText(lastAnswer+"[data-status=complete] strong", "not")
	ada.WaitText(".progress [role=status]", "The answer is complete.")
	ada.Equal()

	ask(bob, "And this?")
	want := []apiMessage{{"user", "Is <b>this</b> **bold**?"}, {"assistant", "It is **not**."}, {"user", "And this?"}}
	if got := api.next(); !slices.Equal(got.Messages, want) || got.Model != "mock" {
		t.Errorf("the model got %+v, want %+v", got.apiRequest, want)
	}
}

func TestAnotherUserStopsASilentModel(t *testing.T) {
	site, api := serve(t)
	ada, bob := enter(site, "ada"), enter(site, "bob")
	ask(ada, "First")
	first := api.next().write("One")
	waitForAnswer(bob, Writing, "One")
	bob.Submit(stopForm, nil)
	waitForAnswer(ada, Stopped, "One")
	ada.WaitText(".note", "Stopped by bob.")
	first.waitCanceled()
}

func TestStoppedAnswerAndLateStopLeaveTheNextAnswerAlone(t *testing.T) {
	site, api := serve(t)
	ada, bobsBrowser := enter(site, "ada"), site.Visitor()
	bobsBrowser.Get("/").Submit("form", url.Values{"name": {"bob"}})
	ask(ada, "First")
	first := api.next().write("One")
	waitForAnswer(ada, Writing, "One")
	bob := bobsBrowser.Load("/") // gets no updates, so its Stop button goes on naming the first answer
	ada.Submit(stopForm, nil)
	ask(ada, "Second")
	first.write(" too late").complete()
	second := api.next()
	bob.Submit(stopForm, nil)
	second.write("Two").complete()
	waitForAnswer(ada, Complete, "Two")
	ada.WaitText("[data-status=stopped] .text", "One")
}

func TestFailedAnswerIsShownWithItsReason(t *testing.T) {
	for name, c := range map[string]struct {
		attempts   int
		answer     func(*mockCall)
		text, note string
	}{
		"401":           {1, func(c *mockCall) { c.refuse(401) }, "", "The model's server did not accept the API key."},
		"404":           {1, func(c *mockCall) { c.refuse(404) }, "", "The model's server refused the request with the status 404."},
		"no end marker": {3, func(c *mockCall) { c.write("Half").end() }, "Half", "The model's server did not complete it."},
		"abort":         {3, func(c *mockCall) { c.write("Half").raw(finish("abort") + done).end() }, "Half", "The model's server did not complete it."},
		"quota": {1, func(c *mockCall) {
			c.refuseWith(429, `{"error":{"code":"insufficient_quota","message":"`+testKey+`"}}`)
		}, "", noCredit},
		"70 KB of text at once": {1, func(c *mockCall) {
			c.write(strings.Repeat("字", 70_000/3)).complete()
		}, strings.Repeat("字", maxAnswerBytes/3), "It is longer than 16 KiB."},
		"limit of the model": {1, func(c *mockCall) {
			c.write("Half").raw(`data: {"choices":[{"delta":{},"finish_reason":"length"}]}` + "\n\n").complete()
		}, "Half", "The model has reached its limit of tokens."},
		"endless": {1, func(c *mockCall) {
			c.write(strings.Repeat("a", maxAnswerBytes), "b").waitCanceled()
		}, strings.Repeat("a", maxAnswerBytes), "It is longer than 16 KiB."},
	} {
		t.Run(name, func(t *testing.T) {
			site, api := serve(t)
			ada := enter(site, "ada")
			ask(ada, "Why?")
			for range c.attempts {
				c.answer(api.next())
			}
			waitForAnswer(ada, Failed, c.text)
			ada.WaitText(".note", "The answer failed. "+c.note)
		})
	}
}

func TestAnswerBeginsAgainAfterA429AndAnInterruption(t *testing.T) {
	site, api := serve(t)
	ada := enter(site, "ada")
	ask(ada, "Why?")
	api.next().refuse(http.StatusTooManyRequests)
	api.next().refuse(http.StatusTooManyRequests)
	api.next().write("First try").end() // it would be the last attempt if the others counted
	call := api.next()
	waitForAnswer(ada, Writing, "Waiting for the model …")
	ada.WaitText(".note", "The answer was interrupted, and began again.")
	call.write("Because.").complete()
	waitForAnswer(ada, Complete, "Because.")
}

func TestMoreThan16AnswersAreWrittenAtOnce(t *testing.T) {
	site, api := serve(t)
	ada := enter(site, "ada")
	for range 20 {
		ada.Goto("/new")
		ask(ada, "Why?")
		api.next()
	}
}

func TestStrangersCannotReadAskOrStop(t *testing.T) {
	site, _ := serve(t)
	stranger := site.Visitor()
	if page := stranger.Get("/chats/plans"); !strings.HasSuffix(page.URL(), "/chats/plans/sign-in") {
		t.Errorf("a stranger is at %s", page.URL())
	}
	for path, body := range map[string]string{"/chats/plans/ask": `{"text":"Why?"}`, "/chats/plans/stop": `{"id":"1"}`} {
		answer, err := stranger.Client().Post(site.URL(path), "application/json", strings.NewReader(body))
		must(t, err)
		must(t, answer.Body.Close())
		if answer.StatusCode != http.StatusForbidden {
			t.Errorf("%s has the status %d, want 403", path, answer.StatusCode)
		}
	}
}

func TestOpenPagesLoseTheChatAtSignOut(t *testing.T) {
	site, _ := serve(t)
	browser := site.Visitor()
	first := browser.Get("/chats/plans")
	first.Submit("form", url.Values{"name": {"ada"}})
	second := browser.Get("/chats/plans")
	ask(first, "Why?")
	second.Wait(".user")
	first.Submit(`form[action="/sign-out"]`, nil)
	second.Wait("[data-ls-scope][data-ls-status=denied], [data-ls-scope][data-ls-status=gone]") // which the style sheet hides
}
