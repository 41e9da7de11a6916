//go:build unix

package main

import (
	"bytes"
	"fmt"
	"go/format"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
	"github.com/lockstep-go/lockstep/internal/testing/releasetest"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

const (
	commitAll = "git add . && git -c user.name=Test -c user.email=test@example.com -c commit.gpgSign=false -c maintenance.auto=false commit -q -m Test"

	updatedModule = "example.org/team/Tea_Shop/v2"
)

// applicationOf07 has teams, resources and data, all from that release. It has this Lockstep in go.mod, and the tag "released".
var applicationOf07 = &application{make: func(t *testing.T) *shell {
	t.Helper()
	newApplication.copy(t) // compiles the dependencies
	s := newShell(t)
	s.createWith(releasetest.Tree(t, releasetest.Release07))
	s.generateBesideChat("features/chat/chat.go", "--history "+sharedProducts, "--add products 'note:text?'", "--page "+teamClients,
		"--team --page --under client deals title:string client:references 'scan:file?' lines.price:money 'lines.product:references?'")
	s.storeData(true)
	s.run("go mod edit -replace=" + lockstepModule + `="$CHECKOUT" && go mod tidy && git init -q && ` + commitAll + " && git tag released")
	return s
}}

const teamClients = "--team clients name:string"

// ownChanges are typical edits of the starter and of resources. Clerks work for a company, a feature has a field that the starter lacks,
// products have one more check, and an auditor reads the clients.
const ownChanges = "```diff" + `
+++ internal/site/session.go
 	SessionExpires time.Time
+	Company        string
@@
 func WithUser(ctx context.Context, user User) context.Context {
+	if user.Name == "clerk1" || user.Name == "clerk2" {
+		user.Company = "acme"
+	}
+++ internal/site/feature.go
 	Menu   menuItem
+	Robots string
@@
-	return UserOf(ctx).ID
+	if company := UserOf(ctx).Company; company != "" {
+		return company
+	}
+	return UserOf(ctx).ID
+++ internal/site/layout.templ
 			</main>
+			<footer>{ UserOf(ctx).Company }</footer>
+++ internal/site/app.go
 	for _, f := range a.features {
+		if f.Robots != "" {
+			root.Get("/robots.txt", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write([]byte(f.Robots)) })
+		}
 		if f.Routes != nil {
+++ internal/site/team_roles.go
 //	var RoleTechnician = addRole("technician")
+var RoleAuditor = addRole("auditor")
+++ features/clients/clients.go
-	MayRead   = site.ByRole{site.RoleOwner, site.RoleMember}
+	MayRead   = site.ByRole{site.RoleOwner, site.RoleMember, site.RoleAuditor}
+++ features/products/products.go
 func (in Row) Validate(p *actors.Problems) {
+	p.Check("name", in.Name != "Coffee", "own", "We sell only tea.")
` + "```\n"

// This test covers each change of the starter since the last release. An application must end as a new one, apart from ownChanges and its
// features, and need no hand. The clients are then converted, and the deals keep their tab on that page.
func TestUpdateBringsAnApplicationOf07ToTodaysStarter(t *testing.T) {
	t.Parallel()
	releasetest.Tree(t, releasetest.Release07) // skips the test if the history lacks the release
	s := applicationOf07.copy(t)
	must(t, manualtest.Follow(s.dir, ownChanges))
	s.run("gofmt -w internal/site && go tool templ generate -f internal/site/layout.templ && " + commitAll)
	previous := s.serve()

	out := s.run("go tool lockstep update")
	for _, want := range []string{"security or data:\n- pgx", "PostgreSQL 15"} {
		if !strings.Contains(out, want) || strings.Contains(out, "\n- \n") || strings.Contains(out, "skipped") {
			t.Errorf("the output lacks %q, has an empty repair, or skips a file:\n%s", want, out)
		}
	}
	s.wantTodaysStarters("main.go", "internal/site/app.go", "internal/site/feature.go", "internal/site/session.go", "internal/site/layout.templ",
		"internal/site/team_roles.go")
	s.run("git diff --exit-code HEAD -- .lockstep/resources features/clients features/deals features/products")
	s.wantFailure("go tool lockstep generate --add clients phone:string", `"Convert a feature"`)
	s.run("rm -r features/clients && " + regexp.MustCompile(`features/clients: (.*)`).FindStringSubmatch(out)[1])
	s.generate("--add clients 'phone:string?'", "reviews text:text product:references", "--team --under deal notices text:string deal:references")
	s.run(`cp "$CHECKOUT"/cmd/lockstep/testdata/company_test.go.txt features/reviews/company_test.go`)
	s.wantWorkingApplication("*_test.go features/[dr]*/*_test.go features/notices/*_test.go internal/site/team_test.go")

	next := s.serve()
	chat := signIn(previous.Site).Get("/")
	signIn(next.Site).Load("/").Form("main form").Fill("text", "Updated").Submit()
	chat.WaitText("li", "ada Updated")
	chat.Close()
	page := signIn(next.Site).Load("/products?new=1")
	page.Form("dialog form").Fill("name", "Coffee").Press("Add product")
	if text := page.Text("dialog"); !strings.Contains(text, "We sell only tea.") {
		t.Errorf("the owner's check is lost, and the dialog shows %q", text)
	}
	ada := signIn(next.Site)
	tab := ada.Load(ada.Load(s.env["CLIENTS"]).Find("tbody th a")[0].Attr("href"))
	if got := tab.Text("h1") + ": " + tab.Text("main a.primary"); got != "Teahouse: New deal" {
		t.Errorf("the page of the converted client shows %q", got)
	}
	previous.stop()
	next.stop()
}

// The application must keep all edits, and pass its tests once a developer has done what the command says.
func TestUpdateBringsRandomEditsOf07Along(t *testing.T) {
	t.Parallel()
	releasetest.Tree(t, releasetest.Release07)
	seed := seedtest.Seed(t)
	for round := range seedtest.Rounds(t, 1, 1) {
		t.Run(fmt.Sprint("seed ", seed+round), func(t *testing.T) {
			s := applicationOf07.copy(t)
			d := developer{shell: s, random: rand.New(rand.NewPCG(seed+round, 0)), words: map[string]string{}}
			d.edit()
			out, err := s.command("go tool lockstep update").CombinedOutput()
			t.Logf("%s", out)
			d.wantEdits(string(out))
			if err != nil {
				d.finish(string(out))
			}
			s.wantWorkingApplication("internal/site/app_test.go")
		})
	}
}

// An installed program can be later than the Lockstep in go.mod.
func TestUpdateRefusesAnotherStarterThanThatOfGoMod(t *testing.T) {
	t.Setenv("GOWORK", "off")
	for file, want := range map[string]string{"internal/site/feature.go": "another starter", "feature.go": "updates through 0.7 first"} {
		t.Chdir(t.TempDir())
		must(t, manualtest.Files{
			"go.mod":       "module shop\nrequire " + lockstepModule + " v0.0.0\nreplace " + lockstepModule + " => ./other\n",
			"other/go.mod": "module " + lockstepModule + "\n",
			file:           "package main\n",
		}.Write("."))
		if err := run(t.Context(), []string{"update", "--dry-run"}, t.Output(), t.Output()); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("with %s, the error is %v", file, err)
		}
	}
}

