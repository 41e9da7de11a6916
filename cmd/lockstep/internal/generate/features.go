package generate

// An application has two lists of features, each named features: a variable in main.go, and a function in package site.

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/format"
	"go/token"
	"go/types"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/gosource"
	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// end is where a list gets an element.
type end int

const (
	first end = iota
	last
)

// addToMain imports a feature in package main, and adds it to the list there. Either may be left from a folder that was deleted.
func (app *application) addToMain(feature goPackage) error {
	list, err := app.listIn(".")
	if err != nil {
		return err
	}
	imports := list.syntax.Imports
	if i := slices.IndexFunc(imports, func(spec *ast.ImportSpec) bool { return importedPath(spec) == feature.importPath() }); i >= 0 {
		app.change(list.with(list.element(last, importedName(imports[i])+".Feature")))
		return nil
	}
	taken := each(imports, importedName)
	for id := range app.identifiers {
		if id.folder == "." {
			taken = append(taken, id.name)
		}
	}
	name := feature.nameAmong(taken)
	app.change(list.with(list.importOf(feature, name), list.element(last, name+".Feature")))
	return nil
}

// addToSite adds an element to the list in package site.
func (app *application) addToSite(at end, code string) error {
	list, err := app.listIn(siteFolder)
	if err == nil {
		app.change(list.with(list.element(at, code)))
	}
	return err
}

// featureList is a list of features in its file.
type featureList struct {
	source
	literal *ast.CompositeLit
	lines   *token.File
}

func (app *application) listIn(folder string) (featureList, error) {
	wanted := `"var features = []site.Feature{…}" in main.go`
	if folder == siteFolder {
		wanted = `"func features() []Feature { return []Feature{…} }" in ` + siteFolder + "/app.go"
	}
	if declaring := app.identifiers[identifier{folder, "features"}]; declaring != "" {
		if list, err := findList(app.current(declaring)); err != nil || list.literal != nil {
			return list, err
		}
	}
	return featureList{}, fmt.Errorf("the command adds a line to %s, and the application has no such list", wanted)
}

// findList leaves the literal nil if the file has no list.
func findList(f file) (featureList, error) {
	positions := token.NewFileSet()
	syntax, err := f.parse(positions)
	if err != nil {
		return featureList{}, err
	}
	list := featureList{source: source{f, syntax}, lines: positions.File(syntax.Pos())}
	var declaration ast.Node
	ast.Inspect(syntax, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			if gosource.FunctionName(node) == "features" {
				declaration = node
			}
			return false
		case *ast.ValueSpec:
			if node.Names[0].Name == "features" {
				declaration = node
			}
			return false
		}
		return true
	})
	if declaration == nil {
		return list, nil
	}
	for node := range ast.Preorder(declaration) {
		if literal, ok := node.(*ast.CompositeLit); ok && isListOfFeatures(literal.Type) {
			if list.literal == nil || len(literal.Elts) > len(list.literal.Elts) { // another can be for a special case
				list.literal = literal
			}
		}
	}
	return list, nil
}

func isListOfFeatures(goType ast.Expr) bool {
	slice, ok := goType.(*ast.ArrayType)
	return ok && strings.HasSuffix("."+types.ExprString(slice.Elt), ".Feature")
}

// insertion is a text for a place in a file. Its lines end with "\n".
type insertion struct {
	at   token.Pos
	text string
}

// with returns the file with insertions, which are in the order of their places. All other bytes stay as they are, except that a
// formatted file stays formatted.
func (l featureList) with(insertions ...insertion) file {
	lineEnd := "\n"
	if bytes.Contains(l.content, []byte("\r\n")) {
		lineEnd = "\r\n"
	}
	content := l.content
	for _, next := range slices.Backward(insertions) {
		at := l.lines.Offset(next.at)
		content = slices.Concat(content[:at], []byte(strings.ReplaceAll(next.text, "\n", lineEnd)), content[at:])
	}
	if bytes.Equal(formatted(l.content, lineEnd), l.content) {
		content = formatted(content, lineEnd)
	}
	return file{l.name, content}
}

// formatted returns what gofmt makes of some code, or the code itself if that fails.
func formatted(code []byte, lineEnd string) []byte {
	result, err := format.Source(starter.WithUnixLines(code))
	if err != nil {
		return code
	}
	return bytes.ReplaceAll(result, []byte("\n"), []byte(lineEnd))
}

// element returns what adds some code to the list. That is nothing if the list has it.
func (l featureList) element(at end, code string) insertion {
	list := l.literal
	indent := l.indentOf(list.Lbrace)
	line := indent + "\t" + code + ",\n"
	switch {
	case slices.ContainsFunc(list.Elts, func(e ast.Expr) bool { return types.ExprString(e) == code }):
		return insertion{at: list.Rbrace}
	case at == first && len(list.Elts) > 0 && l.line(list.Elts[0].Pos()) == l.line(list.Lbrace):
		return insertion{list.Elts[0].Pos(), code + ", "}
	case at == first && len(list.Elts) > 0: // a comment above the first feature stays with it
		return insertion{l.lines.LineStart(l.line(list.Lbrace) + 1), line}
	case l.beginsLine(list.Rbrace):
		return insertion{l.startOfLine(list.Rbrace), line}
	case len(list.Elts) > 0:
		return insertion{list.Elts[len(list.Elts)-1].End(), ", " + code}
	}
	return insertion{list.Rbrace, "\n" + line + indent}
}

// importOf returns what imports a feature among the application's own packages, in the order of gofmt.
func (l featureList) importOf(feature goPackage, name string) insertion {
	for _, spec := range l.syntax.Imports {
		if other := importedPath(spec); strings.HasPrefix(other, feature.Module+"/") && other > feature.importPath() && l.beginsLine(spec.Pos()) {
			start := spec.Pos()
			if spec.Doc != nil {
				start = spec.Doc.Pos()
			}
			return insertion{l.startOfLine(start), l.indentOf(spec.Pos()) + feature.importAs(name) + "\n"}
		}
	}
	return insertion{l.syntax.Name.End(), "\n\nimport " + feature.importAs(name)}
}

func (l featureList) line(at token.Pos) int              { return l.lines.PositionFor(at, false).Line }
func (l featureList) startOfLine(at token.Pos) token.Pos { return l.lines.LineStart(l.line(at)) }

func (l featureList) beginsLine(at token.Pos) bool {
	return int(at-l.startOfLine(at)) == len(l.indentOf(at))
}

// indentOf returns the space with which the line of a place begins.
func (l featureList) indentOf(at token.Pos) string {
	rest := l.content[l.lines.Offset(l.startOfLine(at)):]
	return string(rest[:len(rest)-len(bytes.TrimLeft(rest, " \t"))])
}
