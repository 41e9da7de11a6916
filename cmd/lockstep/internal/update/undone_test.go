package update

import (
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

// The files of 0.6 have other places and other code, so they are no evidence of an undo.
func TestRecordInTheHistoryThatIsTooOldIsNotComparedWithTheFiles(t *testing.T) {
	old, released := twoStarters()
	record, err := released.Record()
	must(t, err)
	p := newProject(t, old, nil)
	p.write(texts{starter.RecordFile: string(record)})
	p.commit()
	released.Oldest = released.Revision
	p.changesNothing(released, "", "up to date")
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
