// Package tidy removes what comes along when users type or paste a text.
package tidy

import (
	"regexp"
	"strings"
	"unicode"

	"golang.org/x/text/unicode/norm"
)

// lineBreaks has those of Windows, of old programs and of word processors.
var lineBreaks = strings.NewReplacer("\r\n", "\n", "\r", "\n", "\v", "\n", "\f", "\n", "\u0085", "\n", "\u2028", "\n", "\u2029", "\n")

// Words returns the clean form of a text without line breaks: it has one space between its words, nothing invisible around it, and é as
// one character. The joiners inside of emoji and of Persian words stay.
func Words(text string) string {
	if isCleanASCII(text) { // as most cells of an import are
		return text
	}
	words := strings.FieldsFunc(strings.Map(dropStray, text), func(r rune) bool {
		return unicode.IsSpace(r) && r != '\u3000' // Japanese names have this wide space on purpose
	})
	return compose(TrimEnd(strings.TrimLeftFunc(strings.Join(words, " "), isInvisible)))
}

func isCleanASCII(text string) bool {
	return !strings.ContainsFunc(text, func(r rune) bool { return r < ' ' || r > '~' }) && !strings.Contains(" "+text+" ", "  ")
}

// Paragraphs returns the clean form of a text with line breaks: it has no blank lines around it, \n for each line break, and é as
// one character. Indentation and the spaces inside of it stay.
func Paragraphs(text string) string {
	text = TrimEnd(strings.Map(dropStray, lineBreaks.Replace(text)))
	blank := strings.TrimSuffix(text, strings.TrimLeftFunc(text, isInvisible))
	return compose(text[strings.LastIndex(blank, "\n")+1:])
}

// compose returns the form NFC, except that each ideograph stays. NFC would replace about a thousand of them by others that look different,
// such as U+FA19, which Japanese names have on purpose.
func compose(text string) string {
	if norm.NFC.IsNormalString(text) {
		return text
	}
	return withoutIdeographs.ReplaceAllStringFunc(text, norm.NFC.String)
}

var withoutIdeographs = regexp.MustCompile(`\P{Han}+`)

// TrimEnd removes the invisible characters after a text, except those that choose the picture of its last emoji, as in ❤️ and some flags.
func TrimEnd(text string) string {
	visible := strings.TrimRightFunc(text, isInvisible)
	if visible == "" {
		return ""
	}
	return strings.TrimSuffix(text, strings.TrimLeftFunc(text[len(visible):], isEmojiSuffix))
}

func isEmojiSuffix(r rune) bool {
	return unicode.Is(unicode.Variation_Selector, r) || r >= '\U000E0020' && r <= '\U000E007F'
}

func isInvisible(r rune) bool {
	const blankBraille = '\u2800'
	return r == blankBraille ||
		unicode.In(r, unicode.White_Space, unicode.Cf, unicode.Variation_Selector, unicode.Other_Default_Ignorable_Code_Point)
}

// dropStray removes what comes along when text is copied, and is no part of any spelling: control characters, the soft hyphen, the
// zero-width space, the word joiner and the byte order mark.
func dropStray(r rune) rune {
	if unicode.IsControl(r) && !unicode.IsSpace(r) || strings.ContainsRune("\u00AD\u200B\u2060\uFEFF", r) {
		return -1
	}
	return r
}
