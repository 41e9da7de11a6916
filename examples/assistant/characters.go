package main

import (
	"encoding/json"
	"regexp"
	"strings"
	"unicode/utf8"
)

// rawText is what stands between the quotes of a JSON string. It is not decoded yet, because a server may send the parts of one character
// in several events, and each part alone would become U+FFFD.
type rawText string

func (t *rawText) UnmarshalJSON(data []byte) error {
	var text *string
	if err := json.Unmarshal(data, &text); err != nil || text == nil {
		return err
	}
	*t = rawText(data[1 : len(data)-1])
	return nil
}

func (t rawText) decode() (text string) {
	_ = json.Unmarshal([]byte(`"`+t+`"`), &text) // it consists of valid strings
	return text
}

// textDecoder decodes the texts of one stream.
type textDecoder struct {
	begun rawText // the start of a character whose end is still to come
}

// decode returns the characters that are complete with the next text.
func (d *textDecoder) decode(next rawText) string {
	raw := d.begun + next
	if text := raw.decode(); !strings.HasSuffix(text, "\uFFFD") {
		d.begun = ""
		return text
	}
	end := startOfIncomplete(string(raw))
	d.begun = raw[end:]
	return raw[:end].decode()
}

// firstHalf matches the first of the two escapes that JSON has for a character such as an emoji.
var firstHalf = regexp.MustCompile(`(?i)\\ud[89ab][0-9a-f]{2}$`)

// startOfIncomplete returns where a text ends with the first of two escapes or with a part of a UTF-8 sequence, or else its length.
func startOfIncomplete(raw string) int {
	if half := firstHalf.FindString(raw); half != "" {
		return len(raw) - len(half)
	}
	for i := max(len(raw)-utf8.UTFMax, 0); i < len(raw); i++ {
		if !utf8.FullRuneInString(raw[i:]) {
			return i
		}
	}
	return len(raw)
}
