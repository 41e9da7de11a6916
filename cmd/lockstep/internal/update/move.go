package update

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
)

// An application of 0.5 or 0.6 is flat: all of its code is package main. The update moves that package as a whole to internal/site, so its
// code still sees each name. It does the same to the starters in the records, and then merges as always. All of that happens in memory:
// the rest of the command reads the application as if it had moved.

// siteFolder begins the names of the files in package site.
const siteFolder = starter.SiteFolder + "/"

var (
	mainClause = regexp.MustCompile(`(?m)^(\x{FEFF}?package[ \t]+)main((?:_test)?\b)`)
	headOfMain = regexp.MustCompile(`(?m)^func main\(\) \{\r?\n`)
	// headOfTodaysMain matches the comment of Main, its signature, and the line that stores its arguments.
	headOfTodaysMain = regexp.MustCompile(`(?m)^(//.*\n)*func Main\(.*\{\n.*\n`)
	// isIgnoredByGo matches the constraint of a program that is run by its file's name, as for go:generate.
	isIgnoredByGo = regexp.MustCompile(`(?m)^//go:build +ignore\b`)
	// exampleLine matches the import of an example in today's main.go, and its line in the list.
	exampleLine = regexp.MustCompile(`(?m)^\t(".*/features/\w+"|\w+\.Feature,)\n`)
)

// move is what the update does to a flat application before the merge. It is zero for any other application.
type move struct {
	starters []string // the former names of the starters' files
	own      []string // the former names of the developer's files, without the code of templates
	warnings []string
}

// isFlat reports whether a starter has files in the main folder that a later one has in package site.
func isFlat(old, later starter.Starter) bool {
	for name := range old.Files {
		if later.Files[siteFolder+name] != nil && old.Files[siteFolder+name] == nil {
			return true
		}
	}
	return false
}

// moveIfFlat changes the application in memory, and gives the parts their old starters as if those had moved too.
func (app *application) moveIfFlat(ctx context.Context, parts []part) (move, error) {
	if !slices.ContainsFunc(parts, func(p part) bool { return isFlat(p.old, p.today) }) {
		return move{}, nil
	}
	module := app.goMod.Module.Mod.Path
	pl := planner{app: app, old: map[string][]byte{}, next: map[string][]byte{}}
	for _, p := range parts {
		maps.Copy(pl.old, p.old.Render(module))
		maps.Copy(pl.next, p.today.Render(module))
	}
	var err error
	if pl.tracked, err = app.regularFiles(ctx); err != nil {
		return move{}, err
	}
	code, data, err := pl.filesToMove()
	if err != nil {
		return move{}, fmt.Errorf("nothing has changed, because the update moves package main to %s, and %w", starter.SiteFolder, err)
	}
	m := move{own: slices.Sorted(maps.Keys(data))}
	if m.warnings, err = app.warningsOfMove(ctx, code); err != nil {
		return move{}, err
	}
	if err := pl.moveFiles(&m, code, data); err != nil {
		return move{}, fmt.Errorf("nothing has changed, because %w", err)
	}
	if err := app.checkNotIgnored(ctx); err != nil {
		return move{}, err
	}
	for i, p := range parts {
		if isFlat(p.old, p.today) {
			parts[i].old = movedStarter(p.old, p.today)
		}
	}
	return m, nil
}

// checkNotIgnored returns an error if Git would ignore a file in its new place, and so lose it.
func (app *application) checkNotIgnored(ctx context.Context) error {
	var names []string
	for _, name := range slices.Sorted(maps.Keys(app.moved)) {
		if app.moved[name] != nil && !templcode.IsGenerated(name) {
			names = append(names, name)
		}
	}
	ignored, err := app.git.ignoredAmong(ctx, names)
	if err != nil || len(ignored) == 0 {
		return err
	}
	return fmt.Errorf("nothing has changed, because Git would ignore these files in their new places:\n%s"+
		`"git check-ignore -v --no-index FILE" names the rule. Narrow it or add an exception, commit, and run the command again`, wrapped(ignored))
}

