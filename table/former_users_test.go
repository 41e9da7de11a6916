package table_test

import (
	"database/sql"
	"errors"
	"fmt"
	"net/http"
	"testing"

	"github.com/a-h/templ"

	"github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/views"
)

// chore refers to people. In acme, ben is disabled, and dee has left. Both still have a chore, and help with the other.
type chore struct {
	ID        string         `json:"id" db:"id" form:"server"`
	Name      string         `json:"name" db:"name" fieldtag:"title,line,export"`
	Note      string         `json:"note" db:"note" fieldtag:"line,export"`
	DoerID    string         `json:"doer_id" db:"doer_id" fieldtag:"null,filter"`
	Doer      string         `json:"doer" db:"p.name" fieldtag:"export" form:"server"`
	HelperIDs []string       `json:"helper_ids" db:"-" fieldtag:"filter" label:"Helpers"`
	Helpers   []views.Choice `json:"helpers" db:"-" fieldtag:"export" form:"server"`
}

const choreList = acme + "/chores"

const choreSchema = `
	ALTER TABLE people ADD COLUMN is_locked boolean NOT NULL DEFAULT FALSE;
	CREATE TABLE chores (
		id text PRIMARY KEY, team_id text NOT NULL, created bigint NOT NULL, name text NOT NULL, note text NOT NULL, doer_id text REFERENCES people
	);
	CREATE UNIQUE INDEX chores_unique_name ON chores (team_id, name);
	CREATE TABLE chore_helpers (team_id text NOT NULL, chore_id text NOT NULL REFERENCES chores ON DELETE CASCADE, user_id text NOT NULL REFERENCES people);
	INSERT INTO chores VALUES ('wash', 'acme', 1, 'Wash', '', 'ben'), ('cook', 'acme', 2, 'Cook', '', 'dee'), ('dust', 'beta', 3, 'Dust', '', 'cy');
	INSERT INTO chore_helpers VALUES ('acme', 'wash', 'dee'), ('acme', 'cook', 'ben');
	UPDATE people SET is_locked = TRUE WHERE id = 'ben';
	DELETE FROM members WHERE user_id = 'dee'`

func withChores(t *testing.T, test func(*testing.T, *workshop, *table.Table[chore, teamID])) {
	withShop(t, func(t *testing.T, s shop) {
		w := createWorkshop(s)
		s.exec(choreSchema)
		scope := s.perTeam
		scope.Users = &table.Users{Of: userOf, Table: "people", Name: "name", Disabled: "is_locked"}
		toMember := table.NewChoices[string]("member_choices", scope, table.Source{
			Table: "people", Label: "name", Detail: "email",
			Where: "id IN (SELECT user_id FROM members WHERE team_id = ?)", Reads: map[string]string{"members": "team_id"},
		})
		s.choices["member"] = toMember
		chores := table.New[chore](scope, table.Def{
			Name: "chores", Alias: "c", Joins: []string{"LEFT JOIN people p ON p.id = c.doer_id"}, References: table.References{"doer_id": toMember},
			Tags:    table.Tags{"helper_ids": {Name: "chore_helpers", RowColumn: "chore_id", TagColumn: "user_id", Labels: "helpers", Choices: toMember}},
			History: true,
		})
		filters := table.NewFilterChoices("chore_filters", chores)
		w.site = s.serve(t, func(p *program) {
			addList(p, "chores", chores)
			addLogs(p, "chores", chores)
			p.rules = append(p.rules, filters.Readers(p.ask))
			p.routes = append(p.routes, func(s site, router table.Router) {
				router.Handle("GET /teams/{team}/filters/{field}", s.live.Page(func(r *http.Request) (templ.Component, error) {
					return pageOfChoices(filters.In(teamOf(r), r.PathValue("field")), r), nil
				}))
			})
		})
		test(t, w, chores)
	})
}

// choreWith returns the note, the doer and the helpers of a chore.
func (w *workshop) choreWith(name string) string {
	return w.text(`SELECT note || '/' || coalesce(doer_id, '') || '/' ||
		coalesce((SELECT string_agg(user_id, ' ' ORDER BY user_id) FROM chore_helpers WHERE chore_id = c.id), '') FROM chores c WHERE name = $1`, name)
}

