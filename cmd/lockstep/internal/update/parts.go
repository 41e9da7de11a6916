package update

import (
	"errors"
	"fmt"
	"os"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// part is a starter that the application has: the main one, or that of teams.
type part struct {
	name       string // as a sentence has it
	recordFile string
	old, today starter.Starter
}

func (p part) hasChanged() bool { return !p.old.Equal(p.today) }

func (p part) newRepairs() []starter.Repair {
	return p.today.Repairs[min(len(p.old.Repairs), len(p.today.Repairs)):]
}

// parts returns the starters that the application has got, if today's can follow them.
func (app *application) parts(today starter.Set) ([]part, error) {
	files := os.DirFS(app.folder)
	main, err := starter.Of(files)
	if errors.Is(err, starter.ErrUnknown) {
		return nil, fmt.Errorf(`%w: restore it from the last commit that has it, which "git log -- %s" helps to find. `+
			`An application that is older than Lockstep 0.5 never had it: see docs/reference/generate.md#missing-parts-of-the-starter`, err, starter.RecordFile)
	}
	if err != nil {
		return nil, err
	}
	parts := []part{{name: "the starter", recordFile: starter.RecordFile, old: main, today: today.Main}}

	teams, err := starter.TeamsOf(files)
	switch {
	case err == nil:
		parts = append(parts, part{name: "the files of teams", recordFile: starter.TeamsRecordFile, old: teams, today: today.Teams})
	case errors.Is(err, starter.ErrLostTeamsRecord):
		return nil, fmt.Errorf("%w, so they would miss their repairs: restore it as Lockstep's docs/reference/update.md says", err)
	case !errors.Is(err, starter.ErrNoTeams):
		return nil, err
	}

	for _, p := range parts {
		if p.old.Revision > p.today.Revision {
			return nil, fmt.Errorf("the application has revision %d of %s, and would lose repairs with revision %d: upgrade Lockstep first",
				p.old.Revision, p.name, p.today.Revision)
		}
	}
	return parts, nil
}