// createWith lets the Lockstep in a folder create the application.
func (s *shell) createWith(lockstep string) {
	s.run("go -C " + quoteForShell(lockstep) + " run ./cmd/lockstep new " + updatedModule + ` "$PWD"`)
	if !full { // with another C runtime, SQLite takes minutes to compile
		s.run(`go mod edit "$(go -C "$CHECKOUT" list -m -f '-replace={{.Path}}={{.Path}}@{{.Version}}' modernc.org/libc)" && go mod tidy`)
	}
}

// generateBesideChat is generate, but the chat in a file stays the start page, also with teams.
func (s *shell) generateBesideChat(chatFile string, lines ...string) {
	s.run("cp " + chatFile + " kept")
	s.generate(lines...)
	s.run("mv kept " + chatFile)
}

// storeData builds bin/myapp, and lets ada chat and store a product. With teams, she also stores a client, whose list is then in $CLIENTS.
func (s *shell) storeData(hasTeams bool) {
	s.run("go build -o bin/myapp")
	program := s.serve()
	defer program.stop()
	registerAndChat(program.Site, program.process).Close()
	ada := signIn(program.Site)
	storeProduct(ada, "Sencha")
	if hasTeams {
		page := ada.Load("/teams")
		page.Form("main form").Fill("name", "Acme").Submit()
		s.env["CLIENTS"] = regexp.MustCompile(`/teams/[^/]+`).FindString(page.URL()) + "/clients"
		ada.Load(s.env["CLIENTS"]+"?new=1").Form("dialog form").Fill("name", "Teahouse").Press("Add client")
	}
}

