package auction

import (
	"context"
	"fmt"
	"io"
	"testing"
	"testing/synctest"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
)

var role = views.Component1("role", Price, func(int) templ.Component {
	return templ.ComponentFunc(func(ctx context.Context, w io.Writer) error {
		_, err := fmt.Fprintf(w, `<p id="role">staff: %t</p>`, userOf(ctx).Staff)
		return err
	})
}).PerViewer()

func TestPerViewerComponentFollowsItsObservablesAndNotItsViewer(t *testing.T) {
	for name, renderAgain := range map[string]func(*auction){
		"its observable changes": func(a *auction) { a.bid("ada", 7) },
		"Revoke":                 func(a *auction) { a.check(demote(a.t.Context(), a.live, a.users, "sam")) },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				a := openAuction(t)
				a.setTerms(Terms{Seller: "ada"})
				a.serve(inside(views.Object(vase), role))
				page := a.visitor("sam").Get("/other")
				page.WaitText("#role", "staff: true")
				a.check(a.users.Demote(t.Context(), "sam"))
				time.Sleep(time.Minute) // the policies are asked again, so the context has the stored user
				a.setTerms(Terms{Seller: "bob"})
				time.Sleep(time.Second)
				if got := page.Text("#role"); got != "staff: true" {
					t.Errorf("after a change of another observable, the page shows %q", got)
				}
				renderAgain(a)
				page.WaitText("#role", "staff: false")
			})
		})
	}
}
