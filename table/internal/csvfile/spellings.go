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
	leadBytes       = 8   // before a special character in a long word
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
	notUTF8, inUTF8, err := findExcerpts(content)
	if err != nil {
		return nil, err
	}
	// Files that were joined can have lines of both kinds. The user then sees that no answer fits all of them.
	excerpts := append(tellApart(notUTF8), inUTF8[:min(len(inUTF8), 1)]...)
	if len(excerpts) == 0 {
		return nil, nil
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

// excerpt is the part of a line around a special byte, which is NUL or outside of ASCII.
type excerpt struct {
	content []byte
	isCut   bool // at its start
}

// excerptAt returns an excerpt that shows the byte at a position. It begins with the line or the word if that is near.
func excerptAt(line []byte, at int) excerpt {
	start := 0
	if at > 2*leadBytes {
		start = bytes.LastIndexAny(line[:at], " ,;\t") + 1
	}
	if at-start > 2*leadBytes {
		start = at - leadBytes
		for start > 0 && isSpecial(line[start-1]) { // that byte can be the first half of a character
			start--
		}
	}
	return excerpt{bytes.Clone(line[start:min(len(line), start+excerptBytes)]), start > 0}
}

func isSpecial(b byte) bool { return b == 0 || b >= utf8.RuneSelf }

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

// findExcerpts returns the first excerpt for each special byte, separately for the lines that are UTF-8 and for the others.
func findExcerpts(content io.Reader) (notUTF8, inUTF8 []excerpt, err error) {
	var seenNotUTF8, seenInUTF8 [256]bool
	lines := bufio.NewScanner(transform.NewReader(content, &lineEnds{}))
	lines.Buffer(nil, 4*maxRowBytes) // UTF-32 has four bytes for a letter
	lines.Split(scanSpecialLines)
	for lines.Scan() {
		line, found, seen := lines.Bytes(), &inUTF8, &seenInUTF8
		if bytes.IndexByte(line, 0) >= 0 || bytes.ContainsRune(line, utf8.RuneError) {
			found, seen = &notUTF8, &seenNotUTF8
		}
		for at, b := range line {
			if isSpecial(b) && !seen[b] {
				seen[b], *found = true, append(*found, excerptAt(line, at))
			}
		}
	}
	if errors.Is(lines.Err(), bufio.ErrTooLong) {
		return nil, nil, Refuse(textLongRow)
	}
	return notUTF8, inUTF8, lines.Err()
}

// scanSpecialLines is bufio.ScanLines, but skips the lines before the next special byte in one step.
func scanSpecialLines(data []byte, atEOF bool) (advance int, line []byte, err error) {
	plain := data
	if at := slices.IndexFunc(data, isSpecial); at >= 0 {
		plain = data[:at]
	}
	skipped := bytes.LastIndexByte(plain, '\n') + 1
	advance, line, err = bufio.ScanLines(data[skipped:], atEOF)
	return skipped + advance, line, err
}

// tellApart chooses among excerpts until no further one makes two answers differ that look alike. "Kovács" is the same in Windows-1252 and
// Windows-1250, so the user also needs "Szőke".
func tellApart(candidates []excerpt) (chosen []excerpt) {
	answers := make([]string, len(encodings)) // what each encoding shows so far
	for different := 0; ; {
		var best excerpt
		var withBest []string
		for _, x := range candidates {
			with := slices.Clone(answers)
			for i, e := range encodings {
				with[i] += strings.ReplaceAll(x.in(e), "Ð", "Đ") + "\n" // the Icelandic letter looks like the Croatian one
			}
			if n := len(slices.Compact(slices.Sorted(slices.Values(with)))); n > different {
				best, withBest, different = x, with, n
			}
		}
		if withBest == nil {
			return chosen
		}
		chosen, answers = append(chosen, best), withBest
	}
}
