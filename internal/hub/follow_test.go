package hub_test

import (
	"context"
	"errors"
	"fmt"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/internal/hub"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/wire"
)

// bubble runs a test in a synctest bubble, with an application whose cart "a" has n=1 and m=1.
func bubble(t *testing.T, f func(t *testing.T, w *testApp), more ...string) {
	synctest.Test(t, func(t *testing.T) {
		w := newTestApp()
		w.commit(cart("a"), change{set: state{"n": 1, "m": 1}, names: []string{"n", "m"}})
		f(t, w)
	})
}

func settle() {
	time.Sleep(settled)
	synctest.Wait()
}

// noCompare disables the comparison with the database, so that the hub has only broadcasts.
func noCompare(c *hub.Config) { c.Compare = -1 }

func TestC1_R01_ChangeBetweenRenderAndSubscribe(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM)
		w.set(cart("a"), "n", 2)
		p.subscribe("s")
		settle()
		p.wantFresh("s", tN, tM)
		if n := len(p.received("f")); n != 0 {
			t.Errorf("%d live frames, want none: the answer holds it all", n)
		}
		q := h.browse("bob")
		q.get("s", cart("a"), tN, tM)
		q.subscribe("s")
		settle()
		if oks := q.received("ok"); len(oks) != 1 || len(oks[0].Fragments) != 0 {
			t.Errorf("an equal stamp was answered with %+v, want one empty answer", oks)
		}
		w.set(cart("a"), "n", 3)
		settle()
		p.wantFresh("s", tN, tM)
		q.wantFresh("s", tN, tM)
	})
}

// A commit between the start of a subscription and the read of its snapshot is shown, whichever comes first.
func TestC1_R01_CommitWhileTheSnapshotIsRead(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		h := open(t, w, noCompare)
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM)
		p.subscribe("s")
		settle()
		q := h.browse("bob")
		q.get("s", cart("a"), tN, tM)
		once := 0
		w.with(func() {
			w.beforeGet = func() {
				if once++; once == 1 {
					time.Sleep(10 * time.Millisecond)
					w.set(cart("a"), "n", 7)
				}
			}
		})
		q.subscribe("s")
		settle()
		p.wantFresh("s", tN)
		q.wantFresh("s", tN)
	})
}

func TestC1_OnlyAnEqualVersionNeedsNoHTML(t *testing.T) {
	for name, change := range map[string]func(s *actors.Stamp, build *string){
		"revision": func(s *actors.Stamp, _ *string) { s.Revision-- },
		"message":  func(s *actors.Stamp, _ *string) { s.Message = "another" },
		"instance": func(s *actors.Stamp, _ *string) { s.Instance = "another" },
		"build":    func(_ *actors.Stamp, build *string) { *build = "build-0" },
		"nothing":  func(*actors.Stamp, *string) {},
	} {
		bubble(t, func(t *testing.T, w *testApp) {
			h := open(t, w)
			p := h.browse("alice")
			stamp, build := w.snapshot(cart("a")).Stamp, "build-1"
			change(&stamp, &build)
			p.get("s", cart("a"), tN, tGreeting, tStaff).version = wire.Version(stamp, build)
			p.subscribe("s")
			settle()
			want := 3
			if name == "nothing" {
				want = 0
			}
			if oks := p.received("ok"); len(oks) != 1 || len(oks[0].Fragments) != want {
				t.Errorf("%s: answers %+v, want one of %d fragments", name, oks, want)
			}
		})
	}
}

func TestC1_CommitUpdatesOnlyWhatItNames(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, noCompare)
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM)
		p.subscribe("s")
		settle()
		renders := w.rendered("m")
		w.set(cart("a"), "n", 5)
		settle()
		if got := w.rendered("m") - renders; got != 0 {
			t.Errorf("a commit of n rendered m %d times", got)
		}
		if fs := p.received("f"); len(fs) != 1 || fs[0].Target != tN.Name(cart("a")) {
			t.Errorf("frames %+v, want one of n", fs)
		}
		p.wantFresh("s", tN)
	})
}

