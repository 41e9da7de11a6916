package runtime_test

import (
	"context"
	"encoding/json"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/runtime"
)

// listedActors returns the ids of all selected actors, read in pages of two.
func listedActors(t *testing.T, rt *runtime.Runtime, s runtime.ActorSelection) string {
	t.Helper()
	var ids []string
	for s.Limit = 2; len(ids) < 100; {
		list, err := rt.Admin().ListActors(t.Context(), s)
		if err != nil {
			t.Fatal(err)
		}
		for _, a := range list.Actors {
			ids = append(ids, a.ID)
		}
		if s.After = list.Next; s.After == "" {
			break
		}
	}
	return strings.Join(ids, " ")
}

func TestListsOfActorsContinueAcrossTypesAndPriorities(t *testing.T) {
	onEach(t, func(t *testing.T) {
		put, _ := defineSafe()
		p, db := definePads(nil), openStore(t)
		rt := idle(t, db, patient(p, put.Type()))
		putValue(t, rt, put, "fail")
		for n, id := range []string{"c", "a/2", "b", "a/1", "p"} {
			p.tell(t, rt, id, "x", func(c *actors.Call) { c.Priority = untyped.Priority(1 - n%3) })
		}
		p.tell(t, rt, "later", "x", func(c *actors.Call) { c.When = actors.In(time.Hour) })
		pause(t, db, "safe", "a", true)
		pause(t, db, "pad", "p", true)
		for s, want := range map[runtime.ActorSelection]string{
			{}:                             "a/1 a/2 b c later p a",
			{Prefix: "a"}:                  "a/1 a/2 a",
			{Type: "safe"}:                 "a",
			{State: runtime.ActorsWaiting}: "c a/2 b a/1",
			{State: runtime.ActorsWaiting, Prefix: "a"}: "a/2 a/1",
			{State: runtime.ActorsDelayed}:              "later",
			{State: runtime.ActorsBlocked}:              "",
			{State: runtime.ActorsPaused}:               "a p",
			{State: runtime.ActorsPaused, Type: "pad"}:  "p",
			{State: runtime.ActorsWithDeadLetters}:      "a",
		} {
			if got := listedActors(t, rt, s); got != want {
				t.Errorf("%+v lists %q, want %q", s, got, want)
			}
		}
		if types, err := rt.Admin().ActorTypes(t.Context()); err != nil || fmt.Sprint(types) != "[{pad 0 4 1} {safe 0 0 1}]" {
			t.Errorf("the types are %+v, %v", types, err)
		}
		for _, s := range []runtime.ActorSelection{{State: "lost"}, {After: "1/x"}, {Prefix: "\x00"}, {Limit: -1}} {
			_, err := rt.Admin().ListActors(t.Context(), s)
			as[*runtime.OutOfRange](t, err)
		}
	})
}

func TestHistoryFindsFailedMessagesAmongThousands(t *testing.T) {
	put, cfg := defineSafe()
	rt := idle(t, openStore(t), cfg)
	for _, value := range []any{"fail", 1, "no"} {
		putValue(t, rt, put, value)
	}
	many := slices.Repeat([]actors.Delivery[safe, safe]{{To: put.Type().Ref("a")}}, runtime.MaxHistorySearch-1)
	if _, err := put.TellMany(t.Context(), rt, many); err != nil {
		t.Fatal(err)
	}
	s := runtime.HistorySelection{Failed: true}
	for page, want := range []string{"3 rejected refused", "1 dead *errors.errorString"} {
		h, err := rt.Admin().History(t.Context(), safeA, s)
		if err != nil || len(h.Messages) != 1 || (h.Next == "") != (page == 1) {
			t.Fatalf("page %d is %+v, %v", page, h, err)
		}
		if m := h.Messages[0]; fmt.Sprintf("%d %s %s", m.Sequence, m.Status, m.ErrorKind) != want {
			t.Errorf("page %d has %+v, want %s", page, m, want)
		}
		s.From = h.Next
	}
}

func TestO5_AdminReturnsNoHiddenFields(t *testing.T) {
	put, cfg := defineSafe()
	rt := idle(t, openStore(t), cfg)
	ctx, admin := t.Context(), rt.Admin()
	for _, value := range []any{"fail", "no", uint64(1<<53 + 1)} {
		putValue(t, rt, put, value)
	}
	expect := func(answer any, err error, want string) {
		t.Helper()
		if doc, _ := json.Marshal(answer); err != nil || strings.Contains(string(doc), "secret") || !strings.Contains(string(doc), want) {
			t.Errorf("got %s, %v; want %s and no secret", doc, err, want)
		}
	}
	letters, err := admin.DeadLetters(ctx, runtime.DeadLetterSelection{Details: true})
	expect(letters, err, `{"value":"fail"}`)
	states, err := admin.StatesFor(ctx, "safe", []string{"a"})
	expect(states, err, `{"value":9007199254740993}`)
	history, err := admin.History(ctx, safeA, runtime.HistorySelection{})
	expect(history, err, "refused")
	for i, want := range []string{`"result":{"value":9007199254740993}`, "Not this one.", "it is jammed"} {
		m, _, err := admin.Message(ctx, history.Messages[i].ID, true)
		expect(m, err, want)
		if m, _, _ = admin.Message(ctx, m.ID, false); m.Arguments != nil || m.Result != nil || m.ErrorText != "" {
			t.Errorf("without details the message is %+v", m)
		}
	}
}

func TestMessagePolicyDecidesAboutAnOperatorsMessage(t *testing.T) {
	_, cfg := defineSafe()
	cfg.Policy.Message = func(_ context.Context, r actors.Request) error {
		if r.Input.(safe).Value == "forbidden" {
			return actors.ErrUnauthorized
		}
		return nil
	}
	admin := idle(t, openStore(t), cfg).Admin()
	for value, want := range map[string]error{"forbidden": actors.ErrUnauthorized, "allowed": nil} {
		_, err := admin.Tell(t.Context(), safeA, "put", fmt.Appendf(nil, `{"value":%q}`, value))
		expectIs(t, value, err, want)
	}
	if d, _, err := admin.Actor(t.Context(), safeA); err != nil || d.Pending != 1 {
		t.Errorf("the actor has %d messages, %v; want 1", d.Pending, err)
	}
}
