package main

import (
	"fmt"
	"net/http"
	"net/url"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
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

func (s wholeSite) waitForCount(table string, count int) {
	s.t.Helper()
	for start := time.Now(); s.Count(table) != count; time.Sleep(10 * time.Millisecond) {
		if time.Since(start) > 10*time.Minute {
			s.t.Fatalf("%s has %d rows, want %d", table, s.Count(table), count)
		}
	}
}

func TestImportFindsOnlyTheLabelsOfItsTeam(t *testing.T) {
	t.Parallel()
	s, ada, ben := openTeamSite(t)
	s.User("cy")
	s.Join("cy", "beta", "owner")
	s.Exec(`INSERT INTO clients (id, team_id, created, name) VALUES ('a', 'acme', 1, 'Mill'), ('b', 'beta', 1, 'Farm'), ('c', 'acme', 1, 'Gone')`)
	s.Exec(`UPDATE users SET name = 'Sam' WHERE name <> 'cy'`)
	page := checkCSV(ada, "/teams/acme/deals", "Title,Client,Seller\nA,mill,Sam (ben@example.com)\nB,Farm,\nC,,Sam\nD,,cy\nE,Gone,")
	sitetest.Want(t, "errors", listedErrors(page), "3 Client, 4 Seller, 5 Seller")
	sitetest.Want(t, "another member", s.Get(ben, page.URL()).StatusCode, http.StatusNotFound)
	s.Exec(`DELETE FROM clients WHERE id = 'c'`)
	sitetest.Want(t, "errors after the import", listedErrors(confirmCSV(page)), "3 Client, 4 Seller, 5 Seller, 6 Client")
	sitetest.Want(t, "deals", s.Count(`deals WHERE client_id = 'a' AND seller_id IN (SELECT id FROM users WHERE email = 'ben@example.com')`), 1)
}

func TestImportUnderARowGivesItToRowsWithoutAReference(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	ada := s.User("ada")
	s.Exec(`INSERT INTO folders (id, owner, created, name) SELECT 'top', id, 1, 'Top' FROM users`)
	sitetest.Want(t, "unknown row", s.Get(ada, "/folders/none/folders/import").StatusCode, http.StatusNotFound)
	confirmCSV(uploadCSV(ada, "/folders/top/folders", "Name,Parent\nA,\nB,A"))
	sitetest.Want(t, "under the row", s.Count("folders WHERE name = 'A' AND parent_id = 'top'"), 1)
	sitetest.Want(t, "under a row of the file", s.Count("folders WHERE name = 'B' AND parent_id IN (SELECT id FROM folders WHERE name = 'A')"), 1)

	form := ada.Load("/folders/top/folders?edit-row=1").Form("dialog form")
	form.Choose("parent_id", "b", "B (A)").Press("Save")
	sitetest.Want(t, "a cycle", form.Errors()["parent_id"], "A record cannot be below itself. Choose one that is neither this record nor below it.")
}

// The application has a field of its own in User, and site.OwnerOf returns that field.
func TestImportHasTheSameUserAsAPage(t *testing.T) {
	t.Parallel()
	s := openSite(t)
	page := uploadCSV(s.User("ada"), "/categories", "Name\nTea")
	page.Wait("#import[data-state=checked], #import[data-state=stopped]")
	if s.Count("csv_imports WHERE state = 'stopped'") > 0 {
		t.Fatal(page.Text("#import"))
	}
	confirmCSV(page)
	sitetest.Want(t, "her rows", s.Count("categories WHERE owner IN (SELECT id FROM users)"), 1)
}

func TestImportEndsWithTheMembershipOfItsUser(t *testing.T) {
	t.Parallel()
	s, _, ben := openTeamSite(t)
	page := checkCSV(ben, "/teams/acme/clients", "Name\nMill")
	s.Exec(`DELETE FROM memberships WHERE role = 'member'`)
	page.Wait("main [data-ls-status=denied]")
	sitetest.Want(t, "his confirmation", s.Post(ben, page.URL(), `{"choice": "import"}`), http.StatusNotFound)

	// A confirmed import goes on without requests, so only the rule of its job can stop it.
	s.Join("ben", "acme", "member")
	page = checkCSV(ben, "/teams/acme/clients", "Name\nFarm")
	s.Exec(leaveAtConfirmation(s.isOnPostgres()))
	page.Close()
	ben.Load(page.URL()).Submit("#import form", url.Values{"choice": {"import"}})
	s.waitForCount("csv_imports WHERE state = 'stopped'", 1)
	sitetest.Want(t, "clients", s.Count("clients"), 0)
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
