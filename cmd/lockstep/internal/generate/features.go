package generate

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"
)

// featureList is the file that has the function features.
type featureList file

// with returns the file with a call of a function at the end of the list. All other bytes stay as they are.
func (l featureList) with(function string) (file, error) { return l.add(function, l.insertLast) }

// withFirst is like with, but puts the call at the start of the list.
func (l featureList) withFirst(function string) (file, error) { return l.add(function, l.insertFirst) }

func (l featureList) add(function string, insert func(call string, list *ast.CompositeLit, source *token.File) []byte) (file, error) {
	positions := token.NewFileSet()
	parsed, err := parser.ParseFile(positions, l.name, l.content, parser.SkipObjectResolution)
	if err != nil {
		return file{}, err
	}
	list := findList(parsed)
	if list == nil {
		return file{}, fmt.Errorf("the function features in %s has no list []feature{…} to which %s() could be added", l.name, function)
	}
	call := function + "()"
	if slices.ContainsFunc(list.Elts, func(e ast.Expr) bool { return types.ExprString(e) == call }) {
		return file(l), nil // the developer has deleted the feature's files, to generate them again
	}
	return file{l.name, insert(call, list, positions.File(list.Pos()))}, nil
}

func (l featureList) insertFirst(call string, list *ast.CompositeLit, source *token.File) []byte {
	if len(list.Elts) == 0 {
		return l.insertLast(call, list, source)
	}
	first := list.Elts[0].Pos()
	at, text := source.Offset(first), call+", "
	if line := source.Line(list.Lbrace); source.Line(first) > line { // a comment above the first feature stays with it
		at, text = source.Offset(source.LineStart(line+1)), "\t\t"+call+","+lineEnd(l.content)
	}
	return slices.Concat(l.content[:at], []byte(text), l.content[at:])
}

func (l featureList) insertLast(call string, list *ast.CompositeLit, source *token.File) []byte {
	end := source.Offset(list.Rbrace)
	before, after := l.content[:end], l.content[end:]
	lastLine := before[bytes.LastIndexByte(before, '\n')+1:]
	switch {
	case len(bytes.TrimSpace(lastLine)) == 0:
		call = "\t" + call + "," + lineEnd(l.content) + string(lastLine)
	case len(list.Elts) > 0 && !bytes.HasSuffix(bytes.TrimSpace(before), []byte(",")):
		call = ", " + call
	}
	return slices.Concat(before, []byte(call), after)
}

func findList(source *ast.File) *ast.CompositeLit {
	for _, declaration := range source.Decls {
		if function, ok := declaration.(*ast.FuncDecl); !ok || function.Name.Name != "features" {
			continue
		}
		for node := range ast.Preorder(declaration) {
			if list, ok := node.(*ast.CompositeLit); ok && list.Type != nil && types.ExprString(list.Type) == "[]feature" {
				return list
			}
		}
	}
	return nil
}

func lineEnd(content []byte) string {
	if bytes.Contains(content, []byte("\r\n")) {
		return "\r\n"
	}
	return "\n"
}
