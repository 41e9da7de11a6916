package filetype

import (
	"bytes"
	"encoding/binary"
	"regexp"
	"strings"
	"unicode/utf16"
	"unicode/utf8"
)

// decodeText returns head without a byte order mark, and converts UTF-16 and UTF-32 to UTF-8. It reports whether it has done either.
// If guess is set, it also recognizes UTF-16 without a mark. The head can end within a character.
func decodeText(head []byte, guess bool) (text []byte, isEncoded bool) {
	if rest, ok := bytes.CutPrefix(head, []byte("\uFEFF")); ok {
		return rest, true
	}
	for _, order := range []binary.ByteOrder{binary.LittleEndian, binary.BigEndian} {
		switch {
		case len(head) >= 4 && order.Uint32(head) == 0xFEFF:
			return fromUTF32(head[4:], order), true
		case len(head) >= 2 && order.Uint16(head) == 0xFEFF:
			return fromUTF16(head[2:], order), true
		case guess && beginsAsUTF16(head, order):
			return fromUTF16(head, order), true
		}
	}
	return head, false
}

// beginsAsUTF16 reports whether the first two characters are from Latin-1 if head is read as UTF-16.
func beginsAsUTF16(head []byte, order binary.ByteOrder) bool {
	isLatin := func(unit uint16) bool { return unit >= '\t' && unit <= 0xFF }
	return len(head) >= 4 && isLatin(order.Uint16(head)) && isLatin(order.Uint16(head[2:]))
}

func fromUTF16(encoded []byte, order binary.ByteOrder) []byte {
	var units []uint16
	for ; len(encoded) >= 2; encoded = encoded[2:] {
		units = append(units, order.Uint16(encoded))
	}
	return []byte(string(utf16.Decode(units)))
}

func fromUTF32(encoded []byte, order binary.ByteOrder) []byte {
	var text []byte
	for ; len(encoded) >= 4; encoded = encoded[4:] {
		text = utf8.AppendRune(text, rune(order.Uint32(encoded)))
	}
	return text
}

// isCleanText reports whether text has no unusual control characters. Its encoding can be any that includes ASCII.
func isCleanText(text []byte) bool { return countControls(text) == 0 }

// isMostlyText is like isCleanText, but allows the control characters that logs of terminals, line breaks from Word, separators of
// databases and the end of a file from DOS have.
func isMostlyText(text []byte) bool {
	if bytes.IndexByte(text, 0) >= 0 {
		return countControls(text) <= len(text)/25 // random bytes have a ninth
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
