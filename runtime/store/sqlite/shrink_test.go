package sqlite_test

import (
	"database/sql"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/google/uuid"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// filled opens a database, fills 8 MB of its file with messages to an actor, and deletes them. The file keeps its size.
func filled(t *testing.T, path string) *sqlite.Store {
	t.Helper()
	s, err := sqlite.Open(t.Context(), path)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { s.Close() })
	large := []byte(`"` + strings.Repeat("x", 80_000) + `"`)
	f := &store.Flush{}
	for i := range 101 {
		e := &store.Enqueue{Message: store.Message{
			ID: uuid.Must(uuid.NewV7()).String(), Type: "cart", ActorID: "large", Operation: "add", Arguments: large, Origin: store.FromClient, MaxAttempts: 3,
		}}
		if i == 100 {
			e.Message.ActorID = "stays"
		}
		f.Enqueues = append(f.Enqueues, e)
	}
	if err := s.Flush(t.Context(), f); err != nil {
		t.Fatal(err)
	}
	if _, err := s.Destroy(t.Context(), store.Key{Type: "cart", ID: "large"}); err != nil {
		t.Fatal(err)
	}
	if n, err := s.Sweep(t.Context(), 1000); err != nil || n != 100 {
		t.Fatalf("%d messages were deleted, %v", n, err)
	}
	return s
}

func TestShrinkGivesSpaceBackInSteps(t *testing.T) {
	path := filepath.Join(t.TempDir(), "shop.db")
	s := filled(t, path)
	last, err := s.Traits().File.Shrink(t.Context(), 0)
	if err != nil || last.Bytes < 8e6 || last.Unused < 7e6 {
		t.Fatalf("before: %+v, %v", last, err)
	}
	for steps := 0; last.Unused > 0; steps++ {
		size, err := s.Traits().File.Shrink(t.Context(), 300)
		if err != nil {
			t.Fatal(err)
		}
		if freed := last.Unused - size.Unused; freed <= 0 || freed > 300*4096 || last.Bytes-size.Bytes < freed {
			t.Fatalf("step %d: %+v after %+v, want up to 300 pages less", steps, size, last)
		}
		last = size
	}
	if last.Bytes > 1e6 {
		t.Errorf("the file has %d bytes, want less than 1 MB", last.Bytes)
	}
	if snap, err := store.ReadSnapshot(t.Context(), s, store.Key{Type: "cart", ID: "stays"}); err != nil || snap.Instance == "" {
		t.Errorf("the other actor is %+v, %v", snap, err)
	}
	db, err := sql.Open("sqlite", path)
	if err != nil {
		t.Fatal(err)
	}
	defer db.Close()
	var verdict string
	if err := db.QueryRow("PRAGMA integrity_check").Scan(&verdict); err != nil || verdict != "ok" {
		t.Errorf("the file is %q, %v", verdict, err)
	}
}

// A file that an application created before the store opened it cannot shrink in steps. The error says what to do, and that works.
func TestShrinkErrorNamesTheFixForAnApplicationsFile(t *testing.T) {
	path := filepath.Join(t.TempDir(), "shop.db")
	run := func(statements string) {
		t.Helper()
		db, err := sql.Open("sqlite", path)
		if err != nil {
			t.Fatal(err)
		}
		defer db.Close()
		if _, err := db.Exec(statements); err != nil {
			t.Fatal(err)
		}
	}
	run("CREATE TABLE orders (id INT)")
	s := filled(t, path)
	_, err := s.Traits().File.Shrink(t.Context(), 300)
	fixed, ok := errors.AsType[*store.FixedSize](err)
	if !ok {
		t.Fatalf("%v, want a *FixedSize", err)
	}
	if want := fmt.Sprintf("sqlite3 '%s' 'PRAGMA auto_vacuum = INCREMENTAL; VACUUM'", path); !strings.Contains(fixed.Error(), want) {
		t.Errorf("the error is %q, want it to name %q", fixed, want)
	}
	if err := s.Close(); err != nil {
		t.Fatal(err)
	}
	run("PRAGMA auto_vacuum = INCREMENTAL; VACUUM")
	if info, err := os.Stat(path); err != nil || info.Size() > 1e6 {
		t.Errorf("after VACUUM: %v, %v; want less than 1 MB", info.Size(), err)
	}
	s = filled(t, path)
	if size, err := s.Traits().File.Shrink(t.Context(), 1e6); err != nil || size.Bytes > 1e6 {
		t.Errorf("the file can shrink from now on, but has %d bytes, %v", size.Bytes, err)
	}
}
