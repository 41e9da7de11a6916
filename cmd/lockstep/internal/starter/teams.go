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
const teamsRevision = 15

// oldestTeamsRevision is that of release 0.7.
const oldestTeamsRevision = 10

// teamsRepairs only grows at its end, as repairs does.
var teamsRepairs = append(make([]Repair, 3),
	Repair{
		Text: "IsMember and EnterTeam now admit the roles in memberRoles. If you have added a role to teamRoles in team.go, delete that list,\n" +
			"and give memberRoles a line such as addRole(\"clerk\"), for that role. Without it, its users lose their rights.\n" +
			"If the table earlier_team_roles has a role that your code lacks, the server does not start, and names that line.",
		Files: []string{SiteFolder + "/app.go", SiteFolder + "/team.go", SiteFolder + "/team_list.go", SiteFolder + "/team_roles.go"},
	},
	Repair{
		Text: "On a closed site, any user could let a stranger in with a team's invitation. Now only an admin can. Look for strangers in the table users.\n" +
			"A field that refers to users without --team or --admin lists the users of all teams: remove it.",
		Files: []string{SiteFolder + "/team_invitation.go", SiteFolder + "/team_list.go"},
	},
)

// hasFilesOfTeams reports whether an application has files that it has together only if it has got them from Lockstep.
func hasFilesOfTeams(application fs.FS) bool {
	_, codeErr := fs.Stat(application, SiteFolder+"/team.go")
	_, migrationErr := fs.Stat(application, "migrations/20260101000000_teams.sql")
	return codeErr == nil && migrationErr == nil
}

// The errors of TeamsOf.
var (
	ErrNoTeams         = errors.New("this application has no teams")
	ErrLostTeamsRecord = errors.New("this application has the files of teams, but not their record " + TeamsRecordFile)
)

// Set has the starters of one version of Lockstep. No path is in both.
type Set struct {
	Main  Starter
	Teams Starter // they import only modules that Main requires
}

// LoadSet returns today's starters from the folder _starter.
func LoadSet(folder fs.FS) (Set, error) {
	main, err := Load(MainFiles(folder))
	if err != nil {
		return Set{}, err
	}
	ofTeams, _ := fs.Sub(folder, "teams") // it fails only for a malformed path
	teams, err := readFiles(ofTeams)
	return Set{Main: main, Teams: Starter{Revision: teamsRevision, Files: teams, Repairs: teamsRepairs, Oldest: oldestTeamsRevision}}, err
}

// Equal reports whether two sets are the same.
func (s Set) Equal(other Set) bool {
	return s.Main.Equal(other.Main) && s.Teams.Equal(other.Teams)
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
