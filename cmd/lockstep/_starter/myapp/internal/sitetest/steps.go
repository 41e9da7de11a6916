package sitetest

// This file has the steps that tests take on an open site.

import (
	"database/sql"
	"errors"
	"io"
	"net/http"
	"regexp"
	"strings"
	"testing"
	"time"

	"github.com/lockstep-go/lockstep/actors"
	"github.com/lockstep-go/lockstep/web/webtest"

	"example.com/myapp/internal/value"
)

// Password is that of all users whom User registers.
const Password = "correct horse battery"

// EndedPage selects the parts of a page that get no more updates.
const EndedPage = "[data-ls-status=denied], [data-ls-status=gone]"

// User registers NAME@example.com, and returns the user's browser.
func (s Site) User(name string) *webtest.Visitor {
	s.t.Helper()
	browser := s.Visitor()
	page := browser.Get("/register")
	page.Form("main form").Fill("email", name+"@example.com").Submit()
	page.Goto(s.NextLink())
	page.Form("main form").Fill("name", name).Fill("password", Password).Submit()
	page.WaitText(".user b", name)
	page.Close()
	return browser
}

func emailOf(name string) string { return value.NormalizeEmail(name + "@example.com") }

// Admin is User for a user who is an admin.
func (s Site) Admin(name string) *webtest.Visitor {
	s.t.Helper()
	browser := s.User(name)
	s.Exec(`UPDATE users SET admin = true WHERE email = $1`, emailOf(name))
	return browser
}

// From returns a new browser with a network address.
func (s Site) From(address string) *webtest.Visitor {
	browser := s.Visitor()
	browser.Header = http.Header{"Test-Address": {address}}
	return browser
}

// NextMail waits for an e-mail.
func (s Site) NextMail() Mail {
	s.t.Helper()
	select {
	case sent := <-s.Mailbox:
		return sent
	case <-time.After(time.Minute):
		s.t.Fatal("no e-mail was sent")
		return Mail{}
	}
}

// NextLink waits for an e-mail, and returns the path of its link.
func (s Site) NextLink() string {
	s.t.Helper()
	body := s.NextMail().Body
	found := regexp.MustCompile(`(?m)^http://site\.example(/link\S+)$`).FindStringSubmatch(body)
	if found == nil {
		s.t.Fatalf("the e-mail has no link:\n%s", body)
	}
	return found[1]
}

// Get returns the response to a request, after redirects and without its body.
func (s Site) Get(browser *webtest.Visitor, path string) *http.Response {
	s.t.Helper()
	response, err := browser.Client().Get(s.URL(path))
	Must(s.t, err)
	Must(s.t, response.Body.Close())
	return response
}

// Download returns the content of a file. Its status must be 200.
func (s Site) Download(browser *webtest.Visitor, path string) string {
	s.t.Helper()
	response, err := browser.Client().Get(s.URL(path))
	Must(s.t, err)
	content, err := io.ReadAll(response.Body)
	Must(s.t, err)
	Must(s.t, response.Body.Close())
	Want(s.t, "status of "+path, response.StatusCode, http.StatusOK)
	return string(content)
}

// Post sends JSON as a program does, and returns the status.
func (s Site) Post(browser *webtest.Visitor, path, json string) int {
	s.t.Helper()
	response, err := browser.Client().Post(s.URL(path), "application/json", strings.NewReader(json))
	Must(s.t, err)
	Must(s.t, response.Body.Close())
	return response.StatusCode
}

// Exec runs a statement, which must succeed.
func (s Site) Exec(statement string, args ...any) {
	s.t.Helper()
	Must(s.t, s.Try(statement, args...))
}

// Try runs a statement, and returns its error. The isolation level is fixed, because stricter ones make concurrent transactions fail.
func (s Site) Try(statement string, args ...any) error {
	tx, err := s.App.DB().BeginTx(s.t.Context(), &sql.TxOptions{Isolation: sql.LevelReadCommitted})
	if err != nil {
		return err
	}
	if _, err := tx.ExecContext(s.t.Context(), statement, args...); err != nil {
		return errors.Join(err, tx.Rollback())
	}
	return tx.Commit()
}

// Count returns the number of rows in a table, which a WHERE clause may follow.
func (s Site) Count(table string) int {
	s.t.Helper()
	var count int
	Must(s.t, s.App.DB().QueryRow(`SELECT count(*) FROM `+table).Scan(&count))
	return count
}

// HasActor reports whether an actor is stored.
func (s Site) HasActor(t actors.AnyType, id string) bool {
	s.t.Helper()
	_, exists, err := s.App.Runtime().Admin().Unchecked().Actor(s.t.Context(), actors.Address{Type: t.Definition().Name, ID: id})
	Must(s.t, err)
	return exists
}

// WaitUntilDestroyed waits for the job that destroys the actor of a deleted row.
func (s Site) WaitUntilDestroyed(t actors.AnyType, id string) {
	s.t.Helper()
	for deadline := time.Now().Add(time.Minute); s.HasActor(t, id); time.Sleep(20 * time.Millisecond) {
		if time.Now().After(deadline) {
			s.t.Fatalf("the actor %s of %s was not destroyed", t.Definition().Name, id)
		}
	}
}

// Must ends the test if there is an error.
func Must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// Want reports an error unless two values are equal.
func Want[T comparable](t *testing.T, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Errorf("%s: got %v, want %v", what, got, want)
	}
}
