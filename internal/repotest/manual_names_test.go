package repotest

import (
	"go/ast"
	"go/parser"
	"go/token"
	"maps"
	"path"
	"regexp"
	"slices"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/internal/testing/manualtest"
)

// namedPackages are the folders of the packages whose names the manual uses in its sentences and tables.
var namedPackages = []string{
	"actors", "livequery", "metrics", "realtime", "runtime", "runtime/admin", "runtime/runtimetest", "runtime/store/mysql", "runtime/store/postgres",
	"runtime/store/sqlite", "static/chromiumtest", "views", "web", "web/dashboard", "web/files", "web/webtest",
}

var (
	inlineCode    = regexp.MustCompile("`([^`\n]+)`")
	qualifiedName = regexp.MustCompile(`\b([a-z]+)\.([A-Z]\w*)`)
)

func TestManualNamesOnlyWhatExists(t *testing.T) {
	t.Chdir(mainFolder)
	declared := map[string][]string{} // by the name of the package
	for file, text := range textsOf(t, ".go") {
		if folder := path.Dir(file); slices.Contains(namedPackages, folder) && !strings.HasSuffix(file, "_test.go") {
			declared[path.Base(folder)] = append(declared[path.Base(folder)], declarationsIn(t, text)...)
		}
	}
	for page, text := range manualPages(t) {
		for _, code := range inlineCode.FindAllString(codeInPage.ReplaceAllString(text, ""), -1) {
			for _, name := range qualifiedName.FindAllStringSubmatch(code, -1) {
				if names, isOurs := declared[name[1]]; isOurs && !slices.Contains(names, name[2]) {
					t.Errorf("%s names %s, which does not exist", page, name[0])
				}
			}
		}
	}
}

// declarationsIn returns the names that a Go file declares in its package.
func declarationsIn(t *testing.T, source string) (names []string) {
	t.Helper()
	file, err := parser.ParseFile(token.NewFileSet(), "", source, parser.SkipObjectResolution)
	must(t, err)
	ast.Inspect(file, func(node ast.Node) bool {
		switch node := node.(type) {
		case *ast.File, *ast.GenDecl:
			return true
		case *ast.FuncDecl:
			if node.Recv == nil {
				names = append(names, node.Name.Name)
			}
		case *ast.TypeSpec:
			names = append(names, node.Name.Name)
		case *ast.ValueSpec:
			for _, name := range node.Names {
				names = append(names, name.Name)
			}
		}
		return false
	})
	return names
}

var (
	joinedStrings = regexp.MustCompile("[\"`] ?\\+\\s+[\"`]")
	quoteInTable  = regexp.MustCompile("(?m)^\\| `([^`]+ [^`]+)`")
)

// Readers search that page for the text of their log.
func TestTroubleshootingQuotesTheLibrary(t *testing.T) {
	t.Chdir(mainFolder)
	sources := textsOf(t, ".go", ".js")
	maps.DeleteFunc(sources, func(file, _ string) bool { return strings.HasSuffix(file, "_test.go") })
	library := joinedStrings.ReplaceAllString(strings.Join(slices.Collect(maps.Values(sources)), "\n"), "")

	page := manualPages(t)["docs/troubleshooting.md"]
	var quotes []string
	for _, block := range manualtest.Blocks(page) {
		if block.Language == "text" {
			quotes = append(quotes, strings.TrimSpace(block.Code))
		}
	}
	for _, row := range quoteInTable.FindAllStringSubmatch(page, -1) {
		quotes = append(quotes, row[1])
	}
	if len(quotes) == 0 {
		t.Fatal("the page quotes nothing")
	}
	for _, quote := range quotes {
		if !strings.Contains(library, quote) {
			t.Errorf("no source file has the text %q", quote)
		}
	}
}
