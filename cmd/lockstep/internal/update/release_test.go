package update

import (
	"testing"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// The tests of cmd/lockstep follow the printed steps with applications of releases.

// projectOf07 has the oldest starter that the later one can follow.
func projectOf07(t *testing.T, own texts) (p project, later starter.Starter) {
	t.Helper()
	released, later := starterOf(texts{"f": plain}), starterOf(texts{"f": withRepair})
	released.Revision, later.Revision, later.Oldest = 17, 18, 17
	return newProject(t, released, own), later
}

func recordOf(t *testing.T, revision int) string {
	t.Helper()
	record, err := starter.Starter{Revision: revision, Files: starterOf(nil).Files}.Record()
	must(t, err)
	return string(record)
}

func TestApplicationBefore07IsSentThroughThatRelease(t *testing.T) {
	for name, own := range map[string]texts{
		"0.5":                            {"feature.go": "package main\n", starter.RecordFile: ""},
		"0.6":                            {"feature.go": "package main\n", starter.RecordFile: recordOf(t, 5)},
		"between 0.6 and 0.7":            {starter.RecordFile: recordOf(t, 16)},
		"move undone without its record": {"feature.go": "package main\n", aliasesRecord: plain},
		"teams from a branch of 0.6":     {starter.TeamsRecordFile: recordOf(t, 3)},
	} {
		t.Run(name, func(t *testing.T) {
			p, later := projectOf07(t, own)
			p.teams = starter.Starter{Revision: 11, Oldest: 10}
			for _, args := range []string{"", "--dry-run"} {
				p.changesNothing(later, args, "FAILED: nothing has changed", "updates through 0.7 first", "@d7421393")
			}
		})
	}
}

func TestApplicationWithAliasesIsRefusedUntilTheyAreDeleted(t *testing.T) {
	p, later := projectOf07(t, texts{aliasesRecord: plain})
	for _, args := range []string{"", "--dry-run"} {
		p.changesNothing(later, args, "FAILED: nothing has changed", `"Move a resource into a folder"`, "/d7421393/docs/reference/update.md")
	}
	p.write(texts{aliasesRecord: ""})
	p.commit()
	p.update(later, "", "updated   f", "OK")
}

func TestOwnFileWithTheNameOfOneOf06IsNoReasonToRefuse(t *testing.T) {
	p, later := projectOf07(t, texts{"feature.go": "package app\n", starter.SiteFolder + "/feature.go": "package site\n"})
	p.update(later, "", "updated   f", "OK")
}

func TestCommandsThatInstall07FitTheApplication(t *testing.T) {
	const get = "\tgo get -tool github.com/lockstep-go/lockstep/cmd/lockstep@"
	const withClone = "module " + module + "\nreplace example.org/other => ../other\nreplace " + lockstepModule + ` => "../my clone"` + "\n"
	for name, c := range map[string]struct {
		own        texts
		to07, back string
	}{
		"module": {texts{}, get + "d7421393 && go mod tidy\n", get + "latest && go mod tidy\n"},
		"vendor": {texts{"vendor/modules.txt": "\n"}, "d7421393 && go mod tidy && go mod vendor\n", "latest && go mod tidy && go mod vendor\n"},
		"clone":  {texts{"go.mod": withClone}, `git -C "../my clone" checkout d7421393 &&`, `git -C "../my clone" checkout - &&`},
	} {
		t.Run(name, func(t *testing.T) {
			c.own[aliasesRecord] = plain
			p, later := projectOf07(t, c.own)
			p.changesNothing(later, "", c.to07, c.back)
		})
	}
}
