package merge

import (
	"regexp"
	"slices"
	"strings"
	"unicode"
)

// line is a line of Go or of a template.
type line struct {
	text  string   // with its line break
	words []string // each with the spaces before it
	// key is what a diff compares. The end of a block also has the line that has opened it, because a diff would otherwise take the end of
	// one block for that of another.
	key []string
}

// word matches a quoted text, a comment, a name or any other sign.
var word = regexp.MustCompile(`\s*(?:"(?:[^"\\]|\\.)*"|//(?:.*\S)?|[\pL\pN_]+|\S)`)

// startTag matches a line that opens an element and does not close it.
var startTag = regexp.MustCompile(`^\s*<\w(?:[^<]*[^/<])?>\s*$`)

func linesOf(text string) []line {
	var lines []line
	lastAt := map[int]line{} // by indentation
	for text := range strings.Lines(text) {
		l := line{text: strings.TrimSuffix(text, "\n") + "\n", words: word.FindAllString(text, -1)}
		l.key = l.bareWords()
		if l.closesBlock() {
			l.key = append(l.key, lastAt[l.indentation()].bareWords()...)
		}
		if !l.isBlank() {
			lastAt[l.indentation()] = l
		}
		lines = append(lines, l)
	}
	return lines
}

func (l line) bareWords() []string {
	bare := make([]string, len(l.words))
	for i, word := range l.words {
		bare[i] = strings.TrimSpace(word)
	}
	return bare
}

func (l line) keyAtAnyDepth() string { return strings.Join(l.key, " ") }
func (l line) keyAtItsDepth() string { return l.text[:l.indentation()] + l.keyAtAnyDepth() }

// unaligned has one space in place of several, because gofmt aligns all lines of a struct again after one new field.
func (l line) unaligned() string {
	return strings.Join(strings.FieldsFunc(l.text, func(r rune) bool { return r == ' ' }), " ")
}

// names returns the words of the key that are more than a sign.
func (l line) names() []string {
	return slices.DeleteFunc(slices.Clone(l.key), func(word string) bool { return len(word) == 1 && !unicode.IsLetter(rune(word[0])) })
}

func (l line) indentation() int { return len(l.text) - len(strings.TrimLeft(l.text, " \t")) }
func (l line) isBlank() bool    { return len(l.words) == 0 }
func (l line) isComment() bool  { return l.beginsWith("//", "<!--") }

func (l line) closesBlock() bool { return l.beginsWith("}", ")", "]", "</") }

func (l line) opensBlock() bool {
	code := slices.DeleteFunc(l.bareWords(), func(word string) bool { return strings.HasPrefix(word, "//") })
	return len(code) > 0 && slices.Contains([]string{"{", "(", "["}, code[len(code)-1]) || startTag.MatchString(l.text)
}

func (l line) beginsWith(signs ...string) bool {
	return slices.ContainsFunc(signs, func(sign string) bool { return strings.HasPrefix(l.text[l.indentation():], sign) })
}

// depthOf returns how many more blocks some lines open than they close.
func depthOf(lines []line) int {
	depth := 0
	for _, l := range lines {
		if l.opensBlock() {
			depth++
		}
		if l.closesBlock() {
			depth--
		}
	}
	return depth
}

func textOf(lines []line) string {
	var text strings.Builder
	for _, l := range lines {
		text.WriteString(l.text)
	}
	return text.String()
}

func equal(a, b []line) bool {
	return slices.EqualFunc(a, b, func(a, b line) bool { return slices.Equal(a.bareWords(), b.bareWords()) })
}

func contains(lines, part []line) bool {
	for start := 0; start+len(part) <= len(lines); start++ {
		if equal(lines[start:start+len(part)], part) {
			return true
		}
	}
	return false
}
