package search

import (
	"fmt"
	"strings"
	"sync"
	"unicode/utf8"

	"golang.org/x/text/unicode/norm"
)

// PostgreSQL needs far longer to simplify a text than to match a pattern. So a search first rejects most rows with the patterns of this file.
// BenchmarkSketches measures what that saves.

// outlineOf returns a pattern for LIKE, such as %t%e%a% for "tea". It matches at least each ASCII text in lower case whose simple form
// contains the word.
func outlineOf(word string) string {
	var outline strings.Builder
	outline.WriteString("%")
	for _, letter := range word {
		outline.WriteString(likeEscaper.Replace(string(letter)) + "%")
	}
	return outline.String()
}

// sketched are the characters that a sketch can judge: the alphabets from Latin to Arabic, punctuation, Japanese, Chinese and Korean.
const sketched = "\t-\u06FF\u1E00-\u1EFF\u2010-\u2027\u20AC\u3000-\u3096\u30A0-\u30FF\u4E00-\u9FFF\uAC00-\uD7A3"

// sketchOf returns a regular expression with which PostgreSQL rejects most texts before it simplifies them. It matches at least each text
// whose simple form contains the word. For "tea" it is roughly [tTţ…]'*[eEé…]'*[aAä…]|[æ…], whose last part accepts each text with a
// character that does not stand for exactly one letter.
func sketchOf(word string) string {
	const maxLetters = 4 // more are slower, and reject few further texts
	known := loadAlphabet()
	letters := []rune(word)
	letters = letters[:min(len(letters), maxLetters)]
	var classes []string
	for _, letter := range letters {
		classes = append(classes, fmt.Sprintf(`[\U%08X%s]`, letter, known.variants[letter]))
	}
	ends := string(letters[0]) + string(letters[len(letters)-1])
	var ligatures []rune
	for _, ligature := range known.ligatures {
		if strings.Contains(word, ligature.letters) || strings.ContainsAny(ligature.letters, ends) {
			ligatures = append(ligatures, ligature.character)
		}
	}
	return strings.Join(classes, "['’]*") + "|[" + known.marks + string(ligatures) + "]|[^" + sketched + "]"
}

// alphabet groups the sketched characters by what Simplify does with them.
type alphabet struct {
	variants  map[rune]string // the other characters that become a letter, such as "EÉé" for e
	ligatures []ligature      // those that become several letters
	marks     string          // those that vanish or can join their neighbor, except for the two usual apostrophes
}

type ligature struct {
	character rune
	letters   string
}

var loadAlphabet = sync.OnceValue(func() alphabet {
	known := alphabet{variants: map[rune]string{}}
	for _, r := range charactersOf(sketched) {
		form := Simplify(string(r))
		letter, size := utf8.DecodeRuneInString(form)
		switch {
		case r == '\'' || r == '’':
		case form == "" || !norm.NFC.PropertiesString(form).BoundaryBefore():
			known.marks += string(r)
		case size < len(form):
			known.ligatures = append(known.ligatures, ligature{r, form})
		case letter != r:
			known.variants[letter] += string(r)
		}
	}
	return known
})
