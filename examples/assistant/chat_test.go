package main

import (
	"errors"
	"net/url"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// openInBubble serves the application in a synctest bubble, where waiting takes no time. The test answers the effects, unless the stand-in does.
func openInBubble(t *testing.T, standInAnswers bool) (*runtimetest.Runtime, *webtest.Page) {
	a := &app{model: standIn{}}
	cfg := a.runtimeConfig()
	if !standInAnswers {
		cfg.Effects = nil
	}
	rt := runtimetest.OpenConfig(t, cfg)
	must(t, a.connect(rt.Runtime, testSecret))
	return rt, enter(webtest.Serve(t, a.live, a.routes()), "ada")
}

func TestStandInIsLabelled(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, ada := openInBubble(t, true)
		ada.WaitText(".notice", "A stand-in answers here with a fixed text. It is not a language model.")
		ask(ada, "Who are you?")
		time.Sleep(time.Minute)
		ada.WaitText(lastAnswer+"[data-status=complete] strong", "stand-in")
	})
}

func TestQuestionHasUpTo4000Characters(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		_, ada := openInBubble(t, false)
		ada.Submit(askForm, url.Values{"text": {strings.Repeat("ö", 4001)}})
		ada.WaitText("[data-ls-error=text]", "A question has 1 to 4000 characters. Yours has 4001.")
		ask(ada, strings.Repeat("ö", 4000))
		ada.Wait(".user")
	})
}

func TestChatAndPromptKeepTheNewestMessages(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt, ada := openInBubble(t, false)
		for _, letter := range "abcdefghij" {
			ask(ada, string(letter))
			call := runtimetest.Staged(rt, Generate).One(t)
			if letter != 'i' {
				must(t, runtimetest.Report(call, Wrote, strings.Repeat("x", 15<<10)))
			}
			call.Succeed(actors.None{})
		}
		ask(ada, "k")
		chat := runtimetest.Snapshot(t, rt, Chats.Ref("general"))
		if got := questionsOf(chat.Messages); got != "fghijk" {
			t.Errorf("the chat has the questions %q", got)
		}
		if got := questionsOf(promptOf(chat)); got != "hjk" {
			t.Errorf("the model gets the questions %q", got)
		}
	})
	if got := len(newest(make([]Message, 102), maxChatBytes)); got != 100 {
		t.Errorf("a chat keeps %d short messages, want 100", got)
	}
}

func questionsOf(messages []Message) string {
	var all strings.Builder
	for _, m := range messages {
		if m.Role == "user" {
			all.WriteString(m.Text)
		}
	}
	return all.String()
}

func TestAnswerFailsIfTheModelStaysOverloaded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt, ada := openInBubble(t, false)
		ask(ada, "Why?")
		runtimetest.Staged(rt, Generate).One(t).FailOnce(actors.RetryAfter(maxWait+time.Second, errors.New("status 429")))
		time.Sleep(maxWait + 5*time.Minute)
		ada.WaitText(".note", "The answer failed. The model was not available for too long.")
	})
}
