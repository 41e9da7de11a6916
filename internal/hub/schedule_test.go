package hub_test

import (
	"context"
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
	"github.com/lockstep-go/lockstep/internal/untyped"
	"github.com/lockstep-go/lockstep/internal/wire"
	"github.com/lockstep-go/lockstep/realtime"
)

// TestC3_RandomSchedules checks that every page equals a fresh GET after any order of commits, lost, late, repeated and wrong
// notifications, reconnects, slow readers, recreated actors and restored databases (C1, C2, C3). Most faults need few steps, so it runs
// many short schedules.
func TestC3_RandomSchedules(t *testing.T) {
	schedules := 300
	if testing.Short() {
		schedules = 50
	}
	if full {
		schedules = 5000
	}
	if *seed != 0 {
		schedules = 1
	}
	first := seedtest.Seed(t)
	for i := range schedules {
		s := *seed
		switch {
		case s != 0:
		case i < len(failedOnce):
			s = failedOnce[i]
		default:
			s = first + uint64(i)
		}
		bubble(t, func(t *testing.T, w *testApp) {
			w.polls = s%4 == 1
			steps := 12
			if s%16 == 2 {
				steps = 60
			}
			sched := newSchedule(t, w, rand.New(rand.NewPCG(s, 3)))
			sched.run(steps)
			if t.Failed() {
				t.Logf("the schedule (to repeat it: go test ./realtime -run C3_Random -seed %d):\n%s", s, strings.Join(sched.log, "\n"))
			}
		})
		if t.Failed() {
			return
		}
	}
}

// failedOnce are seeds of schedules that have failed.
var failedOnce = []uint64{
	// A page subscribes again while an update is delivered, and a component that no page showed for a moment is part of that update.
	3784439455009994612,
	// A page reads nothing for so long that the hub closes its connection.
	11603038227507513170,
	// A value changes and returns while a second scope of the actor is answered.
	16819747131986911563, 8137228697127919738,
	// A restored database gets a commit with the revision of one that it has lost, and the row of the lost one arrives late.
	381569353170571314, 11033376585574309172,
}

// schedule is a random sequence of steps.
type schedule struct {
	*testing.T
	w        *testApp
	rnd      *rand.Rand
	h        *testHub
	ids      []string
	pages    []*page
	restores map[string]func()
	deliver  []func() // late notifications
	log      []string
}

// scheduleTargets are what each page shows of each actor.
var scheduleTargets = []wire.Target{tN, tM, tGreeting, tStaff, tList, tTasks, tParent}

func newSchedule(t *testing.T, w *testApp, rnd *rand.Rand) *schedule {
	s := &schedule{T: t, w: w, rnd: rnd, ids: []string{"a", "b"}, restores: map[string]func(){}}
	w.deliver = s.spoil
	if slow := rnd.IntN(3) == 0; slow { // an update is then delivered in parts
		render := w.parts["m"].render
		w.parts["m"] = part{observes: []string{"n", "m"}, render: func(ctx context.Context, r wire.RenderRequest, state state) (string, []wire.Target, error) {
			time.Sleep(time.Duration(state["n"]) * 10 * time.Millisecond)
			return render(ctx, r, state)
		}}
	}
	s.h = open(t, w)
	for i := range 2 + rnd.IntN(2) {
		p := s.h.browse(fmt.Sprint([]string{"red", "blue"}[i%2], i))
		for _, id := range s.ids {
			p.get(id, cart(id), scheduleTargets...)
		}
		p.get("again", cart("a"), tN, tGreeting, tList)
		s.subscribe(p)
		s.pages = append(s.pages, p)
	}
	return s
}

func (s *schedule) state(id string) state { return decode(s.w.snapshot(cart(id)).State) }

func (s *schedule) subscribe(p *page) { p.subscribe("a", "b", "again") }

func (s *schedule) reconnect(p *page) {
	p.readAgain()
	p.drop()
	s.h.attach(p, "session-"+p.user)
	s.subscribe(p)
}

// spoil loses, repeats and delays notifications, or replaces them by hints of another process, which may be wrong.
func (s *schedule) spoil(tell func(untyped.Broadcast), b untyped.Broadcast) {
	switch s.rnd.IntN(9) {
	case 0: // lost
	case 1:
		tell(b)
		tell(b)
	case 2:
		s.deliver = append(s.deliver, func() { tell(b) })
	case 3, 4:
		tell(hint(b.Actor, b.Instance, b.Revision))
	case 5:
		tell(hint(b.Actor, b.Instance, max(0, b.Revision+s.rnd.Int64N(9)-4)))
	default:
		tell(b)
		if len(s.deliver) > 0 && s.rnd.IntN(2) == 0 {
			s.deliver[0]()
			s.deliver = s.deliver[1:]
		}
	}
}

func (s *schedule) run(steps int) {
	for range steps {
		s.step()
		time.Sleep(time.Duration(s.rnd.IntN(60)) * time.Millisecond)
	}
	for _, p := range s.pages {
		p.readAgain()
	}
	synctest.Wait()
	for _, p := range s.pages {
		// The hub closes the connection of a page that reads nothing for a long time. A browser then reconnects.
		if p.ended() != nil && s.h.log.count("reads too slowly") > 0 {
			s.reconnect(p)
		}
	}
	time.Sleep(2 * time.Second) // one comparison and one second
	synctest.Wait()
	s.compare()
}

func (s *schedule) step() {
	id := s.ids[s.rnd.IntN(len(s.ids))]
	p := s.pages[s.rnd.IntN(len(s.pages))]
	log := func(format string, args ...any) {
		s.log = append(s.log, time.Now().Format("05.000  ")+fmt.Sprintf(format, args...))
	}
	a := cart(id)
	switch s.rnd.IntN(14) {
	case 0:
		if s.w.snapshot(a).Instance != "" {
			log("back up %s at revision %d", id, s.w.snapshot(a).Revision)
			s.restores[id] = s.w.backup(a)
		}
	case 1:
		// Restoring takes a while: two histories between two comparisons cannot be told apart.
		if restore := s.restores[id]; restore != nil {
			restore()
			log("restore %s to revision %d", id, s.w.snapshot(a).Revision)
			time.Sleep(1100 * time.Millisecond)
		}
	case 2:
		log("destroy %s", id)
		s.w.destroy(a)
	case 3:
		log("%s reconnects", p.user)
		s.reconnect(p)
	case 4:
		log("%s subscribes %s again", p.user, id)
		p.subscribe(id)
	case 5:
		log("revoke rights on %s", id)
		s.h.revoke(realtime.Revocation{Actor: a})
	case 6:
		s.w.commit(a, change{set: state{}, quiet: true})
		log("commit %s revision %d without a broadcast", id, s.w.snapshot(a).Revision)
	case 7:
		log("%s stops reading", p.user)
		p.stopReading()
	case 8:
		log("%s reads again", p.user)
		p.readAgain()
	default:
		name, value := []string{"n", "m"}[s.rnd.IntN(2)], s.rnd.IntN(6)
		s.w.set(a, name, value)
		log("set %s of %s to %d, revision %d", name, id, value, s.w.snapshot(a).Revision)
	}
}

// compare compares every target of every page with a fresh GET.
func (s *schedule) compare() {
	for _, p := range s.pages {
		p.wantFresh("again", tN, tGreeting, tList)
		for _, id := range s.ids {
			p.wantFresh(id, scheduleTargets...)
		}
	}
}
