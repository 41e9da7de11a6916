package update

import (
	"bytes"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Package site exports a name of the flat starter by giving it a capital. That changes many lines, and each would be a conflict with an
// edit beside it. So the move gives those capitals to both the old starter and the developer's file, and the merge does not see them.

var (
	// word matches a string, a name, or any other character. The helpers of tests count as one word with their package.
	word   = regexp.MustCompile(`"(?:\\.|[^"\\\n])*"|(?:sitetest\.)?\w+|\S`)
	nolint = regexp.MustCompile(`//nolint:.*`)
	// fieldOfTests matches the fields of the tests' site that have new names. No alias can stand for a field.
	fieldOfTests = regexp.MustCompile(`\bs\.(app|mailbox)\b`)
)

// withExports gives a file the capitals that the starter has given to its version of it. old and next are nil for a file of the developer.
//
// It finds the lines of old that differ from one of next only by capitals, and changes each such word wherever it has the same neighbors.
// So it also reaches a declaration or a field in a line that the developer has changed. In a test, the whole line must be the same,
// because the old helpers have other results than the new ones.
func withExports(name string, content, old, next []byte) []byte {
	placeOf := func(words []string, i int) string {
		if isTest(name) {
			return strconv.Itoa(i) + " " + strings.Join(words, " ")
		}
		return strings.Join(slices.Concat([]string{""}, words, []string{""})[i:i+3], " ")
	}
	today := map[string][][]string{}
	for line := range bytes.Lines(next) {
		words := wordsOf(line)
		today[withoutCapitals(words)] = append(today[withoutCapitals(words)], words)
	}
	exported := map[string]string{} // by place
	for line := range bytes.Lines(old) {
		words := wordsOf(line)
		alike := today[withoutCapitals(words)]
		if len(alike) == 0 || slices.ContainsFunc(alike, func(other []string) bool { return slices.Equal(other, words) }) {
			continue
		}
		for i, w := range alike[0] {
			if w != words[i] {
				exported[placeOf(words, i)] = w
			}
		}
	}
	result := []byte{}
	for line := range bytes.Lines(content) {
		words, i := wordsOf(line), -1
		result = append(result, word.ReplaceAllFunc(line, func(w []byte) []byte {
			if i++; i < len(words) && exported[placeOf(words, i)] != "" {
				return []byte(exported[placeOf(words, i)])
			}
			return w
		})...)
	}
	if isTest(name) {
		return fieldOfTests.ReplaceAllFunc(result, func(field []byte) []byte { return slices.Concat(field[:2], bytes.ToUpper(field[2:3]), field[3:]) })
	}
	return result
}

func wordsOf(line []byte) []string {
	return word.FindAllString(nolint.ReplaceAllString(string(line), ""), -1)
}

func withoutCapitals(words []string) string {
	return strings.ReplaceAll(strings.ToLower(strings.Join(words, " ")), "sitetest.", "")
}
