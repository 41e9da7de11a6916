package update

import (
	"io"
	"io/fs"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/generate"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// These tests run Git and Go on tiny starters. Those of cmd/lockstep update applications of a release.

func TestMain(m *testing.M) {
	for name, value := range map[string]string{"GIT_CONFIG_GLOBAL": os.DevNull, "GIT_CONFIG_NOSYSTEM": "1", "GOPROXY": "off", "GOWORK": "off"} {
		if err := os.Setenv(name, value); err != nil {
			panic(err)
		}
	}
	m.Run()
}

// texts has the contents of files. An empty one stands for a missing file.
type texts map[string]string

func starterOf(files texts) starter.Starter {
	s := starter.Starter{Files: map[string][]byte{"doc.go": []byte("package app\n")}}
	for name, content := range files {
		s.Files[name] = []byte(content)
	}
	return s
}

// project is an application in the folder "web app" of a repository.
type project struct {
	t      *testing.T
	folder string

	teams starter.Starter // those of the installed Lockstep
}

const module = "example.org/shop"

// newProject commits an application of a starter with the developer's own files.
func newProject(t *testing.T, old starter.Starter, own texts) project {
	t.Parallel()
	p := project{t: t, folder: filepath.Join(t.TempDir(), "web app")}
	record, err := old.Record()
	must(t, err)
	files := texts{"go.mod": "module " + module + "\n\ngo 1.26.0\n", starter.RecordFile: string(record)}
	for name, content := range old.Render(module) {
		files[name] = string(content)
	}
	maps.Copy(files, own)
	p.write(files)
	p.git("init ..")
	p.commit()
	return p
}

func must(t *testing.T, err error) {
	t.Helper()
	if err != nil {
		t.Fatal(err)
	}
}

func (p project) write(files texts) {
	for name, content := range files {
		path := filepath.Join(p.folder, name)
		must(p.t, os.RemoveAll(path))
		if content != "" {
			must(p.t, os.MkdirAll(filepath.Dir(path), 0o777))
			must(p.t, os.WriteFile(path, []byte(content), 0o666))
		}
	}
}

func (p project) git(line string) string {
	p.t.Helper()
	out, err := exec.Command("git", append([]string{"-C", p.folder}, strings.Fields(line)...)...).CombinedOutput()
	if err != nil {
		p.t.Fatalf("git %s: %v\n%s", line, err, out)
	}
	return string(out)
}

func (p project) commit() {
	p.git("add .")
	p.git("-c user.name=Test -c user.email=test@example.com -c maintenance.auto=false commit -m Test")
}

func (p project) files() texts {
	files, root := texts{}, os.DirFS(p.folder)
	must(p.t, fs.WalkDir(root, ".", func(name string, entry fs.DirEntry, err error) error {
		if err != nil || !entry.Type().IsRegular() {
			return err
		}
		content, err := fs.ReadFile(root, name)
		files[name] = string(content)
		return err
	}))
	return files
}

// update runs the command, and checks that it prints each of the texts. Its output ends with "OK" or with "FAILED: " and its error.
func (p project) update(today starter.Starter, args string, wants ...string) string {
	p.t.Helper()
	var out strings.Builder
	if err := Run(p.t.Context(), p.folder, starter.Set{Main: today, Teams: p.teams}, strings.Fields(args), &out); err != nil {
		out.WriteString("FAILED: " + err.Error())
	} else {
		out.WriteString("OK")
	}
	for _, want := range wants {
		if !strings.Contains(out.String(), want) {
			p.t.Errorf("the output lacks %q:\n%s", want, &out)
		}
	}
	return out.String()
}

// changesNothing is update for a run that must leave the files and the index as they are.
func (p project) changesNothing(today starter.Starter, args string, wants ...string) {
	p.t.Helper()
	files, status := p.files(), p.git("status --porcelain")
	p.update(today, args, wants...)
	if !maps.Equal(files, p.files()) || status != p.git("status --porcelain") {
		p.t.Errorf("the application has changed:\n%s", p.git("status --porcelain"))
	}
}

func (p project) want(wanted texts) {
	p.t.Helper()
	files := p.files()
	for name, want := range wanted {
		if got, exists := files[name]; got != want || exists != (want != "") {
			p.t.Errorf("%s is %q, want %q", name, got, want)
		}
	}
}

// Two sides can change the ends of this text without a conflict.
const (
	plain      = "a\nb\nc\n"
	withOwn    = "OWN\nb\nc\n"
	withRepair = "a\nb\nREPAIR\n"
	withBoth   = "OWN\nb\nREPAIR\n"
)

func TestEachFileGetsTheChangesOfBothSides(t *testing.T) {
	crlf := strings.NewReplacer("\n", "\r\n").Replace
	for name, c := range map[string]struct {
		old, own, next, want texts
		output               string
	}{
		"changed by the starter":   {texts{"f": plain}, nil, texts{"f": withRepair}, texts{"f": withRepair}, "updated   f\n"},
		"changed by the developer": {texts{"f": plain}, texts{"f": withOwn}, texts{"f": plain, "g": plain}, texts{"f": withOwn}, "created   g\n"},
		"changed by both":          {texts{"f": plain}, texts{"f": withOwn}, texts{"f": withRepair}, texts{"f": withBoth}, "merged    f\n"},
		"repaired by hand":         {texts{"f": plain}, texts{"f": withBoth, "g": plain}, texts{"f": withRepair, "g": plain}, texts{"f": withBoth}, ""},
		"saved on Windows":         {texts{"f": plain}, texts{"f": crlf(withOwn)}, texts{"f": withRepair}, texts{"f": crlf(withBoth)}, ""},
		"removed by the starter":   {texts{"f": plain}, texts{"f": crlf(plain)}, nil, texts{"f": ""}, "removed   f\n"},
		"with names":               {texts{"f": "myapp\n"}, nil, texts{"f": "myapp example.com/myapp\n"}, texts{"f": "shop " + module + "\n"}, ""},
		"deleted":                  {texts{"f": plain}, texts{"f": ""}, texts{"f": withRepair}, texts{"f": ""}, "skipped   f (you have deleted"},
		"ignored":                  {texts{"f": plain}, texts{".gitignore": "f"}, texts{"f": withRepair}, texts{"f": plain}, "not in Git"},
		"new in a deleted example or folder, or among deleted tests": {
			old:  texts{"chat.go": plain, "ui/a": plain, "a_test.go": plain},
			own:  texts{"chat.go": "", "ui/a": "", "a_test.go": ""},
			next: texts{"chat.go": plain, "assets/chatroom.js": plain, "ui/b": plain, "b_test.go": plain, "new/c": plain},
			want: texts{"chat.go": "", "assets/chatroom.js": "", "ui/b": "", "b_test.go": "", "new/c": plain}, output: "skipped   assets/chatroom.js",
		},
		"example with one file left": {
			old:  texts{"chat.go": plain, "chat.js": plain},
			own:  texts{"chat.go": "package app\n"},
			next: texts{"chat.go": plain, "chat.js": withRepair},
			want: texts{"chat.js": withRepair},
		},
		"migrations that were joined": {
			old:  texts{"migrations/1_a.sql": plain},
			own:  texts{"migrations/1_a.sql": "", "migrations/9_all.sql": plain},
			next: texts{"migrations/1_a.sql": plain, "migrations/20270101000000_c.sql": plain},
			want: texts{"migrations/1_a.sql": "", "migrations/20270101000000_c.sql": plain},
		},
		"moved for Tailwind": {
			old:  texts{"assets/app.css": plain},
			own:  texts{"assets/app.css": "built", "styles/starter.css": withOwn},
			next: texts{"assets/app.css": withRepair},
			want: texts{"assets/app.css": "built", "styles/starter.css": withBoth}, output: "merged    styles/starter.css",
		},
		"migrations": {
			old:  texts{"migrations/1_a.sql": plain, "migrations/2_b.sql": plain},
			next: texts{"migrations/1_a.sql": withRepair, "migrations/20270101000000_c.sql": plain},
			want: texts{"migrations/1_a.sql": plain, "migrations/2_b.sql": plain, "migrations/20270101000000_c.sql": plain},
		},
		"aligned by gofmt": {
			old:  texts{"t.go": "package app\n\ntype T struct {\n\ta int `x  y` // a  b\n\tb int\n}\n"},
			own:  texts{"t.go": "package app\n\ntype T struct {\n\town int\n\ta   int `x  y` // a  b\n\tb   int\n}\n"},
			next: texts{"t.go": "package app\n\ntype T struct {\n\ta    int `x  y` // a  b\n\tb    int\n\tnext int\n}\n"},
			want: texts{"t.go": "package app\n\ntype T struct {\n\town  int\n\ta    int `x  y` // a  b\n\tb    int\n\tnext int\n}\n"},
		},
	} {
		t.Run(name, func(t *testing.T) {
			p, today := newProject(t, starterOf(c.old), c.own), starterOf(c.next)
			p.changesNothing(today, "--dry-run", c.output, "OK")
			p.update(today, "", c.output, "OK")
			p.want(c.want)
			p.changesNothing(today, "", "up to date", "OK")
		})
	}
}

func TestConflictIsMarkedAndNamedUntilItIsResolved(t *testing.T) {
	p := newProject(t, starterOf(texts{"f": plain, "gone": plain}), texts{"f": "a\nb\nOWN\n", "gone": withOwn})
	today := starterOf(texts{"f": withRepair})
	p.update(today, "", "CONFLICT  f\n", "CONFLICT  gone (the starter no longer", "FAILED", "conflicts in f, gone")
	p.want(texts{
		"f":    "a\nb\n<<<<<<< yours\nOWN\n=======\nREPAIR\n>>>>>>> new code\n",
		"gone": "<<<<<<< yours\n" + withOwn + "=======\n>>>>>>> new code\n",
	})
	if got, want := p.git("status --short"), "M  .lockstep/starter\nUU f\nUD gone\n"; got != want {
		t.Errorf("Git's status is %q, want %q", got, want)
	}
	if original := p.git("show :1:./f"); original != plain {
		t.Errorf("the original is %q", original)
	}
	p.changesNothing(today, "", "FAILED", "still have conflicts of the last update: f, gone")

	p.git("checkout --ours f")
	p.write(texts{"gone": ""})
	p.commit()
	p.update(starterOf(texts{"f": "LATER\nb\nREPAIR\n"}), "", "OK")
	p.want(texts{"f": "LATER\nb\nOWN\n"})
}

func TestPrintedCommandUndoesTheUpdateAndNothingElse(t *testing.T) {
	p := newProject(t, starterOf(texts{"f": plain, "gone": plain, ".gitignore": "key\n"}), texts{"f": "a\nb\nOWN\n"})
	p.write(texts{"../neighbor": plain, "key": plain})
	before := p.files()
	_, undo, _ := strings.Cut(p.update(starterOf(texts{"f": withRepair, "new": plain}), "", "CONFLICT"), "go.mod, run: git ")
	p.git(undo)
	if status := p.git("status --short"); !maps.Equal(before, p.files()) || status != "?? ../neighbor\n" {
		t.Errorf("the undo has left:\n%s", status)
	}
}

func TestCodeOfATemplateIsGeneratedAgain(t *testing.T) {
	page := func(text string) string { return "package app\n\ntempl page() {\n" + text + "}\n" }
	old := starterOf(texts{"_ui/a.templ": page(plain), "_ui/b.templ": page(plain)}) // Go does not build this folder
	p := newProject(t, old, texts{"_ui/a.templ": page(withOwn), "_ui/a_templ.go": "stale", "_ui/b_templ.go": "stale", "_ui/own_templ.go": "own"})
	p.update(starterOf(texts{"_ui/a.templ": page(withRepair)}), "", "OK")
	p.want(texts{"_ui/b_templ.go": "", "_ui/own_templ.go": "own"})
	if code := p.files()["_ui/a_templ.go"]; !strings.Contains(code, "OWN b REPAIR") {
		t.Errorf("the code is:\n%s", code)
	}
}

func TestCompilersErrorsAreReported(t *testing.T) {
	for _, name := range []string{"own.go", "own_test.go"} {
		t.Run(name, func(t *testing.T) {
			p := newProject(t, starterOf(texts{"a.go": "package app\n\nvar helper int\n"}), texts{name: "package app\n\nvar _ = helper\n"})
			p.update(starterOf(nil), "", "FAILED: the files are updated", name+":3:9: undefined: helper")
		})
	}
}

func TestNewRepairsAreNamedWithWhatTheyLack(t *testing.T) {
	old, today := starterOf(texts{"a": plain, "b": plain, "c": plain}), starterOf(texts{"a": withRepair, "b": withRepair, "c": withRepair})
	for _, name := range []string{"earlier", "a", "b", "c"} {
		today.Repairs = append(today.Repairs, starter.Repair{Text: "Fault " + name, Files: []string{name}})
	}
	old.Repairs = today.Repairs[:1]
	p := newProject(t, old, texts{"b": "other\n", "c": ""})
	p.update(today, "", "security or data:\n- Fault a\n- Fault b\n  NOT COMPLETE", "- Fault c\n  NOT APPLIED to c.")
}

func TestNewRequirementsEnterGoModAndLowerNone(t *testing.T) {
	own := texts{"go.mod": "module " + module + "\n\ngo 1.26.0\n\nrequire example.org/later v1.9.0\nrequire example.org/raised v1.0.0\n"}
	today := starterOf(nil)
	today.Requires = map[string]string{}
	for _, name := range []string{"added", "later", "raised"} {
		path := "example.org/" + name
		own["go.mod"] += "replace " + path + " => ./" + name + "\n"
		own[name+"/go.mod"], own[name+"/doc.go"] = "module "+path+"\n", "package "+name+"\n"
		today.Files[name+".go"], today.Requires[path] = []byte("package app\n\nimport _ \""+path+"\"\n"), "v1.2.0"
	}
	for _, name := range []string{"added", "raised"} { // with a version, "go get" asks no server
		own["go.mod"] += "replace example.org/" + name + " v1.2.0 => ./" + name + "\n"
	}
	old := starterOf(nil)
	old.Requires = map[string]string{"example.org/dropped": "v1.0.0"} // by the developer
	maps.Copy(today.Requires, old.Requires)
	p := newProject(t, old, own)
	p.write(texts{"vendor/modules.txt": "\n"})
	p.update(today, "", "required  example.org/added@v1.2.0", "OK")
	p.git("show :./vendor/example.org/added/doc.go")
	for _, want := range []string{"added v1.2.0\n", "later v1.9.0\n", "raised v1.2.0\n"} {
		if goMod := p.git("show :./go.mod"); !strings.Contains(goMod, want) {
			t.Errorf("the staged go.mod lacks %q:\n%s", want, goMod)
		}
	}
}

// go.mod does not name a module whose packages the application has not imported yet, although a dependency may need a later version of it.
func TestNewRequirementLowersNoDependencyThatNeedsALaterVersion(t *testing.T) {
	p := newProject(t, starterOf(nil), texts{
		"go.mod": "module " + module + `
go 1.26.0
require example.org/library v1.5.0
replace example.org/library v1.4.0 => ./earlier
replace example.org/library v1.5.0 => ./library
replace example.org/added v1.2.0 => ./added
replace example.org/added v1.9.0 => ./added
`,
		"own.go":         "package app\n\nimport _ \"example.org/library\"\n",
		"library/go.mod": "module example.org/library\ngo 1.26.0\nrequire example.org/added v1.9.0\n",
		"library/doc.go": "package library\n",
		"earlier/go.mod": "module example.org/library\n",
		"earlier/doc.go": "package library\n",
		"added/go.mod":   "module example.org/added\n",
		"added/doc.go":   "package added\n",
	})
	today := starterOf(texts{"added.go": "package app\n\nimport _ \"example.org/added\"\n"})
	today.Requires = map[string]string{"example.org/added": "v1.2.0"}
	p.update(today, "", "required  example.org/added@v1.9.0", "OK")
	if goMod := p.git("show :./go.mod"); !strings.Contains(goMod, "library v1.5.0\n") {
		t.Errorf("the library has another version:\n%s", goMod)
	}
}

func TestRefusalNamesItsCauseAndChangesNothing(t *testing.T) {
	for want, prepare := range map[string]func(project, *starter.Starter){
		"web app/f":             func(p project, _ *starter.Starter) { p.write(texts{"f": withOwn}) },
		"web app/draft":         func(p project, _ *starter.Starter) { p.write(texts{"draft": plain}) },
		"would lose repairs":    func(_ project, s *starter.Starter) { s.Revision-- },
		"no go.mod":             func(p project, _ *starter.Starter) { p.write(texts{"go.mod": ""}) },
		"is damaged":            func(p project, _ *starter.Starter) { p.write(texts{starter.RecordFile: plain}) },
		"lacks the file":        func(p project, _ *starter.Starter) { p.write(texts{starter.RecordFile: ""}) },
		"git init && git add":   func(p project, _ *starter.Starter) { p.git("checkout --orphan empty") },
		"names of yours: mine":  func(_ project, s *starter.Starter) { s.Files["mine"] = []byte(plain) },
		"example.org/x@v1.0.0":  func(_ project, s *starter.Starter) { s.Requires = map[string]string{"example.org/x": "v1.0.0"} },
		"g/h cannot be written": func(_ project, s *starter.Starter) { s.Files["g"], s.Files["g/h"] = []byte(plain), []byte(plain) },
	} {
		t.Run(want, func(t *testing.T) {
			p, today := newProject(t, starterOf(texts{"f": plain}), texts{"mine": withOwn}), starterOf(texts{"f": withRepair})
			prepare(p, &today)
			p.changesNothing(today, "", "FAILED", want)
		})
	}
}

func TestChangesOfGoGetNeedNoCommit(t *testing.T) {
	p := newProject(t, starterOf(texts{"f": plain}), nil)
	p.write(texts{"go.mod": p.files()["go.mod"] + "\n// changed\n", "go.sum": "\n"})
	p.update(starterOf(texts{"f": withRepair}), "", "OK")
}

func TestAlignmentIsNoConflictBesideARealOne(t *testing.T) {
	code := func(fields, last string) texts {
		return texts{"t.go": "package app\n\ntype T struct {\n" + fields + "}\n\nvar x int\nvar y int\nvar z int\nvar " + last + " int\n"}
	}
	p := newProject(t, starterOf(code("\ta int\n\tb int\n", "v")), code("\town int\n\ta   int\n\tb   int\n", "own"))
	out := p.update(starterOf(code("\ta int\n\tb int\n\tc int\n", "next")), "", "CONFLICT  t.go")
	if got := p.files()["t.go"]; strings.Count(got, "<<<<<<<") != 1 || strings.Contains(out, "Building") {
		t.Errorf("the output is:\n%s\nThe file is:\n%s", out, got)
	}
}

func TestFileThatCannotBeMergedIsAConflict(t *testing.T) {
	const page = "package app\n\ntempl page() {\n"
	own := texts{"f": "a\x00", "a.templ": page + "<p>\nb\nc\n}\n"}
	p := newProject(t, starterOf(texts{"f": plain, "a.templ": page + plain + "}\n"}), own)
	p.update(starterOf(texts{"f": withRepair, "a.templ": page + withRepair + "}\n"}), "", "CONFLICT  f (", "CONFLICT  a.templ (", "FAILED")
	p.want(texts{"f": own["f"]})
}

var todaysFiles = os.DirFS("../../_starter/myapp")

func TestRecordSurvivesTheRulesOfTheRepository(t *testing.T) {
	p := newProject(t, starterOf(nil), texts{".gitattributes": "* text eol=crlf\n", ".gitignore": ".*\n"})
	attributes, err := fs.ReadFile(todaysFiles, ".lockstep/.gitattributes")
	must(t, err)
	today := starterOf(texts{".lockstep/.gitattributes": string(attributes), "ten_": plain}) // the length of "files/ten_" is a line feed
	p.addTeams(nil)
	p.teams.Files["also"] = []byte(plain)
	p.update(today, "", "OK")
	p.commit()
	p.write(texts{".lockstep": ""})
	p.git("restore .")
	p.update(today, "", "up to date")
}

func TestNewFilesThatGitIgnoresAreNamed(t *testing.T) {
	p := newProject(t, starterOf(nil), nil)
	p.write(texts{"global": "*.sql\n"})
	p.git("config core.excludesFile global")
	p.commit()
	p.update(starterOf(texts{"migrations/3_a.sql": plain, "f": plain}), "git add --force migrations/3_a.sql")
}

func TestGeneratedCodeWithTheNameOfAnExampleIsNotTouched(t *testing.T) {
	today, err := starter.Load(todaysFiles)
	must(t, err)
	own, skips := texts{"migrations/003_drop.sql": "DROP TABLE notes;"}, []string{}
	for name := range today.Files {
		if strings.HasPrefix(name, "features/") {
			own[name], skips = "", append(skips, "skipped   "+name)
		}
	}
	own["features"] = ""
	p := newProject(t, today, own)
	for _, line := range []string{"notes text:string", "--actor --shared chat"} {
		must(t, generate.Run(p.folder, os.DirFS("../../_starter"), strings.Fields(line), io.Discard))
	}
	p.commit()
	today.Revision++
	for name, content := range today.Files {
		today.Files[name] = append(content, '\n')
	}
	p.update(today, "--dry-run", skips...)
}
