package hub_test

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// TestR09_R14_EveryScopeIsAnsweredOnce sends random subscribes, with good and bad tokens, while rights are withdrawn, actors are
// destroyed, and reads fail or take long. Each scope of each subscribe gets one answer, and after an "ok" at most one "no" that ends the
// subscription, unless the connection ends.
func TestR09_R14_EveryScopeIsAnsweredOnce(t *testing.T) {
	rounds := 60
	if testing.Short() {
		rounds = 5
	}
	answers := map[string]int{}
	first := seedtest.Seed(t)
	for i := range rounds {
		s := cmp.Or(*seed, first+uint64(i))
		bubble(t, func(t *testing.T, w *testApp) {
			newAsker(t, w, rand.New(rand.NewPCG(s, 9))).run(answers)
		})
		if t.Failed() {
			t.Fatalf("to repeat this run: go test ./realtime -run EveryScope -seed %d", s)
		}
	}
	for _, reason := range []wire.Reason{"", wire.Denied, wire.BadToken, wire.Stale, wire.Limit, wire.Failed} {
		if answers[string(reason)] == 0 && rounds > 5 {
			t.Errorf("no scope was answered %q, so the test is too weak: %v", reason, answers)
		}
	}
}

// asker is a page that sends random subscribes.
type asker struct {
	*testing.T
	w      *testApp
	h      *testHub
	rnd    *rand.Rand
	p      *page
	asked  []wire.Command
	denied map[string]bool
	tokens []func() string
}

func newAsker(t *testing.T, w *testApp, rnd *rand.Rand) *asker {
	a := &asker{T: t, w: w, rnd: rnd, denied: map[string]bool{}}
	w.allow = func(_ context.Context, r actors.Request) error {
		w.mu.Lock()
		defer w.mu.Unlock()
		if a.denied[r.ID] {
			return errRefused
		}
		return nil
	}
	w.afterGet = func() { time.Sleep(2 * time.Millisecond) } // so that commits happen during reads
	a.h = open(t, w, func(c *hub.Config) { c.MaxScopes, c.Resyncs = 4, 2 })
	a.p = a.h.attach(&page{user: "asker", scopes: map[string]*scope{}, passive: true}, "session")
	seal := func(s *wire.Sealer, age time.Duration, targets ...wire.Target) string {
		id := []string{"a", "b", "c"}[rnd.IntN(3)]
		return must(s.Seal(wire.Token{Actor: cart(id), Targets: targets, Viewer: s.Viewer("asker", "session"), Issued: time.Now().Add(-age)}))
	}
	good := func() string { return seal(a.h.sealer, 0, tN, tGreeting, tList) }
	other := must(wire.NewSealer([][]byte{[]byte("fedcba9876543210fedcba9876543210")}, 0))
	a.tokens = []func() string{
		good, good, good,
		func() string { return seal(a.h.sealer, 0, tN, tStaff, tParent) },
		func() string { return "forged" },
		func() string { s := good(); return s[:len(s)/2] },
		func() string { return seal(other, 0, tN) },
		func() string { return seal(a.h.sealer, 30*24*time.Hour, tN) },
	}
	return a
}

func (a *asker) run(reasons map[string]int) {
	stops := a.rnd.IntN(4) == 0
	for i := range 60 {
		a.step(i)
		if a.rnd.IntN(3) > 0 {
			time.Sleep(time.Duration(a.rnd.IntN(400)) * time.Millisecond)
		}
		if stops && i == 50 {
			go a.h.stop()
		}
	}
	time.Sleep(time.Minute)
	synctest.Wait()
	if over := a.p.ended() != nil; over != stops {
		a.Errorf("the connection ended with %v", a.p.ended())
	}
	answers := map[string][]wire.Frame{}
	for _, f := range a.p.received("ok", "no") {
		key := fmt.Sprint(f.Number, " ", f.Scope)
		answers[key] = append(answers[key], f)
	}
	for _, cmd := range a.asked {
		for _, s := range cmd.Scopes {
			key := fmt.Sprint(cmd.Number, " ", s.Scope)
			all := answers[key]
			delete(answers, key)
			switch {
			case len(all) == 0 && !stops:
				a.Errorf("subscribe %s got no answer", key)
			case len(all) > 2 || len(all) == 2 && (all[0].Type != "ok" || all[1].Type != "no"):
				a.Errorf("subscribe %s got the answers %+v", key, all)
			case len(all) > 0:
				reasons[string(all[0].Reason)]++
			}
		}
	}
	if len(answers) > 0 {
		a.Errorf("answers without a subscribe: %+v", answers)
	}
}