// The broadcast of a commit that an earlier read already contained still updates what it names.
func TestC1_LateBroadcastStillUpdatesWhatItNames(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		h := open(t, w, noCompare)
		var late []untyped.Broadcast
		hold := false
		w.deliver = func(tell func(untyped.Broadcast), b untyped.Broadcast) {
			if hold {
				late = append(late, b)
				return
			}
			tell(b)
		}
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM)
		p.subscribe("s")
		settle()
		hold = true
		w.set(cart("a"), "n", 2) // told first, but the snapshot already has m
		w.set(cart("a"), "m", 2)
		w.tellFirst(&late)
		settle()
		p.wantFresh("s", tN)
		w.tellFirst(&late)
		settle()
		p.wantFresh("s", tN, tM)
	})
}

// An update that is delivered while an answer is rendered is not sent again after the answer.
func TestC1_UpdateInAnAnswerIsNotSentAgain(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, noCompare)
		first, second := h.browse("alice"), h.browse("bob")
		for _, p := range []*page{first, second} {
			p.get("s", cart("a"), tN, tM)
		}
		first.subscribe("s")
		synctest.Wait()
		var late []untyped.Broadcast
		w.deliver = func(_ func(untyped.Broadcast), b untyped.Broadcast) { late = append(late, b) }
		w.set(cart("a"), "n", 2)
		answering, told := make(chan struct{}), make(chan struct{})
		var once sync.Once
		w.with(func() {
			render := w.parts["m"].render
			w.parts["m"] = part{observes: []string{"m"}, render: func(ctx context.Context, r wire.RenderRequest, s state) (string, []wire.Target, error) {
				once.Do(func() { close(answering) })
				<-told
				return render(ctx, r, s)
			}}
		})
		second.subscribe("s")
		<-answering
		w.tellFirst(&late)
		synctest.Wait()
		first.wantFresh("s", tN)
		close(told)
		settle()
		second.wantFresh("s", tN, tM)
		if n := len(second.received("f")); n != 0 {
			t.Errorf("%d fragments followed an answer that holds them", n)
		}
	})
}

// A second scope is answered from the state in which n is 1, while the first one already shows 2. The next update ends at 1 again, so a
// comparison of the two states finds no change.
func TestC1_ValueThatReturnsWhileAnotherScopeIsAnswered(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		a := cart("a")
		w.set(a, "n", 1)
		p := open(t, w, noCompare).browse("alice")
		p.get("first", a, tN, tM)
		p.get("second", a, tGreeting).version = "" // so the answer renders it
		p.subscribe("first")
		settle()

		finishAnswer := w.holdRenders("greeting")
		p.subscribe("second")
		settle()
		w.set(a, "n", 2)
		settle()
		p.wantFresh("first", tN)

		finishUpdate := w.holdRenders("m")
		w.set(a, "m", 2)
		settle()
		w.set(a, "n", 1)
		finishAnswer()
		settle()
		finishUpdate()
		settle()
		p.wantFresh("first", tN, tM)
		p.wantFresh("second", tGreeting)
	})
}

// The hub writes an answer before the updates that wait for a slow reader. So the page ends up with HTML that is newer than the answer.
func TestC1_PersonalValueThatReturnsWhileItsScopeIsAnsweredAgain(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		a := cart("a")
		w.set(a, "n", 1)
		p := open(t, w, noCompare).browse("alice")
		p.get("first", a, tGreeting)
		p.get("second", a, tM, tN)
		p.subscribe("first", "second")
		settle()
		p.stopReading()
		for m := range 2 { // the page reads the first frame, and the second one blocks the writer
			w.set(a, "m", 5+m)
			settle()
		}

		finishUpdate := w.holdRenders("m")
		w.commit(a, change{set: state{"n": 2, "m": 1}, names: []string{"n", "m"}})
		settle()
		p.subscribe("first")
		settle()
		w.set(a, "n", 1)
		finishUpdate()
		settle()
		p.readAgain()
		settle()
		p.wantFresh("first", tGreeting)
	})
}

func TestC1_PersonalComponentThatFailedForASecondScopeIsSentLater(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		a := cart("a")
		p := open(t, w).browse("alice")
		p.get("first", a, tGreeting)
		p.get("second", a, tGreeting)
		w.set(a, "n", 2)
		p.subscribe("first")
		settle()
		working := w.parts["greeting"]
		broken := working
		broken.render = func(context.Context, wire.RenderRequest, state) (string, []wire.Target, error) {
			return "", nil, errors.New("the component is broken")
		}
		w.with(func() { w.parts["greeting"] = broken })
		p.subscribe("second")
		settle()
		w.with(func() { w.parts["greeting"] = working })
		time.Sleep(5 * time.Second)
		p.wantFresh("second", tGreeting)
	})
}

