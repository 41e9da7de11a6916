//go:build unix

package main

import (
	"cmp"
	"database/sql"
	"errors"
	"fmt"
	"maps"
	"math/rand/v2"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"syscall"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

// checkedResources have each type. The tests in _starter/generated use them.
var checkedResources = []string{
	"categories name:string",
	"products name:string price:money stock:int status:enum:draft,active 'notes:text?' 'released:date?' category:references",
	"--shared samples 'a:string?' 'b:int?' 'c:float?' 'd:money?' 'e:bool?' 'f:datetime?' 'g:enum:x,y?' 'h:references:samples?'",
	"time_windows submit:datetime done:bool hours:float", // forms ignore a button that is named submit
	"contacts email:email:unique 'site:url?' 'sku:string:unique?' 'level:enum:low,medium,high?' 'number:int:unique?'",
	"--shared fees amount:money:unique",
	"--shared passes fee:references:unique",
	"visits pass:references 'time_window:references?'",
	"--team clients name:string:unique 'email:email?'",
	"--team deals title:string 'client:references?' 'seller:references:users?'",
	"--team --actor scoreboard",
	"--team stages deal:references 'previous:references:stages?' 'fee:references?' done:bool 'owner:references:users?'",
	"--team --history tickets title:string:unique 'client:references?' 'assignee:references:users?' lines.deal:references lines.hours:int",
	"--team --history --under ticket photos caption:string ticket:references 'image:file:image?'",
	"--team prints photo:references 'helpers:tags:users?' lines.hours:float 'lines.rate:money?' 'cost:sum:lines.hours*rate'",
	"--team --under ticket reviews photo:references ticket:references 'note:string?'", // the ticket narrows the photo
	"--team --history callbacks ticket:references note:text parts.ticket:references parts.hours:int",
	"--history --under parent folders name:string 'parent:references:folders?' scan:file:image,100kB marks.done:bool 'marks.see:references:folders?'",
}

// checkedWorkflows are for the rows of an owner, of all users, of admins and of a team. The last is named like a package that its code imports.
var checkedWorkflows = []string{
	"--actor --for folders archiving",
	"--shared --page polls question:string 'closed:bool?' fee:references", "--actor --for polls closing closed=false",
	"--admin --page audits subject:string passed:bool", "--actor --for audits follow_up passed=false",
	"--actor --for imprints time status=sent",
}

// otherNames lets one application follow two guides that both have customers and invoices. The names keep their lengths and first letters,
// which the guide's code depends on.
var otherNames = strings.NewReplacer("customer", "composer", "Customer", "Composer", "invoice", "imprint", "Invoice", "Imprint")

// sameForAllFields matches the generated tests of resources that products and deals stand for.
var sameForAllFields = regexp.MustCompile(`^TestOnlyUsersCanUseRows$|^TestRoleWithoutARightIsRefused$`)

// generatedApplication follows the guides to teams and to related records, and has fixed and random resources. Its tests include those
// of _starter/generated and _starter/checks.
var generatedApplication = &application{make: func(t *testing.T) *shell {
	s := newApplication.copy(t)
	s.followPage(readFile(t, "../../docs/guide/teams.md"))
	guideTest := readFile(t, "../../internal/repotest/testdata/manual/guide-teams_test.go.txt")
	must(t, manualtest.Files{"guide_test.go": guideTest}.Write(s.dir))
	s.run("rm features/customers/*_test.go features/invoices/*_test.go") // clients and deals have the same tests
	s.followPage(otherNames.Replace(readFile(t, "../../docs/guide/related-records.md")))
	s.run("rm features/composers/*_test.go features/services/*_test.go && make generate") // related_test.go covers these
	seed := seedtest.Seed(t)
	s.env["LOCKSTEP_TEST_SEED"] = fmt.Sprint(seed)
	random := rand.New(rand.NewPCG(seed, 0))
	drawn := slices.Concat(randomResources(random), randomActors(random))
	t.Log(strings.Join(drawn, "\n"))
	s.generate(slices.Concat(checkedResources, checkedWorkflows, []string{"--actor main", "--actor --shared blood_test", "--actor --admin series"}, drawn)...)
	s.adoptExistingTables()
	s.addUserField()
	s.addRoles()
	s.numberMigrations()
	s.addChecks()
	must(t, os.CopyFS(s.dir, os.DirFS("_starter/generated")))
	return s
}}

func TestGeneratedCodePassesItsTests(t *testing.T) {
	t.Parallel()
	s := generatedApplication.copy(t)
	// The tests of the starter itself run in TestNewFromACheckoutPassesItsTests. Only that of main.go depends on the generated features.
	s.run("rm features/chat/*_test.go features/notes/*_test.go")
	starterTests := s.testsIn(`"$CHECKOUT"/cmd/lockstep/_starter/myapp/internal/site/*_test.go "$CHECKOUT"/cmd/lockstep/_starter/checks/*`)
	ownTests := s.testsIn(`$(find "$CHECKOUT"/cmd/lockstep/_starter/generated -name '*_test.go')`)
	// All resources have their tests from one template, so only two of them run these on both databases, unless the test is a full one.
	// The tests of the others take turns, or are left out if no field matters to them.
	var chosen [2]map[string][]string // by database and folder
	chosen[0], chosen[1] = map[string][]string{}, map[string][]string{}
	turn := 0
	for _, folder := range s.buildTests(". ./features/... ./internal/resource ./internal/site ./internal/sitetest") {
		isOnBoth := full || !strings.HasPrefix(folder, "./features/") || folder == "./features/products" || folder == "./features/deals"
		for _, name := range s.testsIn(folder + "/*_test.go") {
			var databases []int
			switch {
			case folder == "./internal/site" && slices.Contains(starterTests, name):
			case strings.HasSuffix(name, "OnlyOnSQLite"):
				databases = []int{0}
			case strings.HasSuffix(name, "OnlyOnPostgreSQL"):
				databases = []int{1}
			case isOnBoth || slices.Contains(ownTests, name):
				databases = []int{0, 1}
			case !sameForAllFields.MatchString(name):
				turn++
				databases = []int{turn % 2}
			}
			for _, i := range databases {
				chosen[i][folder] = append(chosen[i][folder], name)
			}
		}
	}
	t.Run("SQLite", func(t *testing.T) {
		t.Parallel()
		s.in(t, s.dir).runTests(chosen[0])
	})
	t.Run("PostgreSQL", func(t *testing.T) {
		t.Parallel()
		s := s.in(t, s.dir)
		s.env["TEST_DATABASE_URL"] = emptyPostgres(t)
		s.runTests(chosen[1])
	})
}

// This test is what lints the starter and the files of recipes. A full run repeats it with other random resources.
func TestGeneratedCodePassesTheLinter(t *testing.T) {
	if !full && os.Getenv("LOCKSTEP_TEST_LINT") != "1" {
		t.Skip("runs in make lint")
	}
	t.Parallel()
	s := generatedApplication.copy(t)
	recipe, _, _ := strings.Cut(readFile(t, secondFactorPage), "### With OpenID Connect")
	s.run(getCommand.FindString(recipe) + " && " + copyCommand.FindString(recipe))
	s.followPage(recipe)
	s.run("make generate && git init -q && git add . && go tool templ fmt . && git checkout -q features/notes internal/ui") // the generator writes neither
	s.run("make generate && gofmt -w . && git diff --exit-code")

	s.moveToFixedFolder()
	linter := cmp.Or(os.Getenv("GOLANGCI_LINT"), `$(go -C "$CHECKOUT/.ci/golangci" tool -n golangci-lint)`)
	s.run(`go vet ./... && "` + linter + `" run --config "$CHECKOUT/.ci/golangci/config.yml" ./...`)
	if fixes := s.run("go fix -diff ./...; true"); fixes != "" {
		t.Errorf("go fix would change this:\n%s", fixes)
	}
}

// moveToFixedFolder moves the application to a folder that is the same in each run, and that other runs wait for until the test ends.
// The linter's cache has the paths of an earlier run, and the linter reads their files to find the generated ones and the exceptions.
func (s *shell) moveToFixedFolder() {
	cache, err := os.UserCacheDir()
	must(s.t, err)
	folder := filepath.Join(cache, "lockstep", "linted")
	must(s.t, os.MkdirAll(filepath.Dir(folder), 0o777))
	lock, err := os.Create(folder + ".lock")
	must(s.t, err)
	s.t.Cleanup(func() { must(s.t, errors.Join(os.RemoveAll(folder), lock.Close())) })
	must(s.t, syscall.Flock(int(lock.Fd()), syscall.LOCK_EX))
	must(s.t, errors.Join(os.RemoveAll(folder), os.CopyFS(folder, os.DirFS(s.dir))))
	s.dir = folder
}

// adoptExistingTables gives screens to the tables of testdata/existing.sql. _starter/generated/existing_tables_test.go uses them.
func (s *shell) adoptExistingTables() {
	file := filepath.Join(s.t.TempDir(), "existing.db")
	db, err := sql.Open("sqlite", file)
	must(s.t, err)
	_, err = db.Exec(readFile(s.t, "testdata/existing.sql"))
	must(s.t, errors.Join(err, db.Close()))
	for _, line := range []string{
		"--shared --page --table 'Sales Region' regions",
		"--shared --table Order orders --under region",
		"--admin --table Clerk clerks",
	} {
		s.run("DATABASE_URL=" + quoteForShell(file) + " go tool lockstep generate " + line)
	}
}

// testsIn returns the names of the tests in the files that a pattern of the shell matches.
func (s *shell) testsIn(files string) []string {
	return strings.Fields(s.run(`sed -n 's/^func \(Test[A-Za-z0-9_]*\).*/\1/p' ` + files))
}

// runTests runs the tests with some names in each folder. buildTests has linked them.
func (s *shell) runTests(byFolder map[string][]string) {
	for _, folder := range slices.Sorted(maps.Keys(byFolder)) {
		s.t.Run(folder, func(t *testing.T) {
			s.in(t, s.dir).runWithoutSkips(testsOf(folder) + " -test.v -test.run '^(" + strings.Join(byFolder[folder], "|") + ")$'")
		})
	}
}

// randomActors returns the arguments of several commands. Go or the application has another use for each of their names as a package.
func randomActors(random *rand.Rand) (lines []string) {
	names := strings.Fields("site url select import internal vendor testdata embed bool ui sitetest myapp")
	for i, n := range random.Perm(len(names)) {
		if i == 0 || full {
			lines = append(lines, "--actor "+[]string{"", "--admin", "--team", "--shared"}[i%4]+" "+names[n])
		}
	}
	return lines
}

// randomResources returns the arguments of several commands. Their names are keywords of Go, names that the generated code uses itself,
// names that main.go and the tests use, irregular plurals, and the longest possible. A full run has all of them in one application.
func randomResources(random *rand.Rand) []string {
	plurals := strings.Fields(`people types rows tables funcs api_keys pages errors contexts statuses filters records assets
		maps ranges children queries keys responsibilities_of_editors files features strings views lists`)
	names := strings.Fields(`name title type func row list state url link query key value date text count position line_2 go ids rows
		time action method submit elements length the_longest_name_of_a_field`)
	types := strings.Fields("string text email url int float money bool date datetime enum:new,on_hold,done enum:1,Größe references file tags")
	count := 3
	if full {
		count = len(plurals)
	}
	public := []string{"samples"}                                                              // the tables to refer to
	private := map[string][]string{"": {"notes", "products"}, "--team": {"clients", "stages"}} // by the flag that may refer to them
	var lines []string
	for i, p := range random.Perm(len(plurals))[:count] {
		flag := []string{"", "--admin", "--team", "--shared"}[i%4]
		tags := "samples"
		if flag == "--admin" || flag == "--team" { // no other resource can refer to users
			tags = "users"
		}
		targets := slices.Concat([]string{tags}, private[flag], public)
		line, hasLabel := flag+" "+plurals[p], false
		if random.IntN(2) == 1 {
			line += []string{" --page", " --history"}[random.IntN(2)]
		}
		for j, n := range random.Perm(len(names))[:1+random.IntN(8)] {
			name, typ := names[n], types[random.IntN(len(types))]
			if j == 0 && (typ == "file" || typ == "tags") { // a row needs a title
				typ = "string"
			}
			isColumn := typ != "file" && typ != "tags"
			isOfLine := j > 0 && isColumn && name != "position" && len(plurals[p]) < 20 && random.IntN(3) == 0
			if isOfLine {
				name = "parts." + name
			}
			hasLabel = hasLabel || typ != "bool" && isColumn && !isOfLine
			switch typ {
			case "references":
				typ += ":" + targets[random.IntN(len(targets))]
			case "tags":
				typ += ":" + tags
			}
			if !strings.HasPrefix(typ, "enum") && typ != "bool" && typ != "text" && isColumn && !isOfLine && random.IntN(4) == 0 {
				typ += ":unique"
			}
			line += fmt.Sprintf(" '%s:%s%s'", name, typ, []string{"", "?"}[random.IntN(2)])
		}
		lines = append(lines, line)
		if hasLabel && private[flag] != nil {
			private[flag] = append(private[flag], plurals[p])
		} else if hasLabel {
			public = append(public, plurals[p])
		}
	}
	return lines
}
