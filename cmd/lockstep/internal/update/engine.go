package update

import (
	"bytes"
	"context"
	"fmt"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// The starters of 0.5 and 0.6 have a copy of the engine of the lists, which package table replaces. No merge can carry an edit of that copy
// into the library. So the update removes such a file without a conflict, saves the edit as a diff, and names it.

// editsFile has the edits of the removed files.
const editsFile = ".lockstep/engine-edits.diff"

var (
	engineFolders = []string{tableFolder, "internal/csvfile", "internal/csvimport"}
	engineFiles   = []string{"csvimport.templ", "csvimport_routes.go", "csvimport_texts.go", "team_csvimport.go"} // in package site

	// usedByEngine are the files outside of the engine that it calls, and package table does not.
	usedByEngine = []string{
		"internal/ui/file.templ", "internal/ui/notation.go", "internal/ui/pager.templ", "internal/ui/position.go", "internal/ui/record.templ",
		"internal/value/format.go", "internal/value/text.go", "internal/value/unformat.go",
	}
)

// settings are the edits of other files that package table needs in a second place. A file has one if it differs from the starter's in
// what a pattern matches.
var settings = []struct {
	file    string
	pattern *regexp.Regexp
	advice  string
}{
	{siteFolder + "app.go", regexp.MustCompile(`\bTranslate:`),
		"Your web.Config has a Translate. Set it in internal/value/locale.go too, or lists and imports use the library's words."},
	{siteFolder + "team.go", regexp.MustCompile(`RuleReads\(.*?\)`),
		"Your ForMembers follows further tables. Add them to RuleReads of PerTeam too, or the pages of new resources do not follow them."},
}

// hasEngine reports whether the files of a main starter have a copy of the engine.
func hasEngine(files map[string][]byte) bool { return files[tableFolder+"/search.go"] != nil }

func isInEngineFolder(name string) bool {
	return slices.ContainsFunc(engineFolders, func(folder string) bool { return strings.HasPrefix(name, folder+"/") })
}

// isReplacedByLibrary reports whether a file belongs to the engine, and nothing of it stays. Of csvimport.go, only the name stays.
func (pl planner) isReplacedByLibrary(name string) bool {
	if name == siteFolder+"csvimport.go" {
		return hasEngine(pl.old)
	}
	return pl.next[name] == nil && (isInEngineFolder(name) || slices.Contains(engineFiles, strings.TrimPrefix(name, siteFolder)))
}

// dropEdits gives an edited file of the engine the starter's content, or removes it.
func (pl planner) dropEdits(ctx context.Context, c change) (_ change, err error) {
	if c.edits, err = diff(ctx, c.name, c.old, starter.WithUnixLines(c.own)); err != nil {
		return c, err
	}
	c.reason = "without your edits: see below"
	if c.next == nil {
		return c.write(removed, nil), nil
	}
	return c.write(updated, starter.WithLineEndsOf(c.own, c.next)), nil
}

// engineReport has the developer's code that does not reach package table.
type engineReport struct {
	dropped []string // edited files that are removed or replaced
	limited []string // edited files that stay
	own     []string // the developer's files in the folders of the engine
	advice  []string // of settings
	edits   []byte   // the content of editsFile
}

func (pl planner) reportEngine(changes []change) engineReport {
	var r engineReport
	r.edits, _ = pl.app.read(editsFile) // an earlier update may have written it
	for _, c := range changes {
		if c.edits != "" {
			r.dropped, r.edits = append(r.dropped, c.name), append(r.edits, c.edits...)
		}
	}
	if !hasEngine(pl.old) {
		return r
	}
	for _, s := range settings {
		own, err := pl.app.read(s.file)
		if err == nil && pl.old[s.file] != nil && !slices.EqualFunc(s.pattern.FindAll(own, -1), s.pattern.FindAll(pl.old[s.file], -1), bytes.Equal) {
			r.advice = append(r.advice, s.advice)
		}
	}
	for _, name := range slices.Sorted(maps.Keys(pl.tracked)) {
		stays := pl.next[name] != nil && (path.Dir(name) == tableFolder || slices.Contains(usedByEngine, name))
		switch {
		case pl.old[name] == nil && isInEngineFolder(name):
			r.own = append(r.own, name)
		case stays && pl.old[name] != nil:
			if own, err := pl.app.read(name); err == nil && !bytes.Equal(starter.WithUnixLines(own), pl.old[name]) {
				r.limited = append(r.limited, name)
			}
		}
	}
	return r
}

// String returns paragraphs for the output, or "".
func (r engineReport) String() string {
	var b strings.Builder
	list := func(names []string, text string) {
		if len(names) > 0 {
			fmt.Fprintf(&b, "\n%s\n  %s\n", text, strings.Join(names, "\n  "))
		}
	}
	list(r.dropped, "NOT CARRIED OVER: Lockstep's package table replaces these files, which you have edited.\n"+
		"The update saves your edits in "+editsFile+". Delete that file when you have what you need of it.")
	list(r.limited, "These files keep your edits, but package table does not use them. So the edits do not reach the rows, titles,\n"+
		"search, pages and import of a table with a Def, nor the export of a new resource:")
	list(r.own, "These files of yours stay in the folders of the engine. Move or delete those that need its removed files:")
	list(r.advice, "Package table does not see these settings of yours:")
	if b.Len() == 0 {
		return ""
	}
	return b.String() + `
In place of the usual edits:
- Texts: set Translate in internal/value/locale.go. The library has German texts of its own.
- A type of your own: give it the methods of table.Value.
"Programs of 0.6" in Lockstep's docs/reference/upgrading.md has the steps.
`
}

// err returns an error if the application has lost edits.
func (r engineReport) err() error {
	if len(r.dropped) == 0 {
		return nil
	}
	return fmt.Errorf("your edits of the engine are not carried over: read %s", editsFile)
}
