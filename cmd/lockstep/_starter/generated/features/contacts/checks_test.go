package contacts_test

import (
	"testing"

	"example.com/myapp/internal/sitetest"
)

func TestUniqueValueIsRefusedAtItsFieldWithinItsOwner(t *testing.T) {
	t.Parallel()
	s, ada, ben := siteWithRows(t)
	s.Exec(`UPDATE contacts SET sku = 'O''Hara' WHERE id = 'r02'`)
	for field, taken := range map[string]string{"email": " SAMPLE02@example.com", "sku": "o’hara\u200b", "number": "2"} {
		form := ada.Get("/contacts?edit=r01").Form("dialog form")
		form.Fill(field, taken).Press("Save")
		sitetest.Want(t, field, form.Errors()[field], "Another record already has this value.")
	}
	for _, email := range []string{"sample01@example.com", "sample02@example.com"} {
		ben.Get("/contacts?new=1").Form("dialog form").Fill("email", email).Press("Add contact")
	}
	sitetest.Want(t, "ben's rows, which share the empty values", s.Count(`contacts WHERE sku = '' AND number IS NULL`), 2)
}
