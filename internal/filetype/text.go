package filetype

import (
	"bytes"
	"regexp"
	"strings"

	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/transform"
)

// decodeText returns head without a byte order mark, and reports whether it had one. After the mark of UTF-16, it converts head to UTF-8.
func decodeText(head []byte) (text []byte, hasMark bool) {
	text, _, _ = transform.Bytes(unicode.BOMOverride(transform.Nop), head) // it replaces a character within which the head ends
	return text, !bytes.Equal(text, head)
}

// isCleanText reports whether text has no unusual control characters. Its encoding can be any that includes ASCII.
func isCleanText(text []byte) bool { return countControls(text) == 0 }

// isMostlyText is like isCleanText, but allows the control characters that logs of terminals, line breaks from Word, separators of
// databases and the end of a file from DOS have.
func isMostlyText(text []byte) bool {
	if at := bytes.IndexByte(text, 0); at >= 0 {
		// A page in UTF-16 or UTF-32 has NUL in its first character, and examineText could not read it.
		return at >= 4 && countControls(text) <= len(text)/25 // random bytes have a ninth
	}
	return countControls(text) <= 1+len(text)/4
}

func countControls(text []byte) (n int) {
	for _, b := range text {
		if b < ' ' && strings.IndexByte("\t\n\f\r\x1b", b) < 0 {
			n++
		}
	}
	return n
}

var (
	// prolog matches one thing that can precede the first element: a comment, an instruction, a declaration, or the end of a DOCTYPE.
	prolog   = regexp.MustCompile(`(?s)^(<!--.*?(-->|$)|<\?[^>]*>?|<![^>\[]*[>\[]?|\]\s*>)`)
	startTag = regexp.MustCompile(`(?i)^<(?:!doctype\s+(html)\b|(?:[\w.-]+:)?([a-z_][\w.-]*)[\s/>])`)
)

// rootOf returns the name of a text's first element in lower case and without a prefix, and reports whether the text begins with
// markup. The name is empty if other text precedes the element.
func rootOf(text []byte) (name string, isMarkup bool) {
	text = bytes.TrimSpace(text)
	isMarkup = bytes.HasPrefix(text, []byte("<"))
	for {
		if tag := startTag.FindSubmatch(text); tag != nil {
			return strings.ToLower(string(tag[1]) + string(tag[2])), isMarkup
		}
		skipped := len(prolog.Find(text))
		if skipped == 0 {
			return "", isMarkup
		}
		text = bytes.TrimSpace(text[skipped:])
	}
}
