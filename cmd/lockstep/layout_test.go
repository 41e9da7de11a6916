//go:build unix

package main

import (
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

// removeFeature deletes the folder of a feature, and its lines in main.go.
func (s *shell) removeFeature(name string) {
	s.t.Helper()
	s.run("rm -r features/" + name + " && grep -v -e '/features/" + name + `"' -e '` + name + `\.Feature,' main.go >rest && mv rest main.go`)
}

// wantFailure runs a script that must fail, and print some texts.
func (s *shell) wantFailure(script string, texts ...string) {
	s.t.Helper()
	out, err := s.command(script).CombinedOutput()
	for _, text := range texts {
		if err == nil || !strings.Contains(string(out), text) {
			s.t.Errorf("%s ends with %v, want a failure with %q:\n%s", script, err, text, out)
		}
	}
}

// applicationWithoutExamples has teams, and seats on the pages of rooms.
var applicationWithoutExamples = &application{make: func(t *testing.T) *shell {
	s := newApplication.copy(t)
	s.removeFeature("chat")
	s.removeFeature("notes")
	s.generate("--page rooms name:string", "--under room seats name:string room:references",
		"--team members name:string scope:enum:a,b url:bool ref:bool") // the three filters are named like members of table.ListState
	s.numberMigrations()
	s.run("go list -export ./...")
	return s
}}

// The tests of package site cannot notice a missing feature, because they import none.
func TestEachExampleIsRemovedWithItsFolderAndItsLines(t *testing.T) {
	seedtest.Slow(t)
	t.Parallel()
	for _, names := range [][]string{{"chat"}, {"notes"}, {"chat", "notes"}} {
		s := newApplication.copy(t)
		for _, name := range names {
			s.removeFeature(name)
		}
		s.runWithoutSkips("go test -v . ./features/...")
	}
}

func TestStarterWithTeamsPassesItsTestsWithoutItsExamples(t *testing.T) {
	seedtest.Slow(t)
	t.Parallel()
	applicationWithoutExamples.copy(t).run("go test -skip DaysPass . ./features/... ./internal/site")
}

func TestNoPackageButMainImportsAFeature(t *testing.T) {
	t.Parallel()
	const format = `{{$p := .ImportPath}}{{range .Imports}}{{$p}} {{.}},{{end}}{{range .TestImports}}{{$p}} {{.}},{{end}}` +
		`{{range .XTestImports}}{{$p}} {{.}},{{end}}`
	imports := builtApplication.copy(t).run("go list -f '" + format + "' ./features/... ./internal/...")
	own := 0
	for pair := range strings.SplitSeq(imports, ",") {
		importer, imported, _ := strings.Cut(strings.TrimSpace(pair), " ")
		if imported != "" && imported == importer { // a feature's test
			own++
		} else if strings.HasPrefix(imported, "example.com/myapp/features/") {
			t.Errorf("%s imports %s", importer, imported)
		}
	}
	if own == 0 {
		t.Errorf("no test imports its own feature:\n%s", imports)
	}
}

func TestTabWithoutThePageOfItsParentEndsTheStart(t *testing.T) {
	t.Parallel()
	s := applicationWithoutExamples.copy(t)
	s.removeFeature("rooms")
	s.env["BASE_URL"] = "http://127.0.0.1"
	s.env["ADDR"] = "127.0.0.1:-1" // a program that gets as far as listening fails too
	s.wantFailure("go run .", `a feature has a tab under "rooms"`, "add the feature that has the page")
}

// slips reads the rows of all teams, and keeps sending them to a member who was removed.
const slips = `package members

import (
	"context"
	"database/sql"

	"github.com/lockstep-go/lockstep/livequery"

	"example.com/myapp/internal/site"
)

func init() {
	Feature.Rules = append(Feature.Rules, livequery.New("member_count", count, "members").Readers(site.IsMember))
}

func count(ctx context.Context, tx *sql.Tx, _ site.TeamID) (n int, err error) {
	err = tx.QueryRowContext(ctx, "SELECT count(*) FROM members").Scan(&n)
	return n, err
}
`

func TestRemindersOfTeamsFindSlipsInTheFolderOfAFeature(t *testing.T) {
	t.Parallel()
	s := applicationWithoutExamples.copy(t)
	must(t, manualtest.Files{"features/members/slips.go": slips}.Write(s.dir))
	s.wantFailure("go test -run Team .",
		`features/members/slips.go:17:32: add "team_id = $1" to this statement`, "the live query member_count reads members")
}
