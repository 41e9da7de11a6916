package hub_test

import (
	"context"
	"encoding/json"
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
)

var tChat = wire.Target{Component: "chat"}

const (
	tokensPerCommit = 5
	commitEvery     = 100 * time.Millisecond
	bytesPerToken   = 50
)

// markdown returns the HTML of a text of some tokens of 6 bytes. Every tenth begins an emphasis, which the third after it ends.
func markdown(tokens int) string {
	var b strings.Builder
	b.WriteString("<p>")
	for i := range tokens {
		switch {
		case i%10 == 3 && i+3 < tokens:
			b.WriteString("<strong>")
		case i%10 == 3:
			b.WriteString("**")
		case i%10 == 7:
			b.WriteString("</strong>")
		case i%50 == 49:
			b.WriteString("</p>\n<p>")
		}
		fmt.Fprintf(&b, "ü%03x ", i*2654435761%4093)
	}
	return b.String() + "</p>"
}

// showChat opens a page with a list of short messages and two answers, which have as many tokens as the numbers a and b say.
func showChat(t *testing.T, w *testApp, audience wire.Audience, messages int, set ...func(*hub.Config)) *page {
	short := make([]wire.Item, messages)
	for i := range short {
		short[i] = item(fmt.Sprintf("message-%08d", i), "Hello")
	}
	w.parts["chat"] = part{audience: audience, group: roleOf, items: func(_ context.Context, s state) (items []wire.Item) {
		if s["b"] > 0 {
			items = append(items, item("answer-b-1234567", markdown(s["b"])))
		}
		items = append(items, short...)
		for i := range s["comments"] {
			items = append(items, item(fmt.Sprintf("comment-%08d", i), "Go on"))
		}
		return append(items, item("answer-a-1234567", markdown(s["a"])))
	}}
	w.set(cart("a"), "a", 0)
	p := open(t, w, set...).browse("alice")
	p.get("s", cart("a"), tChat)
	p.subscribe("s")
	settle()
	return p
}

// grow lets an answer grow from one number of tokens to another.
func grow(w *testApp, answer string, from, to int) {
	for n := from + tokensPerCommit; n <= to; n += tokensPerCommit {
		w.set(cart("a"), answer, n)
		time.Sleep(commitEvery)
	}
}

// wantFewBytes runs write, which adds tokens, and checks the page and all bytes that it gets meanwhile.
func wantFewBytes(p *page, tokens int, write func()) {
	p.h.t.Helper()
	p.mu.Lock()
	p.bytes = 0
	p.mu.Unlock()
	write()
	time.Sleep(2 * commitEvery)
	p.wantFresh("s", tChat)
	p.mu.Lock()
	defer p.mu.Unlock()
	p.h.t.Logf("%d bytes for each token", p.bytes/tokens)
	if p.bytes > tokens*bytesPerToken || p.missed > 0 {
		p.h.t.Errorf("the page got %d bytes for each token, and %d changes that did not fit", p.bytes/tokens, p.missed)
	}
}

func TestC9_GrowingItemIsADifference(t *testing.T) {
	for name, c := range map[string]struct {
		audience       wire.Audience
		messages, from int
	}{
		"alone":          {wire.AllViewers, 0, 0},
		"among 1,000":    {wire.AllViewers, 1000, 0},
		"of 100 KB":      {wire.AllViewers, 20, 100_000 / 6},
		"for a group":    {wire.ByGroup, 20, 0},
		"for one viewer": {wire.PerViewer, 20, 0},
	} {
		t.Run(name, func(t *testing.T) {
			onBothTransports(t, func(t *testing.T, w *testApp) {
				p := showChat(t, w, c.audience, c.messages)
				start, tokens := c.from+15, 500
				if c.from > 0 {
					tokens = 100
				}
				grow(w, "a", c.from, start)
				settle()
				wantFewBytes(p, tokens, func() { grow(w, "a", start, start+tokens) })
			})
		})
	}
}

