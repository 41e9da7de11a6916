package starter

import (
	"errors"
	"io/fs"
)

// Teams are a second starter, which the first "lockstep generate --team" adds to the main one. They have their own record, revision and
// repairs. So one branch can add them while another updates, and the next update after the merge brings what the teams have missed.

// TeamsRecordFile is to the files of teams what RecordFile is to those of the main starter.
const TeamsRecordFile = ".lockstep/teams"

// teamsRevision orders the versions of the files of teams. A test says when to raise it.
const teamsRevision = 10

// teamsRepairs only grows at its end, as repairs does.
var teamsRepairs = []Repair{
	{
		Text:  "A team with many rows could not be deleted. A job now deletes them in parts.",
		Files: []string{site + "team.go", site + "team_log.go", site + "team_management.go", site + "team_membership.go"},
	},
	{
		Text: "One account could mail 19,200 invitations a day, with a link as the team's name.\n" +
			"An invitation also stayed valid after another program had made its sender a member.",
		Files: []string{site + "team_invitation.go", site + "team_list.go", site + "team_membership.go"},
	},
	{
		Text: "A role now has rights only if it is in teamRoles, comes from addRole, or a member has it when you deploy this update.\n" +
			"If your table invitations has a column role, delete the ALTER TABLE from the new migration team_roles.\n" +
			"Earlier builds give each role the rights of a member. Deploy this update before you use addRole.",
		Files: []string{site + "team.go", site + "team_invitation.go", site + "team_membership.go", site + "team_menu.go"},
	},
}

// hasFilesOfTeams reports whether an application has files that it has together only if it has got them from Lockstep.
func hasFilesOfTeams(application fs.FS) bool {
	return countExisting(application, []string{"team.go", SiteFolder + "/team.go"}) > 0 &&
		countExisting(application, []string{"migrations/20260101000000_teams.sql"}) > 0
}

// The errors of TeamsOf.
var (
	ErrNoTeams         = errors.New("this application has no teams")
	ErrLostTeamsRecord = errors.New("this application has the files of teams, but not their record " + TeamsRecordFile)
)

// Set has the starters of one version of Lockstep. No path is in both.
type Set struct {
	Main           Starter
	Teams, Aliases Starter // they import only modules that Main requires
}

// LoadSet returns today's starters from the folder _starter.
func LoadSet(folder fs.FS) (Set, error) {
	main, err := Load(MainFiles(folder))
	if err != nil {
		return Set{}, err
	}
	teams, err := readFolder(folder, "teams")
	if err != nil {
		return Set{}, err
	}
	aliases, err := readFolder(folder, "aliases")
	return Set{
		Main:    main,
		Teams:   Starter{Revision: teamsRevision, Files: teams, Repairs: teamsRepairs},
		Aliases: Starter{Revision: aliasesRevision, Files: aliases, Repairs: aliasesRepairs},
	}, err
}

func readFolder(parent fs.FS, name string) (map[string][]byte, error) {
	files, _ := fs.Sub(parent, name) // it fails only for a malformed path
	return readFiles(files)
}

// Equal reports whether two sets are the same.
func (s Set) Equal(other Set) bool {
	return s.Main.Equal(other.Main) && s.Teams.Equal(other.Teams) && s.Aliases.Equal(other.Aliases)
}

// MainFiles returns the part of the folder _starter that "lockstep new" copies.
func MainFiles(folder fs.FS) fs.FS {
	files, _ := fs.Sub(folder, Name) // it fails only for a malformed path
	return files
}

// TeamsOf returns the files of teams as an application has got them. Without a record, it returns ErrNoTeams or ErrLostTeamsRecord.
func TeamsOf(application fs.FS) (Starter, error) {
	s, err := readRecord(application, TeamsRecordFile)
	switch {
	case !errors.Is(err, fs.ErrNotExist):
		return s, err
	case hasFilesOfTeams(application):
		return Starter{}, ErrLostTeamsRecord
	}
	return Starter{}, ErrNoTeams
}
