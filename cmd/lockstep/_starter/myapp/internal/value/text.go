package value

import (
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"

	"github.com/lockstep-go/lockstep/table"
)

// Line returns the clean form of a text of one line, as a table stores it: with one space between its words, and nothing invisible around it.
func Line(text string) string { return table.CleanLine(text) }

// Lines returns the clean form of a text of several lines, as a table stores it: with no blank lines around it, and \n for each line break.
func Lines(text string) string { return table.CleanText(text) }

// isInvisible reports whether a character shows nothing by itself.
func isInvisible(r rune) bool { return Line(string(r)) == "" }

// dropStray removes a character that Line removes even within a word, such as the soft hyphen.
func dropStray(r rune) rune {
	if Line("-"+string(r)+"-") == "--" {
		return -1
	}
	return r
}

// simplify prepares an address. It replaces full-width characters, and removes invisible ones.
func simplify(text string) string {
	return strings.TrimSpace(strings.Map(dropFormat, norm.NFKC.String(text)))
}

// dropFormat removes characters such as joiners and the marks of direction.
func dropFormat(r rune) rune {
	if unicode.Is(unicode.Cf, r) {
		return -1
	}
	return r
}
