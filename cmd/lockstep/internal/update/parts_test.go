package update

import (
	"maps"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// teamsOf returns a version of teams with the files by which they are recognized, and with the file "members".
func teamsOf(revision int, members string) starter.Starter {
	return starter.Starter{Revision: revision, Files: map[string][]byte{
		starter.SiteFolder + "/team.go": []byte("package app\n"), "migrations/20260101000000_teams.sql": []byte(plain), "members": []byte(members),
	}}
}

func laterTeams() starter.Starter {
	later := teamsOf(2, withRepair)
	later.Files["roles"] = []byte(plain)
	later.Repairs = []starter.Repair{{Text: "Fault of teams", Files: []string{"members"}}}
	return later
}

// addTeams commits the first version of teams with the developer's changes, and installs the later one.
func (p *project) addTeams(own texts) {
	first := teamsOf(1, plain)
	record, err := first.Record()
	must(p.t, err)
	files := texts{starter.TeamsRecordFile: string(record)}
	for name, content := range first.Render(module) {
		files[name] = string(content)
	}
	maps.Copy(files, own)
	p.write(files)
	p.commit()
	p.teams = laterTeams()
}

func TestFilesOfTeamsGetTheirRepairs(t *testing.T) {
	for name, c := range map[string]struct{ own, want, line, repair string }{
		"as written": {plain, withRepair, "updated   members", "\nBuilding"},
		"edited":     {withOwn, withBoth, "merged    members", "\nBuilding"},
		"conflict":   {"a\nb\nOWN\n", "a\nb\n<<<<<<< yours\nOWN\n=======\nREPAIR\n>>>>>>> new code\n", "CONFLICT  members", "  NOT COMPLETE"},
		"deleted":    {"", "", "skipped   members", "  NOT APPLIED to members"},
	} {
		t.Run(name, func(t *testing.T) {
			p := newProject(t, starterOf(nil), nil)
			p.addTeams(texts{"members": c.own})
			p.changesNothing(starterOf(nil), "--dry-run", c.line)
			p.update(starterOf(nil), "", c.line, "- Fault of teams\n"+c.repair)
			p.want(texts{"members": c.want, "roles": plain})
			p.write(texts{"members": withBoth})
			p.changesNothing(starterOf(nil), "", "up to date")
		})
	}
}

func TestApplicationWithoutTeamsGetsNothingOfThem(t *testing.T) {
	p := newProject(t, starterOf(nil), texts{starter.SiteFolder + "/team.go": "package app // the developer's\n"})
	p.teams = laterTeams()
	p.changesNothing(starterOf(nil), "", "up to date")
	if out := p.update(starterOf(texts{"f": plain}), "", "OK"); strings.Contains(out, "team") {
		t.Errorf("the output is:\n%s", out)
	}
	p.want(texts{"members": "", "roles": "", starter.TeamsRecordFile: ""})
}

func TestTeamsOfAnotherBranchGetTheRepairsThatTheyHaveMissed(t *testing.T) {
	p, today := newProject(t, starterOf(texts{"f": plain}), nil), starterOf(texts{"f": withRepair})
	p.git("checkout -b teams")
	p.addTeams(nil)
	p.git("checkout -")
	p.update(today, "", "OK")
	p.commit()
	p.git("-c user.name=Test -c user.email=test@example.com -c maintenance.auto=false merge --no-edit teams")
	p.update(today, "", "Fault of teams", "OK")
	p.want(texts{"f": withRepair, "members": withRepair})
}

func TestUnusableRecordOfTeamsStopsTheUpdate(t *testing.T) {
	future, err := teamsOf(3, plain).Record()
	must(t, err)
	for want, record := range map[string]string{
		"not their record .lockstep/teams": "",
		".lockstep/teams is damaged":       plain,
		"revision 3 of the files of teams": string(future),
	} {
		t.Run(want, func(t *testing.T) {
			p := newProject(t, starterOf(nil), nil)
			p.addTeams(texts{starter.TeamsRecordFile: record})
			p.changesNothing(starterOf(texts{"f": plain}), "", "FAILED", want)
		})
	}
}
