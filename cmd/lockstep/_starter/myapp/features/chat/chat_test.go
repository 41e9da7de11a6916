package chat_test

import (
	"net/http"
	"net/url"
	"testing"

	"example.com/myapp/features/chat"
	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
)

func TestPostAppearsForOthersUnderItsAuthor(t *testing.T) {
	t.Parallel()
	s := sitetest.Open(t, site.ForTest(chat.Feature))
	ada := s.User("ada").Get(chat.Path)
	ben := s.User("ben").Get(chat.Path)

	sitetest.Want(t, "the status of a stranger's post", s.Post(s.Visitor(), chat.Path, `{"text": "Hello"}`), http.StatusForbidden)
	forged := ada.Submit("main form", url.Values{"text": {"I am Ben"}, "author": {"ben"}})
	sitetest.Want(t, "the status of a post that names its author", forged.Status, http.StatusUnprocessableEntity)

	ada.Form("main form").Fill("text", "<Hello>").Submit()
	ben.WaitText("li", "ada <Hello>")
}

// Without JavaScript, a refused form is shown at the address to which it was sent. A sign-in leads back to that address.
func TestRefusedPostIsShownAtTheAddressOfThePage(t *testing.T) {
	t.Parallel()
	s := sitetest.Open(t, site.ForTest(chat.Feature))
	ada := s.User("ada")
	page := ada.Load(chat.Path)
	page.Form("main form").Fill("text", " ").Submit()
	sitetest.Want(t, "status of its address", s.Get(ada, page.URL()).StatusCode, http.StatusOK)
}

func TestPostLosesTheNameOfADeletedUser(t *testing.T) {
	t.Parallel()
	s := sitetest.Open(t, site.ForTest(chat.Feature))
	ada, ben := s.User("ada"), s.User("ben")
	s.Exec(`UPDATE users SET name = 'Kim'`)
	s.Post(ben, chat.Path, `{"text": "His"}`)
	s.Post(ada, chat.Path, `{"text": "Hers"}`)
	s.Exec(`UPDATE users SET name = 'ada' WHERE email = 'ada@example.com'`)

	page := ben.Get(chat.Path)
	ada.Get("/account/delete").Form("main form").Fill("current", sitetest.Password).Submit()
	page.WaitText("main li:first-child p", "A former user Hers")
	sitetest.Want(t, "another user of that name", page.Text("main li:last-child p"), "Kim His")
}
