package csvfile

import (
	"bufio"
	"bytes"
	"errors"
	"io"
	"slices"
	"strings"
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

	"github.com/lockstep-go/lockstep/internal/texts"
)

// The names of the encodings that need no question.
const (
	UTF8  = "UTF-8"
	utf16 = "UTF-16"
)

var textWestern, textCentral, textCyrillic = texts.New("Western European"), texts.New("Central European"), texts.New("Cyrillic")

type namedEncoding struct {
	name   string // is stored
	script string // or "" for a form of Unicode
	encoding.Encoding
}

// encodings are those from which the user chooses, in this order.
var encodings = []namedEncoding{
	{"Windows-1252", textWestern, charmap.Windows1252},
	{"Windows-1250", textCentral, charmap.Windows1250},
	{"Windows-1251", textCyrillic, charmap.Windows1251},
	{"Mac Roman", textWestern, charmap.Macintosh},
	{"Shift-JIS", texts.New("Japanese"), japanese.ShiftJIS},
	{"GB18030", texts.New("Simplified Chinese"), simplifiedchinese.GB18030},
	{UTF8, "", unicode.UTF8}, // for a file that has lost a character
	{utf16, "", unicode.UTF16(unicode.LittleEndian, unicode.UseBOM)},
	{"Big5", texts.New("Traditional Chinese"), traditionalchinese.Big5},
	{"EUC-KR", texts.New("Korean"), korean.EUCKR},
	{"Windows-1253", texts.New("Greek"), charmap.Windows1253},
	{"Windows-1254", texts.New("Turkish"), charmap.Windows1254},
	{"Windows-1255", texts.New("Hebrew"), charmap.Windows1255},
	{"Windows-1256", texts.New("Arabic"), charmap.Windows1256},
	{"Windows-1257", texts.New("Baltic"), charmap.Windows1257},
	{"Windows-874", texts.New("Thai"), charmap.Windows874},
	{"ISO-8859-2", textCentral, charmap.ISO8859_2},
	{"ISO-8859-15", textWestern, charmap.ISO8859_15},
	{"DOS-850", textWestern, charmap.CodePage850},
	{"DOS-866", textCyrillic, charmap.CodePage866},
	{"KOI8-R", textCyrillic, charmap.KOI8R},
	{"UTF-16BE", "", unicode.UTF16(unicode.BigEndian, unicode.IgnoreBOM)},
	{"UTF-32", "", utf32.UTF32(utf32.LittleEndian, utf32.IgnoreBOM)},
	{"UTF-32BE", "", utf32.UTF32(utf32.BigEndian, utf32.IgnoreBOM)},
}

func findEncoding(name string) (namedEncoding, bool) {
	if i := slices.IndexFunc(encodings, func(e namedEncoding) bool { return e.name == name }); i >= 0 {
		return encodings[i], true
	}
	return namedEncoding{}, false
}

// decoder writes U+FFFD for what is no text in the encoding. Later steps would silently drop NUL, and the control characters that a wrong
// encoding has in place of letters.
func (e namedEncoding) decoder() transform.Transformer {
	return transform.Chain(e.NewDecoder(), runes.Map(func(r rune) rune {
		if r == 0 || e.script != "" && r >= 0x80 && r < 0xA0 {
			return utf8.RuneError
		}
		return r
	}))
}

// unicodeDecoder reads UTF-8, or what a byte order mark says.
func unicodeDecoder() transform.Transformer { return unicode.BOMOverride(unicode.UTF8.NewDecoder()) }

// chooseDecoder takes the chosen encoding. Without one, it takes unicodeDecoder, or none if that cannot read the whole file.
func (f *File) chooseDecoder(chosen string) error {
	start, err := io.ReadAll(io.LimitReader(f.content(), excerptBytes))
	if err != nil {
		return err
	}
	begins := func(signatures ...string) bool {
		return slices.ContainsFunc(signatures, func(s string) bool { return bytes.HasPrefix(start, []byte(s)) })
	}
	switch {
	case begins("PK\x03\x04", "\xD0\xCF\x11\xE0"):
		return Refuse(textSpreadsheet)
	case begins("%PDF-", "\x1F\x8B", `{\rtf`, "\x89PNG", "\xFF\xD8\xFF"):
		return Refuse(textNoText)
	case begins("\xFF\xFE", "\xFE\xFF"):
		f.Encoding, f.HasBOM = utf16, true
	default:
		f.Encoding, f.HasBOM = UTF8, begins(BOM)
	}
	if f.DoubtsEncoding, err = hasLostCharacter(transform.NewReader(f.content(), unicodeDecoder())); err != nil {
		return err
	}
	if begins(BOM) { // some programs put it before another encoding
		f.content = withoutStart(f.content, len(BOM))
	}
	if f.DoubtsEncoding || f.Encoding == UTF8 {
		if f.Spellings, err = spellingsOf(f.content(), start); err != nil {
			return err
		}
	}
	if e, ok := findEncoding(chosen); ok {
		f.Encoding, f.decoder = e.name, e.decoder
	} else if !f.DoubtsEncoding {
		f.decoder = unicodeDecoder
	}
	return nil
}

// hasLostCharacter reports whether a text has NUL, U+FFFD or invalid UTF-8. It reads all of it, because the only accent can be in the last line.
func hasLostCharacter(text io.Reader) (bool, error) {
	const lost = string(utf8.RuneError)
	text = unicode.UTF8.NewDecoder().Reader(text) // it replaces invalid UTF-8
	for buffer, kept := make([]byte, 32<<10), 0; ; {
		n, err := text.Read(buffer[kept:])
		part := buffer[:kept+n]
		switch {
		case bytes.IndexByte(part, 0) >= 0 || bytes.Contains(part, []byte(lost)):
			return true, nil
		case errors.Is(err, io.EOF):
			return false, nil
		case err != nil:
			return false, err
		}
		kept = copy(buffer, part[max(0, len(part)-len(lost)):]) // a read can end within a character
	}
}

func withoutStart(content func() io.Reader, count int) func() io.Reader {
	return func() io.Reader {
		rest := bufio.NewReader(content())
		_, _ = rest.Discard(count) // the next read repeats an error
		return rest
	}
}

// shorten cuts a text after some bytes, and leaves no half of a character.
func shorten(text string, bytes int) string {
	if len(text) <= bytes {
		return text
	}
	return strings.ToValidUTF8(text[:bytes], "") + "…"
}

// text returns the content from its start, in UTF-8, without byte order marks, and with \n at the end of each line.
func (f *File) text() io.Reader { return decoded(f.content(), f.decoder()) }

func decoded(content io.Reader, decoder transform.Transformer) io.Reader {
	withoutBOM := runes.Remove(runes.Predicate(func(r rune) bool { return r == '\uFEFF' }))
	return transform.NewReader(content, transform.Chain(decoder, withoutBOM, &lineEnds{}))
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
