package main

import (
	"database/sql"
	"errors"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/processtest"
	"github.com/lockstep-go/lockstep/internal/testing/releasetest"
)

// releasedShop is the shop of an earlier release in a separate process.
type releasedShop struct {
	*testShop
	program string
	kill    func()
}

// startRelease builds the shop of a commit, and starts it on a new database.
func startRelease(t *testing.T, commit string) *releasedShop {
	t.Helper()
	program, db, out := releasetest.Build(t, commit, "./examples/shop", nil), filepath.Join(t.TempDir(), "shop.db"), &processtest.Output{}
	cmd := exec.Command(program, "-addr", "127.0.0.1:0", "-db", "sqlite:"+db, "-admin-password", password)
	cmd.Stdout, cmd.Stderr = out, out
	if err := cmd.Start(); err != nil {
		t.Fatal(err)
	}
	ended := make(chan error, 1)
	go func() {
		ended <- cmd.Wait()
		close(ended)
	}()
	kill := sync.OnceFunc(func() {
		_ = cmd.Process.Kill() // the process may have ended already
		t.Logf("the shop of %s has ended: %v", commit, <-ended)
	})
	t.Cleanup(kill)
	s := &releasedShop{&testShop{URL: printedAddress(t, out, ended), DB: db, log: out}, program, kill}
	s.waitUntilReady(t)
	return s
}

// admin runs an operator's command with the program of the release.
func (s *releasedShop) admin(t *testing.T, args ...string) {
	t.Helper()
	if out, err := exec.Command(s.program, append([]string{"-db", "sqlite:" + s.DB, "admin"}, args...)...).CombinedOutput(); err != nil {
		t.Fatalf("admin %v: %v\n%s", args, err, out)
	}
}

// upgrade starts the shop of the working tree with the same address and database. The release must have been killed.
func (s *releasedShop) upgrade(t *testing.T) *testShop {
	t.Helper()
	return openShop(t, config{addr: strings.TrimPrefix(s.URL, "http://"), db: "sqlite:" + s.DB})
}

// execSQL runs a statement on the shop's database, and fails the test unless it changes a row.
func (s *testShop) execSQL(t *testing.T, statement string) {
	t.Helper()
	db, err := sql.Open("sqlite", s.DB+"?_pragma=busy_timeout(5000)")
	if err != nil {
		t.Fatal(err)
	}
	result, err := db.ExecContext(t.Context(), statement)
	if err = errors.Join(err, db.Close()); err != nil {
		t.Fatal(err)
	}
	if n, err := result.RowsAffected(); err != nil || n == 0 {
		t.Fatalf("%s changed %d rows: %v", statement, n, err)
	}
}
