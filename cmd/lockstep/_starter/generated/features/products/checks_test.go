package products_test

import (
	"testing"

	"example.com/myapp/internal/sitetest"
)

func TestDialogShowsRepeatedRefusalsWithoutJavaScript(t *testing.T) {
	t.Parallel()
	_, ada, _ := siteWithRows(t)
	for dialog, button := range map[string]string{"new=1": "Add product", "edit=r01": "Save"} {
		page := ada.Load("/products?sort=price&" + dialog)
		for range 2 {
			page.Form("dialog form").Fill("name", " ").Press(button)
			sitetest.Want(t, dialog, page.Form("dialog form").Errors()["name"], "Enter 1 to 200 characters.")
		}
		fill(page.Form("dialog form")).Press(button)
		sitetest.Want(t, "next page", page.URL(), "/products?sort=price")
	}
}

func TestForgottenNumberIsNotStoredAsZero(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithRows(t)
	form := ada.Get("/products?new=1").Form("dialog form")
	sitetest.Want(t, "new", form.Values().Get("price")+form.Values().Get("stock"), "")
	s.Exec(`UPDATE products SET price = 0`)
	sitetest.Want(t, "stored", ada.Get("/products?edit=r01").Form("dialog form").Values().Get("price"), "0.00")
}

func TestListShowsARenamedReference(t *testing.T) {
	t.Parallel()
	s, ada, _ := siteWithRows(t)
	page := ada.Get("/products")
	s.Exec(`UPDATE categories SET name = '<Tools>'`)
	page.WaitText("[data-label=Category]", "<Tools>")
	s.Exec(`UPDATE categories SET name = ''`)
	page.WaitText("[data-label=Category]", "Untitled")
}
