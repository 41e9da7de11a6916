package interactions_test

import (
	"fmt"
	"testing"

	"github.com/lockstep-go/lockstep/static/internal/fixture"
)

// isAtTop returns an expression for whether an element is at the upper edge of the window.
func isAtTop(selector string) string {
	return fmt.Sprintf(`Math.abs(document.querySelector(%q)?.getBoundingClientRect().top) < 2`, selector)
}

func TestN6_LinkLeadsToAFragmentInOrBelowALazyPart(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		for _, fragment := range []string{"#near-70", "#between", "#far-50"} {
			for _, follow := range []string{`location.assign(link.href)`, `link.click()`} { // a load, and a visit
				s := newLazySite(t)
				s.load(p, "/other")
				release := s.hold()
				p.Eval(fmt.Sprintf(`{ const link = document.getElementById("away"); link.href = "/chapters%s"; setTimeout(() => %s) }`, fragment, follow), nil)
				p.WaitFor(`window.Lockstep && document.readyState === "complete" && document.getElementById("between")`)
				release()
				p.WaitFor(`document.getElementById("near-0") && ` + isAtTop(":target"+fragment))
			}
		}
		s := newLazySite(t)
		s.load(p, "/chapters")
		p.Eval(`location.hash = "far-50"`, nil)
		p.WaitFor(isAtTop(":target#far-50"))
	})
}

func TestN6_BackReturnsToThePositionInALazyPart(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		for _, trip := range []struct{ path, leave string }{
			{"/chapters", `away.click()`},
			{"/chapters?loads", `location.reload()`},
		} {
			s := newLazySite(t)
			s.load(p, trip.path)
			p.WaitFor(`document.getElementById("near-0")`)
			p.Eval(`scrollTo(0, 1e6)`, nil)
			p.WaitFor(`document.getElementById("far-0")`)
			p.Eval(`document.getElementById("far-20").scrollIntoView()`, nil)
			p.WaitFor(`history.state?.lockstep.y === scrollY`)
			p.Eval(`setTimeout(() => `+trip.leave+`); window.old = between`, nil)
			p.WaitFor(`!window.old?.isConnected`)
			p.Eval(`if (location.pathname === "/other") history.back()`, nil)
			p.WaitFor(isAtTop("#far-20"))
		}
	})
}

func TestN6_LazyPartDoesNotMoveAUserWhoHasScrolled(t *testing.T) {
	fixture.InEachBrowserIfFull(t, func(t *testing.T, p fixture.Window) {
		const frames = `new Promise(done => requestAnimationFrame(() => requestAnimationFrame(done)))`
		s := newLazySite(t)
		release := s.hold()
		s.load(p, "/chapters#near-70")
		p.WaitFor(`document.readyState === "complete"`)
		p.Eval(`scrollTo(0, 10); `+frames, nil) // like a scroll bar, this causes no other event
		release()
		p.WaitFor(`document.getElementById("near-70")`)
		p.Eval(frames, nil)
		fixture.WantJS(t, p, `scrollY`, "10")
	})
}
