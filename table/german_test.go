package table_test

import (
	"regexp"
	"slices"
	"testing"

	"github.com/lockstep-go/lockstep/internal/texts"
	_ "github.com/lockstep-go/lockstep/table"
	"github.com/lockstep-go/lockstep/web"
)

func TestEachTextHasAGermanOneWithItsPlaceholders(t *testing.T) {
	placeholders := func(text string) []string {
		return slices.Sorted(slices.Values(regexp.MustCompile(`\{\w+\}`).FindAllString(text, -1)))
	}
	all := web.Texts()
	for _, english := range all {
		if german := texts.German[english]; german == "" || !slices.Equal(placeholders(german), placeholders(english)) {
			t.Errorf("%q is %q in German", english, german)
		}
	}
	for english := range texts.German {
		if !slices.Contains(all, english) {
			t.Errorf("%q has a translation, and is no text", english)
		}
	}
}