func (a *asker) step(i int) {
	actor := cart([]string{"a", "b", "c"}[a.rnd.IntN(3)])
	switch a.rnd.IntN(14) {
	case 0:
		a.p.send(wire.Command{Type: "unsub", Scope: fmt.Sprint(a.rnd.IntN(9))})
	case 1:
		a.w.set(actor, "n", i)
	case 2:
		a.w.set(actor, "m", a.rnd.IntN(4))
	case 3:
		a.w.destroy(actor)
	case 4:
		a.w.with(func() { a.denied[actor.ID] = !a.denied[actor.ID] })
		a.h.revoke(realtime.Revocation{Actor: actor})
	case 5:
		failing := a.rnd.IntN(2) == 0
		a.w.with(func() {
			if a.w.readErr = nil; failing {
				a.w.readErr = errors.New("the database is away")
			}
		})
	default:
		cmd := wire.Command{Type: "sub", Number: int64(len(a.asked) + 1), Lists: a.rnd.IntN(2) == 0}
		for _, name := range a.rnd.Perm(9)[:1+a.rnd.IntN(3)] {
			cmd.Scopes = append(cmd.Scopes, wire.Subscribe{Scope: fmt.Sprint(name), Token: a.tokens[a.rnd.IntN(len(a.tokens))]()})
		}
		a.asked = append(a.asked, cmd)
		a.p.send(cmd)
	}
}

// Commands take effect in the order in which they were sent.
func TestR09_CommandsTakeEffectInOrder(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		p := h.browse("alice")
		token := p.get("s", cart("a"), tN).token
		for i := range 1000 {
			p.sendText(string(subscribeFrame(2*i+1, "s", token)))
			p.send(wire.Command{Type: "unsub", Scope: "s"})
			p.sendText(string(subscribeFrame(2*i+2, "s", token)))
		}
		time.Sleep(time.Second)
		synctest.Wait()
		var numbers []int64
		for _, ok := range p.received("ok") {
			numbers = append(numbers, ok.Number)
		}
		if len(numbers) != 2000 || !slices.IsSorted(numbers) || len(p.received("no")) > 0 {
			t.Fatalf("%d answers to 2000 subscribes, in order: %v; refused: %+v", len(numbers), slices.IsSorted(numbers), p.received("no"))
		}
		w.set(cart("a"), "n", 2)
		settle()
		if n := len(p.received("f")); n != 1 {
			t.Errorf("%d frames for one commit, want 1", n)
		}
		p.send(wire.Command{Type: "unsub", Scope: "s"})
		synctest.Wait()
		w.set(cart("a"), "n", 3)
		settle()
		if n := len(p.received("f")); n != 1 {
			t.Errorf("%d frames after the unsubscribe, want none", n-1)
		}
	})
}

// Scopes that show the same actor share its frames, and one can leave while the other stays.
func TestR10_TwoScopesOfOneActor(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		w.set(cart("b"), "n", 1)
		h := open(t, w)
		p := h.browse("alice")
		p.get("s1", cart("a"), tN)
		p.get("s2", cart("a"), tN, tM)
		p.get("s3", cart("b"), tN)
		p.subscribe("s1", "s2", "s3")
		synctest.Wait()
		w.set(cart("a"), "n", 2)
		settle()
		p.wantFresh("s1", tN)
		p.wantFresh("s2", tN, tM)
		if n := len(p.received("f")); n != 1 {
			t.Errorf("%d frames for a target that two scopes show, want 1", n)
		}
		p.unsubscribe("s1")
		w.set(cart("a"), "n", 3)
		w.set(cart("b"), "n", 3)
		settle()
		p.wantFresh("s2", tN, tM)
		p.wantFresh("s3", tN)
	})
}
