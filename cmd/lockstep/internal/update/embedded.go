package update

import (
	"fmt"
	"io/fs"
	"maps"
	"os"
	"path"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/gosource"
)

// tablesOfTests is in the main folder's testdata, because the tests of all folders read it.
const tablesOfTests = "testdata/tables.sql"

// embedOfStarter matches the directives that today's starter has in main.go.
var embedOfStarter = regexp.MustCompile(`//go:embed .*\nvar (assets|migrations) embed\.FS`)

// dataOf returns the files that move with some code: those that it embeds, because go:embed reaches no folder above, and its testdata.
func (pl planner) dataOf(code map[string][]byte) (map[string][]byte, error) {
	var names []string
	for name, isRegular := range pl.tracked {
		if isRegular && strings.HasPrefix(name, "testdata/") && name != tablesOfTests {
			names = append(names, name)
		}
	}
	for _, source := range slices.Sorted(maps.Keys(code)) {
		embedded, err := embeddedBy(os.DirFS(pl.app.folder), embedOfStarter.ReplaceAll(code[source], nil))
		if err != nil {
			return nil, err
		}
		for _, name := range embedded {
			if code[name] != nil {
				continue
			}
			if advice := pl.whyItCannotMove(name); advice != "" {
				return nil, fmt.Errorf("%s embeds %s, which %s. Then commit, and run the command again", source, name, advice)
			}
			names = append(names, name)
		}
	}
	data := map[string][]byte{}
	for _, name := range names {
		var err error
		if data[name], err = pl.app.read(name); err != nil {
			return nil, err
		}
	}
	return data, nil
}

// whyItCannotMove completes a sentence about an embedded file, or returns "" if it can move.
func (pl planner) whyItCannotMove(name string) string {
	const ownPackage = "embed it in a package in its own folder, and import that"
	folder, _, _ := strings.Cut(name, "/")
	switch {
	case folder == "assets" || folder == "migrations":
		return fmt.Sprintf("stays in its folder: remove that go:embed, and call %s.ReadFile(%q) in the function that needs it", folder, name)
	case pl.old[name] != nil || name == tablesOfTests || slices.Contains(moduleFiles, folder):
		return "stays where it is: embed a copy in its place"
	case !pl.tracked[name]:
		return "is a link or is not in Git: " + ownPackage
	case isCode(name) && folder != "testdata":
		return "belongs to another package: " + ownPackage
	}
	return ""
}

// embeddedBy returns the files that the go:embed directives in some code name.
func embeddedBy(folder fs.FS, code []byte) ([]string, error) {
	var names []string
	for _, pattern := range gosource.EmbedPatterns(code) {
		pattern, hasHidden := strings.CutPrefix(pattern, "all:")
		matches, _ := fs.Glob(folder, pattern) // the compiler reports a malformed pattern
		for _, match := range matches {
			found, err := filesBelow(folder, match, hasHidden)
			if err != nil {
				return nil, err
			}
			names = append(names, found...)
		}
	}
	return names, nil
}

// filesBelow returns a file, or those in a folder as go:embed chooses them.
func filesBelow(folder fs.FS, top string, hasHidden bool) (names []string, err error) {
	err = fs.WalkDir(folder, top, func(name string, entry fs.DirEntry, err error) error {
		isLeftOut := name != top && !hasHidden && strings.ContainsAny(path.Base(name)[:1], "._")
		switch {
		case err != nil:
			return err
		case isLeftOut && entry.IsDir():
			return fs.SkipDir
		case !isLeftOut && !entry.IsDir():
			names = append(names, name)
		}
		return nil
	})
	return names, err
}
