package update

import (
	"fmt"
	"go/parser"
	"go/token"
	"maps"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/gosource"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
)

// declaredIn returns the names that a Go file or a template gives to its package. A method has its type before it, as in App.routes.
func declaredIn(name string, content []byte) map[string]bool {
	names := map[string]bool{}
	if templcode.IsTemplate(name) {
		content, _ = templcode.Generate(name, content) // the build reports a mistake
	}
	parsed, _ := parser.ParseFile(token.NewFileSet(), name, append([]byte{}, content...), parser.SkipObjectResolution)
	if templcode.IsGenerated(name) || strings.HasSuffix(parsed.Name.Name, "_test") {
		return names
	}
	for _, declared := range gosource.Declared(parsed) {
		names[declared] = true
	}
	return names
}

// checkOwnNames returns an error if the code of a flat application declares names that today's package site has too.
func (pl planner) checkOwnNames(code map[string][]byte) error {
	inSite := map[string]string{} // the file of each name that is new
	for name, next := range pl.next {
		if base, ok := strings.CutPrefix(name, siteFolder); ok && isCode(base) {
			for declared := range declaredIn(base, next) {
				inSite[declared] = base
			}
		}
	}
	for name, old := range pl.old {
		if isCode(name) && !strings.Contains(name, "/") {
			for declared := range declaredIn(name, old) {
				delete(inSite, declared)
			}
		}
	}
	var taken []string
	for _, name := range slices.Sorted(maps.Keys(code)) {
		for _, declared := range slices.Sorted(maps.Keys(declaredIn(name, code[name]))) {
			if other := inSite[declared]; other != "" && other != name || declared == "fromOld" { // in the same file, it is a copy of the starter's
				taken = append(taken, declared+", in "+name)
			}
		}
	}
	if len(taken) == 0 {
		return nil
	}
	return fmt.Errorf("the starter now has these names of yours in that package:\n  %s\n"+
		"Rename yours in the Go code and the templates, but not the texts under which they are registered. Then commit, and run the command again",
		strings.Join(taken, "\n  "))
}

// declaredInSite returns the names of package site after the merge, and those that today's starters declare there. It takes the starter's
// side of a conflict.
func (pl planner) declaredInSite() (merged, ofStarter map[string]bool) {
	merged, ofStarter = map[string]bool{}, map[string]bool{}
	for _, name := range slices.Concat(slices.Collect(maps.Keys(pl.tracked)), slices.Collect(maps.Keys(pl.next))) {
		base, isInSite := strings.CutPrefix(name, siteFolder)
		if !isInSite || !isCode(base) || strings.Contains(base, "/") || name == oldNamesFile || name == oldTestNamesFile {
			continue
		}
		content, _ := pl.app.read(name) // the file may be new
		if content == nil && (pl.old[name] != nil || pl.isOfDeletedGroup(name)) {
			maps.Copy(ofStarter, declaredIn(name, pl.next[name]))
			continue
		}
		old, own, next := declaredIn(name, pl.old[name]), declaredIn(name, content), declaredIn(name, pl.next[name])
		maps.Copy(ofStarter, next)
		for _, declared := range slices.Concat(slices.Collect(maps.Keys(own)), slices.Collect(maps.Keys(next))) {
			if !old[declared] || own[declared] && next[declared] {
				merged[declared] = true
			}
		}
	}
	return merged, ofStarter
}
