package webtest_test

import (
	"errors"
	"fmt"
	"testing"
	"testing/synctest"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/webtest"
)

// C1, C2, C3: whatever happens to commits, notifications, frames, connections and processes, each page ends like a new GET by the same
// visitor. A failure prints the shortest schedule that fails. Keep it: put it into a file of testdata/schedules.
//
// Search longer with LOCKSTEP_TEST_ROUNDS=100000.
func TestC3_RandomSchedulesEndLikeANewGET(t *testing.T) {
	search(t, 300, 5000, drawSchedule, func(s schedule) error { return playToHeadless(t, s) })
}

// C3: the schedules of testdata/schedules, each of which once found a fault or covers a rule.
func TestC3_KeptSchedules(t *testing.T) {
	for name, s := range keptSchedules(t) {
		t.Run(name, func(t *testing.T) {
			if err := playToHeadless(t, s); err != nil {
				t.Error(err)
			}
		})
	}
}

// playToHeadless plays a schedule to pages of this package, and returns how they differ from a new GET at the end.
func playToHeadless(t *testing.T, s schedule) (err error) {
	synctest.Test(t, func(t *testing.T) {
		app := newBoardApp(t, actors.InsecureAllowAll())
		h := &headless{}
		for i, polls := range s.polls() {
			v := app.site.Visitor()
			v.Header.Set("X-User", userOf(i))
			v.Header.Set("X-Role", teamOf(i))
			var options []webtest.Option
			if polls {
				options = append(options, webtest.LongPolling())
			}
			h.pages = append(h.pages, v.Get("/", options...))
		}
		h.lossy = make([]bool, len(h.pages))
		if err = s.play(app, h, synctest.Wait); err == nil {
			err = h.differences()
		}
	})
	return err
}

// headless has the pages to which a schedule is played.
type headless struct {
	pages []*webtest.Page
	lossy []bool // has lost frames, and has not reconnected since
}

func (h *headless) cut(i int)        { h.pages[i].Cut(); h.lossy[i] = false }
func (h *headless) freeze(i int)     { h.pages[i].Freeze() }
func (h *headless) thaw(i int)       { h.pages[i].Thaw() }
func (h *headless) drop(i, n int)    { h.pages[i].DropNext(n); h.lossy[i] = true }
func (h *headless) repeat(i, n int)  { h.pages[i].RepeatNext(n) }
func (h *headless) reorder(i, n int) { h.pages[i].ReorderNext(n) }
func (h *headless) reload(i int)     { h.pages[i].Reload(); h.lossy[i] = false }

// differences ends all faults, waits until every page is connected and has had time for a comparison with the database, and compares the
// pages with new GETs.
func (h *headless) differences() error {
	for i, p := range h.pages {
		p.Thaw()
		p.ReorderNext(0)
		if h.lossy[i] {
			p.Cut()
		}
	}
	const disconnected = "[data-ls-scope]:not([data-ls-status=connected])"
	for i, p := range h.pages {
		for end := time.Now().Add(5 * time.Minute); p.Status() != "connected" || len(p.Find(disconnected)) > 0; time.Sleep(100 * time.Millisecond) {
			if time.Now().After(end) {
				return fmt.Errorf("page %d does not connect: its status is %q", i, p.Status())
			}
		}
	}
	time.Sleep(2 * time.Second)
	synctest.Wait()
	var all []error
	for i, p := range h.pages {
		if difference := p.Differs(); difference != "" {
			all = append(all, fmt.Errorf("page %d: %s", i, difference))
		}
	}
	return errors.Join(all...)
}
