package generate

import (
	"errors"
	"fmt"
	"go/token"
	"io/fs"
	"maps"
	"os"
	"path"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
)

// routeOfTeams matches the claim of any route at or below /teams, where each team has its pages.
var routeOfTeams = regexp.MustCompile(`^the route \w+ "/teams["/]`)

// lacksTeams reports whether the application has never got the files of teams. Only an update needs their record to be whole.
func (app *application) lacksTeams() bool {
	_, err := starter.TeamsOf(os.DirFS(app.folder))
	return errors.Is(err, starter.ErrNoTeams)
}

// planTeams returns what the first command with --team adds before its own feature. It writes nothing, but app then has the tables, the
// names and the features of teams.
func (app *application) planTeams(today fs.FS) (addition, error) {
	files, err := teamFiles(today, app.module)
	if err != nil {
		return addition{}, err
	}
	if err := app.checkStarter(today, files); err != nil {
		return addition{}, err
	}
	code, err := parseSources(token.NewFileSet(), files)
	if err != nil {
		return addition{}, err
	}
	own, err := readMigrations(app.folder)
	if err != nil {
		return addition{}, err
	}
	if err := app.checkRoomForTeams(own, files, code); err != nil {
		return addition{}, err
	}
	if err := app.checkNoFormOffersAllUsers(); err != nil {
		return addition{}, err
	}
	placeMigrations(own, files)
	notes, err := app.planStartPage()
	if err != nil {
		return addition{}, err
	}
	if err := app.addToSite(first, "teamFeature()"); err != nil { // a later feature with the path "/" replaces its start page
		return addition{}, err
	}
	if err := app.addToSite(last, "membershipFeature()"); err != nil {
		return addition{}, err
	}
	app.pending = files
	for _, s := range code {
		app.learn(s)
	}
	news := "The application now has teams. Commit " + starter.TeamsRecordFile + ` too, because "lockstep update" needs it.`
	return addition{files: files, notes: append([]string{news}, notes...)}, nil
}

// teamFiles returns the record and the files of teams for an application.
func teamFiles(today fs.FS, module string) ([]file, error) {
	starters, err := starter.LoadSet(today)
	if err != nil {
		return nil, err
	}
	record, err := starters.Teams.Record()
	if err != nil {
		return nil, err
	}
	files := []file{{starter.TeamsRecordFile, record}}
	contents := starters.Teams.Render(module)
	for _, name := range slices.Sorted(maps.Keys(contents)) {
		if templcode.IsTemplate(name) { // its code comes first, because "make dev" would write that as soon as it sees the template
			code, err := templcode.Generate(name, contents[name])
			if err != nil {
				return nil, err
			}
			files = append(files, file{templcode.FileOf(name), code})
		}
		files = append(files, file{name, contents[name]})
	}
	return files, nil
}

// relationsOf returns what the migrations among some files create.
func relationsOf(files []file) relations {
	names := relations{}
	for _, f := range files {
		if f.isMigration() {
			names.apply(string(f.content))
		}
	}
	return names
}

// placeMigrations numbers the migrations of teams after those of the application, if one of these has used a name of teams for a while.
// A new database would otherwise have that name twice.
func placeMigrations(own migrations, files []file) {
	if !own.names.hasHadAnyOf(relationsOf(files)) {
		return
	}
	for i, f := range files {
		if base := path.Base(f.name); f.isMigration() && versionOf(base) <= versionOf(own.last) {
			_, subject, _ := strings.Cut(strings.TrimSuffix(base, ".sql"), "_")
			files[i].name = own.nextFile(name(subject))
			own.last, _, _ = strings.Cut(path.Base(files[i].name), "_")
		}
	}
}

// checkRoomForTeams returns an error that lists all files, tables and names of the application that teams need, and says how to rename them.
func (app *application) checkRoomForTeams(own migrations, files []file, code []source) error {
	taken := app.takenAmong(code)
	for _, f := range files {
		if _, err := os.Lstat(filepath.Join(app.folder, f.name)); err == nil {
			taken = append(taken, "the file "+f.name)
		}
	}
	inDatabase := own.names.takenAmong(relationsOf(files))
	for _, name := range inDatabase {
		taken = append(taken, "the "+own.names[name].kind+" "+name)
	}
	if len(taken) == 0 {
		return nil
	}
	slices.Sort(taken)
	list, advice := strings.Join(taken, "\n  "), ""
	if len(inDatabase) > 0 {
		advice = fmt.Sprintf("Leave your migrations as they are, and add %s, with any other names:\n\n-- +goose Up\n%s\n\n",
			own.nextFile("make_room_for_teams"), strings.Join(own.names.renaming(inDatabase, "own_"), "\n"))
	}
	if strings.Contains(list, "the job ") || strings.Contains(list, "the actor type ") {
		advice += "A job or an actor is stored under its name, so let such jobs finish first, and copy the state of such actors. A live query stores nothing.\n"
	}
	return fmt.Errorf("nothing has changed, because --team adds teams to the application, which already has what they need:\n  %s\n%s"+
		"Rename yours in all of your code, and run the command again", list, advice)
}

// takenAmong describes the names of the application that the code of teams needs, or that are among their paths.
func (app *application) takenAmong(code []source) []string {
	var taken []string
	needed := map[claim]bool{}
	for _, s := range code {
		for _, c := range s.claims() {
			needed[c] = c != pageRoute("/") // several features can have it, and the last one wins
		}
		for _, id := range s.identifiers() {
			if other := app.identifiers[id]; other != "" {
				taken = append(taken, fmt.Sprintf("the identifier %s, in %s", id.name, other))
			}
		}
	}
	for c, other := range app.claims {
		if needed[c] || routeOfTeams.MatchString(string(c)) {
			taken = append(taken, fmt.Sprintf("%s, in %s", c, other))
		}
	}
	return taken
}
