package sqlite_test

import (
	"bytes"
	"errors"
	"io/fs"
	"log/slog"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/store"
	"github.com/lockstep-go/lockstep/runtime/store/sqlite"
)

// enterEmptyFolder makes a new folder with the subfolders "dir" and "home" the working directory.
func enterEmptyFolder(t *testing.T) string {
	dir := t.TempDir()
	t.Chdir(dir)
	t.Setenv("HOME", filepath.Join(dir, "home"))
	must(t, errors.Join(os.Mkdir("dir", 0o700), os.Mkdir("home", 0o700)))
	return dir
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

// filesHere returns the files in and below the working directory, without those of the write-ahead log.
func filesHere(t *testing.T) (names []string) {
	must(t, filepath.WalkDir(".", func(name string, d fs.DirEntry, err error) error {
		if err == nil && !d.IsDir() && !strings.HasSuffix(name, "-wal") && !strings.HasSuffix(name, "-shm") {
			names = append(names, name)
		}
		return err
	}))
	return names
}

func TestOpenUsesTheFileThatWasMeant(t *testing.T) {
	for address, want := range map[string]string{
		"file:shop.db": "shop.db", "FILE:shop.db": "shop.db", "file:my%20shop.db?cache=shared&mode=rwc": "my shop.db",
		"file:DIR/shop.db": "shop.db", "file://DIR/shop.db": "shop.db", "file://localhostDIR/shop.db": "shop.db",
		"shop.db?_pragma=busy_timeout(5000)&_txlock=immediate": "shop.db", "shop.db?prefix=shop_": "shop.db",
		"sqlite://dir/shop.db": "dir/shop.db", "sqlite://DIR/shop.db": "shop.db", "SQLite3://shop.db": "shop.db",
		"jdbc:sqlite:shop.db": "shop.db", "sqlite:file:shop.db": "shop.db",
		" shop.db\r\n": "shop.db", `"shop.db"`: "shop.db", "'sqlite:shop.db'\n": "shop.db",
		"~/shop.db": "home/shop.db", "sqlite:~/shop.db": "home/shop.db", "~shop.db": "~shop.db",
		"ada@example.com.db": "ada@example.com.db", "12:30.db": "12:30.db", "./host=a.db": "host=a.db",
		"file::memory:": "", "file::memory:?cache=shared": "", "file:shop?mode=memory": "", ":memory:?_fk=1": "",
		"sqlite://:memory:": "", "sqlite:///:memory:": "", ":MEMORY:\n": "",
	} {
		dir := enterEmptyFolder(t)
		address = strings.Replace(address, "DIR", dir, 1)
		s, err := sqlite.Open(t.Context(), address, sqlite.Config{Synchronous: sqlite.UnsafeNormal})
		if err != nil {
			t.Errorf("%q: %v", address, err)
			continue
		}
		must(t, s.Close())
		if got := strings.Join(filesHere(t), ", "); got != want {
			t.Errorf("%q made the files %q, want %q", address, got, want)
		}
		if want = filepath.Join(dir, want); want == dir {
			want = ":memory:"
		}
		if got, err := sqlite.File(address); got != want {
			t.Errorf("File(%q) = %q, %v, want %q", address, got, err, want)
		}
	}
}

func TestOpenRefusesOtherAddressesWithoutQuotingThem(t *testing.T) {
	enterEmptyFolder(t)
	for _, address := range []string{
		"shop:hunter2@tcp(127.0.0.1:3306)/shop", "shop:hunter2@/shop", "shop:hunter2@localhost", "shop:a/hunter2@tcp(localhost)/shop",
		"root@tcp(localhost)/shop", "sqlite:shop:hunter2@tcp(localhost)/shop", "mysql://shop:hunter2@localhost/shop",
		" postgres://shop:hunter2@localhost/shop", "jdbc:postgresql://localhost/shop?password=hunter2", "URL=postgres://shop:hunter2@localhost",
		"host=localhost password=hunter2", "Server=localhost;Pwd=hunter2", "shop.db?_auth_pass=hunter2", "shop.db?_fk=hunter2",
		"file://dir/shop.db", "file:shop.db?mode=ro", "file:100%.db", "shop.db\nPASSWORD=hunter2", ":memory", "sqlite://", " ", `""`,
	} {
		s, err := sqlite.Open(t.Context(), address)
		if err == nil {
			must(t, s.Close())
		}
		if _, ok := errors.AsType[*store.InvalidDSN](err); !ok || strings.Contains(err.Error(), "hunter2") {
			t.Errorf("%q: %v", address, err)
		}
	}
	if made := filesHere(t); made != nil {
		t.Errorf("made the files %q", made)
	}
}

func TestFileWithTheLiteralNameOfTheAddressKeepsItsData(t *testing.T) {
	for address, advice := range map[string]string{
		"file:shop.db": "file=file:shop.db rename_to=shop.db", "shop.db ": "rename_to=shop.db",
		"shop.db?prefix=shop_": "rename_to=shop.db", "shop.db?_pragma=key(hunter2)": "rename_to=shop.db",
		"file::memory:": "a plain name", "host=localhost password=hunter2": "a plain name",
	} {
		enterEmptyFolder(t)
		before := openFile(t, "before.db")
		enqueueTo(t, before, "a")
		must(t, before.Close())
		must(t, os.Rename("before.db", address))

		var log bytes.Buffer
		s, err := sqlite.Open(t.Context(), address, sqlite.Config{Logger: slog.New(slog.NewTextHandler(&log, nil))})
		must(t, err)
		if n := enqueueTo(t, s, "a"); n != 2 {
			t.Errorf("%q: the new message has the sequence %d", address, n)
		}
		must(t, s.Close())
		if got := filesHere(t); !slices.Equal(got, []string{address}) {
			t.Errorf("%q: the files are %q", address, got)
		}
		if got := log.String(); !strings.Contains(got, advice) || strings.Contains(got, "hunter2") {
			t.Errorf("%q: the log is %q", address, got)
		}
	}
}
