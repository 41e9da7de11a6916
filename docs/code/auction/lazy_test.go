package auction

import (
	"net/http"
	"testing"
	"testing/synctest"

	"github.com/a-h/templ"
)

func TestN6_HistoryFollowsItsPage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := openAuction(t)
		a.routes.Get("/history", a.live.Page(func(*http.Request) (templ.Component, error) { return lotHistory(vase), nil }))
		p := a.visitor("ada").Load("/history")
		p.WaitText(".skeleton", "Loading the bids …")
		p.Connect()
		p.Wait("#summary")
		p.WaitNone(".skeleton")
		p.Equal()
	})
}
