package hub_test

import (
	"context"
	"fmt"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// followedUsers is a Source that reports changes of users at once, which is up to 100 ms sooner than the runtime does.
type followedUsers struct {
	*testApp
	lock     sync.Mutex
	watchers map[*func()]string
	disabled sync.Map
}

func followUsers(w *testApp) *followedUsers {
	return &followedUsers{testApp: w, watchers: map[*func()]string{}}
}

func (u *followedUsers) source(c *hub.Config) { c.Source = u }

func (u *followedUsers) FollowIdentity(principal, _ string, changed func()) func() {
	u.lock.Lock()
	defer u.lock.Unlock()
	u.watchers[&changed] = principal
	return func() {
		u.lock.Lock()
		defer u.lock.Unlock()
		delete(u.watchers, &changed)
	}
}

// touch changes the rows of the users whose names have a prefix.
func (u *followedUsers) touch(prefix string) {
	u.lock.Lock()
	defer u.lock.Unlock()
	for changed, name := range u.watchers {
		if strings.HasPrefix(name, prefix) {
			(*changed)()
		}
	}
}

func (u *followedUsers) disable(name string) { u.disabled.Store(name, true); u.touch(name) }

func (u *followedUsers) decide(name string) error {
	if _, is := u.disabled.Load(name); is {
		return errRefused
	}
	return nil
}

func pauseFor(ctx context.Context, d time.Duration) error {
	select {
	case <-time.After(d):
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}

func openCart(h *testHub, user string, targets ...wire.Target) *page {
	p := h.browse(user)
	p.get("s", cart("a"), targets...)
	p.subscribe("s")
	return p
}

// timeToEnd returns how long it takes until all pages are closed or denied.
func timeToEnd(pages ...*page) time.Duration {
	start := time.Now()
	for _, p := range pages {
		for p.ended() == nil && p.reason("s") != wire.Denied && time.Since(start) < 5*time.Minute {
			time.Sleep(10 * time.Millisecond)
		}
	}
	return time.Since(start)
}

func TestQ21_UserWhoKeepsChangingDelaysNoOther(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		u := followUsers(w)
		w.allow = func(ctx context.Context, r actors.Request) error {
			if viewerOf(ctx) == "alice" && r.Operation == "" {
				_ = pauseFor(ctx, 300*time.Millisecond)
			}
			return u.decide(viewerOf(ctx))
		}
		h := open(t, w, u.source)
		openCart(h, "alice", tN)
		bob := openCart(h, "bob", tN)
		settle()
		for range 100 { // each poll of the counters finds a change, for ten seconds
			u.touch("alice")
			time.Sleep(100 * time.Millisecond)
		}
		u.disable("bob")
		if took := timeToEnd(bob); took > 2*time.Second {
			t.Errorf("bob's page, whose rule is instant, ended %v after he was disabled", took)
		}
	})
}

func slowOwnPart(w *testApp, slow *atomic.Bool) wire.Target {
	w.parts["slow"] = part{audience: wire.PerViewer, observes: []string{"m"},
		render: func(ctx context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
			if slow.Load() {
				_ = pauseFor(ctx, 6*time.Second)
			}
			return fmt.Sprint(s["m"]), nil, nil
		}}
	return wire.Target{Component: "slow"}
}

// The check waits for the page's turn, but shared HTML does not.
func TestQ21_SlowComponentDoesNotKeepADisabledUsersPage(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		u, slow := followUsers(w), new(atomic.Bool)
		w.allow = func(ctx context.Context, _ actors.Request) error { return u.decide(viewerOf(ctx)) }
		target := slowOwnPart(w, slow)
		h := open(t, w, u.source)
		bob := openCart(h, "bob", tN, target)
		settle()
		slow.Store(true)
		w.set(cart("a"), "m", 2)
		settle()
		u.disable("bob")
		time.Sleep(4 * time.Second)
		w.set(cart("a"), "n", 777)
		settle()
		if got := bob.shows("s", tN); contains(got, "777") {
			t.Errorf("bob got %s, which was committed 4 s after he was disabled", got)
		}
	})
}

