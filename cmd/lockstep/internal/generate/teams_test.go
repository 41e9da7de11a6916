package generate

import (
	"cmp"
	"maps"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

const firstOfATeam = "--team customers name:string"

func wantParts(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is not in:\n%s", part, text)
		}
	}
}

func TestOnlyTheFirstFeatureOfATeamAddsTeams(t *testing.T) {
	for line, lineEnd := range map[string]string{firstOfATeam + " user:references": "\n", "--team --actor customer": "\r\n"} {
		f := newFolder(t)
		for _, name := range []string{"main.go", "internal/site/app.go", "features/chat/chat.go"} {
			f.write(name, strings.ReplaceAll(f.files()[name], "\n", lineEnd))
		}
		before := f.files()
		wantParts(t, f.generate(line), "created  internal/site/team.go", "changed  features/chat/chat.go", "start page leads to a team",
			"All users share the example chat")

		list := strings.ReplaceAll("[]Feature{\n\t\tteamFeature(),\n\t\tmembershipFeature(),\n\t}", "\n", lineEnd)
		before["internal/site/app.go"] = strings.Replace(before["internal/site/app.go"], "[]Feature{}", list, 1)
		before["features/chat/chat.go"] = strings.Replace(before["features/chat/chat.go"], `Path = "/"`, `Path = "/chat"`, 1)
		delete(before, "main.go")
		after := f.files()
		for name, want := range before {
			if after[name] != want {
				t.Errorf("%s is:\n%s", name, after[name])
			}
		}
		for name := range after {
			if stem, isTemplate := strings.CutSuffix(name, ".templ"); isTemplate && after[stem+"_templ.go"] == "" {
				t.Errorf("%s has no code", name)
			}
		}
		second := f.generate("--team offers name:string")
		must(t, os.Remove(filepath.Join(f.path, starter.TeamsRecordFile)))
		if later := second + f.generate("--team bills name:string"); strings.Contains(later, "created  internal/site/team.go") {
			t.Errorf("the later commands print:\n%s", later)
		}
	}
}

func TestStartPageStaysWithAnotherFeatureThanTheChat(t *testing.T) {
	for code, want := range map[string]string{
		`func f() { r.Get("/", h) }`:                                          "features/home/home.go keeps the start page",
		`const homePath = "/"; func f() { r.Get(homePath, h) }`:               "features/home/home.go keeps the start page",
		`func f() { r.Route("/home", func(r chi.Router) { r.Get("/", h) }) }`: "start page leads to a team",
	} {
		f := newFolder(t)
		f.remove("features/chat")
		f.write("features/home/home.go", "package home\n"+code)
		if out := f.generate(firstOfATeam); !strings.Contains(out, want) || strings.Contains(out, "chat") {
			t.Errorf("with %s, the output is:\n%s", code, out)
		}
	}
}

func TestChatOfAnUpdatedApplicationMovesToo(t *testing.T) {
	f := newFolder(t)
	f.remove("features/chat")
	f.write("internal/site/chat.go", "package site\n\nconst chatPath = \"/\"\n\nfunc (a *app) chatRoutes() { r.Get(chatPath, h) }\n")
	wantParts(t, f.generate(firstOfATeam), "start page leads to a team")
	f.has("internal/site/chat.go", `const chatPath = "/chat"`)
	f.refuses("--actor chat", `GET "/chat", which internal/site/chat.go already has`)
}

func TestIdentifiersOfTeamsAreFreeInOtherPackages(t *testing.T) {
	f := newFolder(t)
	f.write("features/mine/mine.go", "package mine\nfunc IsMember() {}")
	f.generate("--team --actor team")
}

func TestCollisionWithTeamsIsNamedAndChangesNothing(t *testing.T) {
	for _, c := range []struct{ file, content, want string }{
		{"internal/site/team.go", "package site", "the file internal/site/team.go"},
		{"internal/site/mine.go", "package site\nfunc (*app) EnterTeam() {}", "the identifier App.EnterTeam, in internal/site/mine.go"},
		{"internal/sitetest/mine.go", "package sitetest\nfunc (Site) Join() {}", "the identifier Site.Join, in internal/sitetest/mine.go"},
		{"mine.go", `package main; func f() { r.Get("/teams/{id}/memberships", h) }`, `the route GET "/teams/{id}/memberships", in mine.go`},
		{"mine.go", `package main; func f() { r.Get("/chat", h) }`, "/chat, which mine.go already has"},
		{"mine.go", `package main; var Ask = actors.Job[int]("send_invitation")`, `the job "send_invitation", in mine.go`},
		{"migrations/003_mine.sql", "CREATE TABLE invitations (id text);", "the table invitations"},
		{"migrations/003_mine.sql", "CREATE VIEW teams AS SELECT 1;", "DROP VIEW IF EXISTS teams;"},
		{"mine.go", `package main; var Ask = actors.Job[int]("log_team_change")`, "stored under its name"},
		{"features/chat/chat.go.new", "left by an editor", "chat.go.new"},
	} {
		f := newFolder(t)
		f.write(c.file, c.content)
		f.refuses(firstOfATeam, c.want)
	}
	f := newFolder(t)
	f.refuses("--team customers name:strnig", "write name:string")
	f.refuses("--team memberships name:string", "the table memberships")
}

