package main

import (
	"net/http"
	"net/url"
	"testing"
)

func TestPostAppearsForOthersUnderItsAuthor(t *testing.T) {
	s := openSite(t)
	ada := s.user("ada").Get("/")
	ben := s.user("ben").Get("/")

	forged := ada.Submit("main form", url.Values{"text": {"I am Ben"}, "author": {"ben"}})
	want(t, "the status of a post that names its author", forged.Status, http.StatusUnprocessableEntity)

	ada.Form("main form").Fill("text", "<Hello>").Submit()
	ben.WaitText("li", "ada <Hello>")
}