func TestQ21_BusyPagesDelayNoOther(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		u, slow := followUsers(w), new(atomic.Bool)
		w.allow = func(ctx context.Context, _ actors.Request) error { return u.decide(viewerOf(ctx)) }
		target := slowOwnPart(w, slow)
		h := open(t, w, u.source)
		for i := range 16 {
			openCart(h, fmt.Sprint("other", i), target)
		}
		bob := openCart(h, "bob", tN)
		settle()
		slow.Store(true)
		w.set(cart("a"), "m", 2)
		settle()
		u.touch("other") // or their regular round
		settle()
		u.disable("bob")
		if took := timeToEnd(bob); took > 2*time.Second {
			t.Errorf("bob's page, which has nothing slow, ended after %v", took)
		}
	})
}

func slowLookup(u *followedUsers, wait func(ctx context.Context, keys []string) error) *realtime.Lookup[string, bool] {
	return realtime.NewLookup(func(ctx context.Context, keys []string) (map[string]bool, error) {
		if err := wait(ctx, keys); err != nil {
			return nil, err
		}
		found := map[string]bool{}
		for _, key := range keys {
			found[key] = u.decide(key) == nil
		}
		return found, nil
	})
}

func askLookups(ctx context.Context, lookups ...*realtime.Lookup[string, bool]) error {
	for _, l := range lookups {
		if ok, err := l.Get(ctx, viewerOf(ctx)); err != nil {
			return fmt.Errorf("%w: %w", actors.ErrUndecided, err)
		} else if !ok {
			return errRefused
		}
	}
	return nil
}

func TestQ21_ManyUsersAreDisabledAtOnce(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		u, slow := followUsers(w), new(atomic.Bool)
		wait := func(ctx context.Context, _ []string) error {
			if !slow.Load() {
				return nil
			}
			return pauseFor(ctx, 50*time.Millisecond)
		}
		a, b, c := slowLookup(u, wait), slowLookup(u, wait), slowLookup(u, wait)
		w.allow = func(ctx context.Context, _ actors.Request) error { return askLookups(ctx, a, b, c) }
		h := open(t, w, u.source)
		var pages []*page
		for i := range 1280 {
			pages = append(pages, openCart(h, fmt.Sprint("user", i), tN))
		}
		settle()
		slow.Store(true)
		for _, p := range pages {
			u.disabled.Store(p.user, true)
		}
		u.touch("user")
		if took := timeToEnd(pages...); took > 2*time.Second {
			t.Errorf("the last of %d pages ended after %v", len(pages), took)
		}
	})
}

func TestQ22_SlowLookupIsReadOnce(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		u := followUsers(w)
		l := slowLookup(u, func(ctx context.Context, _ []string) error { return pauseFor(ctx, 1200*time.Millisecond) })
		w.allow = func(ctx context.Context, r actors.Request) error {
			if r.Operation != "" {
				return nil
			}
			return askLookups(ctx, l)
		}
		h := open(t, w, u.source)
		bob := openCart(h, "bob", tN)
		time.Sleep(3 * time.Second)
		u.disable("bob")
		if took := timeToEnd(bob); took > 2*time.Second {
			t.Errorf("a rule of 1.2 s ended the page after %v", took)
		}
	})
}

func TestQ21_DenialAtASubscribeChecksTheOtherObjects(t *testing.T) {
	ways := map[string]func(h *testHub, p *page){
		"Revoke with an actor": func(h *testHub, _ *page) {
			h.revoke(realtime.Revocation{Principal: "bob", Actor: cart("a")})
		},
		"a new Object": func(_ *testHub, p *page) {
			p.get("new", cart("c"), tN)
			p.subscribe("new")
		},
	}
	for name, way := range ways {
		t.Run(name, func(t *testing.T) {
			bubble(t, func(t *testing.T, w *testApp) {
				u := followUsers(w)
				w.allow = func(ctx context.Context, _ actors.Request) error { return u.decide(viewerOf(ctx)) }
				w.set(cart("b"), "n", 1)
				h := open(t, w, u.source)
				bob := openCart(h, "bob", tN)
				bob.get("other", cart("b"), tN)
				bob.subscribe("other")
				settle()
				u.disabled.Store("bob", true) // such as a membership
				way(h, bob)
				time.Sleep(5 * time.Second)
				synctest.Wait()
				denied := 0
				for _, f := range bob.received("no") {
					if f.Reason == wire.Denied {
						denied++
					}
				}
				if denied == 0 {
					t.Fatal("setup: nothing was denied")
				}
				w.set(cart("b"), "n", 777)
				settle()
				if got := bob.shows("other", tN); contains(got, "777") {
					t.Errorf("5 s after one Object was denied, the other one got %s", got)
				}
			})
		})
	}
}