// filesToMove returns the contents of package main, and of the files that it embeds or tests with. Its error says what is in the way.
func (pl planner) filesToMove() (code, data map[string][]byte, err error) {
	if err := pl.checkRoomForSite(); err != nil {
		return nil, nil, err
	}
	entries, err := os.ReadDir(pl.app.folder)
	if err != nil {
		return nil, nil, err
	}
	code = map[string][]byte{}
	for _, entry := range entries {
		name := entry.Name()
		if entry.IsDir() || !isCode(name) || pl.staysInMainFolder(name) {
			continue
		}
		content, err := pl.app.read(name)
		if err != nil {
			return nil, nil, err
		}
		if !mainClause.Match(content) || isIgnoredByGo.Match(content) {
			continue
		}
		if !pl.tracked[name] && !templcode.IsGenerated(name) {
			return nil, nil, fmt.Errorf("%s is a link or is not in Git, so no undo could bring it back: commit it as a file, or move it away for now", name)
		}
		code[name] = content
	}
	if err := pl.checkOwnNames(code); err != nil {
		return nil, nil, err
	}
	data, err = pl.dataOf(code)
	return code, data, err
}

// checkRoomForSite returns an error if the developer has a package with the name site.
func (pl planner) checkRoomForSite() error {
	if pl.old[siteFolder+"app.go"] != nil { // the rest has moved, and another branch has added teams
		return nil
	}
	entries, _ := os.ReadDir(pl.app.path(starter.SiteFolder)) // it is missing in most applications
	if slices.ContainsFunc(entries, func(entry os.DirEntry) bool { return !templcode.IsGenerated(entry.Name()) }) {
		return errors.New(`that folder exists: rename it with "git mv", or delete it if it is left from an update that you have undone`)
	}
	return nil
}

// staysInMainFolder reports whether a file has its place in today's package main.
func (pl planner) staysInMainFolder(name string) bool {
	hasMoved := pl.next[siteFolder+name] != nil && pl.old[siteFolder+name] == nil
	return pl.old[name] != nil && pl.next[name] != nil && !hasMoved
}

// isCode reports whether the go command or templ reads a file.
func isCode(name string) bool {
	base := path.Base(name)
	return (path.Ext(base) == ".go" || templcode.IsTemplate(base)) && !strings.HasPrefix(base, ".") && !strings.HasPrefix(base, "_")
}

// moveFiles changes the application in memory.
func (pl planner) moveFiles(m *move, code, data map[string][]byte) error {
	moved := map[string][]byte{}
	for name, content := range data {
		moved[name], moved[siteFolder+name] = nil, content
	}
	hasTeams := pl.old["team.go"] != nil
	for name, content := range code {
		content = withFeatureList(inPackageSite(content, pl.next[siteFolder+"main.go"]), pl.old["app.go"], pl.next[siteFolder+"app.go"], hasTeams)
		moved[name], moved[siteFolder+name] = nil, withExports(name, content, pl.old[name], pl.next[siteFolder+name])
		switch {
		case templcode.IsGenerated(name):
		case pl.old[name] != nil && exampleOf(name) == "":
			m.starters = append(m.starters, name)
		default:
			m.own = append(m.own, name)
		}
	}
	for name := range code {
		if !templcode.IsTemplate(name) {
			continue
		}
		var err error
		if moved[siteFolder+templcode.FileOf(name)], err = templcode.Generate(siteFolder+name, moved[siteFolder+name]); err != nil {
			return err
		}
	}
	if pl.old[siteFolder+"main.go"] == nil { // the examples stay in package site, where the developer's code may use them
		moved["main.go"] = withoutExamples(pl.next["main.go"])
	}
	slices.Sort(m.own)
	pl.app.moved = moved
	return nil
}

// inPackageSite changes the package of some code. Its function main, if it has that, begins as Main does in today's main.go.
func inPackageSite(code, todaysMain []byte) []byte {
	code = mainClause.ReplaceAll(code, []byte("${1}site${2}"))
	if head := headOfTodaysMain.Find(todaysMain); head != nil {
		code = headOfMain.ReplaceAllLiteral(code, starter.WithLineEndsOf(code, head))
	}
	return code
}

func withoutExamples(main []byte) []byte {
	return formatted(exampleLine.ReplaceAll(main, nil))
}

// movedStarter returns a flat starter as moveFiles leaves an application without edits. Its examples are the developer's code from now on.
func movedStarter(old, today starter.Starter) starter.Starter {
	files := map[string][]byte{}
	for name, content := range old.Files {
		next := today.Files[siteFolder+name]
		switch {
		case path.Dir(name) != "." || !isCode(name) || next == nil && today.Files[name] != nil:
			files[name] = content
		case exampleOf(name) == "":
			content = inPackageSite(content, today.Files[siteFolder+"main.go"])
			files[siteFolder+name] = withExports(name, withTodaysFeatureList(content, next), old.Files[name], next)
		}
	}
	if main := today.Files["main.go"]; main != nil {
		files["main.go"] = main
	}
	old.Files = files
	return old
}
