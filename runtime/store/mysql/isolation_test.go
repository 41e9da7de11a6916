package mysql_test

import (
	"database/sql"
	"encoding/json"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/mysql"
)

func levelOf(t *testing.T, db *sql.DB) string {
	t.Helper()
	var name, level string
	const query = "SHOW SESSION VARIABLES WHERE Variable_name IN ('tx_isolation', 'transaction_isolation')"
	if err := db.QueryRow(query).Scan(&name, &level); err != nil {
		t.Fatal(err)
	}
	return level
}

// singleSession returns an application's pool of one connection, and the configuration of a new store.
func singleSession(t *testing.T, params map[string]string) (*sql.DB, mysql.Config) {
	t.Helper()
	db := pool(t, here.utf8, params)
	db.SetMaxOpenConns(1)
	cfg := mysql.Config{Prefix: prefix()}
	clean(t, here.utf8, cfg.Prefix)
	return db, cfg
}

func readUncommitted(t *testing.T, db *sql.DB) {
	t.Helper()
	if _, err := db.Exec("SET SESSION TRANSACTION ISOLATION LEVEL READ UNCOMMITTED"); err != nil {
		t.Fatal(err)
	}
}

// changeWithoutCommit sets all states to {} in a transaction that stays open until the test ends.
func changeWithoutCommit(t *testing.T, cfg mysql.Config) {
	t.Helper()
	other := begin(t, "")
	t.Cleanup(func() { _ = other.Rollback() })
	if _, err := other.Exec("UPDATE " + cfg.Prefix + "instances SET state = '{}'"); err != nil {
		t.Fatal(err)
	}
}

// The application has run SET SESSION on its pool before New, which changes only one connection.
func TestStoreGivesEachSessionItsOwnIsolationLevelBack(t *testing.T) {
	db, cfg := singleSession(t, nil)
	readUncommitted(t, db)
	s := borrow(t, db, cfg)
	db.SetMaxIdleConns(0) // closes that connection, as its lifetime would
	db.SetMaxIdleConns(1)
	before := levelOf(t, db)
	if _, err := s.Now(t.Context()); err != nil {
		t.Fatal(err)
	}
	if after := levelOf(t, db); after != before {
		t.Errorf("a new session of the application had %s, and has %s after the store has used it", before, after)
	}
}

func TestC2_SnapshotIsCommittedOnAPoolThatReadsUncommittedRows(t *testing.T) {
	for _, since := range []string{"before New", "after New"} {
		t.Run(since, func(t *testing.T) {
			db, cfg := singleSession(t, nil)
			if since == "before New" {
				readUncommitted(t, db)
			}
			s := borrow(t, db, cfg)
			mustFlush(t, s, &store.Flush{Commits: []*store.Commit{commitFor(claimActor(t, s, "a"))}})
			if since == "after New" {
				readUncommitted(t, db)
			}
			changeWithoutCommit(t, cfg)
			if snap, err := store.ReadSnapshot(t.Context(), s, store.Key{Type: "cart", ID: "a"}); err != nil || string(snap.State) != `{"n":1}` {
				t.Errorf("the state is %s (%v), want the committed one", snap.State, err)
			}
			if state := queryText(t, db, "SELECT state FROM "+cfg.Prefix+"instances"); state != "{}" {
				t.Errorf("the application's own query sees %s, so the store has changed its isolation level", state)
			}
		})
	}
}

func TestSnapshotIsTheSameInEachModeAndCharacterSetOfResults(t *testing.T) {
	needServer(t)
	settings := []string{"character_set_results = NULL", "character_set_results = binary", "character_set_results = utf16",
		"NAMES sjis", "sql_mode = 'ANSI,PAD_CHAR_TO_FULL_LENGTH'"}
	if strings.Contains(queryText(t, here.root, "SELECT VERSION()"), "MariaDB") {
		settings = append(settings, "sql_mode = 'ORACLE,EMPTY_STRING_IS_NULL'")
	}
	for _, setting := range settings {
		t.Run(setting, func(t *testing.T) {
			db, cfg := singleSession(t, nil)
			s := borrow(t, db, cfg)
			c := commitFor(claimActor(t, s, "Zoë"))
			c.State = json.RawMessage(`{"name":"Grüße 😀"}`)
			mustFlush(t, s, &store.Flush{Commits: []*store.Commit{c}})
			key := store.Key{Type: "cart", ID: "Zoë"}
			want, err := store.ReadSnapshot(t.Context(), s, key)
			if err != nil {
				t.Fatal(err)
			}
			if _, err := db.Exec("SET " + setting); err != nil {
				t.Fatal(err)
			}
			got, err := store.ReadSnapshot(t.Context(), s, key)
			if err != nil || got.Stamp != want.Stamp || got.Version != want.Version || string(got.State) != string(want.State) {
				t.Errorf("got %+v, version %d, %s (%v), want %+v, version %d, %s", got.Stamp, got.Version, got.State, err, want.Stamp, want.Version, want.State)
			}
		})
	}
}