func TestQ21_RegularCheckThatWaitsDoesNotKeepADisabledUsersPage(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		u, slow := followUsers(w), new(atomic.Bool)
		var asked atomic.Int64
		w.allow = func(ctx context.Context, _ actors.Request) error { asked.Add(1); return u.decide(viewerOf(ctx)) }
		target := slowOwnPart(w, slow)
		h := open(t, w, u.source)
		bob := openCart(h, "bob", tN, target)
		settle()
		for n := asked.Load(); asked.Load() == n; { // until the first regular check
			time.Sleep(10 * time.Millisecond)
		}
		time.Sleep(29500 * time.Millisecond)
		slow.Store(true)
		w.set(cart("a"), "m", 2)
		time.Sleep(time.Second) // the second one waits
		u.disable("bob")
		time.Sleep(4 * time.Second)
		w.set(cart("a"), "n", 777)
		settle()
		if got := bob.shows("s", tN); contains(got, "777") {
			t.Errorf("bob got %s, which was committed 4 s after he was disabled", got)
		}
	})
}

// Only alice's page uses the slow Lookup.
func TestQ22_SlowLookupOfAnotherPageDelaysNoCheck(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		u, slow := followUsers(w), new(atomic.Bool)
		l := slowLookup(u, func(ctx context.Context, _ []string) error {
			if slow.Load() {
				return pauseFor(ctx, 8*time.Second) // such as a locked table
			}
			return nil
		})
		w.allow = func(ctx context.Context, _ actors.Request) error {
			if viewerOf(ctx) == "alice" {
				return askLookups(ctx, l)
			}
			return u.decide(viewerOf(ctx))
		}
		h := open(t, w, u.source)
		openCart(h, "alice", tN)
		bob := openCart(h, "bob", tN)
		settle()
		slow.Store(true)
		u.touch("alice") // or her regular check is in that round
		u.disable("bob")
		if took := timeToEnd(bob); took > 2*time.Second {
			t.Errorf("bob's page, whose rule is instant, ended after %v", took)
		}
	})
}

// No render takes more than 100 ms, and no one loses a right. Pages wait for a slot of hub.renders while they have their turn.
func TestQ21_HarmlessChangeEndsNoBusyPage(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		u, slow := followUsers(w), new(atomic.Bool)
		w.parts["own"] = part{audience: wire.PerViewer, observes: []string{"m"},
			render: func(ctx context.Context, _ wire.RenderRequest, s state) (string, []wire.Target, error) {
				if slow.Load() {
					_ = pauseFor(ctx, 100*time.Millisecond)
				}
				return fmt.Sprint(s["m"]), nil, nil
			}}
		h := open(t, w, u.source)
		var pages []*page
		for i := range 400 {
			pages = append(pages, openCart(h, fmt.Sprint("user", i), wire.Target{Component: "own"}))
		}
		settle()
		slow.Store(true)
		w.set(cart("a"), "m", 2)
		time.Sleep(100 * time.Millisecond)
		u.touch("user") // a burst in sessions, as from the hourly cleanup
		time.Sleep(5 * time.Second)
		closed := 0
		for _, p := range pages {
			if p.ended() != nil {
				closed++
			}
		}
		if closed > 0 {
			t.Errorf("%d of %d pages were closed as revoked", closed, len(pages))
		}
	})
}