// migrate applies the migrations that are not in applied, in the order of their numbers, as the starter does.
func (f folder) migrate(applied map[string]bool) {
	driver, address := "sqlite", filepath.Join(f.path, "data", "app.db")
	if server := os.Getenv("DATABASE_URL"); server != "" {
		driver, address = "pgx", server
	}
	files := f.files()
	byVersion := func(a, b string) int { return cmp.Compare(versionOf(filepath.Base(a)), versionOf(filepath.Base(b))) }
	for _, name := range slices.SortedFunc(maps.Keys(files), byVersion) {
		if script := files[name]; filepath.Dir(name) == "migrations" && !applied[name] {
			if driver == "pgx" {
				script = postgresLine.ReplaceAllString(script, "$1")
			}
			f.t.Log(name)
			runScript(f.t, driver, address, script)
			applied[name] = true
		}
	}
}

func TestAdviceToRenameWhatTeamsNeedWorksForOldAndNewDatabases(t *testing.T) {
	const collation = `CREATE COLLATION reader FROM "C"`
	for name, newDatabase := range map[string]func(folder){
		"SQLite":     func(f folder) { must(t, os.RemoveAll(filepath.Join(f.path, "data"))); f.withSQLite("") },
		"PostgreSQL": func(f folder) { f.withPostgres(collation) },
	} {
		t.Run(name, func(t *testing.T) {
			t.Setenv("DATABASE_URL", "")
			f, applied := newFolder(t), map[string]bool{}
			f.generate("--shared teams name:string:unique")
			f.generate("--admin memberships user:references team:references")
			f.generate("--shared invitations email:email")
			newDatabase(f)
			f.migrate(applied)

			refusal := Run(f.path, os.DirFS(filepath.Dir(todaysStarter)), strings.Fields(firstOfATeam), os.Stdout).Error()
			wantParts(t, refusal, "the index memberships_by_user", "the index invitations_by_email", "INDEX own_teams_unique_name ON own_teams (")
			advice := regexp.MustCompile(`(?s)(migrations/\S+\.sql).*?\n\n(.*?)\n\n`).FindStringSubmatch(refusal)
			f.write(advice[1], advice[2])
			f.remove("features/teams", "features/memberships", "features/invitations") // stands for the new names in the code
			f.generate(firstOfATeam)
			f.generate("--shared badges own_membership:references") // its team_id does not make it a table of teams

			f.migrate(applied)
			newDatabase(f)
			f.migrate(map[string]bool{})
		})
	}
}

func TestMigrationsOfTeamsFollowADroppedTableOfTheirName(t *testing.T) {
	f := newFolder(t)
	f.write("migrations/21000101000000_mine.sql", "CREATE TABLE teams (id text); CREATE INDEX memberships_by_user ON teams (id); DROP TABLE teams;")
	got := regexp.MustCompile(`migrations/\S+`).FindAllString(f.generate(firstOfATeam), -1)
	want := strings.Fields(`migrations/21000101000001_teams.sql migrations/21000101000002_team_history.sql
		migrations/21000101000003_team_roles.sql migrations/21000101000004_undelivered_invitations.sql migrations/21000101000005_customers.sql`)
	if !slices.Equal(got, want) {
		t.Errorf("created %v, want %v", got, want)
	}
}

func TestTeamsAskForAnUpdateOfWhatLacksAName(t *testing.T) {
	f := newFolder(t)
	f.generate(firstOfATeam)
	f.replace("internal/resource/team.go", "var Members", "var other")
	f.refuses("--team offers seller:references:users", "team.go: Members\nThey were deleted or renamed")
	earlier, err := starter.Starter{Files: map[string][]byte{"internal/site/team.go": nil}}.Record()
	must(t, err)
	f.write(starter.TeamsRecordFile, string(earlier))
	f.refuses("--team offers seller:references:users", `earlier files of teams. Run "go tool lockstep update"`)
}
