package generate

import (
	"go/token"
	"maps"
	"slices"
	"strings"
	"testing"
)

func TestElementIsAddedToAnyList(t *testing.T) {
	const start = "package site\nfunc features() []Feature { return []Feature"
	for _, c := range []struct {
		at         end
		list, want string
	}{
		{last, "{}", "{\n\tb(),\n}"},
		{last, "{a()}", "{a(), b()}"},
		{last, "{a(),}", "{a(), b(),}"},
		{last, "{b(), a()}", "{b(), a()}"},
		{last, "{\n\ta(), // }\n}", "{\n\ta(), // }\n\tb(),\n}"},
		{first, "{}", "{\n\tb(),\n}"},
		{first, "{a()}", "{b(), a()}"},
		{first, "{a(), b()}", "{a(), b()}"},
		{first, "{ // x\n\t// y\n\ta(),\n}", "{ // x\n\tb(),\n\t// y\n\ta(),\n}"},
	} {
		list, err := findList(file{"app.go", []byte(start + c.list + "}")})
		must(t, err)
		if got := string(list.with(list.element(c.at, "b()")).content); got != start+c.want+"}" {
			t.Errorf("%s becomes %s", c.list, got)
		}
	}
}

func TestFeatureIsImportedInAnyMain(t *testing.T) {
	for before, want := range map[string]string{
		"import \"M/internal/site\"\n\nvar features = []site.Feature{}\n": "" +
			"import \"M/features/board\"\n\nimport \"M/internal/site\"\n\nvar features = []site.Feature{\n\tboard.Feature,\n}\n",
		"import (\n\t\"M/features/a\" // mine\n\ts \"M/internal/site\"\n)\n\nvar features = append([]s.Feature{a.Feature}, more...)\n": "" +
			"import (\n\t\"M/features/a\" // mine\n\t\"M/features/board\"\n\ts \"M/internal/site\"\n)\n\n" +
			"var features = append([]s.Feature{a.Feature, board.Feature}, more...)\n",
		"import (\n  \"M/internal/site\"\n  mine \"M/features/board\"\n)\nvar features  =  []site.Feature{\n}\n": "" +
			"import (\n  \"M/internal/site\"\n  mine \"M/features/board\"\n)\nvar features  =  []site.Feature{\n\tmine.Feature,\n}\n",
		"import (\n\t// why\n\t\"M/internal/site\"\n)\n\nvar features = either([]site.Feature{}, []site.Feature{a})\n": "" +
			"import (\n\t\"M/features/board\"\n\t// why\n\t\"M/internal/site\"\n)\n\n" +
			"var features = either([]site.Feature{}, []site.Feature{a, board.Feature})\n",
	} {
		asFile := func(code string) string {
			return "package main\n\n" + strings.ReplaceAll(code, `"M/`, `"example.com/myapp/`)
		}
		f := newFolder(t)
		f.write("main.go", asFile(before))
		f.generate("--actor board")
		if got := f.files()["main.go"]; got != asFile(want) {
			t.Errorf("%s\nbecomes\n%s", before, got)
		}
	}
}

func TestPathsOfOtherPackagesAreNotTaken(t *testing.T) {
	f := newFolder(t)
	f.write("internal/api/api.go", `package api; func Routes(r chi.Router) { r.Get("/products", list) }`)
	f.write("internal/site/api.go", `package site; import "example.com/myapp/internal/api"; func mountAPI(r chi.Router) { r.Route("/api", api.Routes) }`)
	f.generate("products name:string")
}

func TestMissingListIsNamed(t *testing.T) {
	f := newFolder(t)
	f.write("internal/site/app.go", strings.Replace(f.files()["internal/site/app.go"], "[]Feature{}", "nil", 1))
	f.refuses(firstOfATeam, "in internal/site/app.go, and the application has no such list")
	f.write("main.go", "package main\nvar features = all()")
	f.refuses("--actor board", `"var features = []site.Feature{…}" in main.go`)
}

func TestDeletedFolderIsGeneratedAgain(t *testing.T) {
	f := newFolder(t)
	f.generate("files name:string")
	before := f.files()
	f.remove("features/files", "migrations/21000101000000_files.sql")
	f.generate("files name:string")
	if !maps.Equal(before, f.files()) {
		t.Errorf("the files differ, and main.go is:\n%s", f.files()["main.go"])
	}

	f.remove("features/notes", "features/chat", "migrations/002_notes.sql")
	f.generate("notes text:text")
	f.generate("--actor chat")
	if got := f.files()["main.go"]; got != before["main.go"] {
		t.Errorf("main.go is:\n%s", got)
	}
}

func TestEachNameGivesAPackageThatCanBeImported(t *testing.T) {
	f := newFolder(t)
	f.write("mine_test.go", "package main\nfunc board() {}")
	for actor, want := range map[string]struct{ folder, inMain, inTest string }{
		"blood_test": {"bloodtest", "bloodtest", "bloodtest"},
		"type":       {"typefeature", "typefeature", "typefeature"},
		"main":       {"mainfeature", "mainfeature", "mainfeature"},
		"vendor":     {"vendorfeature", "vendorfeature", "vendorfeature"},
		"test_data":  {"testdatafeature", "testdatafeature", "testdatafeature"},
		"aux":        {"auxfeature", "auxfeature", "auxfeature"},
		"v2":         {"v2feature", "v2feature", "v2feature"},
		"features":   {"features", "featuresfeature", "features"},
		"embed":      {"embed", "embedfeature", "embed"},
		"board":      {"board", "boardfeature", "board"},
		"site":       {"site", "sitefeature", "sitefeature"},
		"error":      {"error", "errorfeature", "errorfeature"},
		"strings":    {"strings", "strings", "stringsfeature"},
	} {
		f.generate("--actor " + actor)
		imported := func(as string) string {
			return "\t" + textIf(as != want.folder, as+" ") + `"example.com/myapp/features/` + want.folder + `"`
		}
		f.has("main.go", imported(want.inMain), "\t"+want.inMain+".Feature,")
		f.has("features/"+want.folder+"/"+want.folder+"_test.go", imported(want.inTest), "ForTest("+want.inTest+".Feature)")
	}
	f.refuses("--actor bloodtest", "the folder features/bloodtest has a feature already")
}

// A name with a capital letter cannot be that of a package.
func TestTemplatesHaveNoOtherNamesThanTheCommandAvoids(t *testing.T) {
	f := newFolder(t)
	f.generate("--page --under parent plans name:string price:money parent:references:plans? note:references scan:file")
	f.generate("--team --actor board")
	for name, content := range f.files() {
		if !isSource(name) || !strings.HasPrefix(name, "features/plans/") && name != "features/board/board_test.go" {
			continue
		}
		code, err := parseSources(token.NewFileSet(), []file{{name, []byte(content)}})
		must(t, err)
		names := each(code[0].identifiers(), func(id identifier) string { return id.name })
		if code[0].isTest() {
			names = slices.Concat(names, each(code[0].syntax.Imports, importedName))
		}
		for _, n := range names {
			isFree := n != strings.ToLower(n) || n == "plans" || n == "board" || slices.Contains(namesInTests, n)
			if code[0].isTest() && !isFree {
				t.Errorf("%s has %s, which namesInTests lacks", name, n)
			}
			if !code[0].isTest() && token.IsExported(n) && !strings.Contains(n, ".") && !slices.Contains(takenByResources, n) {
				t.Errorf("%s has %s, which takenByResources lacks", name, n)
			}
		}
	}
}
