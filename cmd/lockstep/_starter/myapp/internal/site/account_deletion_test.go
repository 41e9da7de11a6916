package site

import (
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/sitetest"
)

// tryOwnDeletion returns the errors that the browser shows after deleting the account, or "".
func tryOwnDeletion(browser *webtest.Visitor, password string) string {
	form := browser.Get("/account/delete").Form("main form")
	if form.Fill("current", password).Submit().Next == "/sign-in" {
		return ""
	}
	return form.Errors()["current"] + form.Alert()
}

// openSiteWithOwnRows has the table own_rows, in which ada and ben have one row each. Both rows name ada as their helper.
func openSiteWithOwnRows(t *testing.T) (s site, ada *webtest.Visitor) {
	s = openSite(t)
	ada = s.User("ada")
	s.User("ben")
	s.Exec(`CREATE TABLE own_rows (id text PRIMARY KEY, owner text NOT NULL REFERENCES users ON DELETE CASCADE, "Helper" text REFERENCES users)`)
	s.Exec(`INSERT INTO own_rows SELECT name, id, $1 FROM users`, s.idOfUser("ada"))
	return s, ada
}

func TestDeletionTakesOwnRowsAndKeepsThoseThatNameTheUser(t *testing.T) {
	t.Parallel()
	s, ada := openSiteWithOwnRows(t)
	s.Exec(`INSERT INTO row_history (id, owner, created, table_name, row_id, number, user_id, kind, changes)
		SELECT id, id, 1, 'own_rows', name, 1, id, 'insert', '{}' FROM users`)
	id := s.idOfUser("ada")
	s.Exec(`INSERT INTO deleted_rows (id, created, table_name, row_id, user_id, deletion, title, content)
		VALUES ('d', 9e18, 'deals', 'r', '', 'd', 'Deal', $1)`, `{"seller_id":"`+id+`"}`)
	openPage := s.signedInWith("ada", "").Get(livePath())

	sitetest.Want(t, "wrong password", tryOwnDeletion(ada, "guess"), "This password is wrong.")
	sitetest.Want(t, "deletion", tryOwnDeletion(ada, password), "")
	openPage.Wait(sitetest.EndedPage)
	sitetest.Want(t, "her account", s.Count("users WHERE id = '"+id+"'"), 0)
	sitetest.Want(t, "rows", s.Count("own_rows"), 1)
	sitetest.Want(t, "entries of the history", s.Count("row_history"), 1)
	sitetest.Want(t, "his row", s.Count(`own_rows r JOIN users u ON u.id = r."Helper" WHERE r.id = 'ben' AND u.name = 'A former user' AND u.disabled`), 1)
	sitetest.Want(t, "a row that can be restored", s.Count(`deleted_rows, users u WHERE u.disabled AND content = '{"seller_id":"' || u.id || '"}'`), 1)
	sitetest.Want(t, "sign-in", trySignIn(s.Visitor(), "ada@example.com", password), wrongPassword)

	sitetest.Want(t, "deletion of a new account", tryOwnDeletion(s.User("ada"), password), "")
	sitetest.Want(t, "ben and one placeholder", s.Count("users"), 2)
}

func TestDeletionThatTheDatabaseRefusesChangesNothing(t *testing.T) {
	t.Parallel()
	s, ada := openSiteWithOwnRows(t)
	s.Exec(`CREATE TABLE kept_rows (own_row_id text REFERENCES own_rows)`)
	s.Exec(`INSERT INTO kept_rows VALUES ('ada')`)
	sitetest.Want(t, "alert", tryOwnDeletion(ada, password), "Nothing was deleted, because the database does not allow that.")
	sitetest.Want(t, "her session", ada.Load("/account").Text(".user small"), "ada@example.com")
	sitetest.Want(t, "users", s.Count("users"), 2)
}

func TestJobDeletesAUserWithManyRows(t *testing.T) {
	t.Parallel()
	s, ada := openSiteWithOwnRows(t)
	id := s.idOfUser("ada")
	s.Exec(`WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2500)
		INSERT INTO own_rows (id, owner) SELECT CAST(i AS text), $1 FROM n`, id)
	sitetest.Want(t, "deletion", tryOwnDeletion(ada, password), "")
	sitetest.Want(t, "her address", s.Count("users WHERE email = 'ada@example.com'"), 0)
	s.waitForNone("users WHERE id = '" + id + "'")
	sitetest.Want(t, "rows", s.Count("own_rows"), 1)
}

func TestJobReplacesAUserWhomManyRowsName(t *testing.T) {
	t.Parallel()
	s, ada := openSiteWithOwnRows(t)
	id := s.idOfUser("ada")
	const numbers = `WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < $3) `
	s.Exec(numbers+`INSERT INTO own_rows SELECT CAST(i AS text), $1, $2 FROM n`, s.idOfUser("ben"), id, 2*rowsPerErasure)
	s.Exec(numbers+`INSERT INTO deleted_rows (id, created, table_name, row_id, user_id, deletion, title, content)
		SELECT CAST(i AS text), 9e18, 'shifts', 'r', '', 'd', $1, $2 FROM n`,
		`Ada "A."`, `{"title":{"text":"Ada \"A.\"","id":"`+id+`"}}`, 201)

	sitetest.Want(t, "deletion", tryOwnDeletion(ada, password), "")
	sitetest.Want(t, "rows with her name", s.Count(`own_rows JOIN users u ON u.id = "Helper" WHERE u.name <> 'A former user'`), 0)
	s.waitForNone("users WHERE id = '" + id + "'")
	sitetest.Want(t, "his rows", s.Count(`own_rows WHERE "Helper" IS NOT NULL`), 2*rowsPerErasure+1)
	sitetest.Want(t, "ben and one placeholder", s.Count("users"), 2)
	s.waitForNone(`deleted_rows, users u
		WHERE u.disabled AND (title <> u.name OR content <> '{"title":{"text":"A former user","id":"' || u.id || '"}}')`)
}

// waitForNone waits until a job has deleted or changed some rows.
func (s site) waitForNone(rows string) {
	s.t.Helper()
	for end := time.Now().Add(2 * time.Minute); s.Count(rows) > 0; time.Sleep(20 * time.Millisecond) {
		if time.Now().After(end) {
			s.t.Fatalf("there are still %d of %s", s.Count(rows), rows)
		}
	}
}
