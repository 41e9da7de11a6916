package generate

import (
	"fmt"
	"go/ast"
	"go/token"
	"go/types"
	"regexp"
	"strings"
)

// chatAtStart matches the constant of the example chat while the chat is the start page.
var chatAtStart = regexp.MustCompile(`(?m)^((?:const|\t)\s*chatPath\s*=\s*)"/"`)

func pageRoute(path string) claim { return claim(fmt.Sprintf("the route GET %q", path)) }

// planStartPage moves the example chat to /chat, so that the start page can lead to a team. Any other feature keeps the start page.
func (app *application) planStartPage() (changed []file, notes []string, err error) {
	start := "The start page leads to a team."
	for _, source := range app.sources {
		if source.name == "chat.go" && chatAtStart.Match(source.content) {
			if other := app.claims[pageRoute("/chat")]; other != "" {
				return nil, nil, fmt.Errorf("teams move the example chat to /chat, which %s already has: give chatPath in chat.go a free path", other)
			}
			source.content = chatAtStart.ReplaceAll(source.content, []byte(`$1"/chat"`))
			changed = append(changed, source)
			notes = append(notes, "The example chat has moved to /chat.")
		}
		parsed, err := source.parse(token.NewFileSet())
		if err != nil {
			return nil, nil, err
		}
		if !strings.HasSuffix(source.name, "_test.go") && servesStartPage(parsed) {
			start = fmt.Sprintf("%s keeps the start page, so users find their teams at /teams.", source.name)
		}
	}
	if app.claims[identifier("chatPath")] != "" {
		notes = append(notes, "All users share the example chat, whatever their teams are. Delete it before you deploy.")
	}
	return changed, append([]string{start}, notes...), nil
}

// servesStartPage reports whether a file has a feature's route GET "/", with that text or with a constant of the file.
func servesStartPage(source *ast.File) bool {
	isStart := map[string]bool{`"/"`: true}
	for node := range ast.Preorder(source) {
		if spec, ok := node.(*ast.ValueSpec); ok && len(spec.Values) == 1 && types.ExprString(spec.Values[0]) == `"/"` {
			isStart[spec.Names[0].Name] = true
		}
	}
	found := false
	ast.Inspect(source, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			return node.Name.Name != "routes" // each feature replaces the start page of app.routes
		case *ast.CallExpr:
			function := types.ExprString(node.Fun)
			found = found || strings.HasSuffix(function, ".Get") && len(node.Args) == 2 && isStart[types.ExprString(node.Args[0])]
			return !strings.HasSuffix(function, ".Route") // the paths in there have a prefix
		}
		return true
	})
	return found
}
