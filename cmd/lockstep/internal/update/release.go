package update

// Only release 0.7 can update an application of 0.5 or 0.6, and only with that release do the resources of such an application run.
// The command recognizes both cases, and prints the way through 0.7.

import (
	"fmt"
	"os"

	"golang.org/x/mod/modfile"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

const (
	lockstepModule = "github.com/lockstep-go/lockstep"

	commitOf07 = "d7421393"
	manualOf07 = "https://" + lockstepModule + "/blob/" + commitOf07 + "/"

	// aliasesRecord is the file that the update of 0.7 writes if an application has resources of 0.5 or 0.6.
	aliasesRecord = ".lockstep/aliases"
)

// These refusals get the commands that install 0.7, and those that install the later Lockstep again.
const (
	earlierRelease = `nothing has changed, because this application is older than Lockstep 0.7, and updates through 0.7 first.

1. Merge your open branches, and update to 0.7:

	%s
	go tool lockstep update

2. Follow the steps for your release in docs/reference/upgrading.md of that commit:
   ` + manualOf07 + `docs/reference/upgrading.md
   Run "make test", commit, and deploy, because only 0.7 can run beside a later build.

3. Upgrade Lockstep again:

	%s
	go tool lockstep update`

	withAliases = `nothing has changed, because the application has ` + aliasesRecord + `, for resources of 0.5 or 0.6. No Lockstep after 0.7 runs those.

1. Return to 0.7:

	%s

2. For each resource in internal/site, follow "Move a resource into a folder" in docs/reference/update.md of that commit:
   ` + manualOf07 + `docs/reference/update.md
   If other code of yours imports your internal/table, let it use ` + lockstepModule + `/table.

3. Delete the aliases. Then run "make test", and commit:

	git rm -rq --ignore-unmatch internal/table "internal/site/*csvimport_aliases.go" ` + aliasesRecord + `

4. Upgrade Lockstep again:

	%s
	go tool lockstep update`
)

// CheckRelease returns an error if the application in a folder needs release 0.7 before an update. The error has the steps.
func CheckRelease(folder string, today starter.Set) error {
	app, err := readApplication(folder)
	if err != nil {
		return err
	}
	return app.checkRelease(today)
}

func (app *application) checkRelease(today starter.Set) error {
	to07, back := app.commandsToInstall()
	switch {
	case app.isOlderThan07(today):
		return fmt.Errorf(earlierRelease, to07, back)
	case app.has(aliasesRecord):
		return fmt.Errorf(withAliases, to07, back)
	}
	return nil
}

// isOlderThan07 reports whether the starter's code is in the main folder, or a record has an earlier revision. Both are needed: 0.5 writes
// no record, and a branch of 0.6 can bring the files of teams into an application that has moved.
func (app *application) isOlderThan07(today starter.Set) bool {
	if app.has("feature.go") && !app.has(starter.SiteFolder+"/feature.go") {
		return true
	}
	files := os.DirFS(app.folder)
	if main, err := starter.Of(files); err == nil && main.Revision < today.Main.Oldest {
		return true
	}
	teams, err := starter.TeamsOf(files)
	return err == nil && teams.Revision < today.Teams.Oldest
}

// commandsToInstall returns the command that gives the application release 0.7, and the one that returns from there. They change the clone
// of Lockstep if go.mod names one.
func (app *application) commandsToInstall() (to07, back string) {
	const get = "go get -tool " + lockstepModule + "/cmd/lockstep@"
	to07, back = get+commitOf07, get+"latest"
	for _, r := range app.goMod.Replace {
		if r.Old.Path == lockstepModule && modfile.IsDirectoryPath(r.New.Path) {
			checkout := "git -C " + modfile.AutoQuote(r.New.Path) + " checkout "
			to07, back = checkout+commitOf07, checkout+"-"
		}
	}
	tidy := " && go mod tidy"
	if app.has("vendor/modules.txt") {
		tidy += " && go mod vendor"
	}
	return to07 + tidy, back + tidy
}
