package main

// This file tests an application of the starter of 0.3 after the changes in docs/reference/upgrading-older.md.
// TestApplicationOfAnEarlierStarterKeepsWorking copies it there.

import (
	"net/http"
	"net/http/httptest"
	"net/url"
	"os"
	"strings"
	"sync"
	"testing"
)

var testKeys = [][]byte{[]byte(strings.Repeat("k", 32))}

func TestOrdinaryHandlerRefusesStrangers(t *testing.T) {
	for method := range strings.FieldsSeq("GET HEAD POST PUT DELETE") {
		w := httptest.NewRecorder()
		requireUser(http.NotFoundHandler()).ServeHTTP(w, httptest.NewRequest(method, "/export", nil))
		want(t, method, w.Header().Get("Location"), "/sign-in")
	}
}

// Migrations are embedded, so the trigger stands in for a new file: it deletes the users during migrate, as DROP TABLE does.
func TestMigrationDoesNotCascade(t *testing.T) {
	s := openSite(t)
	s.user("ada").Get("/notes").Form("main form").Fill("text", "Buy milk").Submit()
	_, err := s.db.Exec(`
		CREATE TABLE copy AS SELECT * FROM users;
		CREATE TRIGGER rebuild BEFORE INSERT ON migrations BEGIN
			DELETE FROM users;
			INSERT INTO users SELECT * FROM copy;
		END`)
	want(t, "trigger", err, nil)
	migrate(t.Context(), s.db, "")
	var notes int
	want(t, "query", s.db.QueryRow(`SELECT count(*) FROM notes`).Scan(&notes), nil)
	want(t, "notes", notes, 1)
}

func TestStrangerDoesNotLockTheUserOut(t *testing.T) {
	t.Setenv("CLIENT_IP_HEADER", "Fly-Client-IP")
	s := openSite(t)
	s.user("ada")
	stranger := s.Visitor()
	stranger.Header = http.Header{"Fly-Client-Ip": {"203.0.113.1"}}
	for range 11 {
		stranger.Get("/sign-in").Form("main form").Fill("name", "ada").Fill("password", "another password").Submit()
	}
	want(t, "sign-in", s.trySignIn("ada", password), "")
}

func TestProcessesStartTogetherOnPostgreSQL(t *testing.T) {
	address, err := url.Parse(os.Getenv("TEST_DATABASE_URL"))
	if err != nil || address.Host == "" {
		t.Skip("TEST_DATABASE_URL is not set")
	}
	address.RawQuery = "pool_max_conns=4&default_transaction_isolation=serializable&" + address.RawQuery
	var starting sync.WaitGroup
	for range 3 {
		starting.Go(func() { want(t, "close", openApp(t.Context(), address.String(), testKeys).close(), nil) })
	}
	starting.Wait()
}
