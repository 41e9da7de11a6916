package resource_test

import (
	"context"
	"net/http"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"

	"example.com/myapp/internal/resource"
	"example.com/myapp/internal/site"
	"example.com/myapp/internal/sitetest"
)

// A member sees only the crates that are open.
var teamCrates = resource.New[shelf](resource.PerTeam, resource.Def{
	Singular: "test_team_crate",
	Read:     site.ByRole{site.RoleOwner, site.RoleMember},
	Table: table.Def{
		Name: "test_team_crates", Alias: "c", Enums: table.Enums{"state": {"open", "closed"}},
		Visible: table.Visible{site.RoleMember: "c.state = 'open'"},
	},
})

var teamCratePages = teamCrates.Feature(resource.Pages[shelf]{
	Cells: func(c resource.Cells, _ shelf) templ.Component { return c.Title("Name", "") },
	With:  []resource.Part{resource.RowPage},
})

// A sticker has one text that a component shows, and one that a views.Value shows.
type sticker struct {
	Front string `json:"front"`
	Back  string `json:"back"`
}

func (state *sticker) write(_ *actors.Turn[sticker], in sticker) error {
	*state = in
	return nil
}

var (
	stickers     = table.NewActor("test_sticker", teamCrates.One, func() sticker { return sticker{} })
	writeSticker = actors.Command(stickers, "write", (*sticker).write)
	stickerFront = actors.Observable(stickers, "front", func(state sticker) string { return state.Front })
	stickerBack  = actors.Shared(stickers, "back", func(state sticker) string { return state.Back })
)

func stickerSection(_, front string) templ.Component {
	return templ.Join(templ.Raw(`<h2>`+templ.EscapeString(front)+`</h2><p>`), views.Value(stickerBack), templ.Raw(`</p>`))
}

var stickerFeature = site.Feature{
	Sections: []site.Section{site.SectionOf(stickers, views.Keyed1("test_sticker", stickerFront, stickerSection))},
}

func openCrateOfAcme(t *testing.T, features ...site.Feature) sitetest.Site {
	const create = `CREATE TABLE test_team_crates (
		id text PRIMARY KEY, team_id text REFERENCES teams ON DELETE CASCADE, created bigint NOT NULL, name text NOT NULL, state text NOT NULL
	)`
	s := openWithTables(t, create, append(features, teamCratePages, stickerFeature)...)
	s.Exec(`INSERT INTO teams (id, created, name) VALUES ('acme', 1, 'acme')`)
	s.Exec(`INSERT INTO test_team_crates VALUES ('tea', 'acme', 1, 'Tea', 'open')`)
	return s
}

func TestUserWhoLosesARowGetsNoLaterSection(t *testing.T) {
	t.Parallel()
	for name, loss := range map[string]string{
		"removed member": `DELETE FROM memberships WHERE role = 'member'`,
		"hidden row":     `UPDATE test_team_crates SET state = 'closed'`,
	} {
		t.Run(name, func(t *testing.T) {
			s := openCrateOfAcme(t)
			write := func(in sticker) {
				sitetest.Must(t, writeSticker.Ask(actors.AsServer(t.Context()), s.App.Runtime(), stickers.Ref("tea"), in))
			}
			ada, ben := s.User("ada"), s.User("ben")
			s.Join("ada", "acme", "owner")
			s.Join("ben", "acme", "member")
			hers, his := ada.Get("/teams/acme/test-team-crates/tea"), ben.Get("/teams/acme/test-team-crates/tea")
			write(sticker{"Early front", "Early back"})
			his.WaitText(".sections h2", "Early front")
			his.WaitText(".sections p", "Early back")

			s.Exec(loss)
			write(sticker{"Early front", "Secret back"})
			hers.WaitText(".sections p", "Secret back")
			write(sticker{"Secret front", "Secret back"})
			hers.WaitText(".sections h2", "Secret front")
			his.Wait("main [data-ls-status=denied], main .empty")
			sitetest.Want(t, "ben has received a later text", strings.Contains(ben.Received(), "Secret "), false)
		})
	}
}

// boards are the actors of site.TeamActor, which have only their own rules.
var (
	boards     = actors.Define("test_board", func() sticker { return sticker{} })
	writeBoard = actors.Command(boards, "write", (*sticker).write)
)

func TestActorsEndWithTheirTeam(t *testing.T) {
	t.Parallel()
	s := openCrateOfAcme(t, site.Feature{
		Types: []actors.AnyType{site.TeamActor(boards)},
		Rules: []actors.Rule{boards.Readers(func(ctx context.Context, id string) error { return site.IsMember(ctx, site.TeamID(id)) })},
	})
	ada := s.User("ada")
	s.Join("ada", "acme", "owner")
	server, rt := actors.AsServer(t.Context()), s.App.Runtime()
	sitetest.Must(t, writeSticker.Ask(server, rt, stickers.Ref("tea"), sticker{Front: "Tea"}))
	sitetest.Must(t, writeBoard.Ask(server, rt, boards.Ref("acme"), sticker{Front: "Acme"}))
	sitetest.Must(t, writeBoard.Ask(server, rt, boards.Ref("beta"), sticker{Front: "Beta"}))

	sitetest.Want(t, "the deletion", s.Post(ada, "/teams/acme/memberships/delete", `{"confirmation": "acme"}`), http.StatusOK)
	s.WaitUntilDestroyed(stickers, "tea")
	s.WaitUntilDestroyed(boards, "acme")
	sitetest.Want(t, "the board of another team is stored", s.HasActor(boards, "beta"), true)
}
