package collation

import (
	"cmp"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"golang.org/x/text/collate"
	"golang.org/x/text/language"

	"github.com/lockstep-go/lockstep/internal/testing/seedtest"
)

func TestOrderFollowsTheLanguage(t *testing.T) {
	t.Parallel()
	for tag, order := range map[string]string{
		"de-AT":           "Of|Öl|Z 9|Z 10",
		"de-u-co-phonebk": "Öl|Of|Z 9|Z 10",
		"sv":              "Of|Z 9|Z 10|Öl",
		"nb":              "Zebra|Ære|Øl|Ål",
		"cs":              "a cz|a h|a ch|a i",
	} {
		texts := strings.Split(order, "|")
		slices.Reverse(texts)
		slices.SortFunc(texts, readerOrder(language.MustParse(tag)))
		if got := strings.Join(texts, "|"); got != order {
			t.Errorf("%s: got %s, want %s", tag, got, order)
		}
	}
}

func TestShortcutsDecideAsTheCollatorDoes(t *testing.T) {
	t.Parallel()
	random := rand.New(rand.NewPCG(seedtest.Seed(t), 0))
	parts := strings.Split("a|A|ä|c|h|ch|z|aa|I|i|j|v|W|y|t|dzs|\u030a|ß|ss| | |-|.|0|00|1|9|10|８|٣|é|e\u0301|Я", "|")
	randomText := func() (text string) {
		for range random.IntN(4) {
			text += parts[random.IntN(len(parts))]
		}
		return text
	}
	for name := range strings.FieldsSeq("en de sv cs da et lt tr hu fi") {
		tag := language.MustParse(name)
		compare, collator := readerOrder(tag), collate.New(tag)
		for range 20_000 {
			start := randomText()
			a, b := start+randomText(), start+randomText()
			want := cmp.Or(collator.Compare(appendSortable(nil, a), appendSortable(nil, b)), strings.Compare(a, b))
			if got := compare(a, b); got != want || compare(b, a) != -want {
				t.Fatalf("%s: %+q and %+q compare as %d, want %d", tag, a, b, got, want)
			}
		}
	}
}
