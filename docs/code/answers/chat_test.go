package answers

import (
	"context"
	"errors"
	"fmt"
	"iter"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/runtime/runtimetest"
)

func check(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func expectAnswer(t *testing.T, rt *runtimetest.Runtime, chat actors.Ref[Chat], want string) {
	t.Helper()
	if got := runtimetest.Snapshot(t, rt, chat).Answer; got != want {
		t.Errorf("the answer is %q, want %q", got, want)
	}
}

func TestStoppedAnswerStaysAsItIs(t *testing.T) {
	test := func(t *testing.T) {
		rt, chat := runtimetest.Open(t, Chats), Chats.Ref("team")
		check(t, Ask.Ask(t.Context(), rt, chat, "Why?"))

		call := runtimetest.Staged(rt, Generate).One(t)
		check(t, runtimetest.Report(call, Wrote, "Be", "cause"))
		expectAnswer(t, rt, chat, "Because")

		check(t, Stop.Ask(t.Context(), rt, chat))
		if rejected, ok := errors.AsType[*actors.Rejected](runtimetest.Report(call, Wrote, " of")); !ok || rejected.Code != "stopped" {
			t.Errorf("a report after Stop was answered with %v", rejected)
		}
		expectAnswer(t, rt, chat, "Because")
		runtimetest.Staged(rt, Generate).None(t)
	}
	t.Run("real clock", test)
	t.Run("bubble", func(t *testing.T) { synctest.Test(t, test) })
}

func TestSecondAttemptReplacesTheAnswerOfTheFirst(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rt, chat := runtimetest.Open(t, Chats), Chats.Ref("team")
		check(t, Ask.Ask(t.Context(), rt, chat, "Why?"))
		calls := runtimetest.Staged(rt, Generate)
		check(t, runtimetest.Report(calls.One(t), Wrote, "Be"))
		calls.One(t).FailOnce(errors.New("connection reset"))
		rt.AdvanceToNext(t)
		expectAnswer(t, rt, chat, "")
		rt.Advance(t, time.Hour) // a staged call has no time limit
		check(t, runtimetest.Report(calls.One(t), Wrote, "Since"))
		calls.One(t).Succeed(actors.None{})
		if got := runtimetest.Snapshot(t, rt, chat); got.Answer != "Since" || got.Answering != 0 {
			t.Errorf("the chat is %+v, want the complete answer of the second attempt", got)
		}
	})
}

// slowEcho answers with the question, and takes two minutes for it.
type slowEcho struct{}

func (slowEcho) Stream(ctx context.Context, question string) iter.Seq2[string, error] {
	return func(yield func(string, error) bool) {
		time.Sleep(2 * time.Minute)
		yield(question, ctx.Err())
	}
}

func TestManyLongAnswersRunAtOnce(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		cfg := Config(slowEcho{})
		cfg.Policy = actors.InsecureAllowAll()
		rt := runtimetest.OpenConfig(t, cfg)
		for n := range 20 {
			check(t, Ask.Ask(t.Context(), rt, Chats.Ref(fmt.Sprint(n)), "Why?"))
		}
		rt.Advance(t, 2*time.Minute+time.Second)
		for n := range 20 {
			expectAnswer(t, rt, Chats.Ref(fmt.Sprint(n)), "Why?")
		}
	})
}
