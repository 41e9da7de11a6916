package deals_test

import (
	"net/http"
	"net/url"
	"strings"
	"testing"

	"example.com/myapp/internal/sitetest"
)

func TestDealKeepsASellerWhoHasLeft(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithRows(t)
	s.Join("ben", "acme", "member")
	ada.Get("/teams/acme/deals?edit=r30").Form("dialog form").Choose("seller_id", "be", "ben").Press("Save")
	s.Exec(`DELETE FROM memberships WHERE role = 'member'`)

	page := ada.Get("/teams/acme/deals?edit=r30")
	sitetest.Want(t, "dialog", page.Find("[role=combobox][name$=seller_id]")[0].Attr("value"), "ben")
	seller := page.Form("dialog form").Values().Get("seller_id")
	page.Form("dialog form").Fill("title", "Changed").Press("Save")
	page.WaitText("#deal-r30 th", "Changed")
	sitetest.Want(t, "list", page.Text("#deal-r30 [data-label=Seller]"), "ben")

	s.Exec(`DELETE FROM deals WHERE id = 'r30'`)
	s.Exec(`UPDATE users SET name = 'Unknown to ada' WHERE name = 'ben'`)
	for _, dialog := range []string{"new=1", "edit=r01"} {
		other := ada.Load("/teams/acme/deals?" + dialog)
		answer := other.Submit("dialog form", url.Values{"title": {"Forged"}, "seller_id": {seller}})
		sitetest.Want(t, dialog, answer.Status, http.StatusUnprocessableEntity)
		sitetest.Want(t, "shows his name", strings.Contains(other.Find("body")[0].HTML(), "Unknown to ada"), false)
	}
}

func TestPushedDialogOffersOnlyTheRowsOfItsTeam(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithRows(t)
	s.Join("ada", "beta", "member")
	page := ada.Get("/teams/acme/deals?edit=r01")
	ada.Get("/teams/beta/deals?new=1")
	s.Exec(`UPDATE deals SET title = 'Pushed', client_id = NULL WHERE id = 'r01'`)
	page.WaitText("dialog h2", "Edit “Pushed”")
	sitetest.Want(t, "clients", len(page.Find(`dialog [name=client_id] option:not([value=""])`)), 1)
	sitetest.Want(t, "action", page.Find("dialog form")[0].Attr("action"), "/teams/acme/deals/r01")
}
