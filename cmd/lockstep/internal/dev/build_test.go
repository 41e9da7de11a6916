package dev

import (
	"os/exec"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// The dependency has a path and a folder below those of the application. The flag -e stands for one of the user's.
func TestOnlyOwnPackagesAreCompiledWithoutOptimizations(t *testing.T) {
	p := &project{t: t, root: t.TempDir()}
	p.write("app/go.mod", "module app\n\ngo 1.26.0\n\nrequire (\napp/dependency v0.0.0\nsibling v0.0.0\n)\n"+
		"replace app/dependency => ./dependency\nreplace sibling => ../sibling\n")
	p.write("app/cmd/server/main.go", "package main\n\nimport (_ \"app/dependency\"; _ \"app/features/notes\"; _ \"sibling\")\n\nfunc main() {}\n")
	p.write("app/features/notes/notes.go", "package notes\n")
	p.write("app/dependency/go.mod", "module app/dependency\n")
	p.write("app/dependency/dependency.go", "package dependency\n")
	p.write("sibling/go.mod", "module sibling\n")
	p.write("sibling/sibling.go", "package sibling\n")
	p.write("both.work", "go 1.26.0\n\nuse (\n./app\n./sibling\n)\n")

	const own = "app/features/notes main"
	for _, c := range []struct{ name, workspace, goflags, quick, withUserFlag string }{
		{"a module", "off", "-mod=readonly", own, ""},
		{"a workspace", filepath.Join(p.root, "both.work"), "-mod=readonly", own + " sibling", ""},
		{"flags for all packages", "off", "-trimpath '-gcflags=all=-e -dwarf=false'", own, "app/dependency " + own + " sibling"},
		{"flags for one package", "off", "--gcflags=./features/...=-e", "main", "app/features/notes"},
	} {
		t.Run(c.name, func(t *testing.T) {
			root := filepath.Join(p.root, "app")
			t.Setenv("GOWORK", c.workspace)
			t.Setenv("GOFLAGS", c.goflags)
			cmd := exec.Command("go", slices.Concat([]string{"build", "-n"}, buildFlags(userFlags(t.Context(), root)), []string{"./cmd/server"})...)
			cmd.Dir = root
			plan, err := cmd.CombinedOutput()
			if err != nil {
				t.Fatalf("%v\n%s", err, plan)
			}
			if got := compiledWith(string(plan), "-N -l -dwarf=false"); got != c.quick {
				t.Errorf("the packages without optimizations are %q, want %q", got, c.quick)
			}
			if got := compiledWith(string(plan), "-e"); got != c.withUserFlag {
				t.Errorf("the packages with the user's flag are %q, want %q", got, c.withUserFlag)
			}
		})
	}
}

// compiledWith lists the packages outside the standard library that the output of "go build -n" compiles with these flags.
func compiledWith(plan, flags string) string {
	var packages []string
	for _, call := range regexp.MustCompile(`compile\S* -o .* -p (\S+) .*`).FindAllStringSubmatch(plan, -1) {
		if strings.Contains(call[0], " "+flags+" ") && !strings.Contains(call[0], " -std ") {
			packages = append(packages, call[1])
		}
	}
	slices.Sort(packages)
	return strings.Join(packages, " ")
}

func TestLinkerFlagsOfTheUserAreKept(t *testing.T) {
	for goflags, want := range map[string]bool{"": true, "-tags=ldflags": true, `"-ldflags=-X main.version=1"`: false} {
		if got := slices.Contains(buildFlags(goflags), "-ldflags=-s -w"); got != want {
			t.Errorf("with GOFLAGS=%s, the program is stripped: %v, want %v", goflags, got, want)
		}
	}
}

func TestNextRunCompilesTheSameCodeOfTemplates(t *testing.T) {
	p := &project{t: t, root: t.TempDir()}
	p.write("page.templ", readFile(t, "testdata/saves", "page.templ.txt"))
	overlaidCode := func() string {
		scratch := t.TempDir()
		templates := newTemplates(p.root, scratch, aliasFolder(scratch))
		if _, _, problem := templates.generate(map[string]string{"page.templ": "digest"}); problem != nil {
			t.Fatal(problem.Message)
		}
		_, err := templates.writeOverlay()
		must(t, err)
		return readFile(t, templates.scratch, templates.files["page.templ"].id()+".go")
	}
	if first, second := overlaidCode(), overlaidCode(); first != second {
		t.Errorf("the build cache cannot serve the second run:\n%s\n%s", first, second)
	}
}