// The answer to the second scope has the HTML that the first one still lacks. The retry must not take it for what both show.
func TestC1_ComponentThatFailedForAFirstScopeIsSentLater(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		a := cart("a")
		w.set(a, "m", 1)
		p := open(t, w).browse("alice")
		p.get("first", a, tM)
		p.get("second", a, tM)
		p.subscribe("first")
		settle()
		working := w.parts["m"]
		broken := working
		broken.render = func(context.Context, wire.RenderRequest, state) (string, []wire.Target, error) {
			return "", nil, errors.New("the component is broken")
		}
		w.with(func() { w.parts["m"] = broken })
		w.set(a, "m", 2)
		time.Sleep(750 * time.Millisecond) // the hub has forgotten the failure, and has not retried yet
		w.with(func() { w.parts["m"] = working })
		p.subscribe("second")
		time.Sleep(5 * time.Second)
		p.wantFresh("first", tM)
		p.wantFresh("second", tM)
	})
}

// A personal component can render other HTML from the same state, so two scopes can show different HTML. The next update reaches both.
func TestC1_PersonalComponentThatDiffersBetweenScopesIsSentAgain(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		a := cart("a")
		greet := func(text string) {
			greeting := w.parts["greeting"]
			greeting.render = func(context.Context, wire.RenderRequest, state) (string, []wire.Target, error) { return text, nil, nil }
			w.with(func() { w.parts["greeting"] = greeting })
		}
		greet("Good morning")
		w.set(a, "n", 1)
		p := open(t, w).browse("alice")
		p.get("first", a, tGreeting).version = "" // so the answer renders it
		p.get("second", a, tGreeting).version = ""
		p.subscribe("first")
		settle()
		greet("Good evening")
		p.subscribe("second")
		settle()
		w.set(a, "n", 2)
		settle()
		p.wantFresh("first", tGreeting)
		p.wantFresh("second", tGreeting)
	})
}

// holdRenders makes the renders of a component wait until release is called.
func (w *testApp) holdRenders(component string) (release func()) {
	released := make(chan struct{})
	w.with(func() {
		p := w.parts[component]
		render := p.render
		p.render = func(ctx context.Context, r wire.RenderRequest, s state) (string, []wire.Target, error) {
			<-released
			return render(ctx, r, s)
		}
		w.parts[component] = p
	})
	return func() { close(released) }
}

func (w *testApp) tellFirst(late *[]untyped.Broadcast) {
	b := (*late)[0]
	*late = (*late)[1:]
	for _, f := range w.follow {
		f(b)
	}
}

func TestC1_MissingBroadcastRendersEverything(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		h := open(t, w, noCompare)
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM, tGreeting)
		p.subscribe("s")
		settle()
		w.commit(cart("a"), change{set: state{"m": 9}, names: []string{"m"}, lost: true})
		w.set(cart("a"), "n", 9)
		settle()
		p.wantFresh("s", tN, tM, tGreeting)
	})
}

func TestC1_ComparisonFindsLostBroadcasts(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		before := w.count(&w.compares)
		time.Sleep(10 * time.Second)
		if n := w.count(&w.compares) - before; n != 0 {
			t.Errorf("%d comparisons with nobody subscribed, want none", n)
		}
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM, tGreeting)
		for i := range 20 {
			p.get(fmt.Sprint(i), cart(fmt.Sprint("other", i)), tN)
			p.subscribe(fmt.Sprint(i))
		}
		p.subscribe("s")
		settle()
		w.commit(cart("a"), change{set: state{"m": 9}, names: []string{"m"}, lost: true})
		before, reads := w.count(&w.compares), w.count(&w.reads)
		time.Sleep(2 * time.Second)
		synctest.Wait()
		p.wantFresh("s", tN, tM, tGreeting)
		if n := w.count(&w.compares) - before; n < 1 || n > 3 {
			t.Errorf("%d batched reads in two seconds for 21 actors, want one each", n)
		}
		if n := w.count(&w.reads) - reads; n != 1 {
			t.Errorf("%d snapshots read, want 1: only one actor changed", n)
		}
		time.Sleep(5 * time.Second)
		if n := w.count(&w.reads) - reads; n != 1 {
			t.Errorf("%d snapshots read later, want none more", n-1)
		}
	})
}

