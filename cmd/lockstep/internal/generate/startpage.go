package generate

import (
	"bytes"
	"fmt"
	"go/ast"
	"go/types"
	"regexp"
	"slices"
	"strings"

	"github.com/lockstep-go/lockstep/cmd/lockstep/internal/gosource"
)

// chatFiles have the example chat: the first in a new application, and the second in one that began with release 0.5 or 0.6.
var chatFiles = []string{"features/chat/chat.go", "internal/site/chat.go"}

// chatPath matches the constant with the address of the example chat. Its groups are the start, the name and the address.
var chatPath = regexp.MustCompile(`(?m)^((?:const|\t)\s*((?:chat)?Path)\s*=\s*)"([^"]*)"`)

// planStartPage moves the example chat to /chat, so that the start page can lead to a team. Any other feature keeps the start page.
func (app *application) planStartPage() (notes []string, err error) {
	start := "The start page leads to a team."
	for _, s := range app.sources {
		found := chatPath.FindSubmatch(s.content)
		isChat := slices.Contains(chatFiles, s.name) && found != nil
		switch {
		case isChat && string(found[3]) == "/":
			if other := app.claims[pageRoute("/chat")]; other != "" {
				return nil, fmt.Errorf("teams move the example chat to /chat, which %s already has: give %s in %s a free path", other, found[2], s.name)
			}
			app.change(file{s.name, bytes.Replace(s.content, found[0], slices.Concat(found[1], []byte(`"/chat"`)), 1)})
			notes = append(notes, "The example chat has moved to /chat.")
		case !s.isTest() && servesStartPage(s.syntax):
			start = fmt.Sprintf("%s keeps the start page, so users find their teams at /teams.", s.name)
		}
		if isChat {
			notes = append(notes, "All users share the example chat, whatever their teams are. Delete it before you deploy.")
		}
	}
	return append([]string{start}, notes...), nil
}

// servesStartPage reports whether a file has a feature's route GET "/", with that text or with a constant of the file.
func servesStartPage(source *ast.File) bool {
	constants := textsIn(source)
	found := false
	ast.Inspect(source, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.FuncDecl:
			return gosource.FunctionName(node) != "App.routes" // each feature replaces the start page in there
		case *ast.CallExpr:
			function := types.ExprString(node.Fun)
			_, path := registeredBy(node, constants)
			found = found || strings.HasSuffix(function, ".Get") && len(node.Args) == 2 && path == "/"
			return !strings.HasSuffix(function, ".Route") // the paths in there have a prefix
		}
		return true
	})
	return found
}
