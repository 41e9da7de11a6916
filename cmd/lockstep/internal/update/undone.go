package update

import (
	"bytes"
	"context"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// A record says which starter the files have, but Git can take the files back without it: "git restore *" skips the record's folder.
// So the command checks the record against the files, with the help of the one before it.

// startOf returns the starter at which the files of a part are: that of its record, or the previous one if they lack the last update.
func (app *application) startOf(ctx context.Context, p part) (start starter.Starter, isUndone bool, err error) {
	previous, found, err := app.previousStarter(ctx, p)
	if err != nil || !found {
		return p.old, false, err
	}
	if isUndone, err = app.lacksChanges(ctx, previous, p.old); !isUndone {
		return p.old, false, err
	}
	for name, content := range p.old.Files {
		if previous.Files[name] == nil && app.has(name) { // the undo has left this new file
			previous.Files[name] = content
		}
	}
	return previous, true, nil
}

// previousStarter returns the starter that a part had before its record was last replaced, unless no update can begin at that one.
func (app *application) previousStarter(ctx context.Context, p part) (s starter.Starter, found bool, err error) {
	commits, err := app.git.commitsOf(ctx, p.recordFile)
	if err != nil {
		return s, false, err
	}
	for _, commit := range commits {
		record, _ := app.git.run(ctx, nil, "cat-file", "blob", commit+":./"+p.recordFile) // the commit may have deleted it
		if s, err := starter.ParseRecord([]byte(record)); err == nil && s.Revision < p.old.Revision {
			return s, s.Revision >= p.today.Oldest, nil
		}
	}
	return s, false, nil
}

// lacksChanges reports whether more than three quarters of the files lack the changes between two starters. A single file is no evidence,
// because the developer may have refused its change. Nor are conflicts, or tests, from which one edit can remove the same change many times.
func (app *application) lacksChanges(ctx context.Context, from, to starter.Starter) (bool, error) {
	tracked, err := app.git.regularFiles(ctx)
	if err != nil {
		return false, err
	}
	module := app.goMod.Module.Mod.Path
	pl := planner{app: app, old: from.Render(module), next: to.Render(module), tracked: tracked}
	var lacking, having int
	for source, next := range pl.next {
		if old := pl.old[source]; old == nil || bytes.Equal(old, next) || isTest(source) { // an undo may leave new files behind, as it has the record
			continue
		}
		c, err := pl.planFile(source)
		if err != nil {
			return false, err
		}
		switch {
		case c.outcome == skipped, c.outcome == conflict:
		case c.outcome == unchanged, bytes.Equal(c.writes[0].content, c.own):
			having++
		default:
			lacking++
		}
	}
	return lacking > max(3*having, 1), nil
}