// wantTodaysStarters checks that the files are those of a new application with teams, except for some, and that go.mod has its versions.
func (s *shell) wantTodaysStarters(except ...string) {
	today, err := starter.LoadSet(starterFiles())
	must(s.t, err)
	files := today.Main.Render(updatedModule)
	maps.Copy(files, today.Teams.Render(updatedModule))
	for name, want := range files {
		if !slices.Contains(except, name) && readFile(s.t, s.dir, name) != string(want) {
			s.t.Errorf("%s differs from that of a new application", name)
		}
	}
	for module, version := range today.Main.Requires {
		if !strings.Contains(readFile(s.t, s.dir, "go.mod"), module+" "+version) {
			s.t.Errorf("go.mod lacks %s %s", module, version)
		}
	}
}

// wantWorkingApplication checks the tests of an updated application and what storeData has stored, and that the update has nothing left to
// do. An ordinary run takes only the tests in some files, because those of the starter and the generator have run in a new application.
func (s *shell) wantWorkingApplication(testFiles string) {
	s.run("git diff --exit-code --diff-filter=a released -- migrations")
	s.run(commitAll + " && go tool lockstep update && go mod tidy && git diff --exit-code HEAD")
	if full {
		s.run("go test -skip 'DaysPass|TestExportIsImported' ./...") // the changelog has a step for the second
	} else {
		folders := "$(dirname " + testFiles + " | sort -u | sed 's,^,./,')"
		s.runWithoutSkips("go test -v -run '^(" + strings.Join(s.testsIn(testFiles), "|") + ")$' " + folders)
	}
	s.run("rm bin/myapp && go build -o bin/myapp")
	program := s.serve()
	defer program.stop()
	ada := signIn(program.Site)
	if rows := ada.Load("/products?q=sen").Find("tbody th"); len(rows) != 1 {
		s.t.Errorf("the search finds %d stored products, want 1", len(rows))
	}
	if clients := s.env["CLIENTS"]; clients != "" && ada.Load(clients).Text("tbody th") != "Teahouse" {
		s.t.Error("the team has lost its client")
	}
	storeProduct(ada, "Bancha")
}

// developer changes an application at random. Each edit has a unique word.
type developer struct {
	*shell
	random  *rand.Rand
	words   map[string]string // the file that has each
	deleted string            // the folder of an example
}

// comments has the formats of a comment, by the ending of a file.
var comments = map[string]string{".go": "/* %s */", ".templ": "/* %s */", ".css": "/* %s */", ".js": "// %s", ".md": "%s", "": "# %s"}

