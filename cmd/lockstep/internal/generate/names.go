package generate

import (
	"fmt"
	"regexp"
	"slices"
	"strings"

	"github.com/jinzhu/inflection"
)

// maxName lets two names fit into that of an index, which has 63 bytes on PostgreSQL, and into that of a live query, which has 64.
const maxName = 27

// name is written in lower case, with underscores between its words: order_item.
type name string

var (
	validName    = regexp.MustCompile(`^[a-z][a-z0-9]*(_[a-z0-9]+)*$`)
	wordBoundary = regexp.MustCompile(`([a-z0-9])([A-Z])|([A-Z])([A-Z][a-z]{2})`)
	initialisms  = strings.Fields("api csv faq html http iban id ip isbn json pdf sku sql uri url uuid vat")
)

// init adds the common words that the rules of package inflection get wrong.
func init() {
	inflection.AddSingular(`^(.*ave|curve|drive|glove|olive|reserve|sleeve|valve|base|cache|niche|.*ause|.*ouse|excuse|tie|calorie)s$`, "${1}")
	inflection.AddSingular(`^(bonus|campus|census|virus|lens|gas|canvas)(es)?$`, "${1}")
	inflection.AddPlural(`^(bonus|campus|census|virus|lens|gas|canvas)(es)?$`, "${1}es")
	inflection.AddIrregular("criterion", "criteria")
}

// parseName also accepts OrderItem and order-item.
func parseName(typed string) (name, error) {
	text := wordBoundary.ReplaceAllString(strings.TrimSpace(typed), "${1}${3}_${2}${4}")
	text = strings.ToLower(strings.NewReplacer("-", "_", " ", "_").Replace(text))
	if !validName.MatchString(text) {
		return "", fmt.Errorf("%q cannot be a name: begin with a letter, and use only a to z, digits and single underscores, as in order_items", typed)
	}
	if len(text) > maxName {
		return "", fmt.Errorf("the name %q has %d characters, and the limit is %d", text, len(text), maxName)
	}
	return name(text), nil
}

// Words returns "order item".
func (n name) Words() string {
	words := strings.Split(string(n), "_")
	for i, word := range words {
		if slices.Contains(initialisms, word) {
			words[i] = strings.ToUpper(word)
		}
	}
	return strings.Join(words, " ")
}

// hasInitialism reports whether the label of a name has capitals that a program cannot guess, as in "VAT rate".
func (n name) hasInitialism() bool { return n.Words() != strings.ToLower(n.Words()) }

// Label returns "Order item".
func (n name) Label() string { return capitalize(n.Words()) }

// Exported returns "OrderItem".
func (n name) Exported() string {
	var b strings.Builder
	for word := range strings.FieldsSeq(n.Words()) {
		b.WriteString(capitalize(word))
	}
	return b.String()
}

// Local returns "orderItem".
func (n name) Local() string {
	first, rest, _ := strings.Cut(string(n), "_")
	return first + name(rest).Exported()
}

// Dashed returns "order-item".
func (n name) Dashed() string { return strings.ReplaceAll(string(n), "_", "-") }

func (n name) plural() name   { return n.inflect(inflection.Plural) }
func (n name) singular() name { return n.inflect(inflection.Singular) }

func (n name) inflect(change func(string) string) name {
	last := strings.LastIndex(string(n), "_") + 1
	return n[:last] + name(change(string(n[last:])))
}

func capitalize(text string) string { return strings.ToUpper(text[:1]) + text[1:] }

// closest returns the candidate that a text is a misspelling of, or "".
func closest(text string, candidates []string) string {
	best, least := "", 3
	for _, candidate := range candidates {
		if d := editDistance(text, candidate); d < least && d < len(text) {
			best, least = candidate, d
		}
	}
	return best
}

// editDistance counts the bytes to insert, delete or replace in a to get b.
func editDistance(a, b string) int {
	row := make([]int, len(b)+1)
	for j := range row {
		row[j] = j
	}
	for i := range len(a) {
		above := slices.Clone(row)
		row[0] = i + 1
		for j := range len(b) {
			row[j+1] = 1 + min(above[j], above[j+1], row[j])
			if a[i] == b[j] {
				row[j+1] = above[j]
			}
		}
	}
	return row[len(b)]
}
