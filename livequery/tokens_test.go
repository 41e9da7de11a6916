package livequery_test

import (
	"testing"
	"time"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/views"
)

var cardAround = views.Component1("card_around", oneOrder, func(status string) templ.Component {
	return templ.Join(templ.Raw("<div>"+status), card(2), templ.Raw("</div>"))
}).PerViewer()

func TestUpdatesKeepATokenUntilItsObjectChangesOrItAges(t *testing.T) {
	onDatabase(t, "sqlite", func(t *testing.T, db *database) {
		db.tokenAge = time.Minute
		p := db.start().open(object(oneOrder.With(1), cardAround))
		tokenAfterUpdate := func() string {
			db.exec("UPDATE orders SET status = status || '!' WHERE id = 1")
			pass(2 * time.Second)
			return p.Find("p")[0].Attr("data-ls-scope")
		}
		first := tokenAfterUpdate()
		if tokenAfterUpdate() != first {
			t.Error("an unchanged Object has another token")
		}
		db.exec("UPDATE orders SET status = 'paid' WHERE id = 2")
		changed := tokenAfterUpdate()
		if changed == first {
			t.Error("a changed Object has the same token")
		}
		pass(db.tokenAge / 2)
		renewed := tokenAfterUpdate()
		if renewed == changed || tokenAfterUpdate() != renewed {
			t.Error("a token was not replaced once at half of its age")
		}
	})
}
