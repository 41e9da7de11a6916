//go:build unix

package main

import (
	"bytes"
	"database/sql"
	"errors"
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
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
	"github.com/lockstep-go/lockstep/internal/testing/releasetest"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

const (
	commitAll = "git add . && git -c user.name=Test -c user.email=test@example.com -c commit.gpgSign=false -c maintenance.auto=false commit -q -m Test"

	updatedModule = "example.org/team/Tea_Shop/v2"
	editsFile     = ".lockstep/engine-edits.diff"
)

// release is a starter that "lockstep update" can begin with.
type release struct {
	commit string
	application
}

var (
	release05 = &release{commit: releasetest.Release05, application: application{make: makeApplicationOf05}}
	// release06 has resources of both releases. Its starter and its record are those that 0.6 gives a new application.
	release06 = &release{commit: releasetest.Release06, application: application{make: makeApplicationOfBothAges}}

	featuresOf05 = []string{sharedProducts, "orders title:string total:money state:enum:open,paid 'due:date?' product:references", "--actor auction"}
	featuresOf06 = []string{
		"--team --page clients name:string 'seller:references:users?' 'product:references?'",
		"--team --under client deals title:string client:references 'scan:file?' done:bool lines.price:money 'lines.product:references?'",
		"--page --under parent folders name:string 'parent:references:folders?' 'order:references?'",
		"--shared --page --table 'Sales Region' regions",
		"--shared --table Order purchases --under region",
	}
)

// resourceFiles matches the files of the features above.
const resourceFiles = "^(products|orders|auction|clients|deals|folders|regions|purchases|own_code)"

// ownChanges are edits that both releases allow. Clerks work for a company, and a feature has a field that the starter lacks.
const ownChanges = "```diff" + `
+++ session.go
 	SessionExpires time.Time
+	Company        string
@@
 func withUser(ctx context.Context, user User) context.Context {
+	if strings.HasPrefix(user.Name, "clerk") {
+		user.Company = "acme"
+	}
+++ feature.go
 	menu   menuItem
+	robots []byte
@@
-	return userOf(ctx).ID
+	if company := userOf(ctx).Company; company != "" {
+		return company
+	}
+	return userOf(ctx).ID
+++ layout.templ
 			</main>
+			<footer>{ userOf(ctx).Company }</footer>
+++ app.go
 		noteFeature(),
+		{robots: robots},
@@
 	users.Get("/", live.Page(web.Show(startPage))) // a feature with this path replaces it
+	a.serveRobots(root)
` + "```\n\n`robots.go` has:\n\n```go" + `
package main

import (
	_ "embed"
	"net/http"

	"github.com/go-chi/chi/v5"
)

//go:embed texts/robots.txt
var robots []byte

func (a *app) serveRobots(r chi.Router) {
	for _, f := range a.features {
		if f.robots != nil {
			r.Get("/robots.txt", func(w http.ResponseWriter, _ *http.Request) { _, _ = w.Write(f.robots) })
		}
	}
}
` + "```\n"

// ownRole adds a role to the teams of 0.6. Its migration has a later number than any of the starter.
const ownRole = "```diff" + `
+++ team.go
 	teamRoleOwner  = "owner"
+	teamRoleClerk  = "clerk"
@@
-	teamRoles = []string{teamRoleMember, teamRoleOwner}
+	teamRoles = []string{teamRoleMember, teamRoleOwner, teamRoleClerk}
` + "```\n"

const ownRoleMigration = `-- +goose Up
CREATE TABLE new_memberships (
	team_id text NOT NULL REFERENCES teams ON DELETE CASCADE,
	user_id text NOT NULL REFERENCES users ON DELETE CASCADE,
	created bigint NOT NULL,
	role    text NOT NULL,
	desk    integer NOT NULL DEFAULT 7,
	PRIMARY KEY (team_id, user_id),
	CONSTRAINT known_role CHECK (role IN ('owner', 'member', 'clerk'))
);
INSERT INTO new_memberships (team_id, user_id, created, role) SELECT * FROM memberships;
DROP TABLE memberships;
ALTER TABLE new_memberships RENAME TO memberships;
CREATE INDEX memberships_by_user ON memberships (user_id);
`

func TestUpdateBringsApplicationsOfReleasesToTodaysStarter(t *testing.T) {
	t.Parallel()
	t.Run("0.5", release05.update)
	t.Run("0.5 and 0.6", release06.update)
}

// update covers each change of the starter. An application must end as a new one, apart from ownChanges, and need no hand. With random edits,
// it must keep all of them, and pass its tests once a developer has done what the command says.
func (r *release) update(t *testing.T) {
	t.Parallel()
	s := r.copy(t)
	if full {
		s.run("go test -skip DaysPass")
	}
	old := s.serve()
	registerAndChat(old.Site, old.process).Close()
	storeProduct(signIn(old.Site), "Sencha")
	old.stop()
	s.run("cp -R data bin/released-data")

	must(t, manualtest.Follow(s.dir, ownChanges))
	var editedTeams []string
	if r.commit != releasetest.Release05 {
		must(t, manualtest.Follow(s.dir, ownRole))
		must(t, manualtest.Files{"migrations/20900101000000_clerks.sql": ownRoleMigration}.Write(s.dir))
		editedTeams = []string{"internal/site/team.go", "migrations/20270105020100_team_history.sql", "migrations/20270105020200_team_roles.sql"}
	}
	s.run("mkdir texts && echo 'Disallow: /' >texts/robots.txt && gofmt -w *.go && go tool templ generate -f layout.templ && " + commitAll)
	if r.commit == releasetest.Release05 {
		s.run("go tool lockstep update && ! ls internal/site/*alias* && ! ls internal/table/*alias*")
	} else {
		s.updateEditedEngine()
	}
	s.wantTodaysStarter("main.go", "internal/site/app.go", "internal/site/feature.go", "internal/site/session.go", "internal/site/layout.templ")
	s.generate("reviews text:text product:references", "--team customers name:string product:references")
	s.run("ls migrations/2?????????????_reviews.sql")
	s.run(`cp "$CHECKOUT"/cmd/lockstep/testdata/company_test.go.txt features/reviews/company_test.go`)
	s.wantTodaysTeams(editedTeams...)
	s.wantResourcesUntouched()
	s.moveProductsIntoFolder()
	inSite := "chat notes orders auction"
	if r.commit == releasetest.Release05 {
		s.addImportToOrders()
		inSite += " orders_import"
	} else {
		s.run(`cp "$CHECKOUT"/cmd/lockstep/testdata/aliases_test.go.txt internal/site/aliases_test.go`)
		s.run(`cp "$CHECKOUT"/cmd/lockstep/testdata/roles_after_06_test.go.txt internal/site/roles_test.go`)
		s.generate("--team --under client calls subject:string client:references")
		inSite += " clients deals folders regions purchases own_code_of_06 aliases roles team"
	}
	testFiles := "*_test.go features/*/*_test.go"
	for name := range strings.FieldsSeq(inSite) {
		testFiles += " internal/site/" + name + "_test.go"
	}
	s.wantWorkingApplication(testFiles)

	// Edits meet the most changes in the oldest starter. A given seed may repeat a failure of a full run with any release.
	if r.commit != releasetest.Release05 && !full && os.Getenv("LOCKSTEP_TEST_SEED") == "" {
		return
	}
	seed := seedtest.Seed(t)
	for round := range seedtest.Rounds(t, 1, 1) {
		t.Run(fmt.Sprint("seed ", seed+round), func(t *testing.T) {
			s.t = t
			s.run("git reset -q --hard released && git clean -qfd && rm -r data && cp -R bin/released-data data")
			d := developer{shell: s, random: rand.New(rand.NewPCG(seed+round, 0)), words: map[string]string{}}
			d.edit()
			out, err := s.command("go tool lockstep update").CombinedOutput()
			t.Logf("%s", out)
			d.wantEdits(string(out))
			if err != nil {
				d.finish(string(out))
			}
			s.wantResourcesUntouched()
			s.wantWorkingApplication("internal/site/app_test.go")
		})
	}
}

func TestUpdateRefusesAnotherStarterThanThatOfGoMod(t *testing.T) {
	release := releasetest.Tree(t, releasetest.Release05)
	t.Chdir(release)
	if err := run(t.Context(), []string{"update", "--dry-run"}, t.Output(), t.Output()); err == nil || !strings.Contains(err.Error(), "another starter") {
		t.Errorf("the error is %v", err)
	}
}

func makeApplicationOf05(t *testing.T) *shell {
	s := beginApplicationOf05(t)
	s.finishRelease()
	return s
}

func makeApplicationOfBothAges(t *testing.T) *shell {
	s := beginApplicationOf05(t)
	s.useRelease(releasetest.Release06)
	s.run("go mod edit -replace=" + lockstepModule + `="$RELEASE" && go mod tidy && git init -q && ` + commitAll)
	s.run(`GOFLAGS="$GOFLAGS -n" "$COMMAND" update && mkdir data`) // with -n, the update compiles nothing

	db, err := sql.Open("sqlite", filepath.Join(s.dir, "data/app.db"))
	must(t, err)
	_, err = db.Exec(readFile(t, "testdata/existing.sql"))
	must(t, errors.Join(err, db.Close()))
	s.generateWithRelease(featuresOf06)
	s.run(`cp "$CHECKOUT"/cmd/lockstep/testdata/own_code_of_06_test.go.txt own_code_of_06_test.go`)
	s.finishRelease()
	return s
}

// beginApplicationOf05 lets that release's own command make an application with featuresOf05.
func beginApplicationOf05(t *testing.T) *shell {
	newApplication.copy(t) // compiles the dependencies
	s := newShell(t)
	s.useRelease(releasetest.Release05)
	s.run(`folder=$PWD && cd "$RELEASE" && "$COMMAND" new ` + updatedModule + ` "$folder"`)
	s.generateWithRelease(featuresOf05)
	return s
}

func (s *shell) useRelease(commit string) {
	s.env["RELEASE"], s.env["COMMAND"] = releasetest.Tree(s.t, commit), releasetest.Build(s.t, commit, "./cmd/lockstep", nil)
}

func (s *shell) generateWithRelease(features []string) {
	for _, line := range features {
		s.run(`cp chat.go kept && "$COMMAND" generate ` + line + " && mv kept chat.go") // with teams too, the chat stays the start page
	}
}

// finishRelease gives go.mod this Lockstep, as "go get" would, builds bin/myapp, and commits the application with the tag "released".
func (s *shell) finishRelease() {
	if !full { // with another C runtime, SQLite takes minutes to compile
		s.run(`go mod edit "$(go -C "$CHECKOUT" list -m -f '-replace={{.Path}}={{.Path}}@{{.Version}}' modernc.org/libc)"`)
	}
	s.run("go mod edit -replace=" + lockstepModule + `="$CHECKOUT" && go mod tidy && go build -o bin/myapp`)
	s.run("git init -q && " + commitAll + " && git tag released")
}

// updateEditedEngine translates texts of the engine, in files that go and in one that stays, and then updates the application.
func (s *shell) updateEditedEngine() {
	const gone = "csvimport.templ csvimport_texts.go internal/csvfile/file.go internal/table/referrers.go"
	s.run(`for f in ` + gone + ` internal/table/write.go; do echo '// Übersetzt' >>$f; done && ` + commitAll)
	out, err := s.command("go tool lockstep update").CombinedOutput()
	const onlyError = "but your edits of the engine are not carried over: read " + editsFile + "\n\n"
	const listed = "  internal/csvfile/file.go\n  internal/site/csvimport.templ\n  internal/site/csvimport_texts.go\n  internal/table/referrers.go\n\n"
	for _, want := range []string{listed, "  internal/table/write.go\n\n", onlyError} {
		if err == nil || !strings.Contains(string(out), want) {
			s.t.Fatalf("the update ends with %v, and its output lacks %q:\n%s", err, want, out)
		}
	}
	s.run(`test $(grep -c '^+// Übersetzt' ` + editsFile + `) = 4 && grep Übersetzt internal/table/write.go`)
	s.run("test ! -e internal/csvfile && test ! -e internal/csvimport")
}

// copy is application.copy, but skips the test if the history lacks the release.
func (r *release) copy(t *testing.T) *shell {
	releasetest.Tree(t, r.commit)
	return r.application.copy(t)
}

// wantTodaysStarter checks that the files are those of a new application, except for some, and for the examples.
func (s *shell) wantTodaysStarter(except ...string) {
	today, err := starter.LoadSet(starterFiles())
	must(s.t, err)
	for name, want := range today.Main.Render(updatedModule) {
		if !strings.HasPrefix(name, "features/") && !slices.Contains(except, name) && readFile(s.t, s.dir, name) != string(want) {
			s.t.Errorf("%s differs from that of a new application", name)
		}
	}
}

// wantTodaysTeams checks that the files of teams are those that a new application would get, except for some.
func (s *shell) wantTodaysTeams(except ...string) {
	today, err := starter.LoadSet(starterFiles())
	must(s.t, err)
	for name, want := range today.Teams.Render(updatedModule) {
		if !slices.Contains(except, name) && readFile(s.t, s.dir, name) != string(want) {
			s.t.Errorf("%s differs from that of a new application", name)
		}
	}
}

// wantResourcesUntouched checks that the update has changed no migration, and only the package clause of generated code.
func (s *shell) wantResourcesUntouched() {
	s.run("git diff --exit-code --diff-filter=a released -- migrations testdata")
	s.run("for name in $(git ls-tree --name-only released | grep -E '" + resourceFiles + "' | grep -v _templ.go); do " +
		"git show released:$name | sed 's/^package main/package site/' | cmp - internal/site/$name || exit 1; done")
}

// moveProductsIntoFolder follows "Move a resource into a folder" in docs/reference/update.md.
func (s *shell) moveProductsIntoFolder() {
	s.run("cd internal/site && rm products* && grep -v productFeature app.go >rest && mv rest app.go")
	s.generate(sharedProducts)
}

// addImportToOrders follows the reference, and adds a test of the result.
func (s *shell) addImportToOrders() {
	s.followPage(readFile(s.t, "../../docs/reference/import.md"))
	s.run(`cp "$CHECKOUT"/cmd/lockstep/testdata/orders_import_test.go.txt internal/site/orders_import_test.go && make generate`)
}

// wantWorkingApplication checks the tests and the data of an updated application, and that the update has nothing left to do.
// An ordinary run takes only the tests in some files, because those of the starter have run in a new application.
func (s *shell) wantWorkingApplication(testFiles string) {
	s.run(commitAll + " && go tool lockstep update && go mod tidy && git diff --exit-code HEAD")
	if full {
		s.run("go test -skip DaysPass ./...")
	} else {
		s.runWithoutSkips("go test -vet=off -v -run '^(" + strings.Join(s.testsIn(testFiles), "|") + ")$' ./...")
	}
	s.run("go build -o bin/myapp")
	program := s.serve()
	ada := signIn(program.Site)
	if rows := ada.Load("/products?q=sen").Find("tbody th"); len(rows) != 1 {
		s.t.Errorf("the search finds %d stored products, want 1", len(rows))
	}
	storeProduct(ada, "Bancha")
	program.stop()
}

// developer changes an application at random. Each edit has a unique word.
type developer struct {
	*shell
	random  *rand.Rand
	words   map[string]string // the file that has each
	deleted []string
}

// comments has the formats of a comment, by the ending of a file.
var comments = map[string]string{".go": "/* %s */", ".templ": "/* %s */", ".css": "/* %s */", ".js": "// %s", ".md": "%s", "": "# %s"}

func (d *developer) edit() {
	released, err := starter.Of(os.DirFS(d.dir))
	must(d.t, err)
	files := slices.Sorted(maps.Keys(released.Files))

	example := []string{"chat", "note"}[d.random.IntN(2)]
	d.deleted = slices.DeleteFunc(slices.Clone(files), func(name string) bool { return !strings.HasPrefix(name, example) })
	d.run("rm " + example + "* && grep -v " + example + "Feature app.go >rest && mv rest app.go")
	if d.random.IntN(2) == 0 {
		d.run("mkdir styles && cp assets/app.css styles/starter.css && git rm -q --cached assets/app.css && echo /assets/app.css >>.gitignore")
		files[slices.Index(files, "assets/app.css")] = "styles/starter.css"
	}
	for _, name := range files {
		if comments[filepath.Ext(name)] != "" && !slices.Contains(d.deleted, name) {
			for range d.random.IntN(3) {
				d.editFile(name)
			}
		}
	}
	// The developer's own code uses a function that the starter may have lost.
	functions := strings.Fields(d.run(`sed -n 's/^func \([a-z][A-Za-z]*\)(.*/\1/p' config.go database.go migrate.go session.go`))
	d.run("printf 'package main\n\nvar _ = " + functions[d.random.IntN(len(functions))] + "\n' >own.go")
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
	case lines[at] == "type config struct {\n" || lines[at] == "type app struct {\n":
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

// wantEdits checks that each edit is once in its file or among the saved edits of the engine, and
// that the output names each conflict. No deleted file may return.
func (d *developer) wantEdits(out string) {
	for word, name := range d.words {
		if isInMainPackage := !strings.Contains(name, "/") && (filepath.Ext(name) == ".go" || templcode.IsTemplate(name)); isInMainPackage {
			name = filepath.Join(starter.SiteFolder, name)
		}
		var content string
		if strings.Contains(out, " "+name+" (without your edits") {
			content = d.run("grep '^+' " + editsFile)
		} else {
			content = readFile(d.t, d.dir, name)
		}
		if count := strings.Count(content, word); count != 1 {
			d.t.Errorf("%s has %s %d times", name, word, count)
		}
		if strings.Contains(content, "<<<<<<<") != strings.Contains(out, "CONFLICT  "+name) {
			d.t.Errorf("the output and the markers disagree about %s", name)
		}
	}
	for _, name := range d.deleted {
		if found := d.run("find . -name " + name); found != "" {
			d.t.Errorf("%s has returned", found)
		}
	}
}

var (
	conflictLine  = regexp.MustCompile(`(?m)^CONFLICT  (\S+)`)
	conflictPlace = regexp.MustCompile(`(?ms)^<<<<<<< .*?^=======\r?\n(.*?)^>>>>>>> [^\n]*\n`)
)

// finish changes only the files that the output or the compiler names. In a conflict, it takes the starter's side.
func (d *developer) finish(out string) {
	conflicts := conflictLine.FindAllStringSubmatch(out, -1)
	if len(conflicts) == 0 && !strings.Contains(out, "own.go:3:9: undefined") && !strings.Contains(out, "NOT CARRIED OVER") {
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
