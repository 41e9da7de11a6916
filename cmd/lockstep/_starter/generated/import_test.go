package main

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/web/webtest"
)

// uploadCSV returns the page that follows the upload of a file into a list.
func uploadCSV(user *webtest.Visitor, list, content string) *webtest.Page {
	page := user.Get(list + "/import")
	page.Form(".import form").Attach("file", webtest.File{Name: "rows.csv", Content: []byte(content)}).Submit()
	return page
}

func checkCSV(user *webtest.Visitor, list, content string) *webtest.Page {
	page := uploadCSV(user, list, content)
	page.Wait("#import[data-state=checked]")
	return page
}

func confirmCSV(page *webtest.Page) *webtest.Page {
	page.Wait("#import[data-state=checked]")
	page.Form("#import form").Press("#import-confirm")
	page.Wait("#import[data-state=done]")
	return page
}

// listedErrors returns the line and the column of each error on a page.
func listedErrors(page *webtest.Page) string {
	var places []string
	columns := page.Find("td[data-label=Column]")
	for i, line := range page.Find("td[data-label=Line]") {
		places = append(places, strings.TrimSpace(line.Text()+" "+columns[i].Text()))
	}
	return strings.Join(places, ", ")
}

func numberedCSV(head, row string, count int) string {
	var file strings.Builder
	file.WriteString(head + "\n")
	for n := range count {
		file.WriteString(strings.ReplaceAll(row, "NN", fmt.Sprint(n)) + "\n")
	}
	return file.String()
}

func (s site) waitForCount(table string, count int) {
	s.t.Helper()
	for start := time.Now(); s.count(table) != count; time.Sleep(10 * time.Millisecond) {
		if time.Since(start) > 10*time.Minute {
			s.t.Fatalf("%s has %d rows, want %d", table, s.count(table), count)
		}
	}
}

func TestImportFindsOnlyTheLabelsOfItsTeam(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	s.user("cy")
	s.join("cy", "beta", "owner")
	s.exec(`INSERT INTO clients (id, team_id, created, name) VALUES ('a', 'acme', 1, 'Mill'), ('b', 'beta', 1, 'Farm'), ('c', 'acme', 1, 'Gone')`)
	s.exec(`UPDATE users SET name = 'Sam' WHERE name <> 'cy'`)
	page := checkCSV(ada, "/teams/acme/deals", "Title,Client,Seller\nA,mill,Sam (ben@example.com)\nB,Farm,\nC,,Sam\nD,,cy\nE,Gone,")
	want(t, "errors", listedErrors(page), "3 Client, 4 Seller, 5 Seller")
	want(t, "another member", s.get(ben, page.URL()).StatusCode, http.StatusNotFound)
	s.exec(`DELETE FROM clients WHERE id = 'c'`)
	want(t, "errors after the import", listedErrors(confirmCSV(page)), "3 Client, 4 Seller, 5 Seller, 6 Client")
	want(t, "deals", s.count(`deals WHERE client_id = 'a' AND seller_id IN (SELECT id FROM users WHERE email = 'ben@example.com')`), 1)
}

func TestImportUnderARowGivesItToRowsWithoutAReference(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.user("ada")
	s.exec(`INSERT INTO folders (id, owner, created, name) SELECT 'top', id, 1, 'Top' FROM users`)
	want(t, "unknown row", s.get(ada, "/folders/none/folders/import").StatusCode, http.StatusNotFound)
	confirmCSV(uploadCSV(ada, "/folders/top/folders", "Name,Parent\nA,\nB,A"))
	want(t, "under the row", s.count("folders WHERE name = 'A' AND parent_id = 'top'"), 1)
	want(t, "under a row of the file", s.count("folders WHERE name = 'B' AND parent_id IN (SELECT id FROM folders WHERE name = 'A')"), 1)

	form := ada.Load("/folders/top/folders?edit-row=1").Form("dialog form")
	form.Choose("parent_id", "b", "B").Press("Save")
	want(t, "a cycle", form.Errors()["parent_id"], "A record cannot be below itself. Choose one that is neither this record nor below it.")
}

// The application has a field of its own in User, and ownerOf returns that field.
func TestImportHasTheSameUserAsAPage(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	page := uploadCSV(s.user("ada"), "/categories", "Name\nTea")
	page.Wait("#import[data-state=checked], #import[data-state=stopped]")
	if s.count("csv_imports WHERE state = 'stopped'") > 0 {
		t.Fatal(page.Text("#import"))
	}
	confirmCSV(page)
	want(t, "her rows", s.count("categories WHERE owner IN (SELECT id FROM users)"), 1)
}

func TestImportEndsWithTheMembershipOfItsUser(t *testing.T) {
	t.Parallel()
	s, _, ben := openTeamSite(t)
	page := checkCSV(ben, "/teams/acme/clients", "Name\nMill")
	s.exec(`DELETE FROM memberships WHERE role = 'member'`)
	page.Wait("main [data-ls-status=denied]")
	want(t, "his confirmation", s.post(ben, page.URL(), `{"choice": "import"}`), http.StatusNotFound)

	// A confirmed import goes on without requests, so only the rule of its job can stop it.
	s.join("ben", "acme", "member")
	page = checkCSV(ben, "/teams/acme/clients", "Name\nFarm")
	s.exec(leaveAtConfirmation(isPostgres(s.config.databaseURL)))
	page.Close()
	ben.Load(page.URL()).Submit("#import form", url.Values{"choice": {"import"}})
	s.waitForCount("csv_imports WHERE state = 'stopped'", 1)
	want(t, "clients", s.count("clients"), 0)
}

// leaveAtConfirmation returns a trigger that removes the members of all teams in the transaction that confirms an import.
func leaveAtConfirmation(onPostgres bool) string {
	const when, leave = `AFTER UPDATE ON csv_imports FOR EACH ROW WHEN (NEW.state = 'storing')`, `DELETE FROM memberships WHERE role = 'member';`
	if onPostgres {
		return `CREATE FUNCTION leave() RETURNS trigger LANGUAGE plpgsql AS $$ BEGIN ` + leave + ` RETURN NEW; END $$;
			CREATE TRIGGER leave ` + when + ` EXECUTE FUNCTION leave()`
	}
	return `CREATE TRIGGER leave ` + when + ` BEGIN ` + leave + ` END`
}
