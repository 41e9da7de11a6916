package site

import (
	"net/http"
	"testing"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

// acmePage is the page Members of the team that openTeamSite creates.
const acmePage = "/teams/acme" + membershipsPath

// openTeamSite returns a site with the team acme, and the browsers of its owner and its other member.
func openTeamSite(t *testing.T) (s site, ada, ben *webtest.Visitor) {
	s = openSite(t)
	ada, ben = s.User("ada"), s.User("ben")
	s.Join("ada", "acme", "owner")
	s.Join("ben", "acme", "member")
	return s, ada, ben
}

func TestTeamIsCreatedRenamedAndDeleted(t *testing.T) {
	t.Parallel()
	ada := openSite(t).User("ada")
	page, list := ada.Get("/teams"), ada.Get("/teams")
	page.Form("main form").Fill("name", "Acme").Submit()
	sitetest.Want(t, "switcher", page.Text(".team-switcher button"), "Acme")
	list.WaitText("#teams a", "Acme")

	page.Goto(list.Find("#teams a")[0].Attr("href") + membershipsPath)
	page.Form("#rename-team form").Fill("name", "Beta").Submit()
	page.WaitText(".team-switcher button", "Beta")
	list.WaitText("#teams a", "Beta")

	form := page.Form("#delete-team form")
	form.Fill("confirmation", "Acme").Submit()
	sitetest.Want(t, "error", form.Errors()["confirmation"], "Enter “Beta” to delete this team.")
	form.Fill("confirmation", "Beta").Submit()
	list.WaitNone("#teams a")
}

func TestInvitedPersonRegistersAndJoinsTheTeam(t *testing.T) {
	t.Parallel()
	s, ada, _ := openTeamSite(t)
	members := ada.Get(acmePage)
	members.Form("#invitations form").Fill("email", " Cy@Example.com ").Submit()
	sitetest.Want(t, "recipient", s.NextMail().To, "cy@example.com")
	sitetest.Want(t, "another user accepts", s.Post(s.User("eve"), "/teams/acme/invitation/accept", `{}`), http.StatusNotFound)

	page := s.User("cy").Get("/teams")
	page.Form(`form[action$="/accept"]`).Submit()
	sitetest.Want(t, "switcher", page.Text(".team-switcher button"), "acme")
	members.WaitText("#memberships li:last-child b", "cy")
	members.WaitNone("#invitations li")
}

func TestOnlyOwnersManageTheTeam(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	eve := s.User("eve")
	sitetest.Want(t, "a stranger reads", s.Get(eve, acmePage).StatusCode, http.StatusNotFound)
	for _, form := range []string{"", "/withdraw", "/role", "/remove", "/rename", "/delete"} {
		sitetest.Want(t, "a member sends "+form, s.Post(ben, acmePage+form, `{}`), http.StatusForbidden)
		sitetest.Want(t, "a stranger sends "+form, s.Post(eve, acmePage+form, `{}`), http.StatusNotFound)
	}
	sitetest.Want(t, "the last owner leaves", s.Post(ada, acmePage+"/leave", `{}`), http.StatusUnprocessableEntity)

	hers, his := ada.Get(acmePage), ben.Get(acmePage)
	hers.Form("#memberships li:last-child form").Press("Make owner")
	his.Wait("#invitations")
	his.Form("#memberships li:first-child form").Press("Make member")
	hers.WaitNone("#invitations")
}

func TestRemovalEndsOnlyThePagesOfThatTeam(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	s.Join("ben", "beta", "owner")
	inAcme, inBeta := ben.Get(acmePage), ben.Get("/teams/beta"+membershipsPath)

	ada.Get(acmePage).Form(`form[action$="/remove"]`).Submit()
	inAcme.Wait("main [data-ls-status=denied]")
	s.Join("ada", "beta", "member")
	inBeta.WaitText("#memberships li:first-child b", "ada")
}