func TestItemsThatGrowInTurnAreDifferences(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		p := showChat(t, w, wire.AllViewers, 20)
		wantFewBytes(p, 2000, func() {
			for n := 0; n < 1000; n += 50 {
				grow(w, "a", n, n+50)
				w.set(cart("a"), "comments", n/50%4)
				grow(w, "b", n, n+50)
			}
		})
	})
}

func TestC9_GrowingItemIsADifferenceForASlowPage(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		p := showChat(t, w, wire.AllViewers, 1000)
		wantFewBytes(p, 500, func() {
			for n := 0; n < 500; n += 50 {
				p.stopReading()
				grow(w, "a", n, n+40)
				p.readAgain()
				grow(w, "a", n+40, n+50)
			}
		})
		if frames := len(p.received("l")); frames > 70 {
			t.Errorf("%d frames for 100 commits: too few were replaced", frames)
		}
	})
}

func TestC9_GrowingItemIsADifferenceAfterAReconnect(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		p := showChat(t, w, wire.AllViewers, 1000)
		grow(w, "a", 0, 200)
		p.drop()
		grow(w, "a", 200, 250)
		p.h.attach(p, "session-alice").subscribe("s")
		settle()
		wantFewBytes(p, 500, func() { grow(w, "a", 250, 750) })
	})
}

func TestOlderClientGetsWholeItems(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		current := showChat(t, w, wire.AllViewers, 20)
		older := current.h.attach(&page{user: "bob", scopes: map[string]*scope{}, older: true}, "session-bob")
		older.get("s", cart("a"), tChat)
		older.subscribe("s")
		settle()
		grow(w, "a", 0, 100) // the page panics at a frame that it does not know
		settle()
		current.wantFresh("s", tChat)
		older.wantFresh("s", tChat)
	})
}

// pollChat sends one poll that does not wait, and returns its frames.
func pollChat(h *testHub, user, name, after string) string {
	h.t.Helper()
	sub := wire.Command{Type: "sub", Number: 1, Lists: true, Diffs: true, Items: true,
		Scopes: []wire.Subscribe{{Scope: "s", Token: h.token(user, "session-"+user, cart("a"), tChat)}}}
	body := map[string]any{"protocol": []string{wire.Subprotocol}, "name": name, "after": after, "commands": []any{sub}}
	answer, status, err := h.request(h.t.Context(), user, "session-"+user, body)
	if err != nil || status != http.StatusOK {
		return fmt.Sprint("status ", status, err)
	}
	return string(must(json.Marshal(answer.Frames)))
}

func TestC9_PollContinuesFromTheLastAnswerThatArrived(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		p := showChat(t, w, wire.AllViewers, 20)
		p.drop() // so each poll has a topic of its own
		for i, step := range []struct {
			name, after string
			wait        time.Duration
			isWhole     bool
		}{
			{name: "first", isWhole: true},
			{name: "lost", after: "first"},
			{name: "second", after: "first"},
			{name: "third", after: "second"},
			{name: "forgotten", after: "first", isWhole: true},
			{name: "expired", after: "third", wait: time.Minute, isWhole: true},
		} {
			grow(w, "a", 5*i, 5*i+5)
			time.Sleep(step.wait)
			frames := pollChat(p.h, "alice", step.name, step.after)
			if contains(frames, "Hello") != step.isWhole || !contains(frames, "ü") {
				t.Errorf("the poll %q has got %s", step.name, frames)
			}
		}
		if got := pollChat(p.h, "alice", strings.Repeat("n", 65), ""); !contains(got, "status 400") {
			t.Errorf("a poll with a name of 65 bytes has got %s", got)
		}
	})
}

func TestC9_PollOfAnotherViewerGetsAllHTML(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		p := showChat(t, w, wire.PerViewer, 20)
		pollChat(p.h, "alice", "first", "")
		grow(w, "a", 0, 5)
		if frames := pollChat(p.h, "bob", "second", "first"); !contains(frames, "Hello") {
			t.Errorf("the poll has got %s", frames)
		}
	})
}
