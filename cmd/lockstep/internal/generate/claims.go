package generate

import (
	"cmp"
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"path"
	"strconv"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/gosource"
)

// claim is a name that an application can have only once. It reads as part of a sentence: `the form "add_note"`.
type claim string

func pageRoute(path string) claim { return claim(fmt.Sprintf("the route GET %q", path)) }
func rowPage(table name) claim    { return claim(fmt.Sprintf("the page for the rows of %q", table)) }

func (c claim) isRoute() bool { return strings.HasPrefix(string(c), "the route ") }

// identifier is a name that the package in a folder can have only once. A method has its receiver's type before it: App.routes.
type identifier struct{ folder, name string }

// registrars says what the first text among the arguments of a function names.
var registrars = map[string]string{
	"actors.Define":          "the actor type or live query",
	"actors.CommitAction":    "the commit action",
	"table.NewUpdate":        "the commit action",
	"table.NewActor":         "the actor type or live query",
	"actors.Job":             "the job",
	"livequery.New":          "the actor type or live query",
	"table.NewList":          "the actor type or live query",
	"table.NewOne":           "the actor type or live query",
	"table.NewHistory":       "the actor type or live query",
	"table.NewDeleted":       "the actor type or live query",
	"table.NewChoices":       "the actor type or live query",
	"table.NewFieldChoices":  "the actor type or live query",
	"table.NewFilterChoices": "the actor type or live query",
	"dashboard.Mount":        "the route GET",
	"views.DefineForm":       "the form",
}

// routerMethods are the registrars that are methods of a router.
var routerMethods = map[string]string{"Get": "the route GET", "Mount": "the route GET", "Route": "the route GET", "Post": "the route POST"}

// identifiers returns what a file declares for its package.
func (s source) identifiers() []identifier {
	var all []identifier
	for _, name := range gosource.Declared(s.syntax) {
		all = append(all, identifier{path.Dir(s.name), name})
	}
	return all
}

// claims returns the names that a file gives to Lockstep, to the router and to package site. Those of a test are in no program.
func (s source) claims() []claim {
	if s.isTest() {
		return nil
	}
	var claims []claim
	for _, d := range declarationsIn(s.syntax) {
		claims = append(claims, d.claims()...)
	}
	constants := textsIn(s.syntax)
	for node := range ast.Preorder(s.syntax) {
		switch node := node.(type) {
		case *ast.CallExpr:
			if what, text := registeredBy(node, constants); what != "" && text != "" {
				claims = append(claims, claim(what+" "+strconv.Quote(text)))
			}
		case *ast.CompositeLit:
			claims = append(claims, rowPagesIn(node)...)
		}
	}
	return claims
}

// textsIn returns the constants and variables that a file declares with a text, by their names.
func textsIn(syntax *ast.File) map[string]string {
	texts := map[string]string{}
	for node := range ast.Preorder(syntax) {
		if spec, ok := node.(*ast.ValueSpec); ok && len(spec.Values) == 1 {
			texts[spec.Names[0].Name] = firstText(spec.Values)
		}
	}
	return texts
}

// registeredBy returns the kind of name that a call registers, and that name. Either is "" if it registers none.
func registeredBy(call *ast.CallExpr, constants map[string]string) (what, text string) {
	function, _, _ := strings.Cut(types.ExprString(call.Fun), "[")
	method, isMethod := call.Fun.(*ast.SelectorExpr)
	if registrars[function] == "" && isMethod && len(call.Args) > 1 { // a route has a handler
		return routerMethods[method.Sel.Name], cmp.Or(firstText(call.Args[:1]), constants[types.ExprString(call.Args[0])])
	}
	return registrars[function], firstText(call.Args)
}

// rowPagesIn returns the claims of a literal, if that is a site.RowPages.
func rowPagesIn(literal *ast.CompositeLit) []claim {
	if literal.Type == nil || !strings.HasSuffix("."+types.ExprString(literal.Type), ".RowPages") {
		return nil
	}
	var claims []claim
	for _, element := range literal.Elts {
		if pair, ok := element.(*ast.KeyValueExpr); ok {
			claims = append(claims, rowPage(name(firstText([]ast.Expr{pair.Key}))))
		}
	}
	return claims
}

func firstText(args []ast.Expr) string {
	for _, arg := range args {
		if literal, ok := arg.(*ast.BasicLit); ok && literal.Kind == token.STRING {
			text, _ := strconv.Unquote(literal.Value) // the parser has checked it
			return text
		}
	}
	return ""
}
