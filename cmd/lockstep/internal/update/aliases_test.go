package update

import (
	"fmt"
	"maps"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

const (
	ofTable   = "package table\n"
	usesTable = "package app\n\nimport _ \"" + module + "/internal/table\"\n"
	pageCode  = ofTable + "\nconst rows = 25\n\nvar A int\n\nvar B int\n"

	page, aliasOfRows, aliasOfImports, aliasOfTeams = "internal/table/page.go", "internal/table/alias_rows.go", "x_aliases.go", "team_aliases.go"
)

// engineOf05 and engineOf06 are starters with a copy of the engine, which one of their own files uses.
func engineOf05() starter.Starter {
	return starterOf(texts{
		page: pageCode, "internal/table/search.go": ofTable, "internal/value/format.go": "package value\n",
		"migrate.go": strings.Replace(usesTable, module, starter.Module, 1),
	})
}

func engineOf06() starter.Starter {
	s := engineOf05()
	maps.Copy(s.Files, starterOf(texts{
		"internal/table/rows.go": ofTable + "\n// This record was deleted.\n", "internal/csvfile/file.go": "package csvfile\n",
		siteFolder + "csvimport.go": "package app\n\n// old\n", siteFolder + "csvimport.templ": "package app\n",
	}).Files)
	return s
}

func withoutEngine() starter.Starter {
	s := starterOf(texts{"migrate.go": "package app\n", siteFolder + "csvimport.go": "package app\n\n// new\n", "internal/value/format.go": "package value\n"})
	s.Revision = 1
	return s
}

func aliasesOf(revision int, code string) starter.Starter {
	return starter.Starter{Revision: revision, Files: map[string][]byte{
		page: []byte(pageCode + code), aliasOfRows: []byte(ofTable + code), aliasOfImports: []byte("package app\n"), aliasOfTeams: []byte("package app\n"),
	}}
}

func newProjectWithEngine(t *testing.T, old starter.Starter, own texts) project {
	p := newProject(t, old, own)
	p.aliases = aliasesOf(1, "")
	return p
}

func TestApplicationThatDoesNotUseTheEngineEndsAsANewOne(t *testing.T) {
	p := newProjectWithEngine(t, engineOf06(), nil)
	p.update(withoutEngine(), "", "OK")
	files := p.files()
	delete(files, "go.mod")
	delete(files, starter.RecordFile)
	if !maps.EqualFunc(files, withoutEngine().Files, func(got string, want []byte) bool { return got == string(want) }) {
		t.Errorf("the files are %q", files)
	}
	if folders, err := os.ReadDir(filepath.Join(p.folder, "internal")); len(folders) != 2 {
		t.Errorf("the folders are %v, and the error is %v", folders, err)
	}
}

func TestApplicationOf05KeepsItsOwnFilesAndGetsNoAliases(t *testing.T) {
	p := newProjectWithEngine(t, engineOf05(), texts{"orders.go": usesTable, page: strings.Replace(pageCode, "25", "50", 1)})
	p.aliases = aliasesOf(1, "\nvar C int\n")
	p.update(withoutEngine(), "", "merged    "+page, "removed   internal/table/search.go", "keep your edits", "OK")
	p.want(texts{page: strings.Replace(pageCode, "25", "50", 1) + "\nvar C int\n", aliasOfRows: "", aliasOfImports: "", aliasOfTeams: ""})
}

func TestAliasesGetLaterChangesUntilTheyAreDeleted(t *testing.T) {
	p := newProjectWithEngine(t, engineOf06(), texts{"orders.go": usesTable})
	p.update(withoutEngine(), "", "created   "+aliasOfRows, "OK")
	p.want(texts{page: pageCode, aliasOfImports: "package app\n", aliasOfTeams: ""})
	p.commit()
	p.changesNothing(withoutEngine(), "", "up to date")

	p.aliases = aliasesOf(2, "\n// repaired\n")
	p.update(withoutEngine(), "", "OK")
	p.want(texts{aliasOfRows: ofTable + "\n// repaired\n", aliasOfTeams: ""})

	p.write(texts{aliasOfRows: "", aliasOfImports: ""})
	p.commit()
	p.aliases = aliasesOf(3, "\n// again\n")
	p.aliases.Files["internal/table/alias_new.go"] = []byte(ofTable)
	p.update(withoutEngine(), "", "OK")
	p.want(texts{page: pageCode + "\n// again\n", aliasOfRows: "", "internal/table/alias_new.go": ""})

	p.write(texts{"internal/table": "", "orders.go": ""})
	p.commit()
	p.update(withoutEngine(), "", "OK")
	p.want(texts{page: "", starter.AliasesRecordFile: ""})
	p.commit()
	p.changesNothing(withoutEngine(), "", "up to date")
}

func TestTeamsOf06FromAnotherBranchGetTheirAliases(t *testing.T) {
	p := newProjectWithEngine(t, engineOf06(), texts{"orders.go": usesTable})
	p.update(withoutEngine(), "", "OK")
	old := teamsOf(1, plain)
	old.Files[siteFolder+"team_csvimport.go"] = []byte("package app\n\n// old\n")
	record, err := old.Record()
	must(t, err)
	p.write(texts{starter.TeamsRecordFile: string(record), siteFolder + "team_csvimport.go": "package app\n\n// old\n"})
	p.commit()
	p.teams = teamsOf(2, plain)
	p.update(withoutEngine(), "", "OK")
	p.want(texts{siteFolder + "team_csvimport.go": "", aliasOfTeams: "package app\n", aliasOfRows: ofTable})
}

func TestUpdateNamesAndSavesEachEditOfTheEngine(t *testing.T) {
	p := newProjectWithEngine(t, engineOf06(), texts{
		"orders.go":                    usesTable,
		"internal/table/rows.go":       ofTable + "\r\n// Der Eintrag ist gelöscht.\r\n",
		siteFolder + "csvimport.go":    "package app\n\n// mine\n",
		siteFolder + "csvimport.templ": "package app\n\n// Importieren\n",
		"internal/value/format.go":     "package value // Ja\n",
		"internal/csvfile/xlsx.go":     "package csvfile\n",
	})
	paragraphs := []string{
		"what you need of it.\n  internal/site/csvimport.go\n  internal/site/csvimport.templ\n  internal/table/rows.go\n\n",
		"of a new resource:\n  internal/value/format.go\n\n",
		"its removed files:\n  internal/csvfile/xlsx.go\n\n",
		"set Translate", "table.Value",
	}
	p.changesNothing(withoutEngine(), "--dry-run", paragraphs...)
	out := p.update(withoutEngine(), "", append(paragraphs, "FAILED: the files are updated, but your edits of the engine are not carried over")...)
	if strings.Contains(out, "CONFLICT") {
		t.Errorf("the output is:\n%s", out)
	}
	p.want(texts{"internal/table/rows.go": "", siteFolder + "csvimport.templ": "", siteFolder + "csvimport.go": "package app\n\n// new\n", "internal/csvfile/xlsx.go": "package csvfile\n"})
	for _, edit := range []string{"yours/internal/table/rows.go", "\n-// This record was deleted.\n+// Der Eintrag", "\n+// mine\n", "\n+// Importieren\n"} {
		if saved := p.git("show :./" + editsFile); !strings.Contains(saved, edit) {
			t.Errorf("the saved edits lack %q:\n%s", edit, saved)
		}
	}
}

func TestUpdateNamesOnlyTheEditedSettingsThatTheLibraryNeedsToo(t *testing.T) {
	const follows = "package app\n\nvar q = query.RuleReads(\"memberships\"%s).Key(\"memberships\", \"team_id\")\n"
	old := engineOf06()
	old.Files[siteFolder+"app.go"], old.Files[siteFolder+"team.go"] = []byte("package app\n"), fmt.Appendf(nil, follows, "")
	p := newProjectWithEngine(t, old, texts{siteFolder + "app.go": "package app\n\nvar c = Config{Translate: translate}\n"})
	if out := p.update(withoutEngine(), "--dry-run", "Your web.Config has a Translate"); strings.Contains(out, "ForMembers") {
		t.Errorf("the output is:\n%s", out)
	}
	p.write(texts{siteFolder + "team.go": fmt.Sprintf(follows, `, "plans"`)})
	p.update(withoutEngine(), "--dry-run", "Your ForMembers follows further tables")
}
