package update

import (
	"bytes"
	"go/ast"
	"go/parser"
	"go/token"
	"go/types"
	"slices"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/starter"
)

// featureList is the function features in a Go file.
type featureList struct {
	*ast.FuncDecl
	code []byte
}

// featureListIn returns false if some code has no function features.
func featureListIn(code []byte) (featureList, bool) {
	parsed, err := parser.ParseFile(token.NewFileSet(), "", code, parser.ParseComments|parser.SkipObjectResolution)
	if err != nil {
		return featureList{}, false
	}
	for _, declaration := range parsed.Decls {
		if function, ok := declaration.(*ast.FuncDecl); ok && function.Recv == nil && function.Name.Name == "features" {
			return featureList{function, code}, true
		}
	}
	return featureList{}, false
}

// offset returns the index of a position in the only file of its set.
func offset(position token.Pos) int { return int(position) - 1 }

func (l featureList) comment() []byte {
	if l.Doc == nil {
		return nil
	}
	return l.code[offset(l.Doc.Pos()):offset(l.Pos())]
}

// withTodaysFeatureList gives an old starter's file the function features of today's. The merge then keeps the developer's list.
func withTodaysFeatureList(old, next []byte) []byte {
	from, hasList := featureListIn(old)
	to, hasNextList := featureListIn(next)
	if !hasList || !hasNextList {
		return old
	}
	return slices.Concat(old[:offset(from.Pos())-len(from.comment())], to.comment(), next[offset(to.Pos()):offset(to.End())], old[offset(from.End()):])
}

// withFeatureList makes the developer's function features return today's type, if a file has it. old and next are the starter's app.go.
func withFeatureList(code, old, next []byte, hasTeams bool) []byte {
	list, found := featureListIn(code)
	if !found {
		return code
	}
	type edit struct {
		from, to token.Pos
		text     string
	}
	var edits []edit
	convert := func(features []ast.Expr) {
		for _, f := range features {
			if call := types.ExprString(f); hasTeams && (call == "teamFeature()" || call == "membershipFeature()") {
				continue
			}
			start := "fromOld("
			if literal, ok := f.(*ast.CompositeLit); ok && literal.Type == nil {
				start += "feature"
			}
			edits = append(edits, edit{f.Pos(), f.Pos(), start}, edit{f.End(), f.End(), ")"})
		}
	}
	for node := range ast.Preorder(list.FuncDecl) {
		switch node := node.(type) {
		case *ast.ArrayType:
			if types.ExprString(node) == "[]feature" {
				edits = append(edits, edit{node.Pos(), node.End(), "[]Feature"})
			}
		case *ast.CompositeLit:
			if node.Type != nil && types.ExprString(node.Type) == "[]feature" {
				convert(node.Elts)
			}
		case *ast.CallExpr:
			if types.ExprString(node.Fun) == "append" && !node.Ellipsis.IsValid() {
				convert(node.Args[1:])
			}
		}
	}
	from, _ := featureListIn(old)
	to, _ := featureListIn(next)
	if comment := list.comment(); comment != nil && from.FuncDecl != nil && to.FuncDecl != nil && bytes.Equal(starter.WithUnixLines(comment), from.comment()) {
		edits = append(edits, edit{list.Doc.Pos(), list.Pos(), string(starter.WithLineEndsOf(code, to.comment()))})
	}
	slices.SortStableFunc(edits, func(a, b edit) int { return int(b.from - a.from) })
	for _, e := range edits {
		code = slices.Concat(code[:offset(e.from)], []byte(e.text), code[offset(e.to):])
	}
	return code
}
