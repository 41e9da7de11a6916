package rule_test

import (
	"context"
	"errors"
	"testing"

	"github.com/lockstep-go/lockstep/internal/rule"
)

func TestCheckRemembersOnlyWhatARuleHasAllowedWithItsOwnContext(t *testing.T) {
	type userKey struct{}
	question, end := context.WithCancel(t.Context())
	defer end()
	ctx := new(rule.Check).Context(question)
	right := rule.Read
	var inRule func() context.Context
	wantAsked := func(what string, ctx context.Context, policy, id string, answer error, want bool) {
		t.Helper()
		asked := false
		err := rule.Ask(ctx, policy, rule.Subject{Right: right, Type: "room"}, func(ctx context.Context, _ string, _ any) error {
			asked, inRule = true, func() context.Context { return ctx }
			return answer
		}, id, nil)
		if asked != want || !errors.Is(err, answer) {
			t.Errorf("%s: the rule was asked: %t, and the answer is %v", what, asked, err)
		}
	}
	denied := errors.New("denied")
	wantAsked("a refusal", ctx, "first", "1", denied, true)
	wantAsked("after a refusal", ctx, "first", "1", nil, true)
	wantAsked("a repeat", ctx, "first", "1", nil, false)
	wantAsked("a call by the rule", inRule(), "first", "1", denied, true)
	wantAsked("another id", ctx, "first", "2", denied, true)
	wantAsked("another policy", ctx, "second", "1", denied, true)
	wantAsked("another user", context.WithValue(ctx, userKey{}, "ben"), "first", "1", denied, true)
	end()
	wantAsked("a context that has ended", ctx, "first", "1", denied, true)
	ctx, right = new(rule.Check).Context(t.Context()), rule.Send
	wantAsked("a message", ctx, "first", "1", nil, true)
	wantAsked("the same message, whose input can differ", ctx, "first", "1", denied, true)
}
