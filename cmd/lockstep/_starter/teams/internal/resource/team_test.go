package resource_test

import (
	"net/http"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/table"

	"example.com/myapp/internal/resource"
	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
)

var teamNotices = resource.New[notice](resource.PerTeam, resource.Def{
	Singular: "test_notice",
	Read:     site.ByRole{site.RoleOwner, site.RoleMember},
	Change:   site.ByRole{site.RoleOwner},
	Delete:   resource.Admins,
	Table:    table.Def{Name: "test_notices", Alias: "n"},
}).Feature(resource.Pages[notice]{Cells: noticeCells, Fields: noticeFields, With: []resource.Part{resource.Export}})

// A member sees only the shelves that are open.
var teamShelves = resource.New[shelf](resource.PerTeam, resource.Def{
	Singular: "test_team_shelf",
	Read:     site.ByRole{site.RoleMember},
	Table: table.Def{
		Name: "test_team_shelves", Alias: "s", Enums: table.Enums{"state": {"open", "closed"}},
		Visible: table.Visible{site.RoleMember: "s.state = 'open'"},
	},
}).Feature(resource.Pages[shelf]{
	Cells:      func(c resource.Cells, _ shelf) templ.Component { return c.Title("Name", "") },
	With:       []resource.Part{resource.RowPage},
	RowActions: []resource.Action[shelf]{closeShelf},
})

const noticesOfAcme = "/teams/acme/test-notices"

func openNoticesOfAcme(t *testing.T) sitetest.Site {
	s := open(t, teamNotices)
	s.Exec(`INSERT INTO test_notices VALUES ('n1', 'acme', 1, 'Hello')`)
	return s
}

func TestRightsHoldOnlyForTheRolesOfTheTeam(t *testing.T) {
	t.Parallel()
	s := openNoticesOfAcme(t)
	ada, ben, cy := s.User("ada"), s.Admin("ben"), s.Admin("cy")
	s.Join("ada", "acme", "member")
	s.Join("ben", "acme", "unnamed")
	s.Join("cy", "beta", "owner")
	const deletion = `{"ids": ["n1"]}`
	sitetest.Want(t, "the edit of a member", s.Post(ada, noticesOfAcme+"/n1", `{"from": {}, "to": {}}`), http.StatusForbidden)
	sitetest.Want(t, "the deletion by an admin who may not read", s.Post(ben, noticesOfAcme+"/delete", deletion), http.StatusForbidden)
	sitetest.Want(t, "his export", s.Get(ben, noticesOfAcme+".csv").StatusCode, http.StatusForbidden)
	sitetest.Want(t, "the list for a stranger", s.Get(cy, noticesOfAcme).StatusCode, http.StatusNotFound)
	sitetest.Want(t, "his deletion in his own team", s.Post(cy, "/teams/beta/test-notices/delete", deletion), http.StatusOK)
	sitetest.Want(t, "her list", texts(ada.Load(noticesOfAcme), "tbody th"), "Hello")
}

func TestRemovedMemberGetsNoLaterRow(t *testing.T) {
	t.Parallel()
	s := openNoticesOfAcme(t)
	ada, ben := s.User("ada"), s.User("ben")
	s.Join("ada", "acme", "owner")
	s.Join("ben", "acme", "owner")
	hers, his := ada.Get(noticesOfAcme), ben.Get(noticesOfAcme+"?edit=n1")
	s.Exec(`DELETE FROM memberships WHERE team_id = 'acme' AND user_id IN (SELECT id FROM users WHERE name = 'ben')`)
	s.Exec(`UPDATE test_notices SET text = 'After the removal' WHERE team_id = 'acme'`)

	hers.WaitText("tbody th", "After the removal")
	his.Wait("main [data-ls-status=denied]:not(dialog *)")
	his.Wait("dialog [data-ls-status=denied]")
	sitetest.Want(t, "ben has received the row", strings.Contains(ben.Received(), "After the removal"), false)
}

func TestActionThatHidesItsRowLeadsToTheList(t *testing.T) {
	t.Parallel()
	s := open(t, teamShelves)
	ada := s.User("ada")
	s.Join("ada", "acme", "member")
	s.Exec(`INSERT INTO test_team_shelves VALUES ('oak', 'acme', 1, 'Oak', 'open')`)
	page := ada.Load("/teams/acme/test-team-shelves/oak")
	page.Form(".page-header form").Press("Close")
	sitetest.Want(t, "next page", page.URL()+" "+page.Flash(), "/teams/acme/test-team-shelves The test team shelf is saved.")
}
