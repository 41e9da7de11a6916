package csvfile

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"
	"unicode/utf8"

	"golang.org/x/text/transform"
)

// The limits of the line that shows an encoding.
const (
	leadBytes       = 8   // before its first special character
	shownCharacters = 30  // fit beside a radio button on a phone
	excerptBytes    = 512 // that are decoded; they give more than shownCharacters in each encoding
)

// Spelling is an encoding with a sample of the file as it reads that. It is stored.
type Spelling struct {
	Encoding string   `json:"encoding"`
	Lines    []string `json:"words"`
}

// Script returns the English name of the alphabet or region that the encoding serves, or "".
func (s Spelling) Script() string {
	e, _ := findEncoding(s.Encoding)
	return e.script
}

// spellingsOf returns a Spelling for each encoding, or none for a file of plain ASCII. Only the start of a file is known to be the start of
// a character in UTF-16 and UTF-32, so these show the first line.
func spellingsOf(content io.Reader, start []byte) ([]Spelling, error) {
	excerpts, err := chooseExcerpts(content)
	if len(excerpts) == 0 || err != nil {
		return nil, err
	}
	spellings := make([]Spelling, len(encodings))
	for i, e := range encodings {
		shown := excerpts
		if e.script == "" && e.name != UTF8 {
			shown = []excerpt{{content: start}}
		}
		spellings[i].Encoding = e.name
		for _, x := range shown {
			spellings[i].Lines = append(spellings[i].Lines, x.in(e))
		}
	}
	return spellings, nil
}

// excerpt is the part of a line from shortly before its first special byte, which is NUL or outside of ASCII.
type excerpt struct {
	content []byte
	isCut   bool // at its start
	variety int  // the number of different special bytes that the user will see
}

func excerptOf(line []byte) (x excerpt) {
	isSpecial := func(b byte) bool { return b == 0 || b >= utf8.RuneSelf }
	first := slices.IndexFunc(line, isSpecial)
	if first < 0 {
		return x
	}
	if x.isCut = first > 2*leadBytes; x.isCut {
		line = line[first-leadBytes:]
	}
	x.content = line[:min(len(line), excerptBytes)]
	var seen [256]bool
	for _, b := range line[:min(len(line), shownCharacters)] {
		if isSpecial(b) && !seen[b] {
			seen[b], x.variety = true, x.variety+1
		}
	}
	return x
}

// in returns the first line of the excerpt that is not blank.
func (x excerpt) in(e namedEncoding) string {
	text, _ := io.ReadAll(decoded(bytes.NewReader(x.content), e.decoder())) // a decoder replaces what it cannot read
	line, _, _ := strings.Cut(strings.TrimSpace(string(text)), "\n")
	if x.isCut {
		line = "…" + line
	}
	if characters := []rune(line); len(characters) > shownCharacters {
		return string(characters[:shownCharacters]) + "…"
	}
	return line
}

// chooseExcerpts returns the line with the most variety among those that are not UTF-8, and the one among those that are. Variety tells
// similar encodings apart. Files that were joined can have lines of both kinds, and the user then sees that no answer fits all of them.
func chooseExcerpts(content io.Reader) ([]excerpt, error) {
	var notUTF8, inUTF8 excerpt
	lines := bufio.NewScanner(transform.NewReader(content, &lineEnds{}))
	lines.Buffer(nil, 4*maxRowBytes) // UTF-32 has four bytes for a letter
	for lines.Scan() {
		line, best := lines.Bytes(), &inUTF8
		if bytes.IndexByte(line, 0) >= 0 || bytes.ContainsRune(line, utf8.RuneError) {
			best = &notUTF8
		}
		if x := excerptOf(line); x.variety > best.variety {
			x.content = bytes.Clone(x.content)
			*best = x
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return nil, Refuse(textLongRow)
	}
	return slices.DeleteFunc([]excerpt{notUTF8, inUTF8}, func(x excerpt) bool { return x.variety == 0 }), lines.Err()
}
