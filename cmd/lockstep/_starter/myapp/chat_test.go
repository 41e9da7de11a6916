package main

import (
	"net/http"
	"net/url"
	"testing"
)

func TestPostAppearsForOthersUnderItsAuthor(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.user("ada").Get(chatPath)
	ben := s.user("ben").Get(chatPath)

	want(t, "the status of a stranger's post", s.post(s.Visitor(), chatPath, `{"text": "Hello"}`), http.StatusForbidden)
	forged := ada.Submit("main form", url.Values{"text": {"I am Ben"}, "author": {"ben"}})
	want(t, "the status of a post that names its author", forged.Status, http.StatusUnprocessableEntity)

	ada.Form("main form").Fill("text", "<Hello>").Submit()
	ben.WaitText("li", "ada <Hello>")
}

// Without JavaScript, a refused form is shown at the address to which it was sent. A sign-in leads back to that address.
func TestRefusedPostIsShownAtTheAddressOfThePage(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.user("ada")
	page := ada.Load(chatPath)
	page.Form("main form").Fill("text", " ").Submit()
	want(t, "status of its address", s.get(ada, page.URL()).StatusCode, http.StatusOK)
}
