package starter

import (
	"bytes"
	"errors"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"
	"testing/fstest"
	"time"

	"github.com/lockstep-go/lockstep/internal/releasetest"
)

func load(t *testing.T, checkout string) Starter {
	t.Helper()
	s, err := Load(os.DirFS(folderIn(checkout)))
	if err != nil {
		t.Fatal(err)
	}
	return s
}

func folderIn(checkout string) string { return filepath.Join(checkout, "cmd/lockstep/_starter/myapp") }

const checkout = "../../../.."

func TestApplicationOf05GetsTheStarterOfThatRelease(t *testing.T) {
	release := releasetest.Tree(t, releasetest.Release05)
	carried, err := Of(os.DirFS(folderIn(release)))
	if err != nil || !maps.EqualFunc(carried.Files, load(t, release).Files, bytes.Equal) {
		t.Errorf("the files differ; the error is %v", err)
	}
}

func TestEarlierStarterIsNotTakenForThatOf05(t *testing.T) {
	if _, err := Of(os.DirFS(folderIn(releasetest.Tree(t, releasetest.Release04)))); !errors.Is(err, ErrUnknown) {
		t.Errorf("the error is %v", err)
	}
}

func TestRecordHasTheWholeStarterAndAlwaysTheSameBytes(t *testing.T) {
	today := load(t, checkout)
	first, _ := today.Record()
	read, err := Of(fstest.MapFS{RecordFile: {Data: first}})
	if err != nil || !read.Equal(today) {
		t.Fatalf("the starter differs; the error is %v", err)
	}
	if second, _ := read.Record(); !bytes.Equal(first, second) {
		t.Error("the records differ")
	}
}

func TestMigrationsOfAReleaseStayAndNewOnesHaveTimes(t *testing.T) {
	released, today := load(t, releasetest.Tree(t, releasetest.Release05)), load(t, checkout)
	for name, content := range released.Files {
		if strings.HasPrefix(name, "migrations/") && !bytes.Equal(content, today.Files[name]) {
			t.Errorf("%s has changed, and no application will get that change: add a migration", name)
		}
	}
	for name := range today.Files {
		base, isMigration := strings.CutPrefix(name, "migrations/")
		number, _, _ := strings.Cut(base, "_")
		if _, err := time.Parse("20060102150405", number); isMigration && released.Files[name] == nil && err != nil {
			t.Errorf("%s needs a time as its number, because applications have taken the small ones", name)
		}
	}
}

func TestRepairsNameFilesOfTheStarter(t *testing.T) {
	today := load(t, checkout)
	for _, repair := range today.Repairs {
		for _, name := range repair.Files {
			if today.Files[name] == nil {
				t.Errorf("the starter has no %s: %s", name, repair.Text)
			}
		}
	}
}
