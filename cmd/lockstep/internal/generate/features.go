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
func (l featureList) with(function string) (file, error) {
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
	end := positions.Position(list.Rbrace).Offset
	before, after := l.content[:end], l.content[end:]
	lastLine := before[bytes.LastIndexByte(before, '\n')+1:]
	switch {
	case len(bytes.TrimSpace(lastLine)) == 0:
		call = "\t" + call + "," + lineEnd(l.content) + string(lastLine)
	case len(list.Elts) > 0 && !bytes.HasSuffix(bytes.TrimSpace(before), []byte(",")):
		call = ", " + call
	}
	return file{l.name, slices.Concat(before, []byte(call), after)}, nil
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
