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

func TestPerViewerComponentFollowsItsViewer(t *testing.T) {
	for name, change := range map[string]func(*auction){
		"at the next reconnect": func(a *auction) { a.check(a.users.Demote(a.t.Context(), "sam")); time.Sleep(30 * time.Second) },
		"Revoke":                func(a *auction) { a.check(demote(a.t.Context(), a.live, a.users, "sam")) },
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				a := openAuction(t)
				a.setTerms(Terms{Seller: "ada"})
				a.serve(inside(views.Object(vase), role))
				page := a.visitor("sam").Get("/other")
				page.WaitText("#role", "staff: true")
				change(a)
				page.WaitText("#role", "staff: false")
			})
		})
	}
}