func TestDisabledOrFormerUserIsNoNewValueAndStaysInTheirRows(t *testing.T) {
	withChores(t, func(t *testing.T, w *workshop, chores *table.Table[chore, teamID]) {
		want(t, "first choices", w.ada.Load(acme+"/choices/member").Text("#choices"), "Ada")
		want(t, "search", w.ada.Load(acme+"/choices/member?q=ben").Text("#choices"), "")
		want(t, "label of a stored value", w.ada.Load(acme+"/choices/member?id=ben").Text("#choices"), "Ben")
		for _, user := range []string{"ben", "dee"} {
			wantRefusal(t, "doer "+user, errorOf(insertAs(w, "ada", chores, chore{Name: "Mop", DoerID: user})), "doer_id: "+noChoice)
			wantRefusal(t, "helper "+user, errorOf(insertAs(w, "ada", chores, chore{Name: "Mop", HelperIDs: []string{user}})), "helper_ids: "+noChoice)
		}
		for _, id := range []string{"wash", "cook"} {
			must(t, updateAs(w, "ada", chores, id, func(c *chore) { c.Note, c.HelperIDs = "soon", append(c.HelperIDs, "ada") }))
		}
		want(t, "edited rows", joined([]string{"Wash", "Cook"}, w.choreWith), "soon/ben/ada dee|soon/dee/ada ben")
	})
}

func TestFilterFindsTheRowsOfADisabledOrFormerUser(t *testing.T) {
	withChores(t, func(t *testing.T, w *workshop, chores *table.Table[chore, teamID]) {
		offered := func(field string) string { return w.ada.Load(acme + "/filters/" + field).Text("#choices") }
		want(t, "doers", offered("doer_id"), "Mine|None|Ben|Dee")
		want(t, "helpers", offered("helper_ids"), "Mine|None|Ben|Dee")
		want(t, "search", offered("doer_id?q=dee"), "Dee")
		want(t, "label", offered("doer_id?id=dee"), "Dee")
		want(t, "label of another team's user", offered("doer_id?id=cy"), "")
		want(t, "rows", joined(listOf(w, "ada", chores, "doer_id=dee").Rows, chores.Title), "Cook")

		w.exec(`UPDATE people SET name = 'Ben' WHERE id = 'dee'`)
		want(t, "only a member has an address", offered("doer_id?q=ben"), "Ben (ben@example.com)|Ben")
	})
}

func TestImportKeepsADisabledOrFormerUserAndAddsNone(t *testing.T) {
	withChores(t, func(t *testing.T, w *workshop, _ *table.Table[chore, teamID]) {
		const head = "Name\tNote\tDoer\tHelpers\n"
		file := head + "Wash\tsoon\tBen\tAda, Dee\nCook\tlater\tDee\tBen\nMop\t\tBen\t\nIron\t\tDee\t\nShop\t\tAda\tBen\n"
		page := confirmCSV(chooseStored(uploadCSV(w.ada, choreList, file), "update:name"))
		want(t, "errors", listedErrors(page), "4 Doer, 5 Doer, 6 Helpers")
		want(t, "rows", joined([]string{"Wash", "Cook"}, w.choreWith), "soon/ben/ada dee|later/dee/ben")

		w.exec(`INSERT INTO people (id, name, email) VALUES ('new', 'Ben', 'new@example.com'); INSERT INTO members VALUES ('acme', 'new', 'boss')`)
		confirmCSV(chooseStored(uploadCSV(w.ada, choreList, head+"Wash\tnow\tBen\tDee\nCook\tnow\tBen\tBen\n"), "update:name"))
		want(t, "with a member of the same name", joined([]string{"Wash", "Cook"}, w.choreWith), "now/ben/dee|now/new/ben")
	})
}

func TestErasedUserLeavesNoNameInHistoriesAndDeletedRows(t *testing.T) {
	withChores(t, func(t *testing.T, w *workshop, chores *table.Table[chore, teamID]) {
		const count = 150 // more than one part
		for n := range count {
			id, err := insertAs(w, "ada", chores, chore{Name: fmt.Sprint("Mop ", n), DoerID: "ada", HelperIDs: []string{"ada"}})
			must(t, errors.Join(err, updateAs(w, "ada", chores, id, func(c *chore) { c.DoerID = "" })))
			must(t, errorOf(deleteAs(w, "ada", chores, id)))
		}
		w.exec(`INSERT INTO people (id, name, email) VALUES ('placeholder', 'Placeholder', '')`)
		replaced := 0
		for hasMore := true; hasMore; {
			must(t, w.transact(func(tx *sql.Tx) (err error) {
				var part int
				part, hasMore, err = w.engine.ReplaceInDeleted(t.Context(), tx, "", "ada", "placeholder")
				replaced += part
				return err
			}))
		}
		want(t, "replaced rows", replaced, count)
		want(t, "entries with her name", w.count(`row_history WHERE changes LIKE '%"text":"Ada"%'`) >= count, true)

		must(t, w.engine.Relabel(t.Context(), `A "former" user`, "ada", "placeholder"))
		w.waitForCount(`deleted_rows WHERE content LIKE '%"text":"Ada"%'`, 0)
		want(t, "entries with her name", w.count(`row_history WHERE changes LIKE '%"text":"Ada"%'`), 0)
		must(t, errorOf(restoreAs(w, "ada", chores, w.text(`SELECT row_id FROM deleted_rows WHERE title = 'Mop 7'`))))
		want(t, "restored row", w.choreWith("Mop 7"), "//placeholder")
	})
}