func (d *developer) edit() {
	example := []string{"chat", "notes"}[d.random.IntN(2)]
	d.deleted = "features/" + example
	files := strings.Fields(d.run("git ls-files ':!*_templ.go' ':!.lockstep' ':!" + d.deleted + "'"))
	d.removeFeature(example)
	if d.random.IntN(2) == 0 {
		d.run("mkdir styles && cp assets/app.css styles/starter.css && git rm -q --cached assets/app.css && echo /assets/app.css >>.gitignore")
		files[slices.Index(files, "assets/app.css")] = "styles/starter.css"
	}
	for _, name := range files {
		if comments[filepath.Ext(name)] != "" {
			for range d.random.IntN(3) {
				d.editFile(name)
			}
		}
	}
	// The developer's own code uses a function that the starter may have lost.
	functions := strings.Fields(d.run(`cd internal/site && sed -n 's/^func \([a-z][A-Za-z]*\)(.*/\1/p' config.go database.go migrate.go session.go`))
	d.run("printf 'package site\n\nvar _ = " + functions[d.random.IntN(len(functions))] + "\n' >internal/site/own.go")
	d.run("make generate && " + commitAll)
}

// editFile adds a comment, a field or a function at a random line.
func (d *developer) editFile(name string) {
	word := fmt.Sprintf("wordOfTheDeveloper%dx", len(d.words))
	d.words[word] = name
	lines := strings.SplitAfter(strings.ReplaceAll(readFile(d.t, d.dir, name), "\r", ""), "\n")
	at, ending := d.random.IntN(len(lines)), filepath.Ext(name)
	for ending == ".templ" && at < len(lines)-1 && !strings.HasPrefix(lines[at], "templ ") { // a tag cannot have a comment
		at++
	}
	// A raw string can be the text of an e-mail or a regular expression.
	for ending == ".go" && at < len(lines)-1 && strings.Count(strings.Join(lines[:at+1], ""), "`")%2 == 1 {
		at++
	}
	addition := fmt.Sprintf(comments[ending], word)
	switch {
	case lines[at] == "type config struct {\n" || lines[at] == "type App struct {\n":
		addition = word + " string"
	case ending == ".go" && lines[at] == "}\n":
		addition = "\nfunc " + word + "() {}"
	case strings.HasPrefix(lines[at], "//go:"):
		at++
	}
	content := []byte(strings.Join(slices.Insert(lines, at+1, addition+"\n"), ""))
	if ending == ".go" {
		var err error
		content, err = format.Source(content)
		must(d.t, err)
	}
	if ending != "" && d.random.IntN(5) == 0 {
		content = bytes.ReplaceAll(content, []byte("\n"), []byte("\r\n"))
	}
	must(d.t, os.WriteFile(filepath.Join(d.dir, name), content, 0o666))
}

// wantEdits checks that each edit is once in its file, and that the output names each conflict. The deleted example may not return.
func (d *developer) wantEdits(out string) {
	for word, name := range d.words {
		content := readFile(d.t, d.dir, name)
		if count := strings.Count(content, word); count != 1 {
			d.t.Errorf("%s has %s %d times", name, word, count)
		}
		if strings.Contains(content, "<<<<<<<") != strings.Contains(out, "CONFLICT  "+name) {
			d.t.Errorf("the output and the markers disagree about %s", name)
		}
	}
	d.run("test ! -e " + d.deleted)
}

var (
	conflictLine  = regexp.MustCompile(`(?m)^CONFLICT  (\S+)`)
	conflictPlace = regexp.MustCompile(`(?ms)^<<<<<<< .*?^=======\r?\n(.*?)^>>>>>>> [^\n]*\n`)
)

// finish changes only the files that the output or the compiler names. In a conflict, it takes the starter's side.
func (d *developer) finish(out string) {
	conflicts := conflictLine.FindAllStringSubmatch(out, -1)
	if len(conflicts) == 0 && !strings.Contains(out, "own.go:3:9: undefined") {
		d.t.Fatal("the command has failed, and does not say where a hand is needed")
	}
	for _, found := range conflicts {
		file := filepath.Join(d.dir, found[1])
		if resolved := conflictPlace.ReplaceAllString(readFile(d.t, file), "$1"); resolved == "" {
			must(d.t, os.Remove(file))
		} else {
			must(d.t, os.WriteFile(file, []byte(resolved), 0o666))
		}
	}
	d.run("go mod tidy && make generate && if go build -o bin/myapp 2>&1 | grep 'own.go:3:9: undefined'; then rm internal/site/own.go; fi")
}