func TestQ21_PageThatHasSyncedIsHeldToo(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		u, slow := followUsers(w), new(atomic.Bool)
		w.allow = func(ctx context.Context, _ actors.Request) error { return u.decide(viewerOf(ctx)) }
		target := slowOwnPart(w, slow)
		bob := openCart(open(t, w, u.source), "bob", tN, target)
		u.touch("bob")
		bob.send(wire.Command{Type: "sync", Number: 1})
		time.Sleep(time.Second)
		if len(bob.received("synced")) != 1 {
			t.Fatal("the sync has no answer after a harmless change")
		}
		slow.Store(true)
		w.set(cart("a"), "m", 2)
		settle()
		u.disable("bob")
		w.set(cart("a"), "n", 777)
		if took, got := timeToEnd(bob), bob.shows("s", tN); contains(got, "777") || took > 10*time.Second {
			t.Errorf("bob's page shows %s, and has ended after %v", got, took)
		}
	})
}

// slowLastAnswer gives a user's next check an early decision and a late end. It returns the user's page.
func slowLastAnswer(t *testing.T, w *testApp, u *followedUsers, name string, delay time.Duration) *page {
	var asked, perCheck atomic.Int64
	w.allow = func(ctx context.Context, _ actors.Request) error {
		err := u.decide(name)
		if n, all := asked.Add(1), perCheck.Load(); err == nil && all > 0 && n%all == 0 {
			_ = pauseFor(ctx, delay)
		}
		return err
	}
	p := openCart(open(t, w, u.source), name, tN)
	settle()
	asked.Store(0)
	u.touch(name)
	time.Sleep(time.Second)
	perCheck.Store(asked.Load())
	return p
}

func TestQ21_UserWhoIsDisabledDuringASlowCheckGetsNoLaterCommit(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		u := followUsers(w)
		bob := slowLastAnswer(t, w, u, "bob", 4*time.Second)
		u.touch("bob")
		time.Sleep(200 * time.Millisecond)
		u.disable("bob")
		time.Sleep(3 * time.Second)
		w.set(cart("a"), "n", 777)
		timeToEnd(bob)
		if got := bob.shows("s", tN); contains(got, "777") {
			t.Errorf("bob got %s, which was committed 3 s after he was disabled", got)
		}
	})
}

func TestQ21_UserWhoChangesDuringEachCheckGetsUpdates(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		u := followUsers(w)
		bob := slowLastAnswer(t, w, u, "bob", 300*time.Millisecond)
		for i := range 30 {
			if u.touch("bob"); i == 10 {
				w.set(cart("a"), "n", 777)
			}
			time.Sleep(100 * time.Millisecond)
		}
		if got := bob.shows("s", tN); !contains(got, "777") {
			t.Errorf("2 s after a commit, bob has %s", got)
		}
	})
}

// The end drops the held frames. Without its close code, the page would take their versions for those that it shows.
func TestQ21_PollThatEndsWhileItIsHeldHasTheCloseCode(t *testing.T) {
	for range 200 { // two goroutines race for the answer
		bubble(t, func(t *testing.T, w *testApp) {
			u, lost := followUsers(w), new(atomic.Bool)
			w.allow = func(ctx context.Context, _ actors.Request) error {
				if !lost.Load() {
					return nil
				}
				_ = pauseFor(ctx, 100*time.Millisecond)
				return errRefused
			}
			h := open(t, w, u.source)
			scopes := []wire.Subscribe{{Scope: "s", Token: h.token("alice", "session", cart("a"), tN)}}
			poll := func(wait int) pollAnswer {
				commands := []any{wire.Command{Type: "sub", Number: 1, Scopes: scopes}}
				answer, _, _ := h.request(t.Context(), "alice", "session", map[string]any{"protocol": []string{wire.Subprotocol}, "wait": wait, "commands": commands})
				return answer
			}
			scopes[0].Version = poll(0).Versions["s"]
			time.AfterFunc(950*time.Millisecond, func() {
				lost.Store(true)
				u.touch("alice")
				w.set(cart("a"), "n", 777)
			})
			if answer := poll(1000); answer.Close == nil {
				t.Fatalf("the answer has no close code, and the versions %v", answer.Versions)
			}
		})
	}
}
