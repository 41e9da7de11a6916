package repotest

import (
	"os"
	"regexp"
	"strings"
	"testing"
)

// The server and webtest must recognize the same fields as the browser client.
func TestGoAndTheClientHaveTheSamePatterns(t *testing.T) {
	t.Chdir(mainFolder)
	for _, c := range []struct{ goFile, variable, module, declaration string }{
		{"internal/form/middleware.go", "csrfName", "static/src/page/middleware.js", "isCSRFName = (name) => "},
		{"internal/form/middleware.go", "perRequestName", "static/src/page/middleware.js", "isPerRequestName = (name) => "},
		{"web/webtest/drafts.go", "secretHint", "static/src/fields/entries.js", "SECRET_HINT = "},
	} {
		source, err := os.ReadFile(c.goFile)
		must(t, err)
		pattern := regexp.MustCompile(c.variable + " += " + regexp.QuoteMeta("regexp.MustCompile(`(?i)") + "(.+)`").FindSubmatch(source)
		if pattern == nil {
			t.Fatalf("%s has no pattern %s", c.goFile, c.variable)
		}
		script, err := os.ReadFile(c.module)
		must(t, err)
		if want := c.declaration + "/" + string(pattern[1]) + "/i"; !strings.Contains(string(script), want) {
			t.Errorf("%s lacks %s: change it together with %s in %s", c.module, want, c.variable, c.goFile)
		}
	}
}
