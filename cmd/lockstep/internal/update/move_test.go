package update

import (
	"maps"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// These tests move a tiny flat starter. Those of cmd/lockstep move applications of releases, and compile their old names.

const (
	flatApp = `package main

// features returns the parts.
func features() []feature {
	return []feature{
		chatFeature(),
	}
}

type app struct{}
`
	flatFeature = `package main

type feature struct {
	menu  string
	rules string
}

func ownerOf(user string) string {
	return user
}

func members() feature {
	return feature{
		menu: "Members",
	}
}
`
	flatMain = "package main\n\nfunc main() {\n\tprintln()\n}\n"
)

func flatStarter() starter.Starter {
	return starter.Starter{Files: map[string][]byte{
		"app.go": []byte(flatApp), "feature.go": []byte(flatFeature), "main.go": []byte(flatMain), "README.md": []byte(plain),
		"chat.go": []byte("package main\n\nfunc chatFeature() feature { return feature{} }\n"),
	}}
}

func starterWithFolders() starter.Starter {
	export := strings.NewReplacer("package main", "package site", "feature ", "Feature ", "feature{", "Feature{", "ownerOf", "OwnerOf",
		"menu", "Menu", "rules", "Rules").Replace
	s := starter.Starter{Revision: 1, Files: map[string][]byte{}}
	for name, content := range map[string]string{
		siteFolder + "app.go":     "package site\n\n// features are few.\nfunc features() []Feature {\n\treturn []Feature{}\n}\n\ntype App struct{}\n",
		siteFolder + "feature.go": export(flatFeature),
		siteFolder + "main.go":    "package site\n\n// Main runs.\nfunc Main(files any) {\n\t_ = files\n\tprintln()\n}\n",
		"features/chat/chat.go":   "package chat\n",
		"main.go":                 "package main\n\nimport (\n\t\"myapp/features/chat\"\n\t\"os\"\n)\n\nvar features = []any{\n\tchat.Feature,\n}\n",
		"README.md":               plain,
	} {
		s.Files[name] = []byte(content)
	}
	return s
}

// moved updates a flat application with the developer's files. The tiny starter lacks the library, so its build fails.
func moved(t *testing.T, own texts, wants ...string) (project, texts) {
	p := newProject(t, flatStarter(), own)
	p.changesNothing(starterWithFolders(), "--dry-run", wants...)
	if out := p.update(starterWithFolders(), "", wants...); strings.Contains(out, "CONFLICT") || strings.Contains(out, "skipped") {
		t.Errorf("the output is:\n%s", out)
	}
	return p, p.files()
}

func wantTexts(t *testing.T, files texts, name string, wants ...string) {
	t.Helper()
	for _, want := range wants {
		if !strings.Contains(files[name], want) {
			t.Errorf("%s lacks %q:\n%s", name, want, files[name])
		}
	}
}

func TestPackageMainMovesWithWhatItEmbedsAndTestsWith(t *testing.T) {
	const embeds = "\r\n\r\n//go:embed texts \"a b.txt\"\r\nvar texts embed.FS\r\n"
	stays := texts{
		"gen.go": "//go:build ignore\n\npackage main\n", "notes.txt": plain, tablesOfTests: plain, "texts/_draft": plain, "cmd/tool/main.go": flatMain,
	}
	own := texts{
		"orders.go": "\ufeffpackage main" + embeds, "orders_test.go": "package main_test\n", "orders.templ": "package main\n\ntempl orders() {\n}\n",
		"orders_templ.go": "package main\n", "texts/de/a.txt": plain, "a b.txt": plain, "testdata/orders.csv": plain,
	}
	maps.Copy(own, stays)
	p, files := moved(t, own, "these of yours:\n  a b.txt  chat.go  orders.go  orders.templ  orders_test.go  testdata/orders.csv  texts/de/a.txt\n",
		"Move a resource into a folder")
	p.want(stays)
	p.want(texts{
		siteFolder + "orders.go": "\ufeffpackage site" + embeds, siteFolder + "orders_test.go": "package site_test\n",
		siteFolder + "texts/de/a.txt": plain, siteFolder + "a b.txt": plain, siteFolder + "testdata/orders.csv": plain,
		"orders.go": "", "orders_templ.go": "", "texts/de/a.txt": "", "app.go": "", "features/chat/chat.go": "",
		"main.go": "package main\n\nimport (\n\t\"os\"\n)\n\nvar features = []any{}\n",
	})
	wantTexts(t, files, siteFolder+"orders_templ.go", "package site")
	wantTexts(t, files, siteFolder+"chat.go", "func chatFeature() feature")
	if status := p.git("status --short"); strings.Contains(status, "??") || strings.Contains(status, "\n ") {
		t.Errorf("not all is staged:\n%s", status)
	}
	p.commit()
	p.changesNothing(starterWithFolders(), "", "up to date")
}

func TestEditedLinesGetTheExportedNames(t *testing.T) {
	edit := strings.NewReplacer("ownerOf(user string)", "ownerOf(user, company string)", "return user", "return company",
		"Members", "Mitglieder", "\trules string\n", "\trules string\n\thooks []*sql.DB\n", "package main\n", "package main\n\nimport \"database/sql\"\n")
	_, files := moved(t, texts{"feature.go": edit.Replace(flatFeature)})
	wantTexts(t, files, siteFolder+"feature.go", "func OwnerOf(user, company string) string {\n\treturn company", `Menu: "Mitglieder"`)
	wantTexts(t, files, oldNamesFile, "var ownerOf = OwnerOf\n", " []*sql.DB\n}", "hooks: f.hooks,\n", "type app = App\n")
}

func TestEditsAroundTheHeadOfMainAreNoConflict(t *testing.T) {
	_, files := moved(t, texts{"main.go": strings.Replace(flatMain, "func main() {\n", "var version = 1\n\nfunc main() {\n\tprint(version)\n", 1)})
	wantTexts(t, files, siteFolder+"main.go", "var version = 1\n\n// Main runs.\nfunc Main(files any) {\n\t_ = files\n\tprint(version)\n")
}

func TestOldNamesFitWhatTheDeveloperHasDeclared(t *testing.T) {
	withoutOwnerOf := strings.Replace(flatFeature, "func ownerOf(user string) string {\n\treturn user\n}\n\n", "", 1)
	_, files := moved(t, texts{"feature.go": withoutOwnerOf, "company.go": "package main\n\nfunc ownerOf() {}\n\nfunc (a *app) contextOfUser() {}\n"})
	wantTexts(t, files, oldNamesFile, "var OwnerOf = ownerOf\n")
	for _, name := range []string{"var ownerOf", "contextOfUser", "isMember"} {
		if strings.Contains(files[oldNamesFile], name) {
			t.Errorf("the old names have %s", name)
		}
	}
}

func TestOldNamesAreWrittenAgainUntilTheyAreDeleted(t *testing.T) {
	p, files := moved(t, nil)
	later := starterWithFolders()
	for _, c := range []struct{ own, want string }{{"package site\n", files[oldNamesFile]}, {"", ""}} {
		p.write(texts{oldNamesFile: c.own})
		p.commit()
		later.Revision++
		p.update(later, "")
		p.want(texts{oldNamesFile: c.want})
	}
}

func TestListOfFeaturesKeepsItsOrderAndItsConditions(t *testing.T) {
	const list = "\tall := []feature{chatFeature(), {menu: \"A\"}}\n\tif len(all) > 0 {\n\t\tall = append(all, members())\n\t}\n\treturn all\n"
	_, files := moved(t, texts{"app.go": strings.Replace(flatApp, "\treturn []feature{\n\t\tchatFeature(),\n\t}\n", list, 1)})
	wantTexts(t, files, siteFolder+"app.go",
		"// features are few.\nfunc features() []Feature {\n\tall := []Feature{fromOld(chatFeature()), fromOld(feature{menu: \"A\"})}",
		"append(all, fromOld(members()))")
}

func TestMoveWarnsOfWhatNoCompilerReports(t *testing.T) {
	moved(t, texts{
		"build.yml": "go build -ldflags \"-X 'main.version=1'\"\n",
		"cart.go":   "package main\n\n//go:generate stringer\nfunc init() { gob.Register(Cart{}) }\n",
	}, "-X "+module+"/internal/site.NAME in: build.yml", "cart.go has a go:generate", "cart.go calls gob.Register")
}

func TestMoveNamesWhatIsInItsWayAndChangesNothing(t *testing.T) {
	embeds := func(name string) string { return "package main\n\n//go:embed " + name + "\nvar x string\n" }
	for want, own := range map[string]texts{
		"App, in apps.go\n  Main, in apps.go\n":                           {"apps.go": "package main\n\ntype App struct{}\n\nvar Main, Other int\n"},
		"that folder exists":                                              {siteFolder + "own.go": "package site\n"},
		"local.go is a link or is not in Git":                             {"local.go": "package main\n", ".gitignore": "local.go\n"},
		`assets.ReadFile("assets/logo.png")`:                              {"pdf.go": embeds("assets/*.png"), "assets/logo.png": plain},
		"ignore these files in their new places:\n  internal/site/app.go": {".gitignore": "site\n"},
		"README.md, which stays":                                          {"help.go": embeds("README.md")},
		"dist/a.js, which is a link or is not":                            {"web.go": embeds("dist"), "dist/a.js": plain, ".gitignore": "dist\n"},
	} {
		t.Run(want, func(t *testing.T) {
			newProject(t, flatStarter(), own).changesNothing(starterWithFolders(), "", "FAILED: nothing has changed", want)
		})
	}
}

func TestMoveThatWasUndoneWithoutItsRecordIsRepeated(t *testing.T) {
	p, files := moved(t, nil)
	p.git("restore --source=HEAD --staged --worktree .")
	p.write(texts{starter.RecordFile: files[starter.RecordFile]})
	p.commit()
	p.update(starterWithFolders(), "", "records an update that most files lack", "Package main has moved")
	p.want(texts{"app.go": "", siteFolder + "app.go": files[siteFolder+"app.go"]})
}

func TestFlatTeamsOfAnotherBranchMoveToo(t *testing.T) {
	p, files := moved(t, nil)
	p.commit()
	const team = "package main\n\nfunc isMember() {}\n"
	record, err := starter.Starter{Files: map[string][]byte{"team.go": []byte(team)}}.Record()
	must(t, err)
	p.write(texts{starter.TeamsRecordFile: string(record), "team.go": team, "clients.go": "package main\n"})
	p.commit()
	p.teams = starter.Starter{Revision: 1, Files: map[string][]byte{siteFolder + "team.go": []byte("package site\n\nfunc IsMember() {}\n")}}
	p.update(starterWithFolders(), "", "these of yours:\n  clients.go\n")
	p.want(texts{"team.go": "", siteFolder + "clients.go": "package site\n", "main.go": files["main.go"]})
	wantTexts(t, p.files(), oldNamesFile, "var isMember = IsMember\n")
}
