package csvfile

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"
	stdunicode "unicode"
	"unicode/utf8"

	"golang.org/x/text/encoding"
	"golang.org/x/text/encoding/charmap"
	"golang.org/x/text/encoding/japanese"
	"golang.org/x/text/encoding/korean"
	"golang.org/x/text/encoding/simplifiedchinese"
	"golang.org/x/text/encoding/traditionalchinese"
	"golang.org/x/text/encoding/unicode"
	"golang.org/x/text/encoding/unicode/utf32"
	"golang.org/x/text/runes"
	"golang.org/x/text/transform"
)

// UTF8 is the name of that encoding.
const UTF8 = "UTF-8"

// The limits of the words that show an encoding.
const (
	maxSpecimenBytes = 60
	leastShownWords  = 3
	mostShownWords   = 6
)

var (
	utf16Little = unicode.UTF16(unicode.LittleEndian, unicode.IgnoreBOM)
	utf16Big    = unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)
)

type namedEncoding struct {
	name string // is stored
	encoding.Encoding
}

// byteOrderMarks has UTF-32 first, because its mark begins like that of UTF-16.
var byteOrderMarks = []struct {
	mark string
	namedEncoding
}{
	{"\xFF\xFE\x00\x00", namedEncoding{"UTF-32", utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM)}},
	{"\x00\x00\xFE\xFF", namedEncoding{"UTF-32", utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM)}},
	{"\xFF\xFE", namedEncoding{"UTF-16", utf16Little}},
	{"\xFE\xFF", namedEncoding{"UTF-16", utf16Big}},
}

// unmarkedEncodings are those in which a file without the mark of UTF-16 or UTF-32 can be. The user sees them in this order.
var unmarkedEncodings = []namedEncoding{
	{UTF8, unicode.UTF8},
	{"Windows-1252", charmap.Windows1252},
	{"Windows-1250", charmap.Windows1250},
	{"Windows-1251", charmap.Windows1251},
	{"Mac Roman", charmap.Macintosh},
	{"Shift-JIS", japanese.ShiftJIS},
	{"GB18030", simplifiedchinese.GB18030},
	{"Big5", traditionalchinese.Big5},
	{"EUC-KR", korean.EUCKR},
	{"Windows-1253", charmap.Windows1253},
	{"Windows-1254", charmap.Windows1254},
	{"Windows-1255", charmap.Windows1255},
	{"Windows-1256", charmap.Windows1256},
	{"Windows-1257", charmap.Windows1257},
	{"Windows-874", charmap.Windows874},
	{"ISO-8859-2", charmap.ISO8859_2},
	{"ISO-8859-15", charmap.ISO8859_15},
	{"DOS-850", charmap.CodePage850},
	{"DOS-866", charmap.CodePage866},
	{"KOI8-R", charmap.KOI8R},
}

// Spelling is an encoding that a file can have, with some of the file's words as it reads them.
type Spelling struct {
	Encoding string   `json:"encoding"`
	Words    []string `json:"words"`
}

// findEncoding takes the chosen encoding, unless the file is in UTF-16 or UTF-32.
func (f *File) findEncoding(chosen string) error {
	start, err := io.ReadAll(io.LimitReader(f.content(), 4096))
	if err != nil {
		return err
	}
	begins := func(signature string) bool { return bytes.HasPrefix(start, []byte(signature)) }
	switch {
	case begins("PK\x03\x04"), begins("\xD0\xCF\x11\xE0"):
		return Refuse(textSpreadsheet)
	case begins("%PDF-"), begins("\x1F\x8B"), begins(`{\rtf`):
		return Refuse(textNoText)
	}
	for _, bom := range byteOrderMarks {
		if begins(bom.mark) {
			f.Encoding, f.encoding, f.HasBOM = bom.name, bom.Encoding, true
			return nil
		}
	}
	if wide := utf16Of(start); wide != nil {
		f.Encoding, f.encoding = "UTF-16", wide
		return nil
	}
	if bytes.ContainsRune(start, 0) {
		return Refuse(textNoText)
	}
	if f.HasBOM = begins(BOM); f.HasBOM { // some programs put it before another encoding
		whole := f.content
		f.content = func() io.Reader {
			content := bufio.NewReader(whole())
			_, _ = content.Discard(len(BOM)) // the next read repeats an error
			return content
		}
	}
	specimens, err := collectSpecimens(f.content())
	if err != nil {
		return err
	}
	f.Spellings, f.DoubtsEncoding = spellingsOf(specimens, f.HasBOM), slices.ContainsFunc(specimens, isNoUTF8)
	if f.Encoding = f.Spellings[0].Encoding; slices.ContainsFunc(f.Spellings, func(s Spelling) bool { return s.Encoding == chosen }) {
		f.Encoding = chosen
	}
	f.encoding = unmarkedEncodings[slices.IndexFunc(unmarkedEncodings, func(e namedEncoding) bool { return e.name == f.Encoding })].Encoding
	return nil
}

// utf16Of recognizes UTF-16 by the zero that each digit, separator and Latin letter has. It returns nil for other encodings.
func utf16Of(start []byte) encoding.Encoding {
	var zeros [2]int // at even and at odd positions
	for i, b := range start {
		if b == 0 {
			zeros[i%2]++
		}
	}
	switch least := len(start) / 20; {
	case zeros[1] > max(least, 4*zeros[0]):
		return utf16Little
	case zeros[0] > max(least, 4*zeros[1]):
		return utf16Big
	}
	return nil
}

