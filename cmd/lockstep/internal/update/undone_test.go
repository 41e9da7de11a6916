package update

import (
	"io/fs"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// twoStarters returns a starter, and a later one that repairs three of its files.
func twoStarters() (old, today starter.Starter) {
	old = starterOf(texts{"a": plain, "b": plain, "c": plain})
	today = starterOf(texts{"a": withRepair, "b": withRepair, "c": withRepair, "new/d": plain})
	today.Revision, today.Repairs = 1, []starter.Repair{{Text: "A fault"}}
	return old, today
}

func TestUpdateThatWasUndoneWithoutItsRecordIsRepeated(t *testing.T) {
	for name, undo := range map[string]func(project){
		"before its commit": func(p project) { p.git("restore --source=HEAD --staged --worktree a b c") },
		"after its commit": func(p project) {
			p.commit()
			p.git("checkout HEAD~ a b c")
		},
	} {
		t.Run(name, func(t *testing.T) {
			old, today := twoStarters()
			p := newProject(t, old, texts{"a": withOwn})
			p.update(today, "", "OK")
			undo(p)
			p.changesNothing(today, "", "records an update that most files lack", "FAILED", "Commit them")
			p.commit()
			today.Files["new/d"] = []byte(withRepair)
			p.update(today, "", "records an update that most files lack", "A fault", "OK")
			p.want(texts{"a": withBoth, "b": withRepair, "c": withRepair, "new/d": withRepair})
			p.changesNothing(today, "", "up to date")
		})
	}
}

// An application of 0.5 has no record, so Git does not know the folder of its first one.
func TestFirstRecordThatCleanHasLeftIsNoticed(t *testing.T) {
	released, err := starter.OfRelease05()
	must(t, err)
	today, err := starter.OfRelease05()
	must(t, err)
	today.Revision++
	for _, name := range []string{"Makefile", "Dockerfile"} {
		today.Files[name] = append(today.Files[name], "# repaired\n"...)
	}
	record, err := today.Record()
	must(t, err)
	p := newProject(t, released, texts{starter.RecordFile: ""})
	p.write(texts{starter.RecordFile: string(record)})
	p.git("clean -f")
	p.changesNothing(today, "--dry-run", "records an update that most files lack", "updated   Makefile")
}

func TestChangeThatTheDeveloperHasTakenBackStaysAway(t *testing.T) {
	old, today := twoStarters()
	refused := texts{"a": plain, "b": plain, "c": withBoth}
	for _, name := range []string{"_tests/a_test.go", "_tests/b_test.go"} {
		old.Files[name], today.Files[name], refused[name] = []byte(plain), []byte(withRepair), plain
	}
	p := newProject(t, old, nil)
	p.update(today, "", "OK")
	p.write(refused)
	p.commit()
	p.changesNothing(today, "", "up to date")
}

func TestMigrationsThatWereNeverAppliedAreNamedFirst(t *testing.T) {
	misnamed := strings.Fields("000_a.sql 20270104000000-add-color.sql 901-a 901.sql 901_a.SQL 901_a.slq 901_a.sql.txt 901_a.txt add_link.sql old/901_a.sql")
	own := texts{}
	for _, name := range append(strings.Fields("README.md 901_a.sql~ 901_a.sql.orig 001_b.sql 1799000000000000000_c.sql _draft.sql _old/a.sql"), misnamed...) {
		own["migrations/"+name] = plain
	}
	old, today := twoStarters()
	p := newProject(t, old, own)
	for _, args := range []string{"--dry-run", ""} {
		first, _, _ := strings.Cut(p.update(today, args, "OK"), "\n\n")
		if !strings.Contains(first, ":\n  migrations/"+strings.Join(misnamed, "\n  migrations/")+"\nTo apply one, rename") {
			t.Errorf("the output begins with:\n%s", first)
		}
	}
	code, err := fs.ReadFile(todaysFiles, siteFolder+"migrate.go")
	must(t, err)
	if !strings.Contains(string(code), meantAsMigration.String()) {
		t.Error("the starter has another pattern")
	}
}
