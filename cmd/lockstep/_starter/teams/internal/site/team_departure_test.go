package site

import (
	"strings"
	"sync"
	"testing"

	"example.com/myapp/internal/sitetest"
)

func TestOnlyOwnerOfATeamCannotDeleteTheirAccount(t *testing.T) {
	t.Parallel()
	s, ada, _ := openTeamSite(t)
	s.Join("ada", "alone", "owner")
	sitetest.Want(t, "alert", tryOwnDeletion(ada, password),
		"Nothing was deleted, because you are the only owner of “acme” and “alone”. Under Members, make another member an owner, or delete the team.")

	s.Join("ben", "acme", "owner")
	s.Post(ada, acmePage, `{"email": "cy@example.com"}`)
	sitetest.Want(t, "the page warns", strings.Contains(ada.Load("/account/delete").Text("main"), "withdraws the open invitations"), true)
	ada.Get("/teams/alone"+membershipsPath).Form("#delete-team form").Fill("confirmation", "alone").Submit()
	sitetest.Want(t, "deletion", tryOwnDeletion(ada, password), "")
	sitetest.Want(t, "users", s.Count("users"), 1)
	sitetest.Want(t, "invitations", s.Count("invitations"), 0)
	sitetest.Want(t, "owners", s.Count("memberships WHERE team_id = 'acme' AND role = 'owner'"), 1)
}

func TestTeamKeepsAnOwnerIfAllGoAtOnce(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	var goes []func()
	for i, name := range []string{"ada", "ben", "cy", "dee", "eve", "flo"} {
		browser := s.User(name)
		s.Join(name, "acme", "owner")
		path, json := "/account/delete", `{"email": "`+name+`@example.com", "current": "`+password+`"}`
		if i == 0 {
			path, json = acmePage+"/leave", `{}`
		}
		goes = append(goes, func() { s.Post(browser, path, json) })
	}
	var all sync.WaitGroup
	for _, step := range goes {
		all.Go(step)
	}
	all.Wait()
	sitetest.Want(t, "owners", s.Count("memberships WHERE team_id = 'acme'"), 1)
}

func TestDisabledOwnerDoesNotCountAsAnotherOne(t *testing.T) {
	t.Parallel()
	s, ada, _ := openTeamSite(t)
	s.Join("ben", "acme", "owner")
	sitetest.Must(t, s.setDisabled(t.Context(), "ben@example.com", true))
	sitetest.Want(t, "Members marks him", ada.Load(acmePage).Text("#membership-"+s.idOfUser("ben")+" .badge"), "Disabled")
	sitetest.Want(t, "ada's deletion is refused", tryOwnDeletion(ada, password) != "", true)
	sitetest.Want(t, "owners", s.Count("memberships WHERE role = 'owner'"), 2)
}
