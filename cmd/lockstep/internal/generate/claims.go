package generate

import (
	"go/ast"
	"go/token"
	"go/types"
	"strconv"
	"strings"
)

// claim is a name that an application can have only once. It reads as part of a sentence: `the form "add_note"`.
type claim string

func identifier(name string) claim { return claim("the identifier " + name) }

// registrars says what the first text among the arguments of a function names. A method has no receiver here.
// The functions that end with ChoicesOf are those of the starter of release 0.6.
var registrars = map[string]string{
	"actors.Define":         "the actor type or live query",
	"actors.Job":            "the job",
	"livequery.New":         "the actor type or live query",
	"table.ChoicesOf":       "the actor type or live query",
	"table.TeamChoicesOf":   "the actor type or live query",
	"table.MemberChoicesOf": "the actor type or live query",
	"table.SharedChoicesOf": "the actor type or live query",
	"table.NewList":         "the actor type or live query",
	"table.NewOne":          "the actor type or live query",
	"table.NewChoices":      "the actor type or live query",
	"views.DefineForm":      "the form",
	"Get":                   "the route GET",
	"Mount":                 "the route GET",
	"Route":                 "the route GET",
	"Post":                  "the route POST",
}

// declarations returns the identifiers of a file's package. A method has its receiver's type before it: app.routes.
func declarations(source *ast.File) []claim {
	var claims []claim
	ast.Inspect(source, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.FuncDecl:
			name := node.Name.Name
			if node.Recv.NumFields() > 0 {
				name = strings.TrimPrefix(types.ExprString(node.Recv.List[0].Type), "*") + "." + name
			}
			claims = append(claims, identifier(name))
		case *ast.TypeSpec:
			claims = append(claims, identifier(node.Name.Name))
		case *ast.ValueSpec:
			for _, name := range node.Names {
				if name.Name != "_" {
					claims = append(claims, identifier(name.Name))
				}
			}
		}
		return false
	})
	return claims
}

// registrations returns the names that a file gives to Lockstep and to the router.
func registrations(source *ast.File) []claim {
	var claims []claim
	for node := range ast.Preorder(source) {
		call, isCall := node.(*ast.CallExpr)
		if !isCall {
			continue
		}
		function, _, _ := strings.Cut(types.ExprString(call.Fun), "[")
		what := registrars[function]
		if method, isMethod := call.Fun.(*ast.SelectorExpr); what == "" && isMethod && len(call.Args) > 1 { // a route has a handler
			what = registrars[method.Sel.Name]
			if strings.HasSuffix(method.Sel.Name, "ListRoutes") { // serves a list that is also on other pages
				what = registrars["Get"]
			}
		}
		if text := firstText(call.Args); what != "" && text != "" {
			claims = append(claims, claim(what+" "+strconv.Quote(text)))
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
