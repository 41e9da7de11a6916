package webtest_test

import "testing"

// A visitor corrects a wrong field, adds a row and orders. With Load in place of Get, the form works without JavaScript, and shows its
// errors only after a submit.
func ExampleForm() {
	var t *testing.T // of the test
	page := orderSite(t).Visitor().Get("/")
	form := page.Form("#order")

	form.Fill("name", "Al")
	if got := form.Errors()["name"]; got != "Enter at least 3 letters." {
		t.Errorf("the name has the error %q", got)
	}
	form.Fill("name", "Ada").Press("Add a line")
	form.Fill("lines.1.qty", "2").Press("Order")
	if form.Alert() != "" || page.Flash() == "" {
		t.Errorf("the order was not accepted: %s", form.Alert())
	}
	page.WaitText("output", "1")
	page.Equal()
}

// Two visitors change the same field. The second one reads what the first one has saved, and keeps their own value.
func ExampleForm_Conflicts() {
	var t *testing.T // of the test
	site := serveContact(t)
	ada, ben := site.Visitor().Get("/live").Form("form"), site.Visitor().Get("/live").Form("form")

	ben.Fill("name", "Ada King")
	ada.Fill("name", "Ada Lovelace").Press("Save")
	ben.Press("Save") // is refused
	if got := ben.Conflicts()["name"]; got != "Ada Lovelace" {
		t.Errorf("the form shows the stored name %q", got)
	}
	ben.KeepMine("name").Press("Save")
}
