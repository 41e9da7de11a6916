package merge

import (
	"bytes"
	"go/ast"
	"go/format"
	"go/parser"
	"go/token"
	"regexp"
	"slices"
	"strconv"
	"strings"

	"golang.org/x/tools/go/ast/astutil"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/templcode"
)

// importBlock matches the imports of a generated file. They are not merged as lines, because the owner's code decides which ones it needs.
var importBlock = regexp.MustCompile(`(?ms)^import \(\n.*?^\)\n`)

// imported is a line of an import block.
type imported struct{ alias, path string }

func (i imported) name() string {
	if i.alias != "" {
		return i.alias
	}
	return starter.NameOf(i.path)
}

// repairImports gives a merged text those imports of the rendering that it uses, and removes the others. The owner's further imports stay.
func (r rendering) repairImports(name, text string) string {
	own, end := importsOf(text)
	old, _ := importsOf(r.old)
	next, _ := importsOf(r.next)
	positions := token.NewFileSet()
	head, err := parser.ParseFile(positions, name, text[:end], parser.ParseComments)
	if err != nil {
		return text
	}
	used, isValid := packagesUsedIn(name, text)
	hasName := func(all []imported, name string) bool {
		return slices.ContainsFunc(all, func(i imported) bool { return i.name() == name })
	}
	hasChanged := false
	for _, i := range old {
		hasMoved := !slices.Contains(next, i) && hasName(next, i.name())
		if (hasMoved || isValid && !used[i.name()]) && astutil.DeleteNamedImport(positions, head, i.alias, i.path) {
			own, hasChanged = slices.DeleteFunc(own, func(other imported) bool { return other == i }), true
		}
	}
	for _, i := range next {
		if (used[i.name()] || !isValid && !slices.Contains(old, i)) && !hasName(own, i.name()) {
			hasChanged = astutil.AddNamedImport(positions, head, i.alias, i.path) || hasChanged
		}
	}
	var repaired bytes.Buffer
	if !hasChanged || format.Node(&repaired, positions, head) != nil {
		return text
	}
	return strings.TrimSuffix(repaired.String(), "\n") + text[end:]
}

// importsOf returns the imports of a Go file or of a template, and the offset at which they end.
func importsOf(text string) (all []imported, end int) {
	syntax, err := parser.ParseFile(token.NewFileSet(), "", text, parser.ImportsOnly)
	if err != nil {
		return nil, 0
	}
	last := syntax.Name.End()
	if len(syntax.Decls) > 0 {
		last = syntax.Decls[len(syntax.Decls)-1].End()
	}
	for _, spec := range syntax.Imports {
		var i imported
		if i.path, _ = strconv.Unquote(spec.Path.Value); spec.Name != nil { // the parser has checked the path
			i.alias = spec.Name.Name
		}
		all = append(all, i)
	}
	return all, int(last - syntax.FileStart)
}

// packagesUsedIn returns the names before a dot that a file does not declare. It reports whether the file's syntax is valid.
func packagesUsedIn(name, text string) (used map[string]bool, isValid bool) {
	code := []byte(text)
	if templcode.IsTemplate(name) {
		var err error
		if code, err = templcode.Generate(name, code); err != nil || strings.Contains(text, firstMarker) {
			return nil, false
		}
	}
	syntax, err := parser.ParseFile(token.NewFileSet(), name, code, 0)
	if err != nil {
		return nil, false
	}
	used = map[string]bool{}
	for node := range ast.Preorder(syntax) {
		if selector, ok := node.(*ast.SelectorExpr); ok {
			if id, ok := selector.X.(*ast.Ident); ok && id.Obj == nil {
				used[id.Name] = true
			}
		}
	}
	return used, true
}
