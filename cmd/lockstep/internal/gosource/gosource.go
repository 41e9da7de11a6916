// Package gosource answers the questions that several commands have about an application's Go code. It compiles nothing.
package gosource

import (
	"bytes"
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Declared returns the names that a file or one declaration gives to its package. A method has the name that FunctionName returns.
func Declared(node ast.Node) []string {
	var names []string
	ast.Inspect(node, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.FuncDecl:
			names = append(names, FunctionName(node))
		case *ast.TypeSpec:
			names = append(names, node.Name.Name)
		case *ast.ValueSpec:
			for _, name := range node.Names {
				names = append(names, name.Name)
			}
		}
		return false
	})
	return slices.DeleteFunc(names, func(name string) bool { return name == "_" || name == "init" })
}

// FunctionName returns the name of a function. A method has its type before it, as in App.routes.
func FunctionName(function *ast.FuncDecl) string {
	if function.Recv.NumFields() == 0 {
		return function.Name.Name
	}
	receiver := strings.TrimPrefix(types.ExprString(function.Recv.List[0].Type), "*")
	if receiver == "app" { // an alias in internal/site/oldnames.go, which the update of 0.7 has left in older applications
		receiver = "App"
	}
	return receiver + "." + function.Name.Name
}

var (
	embedDirective = regexp.MustCompile(`(?m)^\s*//go:embed\s(.*)`)
	embedPattern   = regexp.MustCompile("\"[^\"]*\"|`[^`]*`|\\S+")
)

// EmbedPatterns returns the patterns of the go:embed directives in some code, without quotes. A pattern can begin with "all:".
func EmbedPatterns(code []byte) []string {
	if !bytes.Contains(code, []byte("//go:embed")) { // much faster than the expression
		return nil
	}
	var patterns []string
	for _, directive := range embedDirective.FindAllSubmatch(code, -1) {
		for _, pattern := range embedPattern.FindAllString(string(directive[1]), -1) {
			if unquoted, err := strconv.Unquote(pattern); err == nil {
				pattern = unquoted
			}
			patterns = append(patterns, pattern)
		}
	}
	return patterns
}