func isNoUTF8(word string) bool { return !utf8.ValidString(word) }

// collectSpecimens returns words that together have each byte of the content outside of ASCII, once in valid UTF-8 and once in any other
// word. It reads the whole file, because its only accent can be in the last line.
func collectSpecimens(content io.Reader) ([]string, error) {
	var specimens []string
	var seenInUTF8, seenInOthers [256]bool
	words := bufio.NewScanner(content)
	words.Buffer(nil, 2*maxRowBytes)
	words.Split(splitWords)
	for words.Scan() {
		word, seen, isNew := words.Bytes(), &seenInOthers, false
		if utf8.Valid(word) {
			seen = &seenInUTF8
		}
		for _, b := range word {
			isNew = isNew || b >= utf8.RuneSelf && !seen[b]
			seen[b] = true
		}
		if isNew {
			specimens = append(specimens, string(word))
		}
	}
	if errors.Is(words.Err(), bufio.ErrTooLong) {
		return nil, Refuse(textLongRow)
	}
	return specimens, words.Err()
}

// splitWords is a bufio.SplitFunc. It splits only at bytes that are no part of a character in any of the encodings.
func splitWords(data []byte, atEnd bool) (advance int, word []byte, err error) {
	if i := slices.IndexFunc(data, func(b byte) bool { return b < '0' || b == ';' }); i >= 0 {
		return i + 1, data[:i], nil
	}
	if atEnd && len(data) > 0 {
		return len(data), data, nil
	}
	return 0, nil, nil
}

// spellingsOf returns the encodings that can read all specimens, and of those that read them alike the first. UTF-8 needs only one of them,
// because files that were joined can have two encodings.
func spellingsOf(specimens []string, hasBOM bool) []Spelling {
	var spellings []Spelling
	isLost := func(word string) bool {
		return strings.ContainsFunc(word, func(r rune) bool { return r == utf8.RuneError || r >= 0x80 && stdunicode.IsControl(r) })
	}
	for _, e := range unmarkedEncodings {
		words := make([]string, len(specimens))
		for i, specimen := range specimens {
			words[i], _ = e.NewDecoder().String(specimen) // it replaces what it cannot read
		}
		fits := !slices.ContainsFunc(words, isLost)
		if e.name == UTF8 {
			fits = len(specimens) == 0 || hasBOM || slices.ContainsFunc(specimens, utf8.ValidString)
		}
		if fits && !slices.ContainsFunc(spellings, func(s Spelling) bool { return slices.Equal(s.Words, words) }) {
			spellings = append(spellings, Spelling{e.name, words})
		}
	}
	shown := chooseShownWords(specimens, spellings)
	for i, s := range spellings {
		spellings[i].Words = nil
		for _, n := range shown {
			spellings[i].Words = append(spellings[i].Words, shorten(s.Words[n], maxSpecimenBytes))
		}
	}
	return spellings
}

// chooseShownWords returns the indexes of a few specimens by which the user can tell the spellings apart.
func chooseShownWords(specimens []string, spellings []Spelling) (shown []int) {
	show := func(n int) {
		if n >= 0 && len(shown) < mostShownWords && !slices.Contains(shown, n) {
			shown = append(shown, n)
		}
	}
	show(slices.IndexFunc(specimens, isNoUTF8))
	show(slices.IndexFunc(specimens, utf8.ValidString))
	for i, a := range spellings {
		for _, b := range spellings[:i] {
			for n := 0; n < len(specimens) && !slices.ContainsFunc(shown, func(n int) bool { return a.Words[n] != b.Words[n] }); n++ {
				if a.Words[n] != b.Words[n] {
					show(n)
				}
			}
		}
	}
	for n := 0; n < len(specimens) && len(shown) < leastShownWords; n++ {
		show(n)
	}
	return shown
}

// shorten cuts a text after some bytes, and leaves no half of a character.
func shorten(text string, bytes int) string {
	if len(text) <= bytes {
		return text
	}
	return strings.ToValidUTF8(text[:bytes], "") + "…"
}

// text returns the content from its start, in UTF-8, without byte order marks, and with \n at the end of each line. It has U+FFFD in place
// of bytes that the encoding lacks.
func (f *File) text() io.Reader {
	withoutBOM := runes.Remove(runes.Predicate(func(r rune) bool { return r == '\uFEFF' }))
	return transform.NewReader(f.content(), transform.Chain(f.encoding.NewDecoder(), withoutBOM, &lineEnds{}))
}

// lineEnds turns \r\n and \r into \n. "CSV (Macintosh)" has a lone \r.
type lineEnds struct {
	afterReturn bool
}

// Reset implements transform.Transformer.
func (l *lineEnds) Reset() { l.afterReturn = false }

// Transform implements transform.Transformer.
func (l *lineEnds) Transform(to, from []byte, _ bool) (written, read int, err error) {
	for i, b := range from {
		if written == len(to) {
			return written, i, transform.ErrShortDst
		}
		isSecondHalf := b == '\n' && l.afterReturn
		if l.afterReturn = b == '\r'; l.afterReturn {
			b = '\n'
		}
		if !isSecondHalf {
			to[written] = b
			written++
		}
	}
	return written, len(from), nil
}