// While nothing is committed, open pages cost no reads of their actors. Every commit makes all of them be compared once.
func TestC1_IdlePagesAreNotCompared(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		p := h.browse("alice")
		for i := range 20 {
			p.get(fmt.Sprint(i), cart(fmt.Sprint(i)), tN, tM)
			p.subscribe(fmt.Sprint(i))
		}
		compares := func(d time.Duration) int {
			before := w.count(&w.compares)
			time.Sleep(d)
			synctest.Wait()
			return w.count(&w.compares) - before
		}
		compares(3 * time.Second)
		if n := compares(time.Minute); n != 0 {
			t.Errorf("%d reads in an idle minute, want none", n)
		}
		for value := range 3 {
			w.commit(cart("7"), change{set: state{"m": value}, names: []string{"m"}, lost: true})
			if n := compares(3 * time.Second); n < 1 || n > 2 {
				t.Errorf("%d reads after a commit, want one, and one more of the actor that changed", n)
			}
			p.wantFresh("7", tN, tM)
		}
		w.with(func() { w.readErr = errors.New("the database does not answer") })
		w.commit(cart("8"), change{set: state{"m": 5}, names: []string{"m"}, lost: true})
		compares(3 * time.Second)
		w.with(func() { w.readErr = nil })
		compares(3 * time.Second)
		p.wantFresh("8", tN, tM)
	})
}

// Repeated and late rows change nothing and cause no reads.
func TestC2_R04_R05_LateAndRepeatedBroadcastsChangeNothing(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, noCompare)
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM)
		p.subscribe("s")
		settle()
		var rows []untyped.Broadcast
		w.deliver = func(tell func(untyped.Broadcast), b untyped.Broadcast) { rows = append(rows, b) }
		w.set(cart("a"), "n", 2)
		w.set(cart("a"), "n", 3)
		h.tell(rows[1], rows[0], rows[1], rows[0])
		settle()
		p.wantFresh("s", tN, tM)
		frames, reads := len(p.received("f")), w.count(&w.reads)
		h.tell(rows[0], rows[1])
		settle()
		if got := len(p.received("f")) - frames; got != 0 {
			t.Errorf("old rows made %d frames", got)
		}
		if got := w.count(&w.reads) - reads; got != 0 {
			t.Errorf("old rows made %d reads", got)
		}
		last := int64(0)
		for _, f := range p.received("f") {
			if f.Target != tN.Name(cart("a")) {
				continue
			}
			if r := revision(f.Revision); r < last {
				t.Errorf("revision %d after %d", r, last)
			} else {
				last = r
			}
		}
	})
}

func (h *testHub) tell(rows ...untyped.Broadcast) {
	h.w.mu.Lock()
	follow := h.w.follow
	h.w.mu.Unlock()
	for _, b := range rows {
		for _, f := range follow {
			f(b)
		}
	}
}

// Revisions above 2^53 are exact.
func TestC2_R04_LargeRevisions(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		w.with(func() { w.rows[cart("a")].Revision = 1<<53 - 1; w.rows[cart("a")].Broadcast = 1<<53 - 1 })
		h := open(t, w)
		p := h.browse("alice")
		p.get("s", cart("a"), tN)
		p.subscribe("s")
		settle()
		for i := range 3 {
			w.set(cart("a"), "n", 10+i)
			settle()
			p.wantFresh("s", tN)
		}
		if fs := p.received("f"); len(fs) == 0 || fs[len(fs)-1].Revision != "9007199254740994" {
			t.Errorf("frames %+v, want the last at 9007199254740994", fs)
		}
	})
}

