package fleet

import (
	"os"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/web/webtest"
)

// enter opens a room as a user.
func (p *process) enter(user string) *webtest.Page {
	v := webtest.At(p.t, p.url()).Visitor()
	v.Header.Set("X-User", user)
	return v.Get("/room/a")
}

// Waiting for a lease takes up to 20 seconds, so the database servers do that only with LOCKSTEP_TEST_FULL.
func TestP3_PeopleOfAKilledProcessDisappear(t *testing.T) {
	t.Parallel()
	for _, database := range []string{"sqlite", "postgres", "mysql"} {
		t.Run(database, func(t *testing.T) {
			t.Parallel()
			w := wiring{Database: database}.withDatabase(t)
			one, two := start(t, w), start(t, w)
			bob, ada, cy := one.enter("Bob"), two.enter("Ada"), two.enter("Cy")
			bob.WaitText("li:nth-child(2)", "Cy")
			cy.Close()
			for end := time.Now().Add(time.Minute); len(bob.Find(`li:contains("Ada is typing")`)) == 0; time.Sleep(50 * time.Millisecond) {
				if time.Now().After(end) {
					t.Fatalf("Ada types, and Bob sees %q", bob.Text("ul"))
				}
				ada.Type("textarea")
			}
			bob.WaitNone("li:nth-child(2)")
			ada.WaitText("ul", "Bob")
			if database != "sqlite" && os.Getenv("LOCKSTEP_TEST_FULL") == "" {
				return
			}
			two.kill()
			killed := time.Now()
			time.Sleep(15 * time.Second) // the lease, which would use up most of the time that a page waits
			bob.WaitNone("li")
			t.Logf("gone %v after the kill", time.Since(killed).Round(100*time.Millisecond))
		})
	}
}
