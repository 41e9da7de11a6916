package static_test

import (
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"github.com/lockstep-go/lockstep/static"
)

func TestS28_TextsHasTheArgumentOfEachCallOfTranslate(t *testing.T) {
	modules, err := filepath.Glob("src/*/*.js")
	if err != nil {
		t.Fatal(err)
	}
	var said []string
	for _, name := range modules {
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for _, call := range regexp.MustCompile(`\btranslate\(\s*`).FindAllIndex(source, -1) {
			rest := string(source[call[1]:])
			literal, _ := strconv.QuotedPrefix(rest)
			if !strings.HasPrefix(literal, `"`) || !strings.HasPrefix(strings.TrimLeft(rest[len(literal):], " \t\n,"), ")") {
				t.Errorf("%s: the argument of translate(%.40s must be one literal in double quotes", name, rest)
			}
			text, _ := strconv.Unquote(literal)
			said = append(said, text)
		}
	}
	slices.Sort(said)
	if got, want := static.Texts(), slices.Compact(said); len(want) == 0 || !slices.Equal(got, want) {
		t.Errorf("Texts() = %q, the modules have %q", got, want)
	}
}

// A sentence outside of translate would stay English on every page.
func TestS28_ClientHasNoSentenceForVisitorsOutsideOfTranslate(t *testing.T) {
	modules, err := filepath.Glob("src/*/*.js")
	if err != nil {
		t.Fatal(err)
	}
	sentence := regexp.MustCompile("(translate\\(\\s*)?[\"`][A-Z][a-z]+ [^\"`]*[.…?][\"`]")
	forDevelopers := regexp.MustCompile(`^\s*(//|/?\*)|console\.|Error\(`)
	for _, name := range modules {
		if filepath.Base(name) == "warnings.js" { // it writes only to the console
			continue
		}
		source, err := os.ReadFile(name)
		if err != nil {
			t.Fatal(err)
		}
		for line := range strings.Lines(string(source)) {
			for _, match := range sentence.FindAllStringSubmatch(line, -1) {
				if match[1] == "" && !forDevelopers.MatchString(line) {
					t.Errorf("%s: %s is not passed to translate", name, match[0])
				}
			}
		}
	}
}
