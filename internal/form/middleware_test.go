package form

import (
	"fmt"
	"os"
	"regexp"
	"strings"
	"testing"
)

func TestClientRecognizesMiddlewareByTheSamePatterns(t *testing.T) {
	const module = "../../static/src/page/middleware.js"
	source, err := os.ReadFile(module)
	if err != nil {
		t.Fatal(err)
	}
	for function, pattern := range map[string]*regexp.Regexp{"isCSRFName": csrfName, "isPerRequestName": perRequestName} {
		want := fmt.Sprintf("%s = (name) => /%s/i.test(name);", function, strings.TrimPrefix(pattern.String(), "(?i)"))
		if !strings.Contains(string(source), want) {
			t.Errorf("%s lacks %s", module, want)
		}
	}
}
