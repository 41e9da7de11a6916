package generate

import (
	"strings"
	"testing"
)

// has checks that a file contains some texts.
func (f folder) has(name string, texts ...string) {
	f.t.Helper()
	content := f.files()[name]
	for _, text := range texts {
		if !strings.Contains(content, text) {
			f.t.Errorf("%s lacks %s:\n%s", name, text, content)
		}
	}
}

func TestMistakeWithTeamsIsNamedAndChangesNothing(t *testing.T) {
	f := newFolder(t)
	f.refuses("--team invitation --singular card name:string", "would be at /teams/{team}/invitation")
	f.generate("--team clients name:string")
	for line, want := range map[string]string{
		"--teams":                            "generate --team customers",
		"--teams deals name:string":          "no flag --teams",
		"--team":                             "--team needs the name",
		"--team deals":                       "generate --team deals name:string",
		"--team --shared deals name:string":  "without --shared and --admin",
		"--team --admin --actor board":       "without --shared and --admin",
		"--team deals note:references":       "generate notes with --team or --shared",
		"deals client:references":            "generate deals with --team",
		"--shared deals client:references":   "generate deals with --team",
		"--admin deals client:references":    "generate deals with --team",
		"--shared deals team:references":     "use --team in place of the field",
		"--shared deals team_id:string":      "use --team in place of the field",
		"deals firm:references:teams":        "no field can refer to teams",
		"--team deals firm:references:teams": "no field can refer to teams",
		"--team deals membership:references": "member:references:users",
		"deals invitation:references":        "no field can refer to invitations",
		"--team deals team:enum:a,b":         "such as deal_team",
		"--team deals team:references":       "leave the field out",
		"--team deals TeamID:int":            "leave the field out",
		"--team --actor memberships":         "would be at /teams/{team}/memberships",
		"--team --actor clients":             "would be at /teams/{team}/clients",
	} {
		f.refuses(line, want)
	}
}

func TestOnlyAdminsAreOfferedTheUsersOfAllTeams(t *testing.T) {
	f := newFolder(t)
	f.generate("--team clients name:string")
	f.generate("--shared rooms name:string")
	for _, command := range []string{"todos title:string", "--shared todos title:string", "--add rooms"} {
		for _, field := range []string{"user:references", "helpers:tags:users?", "lines.helper:references:users"} {
			f.refuses(command+" "+field, "would list the users of all teams")
		}
	}
	f.generate("--admin badges title:string user:references helpers:tags:users")

	f.withSQLite(`CREATE TABLE "Shift" (id integer PRIMARY KEY, name text, user_id text REFERENCES users);
		CREATE TABLE lockstep_row_changes (n integer); CREATE TABLE goose_db_version AS SELECT 1 AS version_id`)
	f.migrate(map[string]bool{})
	f.adopt("--shared --table Shift shifts")
	if code := f.files()["features/shifts/shifts.go"]; code == "" || strings.Contains(code, "table.Source") {
		t.Errorf("the screen of an existing table is:\n%s", code)
	}
}

func TestTeamsAreNotAddedWhileAFormOffersAllUsers(t *testing.T) {
	const code = "features/todos/todos.go"
	f := newFolder(t)
	f.generate("--admin badges user:references")
	f.generate("todos title:string user:references")
	f.refuses(firstOfATeam, "all teams:\n  a table.Source in "+code+"\nRemove")

	f.replace(code, "Add:      resource.SignedIn", "Add:      resource.Admins")
	f.refuses(firstOfATeam, code)
	f.replace(code, "Change:   resource.SignedIn", "Change:   resource.Admins")
	f.generate(firstOfATeam)
	f.generate("--add todos note:text") // its record still has the field
}

func TestTableThatIsOnlyNamedTeamsIsOrdinary(t *testing.T) {
	f := newFolder(t)
	f.generate("--shared teams name:string")
	f.generate("--shared players team:references")
	f.generate("bets player:references")
	f.has("features/bets/bets.go", "IsShared: true", "(SELECT name FROM teams WHERE id = players.team_id)")
}

func TestLaterMigrationGivesATableToTeams(t *testing.T) {
	f := newFolder(t)
	f.generate("--shared rooms name:string")
	f.generate("--team clients name:string")
	f.write("migrations/22000101000000_move.sql", `ALTER TABLE rooms ADD COLUMN team_id text REFERENCES teams (id) ON DELETE CASCADE;`)
	f.refuses("--shared bookings room:references", "generate bookings with --team")
	const index = "CREATE UNIQUE INDEX rooms_in_team ON rooms (team_id, id);"
	f.refuses("--team bookings room:references", index)
	f.write("migrations/22000101000001_key.sql", index)
	f.generate("--team bookings room:references")
	f.has("migrations/22000101000002_bookings.sql", "FOREIGN KEY (team_id, room_id) REFERENCES rooms (team_id, id)")
}

func TestLabelFollowsOnlyReferencesThatStayInTheTeam(t *testing.T) {
	f := newFolder(t)
	f.generate("--team clients name:string")
	f.generate("--team deals client:references")
	f.write("migrations/22000101000000_mine.sql", `
		CREATE TABLE loose (id text, team_id text, client_id text REFERENCES clients, code text, CONSTRAINT k UNIQUE("id", "team_id"));
		CREATE TABLE public (id text, firm text REFERENCES teams, client_id text REFERENCES clients, code text);`)
	f.generate("--team calls deal:references a:references:loose b:references:public")
	wantWords(t, f.files()["features/calls/calls.go"], `id = deals.client_id AND team_id = deals.team_id)", Reads: map[string]string{ "clients": "team_id", }`,
		`{Table: "loose", Label: "code"}`, `{Table: "public", Label: "code", IsShared: true}`)
}
