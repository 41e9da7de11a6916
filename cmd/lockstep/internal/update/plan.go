package update

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/merge"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
)

// plan is all that an update does.
type plan struct {
	changes    []change
	requires   []string // arguments for "go get"
	repairs    []starter.Repair
	parts      []part // for the records
	undeclared string // the paragraph about the features that get no repairs
}

// outcome is the word with which the output names a change.
type outcome string

const (
	unchanged outcome = ""
	created   outcome = "created"
	updated   outcome = "updated" // only the starter has changed the file
	merged    outcome = "merged"
	removed   outcome = "removed"
	skipped   outcome = "skipped"
	conflict  outcome = "CONFLICT"
)

// versions has the contents of one file. A nil one means that the file does not exist there.
type versions struct {
	old, own, next []byte
}

// change is what happens to one file of the starter.
type change struct {
	versions
	source  string // the path in the starter
	name    string // the path in the application
	outcome outcome
	reason  string
	writes  []file // the file itself, and the code of a template
}

// planner has the rendered files of the records and of today's starters.
type planner struct {
	app       *application
	old, next map[string][]byte
	tracked   map[string]bool
	places    map[string]string // of migrations, by their paths in the starter
}

func (app *application) plan(ctx context.Context, parts []part) (plan, error) {
	tracked, err := app.git.regularFiles(ctx)
	if err != nil {
		return plan{}, err
	}
	places, err := app.placeTeamMigrations(parts)
	if err != nil {
		return plan{}, err
	}
	module := app.goMod.Module.Mod.Path
	pl := planner{app: app, old: map[string][]byte{}, next: map[string][]byte{}, tracked: tracked, places: places}
	p := plan{parts: parts}
	for _, part := range parts {
		maps.Copy(pl.old, part.old.Render(module))
		maps.Copy(pl.next, part.today.Render(module))
		p.requires = append(p.requires, app.newRequirements(part.old, part.today)...)
		p.repairs = append(p.repairs, part.newRepairs()...)
	}
	if err := pl.checkNewNames(); err != nil {
		return plan{}, err
	}
	all := maps.Clone(pl.old)
	maps.Copy(all, pl.next)
	for _, source := range slices.Sorted(maps.Keys(all)) {
		c, err := pl.planFile(source)
		if err != nil {
			return plan{}, fmt.Errorf("nothing has changed, because %s cannot be merged: %w", source, err)
		}
		if c.outcome != unchanged {
			p.changes = append(p.changes, c)
		}
	}
	return p, nil
}

// checkNewNames returns an error if a new file of the starter has the name of one of the developer's, such as a generated resource. This
// update and all later ones would mix two unrelated files.
func (pl planner) checkNewNames() error {
	var taken []string
	for name, next := range pl.next {
		if pl.old[name] != nil || !pl.app.has(name) || isMigration(name) || pl.isOfDroppedExample(name) {
			continue
		}
		if own, err := pl.app.read(name); err != nil || !bytes.Equal(starter.WithUnixLines(own), next) {
			taken = append(taken, name)
		}
	}
	if len(taken) == 0 {
		return nil
	}
	slices.Sort(taken)
	return fmt.Errorf("nothing has changed, because the starter has new files with the names of yours: %s\n"+
		`Rename yours with "git mv", or delete one that is only a copy of the starter's. Then commit, and run the command again`,
		strings.Join(taken, ", "))
}

func (pl planner) planFile(source string) (change, error) {
	c := change{source: source, name: pl.placeOf(source), versions: versions{old: pl.old[source], next: pl.next[source]}}
	isSame := (c.old == nil) == (c.next == nil) && bytes.Equal(c.old, c.next)
	isMissing, isDropped := !pl.app.has(c.name), pl.isOfDroppedExample(source)
	switch {
	case isDropped && isSame:
		return c, nil
	case isDropped:
		return c.skip("you have deleted, moved or replaced this example"), nil
	case isMissing && isSame:
		return c.skip("you have deleted it"), nil
	case isMissing && c.next == nil:
		return c.skip("you have deleted or moved it, and the starter no longer has or uses it"), nil
	case isMissing && c.old != nil:
		return c.skip("you have deleted or moved it, and the starter has changed it"), nil
	case isMissing && pl.isOfDeletedGroup(source):
		return c.skip("it is new, and belongs to files that you have deleted"), nil
	case isMissing:
		return c.write(created, c.next), nil
	case isSame || c.old == nil:
		return c, nil
	case isMigration(source):
		return c.skip("a migration never changes"), nil
	case !pl.tracked[c.name]:
		return c.skip("the starter has changed it, but yours is a link or is not in Git"), nil
	}
	var err error
	if c.own, err = pl.app.read(c.name); err != nil {
		return c, err
	}
	return c.combine(), nil
}

// combine decides about a file that the application has, and that the starter has changed or removed.
func (c change) combine() change {
	own := starter.WithUnixLines(c.own)
	isPristine := bytes.Equal(own, c.old)
	switch {
	case isPristine && c.next == nil:
		return c.write(removed, nil)
	case isPristine:
		return c.write(updated, starter.WithLineEndsOf(c.own, c.next))
	case bytes.Equal(own, c.next):
		return c
	case slices.ContainsFunc([][]byte{c.old, own, c.next}, starter.IsBinary):
		c.outcome, c.reason = conflict, "it is not a text in UTF-8, so it stays as it is"
		return c
	}
	content, isClean := merge.Strict(c.name, c.old, own, c.next)
	content = starter.WithLineEndsOf(c.own, content)
	if isClean {
		return c.write(merged, content)
	}
	if c.next == nil {
		c.reason = "the starter no longer has or uses this file: move what you need of your changes, and delete it"
	}
	return c.write(conflict, content)
}

func (c change) skip(reason string) change {
	c.outcome, c.reason = skipped, reason
	return c
}

// write gives the file a content, or removes it. The code of a template follows, unless the template has a conflict.
func (c change) write(o outcome, content []byte) change {
	c.outcome, c.writes = o, []file{{c.name, content}}
	if !templcode.IsTemplate(c.name) || o == conflict {
		return c
	}
	code := file{name: templcode.FileOf(c.name)}
	if o != removed {
		var err error
		if code.content, err = templcode.Generate(c.name, content); err != nil {
			c.outcome, c.reason = conflict, "the merged template is not valid: "+err.Error()
			return c
		}
	}
	c.writes = append(c.writes, code)
	return c
}

// files returns all that the plan writes. The records are last, so that a killed command leaves no application that seems updated.
func (p plan) files() ([]file, error) {
	contents := map[string][]byte{}
	for _, c := range p.changes {
		for _, f := range c.writes {
			contents[f.name] = f.content
		}
	}
	var files, removals []file
	for _, name := range slices.Sorted(maps.Keys(contents)) {
		if contents[name] == nil {
			removals = append(removals, file{name, nil})
		} else {
			files = append(files, file{name, contents[name]})
		}
	}
	files = append(files, removals...)
	for _, part := range p.parts {
		record, err := part.today.Record()
		if err != nil {
			return nil, err
		}
		files = append(files, file{part.recordFile, record})
	}
	return files, nil
}

func (p plan) conflicts() []change {
	return slices.DeleteFunc(slices.Clone(p.changes), func(c change) bool { return c.outcome != conflict })
}