// After an actor was recreated, or the database lost revisions, every page is answered again.
func TestC2_RecreatedActorsAndLostRevisionsAreAnsweredAgain(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM, tGreeting)
		p.subscribe("s")
		settle()
		w.destroy(cart("a"))
		time.Sleep(1500 * time.Millisecond)
		synctest.Wait()
		p.wantFresh("s", tN, tGreeting)
		if oks := p.received("ok"); len(oks) != 2 || *oks[1].Instance != "" || oks[1].Revision != "0" || oks[1].Number != 2 {
			t.Fatalf("after destroy: answers %+v, want a second of no instance", oks)
		}
		w.commit(cart("a"), change{set: state{"n": 4}, names: []string{"n"}})
		settle()
		p.wantFresh("s", tN, tM, tGreeting)
		restore := w.backup(cart("a"))
		w.set(cart("a"), "n", 5)
		w.set(cart("a"), "n", 6)
		settle()
		p.wantFresh("s", tN, tM, tGreeting)
		restore()
		time.Sleep(1500 * time.Millisecond)
		synctest.Wait()
		p.wantFresh("s", tN, tM, tGreeting)
		// The same revision number by another message is another state.
		w.set(cart("a"), "n", 7)
		settle()
		p.wantFresh("s", tN, tM, tGreeting)
		restore = w.backup(cart("a"))
		w.set(cart("a"), "n", 8)
		settle()
		restore()
		w.commit(cart("a"), change{set: state{"n": 9}, names: []string{"n"}, lost: true})
		time.Sleep(1500 * time.Millisecond)
		synctest.Wait()
		p.wantFresh("s", tN, tM, tGreeting)
	})
}

// The database can also lose revisions that had no broadcast. The page then shows a higher revision than the next commit has.
func TestC2_LostRevisionsWithoutBroadcast(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		h := open(t, w, noCompare)
		restore := w.backup(cart("a"))
		for range 5 {
			w.commit(cart("a"), change{quiet: true})
		}
		p := h.browse("alice")
		p.get("s", cart("a"), tN)
		p.scopes["s"].version = ""
		p.subscribe("s")
		settle()
		restore()
		w.set(cart("a"), "n", 5)
		settle()
		p.wantFresh("s", tN)
	})
}

// A page shows a commit whose notification was lost, and the database then loses the commit itself. The last broadcast that was followed
// is the same before and after.
func TestC2_LostRevisionWhoseBroadcastWasLostToo(t *testing.T) {
	onBothTransports(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		w.set(cart("a"), "n", 1)
		first := h.browse("alice")
		first.get("s", cart("a"), tN)
		first.subscribe("s")
		synctest.Wait()
		restore := w.backup(cart("a"))
		w.deliver = func(func(untyped.Broadcast), untyped.Broadcast) {}
		w.set(cart("a"), "n", 2)
		second := h.browse("bob")
		second.get("s", cart("a"), tN)
		second.subscribe("s")
		synctest.Wait()
		restore()
		time.Sleep(2 * time.Second) // one comparison and one second
		synctest.Wait()
		first.wantFresh("s", tN)
		second.wantFresh("s", tN)
	})
}

// A page that returns after a long time gets the current state once, however many commits it missed.
func TestC3_R06_ReturnAfterALongAbsence(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w)
		p := h.browse("alice")
		p.get("s", cart("a"), tN, tM, tGreeting)
		p.subscribe("s")
		settle()
		p.drop()
		if err := h.stop(); err != nil {
			t.Fatal(err)
		}
		for i := range 500 {
			w.set(cart("a"), "n", i)
		}
		time.Sleep(time.Hour)
		h2 := open(t, w)
		h2.attach(p, "session-alice")
		p.subscribe("s")
		settle()
		p.wantFresh("s", tN, tM, tGreeting)
		if n := len(p.received("ok", "f", "no")); n != 1 {
			t.Errorf("%d frames for 500 missed commits, want 1", n)
		}
	})
}

// A component is rendered again for the observables of the components inside it, for as long as it contains them.
func TestC1_NestedTargets(t *testing.T) {
	bubble(t, func(t *testing.T, w *testApp) {
		h := open(t, w, noCompare)
		p := h.browse("alice")
		p.get("s", cart("a"), tParent)
		p.subscribe("s")
		set := func(name string, value int) (renders int) {
			t.Helper()
			settle()
			before := w.rendered("parent")
			w.set(cart("a"), name, value)
			settle()
			renders = w.rendered("parent") - before
			p.wantFresh("s", tParent)
			return renders
		}
		set("m", 3)
		set("n", 8)
		p.drop()
		h.attach(p, "session-alice")
		p.subscribe("s")
		set("n", 9)
		set("m", 0)
		if n := set("n", 10); n != 0 {
			t.Errorf("a parent without lines was rendered %d times for what only lines show", n)
		}
		if n := w.rendered("line"); n != 0 {
			t.Errorf("a line was rendered %d times by itself", n)
		}
	})
}
